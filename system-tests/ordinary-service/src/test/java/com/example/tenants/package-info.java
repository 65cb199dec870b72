/** The page on jobs, in an application with JPA, tracing and tenants. */
package com.example.tenants;
