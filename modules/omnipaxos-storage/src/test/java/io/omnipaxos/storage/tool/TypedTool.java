package io.omnipaxos.storage.tool;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.core.storage.StorageOp;
import io.omnipaxos.storage.Storages;

import static io.omnipaxos.test.internal.storage.StorageSamples.commands;
import static org.assertj.core.api.Assertions.assertThat;

/** Runs commands of the tool as a user types them. */
final class TypedTool {

	private final ByteArrayOutputStream out = new ByteArrayOutputStream();

	int run(Map<String, String> environment, String... args) {
		this.out.reset();
		return new StorageTool(new PrintStream(this.out, true, StandardCharsets.UTF_8), environment).run(args);
	}

	void succeeds(String... args) {
		assertThat(run(Map.of("FROM_USER", "sa", "TO_USER", "sa"), args)).as(output()).isZero();
	}

	void refuses(String reason, String... args) {
		assertThat(run(Map.of(), args)).isEqualTo(1);
		assertThat(output()).contains(reason);
	}

	/** Returns the output of the last command. */
	String output() {
		return this.out.toString(StandardCharsets.UTF_8);
	}

	/** Writes two logs to files, and returns their directory. */
	static String twoLogs(Path directory) {
		String where = directory.resolve("from").toString();
		try (StorageFactory factory = Storages.FILE.open(where)) {
			for (String name : List.of("accounts", "orders")) {
				try (Storage log = factory.open(name)) {
					log.write(List.of(new StorageOp.Append(0, commands(0, 7))));
				}
			}
		}
		return where;
	}

}
