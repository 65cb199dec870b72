/** What operators do with whole applications: dumps, copies, probes and backups. */
package io.omnipaxos.autoconfigure.operations;
