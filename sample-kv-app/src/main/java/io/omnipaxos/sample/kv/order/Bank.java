package io.omnipaxos.sample.kv.order;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.log.LogFormatUtils;

/** Stands for another service. It declines payments whose text is "declined". */
final class Bank {

	private static final Logger logger = LoggerFactory.getLogger(Bank.class);

	/**
	 * Collects a payment.
	 * @param key a real bank collects it once for each key
	 */
	void collect(String payment, String key) throws DeclinedException {
		if (payment.equals("declined")) {
			throw new DeclinedException();
		}
		logger.info("Transfer {}: {}", key, LogFormatUtils.formatValue(payment, true));
	}

	/** Another attempt would have the same result. */
	static final class DeclinedException extends Exception {

		private static final long serialVersionUID = 1L;

		DeclinedException() {
			super("The payment was declined");
		}

	}

}
