package io.vertxraft.peer.impl;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.impl.options.OwnHost;
import io.vertxraft.spi.PeerAddress;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Explains to both ends why a process is ignored, and how to admit it.
 *
 * @param nodeId the id that the process uses
 * @param advertised the address at which it claims to listen; null if it has named none
 * @param expected the addresses that the other end has for the id
 * @param isHost whether the nodes are hosts
 */
record AddressMismatch(
    String nodeId, PeerAddress advertised, List<PeerAddress> expected, boolean isHost) {
  /** Returns the text for the ignored process. */
  String ignoredBy(String peerId) {
    return format("'%s' ignores this process, because %s", peerId, causeAndRemedy());
  }

  /** Returns the text for the node that ignores the process. */
  String callsFrom(String sourceHost) {
    return format(
        "a process that calls from %s as '%s' is ignored, because %s",
        sourceHost, nodeId, causeAndRemedy());
  }

  private String causeAndRemedy() {
    return format(
        "%s. %s. If it belongs to a copy or to another deployment, stop it and correct all addresses"
            + " in its options",
        cause(), remedy());
  }

  private String cause() {
    return expected.isEmpty()
        ? format("no address of '%s' is confirmed", nodeId)
        : format(
            "it does not answer at the address of '%s', %s",
            nodeId, expected.stream().map(Handshake::text).collect(Collectors.joining(" or ")));
  }

  private String remedy() {
    if (advertised != null && expected.contains(advertised)) {
      return "Check that this address leads to it, in DNS and through firewalls and proxies";
    }
    String option = isHost ? "nodes" : "members";
    return format(
        "If '%1$s' has moved, run `raftctl %3$s move %1$s %2$s` against another node, or change its"
            + " address in the option %3$s of its peers",
        nodeId, isReachable() ? Handshake.text(advertised) : "HOST:PORT", option);
  }

  /** Among remote peers, an address such as 0.0.0.0 says only where the process listens. */
  private boolean isReachable() {
    return advertised != null
        && (!OwnHost.isLocal(advertised.host())
            || expected.stream().allMatch(address -> OwnHost.isLocal(address.host())));
  }
}
