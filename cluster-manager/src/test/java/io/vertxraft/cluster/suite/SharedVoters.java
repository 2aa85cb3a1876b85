package io.vertxraft.cluster.suite;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.RaftNode;
import io.vertxraft.cluster.Voters;
import io.vertxraft.coordination.CoordinationOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The voters that all tests of Vert.x in one JVM share. The system property {@code cluster.voters}
 * selects the setting: {@code memory} (the default), {@code disk}, {@code moving} (the leadership
 * is transferred every 700 ms) or {@code degraded} (one of the three voters is down).
 */
public final class SharedVoters {
  private static final long TRANSFER_INTERVAL_MS = 700;
  private static final Voters VOTERS = start(System.getProperty("cluster.voters", "memory"));

  private SharedVoters() {}

  /** Returns the options of a new cluster, so that no test sees what another has left behind. */
  public static CoordinationOptions newCluster() {
    return VOTERS.newCluster().setSerializableClasses(List.of("io.vertx.tests.**"));
  }

  private static Voters start(String setting) {
    Voters voters = new Voters(setting.equals("disk") ? directory() : null, 1_000, 8 << 20);
    switch (setting) {
      case "memory", "disk" -> {}
      case "degraded" -> voters.stop("n1");
      case "moving" -> keepTransferring(voters);
      default ->
          throw new IllegalArgumentException(
              format("cluster.voters is '%s'; expected memory, disk, moving or degraded", setting));
    }
    return voters;
  }

  private static Path directory() {
    try {
      return Files.createTempDirectory(Files.createDirectories(Path.of("target")), "voters");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void keepTransferring(Voters voters) {
    new java.util.Timer("leadership-transfers", true)
        .schedule(
            new java.util.TimerTask() {
              @Override
              public void run() {
                Optional.ofNullable(voters.leader()).ifPresent(RaftNode::transferLeadership);
              }
            },
            TRANSFER_INTERVAL_MS,
            TRANSFER_INTERVAL_MS);
  }
}
