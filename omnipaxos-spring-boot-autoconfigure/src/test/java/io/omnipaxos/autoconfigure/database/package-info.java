/** An application whose instances share their logs in a database. */
package io.omnipaxos.autoconfigure.database;
