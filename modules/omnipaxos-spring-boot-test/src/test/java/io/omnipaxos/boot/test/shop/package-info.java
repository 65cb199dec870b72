/** An application, and tests of it with several nodes, like those of users. */
@NullMarked
package io.omnipaxos.boot.test.shop;

import org.jspecify.annotations.NullMarked;
