package io.vertxraft.coordination;

import io.vertx.codegen.annotations.VertxGen;
import io.vertx.core.Context;
import io.vertxraft.coordination.impl.api.SingletonImpl;

/** The time during which a node leads an {@link Election} or runs a {@link Singleton}. */
@VertxGen
public interface LeaderTerm {
  /**
   * Returns the term of a singleton verticle.
   *
   * @param context the verticle's context
   * @throws IllegalArgumentException if the verticle is not deployed as a singleton
   */
  static LeaderTerm of(Context context) {
    return SingletonImpl.termOf(context);
  }

  /** Returns the name of the election or singleton. */
  String name();

  /**
   * Returns a number that is greater than that of every earlier leader. A leader that was suspended
   * and continues with no other leader in between keeps its token.
   */
  long fencingToken();

  /** Returns whether this node certainly leads at this instant, and has not been told to stop. */
  boolean isValid();
}
