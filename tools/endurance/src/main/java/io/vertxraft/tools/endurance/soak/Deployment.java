package io.vertxraft.tools.endurance.soak;

import io.vertxraft.tools.endurance.cluster.Links;
import io.vertxraft.tools.endurance.event.Event;
import io.vertxraft.tools.endurance.group.Group;
import io.vertxraft.tools.endurance.group.Site;
import io.vertxraft.tools.endurance.group.Violation;
import io.vertxraft.tools.endurance.store.StoreMain;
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
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;

/** A {@link Site} whose members connect through {@link Links}, and its operations by raftctl. */
final class Deployment {
  private static final int PARTITION_MS_MAX = 20_000;

  /**
   * A shard reaches it in about two minutes. With the default, the log of each new replica would
   * grow for twenty minutes, and moves and repairs create replicas more often than that.
   */
  private static final String SHARD_SNAPSHOT_LOG_BYTES = Long.toString(8L << 20);

  private final Kind kind;
  private final Site site;
  private final Path witnessJar;
  private final Group group;
  private final Links links = new Links();
  private final Map<ServerProcess, List<Integer>> ports = new HashMap<>();
  private String initialMembers;

  /** The model that the application was last converted to, or null. */
  private String model;

  /** The program that the members run. */
  enum Kind {
    APP,
    TRANSACTIONAL,
    SHARDS,
    CLUSTER;

    /** Returns the models that succeed the first one after the upgrade, in order. */
    List<String> models() {
      return switch (this) {
        case APP -> List.of(StoreMain.MANAGED);
        case TRANSACTIONAL -> List.of(StoreMain.MANAGED, StoreMain.TRANSACTIONAL);
        case SHARDS, CLUSTER -> List.of();
      };
    }

    Path jarOf(Release release) {
      return this == SHARDS ? release.server() : release.store();
    }

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  Deployment(Kind kind, Site site, Path witnessJar) {
    this.kind = kind;
    this.site = site;
    this.witnessJar = witnessJar;
    this.group = site.group();
  }

  Site site() {
    return site;
  }

  Kind kind() {
    return kind;
  }

  /** Creates the group on the earlier release, and writes every key. */
  void start() throws IOException, InterruptedException {
    List<String> members = new ArrayList<>();
    for (ServerProcess member : group.members()) {
      members.add(member.id() + "=" + relayPeerPort(member));
      if (kind == Kind.CLUSTER) {
        member.set("--event-bus", relayedAddress(member));
      } else if (kind == Kind.SHARDS) {
        member.set("--snapshot-log-bytes", SHARD_SNAPSHOT_LOG_BYTES);
      } else {
        addConsole(member);
      }
    }
    initialMembers = String.join(",", members);
    group.members().forEach(member -> member.set("--members", initialMembers));
    site.start();
    group.members().forEach(Group::neverBootstrap);
    Group.await(group.load().fill());
  }

  private String relayPeerPort(ServerProcess member) throws IOException {
    String address = relayedAddress(member);
    member.set("--address", address);
    member.set("--bind", address.replace(Links.PUBLIC_HOST, Links.PRIVATE_HOST));
    return address;
  }

  private String relayedAddress(ServerProcess member) throws IOException {
    int port = FreePorts.next();
    links.open(port);
    ports.computeIfAbsent(member, first -> new ArrayList<>()).add(port);
    return Links.PUBLIC_HOST + ":" + port;
  }

  private static void addConsole(ServerProcess member) {
    member.set("--console", Integer.toString(FreePorts.next()));
  }

  /** Upgrades the library. The first member is never restarted by a fault, so its leaks add up. */
  String upgrade() throws IOException, InterruptedException {
    for (ServerProcess member : group.members()) {
      member.setJar(site.server());
      if (kind == Kind.CLUSTER) {
        addConsole(member);
      } else if (kind == Kind.SHARDS) {
        Repair.enable(member);
      }
      restart(member);
    }
    raftctl("finalize-upgrade");
    group.spare(group.members().get(0));
    return "upgraded and finalized";
  }

  /** Switches to the next model by a rolling upgrade of the application. */
  String convert(String next) throws IOException, InterruptedException {
    for (ServerProcess member : group.members()) {
      if (AppAudit.isFrom(group.get(group.members().get(0), StoreMain.AUDIT), next)) {
        throw new Violation("the state was converted before " + member + " was upgraded");
      }
      // The upgraded member tries the conversion on this snapshot.
      site.raftctl("snapshot", "take", "--url", urlOf(member)).runChecked();
      restart(member.set("--model", next));
    }
    model = next;
    return "converted to a " + next + " model";
  }

