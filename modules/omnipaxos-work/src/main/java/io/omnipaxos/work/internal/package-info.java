/**
 * What the endpoint and the console are told about workflows. It is not part of the API.
 */
@NullMarked
package io.omnipaxos.work.internal;

import org.jspecify.annotations.NullMarked;
