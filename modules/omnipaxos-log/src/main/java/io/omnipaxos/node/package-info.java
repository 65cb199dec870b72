/**
 * One server of a cluster: a thread for each log, codecs, the transport SPI, and the logs
 * for users. Does not depend on Spring or servlets.
 */
@NullMarked
package io.omnipaxos.node;

import org.jspecify.annotations.NullMarked;
