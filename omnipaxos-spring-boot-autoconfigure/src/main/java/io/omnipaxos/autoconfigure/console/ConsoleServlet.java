package io.omnipaxos.autoconfigure.console;

import java.io.IOException;
import java.io.InputStream;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

import io.omnipaxos.autoconfigure.actuate.OmniPaxosEndpoint;
import io.omnipaxos.autoconfigure.actuate.OmniPaxosEndpoint.ConfigurationEnding;
import io.omnipaxos.autoconfigure.actuate.OperationAnswer;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.internal.server.InstanceReport;
import io.omnipaxos.node.state.Replicated;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/** Serves the page, its data, and its operations. */
final class ConsoleServlet extends HttpServlet {

	private static final long serialVersionUID = 1L;

	/** Types of the files next to this class, by the ends of their names. */
	private static final Map<String, String> TYPES = Map.of("html", "text/html", "css", "text/css", "js",
			"text/javascript", "svg", "image/svg+xml");

	private static final String POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self';"
			+ " connect-src 'self'; form-action 'none'; base-uri 'none'; frame-ancestors 'none'";

	private static final JsonMapper JSON = JsonMapper.shared();

	private final transient OmniPaxosNode node;

	private final transient ClusterReports reports;

	private final transient Inventory inventory;

	private final transient OmniPaxosEndpoint endpoint;

	private final transient @Nullable EntryPages entries;

	private final boolean writable;

	private final transient @Nullable Works works;

	/**
	 * Creates the servlet.
	 * @param node node that serves it
	 * @param reports reports of the nodes
	 * @param inventory what the application has
	 * @param endpoint executes the operations
	 * @param entries reads entries, or {@code null} if they must not be shown
	 * @param writable whether operations are allowed
	 * @param works where the page finds the works of durable methods, or {@code null}
	 */
	ConsoleServlet(OmniPaxosNode node, ClusterReports reports, Inventory inventory, OmniPaxosEndpoint endpoint,
			@Nullable EntryPages entries, boolean writable, @Nullable Works works) {
		this.node = node;
		this.reports = reports;
		this.inventory = inventory;
		this.endpoint = endpoint;
		this.entries = entries;
		this.writable = writable;
		this.works = works;
	}

