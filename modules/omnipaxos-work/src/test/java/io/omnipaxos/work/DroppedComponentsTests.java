package io.omnipaxos.work;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import io.omnipaxos.work.internal.base.Values;
import io.omnipaxos.work.internal.run.DroppedComponents.Component;
import io.omnipaxos.work.internal.state.UserCommand.Start;
import io.omnipaxos.work.internal.state.WorkTable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

import static io.omnipaxos.work.WorkCluster.answer;
import static io.omnipaxos.work.WorkCluster.patiently;
import static org.assertj.core.api.Assertions.assertThat;

/** A release does not store a value of which it has dropped a component. */
class DroppedComponentsTests {

	private static final String WITH_COUPON = "{\"use\": \"%s\", \"empty\": false, \"coupon\": \"HALF\"}";

	private static WorkCluster cluster;

	@BeforeAll
	static void start() {
		cluster = new WorkCluster(new Plans());
	}

	@AfterAll
	static void stop() {
		cluster.close();
	}

	@ParameterizedTest
	@ValueSource(strings = { "restart", "child", "step", "progress", "result" })
	void aWorkflowWaitsBeforeItStoresTheClassAgain(String use) {
		start(use, "plans.use", WITH_COUPON.formatted(use));

		assertThat(cluster.awaitStatus(use, (status) -> String.valueOf(status.reason()).contains("waits for a release"))
			.reason()).contains(Plan.class.getName(), "@JsonIgnoreProperties(\"coupon\")");
		assertThat(answer(cluster.work(0).steps(use))).extracting(StepStatus::name).containsExactly("other class");
		assertThat(answer(cluster.work(0).progress(use, "plans", List.class))).isEmpty();
		answer(cluster.work(0).cancel(use));
		cluster.await(use, WorkStatus.State.CANCELLED);
	}

	@Test
	void aComponentThatIsNullOrWasRemovedIsNoLoss() {
		start("whole", "plans.use", "{\"use\": \"result\", \"empty\": false, \"coupon\": null, \"removed\": 1}");

		assertThat(answer(cluster.work(0).result("whole", Plan.class))).isEqualTo(new Plan("result"));
	}

	@Test
	void aClassOrComponentThatIgnoresUnknownComponentsLosesThem() {
		start("lenient", "plans.keep", "{\"plan\": %s, \"coupon\": 1}".formatted(WITH_COUPON.formatted("result")));

		assertThat(answer(cluster.work(0).result("lenient", Contract.class)))
			.isEqualTo(new Contract(new Plan("result")));
	}

	@Test
	void anAnswerMayHaveFieldsThatNoReleaseUses() {
		start("webhook", "plans.choose", "1");
		answer(cluster.work(0).answer("webhook", "plan", JsonMapper.shared().readTree(WITH_COUPON.formatted("x"))));

		assertThat(answer(cluster.work(0).result("webhook", Plan.class))).isEqualTo(new Plan("x"));
	}

	@Test
	void theMapperOfTheApplicationReportsWhatItDropsButNoComputedGetter() {
		Set<Component> dropped = new HashSet<>();
		new Values(JsonMapper.shared()).read(Plan.class, "\t{\"use\": \"x\", \"empty\": false, \"coupon\": 1}",
				into(dropped));

		assertThat(dropped).containsExactly(new Component(Plan.class, "coupon"));
	}

	@Test
	void whatAnUnchangedClassWritesIsNeverDropped() {
		Basket basket = new Basket(List.of(new Card(1), new Card(2)), new Card(3), new Plan("x"));
		Set<Component> dropped = new HashSet<>();

		assertThat(Values.DEFAULT.read(Basket.class, Values.DEFAULT.write(Basket.class, basket), into(dropped)))
			.isEqualTo(basket);
		assertThat(dropped).isEmpty();
	}

	@Test
	void aVisibleTypeIdHidesNoLossAndIsNoRenamedComponent() {
		Set<Component> dropped = new HashSet<>();
		Values.DEFAULT.read(Payment.class, "{\"type\": \"card\", \"cents\": 1, \"fee\": 2}", into(dropped));

		assertThat(dropped).containsExactly(new Component(Card.class, "fee"));
		assertThat(Values.DEFAULT.read(Payment.class, "{\"type\": \"card\"}")).isEqualTo(new Card(0));
	}

	private static BiConsumer<Class<?>, String> into(Set<Component> dropped) {
		return (owner, name) -> dropped.add(new Component(owner, name));
	}

	@Test
	@Tag("full")
	void anAnswerIsLeftToALaterRelease() {
		try (WorkCluster mixed = new WorkCluster(new OwnRelease(new Plans()))) {
			answer(mixed.stop(1));
			mixed.close(2);
			mixed.start(2, List.of(new OwnRelease(new NextPlans())));
			patiently().until(() -> mixed.workers() == 2);
			List<String> ids = List.of("a", "b", "c", "d");
			ids.forEach((id) -> answer(mixed.work(2).start(id, "plans.choose", 1)));
			ids.forEach((id) -> mixed.await(id, "plan"));
			ids.forEach((id) -> answer(mixed.work(2).answer(id, "plan", new NextPlan(id, "HALF"))));

			assertThat(ids).map((id) -> answer(mixed.work(2).result(id, NextPlan.class)).coupon()).containsOnly("HALF");
		}
	}

	private static void start(String id, String method, String json) {
		answer(cluster.state(0, WorkTable.TYPE).submit(new Start(id, method, json, null)));
	}

	@JsonIgnoreProperties("removed")
	record Plan(String use) {

		public boolean isEmpty() {
			return this.use.isEmpty();
		}

	}

	@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type", visible = true)
	@JsonSubTypes(@JsonSubTypes.Type(value = Card.class, name = "card"))
	interface Payment {

	}

	record Card(int cents) implements Payment {
	}

	record Basket(List<Payment> payments,
			@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind", visible = true) Payment deposit, Plan plan) {
	}

	record NextPlan(String use, String coupon) {
	}

	record Offer(Map<String, List<Plan>> plans) {
	}

	@JsonIgnoreProperties(ignoreUnknown = true)
	interface Lenient {

	}

	record Contract(@JsonIgnoreProperties(ignoreUnknown = true) Plan plan) implements Lenient {
	}

	static class Plans {

		@Durable
		Contract keep(Contract contract, Steps steps) {
			return contract;
		}

		@Durable
		Plan use(Plan plan, Steps steps) {
			steps.run("other class", String.class, (key) -> plan.use());
			switch (plan.use()) {
				case "restart" -> steps.restart(new Plan("result"));
				case "child" -> steps.call("child", Plans::use, new Plan("result"), Void.class);
				case "step" -> steps.run("offer", Offer.class, (key) -> new Offer(Map.of("a", List.of(plan))));
				case "progress" -> steps.publish("plans", List.of(plan));
				default -> {
				}
			}
			return plan;
		}

		@Durable
		Plan choose(Integer customer, Steps steps) {
			return steps.await("plan", Plan.class);
		}

	}

	static class NextPlans {

		@Durable(name = "plans.choose")
		NextPlan choose(Integer customer, Steps steps) {
			return steps.await("plan", NextPlan.class);
		}

	}

}
