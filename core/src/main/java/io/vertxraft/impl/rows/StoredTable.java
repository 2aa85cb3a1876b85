package io.vertxraft.impl.rows;

import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.json.JsonLists;
import java.util.List;

/**
 * A container whose rows and indexes a snapshot holds in layers. It has the figures that a load
 * would otherwise get by reading all rows.
 *
 * @param bytes the length of all keys and values
 * @param checksum the sum of the rows' hashes
 */
public record StoredTable(StoredTree rows, long bytes, long checksum, List<Index> indexes) {
  /**
   * An index of the release that has saved the snapshot.
   *
   * @param digest identifies its definition
   */
  public record Index(String digest, StoredTree entries, long bytes, int duplicates) {
    JsonObject toJson() {
      return JsonObject.of(
          "digest", digest, "entries", entries.toJson(), "bytes", bytes, "duplicates", duplicates);
    }

    static Index of(JsonObject json) {
      return new Index(
          json.getString("digest"),
          StoredTree.parse(json.getJsonObject("entries")),
          json.getLong("bytes"),
          json.getInteger("duplicates"));
    }
  }

  JsonObject toJson() {
    return JsonObject.of("rows", rows.toJson(), "bytes", bytes, "checksum", checksum)
        .put("indexes", JsonLists.array(indexes, Index::toJson));
  }

  static StoredTable of(JsonObject json) {
    return new StoredTable(
        StoredTree.parse(json.getJsonObject("rows")),
        json.getLong("bytes"),
        json.getLong("checksum"),
        JsonLists.objects(json.getJsonArray("indexes"), Index::of));
  }
}
