@NullMarked
package io.omnipaxos.http.internal.founding;

import org.jspecify.annotations.NullMarked;
