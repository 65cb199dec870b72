@NullMarked
package io.omnipaxos.spring.internal;

import org.jspecify.annotations.NullMarked;
