package io.vertxraft.examples.benchmark.member;

import java.io.IOException;
import java.util.List;

/**
 * Allocates loopback ports.
 *
 * @deprecated use {@link io.vertxraft.examples.harness.FreePorts}
 */
@Deprecated
public final class FreePorts {
  private FreePorts() {}

  /** Returns {@code count} different ports. */
  public static List<Integer> find(int count) throws IOException {
    return io.vertxraft.examples.harness.FreePorts.find(count);
  }
}
