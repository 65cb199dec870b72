package io.omnipaxos.boot.test.shop;

import java.time.Duration;

import io.omnipaxos.work.Durable;
import io.omnipaxos.work.Steps;

import org.springframework.stereotype.Service;

/** A method that takes days. */
@Service
class Orders {

	private final Shop shop;

	Orders(Shop shop) {
		this.shop = shop;
	}

	@Durable
	Integer fulfil(String sku, Steps steps) {
		steps.sleep("cool off", Duration.ofDays(2));
		if (!steps.await("approval", Boolean.class)) {
			return 0;
		}
		return steps.run("sell", Integer.class, (key) -> this.shop.sell(sku));
	}

}
