package io.omnipaxos.boot.test.shop;

import java.io.IOException;
import java.io.InputStream;

import io.omnipaxos.node.state.StateStore;

/** A state with its own store, which provides no digests. */
final class Till {

	private int coins;

	static final class Store implements StateStore<Till> {

		@Override
		public Till create() {
			return new Till();
		}

		@Override
		public Capture capture(Till till) {
			int coins = till.coins;
			return (out) -> out.write(coins);
		}

		@Override
		public Till restore(InputStream in) throws IOException {
			Till till = new Till();
			till.coins = in.read();
			return till;
		}

	}

}
