package io.omnipaxos.node.state;

/**
 * A scheduled command, or the result of an effect, has thrown an exception, which no
 * caller gets.
 *
 * @param state name of the state's log
 * @param command name of the command's type in the log
 * @param cause the exception
 */
public record LaterFailure(String state, String command, Exception cause) {
}
