package io.omnipaxos.autoconfigure.discovery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

class RenamedApplicationTests {

	@TempDir
	private Path directory;

	@Test
	void onlyAnApplicationWithoutLogsIsRefusedNextToThoseOfAnotherName() throws IOException {
		Path own = Files.createDirectory(this.directory.resolve("shop"));
		assertThatNoException().isThrownBy(() -> RenamedApplication.check(own));

		Files.createDirectories(this.directory.resolve("com.example/log"));
		assertThatExceptionOfType(InvalidConfigurationPropertyValueException.class)
			.isThrownBy(() -> RenamedApplication.check(own))
			.withMessageContainingAll("com.example", "move the directory 'log' from there into " + own);

		Files.createDirectory(own.resolve("log"));
		assertThatNoException().isThrownBy(() -> RenamedApplication.check(own));
	}

}
