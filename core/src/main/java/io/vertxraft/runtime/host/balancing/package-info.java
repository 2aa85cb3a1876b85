/**
 * Operations on nodes: leader balancing, drains, repairs, decommissions, rebalances and upgrades.
 */
package io.vertxraft.runtime.host.balancing;
