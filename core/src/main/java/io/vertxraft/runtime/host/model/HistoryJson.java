package io.vertxraft.runtime.host.model;

import io.vertx.core.json.JsonObject;
import io.vertxraft.protocol.Lineage;
import io.vertxraft.protocol.LogHistory;
import java.util.List;

/**
 * The optional field in which tombstones and messages name the history that a group has ended in.
 * Tombstones are kept forever, so it has only the last terms.
 */
public final class HistoryJson {
  private static final String FIELD = "history";
  private static final int TERMS_MAX = 16;

  private HistoryJson() {}

  /** Adds the committed part of a history to an object, and returns the object. */
  public static JsonObject put(JsonObject json, LogHistory history) {
    List<Lineage.Term> terms = history.lineage().upTo(history.markIndex()).terms();
    Lineage last = Lineage.of(terms.subList(Math.max(0, terms.size() - TERMS_MAX), terms.size()));
    return last.isEmpty()
        ? json
        : json.put(FIELD, JsonObject.of("lineage", last.encode(), "index", history.markIndex()));
  }

  /** Returns the history in an object; {@link LogHistory#UNKNOWN} if it has none. */
  public static LogHistory get(JsonObject json) {
    JsonObject field = json.getJsonObject(FIELD);
    return field == null
        ? LogHistory.UNKNOWN
        : new LogHistory(
            Lineage.decode(field.getBinary("lineage")),
            field.getLong("index"),
            field.getLong("index"));
  }
}
