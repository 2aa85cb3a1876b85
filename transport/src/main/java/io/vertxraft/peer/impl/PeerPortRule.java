package io.vertxraft.peer.impl;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.impl.net.Hosts;

/** The rule that a peer port without TLS stays on loopback. */
public final class PeerPortRule {
  private PeerPortRule() {}

  /**
   * Describes the gap of a port without TLS, with the remedy. Resolves no names.
   *
   * @param bindHost null to listen on the node's own host
   * @param ownHost the node's host in the members list
   * @param certs the name of that option in this program
   * @return null on loopback
   */
  public static String gap(String bindHost, String ownHost, String certs) {
    String host = bindHost == null ? ownHost : bindHost;
    return Hosts.isLoopback(host)
        ? null
        : format(
            "The peer port has no TLS, and %s is not a loopback address: anyone who can reach it"
                + " can read and change all data. Run 'raftctl certs', and set %s to its directory.",
            host, certs);
  }

  /** Adds the second remedy to the description of a gap that fails a start. */
  public static String refusal(String gap, String unprotected) {
    return format("%s Or, if the network is trusted, set %s.", gap, unprotected);
  }
}
