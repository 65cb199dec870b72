/** What messages may show of the URL of a database. */
@NullMarked
package io.omnipaxos.storage.internal.url;

import org.jspecify.annotations.NullMarked;
