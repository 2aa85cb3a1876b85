package io.vertxraft.leveldb;

import io.vertxraft.leveldb.impl.directory.Catalog;
import io.vertxraft.leveldb.impl.directory.Identity;
import io.vertxraft.leveldb.impl.directory.IdentityFile;
import io.vertxraft.leveldb.impl.directory.ReplicaRecord;
import io.vertxraft.protocol.Origin;
import io.vertxraft.spi.StorageException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The owner of a storage directory. It is read from its identity files and catalogue, so it is also
 * available while a member runs and when the data is corrupt.
 *
 * @param directory the absolute path
 * @param formatVersion the format of the directory; {@code docs/compatibility.md} lists the
 *     releases that read it
 * @param clusterId the cluster that it belongs to
 * @param nodeId the member that it belongs to
 * @param incarnation 16 hexadecimal digits that distinguish this directory from others of the same
 *     member; null if it was written by a release without incarnations, or the file is corrupt
 * @param groups its groups, sorted by id
 * @param tombstones its buried replicas, sorted by group id and then by age
 */
public record StorageOwner(
    Path directory,
    int formatVersion,
    String clusterId,
    String nodeId,
    String incarnation,
    List<Group> groups,
    List<Tombstone> tombstones) {
  /** How often the catalogue is read, because a running member may be appending to it. */
  private static final int ATTEMPTS = 3;

  /** Copies the lists. */
  public StorageOwner {
    groups = List.copyOf(groups);
    tombstones = List.copyOf(tombstones);
  }

  /** Creates the owner of a directory without tombstones. */
  public StorageOwner(
      Path directory,
      int formatVersion,
      String clusterId,
      String nodeId,
      String incarnation,
      List<Group> groups) {
    this(directory, formatVersion, clusterId, nodeId, incarnation, groups, List.of());
  }

  /**
   * A replica that was destroyed or moved to another node.
   *
   * @param groupId the group id
   * @param incarnation the 16 hexadecimal digits of the replica's incarnation
   * @param deleted whether its data has been deleted
   */
  public record Tombstone(String groupId, String incarnation, boolean deleted) {}

  /**
   * A group in the directory.
   *
   * @param groupId the group id
   * @param identity 16 hexadecimal digits that distinguish it from other groups with the same id;
   *     null if it has none yet
   * @param voters the initial members, sorted by id
   * @param incarnation the 16 hexadecimal digits of the replica's incarnation; null until a
   *     catalogue lists the groups, because it is that of the directory
   */
  public record Group(String groupId, String identity, List<String> voters, String incarnation) {
    /** Copies the members. */
    public Group {
      voters = List.copyOf(voters);
    }

    /** Creates a group that has the incarnation of its directory. */
    public Group(String groupId, String identity, List<String> voters) {
      this(groupId, identity, voters, null);
    }
  }

  /**
   * Reads the owner of a directory.
   *
   * @throws StorageException if it is not a storage directory, its identity is corrupt, or this
   *     release does not support its format
   * @throws IOException if it cannot be read
   */
  public static StorageOwner of(Path directory) throws IOException {
    Path home = directory.toAbsolutePath().normalize();
    Identity identity = Identity.require(home);
    IdentityFile numbers = IdentityFile.read(home);
    SortedMap<String, Long> identities = numbers == null ? new TreeMap<>() : numbers.groups();
    List<Group> groups = new ArrayList<>();
    SortedSet<String> names = new TreeSet<>(identity.voters().keySet());
    names.addAll(identities.keySet());
    for (String name : names) {
      String number = Origin.text(identities.getOrDefault(name, 0L));
      groups.add(
          new Group(
              name, number, List.copyOf(identity.voters().getOrDefault(name, new TreeSet<>()))));
    }
    List<Tombstone> tombstones = new ArrayList<>();
    if (identity.hasCatalog()) {
      // After an interrupted migration, the JSON files still list groups.
      groups.clear();
      catalog(home, identity).records().stream()
          .sorted(Comparator.comparing(ReplicaRecord::groupId))
          .forEach(record -> add(record, groups, tombstones));
    }
    return new StorageOwner(
        home,
        identity.formatVersion(),
        identity.clusterId(),
        identity.nodeId(),
        numbers == null ? null : Origin.text(numbers.incarnation()),
        groups,
        tombstones);
  }

  private static Catalog catalog(Path home, Identity identity) throws IOException {
    for (int attempt = 1; ; attempt++) {
      try {
        return Catalog.read(home, identity);
      } catch (StorageException e) {
        if (attempt == ATTEMPTS) {
          throw e;
        }
      }
    }
  }

  private static void add(ReplicaRecord record, List<Group> groups, List<Tombstone> tombstones) {
    String incarnation = Origin.text(record.incarnation());
    if (record.state() == ReplicaRecord.State.LIVE) {
      List<String> voters = record.voters() == null ? List.of() : record.voters();
      groups.add(
          new Group(record.groupId(), Origin.text(record.groupIdentity()), voters, incarnation));
    } else if (record.state().isTombstone()) {
      tombstones.add(new Tombstone(record.groupId(), incarnation, !record.state().hasData()));
    }
  }
}
