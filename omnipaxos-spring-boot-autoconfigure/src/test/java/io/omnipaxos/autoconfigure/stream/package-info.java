@NullMarked
package io.omnipaxos.autoconfigure.stream;

import org.jspecify.annotations.NullMarked;
