package io.omnipaxos.sample.manual;

/**
 * A command that the manual tells users to type.
 *
 * @param text the command
 * @param output its output according to the manual, or nothing
 */
record Command(String text, String output) {

	/** Returns the command on one line, as in a list of commands. */
	String line() {
		return this.text.replaceAll("\\s+", " ");
	}

}
