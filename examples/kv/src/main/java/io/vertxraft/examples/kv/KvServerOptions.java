package io.vertxraft.examples.kv;

import io.vertxraft.RaftOptions;
import io.vertxraft.grpc.GrpcTransportOptions;
import io.vertxraft.leveldb.StorageEngine;
import io.vertxraft.server.impl.config.HttpOptions;
import io.vertxraft.server.impl.config.ServerOptions;
import java.nio.file.Path;
import java.util.List;

/**
 * The configuration of a server.
 *
 * @param raft the member and its limits
 * @param dataDirectory the data directory, which is permanently bound to this member
 * @param httpHost the HTTP listen address
 * @param httpPort the HTTP port; 0 for any free one
 * @param valueBytesMax the maximum value size in bytes
 * @param storeBytesMax the maximum size of the map; see {@link KvStateMachine#ENTRY_OVERHEAD_BYTES}
 * @param httpBytesInFlightMax the maximum total size of request bodies in flight
 * @param httpConnectionsMax the maximum number of HTTP connections; health checks, metrics and the
 *     console have an additional reserve
 * @param snapshotBytesPerSecondMax the bandwidth limit for sending snapshots; 0 for no limit
 * @param serveClients whether remote clients may send {@link KvCodec} commands through this
 *     member's gRPC port; any process that can reach the port then can
 * @param allowedHosts accepted {@code Host} header values, in addition to loopback names; if empty,
 *     any name is accepted on a non-loopback address
 * @param stopDelayMs how long the server keeps running after {@code /health} reports the shutdown;
 *     requests are rejected during the last quarter
 * @param peers the peer listener
 * @param storageEngine the LevelDB implementation
 */
public record KvServerOptions(
    RaftOptions raft,
    Path dataDirectory,
    String httpHost,
    int httpPort,
    int valueBytesMax,
    long storeBytesMax,
    long httpBytesInFlightMax,
    int httpConnectionsMax,
    long snapshotBytesPerSecondMax,
    boolean serveClients,
    List<String> allowedHosts,
    long stopDelayMs,
    PeerPort peers,
    StorageEngine storageEngine) {

  /** Default {@link #valueBytesMax()}: {@value}. */
  public static final int DEFAULT_VALUE_BYTES_MAX = 1024 * 1024;

  /** Default {@link #storeBytesMax()}: {@value}. */
  public static final long DEFAULT_STORE_BYTES_MAX = 256L * 1024 * 1024;

  /** Default {@link #httpBytesInFlightMax()}: {@value}. */
  public static final long DEFAULT_HTTP_BYTES_IN_FLIGHT_MAX = 8L * 1024 * 1024;

  /** Default {@link #httpConnectionsMax()}: {@value}. */
  public static final int DEFAULT_HTTP_CONNECTIONS_MAX = HttpOptions.DEFAULT_CONNECTIONS_MAX;

  /** Default of the command line for {@link #stopDelayMs()}: {@value}. */
  public static final long DEFAULT_STOP_DELAY_MS = ServerOptions.DEFAULT_STOP_DELAY_MS;

  /** Creates options without a stop delay. */
  public KvServerOptions(
      RaftOptions raft,
      Path dataDirectory,
      String httpHost,
      int httpPort,
      int valueBytesMax,
      long storeBytesMax,
      long httpBytesInFlightMax,
      int httpConnectionsMax,
      long snapshotBytesPerSecondMax,
      boolean serveClients,
      List<String> allowedHosts) {
    this(
        raft,
        dataDirectory,
        httpHost,
        httpPort,
        valueBytesMax,
        storeBytesMax,
        httpBytesInFlightMax,
        httpConnectionsMax,
        snapshotBytesPerSecondMax,
        serveClients,
        allowedHosts,
        0);
  }

  /** Creates options that listen for peers at the address in the member list. */
  public KvServerOptions(
      RaftOptions raft,
      Path dataDirectory,
      String httpHost,
      int httpPort,
      int valueBytesMax,
      long storeBytesMax,
      long httpBytesInFlightMax,
      int httpConnectionsMax,
      long snapshotBytesPerSecondMax,
      boolean serveClients,
      List<String> allowedHosts,
      long stopDelayMs) {
    this(
        raft,
        dataDirectory,
        httpHost,
        httpPort,
        valueBytesMax,
        storeBytesMax,
        httpBytesInFlightMax,
        httpConnectionsMax,
        snapshotBytesPerSecondMax,
        serveClients,
        allowedHosts,
        stopDelayMs,
        PeerPort.PLAIN);
  }

  /** Creates options that select the storage engine automatically. */
  public KvServerOptions(
      RaftOptions raft,
      Path dataDirectory,
      String httpHost,
      int httpPort,
      int valueBytesMax,
      long storeBytesMax,
      long httpBytesInFlightMax,
      int httpConnectionsMax,
      long snapshotBytesPerSecondMax,
      boolean serveClients,
      List<String> allowedHosts,
      long stopDelayMs,
      PeerPort peers) {
    this(
        raft,
        dataDirectory,
        httpHost,
        httpPort,
        valueBytesMax,
        storeBytesMax,
        httpBytesInFlightMax,
        httpConnectionsMax,
        snapshotBytesPerSecondMax,
        serveClients,
        allowedHosts,
        stopDelayMs,
        peers,
        StorageEngine.AUTO);
  }

  /**
   * Creates options with the default limits.
   *
   * @param raft the member; its {@code commandBytesMax} is set to fit the largest value
   * @param dataDirectory the data directory
   * @param httpHost the HTTP listen address
   * @param httpPort the HTTP port; 0 for any free one
   */
  public static KvServerOptions of(
      RaftOptions raft, Path dataDirectory, String httpHost, int httpPort) {
    return new KvServerOptions(
        new RaftOptions(raft)
            .setCommandBytesMax(DEFAULT_VALUE_BYTES_MAX + KvCodec.PUT_OVERHEAD_BYTES_MAX),
        dataDirectory,
        httpHost,
        httpPort,
        DEFAULT_VALUE_BYTES_MAX,
        DEFAULT_STORE_BYTES_MAX,
        DEFAULT_HTTP_BYTES_IN_FLIGHT_MAX,
        DEFAULT_HTTP_CONNECTIONS_MAX,
        GrpcTransportOptions.DEFAULT_SNAPSHOT_BYTES_PER_SECOND_MAX,
        false,
        List.of());
  }

  /** Copies the list. */
  public KvServerOptions {
    allowedHosts = List.copyOf(allowedHosts);
  }

  /** Returns the options that every kind of server has. */
  ServerOptions shared() {
    GrpcTransportOptions transport =
        new GrpcTransportOptions()
            .setSnapshotBytesPerSecondMax(snapshotBytesPerSecondMax)
            .setServeClients(serveClients);
    peers.applyTo(transport);
    return new ServerOptions(
        raft,
        dataDirectory,
        storageEngine,
        transport,
        HttpOptions.open(httpHost, httpPort, httpConnectionsMax, allowedHosts),
        stopDelayMs,
        ServerOptions.DEFAULT_START_TIMEOUT_SECONDS);
  }

  KvApplication application() {
    return new KvApplication(valueBytesMax, storeBytesMax, httpBytesInFlightMax);
  }
}
