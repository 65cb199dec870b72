package io.omnipaxos.autoconfigure.stream;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

import com.fasterxml.jackson.annotation.JsonView;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.ServletResponseWrapper;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;

import org.springframework.core.MethodParameter;
import org.springframework.core.ResolvableType;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpOutputMessage;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.http.converter.AbstractJacksonHttpMessageConverter;
import org.springframework.http.converter.HttpMessageConverter;
import org.springframework.http.converter.SmartHttpMessageConverter;
import org.springframework.web.context.request.NativeWebRequest;
import org.springframework.web.filter.ShallowEtagHeaderFilter;
import org.springframework.web.method.support.AsyncHandlerMethodReturnValueHandler;
import org.springframework.web.method.support.HandlerMethodReturnValueHandler;
import org.springframework.web.method.support.ModelAndViewContainer;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/**
 * Answers with the {@link ChangeStream} that a controller of Spring MVC returns.
 * <p>
 * For Spring, the request ends with the controller. So a stream keeps no entity manager
 * open, and is not dispatched through the filters again when it ends.
 */
record ServletStreams(StreamHub hub) implements WebMvcConfigurer, AsyncHandlerMethodReturnValueHandler {

	/** Returns the format that writes with the converters of the controllers. */
	static EventFormat format(Supplier<List<HttpMessageConverter<?>>> converters) {
		return new EventFormat((value, view) -> write(value, view, converters.get()));
	}

	@SuppressWarnings("unchecked")
	private static byte[] write(Object value, @Nullable Class<?> view, List<HttpMessageConverter<?>> converters) {
		HttpMessageConverter<Object> json = (HttpMessageConverter<Object>) converters.stream()
			.filter((converter) -> converter.getSupportedMediaTypes().contains(MediaType.APPLICATION_JSON)
					&& converter.canWrite(value.getClass(), MediaType.APPLICATION_JSON))
			.findFirst()
			.orElseThrow(() -> new IllegalStateException("No converter writes JSON for " + value.getClass()));
		Body body = new Body(new HttpHeaders(), new ByteArrayOutputStream());
		Map<String, Object> hints = EventFormat.hints(view, JsonView.class.getName(),
				json instanceof AbstractJacksonHttpMessageConverter);
		try {
			if (json instanceof SmartHttpMessageConverter<Object> smart) {
				smart.write(value, ResolvableType.forInstance(value), MediaType.APPLICATION_JSON, body, hints);
			}
			else {
				json.write(value, MediaType.APPLICATION_JSON, body);
			}
		}
		catch (IOException ex) {
			throw new IllegalStateException("A value can't be written as JSON", ex);
		}
		return body.getBody().toByteArray();
	}

	@Override
	public void addReturnValueHandlers(List<HandlerMethodReturnValueHandler> handlers) {
		handlers.add(this);
	}

	/** This gives it precedence over the handlers of Spring. */
	@Override
	public boolean isAsyncReturnValue(@Nullable Object value, MethodParameter type) {
		return Answer.isStream(value);
	}

	/** Spring also asks this for a value that another handler has called asynchronous. */
	@Override
	public boolean supportsReturnType(MethodParameter type) {
		Class<?> body = ResolvableType.forMethodParameter(type).as(ResponseEntity.class).getGeneric().toClass();
		return Answer.mayBeStream(type.getParameterType()) && body.isAssignableFrom(ChangeStream.class);
	}

	@Override
	public void handleReturnValue(@Nullable Object value, MethodParameter type, ModelAndViewContainer views,
			NativeWebRequest web) throws IOException {
		views.setRequestHandled(true);
		if (value == null) {
			return;
		}
		Answer answer = Answer.of(value, type);
		HttpServletRequest request = Objects.requireNonNull(web.getNativeRequest(HttpServletRequest.class));
		HttpServletResponse response = unwrapped(Objects.requireNonNull(web.getNativeResponse(ServletResponse.class)));
		response.setStatus(answer.status().value());
		answer.headers().forEach((name, values) -> values.forEach((one) -> response.addHeader(name, one)));
		ShallowEtagHeaderFilter.disableContentCaching(request);
		if (!HttpMethod.HEAD.matches(request.getMethod())) {
			String last = request.getHeader(Answer.LAST_EVENT_ID);
			new ServletConnection(request.startAsync(), response,
					(connection) -> this.hub.open(answer.stream(), last, connection))
				.start();
		}
	}

	/** A filter that copies or buffers the body would never pass it on. */
	private static HttpServletResponse unwrapped(ServletResponse response) {
		return (response instanceof ServletResponseWrapper wrapper) ? unwrapped(wrapper.getResponse())
				: (HttpServletResponse) response;
	}

	private record Body(HttpHeaders getHeaders, ByteArrayOutputStream getBody) implements HttpOutputMessage {
	}

}
