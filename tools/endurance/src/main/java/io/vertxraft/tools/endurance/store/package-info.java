/**
 * Two applications that serve the keys of the key-value server's HTTP API, so that one load and one
 * ledger check them all. Except for {@code ManagedModel}, they use only API that release 0.0.4 has
 * too.
 */
package io.vertxraft.tools.endurance.store;
