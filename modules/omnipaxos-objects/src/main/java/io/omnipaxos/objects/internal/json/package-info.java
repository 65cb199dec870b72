/**
 * Converts Java values to JSON and back.
 * <p>
 * Stored values have to be readable as long as the log exists, by every later release of
 * the application. So a value that could not be restored is refused before it is stored.
 * {@link io.omnipaxos.objects.internal.json.JsonCodec} ensures this.
 */
@NullMarked
package io.omnipaxos.objects.internal.json;

import org.jspecify.annotations.NullMarked;
