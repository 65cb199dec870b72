/** External programs that are used by the project's own tests and benchmarks. */
@NullMarked
package io.omnipaxos.test.internal;

import org.jspecify.annotations.NullMarked;
