/** Classifies the addresses of peers. */
@NullMarked
package io.omnipaxos.http.internal.address;

import org.jspecify.annotations.NullMarked;
