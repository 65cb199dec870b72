package io.omnipaxos.http.internal.founding;

import io.omnipaxos.core.model.NodeId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class HostNamesTests {

	private final HostNames names = new HostNames();

	private String name(long pid) {
		return this.names.all().get(new NodeId(pid));
	}

	@Test
	void anInstanceHasTheNameOfItsHost() {
		this.names.learn(1, "shop-a", "http://10.0.0.1:8080");
		this.names.learn(2, null, "http://10.0.0.2:8080");

		assertThat(name(1)).isEqualTo("shop-a");
		assertThat(name(2)).isEqualTo("10.0.0.2");
	}

	@Test
	void severalWithTheSameNameAreToldApartByTheirAddresses() {
		for (int greeting = 1; greeting <= 2; greeting++) {
			this.names.learn(1, "ubuntu", "http://10.0.0.1:8080");
			this.names.learn(2, "ubuntu", "http://10.0.0.2:8080/shop");
			this.names.learn(3, "ubuntu", "http://10.0.0.2:8081");
		}

		assertThat(name(1)).isEqualTo("10.0.0.1:8080");
		assertThat(name(2)).isEqualTo("10.0.0.2:8080");
		assertThat(name(3)).isEqualTo("10.0.0.2:8081");
	}

	/** Its meters continue. */
	@Test
	void anInstanceThatReplacesAnotherHasItsName() {
		this.names.learn(1, "shop-0", "http://10.0.0.1:8080");
		this.names.learn(2, "shop-0", "http://10.0.0.9:8080");

		assertThat(name(1)).isEqualTo(name(2)).isEqualTo("shop-0");
	}

	@Test
	@Tag("full")
	void theLatestAreRemembered() {
		for (int pid = 1; pid <= 2_000; pid++) {
			this.names.learn(pid, "shop-" + pid, "http://10.0.0.1:8080");
			this.names.learn(1, "shop-1", "http://10.0.0.1:8080");
		}

		assertThat(this.names.all()).hasSizeLessThan(1_000).containsKeys(new NodeId(1), new NodeId(2_000));
	}

}
