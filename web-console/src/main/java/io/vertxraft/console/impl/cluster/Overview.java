package io.vertxraft.console.impl.cluster;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.FollowerStatus;
import io.vertxraft.LatencyStatus;
import io.vertxraft.NodeState;
import io.vertxraft.ProcessStatus;
import io.vertxraft.RaftRole;
import io.vertxraft.RaftStage;
import io.vertxraft.RaftStatus;
import io.vertxraft.StageStatus;
import io.vertxraft.console.ClusterView;
import io.vertxraft.console.Explanation;
import io.vertxraft.console.FollowerReport;
import io.vertxraft.console.MemberReport;
import io.vertxraft.console.Sentence;
import io.vertxraft.console.impl.explain.ResourceUse;
import io.vertxraft.console.impl.text.AdvertisedWarnings;
import io.vertxraft.console.impl.text.Conditions;
import io.vertxraft.impl.options.OptionText;
import io.vertxraft.impl.quorum.MemberVerdict;
import io.vertxraft.impl.quorum.QuorumVerdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The data of the console's first screen: key figures, the node table, alerts and warnings. */
record Overview(ClusterView view, QuorumVerdict verdict, Explanation explanation) {
  private static final List<String> SEVERITIES = List.of("CRITICAL", "WARNING", "OK");

  /** Returns the key figures. Commands are timed by the member that received them. */
  JsonObject summary(Double writesPerSecond) {
    List<LatencyStatus> commits =
        view.fresh().stream().flatMap(m -> latency(m.status(), RaftStage.NODE).stream()).toList();
    Optional<Long> maxLag =
        verdict.members().stream().flatMap(m -> lag(m).stream()).max(Long::compare);
    return new JsonObject()
        .put("leaderId", explanation.leaderId())
        .put("term", view.fresh().stream().mapToLong(m -> m.status().getTerm()).max().orElse(0))
        .put("writesPerSecond", writesPerSecond)
        .put(
            "commitP50Ms",
            commits.stream()
                .max(Comparator.comparingLong(LatencyStatus::getCount))
                .map(busiest -> busiest.getP50Micros() / 1_000.0)
                .orElse(null))
        .put("commitP99Ms", commits.stream().map(Overview::p99Ms).max(Double::compare).orElse(null))
        .put("maxLagEntries", maxLag.orElse(null))
        .put("readOnly", verdict.isReadOnly())
        .put("finalizationPending", isFinalizationPending());
  }

  /** A member that lags has not applied the switch yet, so the highest version counts. */
  private boolean isFinalizationPending() {
    List<RaftStatus> statuses = view.fresh().stream().map(m -> m.status()).toList();
    int effective =
        statuses.stream().mapToInt(RaftStatus::getEffectiveFormatVersion).max().orElse(0);
    return statuses.stream()
        .anyMatch(
            status -> status.isFinalizationPending() && status.getFormatVersion() > effective);
  }

  static Optional<LatencyStatus> latency(RaftStatus status, RaftStage wanted) {
    return status.getStages().stream()
        .filter(stage -> stage.getStage() == wanted)
        .map(StageStatus::getLatency)
        .filter(Objects::nonNull)
        .findFirst();
  }

  static double p99Ms(LatencyStatus latency) {
    return latency.getP99Micros() / 1_000.0;
  }

  private Optional<FollowerReport> follower(MemberVerdict member) {
    return view.followers().stream()
        .filter(follower -> verdict.leader().isPresent() && !member.condition().isAbsent())
        .filter(follower -> follower.nodeId().equals(member.nodeId()))
        .findFirst();
  }

  Optional<Long> lag(MemberVerdict member) {
    return follower(member).filter(FollowerReport::isLagKnown).map(FollowerReport::lagEntries);
  }

  Optional<Double> roundTripMs(MemberVerdict member) {
    return follower(member)
        .map(FollowerReport::status)
        .map(FollowerStatus::getRoundTripMs)
        .filter(ms -> ms >= 0);
  }

  /** Returns a member's report if it is current. */
  Optional<RaftStatus> current(MemberVerdict member) {
    return view.member(member.nodeId())
        .filter(report -> view.isFresh(report) && report.error() == null)
        .map(MemberReport::status);
  }

  /**
   * Returns the node table, problems first.
   *
   * @param consoles configured console URLs, which take precedence over advertised ones
   */
  JsonArray nodes(Map<String, String> consoles) {
    List<JsonObject> rows = new ArrayList<>();
    for (MemberReport report : view.members()) {
      verdict.member(report.nodeId()).ifPresent(member -> rows.add(row(report, member, consoles)));
    }
    rows.sort(Comparator.comparing(row -> SEVERITIES.indexOf(row.getString("severity"))));
    return new JsonArray(rows);
  }

