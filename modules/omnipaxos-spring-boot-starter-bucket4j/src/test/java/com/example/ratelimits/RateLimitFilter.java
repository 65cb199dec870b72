package com.example.ratelimits;

import java.io.IOException;
import java.time.Duration;

import io.github.bucket4j.BucketConfiguration;
import io.github.bucket4j.ConsumptionProbe;
import io.github.bucket4j.TimeoutException;
import io.github.bucket4j.distributed.proxy.ProxyManager;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.stereotype.Component;
import org.springframework.web.filter.OncePerRequestFilter;

@Component
class RateLimitFilter extends OncePerRequestFilter {

	private static final BucketConfiguration LIMIT = BucketConfiguration.builder()
		.addLimit((limit) -> limit.capacity(20).refillIntervally(20, Duration.ofHours(1)))
		.build();

	private final ProxyManager<String> buckets;

	RateLimitFilter(ProxyManager<String> buckets) {
		this.buckets = buckets;
	}

	@Override
	protected boolean shouldNotFilter(HttpServletRequest request) {
		return !request.getServletPath().startsWith("/api/");
	}

	@Override
	protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
			throws ServletException, IOException {
		String client = (request.getRemoteUser() != null) ? "user " + request.getRemoteUser()
				: "address " + request.getRemoteAddr();
		ConsumptionProbe probe;
		try {
			probe = this.buckets.getProxy(LIMIT + client, () -> LIMIT).tryConsumeAndReturnRemaining(1);
		}
		catch (TimeoutException | IllegalStateException ex) {
			this.logger.warn("The rate limit can't be checked", ex);
			response.setStatus(503);
			return;
		}
		if (probe.isConsumed()) {
			chain.doFilter(request, response);
			return;
		}
		long seconds = Duration.ofNanos(probe.getNanosToWaitForRefill()).toSeconds() + 1;
		response.setHeader("Retry-After", Long.toString(seconds));
		response.setStatus(429);
	}

}
