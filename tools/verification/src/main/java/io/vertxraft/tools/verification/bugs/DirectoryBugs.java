package io.vertxraft.tools.verification.bugs;

import static io.vertxraft.tools.verification.bugs.SourceEdits.consensus;
import static io.vertxraft.tools.verification.bugs.Stories.write;

import io.vertxraft.testkit.impl.run.SimCluster;
import io.vertxraft.testkit.impl.run.SimNode;
import io.vertxraft.testkit.impl.sim.SimDisk;
import io.vertxraft.testkit.run.Profile;
import java.util.List;
import java.util.stream.Stream;

/** Bugs of members whose storage directory has lost data or belongs to another group. */
final class DirectoryBugs {
  private static final long PATIENCE_MS = 20_000;
  private static final int WRITES = 10;

  private static final SourceEdit NO_FLOOR =
      consensus(
          "Handshake",
          "return lastTerm > term || (lastTerm == term && lastIndex >= index);",
          "return true;");

  private static final SourceEdit IGNORES_EXISTING_GROUP =
      consensus(
          "BootstrapGuard",
          "(!permitted.isEmpty() || startIndex() > 0) && !knowsOfGroup();",
          "true;");

  private static final SourceEdit NOTHING_COMPARED =
      new SourceEdit(
          "io.vertxraft.protocol.Lineage",
          "return term != otherTerm || (id != otherId && id != 0 && otherId != 0);",
          "return false;");

  static final SourceEdit IGNORES_MARKS_OF_PEERS =
      consensus("Histories", "ahead.put(from, new Report(theirs, now));", "");

  private static final PlantedBug EMPTIED_DISK_VOTES =
      new PlantedBug(
          "emptied-disk-votes",
          "classic",
          "A member with a wiped disk counts towards the quorum as if it still had its data.",
          List.of(
              new SourceEdit(
                  "io.vertxraft.protocol.MembershipEntry",
                  "member.votes() && member.matches(incarnation)",
                  "member.votes()"),
              IGNORES_EXISTING_GROUP),
          DirectoryBugs::theDiskOfAMajorityIsEmptied,
          "I5");

  private static final PlantedBug OLDER_COPY_VOTES =
      new PlantedBug(
          "older-copy-votes",
          "classic",
          "A member restored from an older backup votes for candidates that lack"
              + " entries it acknowledged.",
          List.of(NO_FLOOR, IGNORES_MARKS_OF_PEERS),
          DirectoryBugs::aDiskIsPutBack,
          "I5");

  private static final PlantedBug OLD_LEADER_VOTES =
      new PlantedBug(
          "older-copy-of-a-leader-votes",
          "classic",
          "A member restored from an older backup is checked against its acknowledged"
              + " entries but not its committed ones.",
          List.of(IGNORES_MARKS_OF_PEERS),
          DirectoryBugs::theDiskOfALeaderIsPutBack,
          "I5");

  private static final PlantedBug SECOND_FOUNDING =
      new PlantedBug(
          "second-founding",
          "classic",
          "Members with wiped disks bootstrap a new group beside one that has data.",
          List.of(NO_FLOOR, IGNORES_MARKS_OF_PEERS, IGNORES_EXISTING_GROUP),
          DirectoryBugs::twoDisksAreEmptied,
          "I5");

  private static final PlantedBug OTHER_GROUP_ADMITTED =
      new PlantedBug(
          "other-group-admitted",
          "classic",
          "A member takes entries from another group of the same name.",
          List.of(
              new SourceEdit(
                  "io.vertxraft.protocol.Origin",
                  "return groupId != 0 && other.groupId != 0 && groupId != other.groupId;",
                  "return false;"),
              NOTHING_COMPARED),
          DirectoryBugs::aDiskOfAnotherGroupIsMounted,
          Stories.KEPT_APART);

  private static final PlantedBug OWNER_NOT_CHECKED =
      new PlantedBug(
          "owner-not-checked",
          "classic",
          "A member opens the directory of another member.",
          List.of(
              SourceEdits.storage(
                  "StorageException refusal = disk.claim(this, identity);",
                  """
                  StorageException refusal = disk.claim(this, identity);
                  if (refusal != null && refusal.kind() == Kind.WRONG_OWNER) {
                    refusal = null;
                  }\
                  """)),
          DirectoryBugs::aDiskOfAnotherMemberIsMounted,
          Stories.KEPT_APART);

  private static final PlantedBug HISTORIES_NOT_COMPARED =
      new PlantedBug(
          "histories-not-compared",
          "classic",
          "A member restored from a different backup than its peers participates.",
          List.of(NOTHING_COMPARED),
          DirectoryBugs::membersComeFromTwoBackups,
          Stories.KEPT_APART);

  private DirectoryBugs() {}

  static List<PlantedBug> all() {
    return Stream.of(
            EMPTIED_DISK_VOTES,
            OLDER_COPY_VOTES,
            OLD_LEADER_VOTES,
            SECOND_FOUNDING,
            OTHER_GROUP_ADMITTED,
            OWNER_NOT_CHECKED,
            HISTORIES_NOT_COMPARED)
        .map(bug -> bug.among(Profile.DIRECTORIES))
        .toList();
  }

