package io.vertxraft.console.impl.explain;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftAlarm;
import io.vertxraft.console.ClusterHealth;
import io.vertxraft.console.ClusterView;
import io.vertxraft.console.Explanation;
import io.vertxraft.console.Sentence;
import io.vertxraft.console.Sentence.Severity;
import io.vertxraft.console.impl.text.Conditions;
import io.vertxraft.impl.options.OptionText;
import io.vertxraft.impl.quorum.MemberCondition;
import io.vertxraft.impl.quorum.MemberVerdict;
import io.vertxraft.impl.quorum.QuorumVerdict;
import io.vertxraft.impl.quorum.QuorumVerdict.State;
import io.vertxraft.impl.quorum.Tally;
import io.vertxraft.impl.text.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** Puts the verdict into words: the state, its cause, the effect on writes, and the next step. */
public final class Banner {
  private final ClusterView view;
  private final QuorumVerdict verdict;
  private final Explanation explanation;
  private final State state;

  public Banner(ClusterView view, QuorumVerdict verdict, Explanation explanation) {
    this.view = view;
    this.verdict = verdict;
    this.explanation = explanation;
    // Findings such as a slow disk degrade a group whose quorum is in order.
    State judged =
        explanation.health() == ClusterHealth.DEGRADED ? State.DEGRADED : verdict.state();
    this.state = Explainer.bootstrapAdvice(view).isPresent() ? State.WAITING : judged;
  }

  private Optional<Sentence> worst() {
    return Stream.concat(explanation.disagreements().stream(), explanation.sentences().stream())
        .filter(sentence -> sentence.severity() != Severity.INFO)
        .min(Comparator.comparing(Sentence::severity));
  }

  private boolean isCritical() {
    return worst().filter(sentence -> sentence.severity() == Severity.CRITICAL).isPresent();
  }

  private List<MemberVerdict> missingVoters() {
    return verdict.members().stream()
        .filter(member -> member.voter() && !member.counts())
        .filter(member -> member.condition() != MemberCondition.UNKNOWN)
        .toList();
  }

  private String cause() {
    List<MemberVerdict> missing = missingVoters();
    boolean namesVoters =
        switch (state) {
          case QUORUM_LOST, UNKNOWN, ELECTING -> !missing.isEmpty();
          case DEGRADED -> missing.size() > 1 && !isCritical() && verdict.leader().isPresent();
          default -> false;
        };
    if (namesVoters) {
      return Conditions.summarize(missing, true);
    }
    return worst()
        .or(() -> explanation.sentences().stream().findFirst())
        .map(Sentence::text)
        .orElse(explanation.headline());
  }

  private String effect() {
    String self = view.seenFrom();
    Tally tally = verdict.tally();
    String count =
        format(
            "%d of %s available, %d required",
            tally.up(), Words.count(tally.voters(), "voter", "voters"), tally.required());
    return switch (state) {
      case ELECTING -> "Writes wait until a leader is elected.";
      case QUORUM_LOST -> format("Writes are unavailable: %s.", count);
      case UNKNOWN ->
          format("Writes through %s are unavailable. The others may still have a quorum.", self);
      case REMOVED, WAITING -> "This node serves no reads or writes.";
      case HEALTHY, DEGRADED ->
          switch (verdict.writes()) {
            case AVAILABLE -> accepted() + tolerance();
            case READ_ONLY -> "Writes are rejected: the group is read-only." + tolerance();
            case UNAVAILABLE ->
                tally.isQuorum()
                    ? unavailableAtLeader()
                    : format("Writes wait until a quorum is in sync: %s.", count);
            case UNKNOWN -> format("%s cannot tell whether writes are available.", self);
          };
    };
  }

  /** Describes the writes of a leader that has a quorum, and applies some. */
  private String accepted() {
    List<String> limits = new ArrayList<>();
    verdict
        .backlog()
        .map(work -> format("Writes wait behind %s, and may be rejected.", Words.plain(work)))
        .ifPresent(limits::add);
    if (view.fresh().stream()
        .flatMap(member -> member.status().getAlarms().stream())
        .anyMatch(alarm -> RaftAlarm.STATE_LIMIT.equals(alarm.getCode()))) {
      limits.add(BannerText.NEAR_STATE_LIMIT);
    }
    return limits.isEmpty() ? "Writes are available." : String.join(" ", limits);
  }

  private String unavailableAtLeader() {
    return verdict
        .backlog()
        .map(work -> format("No write succeeds: writes wait behind %s.", Words.plain(work)))
        .orElse("Writes are unavailable until the leader can accept them.");
  }

  private String tolerance() {
    int spare = verdict.faultTolerance().orElse(0);
    String quorum =
        spare > 0 || missingVoters().isEmpty()
            ? format(" Fault tolerance: %d.", spare)
            : " One more failure loses the quorum.";
    return verdict.witnesses() == 0
        ? quorum
        : format("%s Copies of the state: %d.", quorum, verdict.copies().size());
  }

