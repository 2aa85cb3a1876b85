/** Lists the groups of a cluster, and raises the alarms of a host. */
package io.vertxraft.runtime.host.listing;
