package io.vertxraft.tools.benchmark.database;

import io.vertxraft.tools.benchmark.load.LoadPlan.Operation;

/** What the clients of a measurement do. */
enum Work {
  /** Changes an account, one of few tellers and one of fewer branches, and adds a history row. */
  HOT("Transaction with hot rows", Operation.WRITE),
  /** The same without the teller and the branch. */
  SPREAD("Transaction without", Operation.WRITE),
  READ("Point read", Operation.READ_INDEX),
  LEASE("Point read by lease", Operation.LEASE);

  final String title;
  final Operation operation;

  Work(String title, Operation operation) {
    this.title = title;
    this.operation = operation;
  }

  /** PostgreSQL has one kind of read, which asks no standby. */
  Work inPostgres() {
    return this == LEASE ? READ : this;
  }
}
