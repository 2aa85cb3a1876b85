package io.vertxraft.console;

import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.json.JsonLists;
import java.util.List;

/**
 * A group's health and the findings behind it.
 *
 * @param health the overall health
 * @param headline a one-sentence summary
 * @param leaderId the leader that the findings refer to, or null
 * @param sentences all findings, most severe first
 * @param disagreements contradictions between the members' reports
 */
public record Explanation(
    ClusterHealth health,
    String headline,
    String leaderId,
    List<Sentence> sentences,
    List<Sentence> disagreements) {

  /** Copies the lists. */
  public Explanation {
    sentences = List.copyOf(sentences);
    disagreements = List.copyOf(disagreements);
  }

  /** Returns the JSON form. */
  public JsonObject toJson() {
    return new JsonObject()
        .put("health", health.name())
        .put("headline", headline)
        .put("leaderId", leaderId)
        .put("sentences", JsonLists.array(sentences, Sentence::toJson))
        .put("disagreements", JsonLists.array(disagreements, Sentence::toJson));
  }
}
