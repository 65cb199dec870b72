/**
 * The specification of membership changes, checked by TLC with all rules, and without
 * each of them.
 */
@NullMarked
package io.omnipaxos.test.specification;

import org.jspecify.annotations.NullMarked;
