/** The view of a cluster of hosts: its groups, nodes and outages. */
package io.vertxraft.console.impl.host;
