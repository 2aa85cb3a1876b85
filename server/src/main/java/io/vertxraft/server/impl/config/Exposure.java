package io.vertxraft.server.impl.config;

import static io.vertxraft.impl.net.Hosts.isLoopback;
import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.RaftOptions;
import io.vertxraft.grpc.GrpcTransportOptions;
import java.util.ArrayList;
import java.util.List;

/** Finds the ports that other machines can reach without authentication or encryption. */
public final class Exposure {
  private Exposure() {}

  /** Returns a warning with its remedy for each unprotected port of a server. */
  public static List<String> warnings(ServerOptions options) {
    List<String> warnings = new ArrayList<>(ofHttpPort(options.http(), true));
    warnings.addAll(ofPeerPort(options.raft(), options.peers()));
    return List.copyOf(warnings);
  }

  /**
   * Returns the warning about the HTTP port, if it needs one.
   *
   * @param servesData whether the port has data routes, besides the console and the metrics
   */
  public static List<String> ofHttpPort(HttpOptions http, boolean servesData) {
    if (isLoopback(http.host())) {
      return List.of();
    }
    if (http.access().getCredentialsFile() == null) {
      return List.of(
          format(
              "The HTTP port %s has no access control: anyone who can reach it can %s%s. Set"
                  + " --credentials and --http-tls-cert%s.",
              http.address(),
              servesData ? "read and change all data" : "read the console and the metrics",
              http.adminActions() ? " and remove members" : "",
              http.adminActions() ? ", or at least --admin-actions=false" : ""));
    }
    return http.tls() != null
        ? List.of()
        : List.of(
            format(
                "The HTTP port %s has no TLS: tokens and data cross the network in plain text. Set"
                    + " --http-tls-cert and --http-tls-key.",
                http.address()));
  }

  /** Returns the warning about the peer port, if it needs one. */
  public static List<String> ofPeerPort(RaftOptions raft, GrpcTransportOptions peers) {
    if (isLoopback(ServerOptions.peerBindHost(raft, peers))) {
      return List.of();
    }
    if (peers.getKeyCertOptions() == null) {
      return List.of(
          "The peer port has no TLS: anyone who can reach it can act as a member, without"
              + " credentials. Set --tls-cert, --tls-key and --tls-ca.");
    }
    return peers.isTlsOptional()
        ? List.of(
            "The peer port accepts plain text: anyone who can reach it can act as a member, without"
                + " credentials. Remove --tls-optional once all members use TLS.")
        : List.of();
  }
}
