/** Operations on nodes: leader balancing, drains, decommissions, rebalances and upgrades. */
package io.vertxraft.runtime.host.balancing;
