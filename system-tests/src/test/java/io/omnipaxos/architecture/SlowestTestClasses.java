package io.omnipaxos.architecture;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * Prints the slowest test classes of a build, from the reports of Surefire and Failsafe.
 */
final class SlowestTestClasses {

	private static final int SHOWN = 20;

	private SlowestTestClasses() {
	}

	/**
	 * Runs at the end of a build.
	 * @param args directory of the project, and start time of the build
	 */
	public static void main(String[] args) throws IOException {
		Path root = Path.of(args[0]);
		Instant begun = Instant.parse(args[1]);
		List<TestClass> classes;
		try (Stream<Path> files = Files.find(root, 5,
				(file, attributes) -> file.getFileName().toString().matches("TEST-.*\\.xml")
						&& !attributes.lastModifiedTime().toInstant().isBefore(begun))) {
			classes = files.map(SlowestTestClasses::read).toList();
		}
		if (classes.isEmpty()) {
			return;
		}
		System.out.printf(Locale.ROOT, "The slowest of %s test classes, which took %.0f s together:%n", classes.size(),
				classes.stream().mapToDouble(TestClass::seconds).sum());
		classes.stream()
			.sorted(Comparator.comparingDouble(TestClass::seconds).reversed())
			.limit(SHOWN)
			.forEach((it) -> System.out.printf(Locale.ROOT, "%6.1f s  %s  %s%n", it.seconds(), it.module(), it.name()));
	}

	private static TestClass read(Path report) {
		try (InputStream content = Files.newInputStream(report)) {
			XMLStreamReader reader = XMLInputFactory.newFactory().createXMLStreamReader(content);
			reader.nextTag();
			String name = reader.getAttributeValue(null, "name");
			double seconds = Double.parseDouble(reader.getAttributeValue(null, "time").replace(",", ""));
			// MODULE/target/surefire-reports/TEST-*.xml
			String module = report.getName(report.getNameCount() - 4).toString();
			return new TestClass(module, name.substring(name.lastIndexOf('.') + 1), seconds);
		}
		catch (IOException | XMLStreamException ex) {
			throw new IllegalStateException("No test report: " + report, ex);
		}
	}

	private record TestClass(String module, String name, double seconds) {
	}

}
