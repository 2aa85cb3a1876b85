package io.vertxraft.compatibility;

import static io.vertxraft.compatibility.Calls.result;
import static io.vertxraft.compatibility.Calls.retried;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.Member;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftStatus;
import io.vertxraft.ReplicaResult;
import io.vertxraft.ReplicaVerdict;
import io.vertxraft.SnapshotOutcome;
import io.vertxraft.grpc.GrpcTransportOptions;
import io.vertxraft.leveldb.SnapshotArchive;
import io.vertxraft.leveldb.SnapshotImport;
import io.vertxraft.leveldb.SnapshotInspector;
import io.vertxraft.spi.GroupIdentity;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.spi.SnapshotManifest;
import io.vertxraft.tools.harness.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/**
 * Three members of one kind in this JVM, on real directories and free ports. The recorded release
 * runs {@link #write} and then, after a restart, {@link #read}. Later releases must read the same.
 */
abstract class Cluster {
  static final List<String> INITIAL_MEMBERS = List.of("n1", "n2", "n3");

  /** The delay of timers that are pending in the recording and fire soon after a restart. */
  static final long SOON_MS = 2_500;

  private static final int CONNECT_TIMEOUT_MS = 600_000;

  /** A running member. */
  record Running(Http http, Supplier<Future<?>> stop) {}

  final Vertx vertx = Vertx.vertx();
  private final Map<String, Running> running = new TreeMap<>();
  private final Map<String, Integer> peerPorts = new ConcurrentHashMap<>();
  private final Map<String, Promise<PeerAddress>> listening = new ConcurrentHashMap<>();
  private final String folder;
  private Path directory;
  private long soonSinceNanos;

  /** Takes the prefix of this kind's files in a baseline. */
  Cluster(String folder) {
    this.folder = folder;
  }

  abstract Running launch(String id) throws Exception;

  /** Returns the running replicas by node id, or by node and group id on hosts. */
  abstract Map<String, RaftNode> replicas();

  /** Writes a snapshot and a log after it, and returns the sessions that a test can retry. */
  abstract JsonArray write() throws Exception;

  /** Returns all application data that a member serves, once the short timers have fired. */
  abstract JsonObject readData(String id) throws Exception;

  /** Returns the recorded parts that the upgrade from a release changes on purpose. */
  Set<String> changedByUpgrade(EarlierRelease release) {
    return Set.of();
  }

  /** Returns whether the checksum of the state is independent of the time. */
  boolean hasStableChecksum() {
    return true;
  }

  /** Returns whether a member is a witness, which is not among the {@link #replicas}. */
  boolean isWitness(String id) {
    return false;
  }

  /** Returns the members whose directories are recorded. The last one must be running. */
  List<String> recordedIds() {
    return runningIds();
  }

  final String file(String name) {
    return folder + name;
  }

  final Path data(String id) {
    return directory.resolve(id);
  }

  final Http http(String id) {
    return running.get(id).http();
  }

  final List<String> runningIds() {
    return List.copyOf(running.keySet());
  }

  final String address(String id) {
    return "127.0.0.1:" + peerPort(id);
  }

  private int peerPort(String id) {
    return peerPorts.computeIfAbsent(id, absent -> FreePorts.next());
  }

  final String members() {
    return INITIAL_MEMBERS.stream()
        .map(id -> id + "=" + address(id) + (isWitness(id) ? "/witness" : ""))
        .collect(Collectors.joining(","));
  }

  /**
   * The logs contain the ports of the recording, which a member tries if the resolved address
   * fails. The resolver therefore answers only while the peer is listening.
   */
  final void configure(RaftOptions raft, GrpcTransportOptions transport) {
    raft.setPeerResolver(id -> listening(id).future());
    transport.setConnectTimeoutMs(CONNECT_TIMEOUT_MS);
    // Without the log before the snapshot, a replay cannot hide an unreadable snapshot.
    // The interval begins at a random time, and its snapshot would replace the recorded one.
    raft.getSnapshots().setRetainEntries(0).setRetainBytes(0).setIntervalMs(0);
  }

