package io.omnipaxos.autoconfigure.internal;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.springframework.boot.actuate.autoconfigure.endpoint.condition.ConditionalOnAvailableEndpoint;
import org.springframework.boot.actuate.autoconfigure.endpoint.expose.EndpointExposure;

/**
 * Matches when the endpoint that a bean extends is exposed over HTTP.
 * <p>
 * An auto-configuration must not name {@link EndpointExposure} itself. From Java 24 on,
 * Spring Boot up to 4.0.3 loads that enum as it reads the class file, before any
 * condition, and so an application without the actuator would not start.
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@ConditionalOnAvailableEndpoint(exposure = EndpointExposure.WEB)
public @interface ConditionalOnWebExposure {

}
