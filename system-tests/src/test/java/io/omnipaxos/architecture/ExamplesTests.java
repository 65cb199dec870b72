package io.omnipaxos.architecture;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Every Java block of the documents is quoted from a package that has a test, so the code
 * that users copy compiles and runs.
 */
class ExamplesTests {

	/**
	 * A quotation may skip code at a line of three dots, and after each import. Its
	 * package may differ, so that a page can change a file of another page.
	 */
	private static final Pattern GAP = Pattern.compile("^\\s*// \\.\\.\\.$|^package .*;$|(?<=^import .{1,200};)$",
			Pattern.MULTILINE);

	private static final Pattern SPACE = Pattern.compile("\\s+");

	private static final List<String> TESTED = Stream
		.of(Project.sources("src/test/java"), Project.javaFilesBelow(Project.root().resolve("examples/starter/src")),
				Project.javaFilesBelow(Project.module("sample-kv-app").resolve("src/main/java")))
		.flatMap(List::stream)
		.map(Path::getParent)
		.distinct()
		.filter(ExamplesTests::hasATest)
		.flatMap(ExamplesTests::classesOf)
		.map((file) -> withoutLayout(DocumentationTests.read(file)))
		.toList();

	@ParameterizedTest
	@MethodSource("io.omnipaxos.architecture.DocumentationTests#documents")
	void javaBlocksQuoteTestedCode(Path document) {
		assertThat(DocumentationTests.code(document, "java")).filteredOn((block) -> !isQuoted(block))
			.as("blocks of %s that no tested package contains: see CONTRIBUTING.md", document)
			.isEmpty();
	}

	@Test
	void aQuotationMaySkipCodeButNotChangeIt() {
		String quotation = """
				import io.omnipaxos.autoconfigure.ReplicatedState;

				@ReplicatedState
				public class Votes {
					// ...
					public record %s(String choice)
				""";
		assertThat(isQuoted(quotation.formatted("Vote"))).isTrue();
		assertThat(isQuoted(quotation.formatted("Veto"))).isFalse();
	}

	private static boolean isQuoted(String block) {
		List<String> parts = GAP.splitAsStream(block).map(ExamplesTests::withoutLayout).toList();
		return TESTED.stream().anyMatch((source) -> parts.stream().allMatch(source::contains));
	}

	private static boolean hasATest(Path folder) {
		Path tests = Path
			.of(folder.toString().replace(File.separatorChar, '/').replace("src/main/java", "src/test/java"));
		return Files.isDirectory(tests) && classesOf(tests).anyMatch((file) -> file.toString().endsWith("Tests.java"));
	}

	private static Stream<Path> classesOf(Path folder) {
		return Project.javaFilesBelow(folder).stream().filter((file) -> file.getParent().equals(folder));
	}

	private static String withoutLayout(String code) {
		return SPACE.matcher(code).replaceAll("");
	}

}
