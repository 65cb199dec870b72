package io.omnipaxos.spring.internal.work;

import io.omnipaxos.work.Durable;
import io.omnipaxos.work.Steps;

import org.springframework.transaction.annotation.Transactional;

/** Has a transaction of Spring. */
class InTransaction {

	@Durable
	@Transactional
	void fulfil(String sku, Steps steps) {
	}

}
