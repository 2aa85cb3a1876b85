package io.vertxraft.leveldb.impl.directory;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertx.core.json.Json;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * A JSON file whose nested objects list groups, and which older releases must be able to read at
 * any moment. Rewriting it for every change would cost time quadratic in the number of groups.
 *
 * <p>A large file therefore has spaces at the end of each nested object, which a change overwrites
 * with one more member. A member replaces an earlier one of the same name, as in every release's
 * parser. It begins with its comma and lies within one sector, so the file is valid whichever
 * sectors a power failure loses. When the spaces run out, the file is replaced atomically, as a
 * small one always is.
 */
final class PaddedJson {
  private static final int SMALL_BYTES = 4096;
  private static final int SECTOR_BYTES = 512;

  /** The unused spaces of a nested object, as offsets in the file. */
  private record Gap(long from, long to) {}

  private final Path home;
  private final Path file;

  /** By the name of the object. Empty if the next change must replace the file. */
  private Map<String, Gap> gaps = Map.of();

  PaddedJson(Path home, Path file) {
    this.home = home;
    this.file = file;
  }

  /** Returns whether the file is so large that it may have been changed in place. */
  boolean isLarge() throws IOException {
    return Files.size(file) > SMALL_BYTES;
  }

  /** Replaces the file atomically and durably. */
  void replace(JsonObject content) throws IOException {
    gaps = Map.of();
    int size = content.encode().length();
    if (size <= SMALL_BYTES) {
      DataDirectory.replace(home, file, (content.encodePrettily() + "\n").getBytes(UTF_8));
      return;
    }
    Map<String, Gap> fresh = new HashMap<>();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    String separator = "{\n";
    for (Map.Entry<String, Object> field : content) {
      byte[] member = member(separator, field.getKey(), field.getValue());
      separator = ",\n";
      if (field.getValue() instanceof JsonObject nested && !nested.isEmpty()) {
        out.write(member, 0, member.length - 1);
        fresh.put(field.getKey(), new Gap(out.size(), (long) out.size() + size));
        out.writeBytes((" ".repeat(size) + "}").getBytes(UTF_8));
      } else {
        out.writeBytes(member);
      }
    }
    out.writeBytes("\n}\n".getBytes(UTF_8));
    DataDirectory.replace(home, file, out.toByteArray());
    gaps = fresh;
  }

  /**
   * Adds or replaces members of nested objects in place, durably.
   *
   * @param changes the members, by the name of their object
   * @return false if nothing was written, and the file must be {@linkplain #replace replaced}
   */
  boolean add(Map<String, JsonObject> changes) throws IOException {
    Map<String, Gap> left = new HashMap<>(gaps);
    gaps = Map.of();
    Map<Long, byte[]> writes = new TreeMap<>();
    for (Map.Entry<String, JsonObject> change : changes.entrySet()) {
      if (change.getValue().isEmpty()) {
        continue;
      }
      Gap gap = left.get(change.getKey());
      byte[] members = gap == null ? null : members(change.getValue(), gap.from());
      if (members == null || gap.from() + members.length > gap.to()) {
        return false;
      }
      writes.put(gap.from(), members);
      left.put(change.getKey(), new Gap(gap.from() + members.length, gap.to()));
    }
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      for (Map.Entry<Long, byte[]> write : writes.entrySet()) {
        DataDirectory.write(channel, write.getValue(), write.getKey());
      }
      channel.force(false);
    }
    gaps = left;
    return true;
  }

  /** Lays out members from an offset on. Returns null if one is larger than a sector. */
  private static byte[] members(JsonObject members, long offset) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    for (Map.Entry<String, Object> field : members) {
      byte[] member = member(",\n", field.getKey(), field.getValue());
      if (member.length > SECTOR_BYTES) {
        return null;
      }
      int rest = SECTOR_BYTES - (int) ((offset + out.size()) % SECTOR_BYTES);
      if (member.length > rest) {
        out.writeBytes(" ".repeat(rest).getBytes(UTF_8));
      }
      out.writeBytes(member);
    }
    return out.toByteArray();
  }

  private static byte[] member(String separator, String name, Object value) {
    return (separator + Json.encode(name) + ":" + Json.encode(value)).getBytes(UTF_8);
  }
}
