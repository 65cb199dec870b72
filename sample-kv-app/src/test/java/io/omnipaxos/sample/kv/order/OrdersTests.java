package io.omnipaxos.sample.kv.order;

import java.lang.reflect.Proxy;

import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.lock.ClusterLocks;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.node.state.StateType;
import io.omnipaxos.sample.kv.order.Orders.NotPaidException;
import io.omnipaxos.sample.kv.stock.GiveBack;
import io.omnipaxos.sample.kv.stock.Inventory;
import io.omnipaxos.sample.kv.stock.Reserve;
import io.omnipaxos.test.internal.Patience;
import io.omnipaxos.work.Steps;
import io.omnipaxos.work.TestSteps;
import io.omnipaxos.work.WorkRunner;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** A shop with ten books. */
@Tag("full")
class OrdersTests {

	private static final StateType<Inventory> TYPE = StateType.of(Inventory.class, Reserve.class, GiveBack.class);

	private final OmniPaxosNode node = OmniPaxosNode
		.builder(new OmniPaxosConfig(ClusterConfig.of(1, 1), ServerConfig.of(new NodeId(1))))
		.storage(new MemoryStorageFactory("node-1", 0))
		.log(TYPE.log())
		.log(ClusterLocks.log())
		.log(WorkRunner.log())
		.build();

	private final Replicated<Inventory> inventory = TYPE.on(this.node);

	private final Orders orders = new Orders(this.inventory);

	private final WorkRunner runner = new WorkRunner(this.node, ClusterLocks.on(this.node));

	private final TestSteps steps = new TestSteps();

	@BeforeEach
	void start() {
		this.node.start();
		this.inventory.submit(new GiveBack("book", 10)).join();
	}

	@AfterEach
	void stop() {
		this.runner.stop().join();
		this.node.close();
	}

	@Test
	void whatIsPaidIsSent() {
		assertThat(this.orders.fulfil(new Order("book", 2), this.steps.answer("payment", "receipt 5")))
			.isEqualTo(Outcome.SENT);
		assertThat(left()).isEqualTo(8);
	}

	@Test
	void whatIsNotPaidIsGivenBackOnce() {
		assertThatThrownBy(() -> this.orders.fulfil(new Order("book", 2), this.steps))
			.isInstanceOf(NotPaidException.class);
		this.steps.cancel();

		assertThat(left()).isEqualTo(10);
	}

	@Test
	void whatIsDeclinedIsGivenBackWithoutAnOperator() {
		this.runner.add(this.orders);
		this.runner.start();
		this.runner.work().start("order-1", Orders::fulfil, new Order("book", 2)).join();
		this.runner.work().answer("order-1", "payment", "declined").join();

		assertThat(this.runner.work().result("order-1", Outcome.class)).failsWithin(Patience.LIMIT)
			.withThrowableThat()
			.withMessageContaining("undone after a failure")
			.withMessageContaining("The payment was declined");
		assertThat(left()).isEqualTo(10);
	}

	/** A crash may have hidden what the last step has done. */
	@ParameterizedTest
	@ValueSource(strings = { "number", "reserve", "payment" })
	void aCancelledOrderLeavesTheStockAsItWas(String last) {
		assertThatThrownBy(() -> this.orders.fulfil(new Order("book", 2), endingAfter(last))).hasMessage("crash");
		this.steps.cancel();
		assertThat(left()).isEqualTo(10);
	}

	@Test
	void aCancelledOrderOfTooManyBooksGivesNothingBack() {
		assertThat(this.orders.fulfil(new Order("book", 11), this.steps)).isEqualTo(Outcome.SOLD_OUT);
		this.steps.cancel();
		assertThat(left()).isEqualTo(10);
	}

	private int left() {
		return this.inventory.submit(new GiveBack("book", 0)).join().left();
	}

	private Steps endingAfter(String last) {
		return (Steps) Proxy.newProxyInstance(Steps.class.getClassLoader(), new Class<?>[] { Steps.class },
				(proxy, method, arguments) -> {
					Object result = method.invoke(this.steps, arguments);
					if (last.equals(arguments[0])) {
						throw new IllegalStateException("crash");
					}
					return result;
				});
	}

}
