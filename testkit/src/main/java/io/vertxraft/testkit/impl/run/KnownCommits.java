package io.vertxraft.testkit.impl.run;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.testkit.impl.sim.SimLoop;
import java.util.ArrayDeque;

/**
 * The last command that a node's directory must know to be committed. It follows from what the node
 * has applied and from how it was stopped, and not from the mark that it has stored.
 */
final class KnownCommits {
  /** The mark is written once a second. */
  private static final long WRITTEN_NANOS = 1_500_000_000L;

  /** The simulated page cache then keeps it for three seconds. */
  private static final long DURABLE_NANOS = WRITTEN_NANOS + 3_000_000_000L;

  private record Seen(long command, long atNanos) {}

  private final SimNode node;
  private final SimLoop loop;
  private final CommandTree tree;

  /** The applied commands that the disk holds, oldest first, since the last durable one. */
  private final ArrayDeque<Seen> recent = new ArrayDeque<>();

  private long durable;
  private long applied;
  private long known;

  KnownCommits(SimNode node, SimLoop loop, CommandTree tree) {
    this.node = node;
    this.loop = loop;
    this.tree = tree;
  }

  /** Returns the last command that the node knows to be committed. */
  long known() {
    return known;
  }

  /** Checks that a new state of the node has discarded no committed command (I31). */
  void changed(long command) {
    if (!tree.agree(command, known)) {
      loop.fail(
          "I31",
          format(
              "%s has replaced command %d at index %d, which it knew to be committed",
              node.nodeId(), known, tree.indexOf(known)),
          null);
    }
    applied = command;
    known = tree.indexOf(command) > tree.indexOf(known) ? command : known;
  }

  /** Notes what the mark can cover by now. Call regularly. */
  void look() {
    if (node.isRunning()
        && !node.hasFailed()
        && !node.machine().isFrozen()
        && applied == known
        && node.durableIndex() >= tree.indexOf(known)) {
      recent.add(new Seen(known, loop.nowNanos()));
    }
  }

  /** Records that the process pauses, which delays the writing of its mark. */
  void paused() {
    forgetUnwritten();
  }

  /** Returns the command that a copy of the disk knows of. */
  long onDisk() {
    while (!recent.isEmpty() && loop.nowNanos() - recent.peek().atNanos() >= DURABLE_NANOS) {
      durable = recent.poll().command();
    }
    return durable;
  }

  /** Records that the process has ended. */
  void killed() {
    forgetUnwritten();
    applied = 0;
    known = recent.isEmpty() ? durable : recent.peekLast().command();
  }

  /** Records that the power has failed, and the disk now knows of the given command. */
  void mounted(long command) {
    recent.clear();
    applied = 0;
    durable = command;
    known = command;
  }

  private void forgetUnwritten() {
    recent.removeIf(seen -> loop.nowNanos() - seen.atNanos() < WRITTEN_NANOS);
  }
}
