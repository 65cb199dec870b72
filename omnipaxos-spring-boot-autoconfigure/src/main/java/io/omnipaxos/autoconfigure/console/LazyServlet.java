package io.omnipaxos.autoconfigure.console;

import java.io.IOException;
import java.util.function.Supplier;

import jakarta.servlet.GenericServlet;
import jakarta.servlet.Servlet;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;

import org.springframework.util.function.SingletonSupplier;

/**
 * Creates a servlet for its first request. The web server requests its servlets early,
 * and must not create the node and the application's data source for them.
 */
final class LazyServlet extends GenericServlet {

	private static final long serialVersionUID = 1L;

	private final transient SingletonSupplier<Servlet> servlet;

	LazyServlet(Supplier<Servlet> servlet) {
		this.servlet = SingletonSupplier.of(servlet);
	}

	@Override
	public void service(ServletRequest request, ServletResponse response) throws ServletException, IOException {
		this.servlet.obtain().service(request, response);
	}

}
