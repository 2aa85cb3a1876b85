package io.vertxraft.tools.benchmark.peer;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The libraries that are measured. Their classes are loaded only in the processes of their members.
 */
public enum Library {
  /** This project. */
  OURS(
      "ours",
      "vertx-raft",
      "VertxRaftMember",
      EnumSet.allOf(ReadKind.class),
      false,
      "LevelDB storage and GrpcTransport with their defaults, on epoll; every write is"
          + " synced; groups share one Vert.x instance, transport and storage per process;"
          + " the load is generated on the member's event loop (for the other libraries, on"
          + " their own loop or on the thread that completes the call)"),
  /** This project, with its other transport. */
  OURS_SOCKET(
      "ours-socket",
      "vertx-raft over sockets",
      "VertxRaftSocketMember",
      EnumSet.allOf(ReadKind.class),
      false,
      "like ours, but with the socket transport"),
  /** This project over sockets, called from another event loop. */
  OURS_APART(
      "ours-apart",
      "vertx-raft over sockets, called from another event loop",
      "VertxRaftApartMember",
      EnumSet.allOf(ReadKind.class),
      false,
      "like ours-socket, but the load is generated on a separate event loop"),
  /** This project without plain sockets. */
  OURS_GRPC(
      "ours-grpc",
      "vertx-raft over gRPC",
      "VertxRaftGrpcMember",
      EnumSet.allOf(ReadKind.class),
      false,
      "like ours, but with gRPC between members"),
  /** This project at another commit. */
  EARLIER(
      "earlier",
      "vertx-raft, earlier",
      "VertxRaftMember",
      EnumSet.allOf(ReadKind.class),
      false,
      "like ours, but with the jars that --earlier names"),
  /** The bank in a managed model. */
  MANAGED(
      "managed",
      "RaftApp, managed",
      "io.vertxraft.tools.benchmark.app.BankPeer$Managed",
      EnumSet.noneOf(ReadKind.class),
      false,
      "a RaftApp with its defaults, also for snapshots; every command is a deposit into one of"
          + " 10,000 accounts, whatever the payload"),
  /** The bank in a transactional model. */
  TRANSACTIONAL(
      "transactional",
      "RaftApp, transactional",
      "io.vertxraft.tools.benchmark.app.BankPeer$Transactional",
      EnumSet.noneOf(ReadKind.class),
      false,
      "like managed, but only the leader runs the handlers"),
  /** SOFAJRaft. */
  JRAFT(
      "jraft",
      "SOFAJRaft",
      "JraftMember",
      EnumSet.allOf(ReadKind.class),
      true,
      "RocksDB log storage with sync on, pipelined replication, rings of 16,384, batches of 32 tasks, rpc"
          + " by bolt with epoll: its defaults; tasks with a closure at the leader; several groups share"
          + " the server and timers, and have a RocksDB each; above 64 groups, rings of 1,024 and no preallocation"),
  /** jgroups-raft. */
  JGROUPS(
      "jgroups",
      "jgroups-raft",
      "JgroupsMember",
      EnumSet.of(ReadKind.READ_INDEX),
      true,
      "FileBasedLog with fsync, max_log_size unlimited unless snapshots are measured, TCP without delay, UFC credits of 8 MB, FRAG4,"
          + " NO_DUPES, ELECTION, REDIRECT, no diagnostics; setAsync at the leader, whose answer is ignored"),
  /** Apache Ratis. */
  RATIS(
      "ratis",
      "Apache Ratis",
      "RatisMember",
      EnumSet.of(ReadKind.READ_INDEX),
      false,
      "segmented log of 64 MB segments, synced, at least every 1,024 entries; gRPC; queues of 65,536"
          + " elements, appends of up to 4 MB, write buffer of 8 MB, replies kept for 1 s for retries;"
          + " submitClientRequestAsync at the leader"),
  /** MicroRaft. */
  MICRORAFT(
      "microraft",
      "MicroRaft",
      "MicroRaftMember",
      EnumSet.allOf(ReadKind.class),
      false,
      "its SQLite store (write-ahead log, synchronous=EXTRA), compacted by a snapshot"
          + " every 50,000 commits; at most 20,000 pending entries; heartbeats every second"
          + " and a timeout of 2 s, the smallest values that work, with an election timeout"
          + " of 1 s; it has no transport, so the benchmark supplies plain TCP with blocking"
          + " threads and its own codec; replicate at the leader"),
  /** No library. */
  FLOOR(
      "floor",
      "floor",
      "FloorMember",
      EnumSet.noneOf(ReadKind.class),
      false,
      "not a library: only the syncs and messages of replication, one batch at a time, with one"
          + " thread per member and no checksums, elections or snapshots"),
  /** etcd, where it is installed. */
  ETCD(
      "etcd",
      "etcd",
      "EtcdMember",
      EnumSet.of(ReadKind.READ_INDEX),
      false,
      "not a library: three processes of the etcd on the PATH, with its defaults"
          + " except for a quota of 8 GiB; each command is a put of one key over gRPC, so"
          + " every call crosses a socket from a JVM next to the leader; that client"
          + " (Vert.x, one connection) is included in the CPU figure and accounts for all"
          + " allocation and heap");

