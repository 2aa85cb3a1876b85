package io.vertxraft.console.impl.actions;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Member;
import io.vertxraft.RaftStatus;
import io.vertxraft.console.ActionCall;
import io.vertxraft.console.ActionEffect;
import io.vertxraft.console.ActionParameter;
import io.vertxraft.console.ClusterView;
import io.vertxraft.console.ConsoleAction;
import io.vertxraft.console.MemberReport;
import io.vertxraft.impl.text.Words;
import java.util.List;
import java.util.Set;
import java.util.function.ToIntFunction;

/** The actions for read-only mode, elections, runtime settings, upgrades and the bootstrap. */
final class RuntimeActions {
  static final ActionParameter READ_ONLY =
      new ActionParameter(
          "enabled",
          "Reject writes",
          ActionParameter.Type.FLAG,
          true,
          List.of(),
          null,
          "true turns read-only mode on, and false turns it off");

  private RuntimeActions() {}

  static List<ConsoleAction> all() {
    return List.of(
        new ReadOnly(), new Election(), new Settings(), new FinalizeUpgrade(), new CreateGroup());
  }

  static ActionParameter optionalMember(String name, String title, String description) {
    return new ActionParameter(
        name, title, ActionParameter.Type.MEMBER, false, List.of(), null, description);
  }

  /** Describes the outcome of the bootstrap of a group or a cluster. */
  static String bootstrapped(String subject, boolean isCreated) {
    return "the " + subject + (isCreated ? " was created" : " exists already; nothing was changed");
  }

  /** Switches read-only mode. */
  private static final class ReadOnly implements ToolkitAction {
    @Override
    public String name() {
      return "read-only";
    }

    @Override
    public String title() {
      return "Read-only mode";
    }

    @Override
    public String description() {
      return "Makes all members reject writes, or accept them again. The mode survives restarts.";
    }

    @Override
    public List<ActionParameter> parameters() {
      return List.of(READ_ONLY);
    }

    @Override
    public Future<ActionEffect> effect(ActionCall call) {
      String does =
          isOn(call)
              ? "all members reject writes and keep serving reads"
              : "all members accept writes";
      return Future.succeededFuture(
          RaftActions.needsLeader(call, ActionEffect.of(call.view(), does, Set.of(), null)));
    }

    private static boolean isOn(ActionCall call) {
      return call.parameters().getBoolean("enabled");
    }

    @Override
    public Future<String> run(ActionCall call) {
      return call.node()
          .setReadOnly(isOn(call))
          .map(
              isOn(call)
                  ? "read-only mode is on: writes are rejected"
                  : "read-only mode is off: writes are accepted");
    }
  }

  /** Finalizes an upgrade. */
  private static final class FinalizeUpgrade implements ToolkitAction {
    @Override
    public String name() {
      return "finalize-upgrade";
    }

    @Override
    public String title() {
      return "Finalize upgrade";
    }

    @Override
    public String description() {
      return "Switches the group to the newest format version. Earlier releases can then no longer run.";
    }

    @Override
    public Future<ActionEffect> effect(ActionCall call) {
      int newest = highest(call, RaftStatus::getFormatVersion);
      int effective = highest(call, RaftStatus::getEffectiveFormatVersion);
      String does =
          newest > effective
              ? format(
                  "the group switches from format version %d to %d, which rules out a rollback",
                  effective, newest)
              : "nothing changes, because no upgrade awaits finalization";
      ActionEffect effect = ActionEffect.of(call.view(), does, Set.of(), null);
      List<String> older =
          call.view().fresh().stream()
              .filter(member -> member.status().getWitness() == null)
              .filter(member -> member.status().getFormatVersion() < newest)
              .map(MemberReport::nodeId)
              .toList();
      List<String> silent = silentDataMembers(call.view());
      if (newest <= effective || (older.isEmpty() && silent.isEmpty())) {
        return Future.succeededFuture(RaftActions.needsLeader(call, effect));
      }
      return Future.succeededFuture(
          effect.refused(
              older.isEmpty()
                  ? format("no answer from %s: start all members first", Words.list(silent))
                  : format(
                      "an earlier release runs on %s: upgrade all members first",
                      Words.list(older))));
    }

    /** An initial member that has never reported does not hold the group back. */
    private static List<String> silentDataMembers(ClusterView view) {
      return view.claimant().stream()
          .flatMap(leader -> leader.status().getMembers().stream())
          .filter(member -> !member.isWitness())
          .map(Member::getNodeId)
          .filter(
              id -> view.member(id).filter(m -> m.status() != null && !view.isFresh(m)).isPresent())
          .toList();
    }

    private static int highest(ActionCall call, ToIntFunction<RaftStatus> version) {
      return call.view().fresh().stream()
          .map(MemberReport::status)
          .mapToInt(version)
          .max()
          .orElse(0);
    }

    @Override
    public Future<String> run(ActionCall call) {
      return call.node()
          .finalizeUpgrade()
          .map(version -> "the upgrade is finalized: the group uses format version " + version);
    }
  }

