package io.vertxraft.runtime.feed;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VertxException;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.RaftException;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.StateUpdate;
import io.vertxraft.impl.client.FeedClient;
import io.vertxraft.runtime.feed.FeedCodec.Chunk;
import io.vertxraft.spi.ClientRequest;

/**
 * Fetches the state for a remote feed, one chunk at a time, into a buffer of its exact size. After
 * a failover it starts from scratch, because the next member's state is that of another index.
 */
final class StateDownload {
  /** Every restart looks like progress, so no timeout would end a download that never finishes. */
  private static final int RESTARTS_MAX = 16;

  private final FeedClient client;
  private final ClientRequest.Kind kind;
  private final Buffer query;
  private final Promise<StateUpdate> result = Promise.promise();
  private int restarts;
  private long transferId;
  private String memberId;
  private Buffer state;

  StateDownload(FeedClient client, ClientRequest.Kind kind, Buffer query) {
    this.kind = kind;
    this.client = client;
    this.query = query;
  }

  /** Returns the state, or null if the client is closed first. */
  Future<StateUpdate> start() {
    requestNext();
    return result.future();
  }

  private void requestNext() {
    long offset = state == null ? 0 : state.length();
    ClientRequest request =
        new ClientRequest(kind, transferId, FeedSource.STATE, 0, "", 0, query, offset);
    client
        .feed(request.withPageBytesMax(FeedSource.PAGE_BYTES_MAX), memberId)
        .onComplete(this::answered, result::fail);
  }

  private void answered(Buffer answer) {
    if (answer == null) {
      result.complete();
      return;
    }
    Chunk chunk;
    try {
      chunk = FeedCodec.readChunk(answer);
    } catch (RaftException e) {
      result.fail(e);
      return;
    }
    if (chunk.memberId() == null) {
      result.complete(StateUpdate.of(chunk.index(), chunk.bytes()));
    } else if (continues(chunk) || restart(chunk)) {
      append(chunk);
    }
  }

  private boolean continues(Chunk chunk) {
    return state != null
        && chunk.transferId() == transferId
        && chunk.memberId().equals(memberId)
        && chunk.offset() == state.length();
  }

  /**
   * Prepares for the transfer that a chunk belongs to; returns false if the download has failed.
   */
  private boolean restart(Chunk chunk) {
    if (state != null && ++restarts > RESTARTS_MAX) {
      result.fail(
          new Rejected(
              Rejected.Reason.TIMEOUT,
              format(
                  "the transfer of a state of %d bytes was interrupted %d times: check the connections to the members",
                  chunk.stateBytes(), restarts),
              null));
      return false;
    }
    transferId = chunk.transferId();
    memberId = chunk.memberId();
    // Released first, so that two states are never held at once.
    state = null;
    try {
      state = Buffer.buffer((int) chunk.stateBytes());
    } catch (OutOfMemoryError e) {
      result.fail(
          new VertxException(
              format(
                  "a state of %d bytes does not fit into the heap: raise -Xmx, or query less",
                  chunk.stateBytes()),
              e));
      return false;
    }
    return true;
  }

  private void append(Chunk chunk) {
    if (chunk.offset() == state.length()) {
      state.appendBuffer(chunk.bytes());
    }
    if (state.length() == chunk.stateBytes()) {
      result.complete(StateUpdate.of(chunk.index(), state));
    } else {
      requestNext();
    }
  }
}
