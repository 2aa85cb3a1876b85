package io.vertxraft.server.impl.http;

import static io.vertxraft.impl.text.Text.format;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.config.MeterFilter;
import io.netty.channel.Channel;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.SocketAddress;
import io.vertxraft.logging.Logs;
import io.vertxraft.peer.impl.Acceptor;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/**
 * Limits what the clients of an HTTP/1 server hold, from {@code accept} to the last byte of a
 * response: connections, request bodies and unsent responses. While one of these is exhausted, an
 * alarm is raised and slow clients are disconnected. Confined to the HTTP context.
 */
public final class HttpBudget {
  /** How long a connection stays open between requests. */
  public static final int IDLE_SECONDS_DEFAULT = 60;

  /** How far a client may fall behind the minimum rate. */
  static final int BEHIND_SECONDS_MAX = 60;

  /** The same for a transfer while an alarm is raised. */
  static final int OVERLOADED_BEHIND_SECONDS_MAX = 10;

  /** Fits a query with two keys of 1 KiB whose every byte is percent-encoded. */
  private static final int REQUEST_LINE_BYTES_MAX = 8 * 1024;

  /** The size of a socket read. Each smaller chunk would be a buffer and a call of its own. */
  private static final int BODY_CHUNK_BYTES_MAX = 64 * 1024;

  private static final Set<String> METHODS =
      Set.of("GET", "HEAD", "POST", "PUT", "DELETE", "CONNECT", "OPTIONS", "TRACE", "PATCH");

  private static final int HEAP_DIVISOR = 8;
  private static final int FILES_DIVISOR = 2;
  private static final long TICK_MS = 1_000;
  private static final Logger LOG = Logs.of(HttpBudget.class);

  private final int connectionsMax;
  private final Runnable whenWarningsChange;
  private final Overload connectionAlarm = new Overload("connections", this::log);
  private final ConnectionLimit<ClientConnection> limit;
  private final Bytes uploads = new Bytes("uploads");
  private final Bytes responses = new Bytes("responses");
  private final List<Overload> alarms = List.of(connectionAlarm, uploads.alarm, responses.alarm);
  private final Map<Channel, ClientConnection> handshaking = new HashMap<>();
  private final Map<HttpConnection, ClientConnection> established = new HashMap<>();

  /** The connections with unsent bytes, in the order of their last completed write. */
  private final Set<ClientConnection> readers = new LinkedHashSet<>();

  private UnaryOperator<String> wording = UnaryOperator.identity();
  private long idleSeconds = IDLE_SECONDS_DEFAULT;
  private Vertx vertx;
  private HttpServer server;
  private Acceptor acceptor;
  private long timer = -1;

  /** A limited number of bytes. */
  private final class Bytes {
    private final Overload alarm;
    private long max = Long.MAX_VALUE;
    private long used;

    Bytes(String resource) {
      alarm = new Overload(resource, HttpBudget.this::log);
    }

    /** Each connection may exceed the limit by an equal share, so small transfers never fail. */
    boolean fits(long more, long total) {
      return total <= max / connectionsMax || more <= max - used;
    }
  }

  /**
   * Creates a budget in which responses may take an eighth of the heap's size.
   *
   * @param idleSeconds how long a connection stays open between requests
   * @param wording adapts the names of options in an alarm
   * @param whenWarningsChange called on the HTTP context after {@link #warnings()} has changed
   */
  HttpBudget(
      int connectionsMax,
      long idleSeconds,
      UnaryOperator<String> wording,
      Runnable whenWarningsChange) {
    this(connectionsMax, Runtime.getRuntime().maxMemory() / HEAP_DIVISOR, whenWarningsChange);
    this.idleSeconds = idleSeconds;
    this.wording = wording;
  }

  HttpBudget(int connectionsMax, long responseBytesMax, Runnable whenWarningsChange) {
    this.connectionsMax = connectionsMax;
    this.whenWarningsChange = whenWarningsChange;
    this.limit = new ConnectionLimit<>(this::connectionsMax, connectionAlarm);
    responses.max = responseBytesMax;
  }

