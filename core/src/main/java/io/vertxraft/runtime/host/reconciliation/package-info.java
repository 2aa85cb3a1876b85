/** The loop that moves and adds replicas until the groups match the registry's record. */
package io.vertxraft.runtime.host.reconciliation;