  private JsonObject row(MemberReport report, MemberVerdict member, Map<String, String> consoles) {
    Optional<RaftStatus> last = Optional.ofNullable(report.status());
    Optional<RaftStatus> status = current(member);
    ProcessStatus process = status.map(RaftStatus::getProcess).orElseGet(ProcessStatus::new);
    boolean hasDowntime = member.condition().isAbsent() && member.silenceMs() >= 0;
    // The URL becomes a link, so other schemes, such as javascript, are dropped.
    String advertised =
        last.map(s -> s.getAttributes().get(RaftStatus.CONSOLE_URL))
            .filter(url -> url.startsWith("http://") || url.startsWith("https://"))
            .orElse(null);
    return new JsonObject()
        .put("nodeId", member.nodeId())
        .put(
            "address",
            report.host().isEmpty() ? null : OptionText.address(report.host(), report.port()))
        .put("consoleUrl", consoles.getOrDefault(member.nodeId(), advertised))
        .put("condition", member.condition().name())
        .put("conditionText", Conditions.label(member))
        .put("severity", severity(member))
        .put("detail", member.detail())
        .put("downMs", hasDowntime ? member.silenceMs() : null)
        .put("role", role(member))
        .put("voter", member.voter())
        .put("witness", verdict.isWitness(member.nodeId()))
        .put("counts", member.counts())
        .put(
            "safeToStop",
            verdict.without(List.of(member.nodeId())).safety() == QuorumVerdict.Safety.SAFE)
        .put("lagEntries", lag(member).orElse(null))
        .put("roundTripMs", roundTripMs(member).orElse(null))
        .put(
            "syncP99Ms",
            status.flatMap(s -> latency(s, RaftStage.LOG)).map(Overview::p99Ms).orElse(null))
        .put("cpuPercent", process.getCpuPercent() < 0 ? null : process.getCpuPercent())
        .put("version", last.map(s -> s.getProcess().getVersion()).orElse(null))
        .put("startTimeMs", process.getStartTimeMs() < 0 ? null : process.getStartTimeMs())
        .put("heap", ResourceUse.heap(process).map(ResourceUse::toJson).orElse(null))
        .put("disk", ResourceUse.disk(process).map(ResourceUse::toJson).orElse(null))
        .put("descriptors", ResourceUse.descriptors(process).map(ResourceUse::toJson).orElse(null));
  }

  private static String severity(MemberVerdict member) {
    return switch (member.condition()) {
      case UP -> "OK";
      case RECOVERING, CATCHING_UP, BEHIND, STARTING, STOPPING, WAITING, REMOVED, UNKNOWN ->
          "WARNING";
      case DISK_FULL,
          WITNESS_FULL,
          DATA_LOST,
          FAILED,
          DOWN,
          UNREACHABLE,
          NEVER_CONNECTED,
          OTHER_GROUP ->
          "CRITICAL";
    };
  }

  /** Returns the role of a running member, or null. A deposed leader has none. */
  String role(MemberVerdict member) {
    return current(member)
        .filter(status -> status.getState() == NodeState.RUNNING)
        .filter(s -> s.getRole() != RaftRole.LEADER || s.getNodeId().equals(explanation.leaderId()))
        .map(s -> member.voter() || s.getRole() == RaftRole.LEADER ? s.getRole().name() : "LEARNER")
        .orElse(null);
  }

  /** Returns the alerts that do not affect the health: resources, and advertised warnings. */
  List<Sentence> notices() {
    List<Sentence> alerts = new ArrayList<>();
    view.fresh().forEach(member -> alerts.addAll(ResourceUse.alerts(member)));
    warnings()
        .byText()
        .forEach(
            (text, ids) ->
                alerts.add(
                    new Sentence(
                        Sentence.Severity.WARNING,
                        text,
                        ids.stream()
                            .flatMap(id -> view.member(id).stream())
                            .map(m -> new Sentence.Evidence(m.nodeId(), m.ageMs(), "in its status"))
                            .toList())));
    return alerts;
  }

  /** Returns the findings that need attention, most severe first. */
  JsonArray alerts() {
    List<Sentence> alerts = new ArrayList<>(explanation.disagreements());
    alerts.addAll(explanation.sentences());
    alerts.addAll(notices());
    return new JsonArray(
        alerts.stream()
            .filter(alert -> alert.severity() != Sentence.Severity.INFO)
            .sorted(Comparator.comparing(Sentence::severity))
            .map(Sentence::toJson)
            .toList());
  }

  /** Returns the warnings that members advertise. */
  AdvertisedWarnings warnings() {
    AdvertisedWarnings warnings = new AdvertisedWarnings();
    view.fresh().forEach(member -> warnings.add(member.nodeId(), member.status()));
    return warnings;
  }
}
