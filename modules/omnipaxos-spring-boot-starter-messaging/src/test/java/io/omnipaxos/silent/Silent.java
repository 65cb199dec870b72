package io.omnipaxos.silent;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

/** An application without a broker, and without cluster events in its package. */
@EnableAutoConfiguration
public class Silent {

}
