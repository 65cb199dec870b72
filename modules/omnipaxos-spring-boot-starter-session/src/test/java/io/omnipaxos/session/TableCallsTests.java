package io.omnipaxos.session;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.session.SessionTable.Delete;
import org.junit.jupiter.api.Test;

import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.mock.web.MockHttpServletResponse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

class TableCallsTests {

	@SuppressWarnings("unchecked")
	private final Replicated<SessionTable> table = mock(Replicated.class);

	private final TableCalls calls = new TableCalls(this.table, () -> "The disk is full");

	/** As with a full disk. Spring Session saves twice in a request. */
	@Test
	void requestWaitsOnlyOnceIfReadsWorkAndWritesDoNot() throws Exception {
		given(this.table.read(any())).willReturn(CompletableFuture.completedFuture(true));
		this.calls.setPatience(Duration.ofMillis(1));
		List<Delete> submitted = new ArrayList<>();
		given(this.table.submit(any(Delete.class))).willAnswer((call) -> {
			submitted.add(call.getArgument(0));
			return new CompletableFuture<>();
		});
		MockHttpServletResponse response = new MockHttpServletResponse();
		new RequestFilter().doFilter(new MockHttpServletRequest(), response, (request, same) -> {
			assertThatIllegalStateException().isThrownBy(() -> this.calls.submit(new Delete("first")));
			this.calls.submit(new Delete("second"));
		});
		assertThat(response.getStatus()).isEqualTo(503);
		assertThat(submitted).containsExactly(new Delete("first"));
	}

}
