package io.vertxraft.impl.host;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.HostStatus;
import io.vertxraft.impl.json.JsonLists;
import java.util.List;

/**
 * A period in which a host did not run, by its own record and its wall clock.
 *
 * @param isPause whether the same process continued afterwards
 */
public record Absence(boolean isPause, long fromMs, long toMs) {
  /** The status attribute with a host's last absences, as a JSON array. */
  public static final String ATTRIBUTE = "raft.absences";

  /** Returns the last absences of a host, oldest first. Earlier releases report none. */
  public static List<Absence> of(HostStatus status) {
    return JsonLists.objects(
        new JsonArray(status.attributes().getOrDefault(ATTRIBUTE, "[]")),
        json ->
            new Absence(json.getBoolean("pause"), json.getLong("fromMs"), json.getLong("toMs")));
  }

  /** Returns the JSON form. */
  public JsonObject toJson() {
    return JsonObject.of("pause", isPause, "fromMs", fromMs, "toMs", toMs);
  }
}
