/** Requests between hosts, the known nodes, and the contexts on which a host runs. */
package io.vertxraft.runtime.host.link;
