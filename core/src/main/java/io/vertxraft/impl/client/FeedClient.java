package io.vertxraft.impl.client;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.spi.ClientRequest;
import java.util.concurrent.Executor;

/**
 * A client that can fetch pages of its group's change feed.
 *
 * <p>A waiting reader polls twice per {@code attemptTimeoutMs}.
 */
public interface FeedClient {
  /**
   * Sends a {@link ClientRequest.Kind#FEED} or {@code WATCH} request, with retries. Thread-safe;
   * completes on the client's context.
   *
   * @param memberId the member to try first, or null for the default choice
   * @return the reply, or null as soon as the client is closed
   */
  Future<Buffer> feed(ClientRequest request, String memberId);

  /** Returns the context for the caller's handlers: its own serial context, if it has one. */
  Executor callerContext();
}
