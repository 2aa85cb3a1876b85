package io.vertxraft.examples.kv;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertxraft.server.impl.http.HttpBudget;
import io.vertxraft.server.impl.http.Problem;
import java.util.Locale;
import java.util.function.IntFunction;

/**
 * Reads request bodies into memory, with a limit per body and a budget for all of them. A body with
 * a declared length is admitted or rejected before it is read, and a rejected body is never
 * buffered. Confined to the HTTP context.
 */
final class BodyReader {
  /** A rejected body is drained up to this length, so that the client can read the response. */
  static final long DISCARD_BYTES_MAX = 1024 * 1024;

  /** How long a connection stays open when its request will not be read to the end. */
  private static final long LINGER_MS = 1_000;

  private static final int CHUNKED_ROOM_BYTES = 4 * 1024;

  private final Vertx vertx;
  private final int bodyBytesMax;
  private final HttpBudget budget;

  BodyReader(Vertx vertx, int bodyBytesMax, HttpBudget budget) {
    this.vertx = vertx;
    this.bodyBytesMax = bodyBytesMax;
    this.budget = budget;
  }

  /** A body that counts against the budget until it is released. */
  final class Body {
    private final HttpServerRequest request;
    private final Promise<Body> promise = Promise.promise();
    private Buffer bytes = Buffer.buffer();
    private long reserved;
    private long arrived;
    private boolean refused;
    private long discarded;

    private Body(HttpServerRequest request) {
      this.request = request;
    }

    /** Returns the command header followed by the body; empty once released. */
    Buffer bytes() {
      return bytes;
    }

    /** Returns the bytes to the budget. Idempotent. */
    void release() {
      budget.releaseUpload(reserved);
      reserved = 0;
      bytes = Buffer.buffer();
    }

    private void begin(long announced, IntFunction<Buffer> head) {
      if (announced > bodyBytesMax) {
        refuse(
            413,
            String.format(
                Locale.ROOT, "value has %d bytes; the limit is %d", announced, bodyBytesMax),
            announced);
      } else if (reserve(announced)) {
        bytes = head.apply(announced == 0 ? CHUNKED_ROOM_BYTES : (int) announced);
        if ("100-continue".equalsIgnoreCase(request.getHeader(HttpHeaders.EXPECT))) {
          request.response().writeContinue();
        }
      }
    }

    private void add(Buffer chunk) {
      arrived += chunk.length();
      if (refused) {
        discard(chunk.length());
      } else if (arrived > bodyBytesMax) {
        refuse(413, String.format(Locale.ROOT, "value has more than %d bytes", bodyBytesMax), 0);
      } else if (reserve(arrived)) {
        bytes.appendBuffer(chunk);
      }
    }

    /** Grows the reservation to at least {@code wanted} bytes, or rejects the body. */
    private boolean reserve(long wanted) {
      long more = Math.max(0, wanted - reserved);
      if (!budget.reserveUpload(more, wanted)) {
        refuse(503, "too many bytes of request bodies are in flight; retry with backoff", wanted);
        return false;
      }
      reserved += more;
      return true;
    }

    private void refuse(int status, String message, long announced) {
      refused = true;
      release();
      if (announced > DISCARD_BYTES_MAX) {
        // If the connection closed immediately, a client that is still sending could lose the
        // response.
        request.response().putHeader(HttpHeaders.CONNECTION, HttpHeaders.CLOSE);
        vertx.setTimer(LINGER_MS, id -> request.connection().close());
      }
      promise.tryFail(Problem.rejected(status, message));
    }

    private void discard(int length) {
      discarded += length;
      if (discarded > DISCARD_BYTES_MAX) {
        request.connection().close();
      }
    }

    private void broken(Throwable cause) {
      release();
      promise.tryFail(Problem.ofUpload(cause));
    }
  }

  /**
   * Reads a body. Must be called in the event-loop turn in which the request arrives.
   *
   * @param head creates the prefix of {@link Body#bytes}, with capacity for a body of the given
   *     size
   * @return the body, which the caller must release; fails with a {@link Problem} if it exceeds a
   *     limit or is incomplete
   */
  Future<Body> read(HttpServerRequest request, IntFunction<Buffer> head) {
    Body body = new Body(request);
    request.handler(body::add);
    request.exceptionHandler(body::broken);
    request.endHandler(end -> body.promise.tryComplete(body));
    body.begin(announcedBytes(request), head);
    return body.promise.future();
  }

  private static long announcedBytes(HttpServerRequest request) {
    String length = request.getHeader(HttpHeaders.CONTENT_LENGTH);
    try {
      return length == null ? 0 : Long.parseLong(length.trim());
    } catch (NumberFormatException e) {
      return Long.MAX_VALUE;
    }
  }
}
