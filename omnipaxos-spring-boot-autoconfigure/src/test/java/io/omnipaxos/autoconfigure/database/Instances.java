package io.omnipaxos.autoconfigure.database;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

import io.omnipaxos.autoconfigure.database.Shop.Seats;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.test.internal.DatabaseServer;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.ResolvableType;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Instances of the {@link Shop} without a web server, in a new database of PostgreSQL.
 */
final class Instances implements BeforeEachCallback, AfterEachCallback {

	private static final AtomicInteger databases = new AtomicInteger();

	private final List<ConfigurableApplicationContext> running = new CopyOnWriteArrayList<>();

	private final String database = "shop_" + databases.incrementAndGet();

	@Override
	public void beforeEach(ExtensionContext context) {
		assumeTrue(DatabaseServer.hasPostgreSql(), "PostgreSQL is not installed on this machine");
		new JdbcTemplate(new DriverManagerDataSource(Server.URL)).execute("create database " + this.database);
		jdbc().execute("create table calls (name text)");
	}

	@Override
	public void afterEach(ExtensionContext context) {
		this.running.forEach(ConfigurableApplicationContext::close);
	}

	/** Returns a name that no other test uses, which is that of the database. */
	String name() {
		return this.database;
	}

	/** Returns the URL of the administrator. */
	String url() {
		return Server.URL.replace("/postgres?", "/%s?".formatted(this.database));
	}

	JdbcTemplate jdbc() {
		return new JdbcTemplate(new DriverManagerDataSource(url()));
	}

	@SuppressWarnings("unchecked")
	static Replicated<Seats> seats(ConfigurableApplicationContext instance) {
		return (Replicated<Seats>) instance
			.getBeanProvider(ResolvableType.forClassWithGenerics(Replicated.class, Seats.class))
			.getObject();
	}

	ConfigurableApplicationContext start(String... settings) {
		return begin(settings).join();
	}

	/**
	 * On another thread, because an application in a test ignores its discovery. Returns
	 * once its logging is set up, which all applications in a JVM share.
	 */
	CompletableFuture<ConfigurableApplicationContext> begin(String... settings) {
		CompletableFuture<Void> logging = new CompletableFuture<>();
		SpringApplicationBuilder builder = new SpringApplicationBuilder(Shop.class).web(WebApplicationType.NONE)
			.properties("spring.application.name=shop", "omnipaxos.cluster.discovery=database",
					"omnipaxos.storage.jdbc.initialize-schema=always", "spring.datasource.url=" + url(),
					"spring.datasource.hikari.maximum-pool-size=5")
			.properties(settings)
			.initializers((context) -> logging.complete(null));
		CompletableFuture<ConfigurableApplicationContext> started = CompletableFuture.supplyAsync(() -> {
			ConfigurableApplicationContext instance = builder.run();
			this.running.add(instance);
			return instance;
		}, (task) -> new Thread(task).start());
		CompletableFuture.anyOf(logging, started).join();
		return started;
	}

	private static final class Server {

		static final String URL = DatabaseServer.untilExit(DatabaseServer::postgreSql).url();

	}

}
