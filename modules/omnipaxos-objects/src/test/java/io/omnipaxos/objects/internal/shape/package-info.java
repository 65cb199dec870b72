/** Tests of storing and restoring plain objects. */
@NullMarked
package io.omnipaxos.objects.internal.shape;

import org.jspecify.annotations.NullMarked;
