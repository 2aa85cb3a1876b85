package io.vertxraft.server.impl.http;

import static io.vertxraft.impl.text.Text.format;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.config.MeterFilter;
import io.netty.channel.Channel;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.Http2Settings;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.net.SocketAddress;
import io.vertxraft.impl.context.OwnPort;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.impl.logging.RateLimitedLog;
import io.vertxraft.peer.impl.Acceptor;
import io.vertxraft.peer.impl.Budget;
import io.vertxraft.peer.impl.Overload;
import io.vertxraft.server.impl.config.HttpOptions;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/**
 * Limits what the clients of an HTTP server hold, from {@code accept} to the last byte of a
 * response: connections, request bodies and unsent responses. While one of these is exhausted, an
 * alarm is raised and slow clients are disconnected. Confined to the HTTP context.
 */
public final class HttpBudget {
  /** How long a connection stays open between requests. */
  public static final int IDLE_SECONDS_DEFAULT =
      (int) (HttpOptions.DEFAULT_IDLE_TIMEOUT_MS / 1_000);

  /** How far a client may fall behind the minimum rate. */
  static final int BEHIND_SECONDS_MAX = 60;

  /** Fits a query with two keys of 1 KiB whose every byte is percent-encoded. */
  private static final int REQUEST_LINE_BYTES_MAX = 8 * 1024;

  /** The size of a socket read. Each smaller chunk would be a buffer and a call of its own. */
  private static final int BODY_CHUNK_BYTES_MAX = 64 * 1024;

  private static final Set<String> METHODS =
      Set.of("GET", "HEAD", "POST", "PUT", "DELETE", "CONNECT", "OPTIONS", "TRACE", "PATCH");

  private static final int HEAP_DIVISOR = 8;
  private static final int FILES_DIVISOR = 2;
  private static final int HTTP2_STREAMS_MAX = 100;
  private static final Logger LOG = Logs.of(HttpBudget.class);

