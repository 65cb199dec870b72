package com.example.tenants;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import org.hibernate.annotations.TenantId;

@Entity
@Table(name = "tenant_invoice")
class Invoice {

	@Id
	String id;

	@TenantId
	String tenant;

	String trace;

}
