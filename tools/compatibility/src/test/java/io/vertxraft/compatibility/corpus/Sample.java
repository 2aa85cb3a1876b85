package io.vertxraft.compatibility.corpus;

import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import java.util.List;

/**
 * A small application with a script of calls. It is written as its developer would write it,
 * without regard to what the library supports, and is never changed to make a test pass. Its
 * replies are compared as text, so they must not depend on the time or on identity hashes.
 */
public interface Sample {
  /** Builds the model. */
  RaftModel<?> model();

  /** Returns the writes of the script, in their order. */
  List<Write<?>> writes();

  /** Returns the queries that follow each write. */
  List<Query<?>> queries();
}
