@NullMarked
package io.omnipaxos.objects.internal.json;

import org.jspecify.annotations.NullMarked;
