package io.vertxraft.tools.endurance.cluster;

import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** Prints measured times and results, and counts the expectations that were not met. */
final class Report {
  private final PrintStream out;
  private final Duration slack;
  private final boolean hasTimeLimits;
  private int failures;

  Report(PrintStream out, Duration slack, boolean hasTimeLimits) {
    this.out = out;
    this.slack = slack;
    this.hasTimeLimits = hasTimeLimits;
  }

  /** Returns whether a result that a slow machine can cause fails the run. */
  boolean hasTimeLimits() {
    return hasTimeLimits;
  }

  void heading(String name) {
    out.println(name);
  }

  void note(String what, Object value) {
    out.println("        " + what + ": " + value);
  }

  void time(String what, long nanos) {
    note(what, seconds(nanos));
  }

  /** Prints a time, and fails it as {@code LATE} if it exceeds the limit plus the slack. */
  void within(String what, long nanos, Duration limit) {
    long limitNanos = limit.plus(slack).toNanos();
    inTime(
        what + ": " + seconds(nanos) + " (limit " + seconds(limitNanos) + ")", nanos <= limitNanos);
  }

  /** Expects something that holds only if the processes are scheduled in time. */
  void inTime(String what, boolean holds) {
    if (holds || hasTimeLimits) {
      verdict(holds, "LATE ", what);
    } else {
      out.println("  late  " + what);
    }
  }

  void expect(String what, boolean holds) {
    verdict(holds, "WRONG", what);
  }

  /** Expects a list to be empty, and shows its start if it is not. */
  void expectNone(String what, List<?> found) {
    expect(what + ": " + found.size(), found.isEmpty());
    found.stream().limit(5).forEach(one -> out.println("          " + one));
  }

  private void verdict(boolean passed, String failure, String text) {
    failures += passed ? 0 : 1;
    out.println("  " + (passed ? "ok   " : failure) + " " + text);
  }

  int failures() {
    return failures;
  }

  static String seconds(long nanos) {
    return String.format(Locale.ROOT, "%.2f s", nanos / 1e9);
  }
}
