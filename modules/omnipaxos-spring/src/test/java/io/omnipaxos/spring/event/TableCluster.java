package io.omnipaxos.spring.event;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import javax.sql.DataSource;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.node.LocalNetwork;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.health.HealthReason;
import io.omnipaxos.spring.event.ProjectingApplication.Order;
import io.omnipaxos.spring.event.ProjectingApplication.Orders;
import io.omnipaxos.spring.internal.tables.NodeTables;
import io.omnipaxos.test.internal.Patience;
import io.omnipaxos.test.internal.Timings;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;

import static org.awaitility.Awaitility.await;

/** Nodes with a database each, which can be restarted with other projections. */
final class TableCluster implements AutoCloseable {

	private final LocalNetwork network = new LocalNetwork();

	private final List<MemoryStorageFactory> storages = new ArrayList<>();

	private final List<DataSource> databases;

	private final Map<Integer, ProjectingApplication> nodes = new ConcurrentHashMap<>();

	TableCluster(int size, Class<?>... beans) {
		this(Stream.generate(TableCluster::database).limit(size).toList(), beans);
	}

	TableCluster(List<DataSource> databases, Class<?>... beans) {
		this.databases = databases;
		IntStream.rangeClosed(1, databases.size())
			.forEach((pid) -> this.storages.add(new MemoryStorageFactory("node-" + pid, 0)));
		IntStream.rangeClosed(1, databases.size()).forEach((pid) -> deploy(pid, beans));
	}

	private static DataSource database() {
		DataSource database = ProjectingApplication.database(UUID.randomUUID().toString());
		new JdbcTemplate(database).execute("CREATE TABLE stock (item VARCHAR(20) PRIMARY KEY, amount INT)");
		return database;
	}

	void deploy(int pid, Class<?>... beans) {
		kill(pid);
		ClusterConfig cluster = ClusterConfig.of(1, LongStream.rangeClosed(1, this.storages.size()).toArray());
		OmniPaxosNode node = OmniPaxosNode.builder(new OmniPaxosConfig(cluster, Timings.server(new NodeId(pid))))
			.storage(this.storages.get(pid - 1))
			.transport(this.network.transport())
			.tickInterval(Timings.TICK)
			.log(Seats.TYPE.log())
			.log(ProjectingApplication.ORDERS)
			.build();
		this.nodes.put(pid, new ProjectingApplication(node, this.databases.get(pid - 1),
				Stream.concat(Stream.of(beans), Stream.of(NodeTables.class)).toArray(Class<?>[]::new)));
		node.start();
	}

	void kill(int pid) {
		Optional.ofNullable(this.nodes.remove(pid)).ifPresent(ProjectingApplication::kill);
	}

	ProjectingApplication at(int pid) {
		return Objects.requireNonNull(this.nodes.get(pid));
	}

	JdbcTemplate jdbc(int pid) {
		return new JdbcTemplate(this.databases.get(pid - 1));
	}

	NodeTables tables(int pid) {
		return at(pid).bean(NodeTables.class);
	}

	/** Orders one of each item, and waits until all tables have them. */
	void order(String... items) {
		Stream.of(items).forEach((item) -> at(1).orders().append(new Order(item, 1)).join());
		this.nodes.keySet().forEach(this::awaitServing);
	}

	void catchUp(int pid) {
		at(pid).bean(Projections.class).catchUp("stock", Patience.LIMIT);
	}

	void awaitServing(int pid) {
		await().ignoreExceptions().untilAsserted(() -> catchUp(pid));
	}

	Integer sum(int pid) {
		return jdbc(pid).queryForObject("SELECT SUM(amount) FROM stock", Integer.class);
	}

	/** Returns the result of a comparison in which all nodes have taken part. */
	String compare() {
		return await().ignoreExceptions().until(() -> tables(1).compare().join(), (text) -> !text.contains("left out"));
	}

	void rebuild(int pid) {
		tables(pid).rebuild(at(pid).orders(), null).join();
	}

	/** Returns the code and the text of the problem of a node, or an empty text. */
	String health(int pid) {
		HealthReason reason = tables(pid).reason(at(pid).orders());
		return (reason != null) ? reason.code() + ": " + reason.text() : "";
	}

	@Override
	public void close() {
		this.nodes.keySet().forEach(this::kill);
	}

	@Projection(name = "stock")
	static class Unnamed {

		@Autowired
		DataSource database;

		JdbcTemplate jdbc() {
			return new JdbcTemplate(this.database);
		}

		int amount(Order order) {
			return order.count();
		}

		@OnEvents
		void on(Order order) {
			int amount = amount(order);
			if (jdbc().update("UPDATE stock SET amount = amount + ? WHERE item = ?", amount, order.item()) == 0) {
				jdbc().update("INSERT INTO stock (item, amount) VALUES (?, ?)", order.item(), amount);
			}
		}

	}

	@Projection(name = "stock", tables = "stock")
	static class Stock extends Unnamed {

		@StartOver
		void empty() {
			jdbc().execute("TRUNCATE TABLE stock");
		}

	}

	/** Loses the item "lost" when it starts from a snapshot. */
	@Projection(name = "stock", tables = "stock")
	static class FromSnapshot extends Unnamed {

		@StartOver
		void fill(Orders orders) {
			jdbc().update("DELETE FROM stock");
			orders.counts().forEach((item, count) -> on(new Order(item, count)));
			jdbc().update("DELETE FROM stock WHERE item = 'lost'");
		}

	}

	@Projection(name = "stock", tables = "stock", version = 2)
	static class NextFromSnapshot extends FromSnapshot {

	}

	@Projection(name = "goods", tables = "stock")
	static class Renamed extends FromSnapshot {

	}

	@Projection(name = "stock", tables = "stock", version = 2)
	static class Dozens extends Stock {

		@Override
		int amount(Order order) {
			return 12 * order.count();
		}

	}

	@Projection(name = "tickets", tables = "ticket")
	static class Tickets {

		private final JdbcTemplate jdbc;

		Tickets(DataSource database) {
			this.jdbc = new JdbcTemplate(database);
		}

		@OnEvents
		void on(Seats.Booked booked) {
			this.jdbc.update("MERGE INTO ticket VALUES (?, ?)", booked.seat(), booked.customer());
		}

		@StartOver
		void fill(Seats seats) {
			this.jdbc.update("DELETE FROM ticket");
			seats.customers().forEach((seat, customer) -> on(new Seats.Booked(seat, customer)));
		}

	}

}
