package io.omnipaxos.autoconfigure.work;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Type;
import java.util.Set;

import tools.jackson.core.JacksonException;
import tools.jackson.databind.node.ObjectNode;

import org.springframework.core.MethodParameter;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpInputMessage;
import org.springframework.http.converter.HttpMessageConverter;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.servlet.mvc.method.annotation.RequestBodyAdviceAdapter;

/**
 * Lets the value of an answer or a message be a JSON object or array. The actuator reads
 * a body as texts, so such a value is passed on as the text of its JSON. Every body that
 * this changes would have been refused.
 */
@ControllerAdvice(basePackages = "org.springframework.boot")
class RecordAnswers extends RequestBodyAdviceAdapter {

	private static final Set<String> OPERATIONS = Set.of("answer", "send");

	@Override
	public boolean supports(MethodParameter parameter, Type target,
			Class<? extends HttpMessageConverter<?>> converter) {
		return parameter.getContainingClass().getName().contains(".actuate.endpoint.web.");
	}

	@Override
	public HttpInputMessage beforeBodyRead(HttpInputMessage request, MethodParameter parameter, Type target,
			Class<? extends HttpMessageConverter<?>> converter) throws IOException {
		byte[] body = withValueAsText(request.getBody().readAllBytes());
		return new HttpInputMessage() {

			@Override
			public InputStream getBody() {
				return new ByteArrayInputStream(body);
			}

			@Override
			public HttpHeaders getHeaders() {
				return request.getHeaders();
			}

		};
	}

	private static byte[] withValueAsText(byte[] body) {
		try {
			if (DurableWorkEndpoint.JSON.readTree(body) instanceof ObjectNode request
					&& OPERATIONS.contains(request.path("operation").asString(""))
					&& request.path("value").isContainer()) {
				request.put("json", request.remove("value").toString());
				return DurableWorkEndpoint.JSON.writeValueAsBytes(request);
			}
			return body;
		}
		catch (JacksonException ex) {
			// The converter reports that, as for any other request.
			return body;
		}
	}

}
