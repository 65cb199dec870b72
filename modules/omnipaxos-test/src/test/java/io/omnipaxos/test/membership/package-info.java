/**
 * Logs that continue in several configurations, with changing members.
 */
@NullMarked
package io.omnipaxos.test.membership;

import org.jspecify.annotations.NullMarked;
