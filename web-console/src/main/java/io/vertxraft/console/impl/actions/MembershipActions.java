package io.vertxraft.console.impl.actions;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Member;
import io.vertxraft.Membership;
import io.vertxraft.MembershipChange;
import io.vertxraft.MembershipPhase;
import io.vertxraft.MembershipReport;
import io.vertxraft.console.ActionCall;
import io.vertxraft.console.ActionEffect;
import io.vertxraft.console.ActionParameter;
import io.vertxraft.console.ConsoleAction;
import io.vertxraft.impl.quorum.Tally;
import io.vertxraft.impl.text.Words;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/** The actions that change the membership. */
final class MembershipActions {
  private MembershipActions() {}

  static List<ConsoleAction> all() {
    return List.of(new Change(), new Cancel());
  }

  /** Adds, removes, replaces and moves members. */
  private static final class Change implements ToolkitAction {
    @Override
    public String name() {
      return "members";
    }

    @Override
    public String title() {
      return "Change members";
    }

    @Override
    public String description() {
      return "Adds, removes, replaces and moves members of the running group. New members vote once"
          + " they have caught up.";
    }

    @Override
    public String changes() {
      return "members";
    }

    @Override
    public List<ActionParameter> parameters() {
      return List.of(
          text(
              "add",
              "Add",
              "voters to add, as comma-separated id=host:port; a witness is id=host:port/witness"),
          text("learners", "Add learners", "learners to add, as comma-separated id=host:port"),
          text("remove", "Remove", "comma-separated ids of the members to remove"),
          text(
              "move",
              "Move",
              "a member and its new address, as id=host:port; with no other change"),
          new ActionParameter(
              "complete",
              "Remove all others",
              ActionParameter.Type.FLAG,
              false,
              List.of(),
              false,
              "whether to remove all members that are not listed"),
          ActionParameter.number(
              "expectedVersion",
              "Version",
              -1,
              "the membership version that this change expects; -1 for any"),
          ActionParameter.number(
              "silenceLimitMs",
              "Progress timeout (ms)",
              MembershipChange.DEFAULT_SILENCE_LIMIT_MS,
              "milliseconds that a new member may be unreachable or make no progress"
                  + " before the change is aborted"));
    }

    private static ActionParameter text(String name, String title, String description) {
      return new ActionParameter(
          name, title, ActionParameter.Type.TEXT, false, List.of(), "", description);
    }

    private static MembershipChange change(ActionCall call) {
      MembershipChange change =
          new MembershipChange()
              .setComplete(call.parameters().getBoolean("complete"))
              .setExpectedVersion(call.parameters().getLong("expectedVersion"))
              .setSilenceLimitMs(call.parameters().getLong("silenceLimitMs"));
      list(call, "add").forEach(text -> change.add(Member.parse(text)));
      list(call, "learners").forEach(text -> change.addLearner(Member.parse(text)));
      list(call, "remove").forEach(change::remove);
      return change.setMoved(list(call, "move").stream().map(Member::parse).toList());
    }

    private static List<String> list(ActionCall call, String name) {
      return Arrays.stream(call.text(name).split("[,;\\s]+")).filter(id -> !id.isEmpty()).toList();
    }

    @Override
    public Future<ActionEffect> effect(ActionCall call) {
      return plan(call).map(Plan::effect);
    }

    /** The leader refuses the planned call unless the membership still has the planned version. */
    @Override
    public Future<Plan> plan(ActionCall call) {
      ActionEffect nothing = ActionEffect.of(call.view(), "nothing changes", Set.of(), null);
      return Future.succeededFuture()
          .compose(v -> call.node().changeMembership(change(call).setDryRun(true)))
          .map(
              report -> {
                JsonObject planned =
                    call.parameters().copy().put("expectedVersion", report.getVersion());
                return new Plan(
                    effect(nothing, change(call), report),
                    String.valueOf(report.getVersion()),
                    new ActionCall(call.node(), call.view(), call.leaderId(), planned, call.who()));
              })
          .otherwise(cause -> new Plan(nothing.refused(cause.getMessage()), "", call));
    }

