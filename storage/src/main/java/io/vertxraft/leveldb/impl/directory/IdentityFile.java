package io.vertxraft.leveldb.impl.directory;

import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.protocol.Origin;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The random numbers that distinguish a directory and its groups from others with the same ids.
 * They are stored apart from identity.json, because older releases would drop them when they
 * rewrite that file.
 *
 * <p>If the file is missing or corrupt, the directory gets a new incarnation. The group then treats
 * the member as having lost its state, which is safe.
 *
 * @param incarnation the number assigned to the directory when it was created
 * @param groups the known group identities
 * @param metadata the metadata of each group, see {@link io.vertxraft.spi.GroupStorage#metadata}
 */
public record IdentityFile(
    long incarnation,
    SortedMap<String, Long> groups,
    SortedMap<String, Map<String, Long>> metadata) {
  /** The file's name. */
  public static final String NAME = "incarnation.json";

  private static final System.Logger LOG = Logs.of(IdentityFile.class);
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final int HEXADECIMAL = 16;
  static final String GROUPS = "groups";
  static final String METADATA = "metadata";

  /**
   * Reads the file of a directory.
   *
   * @return null if it is missing or corrupt
   */
  public static IdentityFile read(Path home) throws IOException {
    Path file = home.resolve(NAME);
    if (!Presence.exists(file)) {
      return null;
    }
    try {
      JsonObject json = new JsonObject(Files.readString(file));
      SortedMap<String, Long> groups = new TreeMap<>();
      JsonObject identities = json.getJsonObject(GROUPS);
      for (String groupId : identities.fieldNames()) {
        groups.put(groupId, number(identities, groupId));
      }
      return new IdentityFile(number(json, "incarnation"), groups, metadata(json));
    } catch (DecodeException
        | CharacterCodingException
        | ClassCastException
        | NullPointerException
        | NumberFormatException e) {
      LOG.log(
          System.Logger.Level.ERROR,
          "''{0}'' is corrupt: the directory is treated as new, and the member catches"
              + " up from the leader. Check the disk",
          file);
      return null;
    }
  }

  private static SortedMap<String, Map<String, Long>> metadata(JsonObject json) {
    SortedMap<String, Map<String, Long>> metadata = new TreeMap<>();
    JsonObject byGroup = json.getJsonObject(METADATA, new JsonObject());
    for (String groupId : byGroup.fieldNames()) {
      JsonObject stored = byGroup.getJsonObject(groupId);
      Map<String, Long> values = new TreeMap<>();
      stored.fieldNames().forEach(key -> values.put(key, number(stored, key)));
      metadata.put(groupId, values);
    }
    return metadata;
  }

  private static long number(JsonObject json, String name) {
    return Long.parseUnsignedLong(json.getString(name), HEXADECIMAL);
  }

  /** Reads the file of a directory, or creates it. */
  static IdentityFile open(Path home) throws IOException {
    IdentityFile known = read(home);
    return known == null ? create(home, draw()) : known;
  }

  /** Gives a closed directory without group identities or metadata the given incarnation. */
  public static IdentityFile create(Path home, long incarnation) throws IOException {
    IdentityFile made = new IdentityFile(incarnation, new TreeMap<>(), new TreeMap<>());
    new PaddedJson(home, home.resolve(NAME)).replace(made.toJson());
    return made;
  }

  /** Returns a new random incarnation. */
  public static long draw() {
    return 1 + (RANDOM.nextLong() >>> 1) % (Long.MAX_VALUE - 1);
  }

  JsonObject toJson() {
    return new JsonObject()
        .put("incarnation", Origin.text(incarnation))
        .put(GROUPS, json(groups))
        .put(METADATA, metadataOf(metadata.keySet()));
  }

  JsonObject identitiesOf(Set<String> groupIds) {
    Map<String, Long> some = new TreeMap<>();
    groupIds.forEach(id -> some.put(id, groups.get(id)));
    return json(some);
  }

  JsonObject metadataOf(Set<String> groupIds) {
    JsonObject byGroup = new JsonObject();
    groupIds.forEach(id -> byGroup.put(id, json(metadata.get(id))));
    return byGroup;
  }

  private static JsonObject json(Map<String, Long> numbers) {
    JsonObject json = new JsonObject();
    numbers.forEach((name, number) -> json.put(name, HexFormat.of().toHexDigits((long) number)));
    return json;
  }
}
