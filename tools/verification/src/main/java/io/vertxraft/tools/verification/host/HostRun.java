package io.vertxraft.tools.verification.host;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertxraft.RaftException;
import io.vertxraft.spi.StorageException;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The state that the parts of one {@link HostSimulation} share. */
final class HostRun {
  /** The group that has a member without a host, in some runs. */
  static final String MIXED_GROUP = "mixed";

  /** The number of voters to which the operator may raise all groups. */
  static final int RAISED_REPLICAS = 3;

  static final List<String> NODES = List.of("n1", "n2", "n3", "n4", "n5");
  static final long NANOS_PER_MS = 1_000_000;

  final SimHosts hosts;
  final long electionTimeoutMs;
  final List<String> groupIds = new ArrayList<>();

  /** The groups whose destruction was acknowledged. */
  final Set<GroupHistory> destroyed = new HashSet<>();

  /** The groups whose creation was acknowledged. */
  final Set<GroupHistory> created = new HashSet<>();

  final List<String> journal = new ArrayList<>();
  final Map<HostMark, Long> marks = new EnumMap<>(HostMark.class);

  /** Whether the cluster is new or finalized, so that any two creations may conflict. */
  boolean hasRegistry;

  /** Whether clients, operators and faults are active. */
  boolean turbulent = true;

  /** The highest number of voters that may have been recorded for all groups. */
  int replicasRecorded;

  HostRun(SimHosts hosts, long electionTimeoutMs, int groups) {
    this.hosts = hosts;
    this.electionTimeoutMs = electionTimeoutMs;
    for (int i = 1; i <= groups; i++) {
      groupIds.add("g" + i);
    }
  }

  static <T> T pick(SimRandom random, List<T> values) {
    return values.isEmpty() ? null : values.get((int) random.below(values.size()));
  }

  /** Returns a random running host, or null. */
  SimHost anyHost(SimRandom random) {
    return pick(random, hosts.hosts().stream().filter(SimHost::isHost).toList());
  }

  /** Runs an action after a time, unless the run is no longer turbulent by then. */
  void later(long ms, Runnable action) {
    hosts
        .loop()
        .after(
            ms * NANOS_PER_MS + 1,
            () -> {
              if (turbulent) {
                action.run();
              }
            });
  }

  void reached(HostMark mark) {
    marks.merge(mark, 1L, Long::sum);
  }

  void reachedIf(boolean condition, HostMark mark) {
    if (condition) {
      reached(mark);
    }
  }

  void note(String text) {
    journal.add(format("%8d ms  %s", hosts.nowMs(), text));
  }

  /** Notes a call and its outcome. Only a refusal or an unknown outcome may fail it. */
  <T> Future<T> note(String text, Future<T> call) {
    note(text);
    return call.andThen(
        outcome -> {
          note(text + ": " + (outcome.succeeded() ? "done" : outcome.cause()));
          requireExpected(text, outcome.cause());
        });
  }

  /** Reports a failure that shows a programming error. */
  void requireExpected(String call, Throwable cause) {
    boolean expected =
        cause == null
            || cause instanceof RaftException
            || cause instanceof StorageException
            || cause instanceof IllegalArgumentException
            || cause instanceof IllegalStateException;
    if (!expected) {
      hosts.loop().fail("SELF", call + " failed with " + cause, cause);
    }
  }
}