  private final int connectionsMax;
  private final long responseBytesMax;
  private final Overload overload = new Overload(this::log);
  private final RateLimitedLog closings = new RateLimitedLog(LOG);
  private final ConnectionLimit<ClientConnection> limit =
      new ConnectionLimit<>(this::connectionsMax, overload);
  private final Budget uploads;
  final Budget responses;
  private final Map<Channel, ClientConnection> handshaking = new HashMap<>();
  private final Map<HttpConnection, ClientConnection> established = new HashMap<>();
  private UnaryOperator<String> wording = UnaryOperator.identity();
  private long idleSeconds = IDLE_SECONDS_DEFAULT;
  private Vertx vertx;
  private HttpServer server;
  private Acceptor acceptor;
  private long uploadBytesMax = Long.MAX_VALUE;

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
    this.responseBytesMax = responseBytesMax;
    uploads =
        new Budget(
            overload,
            "HTTP uploads",
            "bytes",
            "raise --http-bytes-in-flight-max",
            () -> uploadBytesMax,
            () -> limit.all().stream().filter(ClientConnection::isSending));
    responses =
        new Budget(
            overload,
            "HTTP responses",
            "bytes",
            "raise -Xmx",
            () -> responseBytesMax,
            () -> limit.all().stream().filter(client -> client.held() > 0));
    overload.changeHandler(whenWarningsChange);
    overload.everySecond(this::tick);
  }

  /** Returns the options for a server. Data requests are limited per connection, so need HTTP/1. */
  static HttpServerOptions serverOptions(boolean cleartextHttp2) {
    return new HttpServerOptions()
        .setMaxInitialLineLength(REQUEST_LINE_BYTES_MAX)
        .setMaxChunkSize(BODY_CHUNK_BYTES_MAX)
        .setInitialSettings(new Http2Settings().setMaxConcurrentStreams(HTTP2_STREAMS_MAX))
        .setHttp2ClearTextEnabled(cleartextHttp2);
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
  }

  void closing(String host, String reason) {
    closings.warn(host, () -> format("closed an HTTP transfer of %s: %s", host, reason));
  }

  /** Registers the metrics of the alarms. */
  public void bind(MeterRegistry registry) {
    bind(registry, "connections", limit.budget);
    bind(registry, "uploads", uploads);
    bind(registry, "responses", responses);
  }

  private static void bind(MeterRegistry registry, String resource, Budget budget) {
    Gauge.builder("raft.http.overloaded", budget, part -> part.isExhausted() ? 1 : 0)
        .description("1 while this part of the HTTP port's budget is exhausted")
        .tag("resource", resource)
        .register(registry);
    FunctionCounter.builder("raft.http.shed", budget, Budget::shedCount)
        .description("Requests rejected and connections closed because of overload")
        .tag("resource", resource)
        .register(registry);
  }

  /** Returns a description of each raised alarm. Thread-safe. */
  public List<String> warnings() {
    return overload.warnings().stream().map(wording).toList();
  }

  /**
   * Starts a server under this budget. Call it once, on an event loop context.
   *
   * @param unbound has its request handler, and no connection handler
   */
  public Future<HttpServer> listen(HttpServer unbound, SocketAddress address) {
    return attach(unbound, address).onSuccess(listening -> overload.start(vertx));
  }

  /** Starts a server, and leaves the calls of {@link #tick} to the caller. */
  Future<HttpServer> attach(HttpServer unbound, SocketAddress address) {
    Context context = Vertx.currentContext();
    vertx = context.owner();
    server = unbound;
    acceptor = new Acceptor(context, overload, this::accepted);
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
    overload.stop();
    Runnable abort = () -> limit.all().forEach(client -> client.abort("it is stopping"));
    long grace = vertx.setTimer(graceMs, id -> abort.run());
    return OwnPort.released(vertx, server.shutdown(graceMs, TimeUnit.MILLISECONDS))
        .andThen(closed -> vertx.cancelTimer(grace));
  }

  private void accepted(Channel channel) {
    ClientConnection client = new ClientConnection(Acceptor.host(channel), channel, this);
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
    ClientConnection client = known == null ? new ClientConnection(host, null, this) : known;
    client.established(connection);
    established.put(connection, client);
    connection.closeHandler(
        closed -> {
          established.remove(connection);
          client.release();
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
    uploadBytesMax = bytesMax;
  }

  /**
   * Reserves memory for a request body, until {@link #releaseUpload}.
   *
   * @param more the additional bytes
   * @param total the reservation for this body, including {@code more}
   * @return false if the request must be rejected
   */
  public boolean reserveUpload(long more, long total) {
    if (more > 0 && !isSmall(total, uploadBytesMax) && !uploads.admits(more)) {
      return false;
    }
    uploads.add(more);
    return true;
  }

  /** Returns reserved bytes. */
  public void releaseUpload(long bytes) {
    uploads.add(-bytes);
  }

  /** Each connection may exceed a limit by an equal share, so small transfers never fail. */
  private boolean isSmall(long bytes, long max) {
    return bytes <= max / connectionsMax;
  }

  /**
   * Admits a data response that is written next.
   *
   * @throws Problem with status 503 if the request must be rejected
   */
  public void admitResponse(long bytes) {
    // A response of any size must be possible.
    if (!isSmall(bytes, responseBytesMax)
        && !responses.admits(Math.min(bytes, responseBytesMax / 2))) {
      throw Problem.rejected(503, "too many bytes of responses are in flight; retry with backoff");
    }
  }

  /** Metrics and the console are never rejected, so beyond twice the limit readers are closed. */
  void trim() {
    responses.trim(2 * responseBytesMax);
  }

  /** Counts a second: closes slow and idle connections, and ends alarms. */
  void tick() {
    for (ClientConnection client : limit.all()) {
      client.tick();
      long behind = client.held() > 0 ? client.secondsSurelyBehind() : client.secondsBehind();
      if (behind >= BEHIND_SECONDS_MAX || client.idleSeconds() > idleSeconds) {
        client.abort(client.pace());
      }
    }
    trim();
    limit.tick();
    uploads.tick(client -> true);
    responses.tick(client -> true);
  }
}
