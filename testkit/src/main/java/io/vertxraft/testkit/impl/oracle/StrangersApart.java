package io.vertxraft.testkit.impl.oracle;

import io.vertxraft.protocol.AppendEntriesReply;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.VoteReply;

/**
 * Directory Ownership: a node with the directory of another member or group does not lead,
 * vote or accept entries. No other oracle checks such a node.
 */
final class StrangersApart implements Oracle {
  private final OracleContext context;

  StrangersApart(OracleContext context) {
    this.context = context;
  }

  @Override
  public String id() {
    return "R-49";
  }

  @Override
  public void afterStep(NodeProbe stranger) {
    if (stranger.isRunning() && stranger.isLeader() && !stranger.isOfSecondGroup()) {
      throw context.violation(
          id(), "%s leads with a directory that is not its own", stranger.nodeId());
    }
  }

  @Override
  public void sent(NodeProbe stranger, String to, Message message) {
    boolean takesPart =
        (message instanceof VoteReply vote && vote.granted())
            || (message instanceof AppendEntriesReply reply && reply.accepted());
    if (takesPart && !stranger.isOfSecondGroup()) {
      throw context.violation(
          id(),
          "%s participates with a directory that is not its own, and replies to %s: %s",
          stranger.nodeId(),
          to,
          message);
    }
  }
}
