package com.example.caches;

import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Service;

@Service
class Prices {

	private final JdbcClient jdbc;

	Prices(JdbcClient jdbc) {
		this.jdbc = jdbc;
	}

	@Cacheable("prices")
	public long find(String sku) {
		return this.jdbc.sql("SELECT cents FROM price WHERE sku = ?").param(sku).query(Long.class).single();
	}

	@CacheEvict(cacheNames = "prices", key = "#sku")
	public void change(String sku, long cents) {
		this.jdbc.sql("UPDATE price SET cents = ? WHERE sku = ?").params(cents, sku).update();
	}

}
