/** Compares a transactional model with a replicated PostgreSQL, on the transactions of pgbench. */
package io.vertxraft.examples.benchmark.database;