  /** Bootstraps the group. */
  private static final class CreateGroup implements ToolkitAction {
    @Override
    public String name() {
      return "bootstrap";
    }

    @Override
    public String title() {
      return "Bootstrap group";
    }

    @Override
    public String description() {
      return "Creates a new, empty group. All initial members must be running and empty.";
    }

    @Override
    public String changes() {
      return "leader";
    }

    @Override
    public Future<ActionEffect> effect(ActionCall call) {
      boolean exists =
          call.view().fresh().stream().anyMatch(member -> member.status().getLastIndex() > 0);
      String does =
          exists
              ? "no new group is created, because a member has data"
              : "the initial members create a new, empty group, if all of them are empty";
      return Future.succeededFuture(ActionEffect.of(call.view(), does, Set.of(), null));
    }

    @Override
    public Future<String> run(ActionCall call) {
      return call.node().bootstrap().map(isCreated -> bootstrapped("group", isCreated));
    }
  }

  /** Triggers an election. */
  private static final class Election implements ToolkitAction {
    @Override
    public String name() {
      return "election";
    }

    @Override
    public String title() {
      return "Trigger election";
    }

    @Override
    public String description() {
      return "A member starts an election now. A working leader yields first, so leases stay safe.";
    }

    @Override
    public String changes() {
      return "leader";
    }

    @Override
    public List<ActionParameter> parameters() {
      return List.of(
          optionalMember(
              "member",
              "Candidate",
              "the candidate; by default the member that serves this console"));
    }

    private static String candidate(ActionCall call) {
      return call.text("member") == null ? call.node().nodeId() : call.text("member");
    }

    @Override
    public Future<ActionEffect> effect(ActionCall call) {
      String candidate = candidate(call);
      String does =
          candidate.equals(call.leaderId())
              ? "the best candidate takes over from " + candidate
              : candidate + " starts an election";
      ActionEffect effect =
          ActionEffect.of(call.view(), does, Set.of(), "writes wait until a leader is elected");
      // A working leader yields by a transfer.
      if (call.leaderId() != null && call.view().claimant().isPresent()) {
        return Future.succeededFuture(
            RaftActions.ofTransfer(
                call, candidate.equals(call.leaderId()) ? null : candidate, effect));
      }
      boolean canCampaign =
          call.view().voters().contains(candidate) && RaftActions.answers(call, candidate);
      return Future.succeededFuture(
          canCampaign
              ? effect
              : effect.refused(candidate + " is not a voter that answers: choose another member"));
    }

    @Override
    public Future<String> run(ActionCall call) {
      String candidate = candidate(call);
      return call.node()
          .admin(candidate)
          .triggerElection()
          .compose(
              elected ->
                  call.node()
                      .memberStatus(candidate)
                      .map(Election::told)
                      .otherwise("a leader was elected"));
    }

    private static String told(RaftStatus status) {
      return status.getLeaderId() == null
          ? "a leader was elected"
          : format("%s leads term %d", status.getLeaderId(), status.getTerm());
    }
  }

  /** Changes settings of one member or of all. */
  private static final class Settings implements ReportingAction {
    @Override
    public String name() {
      return "settings";
    }

    @Override
    public String title() {
      return "Change settings";
    }

    @Override
    public String description() {
      return "Changes the election timeout or snapshot settings of running members, until they restart.";
    }

    @Override
    public List<ActionParameter> parameters() {
      return List.of(
          new ActionParameter(
              "set",
              "Settings",
              ActionParameter.Type.TEXT,
              true,
              List.of(),
              null,
              "comma-separated name=value, such as electionTimeoutMs=2000, snapshots.intervalMs=600000"),
          optionalMember("member", "Member", "the only member to change; by default all"));
    }

    private static List<String> members(ActionCall call) {
      return call.text("member") == null
          ? call.view().members().stream().map(MemberReport::nodeId).toList()
          : List.of(call.text("member"));
    }

    @Override
    public Future<ActionEffect> effect(ActionCall call) {
      ActionEffect effect =
          ActionEffect.of(
              call.view(),
              format(
                  "%s on %s until restart",
                  Words.plain(call.text("set")), Words.list(members(call))),
              Set.of(),
              null);
      return Future.succeededFuture()
          .compose(
              v ->
                  MemberSettings.check(
                      call.node(), members(call), MemberSettings.parse(call.text("set"))))
          .map(effect)
          .otherwise(cause -> effect.refused(cause.getMessage()));
    }

    @Override
    public Future<Report> report(ActionCall call) {
      List<String> members = members(call);
      JsonObject changed = new JsonObject();
      members.forEach(id -> changed.put(id, JsonObject.of("changed", true)));
      String text =
          format(
              "set %s on %s; put it into the configuration to keep it after a restart",
              Words.plain(call.text("set")), Words.list(members));
      return MemberSettings.change(call.node(), members, MemberSettings.parse(call.text("set")))
          .map(new Report(text, JsonObject.of("members", changed)));
    }
  }
}
