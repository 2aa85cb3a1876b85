package io.vertxraft.runtime;

import io.vertxraft.RaftException;
import io.vertxraft.runtime.apply.StuckEntry;
import java.util.function.Consumer;

/** Is notified when a member can no longer serve requests. */
public interface FailureSink extends Consumer<Throwable> {
  /**
   * Reports that the state machine has failed; the member keeps running without it.
   *
   * @return the exception with which to fail pending calls
   */
  RaftException stuck(StuckEntry where, Throwable cause);

  /** Reports that all entries before the one that destroys the group are applied. */
  void destroyed();

  /** Updates the description of the state machine's failure. */
  void news(String what);

  /** Restarts the member with an empty log, after it has left a second group without commands. */
  void rejoin();
}
