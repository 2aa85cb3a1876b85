package io.vertxraft.compatibility;

import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.Query;
import io.vertxraft.app.Write;
import io.vertxraft.compatibility.corpus.Sample;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/** The script of one {@link Sample}. A step is a write and all queries; each call gives a line. */
final class Corpus {
  /** The classes are named, because those in Kotlin are compiled after this one. */
  static final List<String> NAMES =
      List.of(
          "AccessControl",
          "ChatRooms",
          "DoorLocks",
          "FeatureFlags",
          "Helpdesk",
          "Inventory",
          "JobQueue",
          "Leaderboard",
          "Ledger",
          "MeetingRooms",
          "OrderBook",
          "OrgChart",
          "Payments",
          "Playlists",
          "Polls",
          "RateLimiter",
          "Sensors",
          "ShoppingCarts",
          "ShortLinks",
          "SocialGraph",
          "TaskBoard",
          "Workflow");

  /** The steps whose results are in the snapshot of a recording. */
  static final int STEPS_IN_SNAPSHOT = 4;

  /** The steps of a recording, including those in its log. */
  static final int STEPS_RECORDED = 6;

  /** Runs the calls of a script. */
  record Target(Function<Write<?>, Object> apply, Function<Query<?>, Object> read) {}

  final Sample sample;

  Corpus(String name) throws ReflectiveOperationException {
    sample =
        Class.forName(Sample.class.getPackageName() + "." + name)
            .asSubclass(Sample.class)
            .getConstructor()
            .newInstance();
  }

  int steps() {
    return sample.writes().size();
  }

  /** Runs the steps after the first {@code done}, up to step {@code last}. */
  List<String> run(Target target, int done, int last) {
    List<String> lines = new ArrayList<>();
    for (int step = done + 1; step <= last; step++) {
      lines.add(write(target, step));
      lines.addAll(queries(target, step));
    }
    return lines;
  }

  /** Continues a recording: repeats its last queries, and runs the remaining steps. */
  List<String> resume(Target target) {
    List<String> lines = queries(target, STEPS_RECORDED);
    lines.addAll(run(target, STEPS_RECORDED, steps()));
    return lines;
  }

  String write(Target target, int step) {
    Write<?> write = sample.writes().get(step - 1);
    return line(step, write, () -> target.apply().apply(write));
  }

  List<String> queries(Target target, int step) {
    List<String> lines = new ArrayList<>();
    for (Query<?> query : sample.queries()) {
      lines.add(line(step, query, () -> target.read().apply(query)));
    }
    return lines;
  }

  private static String line(int step, Object call, Supplier<Object> reply) {
    String start = step + " " + call.getClass().getSimpleName() + ": ";
    try {
      return start + reply.get();
    } catch (CommandRefusedException refused) {
      return start + "refused with " + refused.kind();
    }
  }
}
