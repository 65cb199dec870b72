package io.omnipaxos.benchmarks.system;

import io.omnipaxos.benchmarks.system.Sales.Sale;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.node.state.StateType;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;

/** How the application uses its node. */
interface OmniPaxosUse {

	/** Returns the log, which may be that of a state. */
	ReplicatedLog<?> log();

	/** Appends data of the same size as the entry. */
	void append(byte[] entry, Completion completion);

	/** Reads from the state, linearizably. */
	default void read(Completion completion) {
		throw new UnsupportedOperationException("A log has no state to read");
	}

	/** Uses a log of bytes. */
	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	class Bytes {

		@Bean
		EntryType<byte[]> benchmarkEntryType() {
			return EntryType.ofBytes("benchmark");
		}

		@Bean
		OmniPaxosUse use(ReplicatedLog<byte[]> bytes) {
			return new OmniPaxosUse() {

				@Override
				public ReplicatedLog<?> log() {
					return bytes;
				}

				@Override
				public void append(byte[] entry, Completion completion) {
					bytes.append(entry).whenComplete((where, failure) -> completion.completed(failure));
				}

			};
		}

	}

	/** Uses a log of records, which is not read. */
	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	class Records {

		@Bean
		EntryType<Sale> benchmarkEntryType() {
			return EntryType.of(Sale.class);
		}

		@Bean
		OmniPaxosUse use(ReplicatedLog<Sale> sales) {
			return new OmniPaxosUse() {

				@Override
				public ReplicatedLog<?> log() {
					return sales;
				}

				@Override
				public void append(byte[] entry, Completion completion) {
					sales.append(Sale.ofLength(entry.length))
						.whenComplete((where, failure) -> completion.completed(failure));
				}

			};
		}

	}

	/**
	 * Uses the same records as commands, which every node applies, and which return a
	 * result.
	 */
	@SpringBootConfiguration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	class Commands {

		@Bean
		StateType<Sales> sales() {
			return StateType.of(Sales.class, Sale.class);
		}

		@Bean
		OmniPaxosUse use(Replicated<Sales> sales) {
			return new OmniPaxosUse() {

				@Override
				public ReplicatedLog<?> log() {
					return sales.log();
				}

				@Override
				public void append(byte[] entry, Completion completion) {
					sales.submit(Sale.ofLength(entry.length))
						.whenComplete((sold, failure) -> completion.completed(failure));
				}

				@Override
				public void read(Completion completion) {
					String sku = Sales.anySku();
					sales.read((state) -> state.sold(sku))
						.whenComplete((sold, failure) -> completion.completed(failure));
				}

			};
		}

	}

	/** Uses commands, and has further logs that stay idle. */
	@SpringBootConfiguration(proxyBeanMethods = false)
	class SeveralLogs extends Commands {

		@Bean
		EntryType<byte[]> audit() {
			return EntryType.ofBytes("audit");
		}

		@Bean
		EntryType<byte[]> invoices() {
			return EntryType.ofBytes("invoices");
		}

		@Bean
		EntryType<byte[]> parcels() {
			return EntryType.ofBytes("parcels");
		}

		@Bean
		EntryType<byte[]> returns() {
			return EntryType.ofBytes("returns");
		}

	}

}
