/** Operations on nodes: leader balancing, drains, upgrades and the calls of operators. */
package io.vertxraft.runtime.host.balancing;
