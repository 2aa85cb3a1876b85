package io.vertxraft.leveldb.impl.archive;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.backup.ClusterDescription;
import io.vertxraft.impl.bytes.Digests;
import io.vertxraft.impl.bytes.Tee;
import io.vertxraft.impl.json.JsonLists;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.spi.StorageException;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/**
 * The backup of a cluster of hosts.
 *
 * <p>It is a zip file that is written and read as a stream. {@code cluster.json} has the format
 * version and the description. Each group follows, ordered by id, as {@code groups/ID.json} with
 * its overrides and {@code groups/ID.zip} with its {@link SnapshotZip}. A partial backup then has
 * entries {@code missing/N.json}, which earlier releases refuse. The last entry, {@code end}, has
 * the SHA-256 of all JSON entries and manifests, so that no group can be missing or exchanged
 * unnoticed.
 */
public final class ClusterArchive {
  /**
   * The content of a complete archive.
   *
   * @param groupIds without the groups that were destroyed during the backup
   * @param bytes the size of their snapshots
   */
  public record Summary(
      ClusterDescription cluster, List<String> groupIds, long bytes, Missing missing) {
    /** Creates the summary of a whole backup. */
    public Summary(ClusterDescription cluster, List<String> groupIds, long bytes) {
      this(cluster, groupIds, bytes, Missing.NONE);
    }
  }

  /**
   * What a partial backup lacks.
   *
   * @param groupIds the groups that were unavailable
   * @param nodeIds the silent nodes, which may have held groups that nobody could name
   */
  public record Missing(List<String> groupIds, List<String> nodeIds) {
    public static final Missing NONE = new Missing(List.of(), List.of());

    public boolean isEmpty() {
      return equals(NONE);
    }
  }

  /** Receives the groups of an archive before it is known to be complete. */
  interface Groups {
    SnapshotZip.Sink next(JsonObject overrides) throws IOException;
  }

  static final String HEAD = "cluster.json";
  private static final String END = "end";
  private static final String MISSING = "missing/";
  private static final int MISSING_PER_ENTRY = 400;
  private static final int VERSION = 1;
  private static final int JSON_BYTES_MAX = 64 * 1024;
  private static final int BUFFER_BYTES = 64 * 1024;

  /** The position of the first entry's name in a zip file. */
  private static final int NAME_OFFSET = 30;

  private ClusterArchive() {}

  /** Returns whether a stream begins like such an archive, without consuming it. */
  public static boolean begins(BufferedInputStream in) throws IOException {
    int length = NAME_OFFSET + HEAD.length();
    in.mark(length);
    String start = new String(in.readNBytes(length), StandardCharsets.ISO_8859_1);
    in.reset();
    return start.startsWith(HEAD, NAME_OFFSET);
  }

  /**
   * Returns the description in a file without verifying the rest, or null for another kind of file.
   */
  public static ClusterDescription describe(Path file) throws IOException {
    try (BufferedInputStream in = new BufferedInputStream(Files.newInputStream(file));
        ZipInputStream zip = new ZipInputStream(in)) {
      return begins(in) ? head(zip, file.toString(), Digests.sha256()) : null;
    } catch (ZipException | EOFException | IllegalArgumentException e) {
      throw corrupt(file.toString(), e);
    }
  }

  /**
   * Verifies an archive, and closes the stream.
   *
   * @param name identifies the archive in error messages
   * @throws StorageException CORRUPT if it is corrupt or incomplete; IO_ERROR if a newer version
   *     wrote it
   */
  public static Summary verify(InputStream in, String name) throws IOException {
    return read(in, name, overrides -> SnapshotZip.NOWHERE);
  }

  /** Verifies an archive, and passes on each group's manifest before the end is verified. */
  public static Summary verify(InputStream in, String name, Consumer<SnapshotManifest> manifests)
      throws IOException {
    return read(in, name, overrides -> SnapshotZip.manifests(manifests));
  }

  static Summary read(InputStream in, String name, Groups groups) throws IOException {
    ArchiveEnd end = new ArchiveEnd(in);
    try (ZipInputStream zip = new ZipInputStream(new BufferedInputStream(end, BUFFER_BYTES))) {
      MessageDigest digest = Digests.sha256();
      ClusterDescription cluster = head(zip, name, digest);
      List<String> ids = new ArrayList<>();
      long bytes = 0;
      String next = next(zip);
      for (; !next.equals(END) && !next.startsWith(MISSING); next = next(zip)) {
        JsonObject overrides = json(zip, digest);
        String entry = next(zip);
        SnapshotManifest manifest =
            SnapshotZip.read(
                new Tee(zip, (chunk, offset, count) -> {}),
                name + ", group " + (ids.size() + 1),
                groups.next(overrides));
        if (!entry.equals(entryName(manifest.groupId(), "zip"))) {
          throw new ZipException(
              format("group '%s' is stored under another name", manifest.groupId()));
        }
        digest.update(fingerprint(manifest));
        ids.add(manifest.groupId());
        bytes += manifest.bytes();
      }
      Missing missing = new Missing(new ArrayList<>(), new ArrayList<>());
      for (; !next.equals(END); next = next(zip)) {
        JsonObject part = json(zip, digest);
        missing.groupIds().addAll(JsonLists.strings(part.getJsonArray("groups")));
        missing.nodeIds().addAll(JsonLists.strings(part.getJsonArray("nodes")));
      }
      if (!Arrays.equals(zip.readNBytes(JSON_BYTES_MAX), digest.digest())) {
        throw new ZipException("a group is missing or was changed");
      }
      if (zip.getNextEntry() != null || !end.isComplete()) {
        throw new ZipException("it is truncated, or has bytes after its end");
      }
      return new Summary(cluster, ids, bytes, missing);
    } catch (ZipException | EOFException | ClassCastException | IllegalArgumentException e) {
      throw corrupt(name, e);
    }
  }

