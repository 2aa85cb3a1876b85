package io.vertxraft.grpc;

import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.options.NumericOption;
import io.vertxraft.impl.options.OptionReader;
import io.vertxraft.impl.options.OptionTable;
import io.vertxraft.peer.PeerTransportOptions;
import io.vertxraft.peer.impl.ConnectionSettings;

/**
 * Options of a {@link GrpcTransport}. All have defaults. {@link #validate()} is called when a
 * transport is created.
 */
public class GrpcTransportOptions extends PeerTransportOptions<GrpcTransportOptions> {
  /** Default {@link #getStreamWindowBytes()}: {@value}. */
  public static final int DEFAULT_STREAM_WINDOW_BYTES = 8 * 1024 * 1024;

  /** Default {@link #getConnectionWindowBytes()}: {@value}. */
  public static final int DEFAULT_CONNECTION_WINDOW_BYTES = 16 * 1024 * 1024;

  private static final int HTTP2_WINDOW_BYTES_MIN = 65_535;

  private static final OptionTable TABLE = OptionTable.of(GrpcTransportOptions.class);

  private static final OptionReader READER = OptionReader.of(GrpcTransportOptions.class);

  /** JSON that has already been normalized. */
  private record ReadOptions(JsonObject json) {}

  @NumericOption(min = HTTP2_WINDOW_BYTES_MIN)
  private int streamWindowBytes = DEFAULT_STREAM_WINDOW_BYTES;

  @NumericOption(atLeast = "streamWindowBytes")
  private int connectionWindowBytes = DEFAULT_CONNECTION_WINDOW_BYTES;

  private boolean plainSockets = true;
  private boolean serveClients;
  private boolean busyPolling = true;
  private ClientLimits clientLimits = new ClientLimits();

  /** Creates options with the defaults. */
  public GrpcTransportOptions() {}

  /** Copies options. */
  public GrpcTransportOptions(GrpcTransportOptions other) {
    this(new ReadOptions(other.toJsonWithoutTls()));
    copyTls(other);
  }

  /**
   * Reads options from JSON; absent properties keep their defaults. TLS is configured by {@code
   * keyCertOptions} and {@code trustOptions}: each an object with a {@code type}, which is {@code
   * pem}, {@code jks} or {@code pfx}, and the properties of the Vert.x options of that type.
   *
   * @throws IllegalArgumentException if such a type is unknown
   */
  public GrpcTransportOptions(JsonObject json) {
    this(new ReadOptions(ConnectionSettings.read(READER, json)));
  }

  private GrpcTransportOptions(ReadOptions read) {
    super(read.json());
    JsonObject json = read.json();
    streamWindowBytes = json.getInteger("streamWindowBytes", streamWindowBytes);
    connectionWindowBytes = json.getInteger("connectionWindowBytes", connectionWindowBytes);
    plainSockets = json.getBoolean("plainSockets", plainSockets);
    serveClients = json.getBoolean("serveClients", serveClients);
    busyPolling = json.getBoolean("busyPolling", busyPolling);
    clientLimits = new ClientLimits(json.getJsonObject("clientLimits", clientLimits.toJson()));
  }

  @Override
  protected GrpcTransportOptions self() {
    return this;
  }

  @Override
  protected JsonObject toJsonWithoutTls() {
    return super.toJsonWithoutTls()
        .put("streamWindowBytes", streamWindowBytes)
        .put("connectionWindowBytes", connectionWindowBytes)
        .put("plainSockets", plainSockets)
        .put("serveClients", serveClients)
        .put("busyPolling", busyPolling)
        .put("clientLimits", clientLimits.toJson());
  }

  @Override
  public GrpcTransportOptions validate() {
    super.validate();
    TABLE.validate(this);
    clientLimits.validate();
    return this;
  }

  /**
   * Returns the HTTP/2 flow-control window of a stream: the bytes that may be in flight to this
   * node unread.
   */
  public int getStreamWindowBytes() {
    return streamWindowBytes;
  }

  /** Sets {@link #getStreamWindowBytes()}. */
  public GrpcTransportOptions setStreamWindowBytes(int streamWindowBytes) {
    this.streamWindowBytes = streamWindowBytes;
    return this;
  }

  /** Returns the HTTP/2 flow-control window of a connection. */
  public int getConnectionWindowBytes() {
    return connectionWindowBytes;
  }

  /** Sets {@link #getConnectionWindowBytes()}. */
  public GrpcTransportOptions setConnectionWindowBytes(int connectionWindowBytes) {
    this.connectionWindowBytes = connectionWindowBytes;
    return this;
  }

  /**
   * Returns whether peer connections are upgraded to plain sockets on the same port, which cost a
   * fraction of HTTP/2. On by default. gRPC is used if this is off, or if a peer or proxy does not
   * support the upgrade.
   */
  public boolean isPlainSockets() {
    return plainSockets;
  }

  /** Sets {@link #isPlainSockets()}. */
  public GrpcTransportOptions setPlainSockets(boolean plainSockets) {
    this.plainSockets = plainSockets;
    return this;
  }

  /**
   * Returns whether remote clients may use the groups through this node's port with a {@link
   * GrpcClientChannel}. Off by default, because clients can read and change all data of the groups.
   * Without TLS that is anyone who can reach the port; with TLS, any holder of a certificate that
   * {@link #getTrustOptions()} accepts. Serving a client does not make it a peer.
   */
  public boolean isServeClients() {
    return serveClients;
  }

  /** Sets {@link #isServeClients()}. */
  public GrpcTransportOptions setServeClients(boolean serveClients) {
    this.serveClients = serveClients;
    return this;
  }

  /**
   * Returns whether the event loop polls for up to 200 µs before it sleeps, while single calls of
   * remote clients follow each other that closely. On by default. It shortens those calls, and can
   * keep one CPU busy while they last. A process with only one CPU never polls.
   */
  public boolean isBusyPolling() {
    return busyPolling;
  }

  /** Sets {@link #isBusyPolling()}. */
  public GrpcTransportOptions setBusyPolling(boolean busyPolling) {
    this.busyPolling = busyPolling;
    return this;
  }

  /** Returns the limits for remote clients. */
  public ClientLimits getClientLimits() {
    return clientLimits;
  }

  /** Sets {@link #getClientLimits()}. */
  public GrpcTransportOptions setClientLimits(ClientLimits clientLimits) {
    this.clientLimits = clientLimits;
    return this;
  }
}
