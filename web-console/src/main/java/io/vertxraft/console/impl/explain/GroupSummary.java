package io.vertxraft.console.impl.explain;

import io.vertx.core.json.JsonObject;
import io.vertxraft.RaftStatus;
import io.vertxraft.console.ClusterHealth;
import io.vertxraft.console.ClusterView;
import io.vertxraft.console.Explanation;
import java.util.Comparator;
import java.util.Locale;

/**
 * A row of the group list. It keeps no reports, so that long lists stay small.
 *
 * @param row the JSON form
 */
public record GroupSummary(String groupId, ClusterHealth health, JsonObject row) {
  /** Orders by health, worst first, then by id. */
  public static final Comparator<GroupSummary> BY_TROUBLE =
      Comparator.comparing(GroupSummary::health, Comparator.reverseOrder())
          .thenComparing(GroupSummary::groupId);

  public static final Comparator<GroupSummary> BY_NAME =
      Comparator.comparing(GroupSummary::groupId);

  /** Summarizes a view that has the collecting member's own report. */
  public static GroupSummary of(ClusterView view) {
    RaftStatus status = view.own().orElseThrow().status();
    Explanation explanation = Explainer.explain(view);
    Banner banner = new Banner(view, view.verdict(), explanation);
    return new GroupSummary(
        status.getGroupId(),
        explanation.health(),
        new JsonObject()
            .put("groupId", status.getGroupId())
            .put("clusterId", status.getClusterId())
            .put("nodeId", status.getNodeId())
            .put("href", "groups/" + status.getGroupId() + "/")
            .put("health", explanation.health().name())
            .put("headline", explanation.headline())
            .put("banner", banner.toJson())
            .put("quorum", banner.quorum())
            .put("state", status.getState().name())
            .put("role", status.getRole().name())
            .put("leaderId", explanation.leaderId())
            .put("term", status.getTerm())
            .put("members", status.getMembers().size())
            .put("commitIndex", status.getCommitIndex())
            .put("appliedIndex", status.getAppliedIndex())
            .put("lastIndex", status.getLastIndex())
            .put("roleSinceMs", status.getRoleSinceMs()));
  }

  public boolean matches(String search) {
    String wanted = search.toLowerCase(Locale.ROOT);
    return contains(groupId, wanted)
        || contains(row.getString("leaderId"), wanted)
        || contains(row.getString("headline"), wanted);
  }

  private static boolean contains(String text, String wanted) {
    return text != null && text.toLowerCase(Locale.ROOT).contains(wanted);
  }
}
