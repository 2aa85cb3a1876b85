package io.vertxraft.tools.endurance;

import io.vertxraft.tools.endurance.event.Event;
import io.vertxraft.tools.endurance.event.Refill;
import io.vertxraft.tools.endurance.load.Workload;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;

/**
 * The event sequence of one group, determined only by a seed and not by the machine's speed. Every
 * kind of event occurs once before any repeats. Four consecutive seeds cover all workloads.
 */
final class Plan {
  /** An event, and the seed of its details. */
  record Step(Event event, long seed) {
    Random random() {
      return new Random(seed);
    }
  }

  private final long seed;
  private final Event update;
  private final Event shardedUpdate;
  private final Event shards;
  private final List<Event> events;
  private final Random random;
  private final Deque<Step> drawn = new ArrayDeque<>();

  /**
   * Creates a plan.
   *
   * @param events all kinds of event in a fixed order, including those that will be skipped
   */
  Plan(long seed, List<Event> events) {
    this.seed = seed;
    this.update = named("update", events);
    this.shardedUpdate = named("update-shards", events);
    this.shards = named("shards", events);
    this.events = events.stream().filter(event -> event != update && !event.isScenario()).toList();
    // Scrambled, because similar seeds produce similar first numbers.
    this.random = new Random(seed * 0x9E3779B97F4A7C15L);
  }

  private static Event named(String name, List<Event> events) {
    return events.stream().filter(event -> event.name().equals(name)).findFirst().orElseThrow();
  }

  Workload workload() {
    Workload[] all = Workload.values();
    return all[(int) Math.floorMod(seed, (long) all.length)];
  }

  /**
   * Returns whether the group starts on an earlier release, if one is available. Every second group
   * of each workload does.
   */
  boolean beginsEarlier() {
    long round = Math.floorDiv(seed, (long) Workload.values().length);
    return Math.floorMod(seed + round, 2L) == 0;
  }

  /** Returns the earlier release that the group begins on. */
  Path release(List<Path> earlier) {
    return earlier.get(Math.floorMod(seed / 2, earlier.size()));
  }

  /** Returns the first event of a group that starts on an earlier release. */
  Step update() {
    return new Step(update, seed);
  }

  /** Returns the only event of a sharded store that starts on an earlier release. */
  Step shardedUpdate() {
    return new Step(shardedUpdate, seed);
  }

  /** Returns the only event of a group that grew from one member. */
  Step refill(int victims) {
    return new Step(new Refill(victims), random.nextLong());
  }

  /** Returns the only kind of event of a sharded store that grows and shrinks. */
  Step shards(int round) {
    return new Step(shards, (seed + round) * 0x9E3779B97F4A7C15L);
  }

  /** Returns one event of each wanted kind, if none has been drawn before. */
  List<Step> eachOnce(Predicate<Event> wanted) {
    return events.stream().filter(wanted).map(kind -> next(wanted)).toList();
  }

  /** Whether there is a next event of a kind that is wanted. */
  boolean hasNext(Predicate<Event> wanted) {
    return events.stream().anyMatch(wanted);
  }

  /**
   * The next event of a kind that is wanted.
   *
   * @throws IllegalArgumentException if none is wanted
   */
  Step next(Predicate<Event> wanted) {
    if (!hasNext(wanted)) {
      throw new IllegalArgumentException("no kind of event is left");
    }
    while (true) {
      if (drawn.isEmpty()) {
        draw();
      }
      Step step = drawn.remove();
      if (wanted.test(step.event())) {
        return step;
      }
    }
  }

  private void draw() {
    List<Event> bag = new ArrayList<>(events);
    Collections.shuffle(bag, random);
    for (Event event : bag) {
      drawn.add(new Step(event, random.nextLong()));
    }
  }
}
