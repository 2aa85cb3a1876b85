/** Finds the nodes of a group, and relays requests to them. */
package io.vertxraft.runtime.host.routing;
