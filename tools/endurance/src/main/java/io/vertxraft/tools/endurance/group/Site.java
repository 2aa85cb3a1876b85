package io.vertxraft.tools.endurance.group;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertxraft.tools.endurance.load.Findings;
import io.vertxraft.tools.endurance.load.KvClient;
import io.vertxraft.tools.endurance.load.Ledger;
import io.vertxraft.tools.endurance.load.Load;
import io.vertxraft.tools.endurance.load.Workload;
import io.vertxraft.tools.harness.FreePorts;
import io.vertxraft.tools.harness.Launcher;
import io.vertxraft.tools.harness.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Owns the resources of one group: ports, directories, disks and load. */
public final class Site {
  /** The servers' request timeout, kept short so that clients move on quickly. */
  private static final String ANSWER_MS = "3000";

  /** Makes each move of a shard last long enough to be interrupted. */
  private static final String MOVE_BYTES_PER_SECOND = "150000";

  /** Five servers share the machine, and one of them is usually starting. */
  private static final int SHARDED_WRITES_PER_SECOND = 20;

  /** The server's accounted size per key, excluding the value. */
  private static final int KEY_BYTES = 128 + 8;

  /** The heap that the manual names. */
  private static final int WITNESS_HEAP_MEGABYTES = 128;

  /** How the members form groups. */
  public enum Layout {
    /** One group, in which all are initial members. */
    GROUP,
    /** One group that grows from one member, with peer traffic through a {@link Network}. */
    GROWN_GROUP,
    /** A sharded store, in which all are initial members. */
    SHARDS,
    /** A sharded store that starts with three of the members, and moves replicas slowly. */
    GROWING_SHARDS;

    boolean isSharded() {
      return this == SHARDS || this == GROWING_SHARDS;
    }
  }

  /**
   * The configuration of a group.
   *
   * @param directory the group's directory, to be created
   * @param members the number of members
   * @param server the release under test
   * @param raftctl the raftctl jar, or null
   * @param first the release that members start on
   * @param smallDisks whether each member has its own file system
   * @param layout how the members form groups
   * @param workload the workload
   * @param keys the number of keys
   * @param rate the maximum number of writes per second
   * @param timeoutsMax the recovery deadline, in election timeouts
   * @param seed the seed of the load
   */
  public record Plot(
      Path directory,
      int members,
      Path server,
      Path raftctl,
      Path first,
      boolean smallDisks,
      Layout layout,
      Workload workload,
      int keys,
      int rate,
      int timeoutsMax,
      long seed) {}

  private final Plot plot;
  private final KvClient client;
  private final Map<String, SmallDisk> disks = new HashMap<>();
  private final List<ServerProcess> processes = new ArrayList<>();
  private final Thread abandoned = new Thread(this::abandon, "endurance-abandoned");
  private final Network network = new Network();

  /** The peer address of each member, as {@code id=host:port}. */
  private final List<String> addresses = new ArrayList<>();

  private final Group group;
  private final Shards shards;

  /** Makes directories and disks; nothing runs yet. */
  public Site(Plot plot, Vertx vertx, Findings findings) throws IOException, InterruptedException {
    this.plot = plot;
    Runtime.getRuntime().addShutdownHook(abandoned);
    Files.createDirectories(plot.directory());
    boolean grown = plot.layout() == Layout.GROWN_GROUP;
    List<Integer> ports = FreePorts.find(plot.members());
    for (int i = 0; i < plot.members(); i++) {
      addresses.add(String.format(Locale.ROOT, "n%d=127.0.0.1:%d", i + 1, ports.get(i)));
    }
    for (int i = 0; i < plot.members(); i++) {
      String id = "n" + (i + 1);
      mountDisk(id);
      ServerProcess member = process(id, plot.first());
      member.set("--members", grown ? addresses.get(0) : String.join(",", addresses));
      if (grown) {
        int hiddenPort = FreePorts.next();
        network.proxy(id, ports.get(i), hiddenPort);
        member.set("--address", "127.0.0.1:" + ports.get(i));
        member.set("--bind", "127.0.0.1:" + hiddenPort);
        member.set("--snapshot-retain-entries", "0");
      }
      if (plot.layout().isSharded()) {
        shard(member, ports.get(i));
      }
    }
    Context context = vertx.getOrCreateContext();
    client = new KvClient(vertx);
    Load load =
        new Load(
            vertx,
            context,
            client,
            plot.workload(),
            new Ledger(plot.keys()),
            processes.stream().map(ServerProcess::httpPort).toList(),
            findings,
            plot.seed());
    group = new Group(processes, client, load, dataBytes(), plot.timeoutsMax());
    shards = new Shards(group, client);
  }

