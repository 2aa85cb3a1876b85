package io.vertxraft.examples.kv;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The oldest baseline; {@code packaging/compatibility-tests} compares the server with all. */
enum EarlierRelease {
  COMMIT_1DC2AD6;

  /** Returns the names of the metrics that a group under load exported. */
  List<String> metrics() throws IOException {
    return Files.readAllLines(Path.of("../../packaging/compatibility/1dc2ad6/metrics.txt"));
  }

  /** Returns the server of any release, in the directory that {@code -Dold.servers} names. */
  static Path server(String commit) {
    return Path.of(System.getProperty("old.servers", ""), "raft-kv-" + commit + ".jar");
  }
}
