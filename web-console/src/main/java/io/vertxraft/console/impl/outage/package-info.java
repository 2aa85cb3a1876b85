/**
 * Outage reports with root causes, derived only from the {@linkplain
 * io.vertxraft.RaftNode#history() events} of a group's members.
 *
 * <p><b>Incident reports derive from events alone.</b> Each member persists its own and its peers'
 * recent events, so any member can report an unobserved outage. The report is a pure function,
 * which the simulator checks against its injected faults. It trusts members' clocks only where
 * votes and elections do not contradict them, and states where evidence ends.
 */
package io.vertxraft.console.impl.outage;