    private static ActionEffect effect(
        ActionEffect nothing, MembershipChange change, MembershipReport report) {
      if (!report.isChanged()) {
        return nothing;
      }
      List<MembershipPhase> phases = report.getPhases();
      MembershipPhase now = phases.get(0);
      MembershipPhase after = phases.get(phases.size() - 1);
      String what =
          change.getMoved().isEmpty()
              ? format(
                  "Voters: %d → %d (%s)",
                  now.getVoters().size(),
                  after.getVoters().size(),
                  String.join(", ", after.getVoters()))
              : "New address: " + change.getMoved().get(0);
      return new ActionEffect(
          format("%s. Fault tolerance: %s → %s.", what, tolerance(now), tolerance(after)),
          now.getVoters().size(),
          after.getVoters().size(),
          Tally.majorityOf(now.getVoters().size()),
          Tally.majorityOf(after.getVoters().size()),
          now.isAble() ? now.getMayFail() : -1,
          after.isAble() ? after.getMayFail() : -1,
          null,
          null);
    }

    private static String tolerance(MembershipPhase phase) {
      return phase.isAble() ? String.valueOf(phase.getMayFail()) : "no quorum";
    }

    @Override
    public Future<String> run(ActionCall call) {
      MembershipChange change = change(call);
      return call.node()
          .membership()
          .compose(
              before ->
                  call.node()
                      .changeMembership(change)
                      .map(
                          report ->
                              report.isChanged()
                                  ? told(before, change)
                                  : "nothing changed: " + whyUnchanged(change)));
    }

    /** Describes a completed change, such as "Added n4. Removed n3; it can be shut down." */
    private static String told(Membership before, MembershipChange change) {
      List<String> voters = ids(before.getVoters());
      List<String> learners = ids(before.getLearners());
      List<String> wantedVoters = ids(change.getVoters());
      List<String> wantedLearners = ids(change.getLearners());
      List<String> all = Stream.concat(voters.stream(), learners.stream()).toList();
      List<String> removed =
          all.stream()
              .filter(id -> change.isComplete() || change.getRemoved().contains(id))
              .filter(id -> !wantedVoters.contains(id) && !wantedLearners.contains(id))
              .toList();
      List<String> sentences = new ArrayList<>();
      add(sentences, "Added %s.", wantedVoters.stream().filter(id -> !all.contains(id)));
      add(
          sentences,
          "Added %s as learner.",
          wantedLearners.stream().filter(id -> !all.contains(id)));
      add(sentences, "Promoted %s.", wantedVoters.stream().filter(learners::contains));
      add(sentences, "Demoted %s.", wantedLearners.stream().filter(voters::contains));
      add(
          sentences,
          removed.size() == 1
              ? "Removed %s; it can be shut down."
              : "Removed %s; they can be shut down.",
          removed.stream());
      add(
          sentences,
          "Moved %s. Correct its address in the option members of all nodes.",
          ids(change.getMoved()).stream());
      return sentences.isEmpty() ? "The change is complete." : String.join(" ", sentences);
    }

    private static void add(List<String> sentences, String pattern, Stream<String> members) {
      List<String> ids = members.toList();
      if (!ids.isEmpty()) {
        sentences.add(String.format(Locale.ROOT, pattern, Words.list(ids)));
      }
    }

    private static List<String> ids(List<Member> members) {
      return members.stream().map(Member::getNodeId).toList();
    }

    /** Names the ids that were to be removed, because they may be mistyped. */
    private static String whyUnchanged(MembershipChange change) {
      List<String> absent = new ArrayList<>(change.getRemoved());
      change.getVoters().forEach(member -> absent.remove(member.getNodeId()));
      change.getLearners().forEach(member -> absent.remove(member.getNodeId()));
      return absent.isEmpty()
          ? "the members are already as requested"
          : "the group has no member " + String.join(" or ", absent);
    }
  }

  /** Cancels a pending change. */
  private static final class Cancel implements ToolkitAction {
    @Override
    public String name() {
      return "cancel-members";
    }

    @Override
    public String title() {
      return "Cancel membership change";
    }

    @Override
    public String description() {
      return "Keeps the current membership. Possible until the voters change.";
    }

    @Override
    public String changes() {
      return "members";
    }

    @Override
    public Future<ActionEffect> effect(ActionCall call) {
      ActionEffect effect =
          ActionEffect.of(call.view(), "the membership stays unchanged", Set.of(), null);
      return call.node()
          .membership()
          .map(
              now ->
                  now.isChanging()
                      ? effect
                      : effect.refused("no membership change is in progress"));
    }

    @Override
    public Future<String> run(ActionCall call) {
      return call.node().cancelMembershipChange().map("the membership change was cancelled");
    }
  }
}
