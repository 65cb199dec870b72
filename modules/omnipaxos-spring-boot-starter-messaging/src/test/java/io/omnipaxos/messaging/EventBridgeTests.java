package io.omnipaxos.messaging;

import java.util.List;

import io.omnipaxos.misplaced.MisplacedAnnotations;
import org.junit.jupiter.api.Test;

import org.springframework.context.support.GenericApplicationContext;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

class EventBridgeTests {

	@Test
	void annotationThatWouldHaveNoEffectIsRefused() {
		List<String> packages = List.of(MisplacedAnnotations.class.getPackageName());
		assertThatIllegalStateException()
			.isThrownBy(() -> new EventBridge(null, new GenericApplicationContext(), packages))
			.withMessageContainingAll("$Supertype", "$Classic", "record");
	}

}
