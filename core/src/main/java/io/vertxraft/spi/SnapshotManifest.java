package io.vertxraft.spi;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.protocol.Configuration;
import io.vertxraft.protocol.CorruptEntryException;
import io.vertxraft.protocol.IndexGap;
import io.vertxraft.protocol.Lineage;
import io.vertxraft.protocol.LogHistory;
import io.vertxraft.protocol.MembershipCodec;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.protocol.UnknownFormatException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/**
 * The metadata and file list of a snapshot.
 *
 * @param clusterId the cluster in which it was taken
 * @param groupId the group in which it was taken
 * @param lastIndex the index of the last included log entry; at least 1
 * @param lastTerm the term of that entry
 * @param term the member's term when it took the snapshot. The entries are known to be committed as
 *     of this term, which may be later than {@code lastTerm}
 * @param configuration the configuration at that entry, with both voter sets during joint consensus
 * @param sessions the encoded session table at that entry; may be empty
 * @param savedAtMs the wall-clock time in milliseconds since the epoch
 * @param files the files, in creation order
 * @param membership the membership that the log had recorded at that entry
 * @param skippedIndexes the {@linkplain IndexGap gap} between the state in the files and {@code
 *     lastIndex}; 0 except in the first snapshot after a restore or a forced recovery
 * @param lineage the terms of the included entries; {@link Lineage#NONE} if they were not recorded
 */
