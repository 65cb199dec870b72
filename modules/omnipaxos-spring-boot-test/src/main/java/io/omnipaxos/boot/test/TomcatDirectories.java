package io.omnipaxos.boot.test;

import java.io.File;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * The directories that the Tomcats of all nodes share. A Tomcat that finds one missing
 * does not start if another creates it first.
 */
final class TomcatDirectories {

	private TomcatDirectories() {
	}

	/** Tomcat tries again if one can't be created, and reports that. */
	static void create(Environment environment) {
		// This is the temporary directory of the first Tomcat in the JVM, which Spring
		// Boot deletes when that one stops.
		String home = System.getProperty("catalina.home");
		if (home != null) {
			new File(home).mkdirs();
		}
		Binder.get(environment).bind("server.tomcat.basedir", File.class).ifBound(File::mkdirs);
	}

}
