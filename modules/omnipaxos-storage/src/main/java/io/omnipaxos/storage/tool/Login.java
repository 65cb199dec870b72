package io.omnipaxos.storage.tool;

import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * Credentials for a database. They come from the environment, because command lines are
 * visible to every user of the machine.
 *
 * @param user name of the user, or {@code null} if it is in the URL
 * @param password password, or {@code null} if it is in the URL or there is none
 */
record Login(@Nullable String user, @Nullable String password) {

	/**
	 * Reads environment variables such as {@code FROM_USER} and {@code FROM_PASSWORD}.
	 */
	static Login of(String side, Map<String, String> environment) {
		return new Login(environment.get(side + "_USER"), environment.get(side + "_PASSWORD"));
	}

	/** Excludes the password. */
	@Override
	public String toString() {
		return "Login[user=%s]".formatted(this.user);
	}

}
