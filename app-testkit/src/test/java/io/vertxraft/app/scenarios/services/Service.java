package io.vertxraft.app.scenarios.services;

import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import java.util.List;
import java.util.function.IntUnaryOperator;

/** An application that is written twice: on plain collections as a reference, and managed. */
public interface Service {
  /** All services. */
  List<Service> ALL = List.of(new Inventory(), new Workflows(), new OrderBook());

  /** Returns the reference, which needs nothing of the managed API. */
  RaftModel<?> reference();

  /** Returns the managed model. */
  RaftModel<?> managed();

  /** Returns the managed model at version 1, as the successor of {@link #reference}. */
  RaftModel<?> converting();

  /**
   * Returns a write, which may be refused.
   *
   * @param below returns a random number below its argument
   */
  Write<?> write(IntUnaryOperator below);

  /** Returns queries that together show the whole state. */
  List<Query<?>> queries();
}
