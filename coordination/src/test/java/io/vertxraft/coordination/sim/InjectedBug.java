package io.vertxraft.coordination.sim;

import io.vertxraft.tools.verification.bugs.ProductSources;
import io.vertxraft.tools.verification.bugs.SourceEdit;
import java.nio.file.Path;
import java.util.List;

/** Bugs that the simulation must find. Each is an edit of the product's source text. */
enum InjectedBug {
  DEADLINE_FROM_THE_ANSWER(
      Rule.EXCLUSION,
      49,
      edit("impl.client.SessionDeadline", "proven = sending;", "proven = Sending.now(scheduler);")),

  TIMEOUT_DECIDED_BY_THE_CLIENT(
      Rule.TIMEOUT,
      1,
      edit(
          "coordination.impl.client.LockRequest",
          "client.after(timeoutMs, this::cancel)",
          "client.after(timeoutMs, () -> fail(timedOut(Reason.LOCK_TIMEOUT, \"\")))")),

  TIME_JUMPS_AFTER_A_PAUSE(
      Rule.SESSION,
      15,
      edit(
          "runtime.command.LogClock",
          "Math.min(gapNanosMax, nowNanos - readAtNanos)",
          "gapNanosMax == 0 ? 0 : nowNanos - readAtNanos")),

  FULL_TABLE_EVICTS(
      Rule.SESSION,
      8,
      edit("coordination.impl.host.Voter", "OverflowPolicy.REJECT", "OverflowPolicy.EVICT")),

  NO_RESYNC_AFTER_A_SNAPSHOT(
      Rule.VIEW,
      26,
      edit(
          "coordination.impl.state.CoordinationStateMachine",
          "events.reset(reader.lastIndex());",
          "")),

  UNORDERED_COMMAND_STREAM(
      Rule.REGISTRATION,
      1,
      edit(
          "coordination.impl.client.CommandQueue",
          "new CommandStreamOptions()",
          "new CommandStreamOptions().setOrdered(false)")),

  CLIENT_KEEPS_ITS_SEED_LIST(
      Rule.REPLACEMENT,
      3,
      edit("coordination.impl.client.Connection", "channel.updateMembers(group, members);", "")),

  ROLLBACK_HIDDEN_BY_LATER_WRITES(
      Rule.HISTORY, 9, edit("coordination.impl.client.HistoryCheck", "answer.skipped()", "false")),

  FEED_RESUMES_BEYOND_A_ROLLED_BACK_LOG(
      Rule.HISTORY,
      2,
      edit("coordination.impl.client.EventFeed", "position = provenPosition;", "")),

  TOKENS_RESTART_WITH_THE_GROUP(
      Rule.HISTORY,
      14,
      edit("coordination.impl.state.Revisions", "IndexGap.counterFloor(op.wallMs())", "0")),

  SESSION_CLOSES_UNDER_A_LOCK(
      Rule.STOP, 20, edit("coordination.impl.client.Locks", "holders.put(work, holder);", "")),

  STOP_IN_ORDER_HAS_THE_STOP_TIMEOUT(
      Rule.EXCLUSION,
      1,
      edit("coordination.impl.client.Campaign", "finishMs > 0 && isConnected()", "false")),

  INTERRUPTED_RUN_COUNTS_AS_FAILED(
      Rule.STOP,
      2,
      edit(
          "coordination.impl.client.ClaimedRun",
          "stoppedAs != null || task.isStopping()",
          "task.isStopping()")),

  /** The sequence stays legal, so only the comparison with the grants finds this. */
  LISTENER_MISSES_A_SUSPENSION(
      Rule.LISTENER,
      2,
      edit(
          "coordination.impl.client.StateTracker",
          "state = next;",
          "if (next == ConnectionState.SUSPENDED || next == state) { return; } state = next;")),

  LISTENER_MISSES_A_RESUMPTION(
      Rule.LISTENER,
      2,
      edit(
          "coordination.impl.client.StateTracker",
          "@Override\n  public void resumed()",
          "void unused()")),

  /** The TTLs are static, so that replicas still agree after one has loaded a snapshot. */
  TTL_RESTARTS_WITH_EACH_LEADER(
      Rule.TTL,
      4,
      edit(
          "coordination.impl.state.DataTable",
          "final class DataTable {",
          "final class DataTable { static final java.util.Map<Long, Long> TTLS = new java.util.HashMap<>();"),
      edit(
          "coordination.impl.state.DataTable",
          "long version = store.nextRevision();",
          "long version = store.nextRevision(); TTLS.put(version, op.ttlMs());"),
      edit(
          "coordination.impl.state.CoordinationStateMachine",
          "private long index;",
          "private long index; private long term = Long.MAX_VALUE;"),
      edit(
          "coordination.impl.state.CoordinationStateMachine",
          "operations.advance(command.timeMs(), command.term(), command.formatVersion());",
          """
          if (command.term() > term) {
            store.image().records().forEach((key, stored) -> {
              if (stored.item() instanceof Item.Entry entry && entry.dueMs() != Item.NEVER) {
                long dueMs = command.timeMs() + DataTable.TTLS.get(entry.revision());
                store.put(key, new Item.Entry(entry.value(), entry.revision(), dueMs, entry.sessionId()));
              }
            });
          }
          term = command.term();
          operations.advance(command.timeMs(), command.term(), command.formatVersion());
          """)),

  /** Identity hashes differ between replicas, as between processes, and also between runs. */
  ITERATION_IN_HASH_ORDER(
      Rule.REPLICAS,
      1,
      edit(
          "coordination.impl.state.LockTable",
          "List.copyOf(session.requests.values())) {\n      Item.Lock lock",
          """
          session.requests.values().stream()
              .sorted(java.util.Comparator.comparingInt(System::identityHashCode))
              .toList()) {
            Item.Lock lock\
          """));

  private static final List<ProductSources> SOURCES =
      List.of(
          ProductSources.directory(Path.of("src", "main", "java")),
          ProductSources.directory(Path.of("..", "core", "src", "main", "java")),
          ProductSources.directory(Path.of("..", "consensus", "src", "main", "java")));

  final Rule rule;

  /** The first seed that found the bug when it was last searched for. */
  final long knownSeed;

  final List<SourceEdit> edits;

  InjectedBug(Rule rule, long knownSeed, SourceEdit... edits) {
    this.rule = rule;
    this.knownSeed = knownSeed;
    this.edits = List.of(edits);
  }

  private static SourceEdit edit(String className, String snippet, String replacement) {
    return new SourceEdit("io.vertxraft." + className, snippet, replacement);
  }

  /** Returns the source text of a class of this module or of the core, or null. */
  static String source(String className) {
    return SOURCES.stream()
        .map(place -> place.find(className))
        .filter(text -> text != null)
        .findFirst()
        .orElse(null);
  }
}
