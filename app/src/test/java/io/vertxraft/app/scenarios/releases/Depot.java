package io.vertxraft.app.scenarios.releases;

import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;

/** The releases and the calls of a service with a job queue and orders. */
enum Depot implements ServiceRelease {
  WITHOUT_NOTES,
  WITH_NOTES;

  /** The life of the job and the order of one id. */
  enum Step {
    SUBMIT,
    PLACE,
    CLAIM,
    RENEW,
    EDIT,
    REORDER,
    FINISH,
    ARCHIVE
  }

  /** Takes a step, and replies with the release whose handler has run. */
  record Take(long id, Step step) implements Write<Depot> {}

  /** Returns whether a job is waiting for a worker. */
  record IsQueued(long id) implements Query<Boolean> {}

  @Override
  public RaftModel<?> model() {
    return this == WITHOUT_NOTES ? Depot1.model() : Depot2.model();
  }
}
