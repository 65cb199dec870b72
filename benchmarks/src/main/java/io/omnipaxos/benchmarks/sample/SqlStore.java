package io.omnipaxos.benchmarks.sample;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.autoconfigure.ReplicatedEntry;
import io.omnipaxos.node.Appended;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.spring.event.OnEvents;
import io.omnipaxos.spring.event.Projection;
import io.omnipaxos.spring.event.Projections;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.web.servlet.ServletRegistrationBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** A node that answers reads from its own table in H2. */
@EnableAutoConfiguration
@Import({ SqlStore.Table.class, SqlStore.Routes.class })
public class SqlStore {

	public static void main(String[] args) {
		new SpringApplicationBuilder(SqlStore.class)
			.properties("server.address=" + SampleCluster.HOST, "server.tomcat.max-keep-alive-requests=-1",
					"omnipaxos.server.pid=${node}", "omnipaxos.cluster.nodes=1,2,3", "omnipaxos.storage.type=jdbc",
					"omnipaxos.storage.jdbc.journal=true",
					"spring.datasource.url=jdbc:h2:file:${kv.data-dir}/node-${node}")
			.run(args);
	}

	/** The same read without Spring MVC. */
	@Bean
	ServletRegistrationBean<HttpServlet> servlet(Routes routes) {
		return new ServletRegistrationBean<>(new HttpServlet() {

			@Override
			protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
				response.getOutputStream().print(routes.get(request.getPathInfo().substring(1)));
			}

		}, "/servlet/*");
	}

	@ReplicatedEntry
	record Put(String name, long amount) {
	}

	@Projection(name = "amounts")
	record Table(JdbcClient jdbc) {

		Table {
			jdbc.sql("CREATE TABLE amount (name VARCHAR PRIMARY KEY, amount BIGINT)").update();
		}

		@OnEvents
		void on(Put put) {
			this.jdbc.sql("MERGE INTO amount VALUES (?, ?)").params(put.name(), put.amount()).update();
		}

	}

	@RestController
	record Routes(ReplicatedLog<Put> log, Projections projections, JdbcClient jdbc) {

		@PutMapping("/kv/{name}")
		CompletableFuture<Appended> put(@PathVariable String name, @RequestBody long amount) {
			return this.log.append(new Put(name, amount));
		}

		@GetMapping("/kv/{name}")
		String get(@PathVariable String name) {
			this.projections.catchUp("amounts");
			return this.jdbc.sql("SELECT amount FROM amount WHERE name = ?")
				.param(name)
				.query(String.class)
				.optional()
				.orElse("");
		}

	}

}
