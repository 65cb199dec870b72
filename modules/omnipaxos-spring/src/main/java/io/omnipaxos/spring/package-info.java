/** Classes that require Spring, but not Spring Boot. */
@NullMarked
package io.omnipaxos.spring;

import org.jspecify.annotations.NullMarked;