  private void mountDisk(String id) throws IOException, InterruptedException {
    if (plot.smallDisks()) {
      disks.put(id, SmallDisk.mount(directory().resolve(id + ".img"), directory().resolve(id)));
    }
  }

  /** Creates the process and the disk of a witness, without starting it or changing the members. */
  public ServerProcess newWitness(String id, Path jar) throws IOException, InterruptedException {
    mountDisk(id);
    ServerProcess witness = process(id, jar, WITNESS_HEAP_MEGABYTES);
    group.addWitness(witness);
    return witness;
  }

  private void shard(ServerProcess member, int peerPort) {
    member.set("--shards", Integer.toString(Shards.COUNT));
    member.set("--members", String.join(",", addresses.subList(0, initialNodes())));
    member.set("--address", "127.0.0.1:" + peerPort);
    member.set("--snapshot-retain-entries", "0");
    if (plot.layout() == Layout.GROWING_SHARDS) {
      member.set("--snapshot-bytes-per-second-max", MOVE_BYTES_PER_SECOND);
    }
  }

  private int initialNodes() {
    return plot.layout() == Layout.GROWING_SHARDS ? Shards.REPLICAS : plot.members();
  }

  /** Creates a member with the common options. */
  private ServerProcess process(String id, Path jar) {
    return process(id, jar, plot.workload().heapMegabytes())
        .set("--store-bytes-max", Long.toString(2 * dataBytes() + (64L << 20)));
  }

  private ServerProcess process(String id, Path jar, int heapMegabytes) {
    List<String> jvmOptions = new ArrayList<>(Launcher.LIGHT_JVM);
    jvmOptions.add("-Xmx" + heapMegabytes + "m");
    ServerProcess member = new ServerProcess(id, directory(), jar, jvmOptions);
    member.set("--apply-timeout-ms", ANSWER_MS);
    member.set("--read-timeout-ms", ANSWER_MS);
    processes.add(member);
    return member;
  }

  /** Returns the approximate data size. */
  private long dataBytes() {
    long bytes = 0;
    for (int key = 0; key < plot.keys(); key++) {
      bytes += plot.workload().valueBytes(key, 1) + KEY_BYTES;
    }
    return bytes;
  }

  /** Creates the group, starts the load, and waits until every member is ready. */
  public void start() throws IOException, InterruptedException {
    group.members().get(0).requestBootstrap();
    if (plot.layout().isSharded()) {
      List<ServerProcess> founders = group.members().subList(0, initialNodes());
      group.start(founders);
      shards.awaitSettled(founders);
      group.load().start(rate());
      return;
    }
    if (plot.layout() == Layout.GROWN_GROUP) {
      group.grow(String.join(",", addresses.subList(1, addresses.size())), rate());
    } else {
      group.start(group.members());
      group.load().start(rate());
      group.awaitService();
    }
    group.awaitReady();
  }

  private int rate() {
    boolean movesReplicas = plot.layout() == Layout.GROWING_SHARDS;
    return Math.min(
        plot.rate(), movesReplicas ? SHARDED_WRITES_PER_SECOND : plot.workload().writesPerSecond());
  }

  /** Waits until all members are ready, and all shards are healthy. */
  public void awaitReady() throws IOException, InterruptedException {
    if (plot.layout().isSharded()) {
      shards.awaitSettled(shards.nodes());
    } else {
      group.awaitReady();
    }
  }

