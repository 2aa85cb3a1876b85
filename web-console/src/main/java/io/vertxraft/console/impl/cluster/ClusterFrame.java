package io.vertxraft.console.impl.cluster;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftStatus;
import io.vertxraft.console.ClusterView;
import io.vertxraft.console.Explanation;
import io.vertxraft.console.MemberReport;
import io.vertxraft.console.impl.explain.Banner;
import io.vertxraft.console.impl.explain.PendingChange;
import io.vertxraft.impl.quorum.QuorumVerdict;
import java.util.Map;

/** A view with its explanation, and their JSON and text forms. Thread-safe. */
public final class ClusterFrame {
  private final ClusterView view;
  private final Explanation explanation;
  private final JsonObject outage;
  private final Double writesPerSecond;
  private final Map<String, String> consoles;
  private final Overview overview;
  private final Banner banner;

  /** Cached for the stream and the history. A race only encodes it again. */
  private String encoded;

  public ClusterFrame(ClusterView view, Explanation explanation) {
    this(view, explanation, null, null, Map.of());
  }

  /**
   * Creates a frame.
   *
   * @param outage a summary of the latest outage, or null if there was none recently
   * @param writesPerSecond the write rate, or null if it is unknown
   * @param consoles the configured URLs of the members' consoles
   */
  ClusterFrame(
      ClusterView view,
      Explanation explanation,
      JsonObject outage,
      Double writesPerSecond,
      Map<String, String> consoles) {
    this.view = view;
    this.explanation = explanation;
    this.outage = outage;
    this.writesPerSecond = writesPerSecond;
    this.consoles = consoles;
    QuorumVerdict verdict = view.verdict();
    this.overview = new Overview(view, verdict, explanation);
    this.banner = new Banner(view, verdict, explanation);
  }

  Overview overview() {
    return overview;
  }

  JsonObject summary() {
    return overview.summary(writesPerSecond);
  }

  /** Returns the health, with the banner, the quorum figures and the advertised warnings. */
  public JsonObject health() {
    return new JsonObject()
        .put("health", explanation.health().name())
        .put("headline", explanation.headline())
        .put("seenFrom", view.seenFrom())
        .put("witness", overview.verdict().isWitness(view.seenFrom()))
        .put("banner", banner.toJson())
        .put("quorum", banner.quorum())
        .put("warnings", overview.warnings().toJson());
  }

  public ClusterView view() {
    return view;
  }

  public Explanation explanation() {
    return explanation;
  }

  /** Returns {@link #toJson()} as a string. */
  String encoded() {
    String text = encoded;
    if (text == null) {
      text = toJson().encode();
      encoded = text;
    }
    return text;
  }

  /** Returns {@link #toJson()} as a string, with further fields appended. */
  public String encodedWith(JsonObject more) {
    String body = encoded();
    return body.substring(0, body.length() - 1) + "," + more.encode().substring(1);
  }

  /** Returns the highest term in the current reports. */
  long term() {
    return view.fresh().stream().mapToLong(m -> m.status().getTerm()).max().orElse(0);
  }

  /** Returns the frame as the page and the API use it, without events. */
  public JsonObject toJson() {
    JsonArray members = new JsonArray();
    view.members().forEach(m -> members.add(view.toJson(m)));
    JsonArray disagreements = new JsonArray();
    explanation.disagreements().forEach(d -> disagreements.add(d.toJson()));
    JsonArray sentences = new JsonArray();
    explanation.sentences().forEach(s -> sentences.add(s.toJson()));
    return new JsonObject()
        .put("seenFrom", view.seenFrom())
        .put("timeMs", view.timeMs())
        .put("silentAfterMs", view.silentAfterMs())
        .put("health", explanation.health().name())
        .put("banner", banner.toJson())
        .put("quorum", banner.quorum())
        .put("summary", summary())
        .put("change", PendingChange.of(overview.verdict()).map(PendingChange::toJson).orElse(null))
        .put("nodes", overview.nodes(consoles))
        .put("alerts", overview.alerts())
        .put("warnings", overview.warnings().toJson())
        .put("leaderId", explanation.leaderId())
        .put("noLeaderForMs", view.noLeaderForMs())
        .put("outage", outage)
        .put("membership", membership())
        .put("members", members)
        .put("followers", followers())
        .put("sentences", sentences)
        .put("disagreements", disagreements);
  }

  private JsonObject membership() {
    JsonArray configurations = new JsonArray();
    view.configurations().forEach(c -> configurations.add(c.toJson()));
    return new JsonObject()
        .put("members", view.members().size())
        .put("majority", view.majority())
        .put("faultTolerance", view.faultTolerance())
        .put("inStep", view.claimant().isPresent() ? view.inStep() : null)
        .put("configurations", configurations);
  }

  private JsonArray followers() {
    JsonArray followers = new JsonArray();
    view.claimant()
        .ifPresent(
            leader ->
                view.followers()
                    .forEach(
                        f ->
                            followers.add(
                                f.toJson()
                                    .put("source", leader.nodeId())
                                    .put("ageMs", leader.ageMs()))));
    return followers;
  }

  /** Returns the collecting member's cluster id, or null. */
  String clusterId() {
    return view.own().map(MemberReport::status).map(RaftStatus::getClusterId).orElse(null);
  }

  /** Returns the collecting member's group id, or null. */
  public String groupId() {
    return view.own().map(MemberReport::status).map(RaftStatus::getGroupId).orElse(null);
  }

  /** Returns the collecting member's own report, or null. */
  public JsonObject ownStatus() {
    JsonObject status = view.own().map(MemberReport::status).map(RaftStatus::toJson).orElse(null);
    if (status != null) {
      status.remove("recentEvents");
    }
    return status;
  }

  /** Returns the plain-text form: headline, one line per member, and findings. */
  public String toText() {
    return FrameText.of(overview, banner.toJson().getString("nextStep"));
  }
}
