package io.omnipaxos.sample.manual;

import java.util.regex.Pattern;

/** The kinds of readers who type commands of the manual, each with a separate test. */
enum Reader {

	/** Tries the first commands, which two other pages have too: {@link ManualTests}. */
	VISITOR("README\\.md", "curl "),

	/** Runs the sample: {@link GettingStartedIT}. */
	NEWCOMER(Manual.SAMPLE, ""),

	/** Builds an application from the one to copy: {@link OwnApplicationIT}. */
	LEARNER("docs/start/tutorial\\.md", ""),

	/** Builds an application on the log from one page: {@link LogTutorialsIT}. */
	BUILDER("docs/start/(key-value|without-spring|own-network)\\.md", ""),

	/** Continues with the key-value store of the tutorial: {@link LogTutorialsIT}. */
	KEEPER("docs/log/(compaction|testing|members|lost-disk|sql|import|watch|retention|restore-h2)\\.md",
			"mvn |kill |rm |mv |java -jar target/|curl .*127.0.0.1:808[1-4]/"),

	/** Has the project before the first build: {@link FreshCloneIT}. */
	DEVELOPER(
			"(?!docs/start/(tutorial|key-value|sample|without-spring|own-network)\\.md|docs/log/(compaction|testing|sql|import|watch|retention))",
			"mvn |\\./run-cluster|java .*sample-kv-app/target"),

	/** Runs an application on separate hosts: {@link OperatorIT}. */
	OPERATOR("docs/(deploy/faster-start|log/(members|storages)|inside/ending-a-configuration|operate/actuator)\\.md",
			"java .*[ /]app\\.jar|curl .*http://kv-1:8080/"),

	/** Follows the advice of a node's health, on its host: {@link OperatorIT}. */
	RESCUER("docs/(log/lost-disk|operate/actuator|state/projections)\\.md", "curl .*http://127.0.0.1:8080/"),

	/** Takes the data of an application to another mode: {@link MovingIT}. */
	MOVER("docs/(operate/(backup|storage-tool)|advanced/moving|log/lost-disk)\\.md",
			"java (?!-jar target/)|curl (?!.*(\"alone\"|:808[1-4]/))");

	private final Pattern pages;

	private final Pattern beginning;

	Reader(String pages, String beginning) {
		this.pages = Pattern.compile(pages);
		this.beginning = Pattern.compile(beginning);
	}

	boolean types(String page, Command command) {
		return this.pages.matcher(page).lookingAt() && this.beginning.matcher(command.text()).lookingAt();
	}

}