  private final String key;
  private final String title;
  private final String className;
  private final EnumSet<ReadKind> reads;
  private final boolean canSkipSync;
  private final String settings;

  Library(
      String key,
      String title,
      String className,
      EnumSet<ReadKind> reads,
      boolean canSkipSync,
      String settings) {
    this.reads = reads;
    this.canSkipSync = canSkipSync;
    this.key = key;
    this.title = title;
    this.className = className;
    this.settings = settings;
  }

  /** Returns the name used on the command line. */
  public String key() {
    return key;
  }

  /** Returns its library directories. External programs use this project's libraries. */
  public List<String> libraries() {
    if (this == MANAGED || this == TRANSACTIONAL) {
      return List.of(OURS.key, "app");
    }
    return List.of(this == ETCD || this == FLOOR || isOurs() ? OURS.key : key);
  }

  /** Why it cannot be measured here, or the empty string. */
  public String missing() {
    return this == ETCD && !isOnPath(key)
        ? "skipped: there is no program " + key + " on the path"
        : "";
  }

  private static boolean isOnPath(String program) {
    String path = System.getenv().getOrDefault("PATH", "");
    return Arrays.stream(path.split(File.pathSeparator, -1))
        .anyMatch(directory -> Files.isExecutable(Path.of(directory, program)));
  }

  /** Returns whether several groups can share one process's resources. */
  public boolean canHaveGroups() {
    return isOurs() || this == JRAFT;
  }

  /** Returns whether it can be measured with a {@link SnapshotPlan}, and behind a proxy. */
  public boolean canSnapshotAndProxy() {
    return isOurs() || this == JRAFT || this == JGROUPS;
  }

  private boolean isOurs() {
    return this == OURS
        || this == EARLIER
        || this == OURS_SOCKET
        || this == OURS_GRPC
        || this == OURS_APART;
  }

  /** Returns the name used in reports. */
  public String title() {
    return title;
  }

  /** How it is set up, for reports. */
  public String settings() {
    return settings;
  }

  /** Returns whether it supports a kind of read. */
  public boolean can(ReadKind read) {
    return reads.contains(read);
  }

  /** Returns whether it can disable fsync. */
  public boolean canSkipSync() {
    return canSkipSync;
  }

  /** The library of a name on the command line, if there is one. */
  public static Optional<Library> of(String key) {
    return Arrays.stream(values()).filter(library -> library.key.equals(key)).findFirst();
  }

  /**
   * Returns the libraries, with {@link #EARLIER} if there are jars for it.
   *
   * @throws IllegalArgumentException if it is named without jars
   */
  public static List<Library> withEarlier(List<Library> named, List<Path> earlierJars) {
    List<Library> all = new ArrayList<>(named);
    if (earlierJars.isEmpty() && all.contains(EARLIER)) {
      throw new IllegalArgumentException("--peers names earlier: name its jars with --earlier");
    } else if (!earlierJars.isEmpty() && !all.contains(EARLIER)) {
      all.add(EARLIER);
    }
    return all;
  }

  /** All names for the command line. */
  public static String keys() {
    return Arrays.stream(values()).map(Library::key).collect(Collectors.joining(", "));
  }

  /** Starts a member of each group. Needs the library on the class path; blocks. */
  public List<RaftMember> start(MemberSetup setup) throws Exception {
    Class<?> type =
        Class.forName(
            className.contains(".") ? className : Library.class.getPackageName() + "." + className);
    if (!canHaveGroups()) {
      return List.of((RaftMember) type.getConstructor(MemberSetup.class).newInstance(setup));
    }
    List<RaftMember> members = new ArrayList<>();
    for (Object member :
        (List<?>) type.getMethod("startAll", MemberSetup.class).invoke(null, setup)) {
      members.add((RaftMember) member);
    }
    return members;
  }
}
