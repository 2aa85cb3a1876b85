package io.vertxraft.testkit.run;

/** The parts of one run that its phases share. */
record RunContext(
    SimulationPlan plan,
    SimCluster cluster,
    Workload workload,
    Operator operator,
    MembershipHistory history,
    ChangeRequests changes) {}
