package io.vertxraft.cli.impl.output;

import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Abbreviates long node ids, as far as they stay distinct. */
final class ShortIds {
  private static final int END_CHARS_MIN = 8;
  private static final String GAP = "..";

  /** The ids that are abbreviated, longest first because one may contain another. */
  private final List<String> ids = new ArrayList<>();

  private int endChars = END_CHARS_MIN;

  /** Creates the abbreviations for the entries of a status's {@code members}. */
  ShortIds(List<JsonObject> members) {
    Set<String> all = new HashSet<>();
    for (JsonObject member : members) {
      all.add(String.valueOf(member.getString("nodeId")));
    }
    while (!isDistinct(all)) {
      endChars++;
    }
    for (String id : all) {
      if (!abbreviate(id).equals(id)) {
        ids.add(id);
      }
    }
    ids.sort(Comparator.comparingInt(String::length).reversed());
  }

  private boolean isDistinct(Set<String> all) {
    Set<String> seen = new HashSet<>();
    for (String id : all) {
      seen.add(abbreviate(id));
    }
    return seen.size() == all.size();
  }

  private String abbreviate(String id) {
    return id.length() <= 3 * endChars
        ? id
        : id.substring(0, endChars) + GAP + id.substring(id.length() - endChars);
  }

  /** Abbreviates the ids in a text, which may be null. A suggested command keeps them whole. */
  String shorten(String text) {
    if (text == null || text.contains("raftctl ")) {
      return text;
    }
    String shortened = text;
    for (String id : ids) {
      shortened = shortened.replace(id, abbreviate(id));
    }
    return shortened;
  }
}
