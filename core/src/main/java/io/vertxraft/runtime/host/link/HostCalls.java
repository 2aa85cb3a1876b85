package io.vertxraft.runtime.host.link;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftException.Unknown;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.runtime.calls.GuardedCalls;
import io.vertxraft.runtime.host.wire.HostCall;
import io.vertxraft.spi.HostEndpoint;
import io.vertxraft.spi.RaftScheduler;
import java.lang.System.Logger;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Carries the calls of {@link io.vertxraft.runtime.host.wire.HostProtocol}. Confined to the host's
 * context.
 *
 * <p>An unanswered request is repeated, and the network may duplicate or delay it, so handlers must
 * be idempotent. Repetitions are ignored while a handler is still running.
 */
public final class HostCalls {
  /** Answers the requests of one kind with the JSON of the reply. */
  private interface Handler {
    Future<JsonObject> handle(String from, JsonObject request);
  }

  private record Call(String node, Promise<JsonObject> reply, BooleanSupplier isUp) {}

  private record Running(String from, long id) {}

  private static final Logger LOG = Logs.of(HostCalls.class);

  /** Larger messages take the bulk stream, so that they delay no votes. */
  private static final int CONTROL_BYTES_MAX = 16 * 1024;

  private static final int CHUNK_BYTES_MAX = 256 * 1024;
  private static final int DEFAULT_TIMEOUTS = 3;

  private final String self;
  private final RaftScheduler scheduler;
  private final HostEndpoint endpoint;
  private final long electionTimeoutMs;
  private final Map<String, Handler> handlers = new TreeMap<>();
  private final Map<Long, Call> calls = new LinkedHashMap<>();
  private final Set<Running> running = new LinkedHashSet<>();
  private BiConsumer<String, byte[]> bytesHandler = (from, bytes) -> {};
  private long lastId;
  private boolean isClosed;

  public HostCalls(RaftHostOptions options, RaftScheduler scheduler, HostEndpoint endpoint) {
    this.self = options.getNodeId();
    this.scheduler = scheduler;
    this.endpoint = endpoint;
    this.electionTimeoutMs = options.getGroupDefaults().getElectionTimeoutMs();
    // A restarted host must not mistake a reply to its predecessor for its own.
    this.lastId = scheduler.random(1L << 62);
  }

  /** Sets the handler of a call. Its reply may complete on any thread. */
  public <Q, R> void handle(HostCall<Q, R> call, Function<Q, Future<R>> handler) {
    handleFrom(call, (from, request) -> handler.apply(request));
  }

  /** Sets a handler that also gets the id of the sender. */
  public <Q, R> void handleFrom(HostCall<Q, R> call, BiFunction<String, Q, Future<R>> handler) {
    handlers.put(
        call.kind(),
        (from, body) ->
            handler
                .apply(from, call.request().decode(body))
                .map(reply -> call.reply().encode(reply)));
  }

  /** Returns the kinds of requests that this host answers, in alphabetical order. */
  public List<String> kinds() {
    return List.copyOf(handlers.keySet());
  }

  /** Sends a request with a timeout of three election timeouts. */
  public <Q, R> Future<R> call(String node, HostCall<Q, R> kind, Q request) {
    return call(node, kind, request, DEFAULT_TIMEOUTS * electionTimeoutMs);
  }

  /**
   * Sends a request to any node, including this one.
   *
   * @return fails as the handler did, or with {@link Unknown} if there was no reply in time
   */
  public <Q, R> Future<R> call(String node, HostCall<Q, R> kind, Q request, long timeoutMs) {
    return call(node, kind, request, timeoutMs, () -> true);
  }

  /** Sends a request that times out early, after an election timeout, once the node is not up. */
  public <Q, R> Future<R> call(
      String node, HostCall<Q, R> kind, Q request, long timeoutMs, BooleanSupplier isUp) {
    if (isClosed) {
      return Future.failedFuture(
          new Rejected(Rejected.Reason.SHUTTING_DOWN, self + " is closed", null));
    }
    long id = ++lastId;
    Call call = new Call(node, Promise.promise(), isUp);
    calls.put(id, call);
    byte[] frame =
        encode(
            new JsonObject()
                .put("kind", kind.kind())
                .put("id", id)
                .put("body", kind.request().encode(request)));
    attempt(id, call, frame, timeoutMs, timeoutMs);
    return call.reply().future().map(body -> kind.reply().decode(body));
  }

