package io.vertxraft.tools.verification.explore;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.consensus.RaftCore;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.Origin;

/**
 * The property that no healthy member is reported as foreign. No node of a search has a wrong
 * directory, so only the loser of two competing bootstraps may reject a peer.
 */
final class ForeignRules {
  /** Reports that a node takes a healthy member for a foreign one. */
  static final class FalseReport extends RuntimeException {
    private static final long serialVersionUID = 1L;

    FalseReport(String peer, String verdict) {
      super(format("healthy member reported as foreign: %s is said to have %s", peer, verdict));
    }
  }

  private ForeignRules() {}

  /** Checks a node that drops a message: it must hold the first entry of another bootstrap. */
  static void requireRival(RaftCore core, NodeDisk disk, String from, Origin sender) {
    MembershipEntry first = core.log().memberships().at(disk.start() + 1);
    if (!first.isKnown() || first.groupId() == sender.groupId()) {
      throw new FalseReport(from, "data of another group");
    }
  }

  /** Checks that a node has found no peer whose log contradicts its commit mark. */
  static void requireOneHistory(RaftCore core) {
    for (String peer : core.histories().conflicts().keySet()) {
      throw new FalseReport(peer, "the entries of another history");
    }
  }
}