  /** Restarts a member, and reads every key through the others meanwhile. */
  private void restart(ServerProcess member) throws IOException, InterruptedException {
    group.stop(List.of(member));
    checkWithout(member);
    group.start(List.of(member));
    site.awaitReady();
  }

  /** Adds two witnesses: one that is spared and measured, and one that faults may restart. */
  String addWitnesses() throws IOException, InterruptedException {
    for (String id : List.of("w1", "w2")) {
      ServerProcess witness = site.newWitness(id, witnessJar);
      String address = relayPeerPort(witness);
      witness.set("--members", initialMembers).set("--cluster-id", StoreMain.CLUSTER_ID);
      group.start(List.of(witness));
      raftctl("members", "add", "--witness", id + "=" + address);
      group.awaitCounted(witness);
    }
    group.spare(group.witnesses().get(0));
    return "the witnesses " + group.witnesses() + " are added";
  }

  /** Checks timers and events, and describes them; empty if the deployment has no row state. */
  Optional<String> audit() throws InterruptedException {
    return model != null ? Optional.of(AppAudit.check(group, model)) : Optional.empty();
  }

  /** Cuts a member off in one or both directions, while its clients still reach it. */
  String partition(Random random) throws InterruptedException {
    ServerProcess member = Event.victim(group, random);
    Links.Direction direction =
        Links.Direction.values()[random.nextInt(Links.Direction.values().length)];
    links.cut(member.process().handle().pid(), ports.get(member), direction);
    try {
      group.disturbed();
      checkWithout(member);
      Event.pass(random, 0, PARTITION_MS_MAX);
    } finally {
      links.heal();
    }
    group.disturbed();
    return member + " is partitioned (" + direction + ")";
  }

  private void checkWithout(ServerProcess absent) throws InterruptedException {
    group.awaitService();
    List<Integer> others =
        group.members().stream().filter(one -> one != absent).map(ServerProcess::httpPort).toList();
    Group.await(group.load().check(others, 0));
  }

  /** Moves a replica of a sharded store, or else the leadership. */
  String move(Random random) throws IOException, InterruptedException {
    if (kind != Kind.SHARDS) {
      ServerProcess target = group.any(random);
      group.transferLeadership(target);
      return "the leadership moves to " + target;
    }
    List<String> move = site.shards().possibleMove(random);
    raftctl("groups", "move", move.get(0), "--from", move.get(1), "--to", move.get(2));
    return move.get(0) + " moves from " + move.get(1) + " to " + move.get(2);
  }

  /** Restores a backup as a new group, which must have every write acknowledged before it. */
  String backUp() throws IOException, InterruptedException {
    int[] promises = Group.await(group.load().promises());
    Path backup = site.directory().resolve("backup.zip");
    Path home = site.directory().resolve("r1");
    raftctl("backup", backup.toString());
    site.raftctl("restore", backup.toString(), home.resolve("data").toString())
        .arguments("--cluster-id", "restored", "--node-id", "r1", "--member", "r1")
        .runChecked();
    Map<String, String> flags =
        switch (kind) {
          case APP, TRANSACTIONAL -> Map.of("--model", model);
          case SHARDS -> Map.of();
          case CLUSTER -> Map.of("--event-bus", Links.PRIVATE_HOST + ":" + FreePorts.next());
        };
    site.checkCopy("restored", "r1", promises, flags);
    long bytes = Files.size(backup);
    Launcher.of("rm", "-rf", backup.toString(), home.toString()).runChecked();
    return String.format(Locale.ROOT, "a backup of %.1f MB is restored", bytes / 1e6);
  }

  private void raftctl(String... words) throws IOException, InterruptedException {
    String urls = group.members().stream().map(Deployment::urlOf).collect(Collectors.joining(","));
    site.raftctl(words).environment(Map.of("RAFTCTL_URL", urls)).runChecked();
  }

  private static String urlOf(ServerProcess member) {
    return Links.PRIVATE_HOST + ":" + member.httpPort();
  }

  /** Stops everything; see {@link Site#close}. */
  void close(boolean keep) throws IOException, InterruptedException {
    links.close();
    site.close(keep);
  }

  @Override
  public String toString() {
    return kind.toString();
  }
}
