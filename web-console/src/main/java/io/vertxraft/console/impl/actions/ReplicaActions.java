package io.vertxraft.console.impl.actions;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftStatus;
import io.vertxraft.ReplicaResult;
import io.vertxraft.ReplicaVerdict;
import io.vertxraft.console.ActionCall;
import io.vertxraft.console.ActionEffect;
import io.vertxraft.console.ActionParameter;
import io.vertxraft.console.ConsoleAction;
import io.vertxraft.console.MemberReport;
import io.vertxraft.impl.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The actions that compare and repair replicas. */
final class ReplicaActions {
  private ReplicaActions() {}

  static List<ConsoleAction> all() {
    return List.of(new Check(), new Repair());
  }

  /** Runs a replica check now. */
  private static final class Check implements ReportingAction {
    @Override
    public String name() {
      return "check-replicas";
    }

    @Override
    public String title() {
      return "Check replicas";
    }

    @Override
    public String description() {
      return "All members compare checksums of their replies and states at one log index.";
    }

    @Override
    public Future<ActionEffect> effect(ActionCall call) {
      ActionEffect effect =
          ActionEffect.of(
              call.view(),
              "the members compare their checksums",
              Set.of(),
              "a member that differs raises an alarm and may isolate itself");
      return Future.succeededFuture(RaftActions.needsLeader(call, effect));
    }

    @Override
    public Future<Report> report(ActionCall call) {
      return call.node().checkReplicas().map(Check::reportOf);
    }

    private static Report reportOf(List<ReplicaResult> results) {
      long index = results.get(0).getChecksum().getIndex();
      List<String> parts = new ArrayList<>();
      describe(results, ReplicaVerdict.DIVERGED, "different from the majority: ", parts);
      describe(results, ReplicaVerdict.DISPUTED, "different, without a majority: ", parts);
      describe(results, ReplicaVerdict.AGREES, "equal: ", parts);
      describe(results, ReplicaVerdict.UNVERIFIED, "not verified: ", parts);
      JsonArray replicas = new JsonArray();
      results.forEach(result -> replicas.add(result.toJson()));
      return new Report(
          format("replica check at log index %d; %s", index, String.join("; ", parts)),
          new JsonObject().put("index", index).put("replicas", replicas));
    }

    private static void describe(
        List<ReplicaResult> results, ReplicaVerdict verdict, String label, List<String> parts) {
      List<String> ids =
          results.stream()
              .filter(result -> result.getVerdict() == verdict)
              .map(result -> result.getChecksum().getNodeId())
              .toList();
      if (!ids.isEmpty()) {
        parts.add(label + Words.list(ids));
      }
    }
  }

  /** Replaces the state of the serving member. */
  private static final class Repair implements ToolkitAction {
    @Override
    public String name() {
      return "repair-replica";
    }

    @Override
    public String title() {
      return "Repair replica";
    }

    @Override
    public String description() {
      return "Replaces the state of the member that serves this console with a new snapshot of another member.";
    }

    @Override
    public String changes() {
      return "snapshot";
    }

    @Override
    public List<ActionParameter> parameters() {
      return List.of(
          RuntimeActions.optionalMember(
              "member",
              "Replace the state of",
              "the member that serves this console; required unless a check has found it different"),
          RuntimeActions.optionalMember(
              "from",
              "With the state of",
              "the member whose state is correct; by default one that agrees with the majority"));
    }

    @Override
    public Future<ActionEffect> effect(ActionCall call) {
      String self = call.node().nodeId();
      String from = call.text("from");
      ActionEffect effect =
          ActionEffect.of(
              call.view(),
              format(
                  "the state and the snapshots of %s are replaced with the state of %s",
                  self, from == null ? "a member that agrees with the majority" : from),
              Set.of(),
              self + " rejects reads and does not lead meanwhile");
      return call.node()
          .status()
          .map(
              own -> {
                String refusal = refusal(call, own);
                return refusal == null ? effect : effect.refused(refusal);
              });
    }

    /** A request at the wrong console must not overwrite a healthy member. */
    private static String refusal(ActionCall call, RaftStatus own) {
      String self = call.node().nodeId();
      String member = call.text("member");
      if (member != null && !member.equals(self)) {
        return format(
            "this is the console of %s, and a console repairs only its own member: use the console of %s",
            self, member);
      }
      String from = call.text("from");
      if (self.equals(from)) {
        return format(
            "%s cannot be repaired from itself: use the console of the member whose state is wrong",
            self);
      }
      if (from != null && !RaftActions.answers(call, from)) {
        return from + " does not answer: start it, or choose another source";
      }
      if (member != null || differs(own)) {
        return null;
      }
      List<String> different =
          call.view().fresh().stream()
              .filter(other -> !other.nodeId().equals(self) && differs(other.status()))
              .map(MemberReport::nodeId)
              .toList();
      return format(
          "this is the console of %s, which no check has found different: %s, or name %1$s as the member"
              + " to replace its state anyway (raftctl: --member %1$s)",
          self,
          different.isEmpty()
              ? "run a replica check"
              : "use the console of " + Words.list(different));
    }

    private static boolean differs(RaftStatus status) {
      return status.getReplicaVerdict() == ReplicaVerdict.DIVERGED
          || status.getReplicaVerdict() == ReplicaVerdict.DISPUTED;
    }

    @Override
    public Future<String> run(ActionCall call) {
      String from = call.text("from");
      Future<String> repaired =
          from == null ? call.node().repairReplica() : call.node().repairReplica(from);
      return repaired.map(
          source ->
              format(
                  "the state of %s was replaced with a snapshot of %s",
                  call.node().nodeId(), source));
    }
  }
}
