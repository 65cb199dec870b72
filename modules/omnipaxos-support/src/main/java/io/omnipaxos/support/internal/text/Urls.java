package io.omnipaxos.support.internal.text;

import java.util.regex.Pattern;

/** The addresses of peers are logged, and sent to other nodes. */
public final class Urls {

	private static final Pattern LOGIN = Pattern.compile("(?<=://)[^/]*@");

	private Urls() {
	}

	/**
	 * Removes the user and the password from each URL. Our HTTP client never uses them.
	 */
	public static String withoutLogin(String urls) {
		return LOGIN.matcher(urls).replaceAll("");
	}

}
