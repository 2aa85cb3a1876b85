package io.vertxraft.console.impl.actions;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftStatus;
import io.vertxraft.SnapshotOutcome;
import io.vertxraft.SnapshotResult;
import io.vertxraft.console.ActionCall;
import io.vertxraft.console.ActionEffect;
import io.vertxraft.console.ActionParameter;
import io.vertxraft.console.ConsoleAction;
import io.vertxraft.console.FollowerReport;
import io.vertxraft.console.MemberReport;
import io.vertxraft.console.impl.explain.StuckEntries;
import io.vertxraft.impl.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;

/** The built-in actions. */
public final class RaftActions {
  private static final String PAUSE = "about one election timeout without writes";

  private RaftActions() {}

  public static List<ConsoleAction> all() {
    List<ConsoleAction> all =
        new ArrayList<>(
            List.of(new TransferTo(), new StepDown(), new SnapshotNow(), new SkipEntry()));
    all.addAll(MembershipActions.all());
    all.addAll(ReplicaActions.all());
    return all;
  }

  /**
   * Returns the actions that an application's action of the same name replaces, because it may have
   * used the name first.
   */
  public static List<ConsoleAction> replaceable() {
    return RuntimeActions.all();
  }

  /** Refuses the action while no leader is known. */
  static ActionEffect needsLeader(ActionCall call, ActionEffect effect) {
    return call.leaderId() == null
        ? effect.refused("no leader is known; one must be elected first")
        : effect;
  }

  /**
   * Refuses an action that transfers the leadership, if that transfer would fail.
   *
   * @param target the new leader, or null for the best candidate
   */
  static ActionEffect ofTransfer(ActionCall call, String target, ActionEffect effect) {
    if (call.leaderId() == null) {
      return needsLeader(call, effect);
    }
    if (call.view().claimant().filter(m -> m.nodeId().equals(call.leaderId())).isEmpty()) {
      return effect.refused(
          format(
              "the leader %s has not reported whether %s is in sync; try again",
              call.leaderId(), target == null ? "another member" : target));
    }
    List<String> obstacles =
        call.view().followers().stream()
            .filter(follower -> target == null || follower.nodeId().equals(target))
            .map(follower -> obstacle(call, follower))
            .toList();
    if (obstacles.stream().anyMatch(Objects::isNull)) {
      return effect;
    }
    return effect.refused(
        obstacles.isEmpty()
            ? format("%s has no follower%s", call.leaderId(), target == null ? "" : " " + target)
            : String.join("; ", obstacles));
  }

  /** Besides the leader's own objection, a follower that lags would make the transfer time out. */
  private static String obstacle(ActionCall call, FollowerReport follower) {
    String id = follower.nodeId();
    if (call.view().isolated().contains(id)) {
      return id + " is isolated and cannot lead: repair it first";
    }
    if (follower.status().getTransferObstacle() != null) {
      return follower.status().getTransferObstacle() + ", so it cannot take over";
    }
    return follower.isInStep()
        ? null
        : format(
            "%s is not in sync (%s), so it could not take over in time",
            id, follower.state().name().toLowerCase(Locale.ROOT).replace('_', ' '));
  }

  /** Returns whether a member's report is current. */
  static boolean answers(ActionCall call, String nodeId) {
    return call.view().member(nodeId).filter(call.view()::isFresh).isPresent();
  }

  private static boolean leads(ActionCall call) {
    return call.node().nodeId().equals(call.leaderId());
  }

  private static Future<String> whoLeads(RaftNode node, String text) {
    return node.status()
        .map(RaftStatus::getTerm)
        .map(term -> format("%s, in term %d or later", text, term));
  }

  /** Transfers leadership to a named member. */
  private static final class TransferTo implements ToolkitAction {
    @Override
    public String name() {
      return "transfer";
    }

    @Override
    public String title() {
      return "Transfer leadership";
    }

    @Override
    public String description() {
      return "Transfers leadership to another member. Commands wait during the transfer; none"
          + " is lost.";
    }

    @Override
    public String changes() {
      return "leader";
    }

    @Override
    public List<ActionParameter> parameters() {
      return List.of(
          ActionParameter.member("target", "To", "the new leader, which must be in sync"));
    }

    @Override
    public Future<ActionEffect> effect(ActionCall call) {
      String target = call.text("target");
      String from = call.leaderId() == null ? "nobody" : call.leaderId();
      ActionEffect effect =
          ActionEffect.of(
              call.view(), format("%s takes over from %s", target, from), Set.of(), PAUSE);
      if (target.equals(call.leaderId())) {
        return Future.succeededFuture(effect.refused(target + " is already the leader"));
      }
      return Future.succeededFuture(ofTransfer(call, target, effect));
    }

    @Override
    public Future<String> run(ActionCall call) {
      String target = call.text("target");
      Future<Void> transferred =
          leads(call)
              ? call.node().transferLeadership(target)
              : call.node().admin(call.leaderId()).transferLeadership(target);
      return transferred.compose(v -> whoLeads(call.node(), target + " leads"));
    }
  }

  /** Transfers leadership to the best candidate. */
  private static final class StepDown implements ToolkitAction {
    @Override
    public String name() {
      return "step-down";
    }