  private void attempt(long id, Call call, byte[] frame, long leftMs, long timeoutMs) {
    long waitedMs = timeoutMs - leftMs;
    if (leftMs <= 0 || (waitedMs >= electionTimeoutMs && !call.isUp().getAsBoolean())) {
      calls.remove(id);
      String trouble = endpoint.trouble(call.node());
      String message =
          format(
              "%s did not answer within %d ms: %s",
              call.node(), waitedMs, trouble == null ? "check that it is running" : trouble);
      call.reply().fail(new Unknown(Unknown.Reason.FORWARD_LOST, message, null));
      return;
    }
    long pauseMs = Math.min(leftMs, Math.max(1, electionTimeoutMs / 2));
    RaftScheduler.Timer timer =
        scheduler.schedule(
            TimeUnit.MILLISECONDS.toNanos(pauseMs),
            () -> attempt(id, call, frame, leftMs - pauseMs, timeoutMs));
    call.reply().future().onComplete(done -> timer.cancel());
    send(call.node(), frame);
  }

  /** Sends a request once, without a reply. */
  public <Q> void tell(String node, HostCall<Q, ?> kind, Q request) {
    send(
        node,
        encode(
            new JsonObject().put("kind", kind.kind()).put("body", kind.request().encode(request))));
  }

  /** Sets the receiver of {@link #sendBytes}. */
  public void handleBytes(BiConsumer<String, byte[]> handler) {
    bytesHandler = handler;
  }

  /** Sends bytes to another node once, on the bulk stream. */
  public void sendBytes(String node, byte[] payload) {
    endpoint.sendBulk(node, HostFrame.of(HostFrame.BYTES, payload));
  }

  /** Returns how many bytes a request or reply should carry, which JSON encodes in Base64. */
  public int chunkBytes(String node) {
    return node.equals(self) ? CHUNK_BYTES_MAX : Math.min(CHUNK_BYTES_MAX, bytesMax(node) / 2);
  }

  /** Returns the size limit of {@link #sendBytes}. */
  public int bytesMax(String node) {
    return endpoint.bulkBytesMax(node) - 1;
  }

  private static byte[] encode(JsonObject message) {
    return HostFrame.of(HostFrame.CALL, message.toBuffer().getBytes());
  }

  private void send(String node, byte[] frame) {
    if (isClosed) {
      return;
    }
    if (node.equals(self)) {
      scheduler.execute(() -> receive(self, frame));
    } else if (frame.length > CONTROL_BYTES_MAX) {
      endpoint.sendBulk(node, frame);
    } else {
      endpoint.send(node, frame);
    }
  }

  public void receive(String from, byte[] frame) {
    if (isClosed) {
      return;
    }
    try {
      if (frame[0] == HostFrame.BYTES) {
        bytesHandler.accept(from, HostFrame.body(frame));
      } else if (frame[0] == HostFrame.CALL) {
        JsonObject message = new JsonObject(Buffer.buffer(HostFrame.body(frame)));
        if (message.containsKey("kind")) {
          requested(from, message);
        } else {
          answered(from, message);
        }
      }
    } catch (RuntimeException e) {
      LOG.log(Logger.Level.WARNING, () -> self + " has dropped a message from " + from, e);
    }
  }

  private void requested(String from, JsonObject message) {
    Long id = message.getLong("id");
    if (id != null && !running.add(new Running(from, id))) {
      return;
    }
    Future<JsonObject> result =
        GuardedCalls.guarded(
            () -> handler(message.getString("kind")).handle(from, message.getJsonObject("body")));
    if (id != null) {
      result.onComplete(done -> scheduler.execute(() -> reply(from, id, done)));
    }
  }

  private Handler handler(String kind) {
    Handler handler = handlers.get(kind);
    if (handler == null) {
      throw new IllegalStateException(
          format("%s does not support the request '%s': upgrade it", self, kind));
    }
    return handler;
  }

  private void reply(String to, long id, AsyncResult<JsonObject> result) {
    running.remove(new Running(to, id));
    JsonObject reply = new JsonObject().put("id", id);
    if (result.succeeded()) {
      reply.put("body", result.result());
    } else {
      reply.put("error", HostErrors.toJson(result.cause()));
    }
    send(to, encode(reply));
  }

  private void answered(String from, JsonObject message) {
    Long id = message.getLong("id");
    JsonObject error = message.getJsonObject("error");
    Throwable failure = error == null ? null : HostErrors.fromJson(error);
    JsonObject body = message.getJsonObject("body");
    Call call = calls.get(id);
    if (call != null && call.node().equals(from)) {
      calls.remove(id);
      call.reply().complete(body, failure);
    }
  }

  /** Fails the pending calls, and ignores all further messages. */
  public void close() {
    isClosed = true;
    List<Call> pending = List.copyOf(calls.values());
    calls.clear();
    Unknown closed = new Unknown(Unknown.Reason.NODE_STOPPED, self + " was closed", null);
    pending.forEach(call -> call.reply().fail(closed));
  }
}
