package io.vertxraft.server.impl.config;

import io.vertxraft.Member;
import io.vertxraft.RaftHostOptions;
import io.vertxraft.RaftOptions;
import io.vertxraft.grpc.GrpcTransportOptions;
import io.vertxraft.leveldb.LevelDbOptions;
import io.vertxraft.leveldb.StorageEngine;
import io.vertxraft.metrics.RaftMetricsOptions;
import io.vertxraft.spi.PeerResolver;
import java.nio.file.Path;

/**
 * The configuration of a standalone server.
 *
 * @param raft the member and its limits
 * @param dataDirectory the data directory, which is permanently bound to this member
 * @param storageEngine the LevelDB implementation
 * @param peers the peer port
 * @param http the HTTP port
 * @param stopDelayMs how long the server keeps running after {@code /health} reports the shutdown;
 *     data requests are rejected during the last quarter
 * @param startTimeoutSeconds how long the process waits for the server to start
 * @param library the options without a flag, other than those in {@code raft} and {@code peers}
 */
public record ServerOptions(
    RaftOptions raft,
    Path dataDirectory,
    StorageEngine storageEngine,
    GrpcTransportOptions peers,
    HttpOptions http,
    long stopDelayMs,
    long startTimeoutSeconds,
    Library library) {

  /** Options of the libraries. The other components override their counterparts here. */
  public record Library(
      LevelDbOptions storage, RaftMetricsOptions metrics, RaftHostOptions multiRaft) {}

  /** Default of the command line for {@link #stopDelayMs()}: {@value}. */
  public static final long DEFAULT_STOP_DELAY_MS = 1_000;

  /** Default {@link #startTimeoutSeconds()}: {@value}. */
  public static final long DEFAULT_START_TIMEOUT_SECONDS = 600;

  /** Creates options with the defaults of the libraries. */
  public ServerOptions(
      RaftOptions raft,
      Path dataDirectory,
      StorageEngine storageEngine,
      GrpcTransportOptions peers,
      HttpOptions http,
      long stopDelayMs,
      long startTimeoutSeconds) {
    this(
        raft,
        dataDirectory,
        storageEngine,
        peers,
        http,
        stopDelayMs,
        startTimeoutSeconds,
        new Library(new LevelDbOptions(), new RaftMetricsOptions(), new RaftHostOptions()));
  }

  /** Returns this member with its advertised peer address. */
  public Member self() {
    return self(raft);
  }

  /** Returns the member that valid options describe, with its advertised peer address. */
  public static Member self(RaftOptions raft) {
    String id = raft.getNodeId();
    String address = raft.getAddress();
    if (address != null) {
      return Member.parse(id + "=" + address);
    }
    return raft.getMembers().stream()
        .filter(member -> member.getNodeId().equals(id))
        .findFirst()
        .orElseGet(
            () -> Member.parse(id + "=" + raft.getAddressPattern().replace(PeerResolver.ID, id)));
  }

  /** Returns the host on which the peer port listens. */
  public String peerBindHost() {
    return peers.getBindHost() == null ? self(raft).getHost() : peers.getBindHost();
  }
}