public record SnapshotManifest(
    String clusterId,
    String groupId,
    long lastIndex,
    long lastTerm,
    long term,
    Configuration configuration,
    Buffer sessions,
    long savedAtMs,
    List<SnapshotFile> files,
    MembershipEntry membership,
    long skippedIndexes,
    Lineage lineage) {
  /** The version of the encoded form in a group that was never restored or force-recovered. */
  public static final int FORMAT_VERSION = 1;

  /**
   * The version of a snapshot that skips indexes. Releases that would ignore the skipped indexes,
   * and so diverge, refuse it.
   */
  public static final int FORMAT_WITH_GAP = 2;

  /**
   * The version of a snapshot whose term has a {@linkplain IndexGap#counterFloor floor for
   * counters}, and the newest that is read. Releases that would ignore the floor refuse it.
   */
  public static final int FORMAT_WITH_FLOOR = 3;

  /** The maximum size in bytes of a manifest that is read: {@value}. */
  public static final int ENCODED_BYTES_MAX = 64 * 1024 * 1024;

  /** Takes the place of the sessions. No release can decode it, so none loads it as a state. */
  private static final Buffer NO_STATE = Buffer.buffer("witness");

  private static final String MAGIC = "vertx-raft-snapshot ";

  /** Validates everything except the content of the files. */
  public SnapshotManifest {
    GroupIdentity.requireId("clusterId", clusterId);
    GroupIdentity.requireId("groupId", groupId);
    if (lastIndex < 1 || lastTerm < 1 || term < lastTerm) {
      throw new IllegalArgumentException(
          format(
              "a snapshot of term %d cannot end at index %d of term %d",
              term, lastIndex, lastTerm));
    }
    if (skippedIndexes < 0 || skippedIndexes >= lastIndex) {
      throw new IllegalArgumentException(
          format("a snapshot at index %d cannot skip %d indexes", lastIndex, skippedIndexes));
    }
    if (!lineage.isEmpty()
        && !(lineage.lastTerm() == lastTerm && lineage.upTo(lastIndex).equals(lineage))) {
      throw new IllegalArgumentException(
          format(
              "the lineage %s does not end at index %d of term %d", lineage, lastIndex, lastTerm));
    }
    files = List.copyOf(files);
    Set<String> names = new TreeSet<>();
    for (SnapshotFile file : files) {
      // Some file systems are case-insensitive.
      if (!names.add(file.name().toLowerCase(Locale.ROOT))) {
        throw new IllegalArgumentException(format("the snapshot lists '%s' twice", file.name()));
      }
    }
  }

  /** Creates a manifest without a lineage. */
  public SnapshotManifest(
      String clusterId,
      String groupId,
      long lastIndex,
      long lastTerm,
      long term,
      Configuration configuration,
      Buffer sessions,
      long savedAtMs,
      List<SnapshotFile> files,
      MembershipEntry membership,
      long skippedIndexes) {
    this(
        clusterId,
        groupId,
        lastIndex,
        lastTerm,
        term,
        configuration,
        sessions,
        savedAtMs,
        files,
        membership,
        skippedIndexes,
        Lineage.NONE);
  }

  /** Creates the manifest of a snapshot that skips no indexes. */
  public SnapshotManifest(
      String clusterId,
      String groupId,
      long lastIndex,
      long lastTerm,
      long term,
      Configuration configuration,
      Buffer sessions,
      long savedAtMs,
      List<SnapshotFile> files,
      MembershipEntry membership) {
    this(
        clusterId,
        groupId,
        lastIndex,
        lastTerm,
        term,
        configuration,
        sessions,
        savedAtMs,
        files,
        membership,
        0);
  }

  /** Creates the manifest for a log that records no membership. */
  public SnapshotManifest(
      String clusterId,
      String groupId,
      long lastIndex,
      long lastTerm,
      long term,
      Configuration configuration,
      Buffer sessions,
      long savedAtMs,
      List<SnapshotFile> files) {
    this(
        clusterId,
        groupId,
        lastIndex,
        lastTerm,
        term,
        configuration,
        sessions,
        savedAtMs,
        files,
        MembershipEntry.UNKNOWN);
  }

  /** Returns a copy with the given files. */
  public SnapshotManifest withFiles(List<SnapshotFile> newFiles) {
    return new SnapshotManifest(
        clusterId,
        groupId,
        lastIndex,
        lastTerm,
        term,
        configuration,
        sessions,
        savedAtMs,
        newFiles,
        membership,
        skippedIndexes,
        lineage);
  }

  /** Returns the snapshot of a witness, which records only where its log continues. */
  public SnapshotManifest withoutState() {
    return new SnapshotManifest(
        clusterId,
        groupId,
        lastIndex,
        lastTerm,
        term,
        configuration,
        NO_STATE.copy(),
        savedAtMs,
        List.of(),
        membership,
        0,
        lineage);
  }

  /** Returns false for the snapshot of a witness. */
  public boolean hasState() {
    return !sessions.equals(NO_STATE);
  }

  /** Returns whether this snapshot was {@linkplain #restoredAs imported} from a backup. */
  public boolean isImport() {
    return skippedIndexes > 0 && !membership.isKnown();
  }

  /**
   * Returns what is known of the included entries. An import begins a lineage: all its entries
   * count as one term, whose id is the last index, because that follows from the backup's digest.
   */
  public LogHistory history() {
    Lineage known =
        isImport() ? Lineage.of(lastTerm, 1, lastIndex) : Lineage.of(lastTerm, lastIndex, 0);
    return new LogHistory(lineage.isEmpty() ? known : lineage, lastIndex, lastIndex);
  }

  /**
   * Returns the manifest with which each member of a new group starts from this backup. It has the
   * same state and sessions, no membership, and an index and a term beyond an {@link IndexGap}. The
   * index identifies the new group and the backup's content; the term follows the system clock.
   *
   * <p>The directory needs an {@linkplain MembershipEntry.Member#imported imported incarnation} to
   * count in the first election.
   *
   * @param voters the ids of the new group's members
   */
  public SnapshotManifest restoredAs(String newClusterId, String newGroupId, Set<String> voters) {
    return restoredAs(newClusterId, newGroupId, voters, System.currentTimeMillis());
  }

  /**
   * Does the same as {@link #restoredAs(String, String, Set)} at a given time, which may differ
   * between the members.
   *
   * @param nowMs the wall-clock time in milliseconds since the epoch
   */
  public SnapshotManifest restoredAs(
      String newClusterId, String newGroupId, Set<String> voters, long nowMs) {
    if (!hasState()) {
      throw new IllegalArgumentException(
          "the snapshot is a witness's, and has no state: restore one of a data member");
    }
    // The backup's group may have yet to skip the gap of a forced recovery.
    long issued = Math.max(lastIndex, membership.ancestry().continuesAfter());
    String successor = newClusterId + "/" + newGroupId + "/" + contentDigest();
    long gap = issued - lastIndex + IndexGap.afterRestore(successor);
    return new SnapshotManifest(
        newClusterId,
        newGroupId,
        lastIndex + gap,
        lastTerm,
        Math.max(term + IndexGap.terms(gap), IndexGap.restoredTerm(issued, nowMs)),
        Configuration.of(voters),
        sessions,
        savedAtMs,
        files,
        MembershipEntry.UNKNOWN,
        skippedIndexes + gap);
  }

  /** Leaves out what differs between two members that have saved the same state. */
  private String contentDigest() {
    StringBuilder content = new StringBuilder(lastIndex + "/" + lastTerm + "/" + sha256(sessions));
    files.forEach(
        file -> content.append('/').append(file.name()).append('/').append(file.sha256()));
    return sha256(Buffer.buffer(content.toString()));
  }

  /** Returns the version of the encoded form: the lowest whose readers continue correctly. */
  public int formatVersion() {
    if (IndexGap.counterFloor(term) > 0) {
      return FORMAT_WITH_FLOOR;
    }
    return skippedIndexes > 0 ? FORMAT_WITH_GAP : FORMAT_VERSION;
  }

  /** Returns the total size of all files in bytes. */
  public long bytes() {
    return files.stream().mapToLong(SnapshotFile::bytes).sum();
  }

  /** Returns the file with the given name, or null. */
  public SnapshotFile file(String name) {
    for (SnapshotFile file : files) {
      if (file.name().equals(name)) {
        return file;
      }
    }
    return null;
  }

  /**
   * Encodes the manifest for storage and transfer: a line with the format version and SHA-256,
   * followed by JSON. Readers ignore unknown fields.
   */
  public Buffer encode() {
    JsonArray list = new JsonArray();
    for (SnapshotFile file : files) {
      list.add(
          new JsonObject()
              .put("name", file.name())
              .put("bytes", file.bytes())
              .put("sha256", file.sha256()));
    }
    JsonObject json =
        new JsonObject()
            .put("clusterId", clusterId)
            .put("groupId", groupId)
            .put("lastIndex", lastIndex)
            .put("lastTerm", lastTerm)
            .put("term", term)
            .put("voters", array(configuration.voters()))
            .put("outgoing", array(configuration.outgoing()))
            .put("learners", array(configuration.learners()))
            .put("sessions", sessions.getBytes())
            .put("savedAtMs", savedAtMs)
            .put("files", list);
    if (membership.isKnown()) {
      json.put("membership", MembershipCodec.encode(membership));
    }
    if (skippedIndexes > 0) {
      json.put("skippedIndexes", skippedIndexes);
    }
    if (!lineage.isEmpty()) {
      json.put("lineage", lineage.encode());
    }
    Buffer text = json.toBuffer();
    return Buffer.buffer(MAGIC + formatVersion() + " " + sha256(text) + "\n").appendBuffer(text);
  }

  /**
   * Decodes the output of {@link #encode()}.
   *
   * @throws UnknownFormatException if the bytes are intact, and a later release has written them
   * @throws IllegalArgumentException if the bytes are corrupt
   */
  public static SnapshotManifest decode(Buffer encoded) {
    byte[] bytes = encoded.getBytes();
    int end = 0;
    while (end < bytes.length && end < 200 && bytes[end] != '\n') {
      end++;
    }
    String[] head = new String(bytes, 0, end, StandardCharsets.US_ASCII).split(" ", -1);
    if (head.length != 3
        || !MAGIC.trim().equals(head[0])
        || !head[1].matches("[1-9][0-9]{0,8}")
        || end == bytes.length) {
      throw new IllegalArgumentException("this is not a snapshot manifest");
    }
    Buffer json = encoded.slice(end + 1, encoded.length());
    if (!sha256(json).equals(head[2])) {
      throw new IllegalArgumentException("the manifest's checksum does not match");
    }
    int version = Integer.parseInt(head[1]);
    if (version > FORMAT_WITH_FLOOR) {
      throw new UnknownFormatException("the manifest", version, FORMAT_WITH_FLOOR);
    }
    requireFewValues(bytes);
    try {
      return fromJson(new JsonObject(json));
    } catch (DecodeException
        | ClassCastException
        | NullPointerException
        | CorruptEntryException e) {
      UnknownFormatException.rethrowCauseOf(e);
      throw new IllegalArgumentException("the manifest cannot be read: " + e.getMessage(), e);
    }
  }

  /**
   * Bounds the heap that parsing takes. The description of a file has four of these characters in
   * about a hundred bytes.
   */
  private static void requireFewValues(byte[] json) {
    int left = 16_384 + json.length / 16;
    for (byte one : json) {
      if ((one == ',' || one == '{' || one == '[') && --left < 0) {
        throw new IllegalArgumentException("the manifest has too many JSON values for its size");
      }
    }
  }

  private static SnapshotManifest fromJson(JsonObject json) {
    List<SnapshotFile> files = new ArrayList<>();
    JsonArray list = json.getJsonArray("files");
    for (int i = 0; i < list.size(); i++) {
      JsonObject file = list.getJsonObject(i);
      files.add(
          new SnapshotFile(
              file.getString("name"), file.getLong("bytes"), file.getString("sha256")));
    }
    return new SnapshotManifest(
        json.getString("clusterId"),
        json.getString("groupId"),
        json.getLong("lastIndex"),
        json.getLong("lastTerm"),
        json.getLong("term"),
        Configuration.joint(
            ids(json.getJsonArray("voters")),
            ids(json.getJsonArray("outgoing")),
            ids(json.getJsonArray("learners"))),
        Buffer.buffer(json.getBinary("sessions")),
        json.getLong("savedAtMs"),
        files,
        json.containsKey("membership")
            ? MembershipCodec.decode(ByteBuffer.wrap(json.getBinary("membership")))
            : MembershipEntry.UNKNOWN,
        json.getLong("skippedIndexes", 0L),
        Lineage.decode(json.getBinary("lineage", new byte[0])));
  }

  private static JsonArray array(Set<String> ids) {
    return new JsonArray(new ArrayList<>(ids));
  }

  private static Set<String> ids(JsonArray array) {
    Set<String> ids = new TreeSet<>();
    for (int i = 0; i < array.size(); i++) {
      ids.add(GroupIdentity.requireId("member", array.getString(i)));
    }
    return ids;
  }

  private static String sha256(Buffer content) {
    try {
      return HexFormat.of()
          .formatHex(MessageDigest.getInstance("SHA-256").digest(content.getBytes()));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }
}