  /** Waits until a member's new disk counts for every quorum, and returns the milliseconds. */
  public long awaitCounted(ServerProcess member) throws IOException, InterruptedException {
    if (!plot.layout().isSharded()) {
      return group.awaitCounted(member);
    }
    long start = System.nanoTime();
    awaitReady();
    return (System.nanoTime() - start) / 1_000_000;
  }

  /** Waits until all members are ready, verifies their data, and returns the number of reads. */
  public int check() throws IOException, InterruptedException {
    awaitReady();
    if (plot.layout().isSharded()) {
      shards.checkReplicas();
      return shards.checkKeys();
    }
    int reads = group.check();
    group.checkReplicas();
    return reads;
  }

  /** Returns whether the members are the nodes of a sharded store. */
  public boolean isSharded() {
    return plot.layout().isSharded();
  }

  /** Returns the shards of a sharded cluster. */
  public Shards shards() {
    return shards;
  }

  /** Returns the proxies between the members of a grown group. */
  public Network network() {
    return network;
  }

  /** Returns the group. */
  public Group group() {
    return group;
  }

  /** Returns the directory with all of the group's files. */
  public Path directory() {
    return plot.directory();
  }

  /** Returns the release under test. */
  public Path server() {
    return plot.server();
  }

  /** Returns a command that runs raftctl. */
  public Launcher raftctl(String... arguments) {
    return Launcher.jar(plot.raftctl(), Launcher.LIGHT_JVM).arguments(arguments);
  }

  /** Returns a member's own file system. */
  public SmallDisk disk(ServerProcess member) {
    return disks.get(member.id());
  }

  /**
   * Serves a directory as a single-member group, verifies all keys, and stops it.
   *
   * @param clusterId the cluster that the directory belongs to
   * @param id the only member
   * @param promises the minimum version of each key
   * @param flags further flags of the server
   */
  public void checkCopy(String clusterId, String id, int[] promises, Map<String, String> flags)
      throws IOException, InterruptedException {
    ServerProcess copy = process(id, plot.server());
    Group.neverBootstrap(copy);
    if (plot.layout().isSharded()) {
      copy.set("--shards", Integer.toString(Shards.COUNT)).set("--replicas", "1");
    }
    flags.forEach(copy::set);
    copy.set("--cluster-id", clusterId);
    copy.set("--members", String.format(Locale.ROOT, "%s=127.0.0.1:%d", id, FreePorts.next()));
    Group alone = new Group(List.of(copy), client, group.load(), dataBytes(), plot.timeoutsMax());
    alone.start(List.of(copy));
    alone.awaitReady();
    Group.await(group.load().checkCopy(copy.httpPort(), promises));
    copy.kill();
    processes.remove(copy);
  }

  /** Stops all processes and unmounts the disks. Kept data remains in plain directories. */
  public void close(boolean keep) throws IOException, InterruptedException {
    Future<Void> ended = group.load().stop();
    for (ServerProcess process : processes) {
      process.kill();
    }
    network.close();
    Group.await(ended);
    Group.await(client.close());
    for (String id : List.copyOf(disks.keySet())) {
      Path home = directory().resolve(id);
      Path kept = directory().resolve(id + ".kept");
      if (keep) {
        disks.get(id).free();
        Launcher.of("cp", "-a", "--sparse=always", home.toString(), kept.toString()).runChecked();
      }
      disks.remove(id).unmount();
      if (keep) {
        Files.move(kept, home);
      }
    }
    if (!keep) {
      Launcher.of("rm", "-rf", directory().toString()).runChecked();
    }
    Runtime.getRuntime().removeShutdownHook(abandoned);
  }

  /** Cleans up processes and mounts when the program is interrupted. */
  private void abandon() {
    try {
      for (ServerProcess process : List.copyOf(processes)) {
        process.kill();
      }
      for (SmallDisk disk : List.copyOf(disks.values())) {
        disk.detach();
      }
    } catch (IOException e) {
      System.err.println("a file system is still mounted: " + e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
