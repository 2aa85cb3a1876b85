/** Compares a transactional model with a replicated PostgreSQL, on the transactions of pgbench. */
package io.vertxraft.tools.benchmark.database;
