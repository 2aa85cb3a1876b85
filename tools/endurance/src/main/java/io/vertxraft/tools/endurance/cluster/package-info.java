/**
 * Fault scenarios for coordination and cluster managers, with real processes. Application nodes
 * report what they observe as events, stamped with the monotonic clock that Linux shares between
 * processes. The runner injects the faults and judges the events.
 */
package io.vertxraft.tools.endurance.cluster;
