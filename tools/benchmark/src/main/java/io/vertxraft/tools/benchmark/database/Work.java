package io.vertxraft.tools.benchmark.database;

import io.vertxraft.tools.benchmark.load.LoadPlan.Operation;
import java.util.List;
import java.util.Optional;

/** What the clients of a measurement do. */
enum Work {
  /** Changes an account, one of few tellers and one of fewer branches, and adds a history row. */
  HOT("Transaction with hot rows", Operation.WRITE),
  /** The same without the teller and the branch. */
  SPREAD("Transaction without", Operation.WRITE),
  READ("Point read", Operation.READ_INDEX),
  LEASE("Point read by lease", Operation.LEASE),
  /** Like {@link #HOT}, with a pause after each reply. */
  PAUSED_WRITE("Transaction with pauses", Operation.WRITE),
  PAUSED_READ("Point read with pauses", Operation.READ_INDEX),
  PAUSED_LEASE("Point read by lease with pauses", Operation.LEASE),
  /** Makes no calls. Each second counts as one. */
  IDLE("Idle second", Operation.READ_INDEX),
  PAGE("Page of 1,000 rows", Operation.LEASE),
  SCAN("Count in 100,000 rows", Operation.LEASE),
  APPEND("Append to an indexed list", Operation.WRITE),
  LARGE("Write of 500 KB", Operation.WRITE);

  static final int PAUSE_MILLIS = 1;

  final String title;
  final Operation operation;

  Work(String title, Operation operation) {
    this.title = title;
    this.operation = operation;
  }

  /** Returns the work that runs the same code without waiting. */
  Work withoutPauses() {
    return switch (this) {
      case PAUSED_WRITE -> HOT;
      case PAUSED_READ, IDLE -> READ;
      case PAUSED_LEASE -> LEASE;
      default -> this;
    };
  }

  boolean pauses() {
    return withoutPauses() != this;
  }

  /** Returns the numbers of clients to measure: one for a work that pauses or has a single row. */
  List<Integer> clients(List<Integer> selected) {
    return pauses() || this == APPEND || this == LARGE ? List.of(1) : selected;
  }

  /** Returns PostgreSQL's equivalent. It has one kind of read, which asks no standby. */
  Optional<Work> inPostgres() {
    return switch (this) {
      case LEASE -> Optional.of(READ);
      case PAUSED_LEASE -> Optional.of(PAUSED_READ);
      case APPEND, LARGE -> Optional.empty();
      default -> Optional.of(this);
    };
  }
}
