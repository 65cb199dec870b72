/**
 * Simulates complete nodes with their disks, network, clocks, operators and clients. The
 * same seed always gives the same run, which is called a life.
 */
@NullMarked
package io.omnipaxos.simulation;

import org.jspecify.annotations.NullMarked;
