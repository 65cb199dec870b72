@NullMarked
package io.omnipaxos.spring.event;

import org.jspecify.annotations.NullMarked;
