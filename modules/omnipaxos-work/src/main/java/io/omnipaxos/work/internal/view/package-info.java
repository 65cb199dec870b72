/**
 * What users and operators are told about the state. It changes nothing.
 */
@NullMarked
package io.omnipaxos.work.internal.view;

import org.jspecify.annotations.NullMarked;
