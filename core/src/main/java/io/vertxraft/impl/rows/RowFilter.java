package io.vertxraft.impl.rows;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.JsonObject;
import java.util.HexFormat;
import java.util.function.UnaryOperator;

/**
 * Selects rows for an operator, in a running group or in a snapshot. Absent components are null.
 *
 * @param key a whole key, or all values of an index; see {@link KeyForm}
 * @param after the position of the last row of the page before, in hexadecimal
 */
public record RowFilter(
    String key, String prefix, boolean isReversed, String after, Integer limit) {
  /** Throws an {@link IllegalArgumentException} for an invalid filter. */
  public RowFilter {
    if (key != null && prefix != null) {
      throw new IllegalArgumentException("a key and a prefix are set: use one of them");
    } else if (limit != null && limit < 1) {
      throw new IllegalArgumentException(format("limit is %d; expected at least 1", limit));
    } else if (after != null
        && (after.length() % 2 != 0 || !after.chars().allMatch(HexFormat::isHexDigit))) {
      throw new IllegalArgumentException("after is no position: pass that of the page before");
    }
  }

  /** Reads the fields of a request. */
  public static RowFilter of(JsonObject json) {
    return new RowFilter(
        json.getString("key"),
        json.getString("prefix"),
        json.getBoolean("reverse", false),
        json.getString("after"),
        json.getInteger("limit"));
  }

  /** Returns the fields of a request. */
  public JsonObject toJson() {
    return JsonObject.of(
        "key", key, "prefix", prefix, "reverse", isReversed, "after", after, "limit", limit);
  }

  /** Returns the bytes with which all selected keys begin; see {@link KeyForm#encode}. */
  public byte[] start(KeyForm form, UnaryOperator<String> texts) {
    return key == null && prefix == null
        ? new byte[0]
        : form.encode(key == null ? prefix : key, key == null, texts);
  }

  /** Returns the bytes of {@link #after}, or null. */
  public byte[] cursor() {
    return after == null ? null : HexFormat.of().parseHex(after);
  }
}
