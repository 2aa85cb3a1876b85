package io.vertxraft.tools.endurance.event;

import java.util.List;

/** All kinds of events. */
public final class Events {
  private static final List<Event> ALL =
      List.of(
          new Snapshots(),
          new Restart(),
          new RollingRestart(),
          new FullStop(),
          new Kill(),
          new KillAll(),
          new Pause(),
          new FullDisk(false),
          new FullDisk(true),
          new Restore(),
          new LostDisk(),
          new Export(),
          new ChangedOptions(),
          new RollingUpdate(),
          new Refill(3),
          new GrowAndShrink(),
          new ShardedUpdate());

  private Events() {}

  /** Each kind once, always in the same order. */
  public static List<Event> all() {
    return ALL;
  }
}
