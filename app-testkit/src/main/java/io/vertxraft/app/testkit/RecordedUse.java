package io.vertxraft.app.testkit;

import java.util.List;

/**
 * How a recorded release uses a container or a component.
 *
 * @param call names the call that shows it, or is null
 * @param writers the calls that store a value in it
 */
record RecordedUse(Kind kind, String call, List<String> writers) {
  /** The names are part of a release's file. */
  enum Kind {
    /** The recorded calls have the same results without it. */
    UNUSED,
    /** The recorded calls never give the component a value. */
    NEVER_SET,
    /** A call depends on it. */
    READ,
    /** The constructor rejects a record in which the component is unset. */
    REQUIRED,
    /** Unknown, because no recorded call stores a record of the component's class. */
    NEVER_STORED,
    /** Unknown, because a call has other results when it is repeated. */
    UNREPEATABLE
  }
}
