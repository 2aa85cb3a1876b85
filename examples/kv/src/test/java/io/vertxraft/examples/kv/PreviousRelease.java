package io.vertxraft.examples.kv;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.vertxraft.tools.harness.Baselines;
import java.nio.file.Files;
import java.nio.file.Path;

/** The newest recorded release, from which groups are upgraded and to which they roll back. */
final class PreviousRelease {
  private PreviousRelease() {}

  /** Returns its server in the directory that {@code -Dold.servers} names, or skips the test. */
  static String server() {
    String name = "raft-kv-" + Baselines.newest() + ".jar";
    Path jar = Path.of(System.getProperty("old.servers", ""), name);
    assumeTrue(Files.isRegularFile(jar), name + " is missing: run .ci/run --extended old-servers");
    return jar.toString();
  }
}
