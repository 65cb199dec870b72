package io.omnipaxos.spring.internal.work;

/** What a transaction has left of a start. */
enum Committed {

	/** It was rolled back, or a relay has already passed it on. */
	NOTHING,

	/** A row that the relay finds. */
	FOR_RELAY,

	/** A row in another database or schema, as that of a tenant. */
	ELSEWHERE,

	/** A row, while the relay has not read any table. */
	SOMEWHERE

}
