package io.vertxraft.tools.endurance.event;

import io.vertxraft.tools.endurance.group.Group;
import io.vertxraft.tools.endurance.group.Site;
import io.vertxraft.tools.harness.ServerProcess;
import java.io.IOException;
import java.util.Random;

/**
 * A fault or maintenance operation. It leaves all members running. Availability and data are
 * checked after each event.
 */
public interface Event {
  /** Returns the name used on the command line. */
  String name();

  /** Whether members need disks that can be filled. */
  default boolean needsSmallDisks() {
    return false;
  }

  /** Returns whether the event needs raftctl. */
  default boolean needsRaftctl() {
    return false;
  }

  /** Whether it is the first event of a group that begins on an earlier release, and only that. */
  default boolean needsEarlierRelease() {
    return false;
  }

  /** Whether it is the only event of a group that grew from one member behind proxies. */
  default boolean needsGrownGroup() {
    return false;
  }

  /** Whether it is the only event of a sharded cluster. */
  default boolean needsShards() {
    return false;
  }

  /** Whether it occurs only as a fixed scenario of its own. */
  default boolean isScenario() {
    return needsGrownGroup() || needsShards();
  }

  /**
   * Runs the event.
   *
   * @param random determines the details reproducibly
   * @return a short description of the event
   */
  String play(Site site, Random random) throws IOException, InterruptedException;

  /** Returns the group's target if it has one; else the leader half of the time, or any member. */
  static ServerProcess victim(Group group, Random random) throws InterruptedException {
    if (group.target() != null) {
      return group.target();
    }
    ServerProcess any = group.any(random);
    return random.nextBoolean() ? group.leader() : any;
  }

  /** Sleeps for a random time while clients and members continue. */
  static void pass(Random random, int fromMs, int toMs) throws InterruptedException {
    Thread.sleep(fromMs + random.nextInt(toMs - fromMs));
  }
}
