package io.vertxraft.server.impl.config;

import io.vertxraft.Member;
import io.vertxraft.RaftOptions;
import io.vertxraft.grpc.GrpcTransportOptions;
import io.vertxraft.impl.net.Hosts;
import io.vertxraft.leveldb.StorageEngine;
import io.vertxraft.spi.PeerResolver;
import java.nio.file.Path;

/**
 * The configuration that all servers share.
 *
 * @param raft the member and its limits
 * @param dataDirectory the data directory, which is permanently bound to this member
 * @param storageEngine the LevelDB implementation
 * @param peers the peer port
 * @param http the HTTP port
 * @param stopDelayMs how long the server keeps running after {@code /health} reports the shutdown;
 *     data requests are rejected during the last quarter
 * @param startTimeoutSeconds how long the process waits for the server to start
 */
public record ServerOptions(
    RaftOptions raft,
    Path dataDirectory,
    StorageEngine storageEngine,
    GrpcTransportOptions peers,
    HttpOptions http,
    long stopDelayMs,
    long startTimeoutSeconds) {

  /** Default of the command line for {@link #stopDelayMs()}: {@value}. */
  public static final long DEFAULT_STOP_DELAY_MS = 1_000;

  /** Default {@link #startTimeoutSeconds()}: {@value}. */
  public static final long DEFAULT_START_TIMEOUT_SECONDS = 600;

  /** Returns this member with its advertised peer address. */
  public Member self() {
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
    return peers.getBindHost() == null ? self().getHost() : peers.getBindHost();
  }

  /** Returns the URL of this member's console, given the port on which HTTP listens. */
  public String consoleUrl(int httpPort) {
    if (http.consoleUrl() != null) {
      return http.consoleUrl();
    }
    return http.url(Hosts.isWildcard(http.host()) ? self().getHost() : http.host(), httpPort)
        + "/raft/";
  }

  /** Returns the file of the console's audit log. */
  public Path auditFile() {
    return dataDirectory.resolve("audit.jsonl");
  }
}
