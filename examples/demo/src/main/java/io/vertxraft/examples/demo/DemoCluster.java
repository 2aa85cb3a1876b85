package io.vertxraft.examples.demo;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertxraft.Bootstrap;
import io.vertxraft.Member;
import io.vertxraft.MembershipChange;
import io.vertxraft.MembershipReport;
import io.vertxraft.RaftEvent;
import io.vertxraft.RaftEventType;
import io.vertxraft.RaftException.Rejected;
import io.vertxraft.RaftNode;
import io.vertxraft.RaftOptions;
import io.vertxraft.RaftRole;
import io.vertxraft.SnapshotOptions;
import io.vertxraft.tools.harness.FreePorts;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Tracks the group's members and leader, and applies faults and membership changes. Confined to the
 * demo's context.
 */
final class DemoCluster {
  /** The id of the member that {@code --witness} makes a witness. */
  static final String WITNESS = "w1";

  private static final String HOST = "127.0.0.1";

  /** The maximum number of voters in a group. */
  private static final int MEMBERS_MAX = 9;

  /** Enough for an election, and for the new leader to finish the removal of the old one. */
  private static final int CHANGE_TIMEOUTS = 4;

  private static final int CHANGE_RETRY_MS = 50;

  private final Vertx vertx;
  private final int changeRetries;
  private final List<DemoMember> members = new ArrayList<>();
  private final Function<Member, DemoMember> newMember;

  /** The member that is being added, or null. */
  private DemoMember joining;

  /** Deletion of the last removed member's data. Its id and directory are reusable afterwards. */
  private Future<Void> erasure = Future.succeededFuture();

  private Function<String, Future<Void>> eraser = id -> Future.succeededFuture();
  private Consumer<String> newsHandler = message -> {};
  private Runnable changeHandler = () -> {};
  private DemoMember leader;
  private Promise<DemoMember> led = Promise.promise();
  private long term;
  private long leaderLostNanos = System.nanoTime();

  /**
   * Creates the members without starting them.
   *
   * @param electionTimeoutMs the election timeout of every member
   * @param snapshots the snapshot options of every member
   * @param initialMembers the initial members with their peer addresses
   * @param parts creates each member's components, by id
   */
  DemoCluster(
      Vertx vertx,
      Context context,
      int electionTimeoutMs,
      SnapshotOptions snapshots,
      List<Member> initialMembers,
      Function<String, DemoMember.Parts> parts) {
    this.vertx = vertx;
    changeRetries = CHANGE_TIMEOUTS * electionTimeoutMs / CHANGE_RETRY_MS;
    newMember =
        member -> {
          RaftOptions options =
              new RaftOptions()
                  .setBootstrap(Bootstrap.AUTO)
                  .setClusterId("demo")
                  .setGroupId("demo")
                  .setNodeId(member.getNodeId())
                  .setAddress(member.getHost() + ":" + member.getPort())
                  .setMembers(initialMembers)
                  .setElectionTimeoutMs(electionTimeoutMs)
                  .setSnapshots(snapshots)
                  .setHeartbeatIntervalMs(Math.max(10, electionTimeoutMs / 10))
                  .setApplyTimeoutMs(Math.max(2_000, 3L * electionTimeoutMs));
          return new DemoMember(vertx, context, options, parts.apply(member.getNodeId()));
        };
    initialMembers.forEach(member -> members.add(newMember.apply(member)));
  }

  /** Assigns free ports to these ids. Blocks briefly. */
  static List<Member> addresses(Collection<String> ids) {
    Iterator<Integer> ports = FreePorts.find(ids.size()).iterator();
    return ids.stream()
        .map(id -> new Member(id, HOST, ports.next()))
        .map(member -> member.getNodeId().equals(WITNESS) ? member.asWitness() : member)
        .toList();
  }

  /** Sets the function that deletes a removed member's data. */
  void eraser(Function<String, Future<Void>> newEraser) {
    eraser = newEraser;
  }

  /**
   * Sets the handler for messages about storage, state machine and snapshot failures, and about
   * installed snapshots.
   */
  void newsHandler(Consumer<String> handler) {
    newsHandler = handler;
  }

  /** Sets the handler that runs after a member starts, before it stops, and on a leader change. */
  void changeHandler(Runnable handler) {
    changeHandler = handler;
  }

  /** Starts all members; fails with the first that cannot start. */
  Future<Void> start() {
    return Future.all(members.stream().map(this::start).toList()).mapEmpty();
  }

