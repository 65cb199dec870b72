package io.omnipaxos.session;

import java.util.List;

import jakarta.servlet.DispatcherType;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.server.RequestPath;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.servlet.DispatcherServlet;
import org.springframework.web.servlet.FlashMap;
import org.springframework.web.servlet.HandlerExecutionChain;
import org.springframework.web.servlet.HandlerInterceptor;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.servlet.handler.MappedInterceptor;
import org.springframework.web.servlet.resource.ResourceHttpRequestHandler;
import org.springframework.web.servlet.support.SessionFlashMapManager;
import org.springframework.web.util.ServletRequestPathUtils;

/**
 * Spares static files a query for the session. Spring MVC asks for the session twice in
 * every request: first for flash attributes, and last for its event. Filters and
 * interceptors that protect a file still get the current session.
 */
@ConditionalOnClass(DispatcherServlet.class)
@Configuration(proxyBeanMethods = false)
final class StaticFiles {

	private StaticFiles() {
	}

	@Bean
	static BeanPostProcessor omniPaxosFlashMapPostProcessor(ObjectProvider<HandlerMapping> mappings) {
		return new BeanPostProcessor() {

			@Override
			public Object postProcessAfterInitialization(Object bean, String name) {
				if (bean.getClass() != SessionFlashMapManager.class) {
					return bean;
				}
				FlashMaps replacement = new FlashMaps(SingletonSupplier.of(() -> mappings.orderedStream().toList()));
				replacement.setFlashMapTimeout(((SessionFlashMapManager) bean).getFlashMapTimeout());
				return replacement;
			}

		};
	}

	@Bean
	static MappedInterceptor omniPaxosStaticFileInterceptor() {
		return new MappedInterceptor(null, new HandlerInterceptor() {

			@Override
			public void afterCompletion(HttpServletRequest request, HttpServletResponse response, Object handler,
					@Nullable Exception failure) {
				if (handler instanceof ResourceHttpRequestHandler && failure == null
						&& request.getDispatcherType() == DispatcherType.REQUEST
						&& response.getStatus() < HttpServletResponse.SC_BAD_REQUEST) {
					RequestFilter.servedFile().set(true);
				}
			}

		});
	}

	/** A static file has no use for flash attributes. */
	private static final class FlashMaps extends SessionFlashMapManager {

		private final SingletonSupplier<List<HandlerMapping>> mappings;

		FlashMaps(SingletonSupplier<List<HandlerMapping>> mappings) {
			this.mappings = mappings;
		}

		@Override
		protected @Nullable List<FlashMap> retrieveFlashMaps(HttpServletRequest request) {
			return (hasExtension(request) && isStatic(request)) ? null : super.retrieveFlashMaps(request);
		}

		/** Spares most other requests a second search for their handler. */
		private static boolean hasExtension(HttpServletRequest request) {
			String path = request.getRequestURI();
			return path.lastIndexOf('.') > path.lastIndexOf('/');
		}

		private boolean isStatic(HttpServletRequest request) {
			RequestPath previous = (RequestPath) request.getAttribute(ServletRequestPathUtils.PATH_ATTRIBUTE);
			try {
				ServletRequestPathUtils.parseAndCache(request);
				for (HandlerMapping mapping : this.mappings.obtain()) {
					HandlerExecutionChain chain = mapping.getHandler(request);
					if (chain != null) {
						return chain.getHandler() instanceof ResourceHttpRequestHandler;
					}
				}
			}
			catch (Exception ex) {
				this.logger.trace("A request has no handler, which Spring MVC reports next", ex);
			}
			finally {
				ServletRequestPathUtils.setParsedRequestPath(previous, request);
			}
			return false;
		}

	}

}
