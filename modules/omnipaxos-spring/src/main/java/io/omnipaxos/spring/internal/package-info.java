/** Classes that the packages of this module share. */
@NullMarked
package io.omnipaxos.spring.internal;

import org.jspecify.annotations.NullMarked;
