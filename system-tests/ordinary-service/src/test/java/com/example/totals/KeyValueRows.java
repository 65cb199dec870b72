package com.example.totals;

import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.data.jpa.repository.Query;

interface KeyValueRows extends JpaRepository<KeyValueRow, String> {

	@Query("SELECT COUNT(*), COALESCE(SUM(amount), 0) FROM KeyValueRow")
	Total total();

	record Total(long keys, long sum) {
	}

}
