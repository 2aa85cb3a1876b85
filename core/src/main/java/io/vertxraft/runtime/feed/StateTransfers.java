package io.vertxraft.runtime.feed;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.StateUpdate;
import io.vertxraft.spi.ClientRequest;
import io.vertxraft.spi.RaftScheduler;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Serves the state to remote feeds, and holds a large one while clients fetch its chunks. Clients
 * with the same query share one copy, so that many of them can start at once. Confined to the
 * node's context.
 *
 * <ul>
 *   <li>The member holds the query's result until 15 s after the latest request for it, and shares
 *       it between feeds of the same query. The state machine must not modify that buffer.
 *   <li>A member holds at most 256 MiB of such results, or a single larger one. Further clients get
 *       {@code OVERLOADED} and retry.
 *   <li>The transfer restarts if the member fails, at most 16 times, or if the entries written
 *       meanwhile are compacted. For slow transfers, raise {@code snapshots.retainEntries} and
 *       {@code snapshots.retainBytes}.
 * </ul>
 */
final class StateTransfers {
  /**
   * A state is held for this long after its latest chunk, and given to new clients up to this age.
   */
  private static final long HOLD_NANOS = TimeUnit.SECONDS.toNanos(15);

  /** The limit for all held states together. A single state may exceed it. */
  private static final long HELD_BYTES_MAX = 256L * 1024 * 1024;

  private static final int CHUNK_BYTES_MIN = 1024;

  private final RaftScheduler scheduler;
  private final Function<Buffer, Future<StateUpdate>> source;
  private final Map<Buffer, Future<StateUpdate>> querying = new HashMap<>();
  private final Map<Long, Transfer> transfers = new LinkedHashMap<>();

  private final class Transfer {
    /** Random, so that it does not repeat after a restart. */
    final long id = 1 + scheduler.random(Long.MAX_VALUE);

    final long createdAt = scheduler.nanoTime();
    final String nodeId;
    final Buffer query;
    final StateUpdate state;
    long usedAt = createdAt;
    int readers;
    RaftScheduler.Timer timer;

    Transfer(String nodeId, Buffer query, StateUpdate state) {
      this.nodeId = nodeId;
      this.query = query;
      this.state = state;
    }

    int length() {
      return state.state().length();
    }
  }

  /**
   * Creates an instance that holds nothing.
   *
   * @param source queries the state machine; yields null if the member is closed
   */
  StateTransfers(RaftScheduler scheduler, Function<Buffer, Future<StateUpdate>> source) {
    this.scheduler = scheduler;
    this.source = source;
  }

  /**
   * Returns the requested chunk, or null if the request continues no transfer that is held here.
   */
  Buffer resume(ClientRequest request) {
    Transfer transfer = request.sequence() == 0 ? transfers.get(request.sessionId()) : null;
    boolean continues =
        transfer != null
            && request.after() > 0
            && request.after() < transfer.length()
            && transfer.query.equals(request.body());
    return continues ? chunk(transfer, (int) request.after(), request) : null;
  }

  /**
   * Returns the state or its first chunk; null if the member is closed.
   *
   * @param indexMin the oldest state that may be shared: the log must still have what follows it
   */
  Future<Buffer> begin(String nodeId, ClientRequest request, long indexMin) {
    if (request.acknowledged() > 0) {
      for (Transfer held : transfers.values()) {
        if (held.query.equals(request.body())
            && held.state.index() >= indexMin
            && scheduler.nanoTime() - held.createdAt < HOLD_NANOS) {
          return Future.succeededFuture(firstChunk(held, request));
        }
      }
    }
    return query(request.body())
        .map(state -> state == null ? null : answer(nodeId, request, state));
  }

  private Future<StateUpdate> query(Buffer query) {
    Future<StateUpdate> running = querying.get(query);
    if (running != null) {
      return running;
    }
    Promise<StateUpdate> state = Promise.promise();
    querying.put(query, state.future());
    source
        .apply(query)
        .onComplete(
            done ->
                scheduler.execute(
                    () -> {
                      querying.remove(query);
                      state.handle(done);
                    }));
    return state.future();
  }

  /** Returns a state that the caller has queried, or its first chunk. */
  Buffer answer(String nodeId, ClientRequest request, StateUpdate state) {
    int length = state.state().length();
    if (request.acknowledged() <= 0 || length <= chunkBytes(request)) {
      return FeedCodec.state(state);
    }
    long heldBytes = 0;
    for (Transfer held : transfers.values()) {
      if (held.state.index() == state.index() && held.query.equals(request.body())) {
        return firstChunk(held, request);
      }
      heldBytes += held.length();
    }
    if (heldBytes > 0 && heldBytes + length > HELD_BYTES_MAX) {
      throw new Rejected(
          Rejected.Reason.OVERLOADED,
          format(
              "%s holds %d bytes of state for other feeds, and %d more would exceed %d: retry later",
              nodeId, heldBytes, length, HELD_BYTES_MAX),
          null);
    }
    Transfer transfer = new Transfer(nodeId, request.body(), state);
    transfers.put(transfer.id, transfer);
    releaseWhenIdle(transfer);
    return firstChunk(transfer, request);
  }

  private Buffer firstChunk(Transfer transfer, ClientRequest request) {
    transfer.readers++;
    return chunk(transfer, 0, request);
  }

  private Buffer chunk(Transfer transfer, int offset, ClientRequest request) {
    int end = offset + Math.min(chunkBytes(request), transfer.length() - offset);
    transfer.usedAt = scheduler.nanoTime();
    if (end == transfer.length() && --transfer.readers == 0) {
      transfer.timer.cancel();
      transfers.remove(transfer.id);
    }
    return FeedCodec.chunk(
        new FeedCodec.Chunk(
            transfer.state.index(),
            transfer.id,
            transfer.length(),
            offset,
            transfer.nodeId,
            transfer.state.state().slice(offset, end)));
  }

  /** Returns the size limit for the answer to a request. */
  static int chunkBytes(ClientRequest request) {
    return (int)
        Math.max(CHUNK_BYTES_MIN, Math.min(request.acknowledged(), FeedSource.PAGE_BYTES_MAX));
  }

  private void releaseWhenIdle(Transfer transfer) {
    long leftNanos = transfer.usedAt + HOLD_NANOS - scheduler.nanoTime();
    if (leftNanos > 0) {
      transfer.timer = scheduler.schedule(leftNanos, () -> releaseWhenIdle(transfer));
    } else {
      transfers.remove(transfer.id);
    }
  }

  /** Releases all states; their clients start again elsewhere. */
  void clear() {
    transfers.values().forEach(transfer -> transfer.timer.cancel());
    transfers.clear();
  }
}
