/**
 * Several nodes of a Spring Boot application in one test: see
 * {@link io.omnipaxos.boot.test.OmniPaxosTest}.
 */
@NullMarked
package io.omnipaxos.boot.test;

import org.jspecify.annotations.NullMarked;
