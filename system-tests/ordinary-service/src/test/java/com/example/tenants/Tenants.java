package com.example.tenants;

import org.hibernate.context.spi.CurrentTenantIdentifierResolver;

/** The tenant of each thread, which Hibernate reads when a transaction begins. */
public class Tenants implements CurrentTenantIdentifierResolver<String> {

	private static final ThreadLocal<String> CURRENT = ThreadLocal.withInitial(() -> "default");

	static String current() {
		return CURRENT.get();
	}

	static void select(String tenant) {
		CURRENT.set(tenant);
	}

	static void clear() {
		CURRENT.remove();
	}

	@Override
	public String resolveCurrentTenantIdentifier() {
		return current();
	}

	@Override
	public boolean validateExistingCurrentSessions() {
		return false;
	}

}