  /** Returns the options for a server under a budget, which does not cover HTTP/2 yet. */
  static HttpServerOptions serverOptions(boolean cleartextHttp2) {
    return new HttpServerOptions()
        .setMaxInitialLineLength(REQUEST_LINE_BYTES_MAX)
        .setMaxChunkSize(BODY_CHUNK_BYTES_MAX)
        .setHttp2ClearTextEnabled(false);
  }

  /** Gives all unknown HTTP methods one label, so that callers cannot add series without limit. */
  public static MeterFilter methodLabels() {
    return MeterFilter.replaceTagValues("method", name -> METHODS.contains(name) ? name : "OTHER");
  }

  private int connectionsMax() {
    int all = Acceptor.withinFileLimit(connectionsMax + ConnectionLimit.RESERVED, FILES_DIVISOR);
    return Math.max(1, all - ConnectionLimit.RESERVED);
  }

  private void log(Level level, String line) {
    LOG.log(level, wording.apply(line));
    whenWarningsChange.run();
  }

  /** Registers the metrics of the alarms. */
  public void bind(MeterRegistry registry) {
    alarms.forEach(alarm -> alarm.bind(registry));
  }

  /** Returns a description of each raised alarm. Thread-safe. */
  public List<String> warnings() {
    return alarms.stream().map(Overload::warning).filter(Objects::nonNull).map(wording).toList();
  }

  /**
   * Starts a server under this budget. Call it once, on an event loop context.
   *
   * @param unbound has its request handler, and no connection handler
   */
  public Future<HttpServer> listen(HttpServer unbound, SocketAddress address) {
    return attach(unbound, address).onSuccess(listening -> scheduleTick());
  }

  /** A periodic timer would catch up after a pause, which would count against the clients. */
  private void scheduleTick() {
    timer =
        vertx.setTimer(
            TICK_MS,
            id -> {
              scheduleTick();
              tick();
            });
  }

  /** Starts a server, and leaves the calls of {@link #tick} to the caller. */
  Future<HttpServer> attach(HttpServer unbound, SocketAddress address) {
    Context context = Vertx.currentContext();
    vertx = context.owner();
    server = unbound;
    acceptor = new Acceptor(context, this::accepted);
    Handler<HttpServerRequest> handler = server.requestHandler();
    return server
        .connectionHandler(this::connected)
        .requestHandler(request -> begin(request, handler))
        .listen(address)
        .compose(listening -> acceptor.attach(server))
        .map(server);
  }

  /** Stops the server, and aborts the connections that are still open after {@code graceMs}. */
  public Future<Void> shutdown(long graceMs) {
    if (server == null) {
      return Future.succeededFuture();
    }
    vertx.cancelTimer(timer);
    long grace = vertx.setTimer(graceMs, id -> limit.all().forEach(ClientConnection::abort));
    return server
        .shutdown(graceMs, TimeUnit.MILLISECONDS)
        .andThen(closed -> vertx.cancelTimer(grace));
  }

  private void accepted(Channel channel) {
    ClientConnection client =
        new ClientConnection(Acceptor.host(channel), channel, this::unsentChanged);
    handshaking.put(channel, client);
    channel
        .closeFuture()
        .addListener(
            closed -> {
              handshaking.remove(channel);
              limit.left(client);
            });
    limit.arrived(client);
  }

  private void connected(HttpConnection connection) {
    SocketAddress remote = connection.remoteAddress();
    ClientConnection known =
        handshaking.remove(acceptor.channel(remote, connection.localAddress()));
    String host = remote == null ? "an unknown address" : remote.hostAddress();
    ClientConnection client =
        known == null ? new ClientConnection(host, null, this::unsentChanged) : known;
    client.established(connection);
    established.put(connection, client);
    connection.closeHandler(
        closed -> {
          established.remove(connection);
          limit.left(client);
        });
    if (known == null) {
      limit.arrived(client);
    }
  }

