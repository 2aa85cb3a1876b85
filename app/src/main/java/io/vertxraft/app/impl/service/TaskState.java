package io.vertxraft.app.impl.service;

/** The state of a stored task. A success, a cancellation or a removal ends it in any of them. */
public enum TaskState {
  /** It waits for its time, for the earlier tasks of its key, or for a worker. */
  WAITING,

  /** An attempt is recorded, and no outcome yet. A failure leads to WAITING or FAILED. */
  RUNNING,

  /** Its worker has succeeded, and the stored result waits to be applied. */
  APPLYING,

  /** It has had its last attempt, or its result was refused. A retry leads to WAITING. */
  FAILED
}
