/**
 * In-memory snapshot storage, with a pluggable medium that decides the latency and failure of each
 * step. Shared by the storage for unit tests and the simulated disk.
 */
package io.vertxraft.testkit.impl.snapshot;
