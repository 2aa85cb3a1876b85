package io.vertxraft.console.impl.text;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.HostStatus;
import io.vertxraft.RaftStatus;
import io.vertxraft.impl.text.Words;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Collects the warnings that members or hosts advertise, each once. */
public final class AdvertisedWarnings {
  private final Map<String, List<String>> nodeIds = new LinkedHashMap<>();

  /** Adds a member's warning and notice, if it has any. */
  public void add(String nodeId, RaftStatus status) {
    add(nodeId, status.getAttributes().get(RaftStatus.WARNING));
    add(nodeId, status.getNotice());
  }

  /** Adds a host's warning and notice, if it has any. */
  public void add(HostStatus status) {
    add(status.nodeId(), status.attributes().get(RaftStatus.WARNING));
    add(status.nodeId(), status.notice());
  }

  private void add(String nodeId, String text) {
    if (text != null) {
      nodeIds.computeIfAbsent(Words.plain(text), first -> new ArrayList<>()).add(nodeId);
    }
  }

  /** Returns the ids of the nodes by the text of their warning. */
  public Map<String, List<String>> byText() {
    return nodeIds;
  }

  public JsonArray toJson() {
    JsonArray warnings = new JsonArray();
    nodeIds.forEach(
        (text, ids) -> warnings.add(JsonObject.of("text", text, "nodeIds", new JsonArray(ids))));
    return warnings;
  }
}