  /** Completes with the leader as soon as one serves. */
  Future<DemoMember> whenLed() {
    return led.future();
  }

  /** All members, whatever their state. */
  List<DemoMember> members() {
    return members;
  }

  /** Returns the running members, including partitioned ones. */
  List<DemoMember> up() {
    return members.stream().filter(member -> member.state() == DemoMember.State.UP).toList();
  }

  /** Returns the quorum size. */
  int majority() {
    return members.size() / 2 + 1;
  }

  /** Returns the smallest number of data members in a quorum. */
  int dataMajority() {
    return majority() - (int) members.stream().filter(DemoMember::isWitness).count();
  }

  /** Returns whether a quorum is running and connected. */
  boolean hasMajority() {
    return members.stream().filter(DemoMember::isConnected).count() >= majority();
  }

  /** The member that serves as leader. */
  Optional<DemoMember> leader() {
    return Optional.ofNullable(leader);
  }

  /** The term of the last known leader; 0 before the first. */
  long term() {
    return term;
  }

  /** Milliseconds for which there has been no leader; 0 while there is one. */
  long leaderlessMs() {
    return leader != null ? 0 : (System.nanoTime() - leaderLostNanos) / 1_000_000;
  }

  /** Kills the leader; fails if there is none. */
  Future<DemoMember> killLeader() {
    return leader == null ? Future.failedFuture("there is no leader to kill") : kill(leader);
  }

  /** Kills a running member that does not lead; fails if there is none. */
  Future<DemoMember> killFollower() {
    return up().stream()
        .filter(member -> member != leader)
        .findFirst()
        .map(this::kill)
        .orElseGet(() -> Future.failedFuture("there is no follower to kill"));
  }

  /** The member of an id. */
  DemoMember member(String id) {
    return members.stream().filter(member -> member.id().equals(id)).findFirst().orElseThrow();
  }

  /** Starts a member that is down, from its data. */
  Future<DemoMember> revive(DemoMember member) {
    return start(member).map(member);
  }

  /** Kills a running member, whether or not it leads. */
  Future<DemoMember> kill(DemoMember member) {
    Future<Void> killed = member.kill();
    lost(member);
    changeHandler.run();
    return killed.map(member);
  }

  /** Starts all members that are down, from their data. */
  Future<List<DemoMember>> restart() {
    List<DemoMember> dead =
        members.stream().filter(member -> member.state() == DemoMember.State.DOWN).toList();
    if (dead.isEmpty()) {
      return Future.failedFuture("no member is dead");
    }
    return Future.all(dead.stream().map(this::start).toList()).map(dead);
  }

  /** Returns the id for a new member, or null at the member limit. */
  String nextId() {
    return ids().stream()
        .filter(id -> members.stream().noneMatch(member -> member.id().equals(id)))
        .findFirst()
        .orElse(null);
  }

  /** All ids that members may have. */
  static List<String> ids() {
    return IntStream.rangeClosed(1, MEMBERS_MAX).mapToObj(number -> "n" + number).toList();
  }

  /** Starts a new member and adds it; completes when it is a voter. */
  Future<DemoMember> add() {
    String id = nextId();
    if (id == null) {
      return Future.failedFuture(
          String.format(Locale.ROOT, "the demo is limited to %d members", MEMBERS_MAX));
    }
    if (joining != null) {
      return Future.failedFuture(joining.id() + " is still being added");
    }
    if (leader == null && !hasMajority()) {
      return Future.failedFuture("there is no leader to add a member");
    }
    Member address = addresses(List.of(id)).get(0);
    DemoMember added = newMember.apply(address);
    joining = added;
    return start(added)
        .compose(started -> change(new MembershipChange().add(address)))
        .transform(
            done -> {
              joining = null;
              if (done.succeeded()) {
                members.add(added);
                changeHandler.run();
                return Future.succeededFuture(added);
              }
              return erased(added).transform(gone -> Future.failedFuture(done.cause()));
            });
  }

  /** Removes a member, stops it and deletes its data. It may be down or the leader. */
  Future<DemoMember> remove(DemoMember member) {
    if (members.size() == 1) {
      return Future.failedFuture("the last member cannot be removed");
    }
    return change(new MembershipChange().remove(member.id())).compose(done -> left(member));
  }

  private Future<MembershipReport> change(MembershipChange change) {
    return change(change, changeRetries);
  }