  private static SimCluster begun() {
    SimCluster cluster = Stories.ledByFirst(Stories.options());
    write(cluster, 1);
    cluster.runUntil(cluster::hasConverged, PATIENCE_MS);
    return cluster;
  }

  /** n3 is absent while the others acknowledge writes; then n1 crashes and n2 loses its disk. */
  private static void theDiskOfAMajorityIsEmptied() {
    SimCluster cluster = begun();
    cluster.node("n3").machine().crash();
    write(cluster, WRITES);
    cluster.node("n1").machine().crash();
    cluster.node("n2").machine().crash();
    cluster.node("n2").machine().disk().empty();
    cluster.boot(cluster.node("n2"));
    cluster.boot(cluster.node("n3"));
    cluster.run(PATIENCE_MS);
    cluster.boot(cluster.node("n1"));
    write(cluster, 1);
    cluster.finish();
  }

  /**
   * n2 is rolled back to before the writes, n3 never had them, and n1 only has time to report them.
   */
  private static void aDiskIsPutBack() {
    SimCluster cluster = begun();
    SimNode n2 = cluster.node("n2");
    n2.machine().crash();
    SimDisk.Copy copy = n2.machine().disk().copy();
    cluster.boot(n2);
    cluster.runUntil(cluster::hasConverged, PATIENCE_MS);
    cluster.node("n3").machine().crash();
    write(cluster, WRITES);
    n2.machine().crash();
    n2.machine().disk().restore(copy);
    cluster.boot(n2);
    cluster.boot(cluster.node("n3"));
    // n1 reports its log position to n2 and crashes before it can replicate anything.
    cluster.run(5);
    cluster.node("n1").machine().crash();
    cluster.run(PATIENCE_MS);
    cluster.boot(cluster.node("n1"));
    write(cluster, 1);
    cluster.finish();
  }

  /** n1 was the leader. n2 knows the commit index, but only has time to report it. */
  private static void theDiskOfALeaderIsPutBack() {
    SimCluster cluster = begun();
    SimNode n1 = cluster.node("n1");
    SimDisk.Copy copy = n1.machine().disk().copy();
    cluster.node("n3").machine().crash();
    write(cluster, WRITES);
    cluster.run(PATIENCE_MS);
    n1.machine().crash();
    n1.machine().disk().restore(copy);
    cluster.boot(n1);
    cluster.runUntil(
        () -> n1.isRunning() && n1.runtime().core().handshake().hasAnswered("n2"), PATIENCE_MS);
    cluster.network().isolate("n2");
    cluster.boot(cluster.node("n3"));
    cluster.run(PATIENCE_MS);
  }

  private static void twoDisksAreEmptied() {
    SimCluster cluster = begun();
    for (String emptied : List.of("n2", "n3")) {
      cluster.node(emptied).machine().crash();
      cluster.node(emptied).machine().disk().empty();
    }
    cluster.boot(cluster.node("n2"));
    cluster.boot(cluster.node("n3"));
    cluster.run(PATIENCE_MS);
  }

  private static void aDiskOfAnotherGroupIsMounted() {
    SimCluster other = new SimCluster(1_000_000, 3, Stories.options());
    other.bootAll();
    write(other, WRITES);
    other.runUntil(other::hasConverged, PATIENCE_MS);
    other.run(1_000);
    other.node("n3").machine().crash();
    SimCluster cluster = begun();
    cluster.node("n3").machine().crash();
    // The oracles assume that all disks belong to one group.
    cluster.world().loop().onStep(owner -> {});
    cluster.node("n3").machine().disk().restore(other.node("n3").machine().disk().copy());
    staysOut(cluster);
  }

  private static void aDiskOfAnotherMemberIsMounted() {
    SimCluster cluster = begun();
    cluster.node("n3").machine().crash();
    // The oracles assume that each disk belongs to its node.
    cluster.world().loop().onStep(owner -> {});
    cluster.node("n3").machine().disk().restore(cluster.node("n2").machine().disk().copy());
    staysOut(cluster);
  }

  private static void membersComeFromTwoBackups() {
    SimCluster cluster = begun();
    cluster.nodes().forEach(node -> node.machine().crash());
    List<SimDisk.Copy> monday =
        cluster.nodes().stream().map(node -> node.machine().disk().copy()).toList();
    cluster.bootAll();
    write(cluster, 2 * WRITES);
    cluster.runUntil(cluster::hasConverged, PATIENCE_MS);
    cluster.world().loop().onStep(owner -> {});
    cluster.nodes().forEach(node -> node.machine().crash());
    for (int member = 0; member < 2; member++) {
      cluster.nodes().get(member).machine().disk().restore(monday.get(member));
      cluster.boot(cluster.nodes().get(member));
    }
    write(cluster, WRITES, 2);
    staysOut(cluster);
  }

  private static void staysOut(SimCluster cluster) {
    SimNode stranger = cluster.node("n3");
    cluster.boot(stranger);
    cluster.run(PATIENCE_MS);
    Stories.require(
        stranger.runtime().hasFailed(),
        Stories.KEPT_APART,
        "a member participates although its log has a different history");
  }
}
