/** Starts the application that users copy. Read {@code VotesProcess} first. */
@NullMarked
package io.omnipaxos.sample.votes;

import org.jspecify.annotations.NullMarked;
