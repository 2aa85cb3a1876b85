package io.vertxraft.testkit.impl.run;

/**
 * The parts of one group's run that its phases share.
 *
 * @param origin the passage from the former group; null for the first group of a run
 */
record RunContext(
    SimulationPlan plan,
    SimCluster cluster,
    Workload workload,
    Operator operator,
    MembershipHistory history,
    ChangeRequests changes,
    GuardedCommands commands,
    Succession origin) {}
