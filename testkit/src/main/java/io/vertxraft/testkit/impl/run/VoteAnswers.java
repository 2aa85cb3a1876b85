package io.vertxraft.testkit.impl.run;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.consensus.Effects;
import io.vertxraft.consensus.Effects.Outbound;
import io.vertxraft.consensus.Probe;
import io.vertxraft.consensus.RaftCore;
import io.vertxraft.protocol.RaftMessage;
import io.vertxraft.protocol.VoteReply;
import io.vertxraft.protocol.VoteRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Checks Repeatable Vote for one life of one member: a voter grants a repeated request from the
 * candidate that it voted for, because the first reply may be lost. The check runs at the voter,
 * because a reply does not identify its request.
 */
final class VoteAnswers implements Probe {
  private final Consumer<String> broken;
  private final List<Outbound> due = new ArrayList<>();

  /**
   * Creates the check.
   *
   * @param broken receives the description of a violation
   */
  VoteAnswers(Consumer<String> broken) {
    this.broken = broken;
  }

  /** A voter that knows the term's leader may ignore candidates. */
  @Override
  public void stepped(Step step, String from, RaftMessage message, RaftCore core) {
    if (message instanceof VoteRequest request
        && core.term() == request.term()
        && from.equals(core.votedFor())
        && core.leaderId() == null
        && !core.eligibility().isDamaged()
        && isUpToDate(request, core)) {
      due.add(new Outbound(from, new VoteReply(request.term(), true)));
    }
  }

  private static boolean isUpToDate(VoteRequest request, RaftCore core) {
    long lastTerm = core.log().lastTerm();
    boolean covers =
        request.lastLogTerm() > lastTerm
            || (request.lastLogTerm() == lastTerm
                && request.lastLogIndex() >= core.log().lastIndex());
    // After a restart, it may have learned that its log was longer, or lacks committed entries.
    return covers
        && core.histories().awaited().isEmpty()
        && core.handshake().isCoveredBy(request.lastLogTerm(), request.lastLogIndex());
  }

  @Override
  public void turnEnded(RaftCore core, Effects effects) {
    if (due.isEmpty()) {
      return;
    }
    for (Outbound answer : due) {
      if (effects.persist() == null || !effects.persist().messages().contains(answer)) {
        broken.accept(
            format(
                "%s voted for %s but did not grant the repeated request: no %s",
                core.nodeId(), answer.to(), answer.message()));
      }
    }
    due.clear();
  }
}