	@Override
	protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
		String path = request.getPathInfo();
		if (path == null) {
			// Relative, because a proxy may use another path for this node.
			String uri = request.getRequestURI();
			response.setStatus(HttpServletResponse.SC_FOUND);
			response.setHeader("Location", uri.substring(uri.lastIndexOf('/') + 1) + "/");
			return;
		}
		switch (path) {
			case "/" -> file("index.html", response);
			case "/cluster" -> json(200, cluster(request), response);
			case "/inventory" -> json(200, this.inventory.take(), response);
			case "/entries" -> entries(request, response);
			default -> file(path.substring(1), response);
		}
	}

	private void file(String name, HttpServletResponse response) throws IOException {
		String type = name.matches("[a-z]+\\.[a-z]+") ? TYPES.get(name.substring(name.indexOf('.') + 1)) : null;
		InputStream content = (type != null) ? ConsoleServlet.class.getResourceAsStream(name) : null;
		if (content == null) {
			response.sendError(HttpServletResponse.SC_NOT_FOUND);
			return;
		}
		try (content) {
			protect(response);
			response.setContentType(type + ";charset=UTF-8");
			content.transferTo(response.getOutputStream());
		}
	}

	private static void protect(HttpServletResponse response) {
		response.setHeader("Content-Security-Policy", POLICY);
		response.setHeader("X-Content-Type-Options", "nosniff");
		response.setHeader("Referrer-Policy", "no-referrer");
		response.setHeader("Cache-Control", "no-cache");
	}

	private static void json(int status, Object body, HttpServletResponse response) throws IOException {
		protect(response);
		response.setStatus(status);
		response.setContentType("application/json");
		response.getOutputStream().write(JSON.writeValueAsBytes(body));
	}

	private Cluster cluster(HttpServletRequest request) {
		List<String> logs = this.node.logs().stream().map(ReplicatedLog::name).toList();
		String wanted = request.getParameter("log");
		String log = (wanted != null && logs.contains(wanted)) ? wanted : firstShown(logs);
		return new Cluster(this.node.clusterName(), this.node.config().server().pid().value(),
				this.node.configuration().configurationId(), this.writable, this.entries != null, logs, log,
				this.reports.gather(log), this.reports.voterChanges(), CsrfHeader.of(request), this.works,
				this.reports.instances(log));
	}

	/** The overview shows a plain log, so that comes before the logs of states. */
	private String firstShown(List<String> logs) {
		List<String> states = Replicated.allOn(this.node).stream().map((state) -> state.log().name()).toList();
		return logs.stream().min(Comparator.comparing(states::contains)).orElse("");
	}

	private void entries(HttpServletRequest request, HttpServletResponse response) throws IOException {
		ReplicatedLog<?> log = find(request.getParameter("log"));
		String from = request.getParameter("from");
		if (this.entries == null) {
			json(403, new Message("To see entries, set 'omnipaxos.console.show-entries=true'"), response);
		}
		else if (log == null) {
			json(404, new Message("This node has no such log"), response);
		}
		else if (from != null && !from.matches("\\d{1,18}")) {
			json(400, new Message("An index must be a number"), response);
		}
		else {
			EntryPages.Page page = this.entries.read(log, (from != null) ? Long.valueOf(from) : null,
					request.getParameter("text"));
			json((page != null) ? 200 : 429,
					(page != null) ? page : new Message("Others are reading entries. Try again in a moment"), response);
		}
	}

	private @Nullable ReplicatedLog<?> find(@Nullable String name) {
		return this.node.logs().stream().filter((log) -> log.name().equals(name)).findFirst().orElse(null);
	}

	/** Only accepts JSON, which a form on another site can't send. */
	@Override
	protected void doPost(HttpServletRequest request, HttpServletResponse response) throws IOException {
		String type = request.getContentType();
		if (!"/operation".equals(request.getPathInfo())) {
			response.sendError(HttpServletResponse.SC_NOT_FOUND);
		}
		else if (type == null || !type.toLowerCase(Locale.ROOT).startsWith("application/json")) {
			json(415, new Message("Send JSON"), response);
		}
		else if (!this.writable) {
			json(403, new Message("This node only shows the cluster. It was not started with"
					+ " 'management.endpoint.omnipaxos.access=unrestricted'"), response);
		}
		else {
			perform(request, response);
		}
	}

	private void perform(HttpServletRequest request, HttpServletResponse response) throws IOException {
		Wish wish;
		try {
			wish = JSON.readValue(request.getInputStream(), Wish.class);
		}
		catch (JacksonException ex) {
			json(400, new Message("Not an operation: " + ex.getOriginalMessage()), response);
			return;
		}
		if (wish == null || wish.operation() == null) {
			json(400, new Message("Name an operation, such as {\"operation\": \"snapshot\", \"log\": \"...\"}"),
					response);
			return;
		}
		WebEndpointResponse<?> answer = ask(wish.operation(), wish, new Visitor(request));
		if (answer == null) {
			json(404, new Message("This node has no such log"), response);
			return;
		}
		json(answer.getStatus(), new Message(sentence(answer.getBody()) + "."), response);
	}

	private static @Nullable String sentence(@Nullable Object answer) {
		if (answer instanceof ConfigurationEnding next) {
			return (next.reason() != null) ? next.reason() : "The members are %s".formatted(next.nodes());
		}
		OperationAnswer operation = (OperationAnswer) Objects.requireNonNull(answer);
		return (operation.done() != null) ? operation.done() : operation.reason();
	}

	private @Nullable WebEndpointResponse<?> ask(String operation, Wish wish, SecurityContext visitor) {
		return switch (operation) {
			case "drain" -> change(visitor, wish.node(), null, null, null);
			case "take-back" -> change(visitor, null, wish.node(), null, null);
			case "add" -> change(visitor, null, null, newcomer(wish), null);
			case "remove" -> change(visitor, null, null, null, text(wish.node()));
			default ->
				this.endpoint.operate(visitor, wish.log(), operation, wish.node(), wish.index(), wish.listener());
		};
	}

	private WebEndpointResponse<?> change(SecurityContext visitor, @Nullable Long drain, @Nullable Long takeBack,
			@Nullable String add, @Nullable String remove) {
		return this.endpoint.change(visitor, null, null, drain, takeBack, add, remove, null, null, null);
	}

	/** A node that is already known needs no address. */
	private static @Nullable String newcomer(Wish wish) {
		String address = wish.address();
		return (address != null && !address.isBlank()) ? "%s=%s".formatted(wish.node(), address) : text(wish.node());
	}

	private static @Nullable String text(@Nullable Long node) {
		return (node != null) ? node.toString() : null;
	}

	/**
	 * The data of the page.
	 *
	 * @param cluster name of the cluster
	 * @param self pid of this node
	 * @param configurationId number of its configuration
	 * @param writable whether operations are allowed
	 * @param showsEntries whether entries may be read
	 * @param logs names of all logs
	 * @param log name of the selected log
	 * @param nodes the nodes
	 * @param voterChanges changes of the nodes that vote
	 * @param csrf header that requests need if Spring Security requires one, or
	 * {@code null}
	 * @param works where the page finds the works of durable methods, or {@code null}
	 */
	private record Cluster(String cluster, long self, int configurationId, boolean writable, boolean showsEntries,
			List<String> logs, String log, List<ClusterReports.Entry> nodes,
			List<VoterHistory.VoterChange> voterChanges, @Nullable CsrfHeader csrf, @Nullable Works works,
			@Nullable List<InstanceReport> instances) {
	}

	/**
	 * The endpoint of durable methods, which the page uses itself, so that its access
	 * rules apply.
	 *
	 * @param path path relative to the page
	 * @param writable whether works may be changed
	 */
	record Works(String path, boolean writable) {
	}

	private record Message(String message) {
	}

	private record Wish(@Nullable String operation, String log, @Nullable Long node, @Nullable Long index,
			@Nullable String address, @Nullable String listener) {
	}

}
