package io.vertxraft.leveldb.impl.directory;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.leveldb.impl.format.DirectoryFormat;
import io.vertxraft.spi.StorageException;
import io.vertxraft.spi.StorageException.Kind;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The owner of a storage directory, as recorded in identity.json.
 *
 * @param formatVersion a {@link DirectoryFormat}
 * @param hasCatalog whether a {@link Catalog} lists the groups: always in format 7, and in later
 *     formats if the file says so
 * @param ready whether the database was ever created completely
 * @param voters the initial voters of each group that has been opened; empty with a catalogue
 */
public record Identity(
    int formatVersion,
    boolean hasCatalog,
    String clusterId,
    String nodeId,
    boolean ready,
    SortedMap<String, SortedSet<String>> voters) {
  static final String VOTERS = "voters";

  private static final String CATALOG = "catalog";
  private static final String CREATING = "creating";
  private static final String READY = "ready";

  /** The name of the copy from which a corrupt identity file is restored. */
  public static final String COPY = "identity.json.copy";

  private static final System.Logger LOG = Logs.of(Identity.class);

  public static Path file(Path home) {
    return home.resolve("identity.json");
  }

  /**
   * Reads the identity of a directory, from the copy if the file is corrupt. Returns null if there
   * is none.
   *
   * @throws StorageException if both are corrupt, or the format is unsupported
   * @throws IOException if it cannot be read
   */
  static Identity read(Path home) throws IOException {
    Path file = file(home);
    if (!Presence.exists(file)) {
      return null;
    }
    JsonObject identity = content(file);
    if (identity == null && Presence.exists(home.resolve(COPY))) {
      identity = content(home.resolve(COPY));
      LOG.log(
          System.Logger.Level.ERROR,
          "''{0}'' is corrupt; using its copy ''{1}''. Check the disk",
          file,
          COPY);
    }
    if (identity == null) {
      throw StorageErrors.corrupt(home, "identity.json cannot be read");
    }
    return decode(home, file, identity);
  }

  /** Parses a file. Returns null if it is corrupt. */
  private static JsonObject content(Path file) throws IOException {
    try {
      return new JsonObject(Files.readString(file));
    } catch (DecodeException | CharacterCodingException e) {
      return null;
    } catch (IOException e) {
      if (StorageErrors.isMediaError(e)) {
        return null;
      }
      throw e;
    }
  }

  private static Identity decode(Path home, Path file, JsonObject identity) {
    Object version = identity.getValue("formatVersion");
    if (!(version instanceof Integer number)
        || number < DirectoryFormat.FIRST
        || number > DirectoryFormat.WITH_WITNESS) {
      throw new StorageException(
          // Not CORRUPT: the directory is intact and must not be discarded.
          Kind.IO_ERROR,
          format(
              "'%s' has formatVersion %s, this version reads %d to %d: use the version that wrote it",
              file, version, DirectoryFormat.FIRST, DirectoryFormat.WITH_WITNESS));
    }
    Object state = identity.getValue("state");
    if (!CREATING.equals(state) && !READY.equals(state)) {
      throw StorageErrors.corrupt(home, format("identity.json has state '%s'", state));
    }
    Object catalog =
        number > DirectoryFormat.WITH_CATALOG
            ? identity.getValue(CATALOG)
            : number == DirectoryFormat.WITH_CATALOG;
    if (!(catalog instanceof Boolean hasCatalog)) {
      throw StorageErrors.corrupt(home, format("identity.json has catalog '%s'", catalog));
    }
    return new Identity(
        number,
        hasCatalog,
        String.valueOf(identity.getValue("clusterId")),
        String.valueOf(identity.getValue("nodeId")),
        READY.equals(state),
        readVoters(home, identity));
  }

  /**
   * Reads the identity of a directory that must have one.
   *
   * @throws StorageException if it is missing or corrupt
   */
  public static Identity require(Path home) throws IOException {
    Identity identity = read(home);
    if (identity != null) {
      return identity;
    }
    throw Presence.exists(home.resolve(DataDirectory.DATABASE))
        ? StorageErrors.corrupt(home, "identity.json is missing although there is data")
        : new StorageException(
            Kind.IO_ERROR,
            format(
                "'%s' is not a storage directory: it has no identity.json; specify the"
                    + " directory that a member was started with",
                home));
  }

  private static SortedMap<String, SortedSet<String>> readVoters(Path home, JsonObject identity) {
    SortedMap<String, SortedSet<String>> voters = new TreeMap<>();
    try {
      JsonObject groups = identity.getJsonObject(VOTERS, new JsonObject());
      for (String groupId : groups.fieldNames()) {
        SortedSet<String> ids = new TreeSet<>();
        groups.getJsonArray(groupId).forEach(id -> ids.add((String) id));
        voters.put(groupId, ids);
      }
    } catch (ClassCastException e) {
      throw StorageErrors.corrupt(home, "identity.json has no valid 'voters'", e);
    }
    return voters;
  }

  Identity markedReady() {
    return new Identity(formatVersion, hasCatalog, clusterId, nodeId, true, voters);
  }

  Identity withFormat(int format) {
    return new Identity(format, hasCatalog, clusterId, nodeId, ready, voters);
  }

  Identity withCatalog() {
    int format = Math.max(formatVersion, DirectoryFormat.WITH_CATALOG);
    return new Identity(format, true, clusterId, nodeId, ready, new TreeMap<>());
  }

  /** Returns a copy that also has the initial voters of the catalogue's replicas. */
  public Identity withVotersOf(Catalog catalog) {
    SortedMap<String, SortedSet<String>> all = new TreeMap<>(voters);
    for (ReplicaRecord record : catalog.records()) {
      if (record.state() == ReplicaRecord.State.LIVE && record.voters() != null) {
        all.put(record.groupId(), new TreeSet<>(record.voters()));
      }
    }
    return new Identity(formatVersion, hasCatalog, clusterId, nodeId, ready, all);
  }

  /** Returns whether the file itself, as opposed to its copy, is intact. */
  public static boolean isWhole(Path home) throws IOException {
    return content(file(home)) != null;
  }

  /** Rewrites the file and its copy unless both are intact and equal. */
  void ensureCopy(Path home) throws IOException {
    Path copy = home.resolve(COPY);
    JsonObject first = content(file(home));
    if (first == null || !Presence.exists(copy) || !first.equals(content(copy))) {
      write(home);
    }
  }

  /** Writes the file and then its copy, each atomically and durably. */
  void write(Path home) throws IOException {
    new PaddedJson(home, file(home)).replace(toJson());
    new PaddedJson(home, home.resolve(COPY)).replace(toJson());
  }

  JsonObject toJson() {
    JsonObject json = new JsonObject().put("formatVersion", formatVersion);
    if (formatVersion > DirectoryFormat.WITH_CATALOG) {
      json.put(CATALOG, hasCatalog);
    }
    return json.put("clusterId", clusterId)
        .put("nodeId", nodeId)
        .put("state", ready ? READY : CREATING)
        .put(VOTERS, votersOf(voters.keySet()));
  }

  JsonObject votersOf(Set<String> groupIds) {
    JsonObject groups = new JsonObject();
    groupIds.forEach(id -> groups.put(id, new JsonArray(List.copyOf(voters.get(id)))));
    return groups;
  }

  /**
   * Checks that the directory belongs to this owner.
   *
   * @throws StorageException WRONG_OWNER if it does not
   */
  public void require(Path home, String expectedClusterId, String expectedNodeId) {
    if (!clusterId.equals(expectedClusterId) || !nodeId.equals(expectedNodeId)) {
      throw new StorageException(
          Kind.WRONG_OWNER,
          format(
              "storage directory '%s' belongs to node '%s' of cluster '%s', not to node '%s' of"
                  + " cluster '%s': correct the directory, or nodeId and clusterId",
              home, nodeId, clusterId, expectedNodeId, expectedClusterId));
    }
  }
}
