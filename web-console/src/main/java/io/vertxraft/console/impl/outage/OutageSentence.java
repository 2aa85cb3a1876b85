package io.vertxraft.console.impl.outage;

import io.vertx.core.json.JsonObject;

/**
 * One sentence of an outage report.
 *
 * @param text the sentence
 * @param atMs the time that it refers to, in milliseconds since the epoch by the clock of the
 *     reporting member
 * @param nodeId the member that it refers to, or null
 */
public record OutageSentence(String text, long atMs, String nodeId) {
  /** Returns the JSON form. */
  public JsonObject toJson() {
    return new JsonObject().put("text", text).put("atMs", atMs).put("nodeId", nodeId);
  }
}
