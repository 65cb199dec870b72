/** Types the commands of the manual. Read {@code Manual} first, which finds them. */
@NullMarked
package io.omnipaxos.sample.manual;

import org.jspecify.annotations.NullMarked;
