package io.vertxraft.testkit.impl.run;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.ApplyOptions;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.StateMachine;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.Envelope;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.testkit.impl.LogChain;
import io.vertxraft.testkit.impl.oracle.CommitLedger;
import io.vertxraft.testkit.impl.sim.SimCommand;
import io.vertxraft.testkit.impl.sim.SimContext;
import io.vertxraft.testkit.impl.sim.SimLoop;
import io.vertxraft.testkit.impl.sim.WorldMark;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/**
 * Sends commands that the leader must not always append, and checks Command Admission (I23) on the
 * committed log, and Finalized Upgrade (I28). Also counts the kinds of committed entries.
 */
final class GuardedCommands {
  /** An otherwise unused register, so that no history has to explain it. */
  private static final int KEY = (3 << 28) + 6;

  /** How many commands fill the append window. Each fits into one message. */
  static final int LARGE_COMMANDS = 75;

  private static final int PLAIN_CLIENT = -3;
  private static final int IN_TERM_COMMANDS = 6;
  private static final long WINDOW_BYTES = 16L << 20;
  private static final int LARGE_BYTES = 240 << 10;

  private final SimCluster cluster;
  private final SimLoop loop;
  private final Coverage coverage;
  private final boolean finalizesAutomatically;

  /** By the hash of each command: whether its committed entry is legal. */
  private final Map<Long, Predicate<LogEntry>> conditions = new HashMap<>();

  private long sequence;
  private long checkedUpTo;
  private boolean isReadOnly;
  private long version;
  private long formatVersion;

  /** The number of requests to finalize an upgrade that have not been rejected. */
  private int finalizations;

  private SimContext context;

  GuardedCommands(SimCluster cluster, Coverage coverage, boolean finalizesAutomatically) {
    this.finalizesAutomatically = finalizesAutomatically;
    this.cluster = cluster;
    this.loop = cluster.world().loop();
    this.coverage = coverage;
    cluster.afterEachStep(node -> check());
  }

  /** Returns a query that any member can answer. */
  static Buffer query() {
    return new SimCommand(SimCommand.Operation.GET, PLAIN_CLIENT, 0, KEY, 0, 0, 0).encode();
  }

  /** Returns whether the committed log ends in read-only mode. */
  boolean isReadOnly() {
    check();
    return isReadOnly;
  }

  /** Sends a command that shows whether the group is in read-only mode. */
  void sendPlain(SimNode node) {
    send(node, command(PLAIN_CLIENT, 0), 0, entry -> true);
  }

  void sendInvalid(SimNode node) {
    send(node, command(Deployment.INVALID_CLIENT, 0), 0, entry -> false);
  }

  void sendVersioned(SimNode node) {
    send(
            node,
            command(Deployment.VERSIONED_CLIENT, 0),
            0,
            entry -> version >= Deployment.RAISED_VERSION)
        .onSuccess(reply -> loop.reached(WorldMark.APPLIED_IN_NEW_VERSION));
  }

  /** Takes over what the former group may have left in the surviving data. */
  void inherit(GuardedCommands former) {
    formatVersion = former.formatVersion;
    finalizations = former.finalizations;
  }

  void finalizeUpgrade(SimNode node) {
    finalizations++;
    node.runtime()
        .finalizeUpgrade()
        .onFailure(cause -> finalizations -= cause instanceof Rejected ? 1 : 0);
  }

  /** See {@link FaultKind#SEND_IN_TERM}. */
  void sendInTerm(SimNode node, long gapMs) {
    long term = Math.max(1, node.disk().hardState().term());
    context = context == null ? cluster.world().clientContext("fenced client") : context;
    for (int i = 0; i < IN_TERM_COMMANDS; i++) {
      context.after(
          1 + i * gapMs * 1_000_000,
          () -> {
            if (cluster.target(node.nodeId()) != null) {
              send(node, command(PLAIN_CLIENT, 0), term, entry -> entry.term() == term)
                  .onSuccess(reply -> loop.reached(WorldMark.APPLIED_IN_EXPECTED_TERM));
            }
          });
    }
  }