  private Future<MembershipReport> change(MembershipChange change, int retries) {
    boolean isBeingElected = leader == null && hasMajority();
    Future<MembershipReport> asked =
        leader == null
            ? Future.failedFuture("there is no leader to remove a member")
            : leader.node().changeMembership(change);
    return asked.recover(
        cause ->
            retries > 0 && (isBeingElected || isTemporary(cause))
                ? vertx.timer(CHANGE_RETRY_MS).compose(later -> change(change, retries - 1))
                : Future.failedFuture(cause));
  }

  private static boolean isTemporary(Throwable cause) {
    return cause instanceof Rejected rejected
        && (rejected.reason() == Rejected.Reason.MEMBERSHIP_BUSY
            || rejected.reason() == Rejected.Reason.NOT_LEADER);
  }

  /** Cleans up after a member was removed, by the demo or from outside. */
  private Future<DemoMember> left(DemoMember member) {
    if (!members.remove(member)) {
      return erasure.map(member);
    }
    lost(member);
    changeHandler.run();
    erasure = erased(member);
    return erasure.map(member);
  }

  private Future<Void> erased(DemoMember member) {
    return member.stop().transform(stopped -> eraser.apply(member.id()));
  }

  /** Partitions the leader from all others; fails if there is none. */
  Future<DemoMember> cutLeader() {
    if (leader == null) {
      return Future.failedFuture("there is no leader to partition");
    }
    if (members.size() == 1) {
      return Future.failedFuture("a single member cannot be partitioned");
    }
    DemoMember cut = leader;
    cut.cut();
    lost(cut);
    changeHandler.run();
    return Future.succeededFuture(cut);
  }

  /**
   * Heals all partitions and slow disks; fails if nothing is impaired.
   *
   * @return the number of dropped messages
   */
  Future<Long> heal() {
    List<DemoMember> cut = up().stream().filter(DemoMember::isImpaired).toList();
    if (cut.isEmpty()) {
      return Future.failedFuture("no member is partitioned, and no disk is slow");
    }
    long dropped = cut.stream().mapToLong(DemoMember::heal).sum();
    changeHandler.run();
    return Future.succeededFuture(dropped);
  }

  /** Stops all running members gracefully. */
  Future<Void> stop() {
    newsHandler = message -> {};
    changeHandler = () -> {};
    List<DemoMember> all = new ArrayList<>(members);
    if (joining != null) {
      all.add(joining);
    }
    return Future.join(all.stream().map(DemoMember::stop).toList()).otherwiseEmpty().mapEmpty();
  }

  private Future<Void> start(DemoMember member) {
    return member
        .start()
        .compose(
            node -> {
              node.events().handler(event -> observe(member, node, event));
              changeHandler.run();
              // It may already lead: a single-member group needs no votes.
              return node.status()
                  .<Void>map(
                      status -> {
                        if (status.isLeaderReady()) {
                          leads(member, status.getTerm());
                        }
                        return null;
                      });
            });
  }

  private void observe(DemoMember member, RaftNode node, RaftEvent event) {
    if (member.node() != node) {
      return;
    }
    if (event.getType() == RaftEventType.LEADER_READY) {
      leads(member, event.getTerm());
    } else if (event.getType() == RaftEventType.ROLE_CHANGED
        && event.getRole() != RaftRole.LEADER) {
      lost(member);
    } else if (event.getType() == RaftEventType.FAULT) {
      newsHandler.accept(member.id() + " has failed: " + event.getCause());
      kill(member);
    } else if (event.getType() == RaftEventType.MEMBER_REMOVED && members.contains(member)) {
      newsHandler.accept(member.id() + " was removed and is stopping");
      left(member);
    } else if (event.getType() == RaftEventType.SNAPSHOT_INSTALLED) {
      newsHandler.accept(
          String.format(
              Locale.ROOT,
              "%s installed a snapshot because the entries it needed were compacted: %s",
              member.id(),
              event.getCause()));
    } else if (event.getType() == RaftEventType.SNAPSHOT_FAILED) {
      newsHandler.accept(member.id() + ": " + event.getCause());
    }
  }

  private void leads(DemoMember member, long newTerm) {
    if (newTerm < term || member.isCut()) {
      return;
    }
    leader = member;
    term = newTerm;
    led.tryComplete(member);
    changeHandler.run();
  }

  private void lost(DemoMember member) {
    if (leader == member) {
      leader = null;
      led = Promise.promise();
      leaderLostNanos = System.nanoTime();
    }
  }
}