  private static ClusterDescription head(ZipInputStream zip, String name, MessageDigest digest)
      throws IOException {
    if (!next(zip).equals(HEAD)) {
      throw new ZipException("it does not begin with " + HEAD);
    }
    JsonObject head = json(zip, digest);
    try {
      int version = head.getInteger("version", 0);
      if (version != VERSION) {
        throw new StorageException(
            StorageException.Kind.IO_ERROR,
            format(
                "'%s' has format version %d, but this release reads %d: use the raftctl that wrote it",
                name, version, VERSION));
      }
      return ClusterDescription.fromJson(head);
    } catch (ClassCastException | NullPointerException e) {
      throw new IllegalArgumentException("its description cannot be read", e);
    }
  }

  private static String next(ZipInputStream zip) throws IOException {
    ZipEntry entry = zip.getNextEntry();
    if (entry == null) {
      throw new EOFException("it is incomplete");
    }
    return entry.getName();
  }

  private static JsonObject json(ZipInputStream zip, MessageDigest digest) throws IOException {
    byte[] text = zip.readNBytes(JSON_BYTES_MAX);
    digest.update(text);
    try {
      return new JsonObject(Buffer.buffer(text));
    } catch (DecodeException | ClassCastException e) {
      throw new IllegalArgumentException("an entry is not the expected JSON object", e);
    }
  }

  /** Identifies a snapshot, independently of how a release encodes its manifest. */
  private static byte[] fingerprint(SnapshotManifest manifest) {
    StringBuilder text =
        new StringBuilder(
            format(
                "%s/%s/%d/%d",
                manifest.clusterId(),
                manifest.groupId(),
                manifest.lastIndex(),
                manifest.lastTerm()));
    manifest.files().forEach(file -> text.append('/').append(file.sha256()));
    return text.toString().getBytes(StandardCharsets.UTF_8);
  }

  private static String entryName(String groupId, String extension) {
    return "groups/" + groupId + "." + extension;
  }

  private static StorageException corrupt(String name, Exception cause) {
    return new StorageException(
        StorageException.Kind.CORRUPT,
        format(
            "'%s' is not a valid backup of a cluster: %s. Use another copy, or take it again",
            name, cause.getMessage()),
        cause);
  }

  /** Writes an archive, which is valid only after {@link #finish}. */
  public static final class Writer {
    private final ZipOutputStream zip;
    private final ClusterDescription cluster;
    private final MessageDigest digest = Digests.sha256();
    private final List<String> ids = new ArrayList<>();
    private long bytes;

    /** Begins an archive. The stream is never closed. */
    public Writer(OutputStream out, ClusterDescription cluster) throws IOException {
      this.zip = new ZipOutputStream(new BufferedOutputStream(out, BUFFER_BYTES));
      this.cluster = cluster;
      zip.setLevel(Deflater.NO_COMPRESSION);
      put(HEAD, JsonObject.of("version", VERSION).mergeIn(cluster.toJson()));
    }

    /** Copies the backup of a group while verifying it. After a failure the archive is unusable. */
    public void add(String groupId, JsonObject overrides, InputStream backup) throws IOException {
      put(entryName(groupId, "json"), overrides);
      zip.putNextEntry(new ZipEntry(entryName(groupId, "zip")));
      SnapshotManifest manifest =
          SnapshotZip.read(new Tee(backup, zip::write), "group " + groupId, SnapshotZip.NOWHERE);
      if (!manifest.groupId().equals(groupId)
          || !manifest.clusterId().equals(cluster.clusterId())) {
        throw new IllegalArgumentException(
            format(
                "received group '%s' of cluster '%s' instead of '%s' of '%s': name only the consoles of one cluster",
                manifest.groupId(), manifest.clusterId(), groupId, cluster.clusterId()));
      }
      digest.update(fingerprint(manifest));
      ids.add(groupId);
      bytes += manifest.bytes();
    }

    private void put(String entry, JsonObject json) throws IOException {
      byte[] text = json.toBuffer().getBytes();
      digest.update(text);
      zip.putNextEntry(new ZipEntry(entry));
      zip.write(text);
    }

    /** Ends a whole archive, and flushes it. */
    public Summary finish() throws IOException {
      return finish(Missing.NONE);
    }

    /** Ends an archive that may lack groups, and flushes it. */
    public Summary finish(Missing missing) throws IOException {
      int count = Math.max(missing.groupIds().size(), missing.nodeIds().size());
      for (int from = 0; from < count; from += MISSING_PER_ENTRY) {
        put(
            MISSING + from / MISSING_PER_ENTRY + ".json",
            JsonObject.of(
                "groups", part(missing.groupIds(), from), "nodes", part(missing.nodeIds(), from)));
      }
      zip.putNextEntry(new ZipEntry(END));
      zip.write(digest.digest());
      zip.finish();
      zip.flush();
      return new Summary(cluster, ids, bytes, missing);
    }

    private static JsonArray part(List<String> ids, int from) {
      return new JsonArray(ids.stream().skip(from).limit(MISSING_PER_ENTRY).toList());
    }
  }
}