  private void begin(HttpServerRequest request, Handler<HttpServerRequest> handler) {
    ClientConnection client = established.get(request.connection());
    if (client != null) {
      limit.began(client);
      client.begin(request, handler);
    }
  }

  /** Admits a data request; returns null, or the reason for a 503. */
  String refusal(HttpServerRequest request) {
    ClientConnection client = established.get(request.connection());
    return client == null || limit.admitsData(client)
        ? null
        : format(
            "%d requests are pending, the limit of --http-connections-max; retry with backoff",
            connectionsMax());
  }

  /** Sets the limit for {@link #reserveUpload}; by default there is none. */
  public void limitUploads(long bytesMax) {
    uploads.max = bytesMax;
  }

  /**
   * Reserves memory for a request body, until {@link #releaseUpload}.
   *
   * @param more the additional bytes
   * @param total the reservation for this body, including {@code more}
   * @return false if the request must be rejected
   */
  public boolean reserveUpload(long more, long total) {
    if (more > 0 && !uploads.fits(more, total)) {
      shedUpload();
      return false;
    }
    uploads.used += more;
    return true;
  }

  /** Returns reserved bytes. */
  public void releaseUpload(long bytes) {
    uploads.used -= bytes;
  }

  private void shedUpload() {
    uploads.alarm.shed(
        () ->
            format(
                "they hold %d of %d bytes, most from %s; rejecting large ones and closing slow"
                    + " ones. Check that client, or raise --http-bytes-in-flight-max",
                uploads.used, uploads.max, limit.busiest(ClientConnection::isSending)));
  }

  /**
   * Admits a data response that is written next.
   *
   * @throws Problem with status 503 if the request must be rejected
   */
  public void admitResponse(long bytes) {
    // A response of any size must be possible.
    if (!responses.fits(Math.min(bytes, responses.max / 2), bytes)) {
      shedResponse();
      throw Problem.rejected(503, "too many bytes of responses are in flight; retry with backoff");
    }
  }

  private void shedResponse() {
    responses.alarm.shed(
        () ->
            format(
                "they hold %d of %d bytes, most for %s; rejecting large reads and closing slow"
                    + " readers. Check that client, or raise -Xmx",
                responses.used, responses.max, limit.busiest(ClientConnection::isReading)));
  }

  /** Metrics and the console are never rejected, so beyond twice the limit readers are closed. */
  private void unsentChanged(ClientConnection client, long bytes) {
    responses.used += bytes;
    if (bytes < 0) {
      readers.remove(client);
    }
    while (bytes > 0 && responses.used / 2 > responses.max) {
      ClientConnection slowest =
          readers.stream().filter(other -> !other.equals(client)).findFirst().orElse(null);
      if (slowest == null) {
        break;
      }
      shedResponse();
      slowest.abort();
      readers.remove(slowest);
    }
    if (client.isReading()) {
      readers.add(client);
    }
  }

  /** Counts a second: closes slow and idle connections, and ends alarms. */
  void tick() {
    for (ClientConnection client : limit.all()) {
      long behind = client.tick();
      boolean idle = client.phase() == ConnectionLimit.Phase.IDLE;
      if (client.secondsSurelyBehind() >= (idle ? idleSeconds : BEHIND_SECONDS_MAX)
          || (behind >= OVERLOADED_BEHIND_SECONDS_MAX && sheds(client))) {
        client.abort();
      }
    }
    connectionAlarm.tick(limit.size(), connectionsMax());
    uploads.alarm.tick(uploads.used, uploads.max);
    responses.alarm.tick(responses.used, responses.max);
  }

  /** Counts a slow transfer as shed if it holds an exhausted part of the budget. */
  private boolean sheds(ClientConnection client) {
    if (client.isReading() && responses.alarm.warning() != null) {
      shedResponse();
    } else if (client.isSending() && uploads.alarm.warning() != null) {
      shedUpload();
    } else if (client.phase() == ConnectionLimit.Phase.TRANSFER
        && connectionAlarm.warning() != null) {
      limit.shed();
    } else {
      return false;
    }
    return true;
  }
}
