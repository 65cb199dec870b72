package io.omnipaxos.support.internal.shared;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

class TableDefinitionsTests {

	/** No test has these servers, so nothing else would notice a change for them. */
	@ParameterizedTest
	@CsvSource({ "SQL_SERVER, varchar(max), bigint, datetime", "ORACLE, clob, number(19), timestamp",
			"OTHER, clob, bigint, timestamp" })
	void aDatabaseWithoutAScriptGetsItsOwnTypes(DatabaseKind kind, String text, String number, String time) {
		assertThat(TableDefinitions.of("omnipaxos_work_start", kind)).isEqualToNormalizingWhitespace("""
				CREATE TABLE omnipaxos_work_start (
				start_key char(36) not null primary key, cluster_name varchar(1000) not null,
				process_key char(36) not null, created_at %s not null, content %s not null
				)""".formatted(number, text));
		assertThat(TableDefinitions.of("omnipaxos_work_step", kind)).isEqualToNormalizingWhitespace("""
				CREATE TABLE omnipaxos_work_step (
				step_key char(36) not null primary key, cluster_name varchar(1000) not null,
				work_id varchar(1800) not null, created_at %s not null, content %s
				)""".formatted(number, text));
		assertThat(TableDefinitions.of("omnipaxos_projection", kind)).isEqualToNormalizingWhitespace("""
				CREATE TABLE omnipaxos_projection (
				name varchar(100) not null primary key, next_index %s not null, history varchar(500),
				written_by varchar(500)
				)""".formatted(number));
		assertThat(TableDefinitions.of("omnipaxos_skipped_event", kind)).isEqualToNormalizingWhitespace("""
				CREATE TABLE omnipaxos_skipped_event (
				name varchar(100) not null, event varchar(50) not null, content varchar(4000) not null,
				reason varchar(4000) not null, skipped_at %s not null, primary key (name, event)
				)""".formatted(time));
	}

	@Test
	void aTableComesWithItsIndexes() {
		assertThat(TableDefinitions.of("omnipaxos_workflow", DatabaseKind.POSTGRESQL)).containsOnlyOnce("CREATE TABLE")
			.contains("omnipaxos_workflow_line", "omnipaxos_workflow_start");
	}

	@Test
	void anUnknownTableIsRefused() {
		assertThatIllegalArgumentException().isThrownBy(() -> TableDefinitions.of("workflow", DatabaseKind.H2))
			.withMessage("schema-shared-h2.sql has no table workflow");
	}

}