  /** Uses the file, which earlier releases ignore. A recorded directory must start without it. */
  static void requestBootstrapIfNew(Path data) {
    try {
      if (Files.notExists(data.resolve("identity.json"))) {
        Files.writeString(Files.createDirectories(data).resolve("bootstrap"), "");
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Promise<PeerAddress> listening(String id) {
    return listening.computeIfAbsent(id, absent -> Promise.promise());
  }

  final void start(Path newDirectory, List<String> ids) throws Exception {
    directory = newDirectory;
    ids.stream().findFirst().map(this::data).ifPresent(Cluster::requestBootstrapIfNew);
    for (String id : ids) {
      startWithoutWaiting(id);
    }
    running.values().forEach(member -> member.http().get("/health"));
  }

  /** Starts a member without waiting until it is healthy. */
  final void startWithoutWaiting(String id) throws Exception {
    running.put(id, launch(id));
    announce(id);
  }

  /** Makes the resolver answer for a member, until {@link #withdraw}. */
  final void announce(String id) {
    listening(id).complete(peerAddress(id));
  }

  final PeerAddress peerAddress(String id) {
    return new PeerAddress(id, "127.0.0.1", peerPort(id));
  }

  final void withdraw(String id) {
    listening.remove(id);
  }

  /** Starts a member on each directory of an archive. */
  final void open(Path archive, Path newDirectory) throws Exception {
    unzip(archive, newDirectory);
    try (Stream<Path> all = Files.list(newDirectory)) {
      start(newDirectory, all.map(data -> data.getFileName().toString()).sorted().toList());
    }
  }

  /** Starts a new group from the newest snapshot of n1 in an archive. */
  final void restore(Path archive, Path newDirectory) throws Exception {
    Path old = newDirectory.resolve("old");
    unzip(archive, old);
    restoreFrom(old, newDirectory);
  }

  /** Replaces the running group by a new one that starts from the newest snapshot of n1. */
  final void restoreInPlace() throws Exception {
    stop(INITIAL_MEMBERS);
    restoreFrom(Files.move(directory, directory.resolveSibling("replaced")), directory);
  }

  private void restoreFrom(Path old, Path newDirectory) throws Exception {
    Path backup = old.resolve("backup.zip");
    export(old.resolve("n1"), backup);
    restoreBackup(backup, newDirectory);
  }

  /** Writes the newest snapshot of a stopped member to a backup. */
  static void export(Path data, Path backup) throws IOException {
    try (SnapshotInspector inspector = SnapshotInspector.open(data)) {
      inspector.export(
          Collections.max(
              inspector.snapshots(),
              Comparator.comparingLong(SnapshotInspector.Snapshot::lastIndex)),
          backup);
    }
  }

  /** Starts a new group from a backup. */
  final void restoreBackup(Path backup, Path newDirectory) throws Exception {
    importBackup(backup, newDirectory);
    start(newDirectory, INITIAL_MEMBERS);
  }

  /** Creates the directories of a new group from a backup. */
  static void importBackup(Path backup, Path newDirectory) throws IOException {
    SnapshotManifest manifest = SnapshotArchive.verify(backup);
    for (String id : INITIAL_MEMBERS) {
      GroupIdentity owner = new GroupIdentity(manifest.clusterId(), manifest.groupId(), id);
      SnapshotImport.run(backup, newDirectory.resolve(id), owner, Set.copyOf(INITIAL_MEMBERS));
    }
  }

  static void zip(ZipOutputStream zip, Path root, String id) throws IOException {
    try (Stream<Path> all = Files.walk(root.resolve(id))) {
      for (Path path : all.sorted().toList()) {
        boolean isFile = Files.isRegularFile(path);
        zip.putNextEntry(new ZipEntry(root.relativize(path) + (isFile ? "" : "/")));
        if (isFile) {
          Files.copy(path, zip);
        }
      }
    }
  }

  static void unzip(Path archive, Path into) throws IOException {
    try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(archive))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Path target = into.resolve(entry.getName());
        Files.createDirectories(entry.isDirectory() ? target : target.getParent());
        if (!entry.isDirectory()) {
          Files.copy(zip, target);
        }
      }
    }
  }

  final void stop(List<String> ids) {
    ids.forEach(this::withdraw);
    List<Future<?>> stops = new ArrayList<>();
    ids.forEach(id -> stops.add(running.remove(id).stop().get()));
    result(Future.join(stops));
  }

  final void restart(String id) throws Exception {
    stop(List.of(id));
    start(directory, List.of(id));
  }

