package io.vertxraft.console;

import io.vertx.core.Future;
import io.vertxraft.LogCompactedException;
import io.vertxraft.LogRecord;
import io.vertxraft.RaftEvent;
import io.vertxraft.RaftEventType;
import io.vertxraft.RaftNode;
import java.util.List;
import java.util.stream.LongStream;

/** A leader with the log entries 1,001 to 1,229, and with events from an hour ago. */
public final class BusyMember {
  private static final long FIRST_INDEX = 1_001;
  private static final long LAST_INDEX = 1_229;
  private static final long HOUR_MS = 3_600_000;

  private BusyMember() {}

  /** Returns a member whose events have the causes "batch 1.", "batch 2." and so on. */
  public static RaftNode withEvents(int count) {
    ScriptedNode node =
        new ScriptedNode("n1")
            .says(Reports.leader("n1", 7).setFirstIndex(FIRST_INDEX).setLastIndex(LAST_INDEX))
            .says(Reports.follower("n2", "n1", 7))
            .says(Reports.follower("n3", "n1", 7));
    node.log = BusyMember::entries;
    node.sink.greetWith(
        () -> {
          for (int i = 1; i <= count; i++) {
            node.sink.emit(
                new RaftEvent()
                    .setType(RaftEventType.SNAPSHOT_SAVED)
                    .setNodeId("n1")
                    .setTimeMs(System.currentTimeMillis() - HOUR_MS + i)
                    .setCause("batch " + i + "."));
          }
        });
    return node;
  }

  private static Future<List<LogRecord>> entries(long from, int max) {
    return from < FIRST_INDEX
        ? Future.failedFuture(new LogCompactedException("n1", from, FIRST_INDEX))
        : Future.succeededFuture(
            LongStream.rangeClosed(from, LAST_INDEX)
                .limit(max)
                .mapToObj(i -> new LogRecord(i, 7, LogRecord.Kind.NO_OP, 24, 0, List.of()))
                .toList());
  }
}
