package io.omnipaxos.node.state;

import io.omnipaxos.node.state.StateType.RefusedException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Which commands a state accepts, and the messages for others. */
class StateTypeTests {

	/** Some of its constants have their own behaviour, in anonymous classes. */
	@Test
	@Tag("full")
	void aCommandMayBeAnEnum() {
		Switch state = CommandCheck.apply(StateType.of(Switch.class, Turn.class), Turn.ON, Turn.OTHER_WAY, Turn.ON);

		assertThat(state.on).isTrue();
	}

	@Test
	void aCommandThatIsDataIsNotToBeMadeARecord() {
		CommandTypes<Switch> none = StateType.of(Switch.class).commands();

		assertThatIllegalArgumentException().isThrownBy(() -> none.of(new Press(true)))
			.withMessageContaining("which are []. Name its class where the type of the state is described");
		assertThatIllegalArgumentException().isThrownBy(() -> none.of((state, at) -> 1))
			.withMessageContaining("Make the command a record, and name its class");
	}

	@Test
	void whateverIsRefusedNamesTheState() {
		assertThatExceptionOfType(RefusedException.class).isThrownBy(() -> StateType.of(Thread.class))
			.returns(Thread.class, RefusedException::state);
		assertThatExceptionOfType(RefusedException.class)
			.isThrownBy(() -> StateType.of(Switch.class, Press.class, Other.Press.class))
			.withMessage("Two commands of Switch are named press: set another @CommandName for one of them");
	}

	static class Switch {

		private boolean on;

	}

	enum Turn implements Command<Switch, Boolean> {

		ON {

			@Override
			public Boolean applyTo(Switch state, Applied at) {
				state.on = true;
				return true;
			}

		},

		OTHER_WAY {

			@Override
			public Boolean applyTo(Switch state, Applied at) {
				state.on = !state.on;
				return state.on;
			}

		}

	}

	record Press(boolean on) implements Command<Switch, Boolean> {

		@Override
		public Boolean applyTo(Switch state, Applied at) {
			state.on = this.on;
			return this.on;
		}

	}

	static class Other {

		record Press(boolean on) implements Command<Switch, Boolean> {

			@Override
			public Boolean applyTo(Switch state, Applied at) {
				return state.on;
			}

		}

	}

}
