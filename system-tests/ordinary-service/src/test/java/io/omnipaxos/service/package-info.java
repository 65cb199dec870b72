/** An ordinary service, and the test that troubles its database. */
@NullMarked
package io.omnipaxos.service;

import org.jspecify.annotations.NullMarked;
