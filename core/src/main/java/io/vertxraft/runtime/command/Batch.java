package io.vertxraft.runtime.command;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.impl.client.JoinedBuffers;
import io.vertxraft.impl.context.CallStages;
import io.vertxraft.impl.state.EvaluatingState;
import io.vertxraft.impl.state.EvaluatingState.Moment;
import io.vertxraft.impl.state.WorkerRecords;
import io.vertxraft.protocol.Envelope;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * One task on the state machine's context: evaluates a piece of background work, what is due,
 * commands and then the records of workers, until it has done enough to let other tasks run. Its
 * results are read on the node's context afterwards.
 */
final class Batch {
  static final int CALLS_MAX = 256;
  private static final int BYTES_MAX = 1024 * 1024;

  /** The context may share its event loop with members, whose heartbeats wait meanwhile. */
  static final long NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(5);

  private final Moment at;
  private final CommandEncoder encoder;

  /** Null for an entry that is appended without an evaluation. */
  private final List<Envelope> commands;

  private final List<byte[]> due = new ArrayList<>();
  private final List<byte[]> results = new ArrayList<>();
  private final List<byte[]> records = new ArrayList<>();
  private final boolean hasBackgroundWork;
  private List<CallStages> stages = List.of();
  private boolean hasMoreDue;
  private boolean hasMoreRecords;
  private int calls;
  private long bytes;
  private boolean isOverdue;

  /** The position of the command that is being evaluated, or -1. */
  private volatile int evaluating = -1;

  Batch(
      Moment at,
      CommandEncoder encoder,
      List<Envelope> commands,
      boolean isDue,
      boolean hasBackgroundWork) {
    this.at = at;
    this.encoder = encoder;
    // Entries without an evaluation are also appended in read-only mode, in which timers wait. So
    // those before the first command run none, and one of them may end that mode.
    this.hasMoreDue = isDue || (!commands.isEmpty() && commands.get(0) != null);
    this.commands = hasMoreDue ? commands : commands.stream().takeWhile(Objects::isNull).toList();
    this.hasBackgroundWork = hasBackgroundWork;
  }

  /** Has the handlers timed, in the stages of each command. */
  void measure(List<CallStages> ofCommands) {
    stages = ofCommands;
  }

  /** Runs at least one timer or command, however long it and the background work take. */
  void run(EvaluatingState state, LongSupplier nanoTime) {
    long start = nanoTime.getAsLong();
    if (hasBackgroundWork) {
      addDue(state.evaluateBackground(at));
    }
    while (hasMoreDue && hasRoom()) {
      hasMoreDue = addDue(state.evaluateDue(at));
      isOverdue = hasMoreDue && nanoTime.getAsLong() - start >= NANOS_MAX;
    }
    while (results.size() < commands.size() && hasRoom()) {
      Envelope next = commands.get(results.size());
      evaluating = results.size();
      results.add(next == null ? null : evaluate(state, next));
      evaluating = -1;
      isOverdue = nanoTime.getAsLong() - start >= NANOS_MAX;
    }
  }

  /**
   * Has limits of its own, so that neither commands nor workers can starve the others. A result is
   * a write, and so follows all timers of its moment.
   */
  void runRecords(WorkerRecords workers, LongSupplier nanoTime) {
    long start = nanoTime.getAsLong();
    long recordedBytes = 0;
    hasMoreRecords = hasMoreDue;
    for (Buffer effects; !hasMoreRecords && (effects = workers.evaluateNext(at)) != null; ) {
      records.add(encoder.effects(effects, false, 0, 0, 0));
      recordedBytes += effects.length();
      boolean isLate = nanoTime.getAsLong() - start >= NANOS_MAX;
      isOverdue |= isLate;
      hasMoreRecords = isLate || records.size() == CALLS_MAX || recordedBytes >= BYTES_MAX;
    }
  }

  /** Returns whether there are effects. */
  private boolean addDue(Buffer effects) {
    if (effects != null) {
      count(effects);
      due.add(encoder.effects(effects, false, 0, 0, 0));
    }
    return effects != null;
  }

  private boolean hasRoom() {
    return calls < CALLS_MAX && bytes < BYTES_MAX && !isOverdue;
  }

  private void count(Buffer effects) {
    calls++;
    bytes += effects.length();
  }

  private byte[] evaluate(EvaluatingState state, Envelope envelope) {
    CallStages measured = stages.isEmpty() ? CallStages.NONE : stages.get(results.size());
    measured.handling();
    List<CommandBodies.Part> parts = CommandBodies.commandsOf(envelope);
    List<Buffer> all = new ArrayList<>(parts.size());
    // Each command keeps enough room for its refusal.
    long spare =
        at.entryBytesMax()
            - (long) parts.size()
                * (EvaluatingState.EFFECTS_BYTES_MIN + (envelope.several() ? Integer.BYTES : 0));
    for (CommandBodies.Part part : parts) {
      Buffer command =
          Buffer.buffer(part.length()).appendBytes(part.bytes(), part.from(), part.length());
      int bytesMax = EvaluatingState.EFFECTS_BYTES_MIN + (int) Math.max(0, spare);
      Buffer effects = state.evaluate(at, envelope.sessionId(), command, bytesMax);
      spare -= effects.length() - EvaluatingState.EFFECTS_BYTES_MIN;
      count(effects);
      all.add(effects);
    }
    measured.handled();
    return encoder.effects(
        envelope.several() ? JoinedBuffers.of(all) : all.get(0),
        envelope.several(),
        envelope.sessionId(),
        envelope.sequence(),
        envelope.acknowledged());
  }

  /** Returns the entries of the work that was due, without their bases. */
  List<byte[]> due() {
    return due;
  }

  /** Returns the entries of the first commands, without their bases; null where there was none. */
  List<byte[]> results() {
    return results;
  }

  /** Returns the entries of the workers' records, without their bases. */
  List<byte[]> records() {
    return records;
  }

  boolean hasMoreRecords() {
    return hasMoreRecords;
  }

  /** Returns the position of the command at which {@link #run} is or has thrown, or -1. */
  int evaluating() {
    return evaluating;
  }

  /** Returns whether it has ended for its time. */
  boolean isOverdue() {
    return isOverdue;
  }

  boolean hasMoreDue() {
    return hasMoreDue;
  }
}