  private String nextStep() {
    return switch (state) {
      case HEALTHY ->
          verdict.writes() == QuorumVerdict.Writes.READ_ONLY ? BannerText.END_READ_ONLY : null;
      case REMOVED -> "Shut it down, and use the console of a current member.";
      case WAITING ->
          Explainer.bootstrapAdvice(view)
              .map(BannerText::sentence)
              .orElse("Add it with 'raftctl members add', run against a member of the group.");
      case ELECTING -> awaitElection();
      case UNKNOWN ->
          compareDirectories()
              .or(this::repairObserver)
              .orElse(format("Check %s and its network, and ask another member.", view.seenFrom()));
      case QUORUM_LOST -> compareDirectories().orElseGet(this::restoreQuorum);
      case DEGRADED -> repair();
    };
  }

  /** A failed member hears no leader, although its network is in order. */
  private Optional<String> repairObserver() {
    return verdict.members().stream()
        .filter(member -> member.nodeId().equals(view.seenFrom()))
        .filter(member -> member.condition() == MemberCondition.FAILED)
        .findFirst()
        .map(this::remedy);
  }

  private String awaitElection() {
    List<String> slow = SlowFindings.slowDisks(view);
    return slow.isEmpty()
        ? BannerText.AWAIT_ELECTION
        : format(
            "Votes wait for the slow storage of %s. Use faster disks, or raise electionTimeoutMs.",
            Words.list(slow));
  }

  /** Without a leader, the observer's own directory may be the wrong one. */
  private Optional<String> compareDirectories() {
    return missingVoters().stream()
        .filter(member -> member.condition() == MemberCondition.OTHER_GROUP)
        .findFirst()
        .map(
            member ->
                format(
                    "Run 'raftctl storage info' on %s and %s to find the wrong directory.",
                    view.seenFrom(), place(member.nodeId())));
  }

  private String restoreQuorum() {
    List<MemberVerdict> absent =
        missingVoters().stream().filter(member -> member.condition().isAbsent()).toList();
    int needed = -verdict.tally().spare();
    if (absent.size() < needed || absent.isEmpty()) {
      return missingVoters().stream()
          .filter(member -> !member.condition().isAbsent())
          .findFirst()
          .map(this::remedy)
          .orElse("Start the other voters, or check the network.");
    }
    List<String> places = absent.stream().map(member -> place(member.nodeId())).toList();
    String some = absent.size() == needed ? "" : format("at least %d of ", needed);
    boolean areDown = absent.stream().allMatch(m -> m.condition() == MemberCondition.DOWN);
    return format(
        "Start %s%s%s.", some, Words.list(places), areDown ? "" : ", or check the network");
  }

  private String repair() {
    Optional<MemberVerdict> blocker = PendingChange.of(verdict).flatMap(PendingChange::blocker);
    if (isCritical()) {
      return "Follow the critical alert.";
    }
    if (missingVoters().isEmpty() && blocker.filter(m -> m.condition().isAbsent()).isPresent()) {
      return format("Start %s, or cancel the membership change.", place(blocker.get().nodeId()));
    }
    return verdict.members().stream()
        .filter(member -> !verdict.isInOrder(member))
        .min(
            Comparator.comparing((MemberVerdict member) -> !member.voter())
                .thenComparing(member -> !member.condition().isAbsent()))
        .map(this::remedy)
        .or(() -> verdict.backlog().map(work -> BannerText.REDUCE_BACKLOG))
        .orElse("See the alerts for details.");
  }

  private String remedy(MemberVerdict member) {
    return Conditions.remedy(member, place(member.nodeId()), verdict.leader().isPresent());
  }

  private String place(String nodeId) {
    return view.member(nodeId)
        .filter(member -> !member.host().isEmpty())
        .map(member -> nodeId + " at " + OptionText.address(member.host(), member.port()))
        .orElse(nodeId);
  }

  public JsonObject toJson() {
    return new BannerText(
            state,
            explanation.health(),
            explanation.headline(),
            isCritical(),
            cause(),
            verdict.writes(),
            effect(),
            nextStep())
        .toJson();
  }

  /** Returns the figures behind the banner. */
  public JsonObject quorum() {
    Tally tally = verdict.tally();
    OptionalInt tolerance = verdict.faultTolerance();
    return new JsonObject()
        .put("voters", tally.voters())
        .put("learners", verdict.learners().size())
        .put("witnesses", verdict.witnesses())
        .put("stateCopies", verdict.leader().isPresent() ? verdict.copies().size() : null)
        .put("votersUp", tally.up())
        .put("required", tally.required())
        .put("joint", verdict.voters().isJoint())
        .put("faultTolerance", tolerance.isPresent() ? tolerance.getAsInt() : null)
        .put("text", members(verdict));
  }

  /** Returns a text such as {@code 3 voters, 1 learner}. */
  static String members(QuorumVerdict verdict) {
    List<List<String>> sets = verdict.voters().sets();
    int learners = verdict.learners().size();
    return (sets.size() > 1 ? sets.get(0).size() + " → " : "")
        + Words.count(sets.get(sets.size() - 1).size(), "voter", "voters")
        + (verdict.witnesses() == 0
            ? ""
            : " (" + Words.count(verdict.witnesses(), "witness", "witnesses") + ")")
        + (learners == 0 ? "" : ", " + Words.count(learners, "learner", "learners"));
  }
}
