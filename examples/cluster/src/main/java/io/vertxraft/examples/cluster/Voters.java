package io.vertxraft.examples.cluster;

import io.vertxraft.Member;
import io.vertxraft.RaftOptions;
import io.vertxraft.coordination.CoordinationOptions;
import java.util.stream.Stream;

/** The configuration of both examples: each application process also hosts a voter. */
final class Voters {
  static final String CLUSTER_ID = "shop";

  /** Shorter than the default of ten seconds, so that a failover is quick to watch. */
  static final long SESSION_TIMEOUT_MS = 5_000;

  private Voters() {}

  static CoordinationOptions options(String id, String members) {
    return new CoordinationOptions()
        .setMembers(Stream.of(members.split(",")).map(Member::parse).toList())
        .setRaft(new RaftOptions().setClusterId(CLUSTER_ID))
        .setVoterId(id)
        .setDirectory(id)
        .setNodeName(id)
        .setSessionTimeoutMs(SESSION_TIMEOUT_MS);
  }
}
