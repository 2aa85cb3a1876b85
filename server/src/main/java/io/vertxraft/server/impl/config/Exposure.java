package io.vertxraft.server.impl.config;

import static io.vertxraft.impl.net.Hosts.isLoopback;
import static io.vertxraft.impl.text.Text.format;

import java.util.ArrayList;
import java.util.List;

/** Finds the ports that other machines can reach without authentication or encryption. */
public final class Exposure {
  private Exposure() {}

  /** Returns a warning with its remedy for each unprotected port. */
  public static List<String> warnings(ServerOptions options) {
    List<String> warnings = new ArrayList<>();
    HttpOptions http = options.http();
    if (!isLoopback(http.host()) && http.access().getCredentialsFile() == null) {
      warnings.add(
          format(
              "The HTTP port %s has no access control: anyone who can reach it can read and change"
                  + " all data%s. Set --credentials and --http-tls-cert%s.",
              http.address(),
              http.adminActions() ? " and remove members" : "",
              http.adminActions() ? ", or at least --admin-actions=false" : ""));
    } else if (!isLoopback(http.host()) && http.tls() == null) {
      warnings.add(
          format(
              "The HTTP port %s has no TLS: tokens and data cross the network in plain text. Set"
                  + " --http-tls-cert and --http-tls-key.",
              http.address()));
    }
    if (!isLoopback(options.peerBindHost()) && options.peers().getKeyCertOptions() == null) {
      warnings.add(
          "The peer port has no TLS: anyone who can reach it can act as a member, without"
              + " credentials. Set --tls-cert, --tls-key and --tls-ca.");
    } else if (!isLoopback(options.peerBindHost()) && options.peers().isTlsOptional()) {
      warnings.add(
          "The peer port accepts plain text: anyone who can reach it can act as a member, without"
              + " credentials. Remove --tls-optional once all members use TLS.");
    }
    return List.copyOf(warnings);
  }
}
