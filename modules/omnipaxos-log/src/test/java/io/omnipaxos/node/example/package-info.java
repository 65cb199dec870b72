/** The code of the manual, compiled and run. */
@NullMarked
package io.omnipaxos.node.example;

import org.jspecify.annotations.NullMarked;
