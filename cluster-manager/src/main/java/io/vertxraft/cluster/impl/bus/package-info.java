/** The event bus registrations: those of this node, and those of the addresses that it sends to. */
package io.vertxraft.cluster.impl.bus;
