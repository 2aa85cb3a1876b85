package io.vertxraft.leveldb.impl.archive;

import static io.vertxraft.impl.text.Text.format;
import static io.vertxraft.leveldb.impl.directory.Threads.await;

import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.backup.HostDirectory;
import io.vertxraft.impl.host.Placement;
import io.vertxraft.leveldb.impl.directory.FreeSpace;
import io.vertxraft.leveldb.impl.directory.IdentityFile;
import io.vertxraft.leveldb.impl.directory.RestoreNote;
import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.spi.GroupCatalog;
import io.vertxraft.spi.RaftStorage;
import io.vertxraft.spi.SnapshotManifest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Function;

/**
 * Initializes one host of a new cluster from a {@link ClusterArchive}.
 *
 * <p>Every node computes the same {@link Placement} from the same arguments. Each group then starts
 * as after a {@link io.vertxraft.leveldb.SnapshotImport}.
 */
public final class ClusterImport {
  /**
   * The new host.
   *
   * @param nodes the ids of all hosts
   * @param replicas the number of replicas of each group; 0 for as many as it had voters, and at
   *     most one per node
   * @param zones by node, for those that have one
   */
  public record Target(
      String clusterId, String nodeId, Set<String> nodes, int replicas, Map<String, String> zones) {
    /** Creates a target without zones. */
    public Target(String clusterId, String nodeId, Set<String> nodes, int replicas) {
      this(clusterId, nodeId, nodes, replicas, Map.of());
    }
  }

  /**
   * A finished import.
   *
   * @param held the number of groups that have a replica on this host
   */
  public record Result(ClusterArchive.Summary backup, int held) {}

  /** The catalogue of this module's storage. */
  public interface Catalog extends GroupCatalog {
    /** Creates a replica like {@link #create(String, byte[])}, but with a given incarnation. */
    Future<Replica> create(String groupId, byte[] record, long incarnation);
  }

  private static final int VOTERS_MAX = 9;

  private final Target target;
  private final List<String> nodes;
  private final RaftStorage storage;
  private final Catalog catalog;
  private final Placement placement;

  /** The voters of the groups, each set joined by commas. */
  private final Set<String> placements = new TreeSet<>();

  private Unpacking unpacking;
  private int replicasMax;
  private int held;

  private ClusterImport(Target target, RaftStorage storage) throws IOException {
    this.target = target;
    this.nodes = target.nodes().stream().sorted().toList();
    this.storage = storage;
    this.catalog =
        (Catalog) await(storage.catalog(target.clusterId(), target.nodeId(), Runnable::run));
    Map<String, Placement.Node> ready = new TreeMap<>();
    for (String id : nodes) {
      ready.put(
          id,
          new Placement.Node(
              Placement.Condition.READY, target.zones().get(id), Integer.MAX_VALUE, 0, true));
    }
    this.placement = new Placement(ready);
  }

  /**
   * Imports this host's share of an archive, and verifies all of it. Blocks, and fails like {@link
   * io.vertxraft.leveldb.SnapshotImport#run}.
   *
   * @param content the bytes of the archive
   * @param storages creates a storage of this module for a directory
   */
  public static Result run(
      Path archive,
      InputStream content,
      Path directory,
      Target target,
      Function<Path, RaftStorage> storages)
      throws IOException {
    if (!target.nodes().contains(target.nodeId())) {
      throw new IllegalArgumentException(
          format("node '%s' is not one of the members %s", target.nodeId(), target.nodes()));
    }
    if (!target.nodes().containsAll(target.zones().keySet())) {
      throw new IllegalArgumentException(
          format(
              "the zones %s name a node that is not one of the members %s",
              target.zones(), target.nodes()));
    }
    int limit = Math.min(VOTERS_MAX, target.nodes().size());
    if (target.replicas() < 0 || target.replicas() > limit) {
      throw new IllegalArgumentException(
          format(
              "a group cannot have %d replicas on %d nodes: choose 1 to %d",
              target.replicas(), target.nodes().size(), limit));
    }
    Path home = directory.toAbsolutePath().normalize();
    StagedImport.requireEmpty(home);
    return StagedImport.stage(
        home,
        Files.size(archive),
        FreeSpace.ofFileSystem(),
        building -> {
          RaftStorage storage = storages.apply(building);
          try {
            return new ClusterImport(target, storage).fill(content, archive.toString(), building);
          } finally {
            await(storage.close());
          }
        });
  }

  private Result fill(InputStream content, String name, Path building) throws IOException {
    ClusterArchive.Summary backup =
        ClusterArchive.read(
            content,
            name,
            overrides -> {
              finishGroup();
              unpacking =
                  new Unpacking(storage, target.nodeId(), exported -> create(exported, overrides));
              return unpacking;
            });
    finishGroup();
    await(catalog.putHostRecord(HostDirectory.restoredHost(placements)));
    new RestoreNote(backup.cluster(), replicasMax).write(building);
    return new Result(backup, held);
  }

  private void finishGroup() throws IOException {
    if (unpacking != null && unpacking.finish() != null) {
      held++;
    }
  }

  /** Places a group, and returns the manifest of its new local replica, or null if it gets none. */
  private SnapshotManifest create(SnapshotManifest exported, JsonObject overrides)
      throws IOException {
    int count =
        target.replicas() > 0 ? target.replicas() : Math.min(nodes.size(), voterCount(exported));
    replicasMax = Math.max(replicasMax, count);
    Set<String> voters = new TreeSet<>();
    while (voters.size() < count) {
      String chosen = placement.choose(nodes, voters, count);
      voters.add(chosen);
      placement.addReplicas(chosen, 1);
    }
    placements.add(String.join(",", voters));
    if (!voters.contains(target.nodeId())) {
      return null;
    }
    SnapshotManifest manifest = successor(exported, voters);
    byte[] record = HostDirectory.restoredReplica(voters, overrides).toBuffer().getBytes();
    long incarnation = MembershipEntry.Member.imported(manifest.lastIndex(), IdentityFile.draw());
    await(catalog.create(manifest.groupId(), record, incarnation));
    return manifest;
  }

  /**
   * Counts the target roles, because a move or a lost disk changes the present ones for a while.
   */
  static int voterCount(SnapshotManifest exported) {
    long wished =
        exported.membership().members().stream()
            .filter(member -> member.wish() == MembershipEntry.Seat.VOTER)
            .count();
    return wished > 0 ? (int) wished : Math.max(1, exported.configuration().voters().size());
  }

  /**
   * The voters take part in the gap, so replicas that disagree on them never count for each other.
   */
  private SnapshotManifest successor(SnapshotManifest exported, Set<String> voters) {
    String placed = target.clusterId() + "/" + String.join(",", voters);
    String name = UUID.nameUUIDFromBytes(placed.getBytes(StandardCharsets.UTF_8)).toString();
    SnapshotManifest next = exported.restoredAs(name, exported.groupId(), voters);
    return new SnapshotManifest(
        target.clusterId(),
        next.groupId(),
        next.lastIndex(),
        next.lastTerm(),
        next.term(),
        next.configuration(),
        next.sessions(),
        next.savedAtMs(),
        next.files(),
        next.membership(),
        next.skippedIndexes());
  }
}
