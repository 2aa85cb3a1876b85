package io.vertxraft.cluster.impl.node;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.spi.cluster.NodeInfo;
import io.vertxraft.coordination.CoordinationOptions;
import io.vertxraft.coordination.impl.codec.Bytes;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The deployment of a node with a voter: a hash of the cluster id with each address in its {@code
 * members}. The hashes follow the node's event bus address in its registration, where earlier
 * releases ignore them.
 */
record VoterAddresses(Set<Integer> hashes) {
  /** Returns none for a node without a voter, whose options may name a proxy. */
  static VoterAddresses of(CoordinationOptions options) {
    Set<Integer> hashes = new HashSet<>();
    if (options.getVoterId() != null) {
      String clusterId = options.getRaft().getClusterId();
      options
          .getMembers()
          .forEach(
              each -> hashes.add(List.of(clusterId, each.getHost(), each.getPort()).hashCode()));
    }
    return new VoterAddresses(hashes);
  }

  static VoterAddresses in(Bytes registration) {
    Buffer bytes = registration.toBuffer();
    Set<Integer> hashes = new HashSet<>();
    int at = new NodeInfo().readFromBuffer(0, bytes);
    for (; at + Integer.BYTES <= bytes.length(); at += Integer.BYTES) {
      hashes.add(bytes.getInt(at));
    }
    return new VoterAddresses(hashes);
  }

  void appendTo(Buffer registration) {
    hashes.stream().sorted().forEach(registration::appendInt);
  }

  /** Returns whether some of the other nodes have voters, and none shares an address with this. */
  boolean isApartFrom(List<VoterAddresses> others) {
    return !hashes.isEmpty()
        && others.stream().anyMatch(other -> !other.hashes.isEmpty())
        && others.stream().allMatch(other -> Collections.disjoint(hashes, other.hashes));
  }
}
