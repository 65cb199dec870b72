/** What projections need to know of a log beyond its public methods. */
@NullMarked
package io.omnipaxos.node.internal.place;

import org.jspecify.annotations.NullMarked;