  /** See {@link FaultKind#FILL_WINDOW}. */
  void fillWindow(SimNode node) {
    for (int i = 0; i < LARGE_COMMANDS; i++) {
      send(node, command(PLAIN_CLIENT, LARGE_BYTES), 0, entry -> true);
    }
    if (cluster.runUntil(() -> uncommittedBytes(node) >= WINDOW_BYTES, 20)) {
      loop.reached(WorldMark.APPEND_WINDOW_FULL);
    }
  }

  private static long uncommittedBytes(SimNode node) {
    LogChain log = node.log();
    return !node.isRunning() || !node.isLeader()
        ? 0
        : LongStream.rangeClosed(node.commitIndex() + 1, log.lastIndex())
            .map(index -> log.entryAt(index).encodedBytes())
            .sum();
  }

  private SimCommand command(int client, int padding) {
    // The time keeps the commands of a successor group distinct from those that it inherits.
    return new SimCommand(
        SimCommand.Operation.PUT, client, ++sequence, KEY, loop.nowNanos(), 0, padding);
  }

  private Future<Buffer> send(
      SimNode node, SimCommand command, long expectedTerm, Predicate<LogEntry> isLegal) {
    long hash = command.payloadHash();
    conditions.put(hash, isLegal);
    return node.runtime()
        .apply(command.encode(), new ApplyOptions().setExpectedTerm(expectedTerm))
        .onFailure(
            cause -> {
              if (cause instanceof Rejected rejected) {
                conditions.put(hash, entry -> false);
                count(rejected.reason());
              }
            });
  }

  private void count(Rejected.Reason reason) {
    switch (reason) {
      case READ_ONLY -> loop.reached(WorldMark.REJECTED_READ_ONLY);
      case INVALID_COMMAND -> loop.reached(WorldMark.REJECTED_INVALID);
      case VERSION_UNSUPPORTED -> loop.reached(WorldMark.REJECTED_FOR_VERSION);
      case TERM_ENDED -> loop.reached(WorldMark.REJECTED_FOR_TERM);
      default -> {}
    }
  }

  private void check() {
    CommitLedger ledger = cluster.ledger();
    while (checkedUpTo < ledger.lastIndex()) {
      checkedUpTo = ledger.next(checkedUpTo);
      LogEntry entry = ledger.entryAt(checkedUpTo);
      coverage.add(Coverage.entryMark(entry.type()), 1);
      if (entry.type() == EntryType.ENVELOPE) {
        note(Envelope.of(entry));
      }
      Predicate<LogEntry> isLegal = conditions.get(ledger.payloadHashAt(checkedUpTo));
      if (ledger.isCommand(checkedUpTo)
          && (isReadOnly || (isLegal != null && !isLegal.test(entry)))) {
        throw cluster.violation(
            "I23",
            format(
                "the command at %d of term %d takes effect %s",
                checkedUpTo,
                entry.term(),
                isReadOnly
                    ? "in read-only mode"
                    : "although it was rejected, or is invalid, or needs another term or version"));
      }
    }
  }

  private void note(Envelope envelope) {
    coverage.add(Coverage.entryMark(envelope.kind()), 1);
    if (envelope.kind() == Envelope.Kind.READ_ONLY) {
      isReadOnly = envelope.sequence() != 0;
    } else if (envelope.kind() == Envelope.Kind.APPLICATION_VERSION) {
      version = envelope.sequence() & StateMachine.APPLICATION_VERSION_MAX;
      noteFormat(envelope.sequence() >>> Envelope.FORMAT_VERSION_SHIFT);
    }
  }

  /** Looks at the ledger again, because a command may have been skipped since its commit. */
  private boolean hasCommands() {
    CommitLedger ledger = cluster.ledger();
    return LongStream.iterate(ledger.next(0), index -> index < checkedUpTo, ledger::next)
        .anyMatch(ledger::isCommand);
  }

  private void noteFormat(long raised) {
    if (raised > formatVersion && hasCommands()) {
      if (finalizations == 0 && !finalizesAutomatically) {
        throw cluster.violation(
            "I28",
            format(
                "the entry at %d raises the format version to %d without a finalization",
                checkedUpTo, raised));
      }
      loop.reached(WorldMark.UPGRADE_FINALIZED);
    }
    formatVersion = Math.max(formatVersion, raised);
  }
}
