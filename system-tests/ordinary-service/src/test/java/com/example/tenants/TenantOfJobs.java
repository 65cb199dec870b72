package com.example.tenants;

import java.util.Map;
import java.util.concurrent.Callable;

import io.omnipaxos.work.StepTracing;

import org.springframework.stereotype.Component;

@Component
class TenantOfJobs implements StepTracing {

	@Override
	public Map<String, String> start(String id, String method) {
		return Map.of("tenant", Tenants.current());
	}

	@Override
	public <T> T step(String id, String method, String step, Map<String, String> trace, Callable<T> call)
			throws Exception {
		Tenants.select(trace.getOrDefault("tenant", "default"));
		try {
			return call.call();
		}
		finally {
			Tenants.clear();
		}
	}

}