    @Override
    public String title() {
      return "Step down";
    }

    @Override
    public String description() {
      return "Transfers leadership to the member with the highest priority, then the most"
          + " up-to-date log.";
    }

    @Override
    public String changes() {
      return "leader";
    }

    @Override
    public Future<ActionEffect> effect(ActionCall call) {
      String from = call.leaderId() == null ? "nobody" : call.leaderId();
      ActionEffect effect =
          ActionEffect.of(
              call.view(), "the best candidate takes over from " + from, Set.of(), PAUSE);
      return Future.succeededFuture(ofTransfer(call, null, effect));
    }

    @Override
    public Future<String> run(ActionCall call) {
      Future<Void> transferred =
          leads(call)
              ? call.node().transferLeadership()
              : call.node().admin(call.leaderId()).transferLeadership();
      return transferred.compose(v -> whoLeads(call.node(), "another member leads"));
    }
  }

  /** Skips an entry that the state machines cannot apply. */
  private static final class SkipEntry implements ToolkitAction {
    @Override
    public String name() {
      return "skip-entry";
    }

    @Override
    public String title() {
      return "Skip a command";
    }

    @Override
    public String description() {
      return "All members skip a command that no state machine can apply. The command never"
          + " takes effect.";
    }

    @Override
    public String changes() {
      return "other";
    }

    @Override
    public List<ActionParameter> parameters() {
      return List.of(
          place("index", "Log index", "the log index reported in the finding"),
          place("term", "Term", "the term reported in the finding"));
    }

    private static ActionParameter place(String name, String title, String description) {
      return new ActionParameter(
          name, title, ActionParameter.Type.NUMBER, true, List.of(), null, description);
    }

    @Override
    public Future<ActionEffect> effect(ActionCall call) {
      ActionEffect effect =
          ActionEffect.of(
              call.view(),
              format(
                  "no member applies the command at log index %d",
                  call.parameters().getLong("index")),
              Set.of(),
              "failed members must be restarted");
      String why = whyNot(call);
      return Future.succeededFuture(why == null ? effect : effect.refused(why));
    }

    /** Catches a wrong index or term early. The leader makes the final decision. */
    private static String whyNot(ActionCall call) {
      long index = call.parameters().getLong("index");
      var place = new StuckEntries.Place(index, call.parameters().getLong("term"));
      List<MemberReport> stuck =
          call.view().members().stream().filter(StuckEntries::isStuck).toList();
      if (stuck.stream().noneMatch(m -> StuckEntries.Place.of(m.status()).equals(place))) {
        return stuck.isEmpty()
            ? "no member's state machine has failed at a command"
            : format(
                "%s failed at log index %d of term %d, and no member at %d of term %d",
                stuck.get(0).nodeId(),
                stuck.get(0).status().getStuckIndex(),
                stuck.get(0).status().getStuckTerm(),
                index,
                place.term());
      }
      return call.view().fresh().stream()
          .filter(member -> member.status().getAppliedIndex() >= index)
          .findFirst()
          .map(
              member ->
                  format(
                      "%s has applied it, so skipping it would make the replicas"
                          + " diverge: fix the failed state machines",
                      member.nodeId()))
          .orElse(null);
    }

    @Override
    public Future<String> run(ActionCall call) {
      long index = call.parameters().getLong("index");
      List<String> stuck =
          call.view().members().stream()
              .filter(StuckEntries::isStuck)
              .map(MemberReport::nodeId)
              .toList();
      return call.node()
          .skipEntry(index, call.parameters().getLong("term"))
          .map(
              format(
                  "no member applies the command at log index %d; restart %s, one at a time",
                  index, Words.list(stuck)));
    }
  }

  /** Takes a snapshot of the serving member. */
  private static final class SnapshotNow implements ToolkitAction {
    @Override
    public String name() {
      return "snapshot";
    }

    @Override
    public String title() {
      return "Snapshot now";
    }

    @Override
    public String description() {
      return "The member that serves this console takes a snapshot and compacts its log.";
    }

    @Override
    public String changes() {
      return "snapshot";
    }

    @Override
    public Future<ActionEffect> effect(ActionCall call) {
      return Future.succeededFuture(
          ActionEffect.of(
              call.view(),
              call.view().seenFrom() + " saves a snapshot and compacts its log",
              Set.of(),
              "its disk is busy meanwhile"));
    }

    @Override
    public Future<String> run(ActionCall call) {
      return call.node().snapshot().map(result -> told(call.view().seenFrom(), result));
    }

    private static String told(String nodeId, SnapshotResult result) {
      if (result.getOutcome() == SnapshotOutcome.SKIPPED_NO_ROOM) {
        throw new Rejected(
            Rejected.Reason.STORAGE_FULL,
            nodeId + " took no snapshot: " + result.getDetail(),
            null);
      }
      return result.getOutcome() == SnapshotOutcome.TAKEN
          ? format(
              "%s has a snapshot up to index %d, %s, after %s",
              nodeId,
              result.getLastIndex(),
              Words.bytes(result.getBytes()),
              Words.duration(result.getDurationMs()))
          : format("%s took no snapshot: %s", nodeId, result.getDetail());
    }
  }
}
