package io.vertxraft.runtime.divergence;

import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertxraft.ReplicaChecksum;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.runtime.apply.ReplyChecksum;
import io.vertxraft.runtime.calls.GuardedCalls;
import io.vertxraft.runtime.context.MemberContext;
import java.lang.System.Logger;
import java.util.HexFormat;
import java.util.List;
import java.util.TreeMap;
import java.util.function.LongConsumer;

/** Takes this member's checksums, and keeps the latest. Confined to the node's context. */
final class OwnChecksums {
  private static final Logger LOG = Logs.of(OwnChecksums.class);

  /** A member that lags by fewer checks still finds the others' checksums. */
  private static final int KEPT = 8;

  private final MemberContext parts;
  private final LongConsumer added;
  private final TreeMap<Long, ReplicaChecksum> latest = new TreeMap<>();

  /** Checksums before this index belong to a state that has been replaced. */
  private long loadedIndex;

  /** The latest state checksum, and whether the state has changed since it was asked for. */
  private Future<Long> state = Future.succeededFuture();

  private boolean changed = true;
  private boolean coversState;

  /** When the latest state checksum was asked for, and how long it has taken. */
  private long askedAt;

  private long tookNanos;

  /**
   * Creates the checksums of one member.
   *
   * @param added takes the index of each new one
   */
  OwnChecksums(MemberContext parts, LongConsumer added) {
    this.parts = parts;
    this.added = added;
  }

  /** Returns the latest checksums, oldest first. */
  List<ReplicaChecksum> latest() {
    return List.copyOf(latest.values());
  }

  /** Returns whether the state machine has given a state checksum since the start. */
  boolean coversState() {
    return coversState;
  }

  /** Returns whether the latest state checksum began at least so many of its durations ago. */
  boolean hasIdledFor(int factor) {
    return tookNanos == 0 || parts.scheduler().nanoTime() - askedAt >= factor * tookNanos;
  }

  /** Forgets the checksums of the state before a snapshot was loaded. */
  void loaded(long index) {
    loadedIndex = index;
    changed = true;
    latest.clear();
  }

  /** Takes the checksums at {@code index}, before the next batch goes to the state machine. */
  void take(long index, ReplyChecksum replies) {
    ReplicaChecksum taken =
        new ReplicaChecksum()
            .setNodeId(parts.core().nodeId())
            .setIndex(index)
            .setApplicationVersion(parts.stateMachine().applicationVersion())
            .setRepliesAfterIndex(replies.afterIndex())
            .setReplies(HexFormat.of().toHexDigits(replies.value()))
            .setOutcomes(HexFormat.of().toHexDigits(replies.outcomes()));
    changed |= !replies.isEmpty();
    if (state.isComplete()) {
      state = compute(index);
      changed = false;
    }
    if (changed) {
      // An earlier computation is still running, and they must not pile up.
      add(taken);
    } else {
      state.onSuccess(
          value ->
              add(
                  taken.setState(
                      value == null ? null : HexFormat.of().toHexDigits(value.longValue()))));
    }
  }

  /** Completes on the node's context, with null if there is no checksum. */
  private Future<Long> compute(long index) {
    Promise<Long> computed = Promise.promise();
    askedAt = parts.scheduler().nanoTime();
    parts
        .stateMachineContext()
        .call(
            () ->
                GuardedCalls.guarded(parts.stateMachine()::stateChecksum)
                    .onComplete(
                        done ->
                            parts
                                .scheduler()
                                .execute(() -> computed.complete(valueOf(done, index)))));
    return computed.future();
  }

  private Long valueOf(AsyncResult<Long> computed, long index) {
    if (computed.failed()) {
      LOG.log(
          Logger.Level.WARNING,
          "group ''{0}'' on node ''{1}'': StateMachine.stateChecksum has failed at log index {2}, so"
              + " only replies are compared: {3}",
          parts.options().getGroupId(),
          parts.options().getNodeId(),
          index,
          computed.cause());
    }
    coversState |= computed.result() != null;
    tookNanos = computed.result() == null ? 0 : parts.scheduler().nanoTime() - askedAt;
    return computed.result();
  }

  private void add(ReplicaChecksum taken) {
    if (taken.getIndex() > loadedIndex) {
      latest.put(taken.getIndex(), taken);
      if (latest.size() > KEPT) {
        latest.pollFirstEntry();
      }
      added.accept(taken.getIndex());
    }
  }
}
