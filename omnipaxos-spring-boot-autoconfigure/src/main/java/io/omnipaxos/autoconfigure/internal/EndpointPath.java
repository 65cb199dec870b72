package io.omnipaxos.autoconfigure.internal;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.autoconfigure.endpoint.web.WebEndpointProperties;
import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;
import org.springframework.boot.actuate.endpoint.web.PathMapper;

/**
 * The path of the node's endpoint, for filters and servlets. The web server requests
 * those before the application's beans exist, and {@link PathMappedEndpoints} would
 * create all endpoints with everything that they need.
 */
public final class EndpointPath {

	private EndpointPath() {
	}

	public static String of(WebEndpointProperties web, ObjectProvider<PathMapper> mappers) {
		return of(EndpointId.of("omnipaxos"), web, mappers);
	}

	/** Returns the path of any endpoint. */
	public static String of(EndpointId endpoint, WebEndpointProperties web, ObjectProvider<PathMapper> mappers) {
		String root = PathMapper.getRootPath(mappers.orderedStream().toList(), endpoint);
		return web.getBasePath() + (root.equals("/") ? "" : "/" + root);
	}

}
