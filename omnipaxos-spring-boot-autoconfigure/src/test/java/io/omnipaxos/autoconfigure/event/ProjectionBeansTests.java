package io.omnipaxos.autoconfigure.event;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.omnipaxos.autoconfigure.OmniPaxosAutoConfiguration;
import io.omnipaxos.autoconfigure.ReplicatedState;
import io.omnipaxos.autoconfigure.actuate.ListenersHealthContributorAutoConfiguration;
import io.omnipaxos.autoconfigure.actuate.OmniPaxosEndpoint;
import io.omnipaxos.autoconfigure.actuate.OmniPaxosEndpointAutoConfiguration;
import io.omnipaxos.autoconfigure.lock.OmniPaxosLockAutoConfiguration;
import io.omnipaxos.autoconfigure.log.OmniPaxosLogAutoConfiguration;
import io.omnipaxos.node.state.Applied;
import io.omnipaxos.node.state.Command;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.spring.event.Effect;
import io.omnipaxos.spring.event.OnEvents;
import io.omnipaxos.spring.event.Projection;
import io.omnipaxos.test.internal.Patience;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/** A projection or effect of an application only needs its annotation. */
class ProjectionBeansTests {

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(OmniPaxosAutoConfiguration.class, OmniPaxosLogAutoConfiguration.class,
				OmniPaxosProjectionAutoConfiguration.class, OmniPaxosEndpointAutoConfiguration.class,
				ListenersHealthContributorAutoConfiguration.class, DataSourceAutoConfiguration.class,
				DataSourceTransactionManagerAutoConfiguration.class, JdbcTemplateAutoConfiguration.class,
				OmniPaxosLockAutoConfiguration.class))
		.withPropertyValues("omnipaxos.server.pid=1", "omnipaxos.cluster.nodes=1", "omnipaxos.storage.type=memory",
				"management.endpoints.web.exposure.include=omnipaxos")
		.withUserConfiguration(Packages.class, Diary.class);

	@Test
	void takesEventsAndRestsWhileAnOperatorWantsThat() {
		this.contextRunner.run((context) -> {
			JdbcTemplate tables = context.getBean(JdbcTemplate.class);
			Replicated<?> days = context.getBean(Replicated.class);
			submit(days, "Monday");
			Awaitility.await().until(() -> texts(tables).equals(List.of("Monday")));

			OmniPaxosEndpoint endpoint = context.getBean(OmniPaxosEndpoint.class);
			assertThat(operate(endpoint, "pause", "diary")).returns(200, WebEndpointResponse::getStatus);
			submit(days, "Tuesday");
			assertThat(context.getBean("omniPaxosListenersHealthContributor", HealthIndicator.class).health())
				.satisfies((health) -> {
					assertThat(health.getStatus()).isEqualTo(Status.UP);
					assertThat(health.getDetails().toString()).contains("diary", "paused");
				});
			assertThat(texts(tables)).containsExactly("Monday");

			assertThat(operate(endpoint, "pause", "LiveState")).returns(400, WebEndpointResponse::getStatus);
			assertThat(operate(endpoint, "resume", "diary")).returns(200, WebEndpointResponse::getStatus);
			Awaitility.await().until(() -> texts(tables).equals(List.of("Monday", "Tuesday")));
		});
	}

	@Test
	void dealsWithEventsUntilTheEffectIsGoneAndForgotten() {
		this.contextRunner.withUserConfiguration(Post.class).run((context) -> {
			Replicated<?> days = context.getBean(Replicated.class);
			submit(days, "Monday");
			Awaitility.await().until(() -> context.getBean(Post.class).sent.equals(List.of("Monday")));
			HealthIndicator health = context.getBean("omniPaxosListenersHealthContributor", HealthIndicator.class);
			assertThat(health.health().getDetails().toString()).contains("post", "lateMillis");

			OmniPaxosEndpoint endpoint = context.getBean(OmniPaxosEndpoint.class);
			assertThat(operate(endpoint, "forget", "post")).returns(409, WebEndpointResponse::getStatus);
			assertThat(operate(endpoint, "forget", "nobody")).returns(409, WebEndpointResponse::getStatus);
		});
	}

	private static WebEndpointResponse<?> operate(OmniPaxosEndpoint endpoint, String operation, String listener) {
		WebEndpointResponse<?> answer = endpoint.operate(SecurityContext.NONE, "days", operation, null, null, listener);
		assertThat(answer).isNotNull();
		return answer;
	}

	@SuppressWarnings("unchecked")
	private static void submit(Replicated<?> days, String text) {
		assertThat(((Replicated<Days>) days).submit(new Write(text))).succeedsWithin(Patience.LIMIT);
	}

	private static List<String> texts(JdbcTemplate tables) {
		return tables.queryForList("SELECT text FROM diary ORDER BY text", String.class);
	}

	@AutoConfigurationPackage
	static class Packages {

	}

	@ReplicatedState(events = Written.class)
	static class Days {

		private int count;

	}

	record Written(String text) {
	}

	record Write(String text) implements Command<Days, Integer> {

		@Override
		public Integer applyTo(Days days, Applied at) {
			at.publish(new Written(this.text));
			return ++days.count;
		}

	}

	static class Post {

		private final List<String> sent = new CopyOnWriteArrayList<>();

		@Effect(name = "post")
		void send(Written event) {
			this.sent.add(event.text());
		}

	}

	@Projection(name = "diary")
	static class Diary {

		private final JdbcTemplate tables;

		Diary(JdbcTemplate tables) {
			this.tables = tables;
			tables.execute("CREATE TABLE diary (text VARCHAR(50))");
		}

		@OnEvents
		void on(Written event) {
			this.tables.update("INSERT INTO diary VALUES (?)", event.text());
		}

	}

}
