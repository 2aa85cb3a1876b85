package io.vertxraft.tools.benchmark;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** The available measurements. */
enum Measure {
  /** Commands, in closed and open loops. */
  COMMANDS,
  /** Reads by ReadIndex and by lease. */
  READS,
  /** Commands of 1 MiB. */
  LARGE,
  /** One, 16 and 64 groups in the same processes, under load and without. */
  GROUPS,
  /** Commands without fsync. */
  NOFSYNC,
  /** Commands for a longer time, over many snapshots. */
  STEADY,
  /** Commands with a delay between the members. */
  DELAY,
  /** The time from killing the leader to the next acknowledged command. */
  FAILOVER,
  /** From the start of all processes to the first command, with a long log. */
  RESTART,
  /** The limits of the disk and loopback without any library. */
  LIMITS;

  /** Returns the name used on the command line. */
  String key() {
    return name().toLowerCase(Locale.ROOT);
  }

  static Optional<Measure> of(String key) {
    return Arrays.stream(values()).filter(measure -> measure.key().equals(key)).findFirst();
  }

  static String keys() {
    return Arrays.stream(values()).map(Measure::key).collect(Collectors.joining(", "));
  }
}
