/** Schedules for durable methods. */
@NullMarked
package io.omnipaxos.spring.work;

import org.jspecify.annotations.NullMarked;
