package com.example.tenants;

import org.aspectj.lang.ProceedingJoinPoint;
import org.aspectj.lang.annotation.Around;
import org.aspectj.lang.annotation.Aspect;

import org.springframework.core.annotation.Order;
import org.springframework.stereotype.Component;

@Aspect
@Component
@Order(0)
class TenantOfEvent {

	@Around("within(com.example.tenants..*) && args(event)")
	Object select(ProceedingJoinPoint call, Renewed event) throws Throwable {
		Tenants.select(event.tenant());
		try {
			return call.proceed();
		}
		finally {
			Tenants.clear();
		}
	}

}
