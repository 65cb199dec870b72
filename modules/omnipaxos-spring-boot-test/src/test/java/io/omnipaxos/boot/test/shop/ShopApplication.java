package io.omnipaxos.boot.test.shop;

import java.util.List;

import io.omnipaxos.node.state.StateType;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

@SpringBootApplication(proxyBeanMethods = false)
class ShopApplication {

	@Bean
	StateType<Till> till() {
		return StateType.of(Till.class, new Till.Store(), List.of());
	}

}
