package io.vertxraft.tools.benchmark.reads;

import io.vertxraft.tools.benchmark.peer.Completion;
import io.vertxraft.tools.benchmark.peer.RaftMember;

/** A process that only reads, and times its reads itself. */
interface Reader extends RaftMember {
  /** Is followed by milliseconds and, for a member, a {@link Read}. Returns reads per second. */
  String MEASURE = "measure";

  @Override
  default void apply(byte[] command, Completion completion) {
    throw new UnsupportedOperationException("this process takes no load of commands");
  }

  @Override
  default long applied() {
    return 0;
  }
}
