package io.vertxraft.testkit.impl.oracle;

import io.vertxraft.protocol.HardState;
import io.vertxraft.protocol.Message;
import io.vertxraft.protocol.VoteReply;
import io.vertxraft.protocol.VoteRequest;
import java.util.HashMap;
import java.util.Map;

/**
 * One Vote per Term (I2): a node votes once per term, across restarts, as long as it has the same
 * disk. Both its messages and its durable state count.
 */
public final class OneVotePerTerm implements Oracle {
  private final OracleContext context;
  private final Map<Ballot, String> votes = new HashMap<>();

  /** The latest vote of each voter and term, regardless of the disk. */
  private final Map<Ballot, String> newest = new HashMap<>();

  private final PerNode<Seen> seen = new PerNode<>(Seen::new);

  /** Creates the oracle for a run. */
  public OneVotePerTerm(OracleContext context) {
    this.context = context;
  }

  /** Returns the candidate that a member observably voted for in a term, or null. */
  String of(String voter, long term) {
    return newest.get(new Ballot(voter, 0, term));
  }

  private static final class Seen {
    private HardState state;
  }

  private record Ballot(String voter, int disks, long term) {}

  @Override
  public String id() {
    return "I2";
  }

  @Override
  public void afterStep(NodeProbe node) {
    HardState state = node.disk().hardState();
    Seen last = seen.of(node);
    if (state.votedFor() != null && state != last.state) {
      last.state = state;
      count(node, state.term(), state.votedFor(), "its disk");
    }
  }

  @Override
  public void sent(NodeProbe from, String to, Message message) {
    if (message instanceof VoteReply reply && reply.granted()) {
      count(from, reply.term(), to, "a granted vote");
    } else if (message instanceof VoteRequest request) {
      count(from, request.term(), from.nodeId(), "its own candidacy");
    }
  }

  private void count(NodeProbe node, long term, String candidate, String evidence) {
    String voter = node.nodeId();
    newest.put(new Ballot(voter, 0, term), candidate);
    String first = votes.putIfAbsent(new Ballot(voter, node.disks(), term), candidate);
    if (first != null && !first.equals(candidate)) {
      throw context.violation(
          id(),
          "%s voted twice in term %d: for %s and, by %s, for %s",
          voter,
          term,
          first,
          evidence,
          candidate);
    }
  }
}
