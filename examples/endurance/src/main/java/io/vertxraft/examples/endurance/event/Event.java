package io.vertxraft.examples.endurance.event;

import io.vertxraft.examples.endurance.group.Group;
import io.vertxraft.examples.endurance.group.MemberProcess;
import io.vertxraft.examples.endurance.group.Site;
import java.io.IOException;
import java.util.Random;

/**
 * A kind of event. It leaves all members running; whether the group then serves and holds
 * everything is checked after each.
 */
public interface Event {
  /** What the command line calls it. */
  String name();

  /** Whether members need disks that can be filled. */
  default boolean needsSmallDisks() {
    return false;
  }

  /** Whether it needs the command line for operators. */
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

  /**
   * Lets it happen.
   *
   * @param random decides on the details; the same numbers, the same event
   * @return in some words, what has happened
   */
  String play(Site site, Random random) throws IOException, InterruptedException;

  /** The leader half of the time, else any member. */
  static MemberProcess victim(Group group, Random random) throws InterruptedException {
    MemberProcess any = group.any(random);
    return random.nextBoolean() ? group.leader() : any;
  }

  /** Lets some time pass, for clients and members to go on. */
  static void pass(Random random, int fromMs, int toMs) throws InterruptedException {
    Thread.sleep(fromMs + random.nextInt(toMs - fromMs));
  }
}