  final void close() {
    try {
      stop(runningIds());
    } finally {
      result(vertx.close());
    }
  }

  /** Notes that the recording is about to start its first short timer. */
  final void startingTimers() {
    soonSinceNanos = System.nanoTime();
  }

  /** Log time is never faster than the clock, so this proves that no short timer has fired. */
  final boolean timersArePending() {
    return soonSinceNanos == 0 || System.nanoTime() - soonSinceNanos < SOON_MS * 1_000_000;
  }

  /** Makes every replica save all that is committed; twice, as compaction keeps two snapshots. */
  final void snapshot() {
    for (int round = 0; round < 2; round++) {
      replicas().values().forEach(Cluster::check);
      for (RaftNode node : replicas().values()) {
        Calls.eventually(
            () ->
                assertThat(result(node.snapshot()).getOutcome()).isEqualTo(SnapshotOutcome.TAKEN));
      }
    }
    for (RaftNode node : replicas().values()) {
      Calls.eventually(() -> assertThat(result(node.status()).getFirstIndex()).isGreaterThan(1));
    }
  }

  /** Asserts that all replicas of a group have the same state, and returns its checksum. */
  static String check(RaftNode node) {
    List<ReplicaResult> results =
        retried(
            () -> {
              List<ReplicaResult> all = result(node.checkReplicas());
              RaftStatus status = result(node.status());
              assertThat(all)
                  .hasSameSizeAs(
                      status.getMembers().stream().filter(one -> !one.isWitness()).toList())
                  .allMatch(replica -> replica.getVerdict() == ReplicaVerdict.AGREES);
              // A model has none in format version 0.
              if (!status.isFinalizationPending() || status.getEffectiveFormatVersion() > 0) {
                assertThat(all.get(0).getChecksum().getState()).isNotNull();
              }
              return all;
            });
    return results.get(0).getChecksum().getState();
  }

  /** Returns the content of the directories, on which all members must agree. */
  final JsonObject read() throws Exception {
    JsonObject content = null;
    for (String id : running.keySet()) {
      if (isWitness(id)) {
        continue;
      }
      JsonObject data = new JsonObject(readData(id).encode());
      content = content == null ? data : content;
      assertThat(data.encodePrettily()).as(id).isEqualTo(content.encodePrettily());
    }
    JsonObject incarnations = new JsonObject();
    JsonObject voters = new JsonObject();
    JsonObject snapshots = new JsonObject();
    JsonObject checksums = new JsonObject();
    for (Map.Entry<String, RaftNode> replica : replicas().entrySet()) {
      String name = replica.getKey();
      checksums.put(name, check(replica.getValue()));
      RaftStatus status = result(replica.getValue().status());
      assertThat(status.getSnapshots().getLastFailure()).as(name).isNull();
      incarnations.put(name, status.getIncarnation());
      voters.put(
          name,
          status.getMembers().stream().map(Member::getNodeId).collect(Collectors.joining(",")));
      snapshots.put(name, status.getSnapshots().getLastIndex());
    }
    content.put("incarnations", incarnations).put("voters", voters).put("snapshots", snapshots);
    // A changed checksum would make the members of two releases report divergence.
    return hasStableChecksum() ? content.put("checksums", checksums) : content;
  }

  /** Asserts that the members have all recorded content, and returns that. */
  final JsonObject assertContent(EarlierRelease release) throws Exception {
    JsonObject recorded = release.json(file("members.json"));
    // A second execution of any of these commands would have another reply.
    assertThat(objects(recorded, "sessions"))
        .isNotEmpty()
        .allSatisfy(
            session -> {
              RaftNode node = replicas().get(session.getString("replica", "n1"));
              assertThat(Sessions.retry(node, session)).isEqualTo(session.getBuffer("reply"));
            });
    JsonObject content = read();
    for (String part : recorded.fieldNames()) {
      if (!part.equals("sessions") && !changedByUpgrade(release).contains(part)) {
        assertThat(content.getValue(part)).as(part).isEqualTo(recorded.getValue(part));
      }
    }
    return recorded;
  }

  static List<JsonObject> objects(JsonObject parent, String name) {
    return parent.getJsonArray(name, new JsonArray()).stream().map(JsonObject.class::cast).toList();
  }
}
