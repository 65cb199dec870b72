/**
 * Stores the content of plain objects. It is written as JSON, read into an object that
 * the class's own constructor has created, and compared by a digest. The classes need no
 * annotations: their fields define what is stored.
 * <p>
 * Read {@link io.omnipaxos.objects.internal.shape.PlainObjects} first, then
 * {@link io.omnipaxos.objects.internal.shape.Shapes}, which analyses a class once and
 * creates a {@link io.omnipaxos.objects.internal.shape.Shape} from its parts. Stored data
 * never contain class names. If a value may have several types, these are identified by
 * names that the shapes define.
 */
@NullMarked
package io.omnipaxos.objects.internal.shape;

import org.jspecify.annotations.NullMarked;
