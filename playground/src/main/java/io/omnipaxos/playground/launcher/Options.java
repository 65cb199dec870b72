package io.omnipaxos.playground.launcher;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * The command line.
 *
 * @param size number of nodes with which the cluster begins
 * @param chosen the nodes to restart, or none for all
 */
record Options(int size, boolean playground, boolean restart, List<Integer> chosen) {

	static final int USUAL_SIZE = 3;

	static final Path DATA = Path.of("sample-kv-app", "data");

	static final String USAGE = """
			  run-cluster [--nodes N] [--playground]
			  run-cluster [--nodes N] restart [NODE...]

			The first starts the sample on three nodes, and stops them on Ctrl-C. Their data stays
			in sample-kv-app/data. With --playground, a page cuts their links and kills them.

			Type the second in another terminal meanwhile. It restarts the nodes that you name, or
			all, each once the one before is healthy. It also starts a new node, such as 4.
			""";

	static Options parse(List<String> words) {
		int size = USUAL_SIZE;
		List<Integer> chosen = new ArrayList<>();
		for (Iterator<String> rest = words.iterator(); rest.hasNext();) {
			String word = rest.next();
			if (word.equals("--nodes")) {
				size = parseSize(rest.hasNext() ? rest.next() : "");
			}
			else if (word.matches("[1-9]")) {
				chosen.add(Integer.valueOf(word));
			}
			else if (!word.equals("--playground") && !word.equals("restart")) {
				throw new Failure("there is no option %s; see run-cluster --help".formatted(word));
			}
		}
		if (!chosen.isEmpty() && !words.contains("restart")) {
			throw new Failure("say what to do with node %s: restart?".formatted(chosen.get(0)));
		}
		return new Options(size, words.contains("--playground"), words.contains("restart"), List.copyOf(chosen));
	}

	private static int parseSize(String word) {
		if (!word.matches("[3-9]")) {
			throw new Failure("--nodes takes a number from 3 to 9");
		}
		return Integer.parseInt(word);
	}

	/** Each kind of cluster has its own data. */
	Path data() {
		if (this.size == USUAL_SIZE && !this.playground) {
			return DATA;
		}
		return DATA.resolve(this.size + "-nodes" + (this.playground ? "-playground" : ""));
	}

}
