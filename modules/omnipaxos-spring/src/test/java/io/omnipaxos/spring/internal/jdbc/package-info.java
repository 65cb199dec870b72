@NullMarked
package io.omnipaxos.spring.internal.jdbc;

import org.jspecify.annotations.NullMarked;
