package io.vertxraft.runtime.command;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * The queue of the commands that a leader has accepted and not yet appended, in their order.
 *
 * <p>It batches them while a log write is in flight (group commit). Writes are sequential, so these
 * commands could not become durable before that write anyway. Appending them together saves a turn,
 * and a message to and from every follower, for each small batch. Commands do not wait if no write
 * is in flight or the batch has reached {@link #BYTES_MAX}.
 *
 * <p>Commands also wait while the {@link AppendWindow} is full, and behind one on which the leader
 * cannot decide yet. Keep-alives and replica checks pass them, because their order does not matter
 * and a delay could expire a session.
 */
public final class GroupCommit {
  /** A batch of this size is appended without waiting. */
  public static final int BYTES_MAX = 32 * 1024;

  /** A backlog waits for this much of the window, so that it is not scanned for every commit. */
  private static final long RESUME_BYTES = AppendWindow.BYTES_MIN / 4;

  private List<Proposal> waiting = new ArrayList<>();
  private long bytes;
  private boolean hasUrgent;

  /** Adds commands, and takes ownership of the list. */
  public void add(List<Proposal> batch) {
    if (waiting.isEmpty()) {
      waiting = batch;
    } else {
      waiting.addAll(batch);
    }
    for (Proposal proposal : batch) {
      bytes += proposal.bytes;
      hasUrgent |= isUrgent(proposal);
    }
  }

  private static boolean isUrgent(Proposal proposal) {
    return proposal.isKeepAlive || proposal.isCheck;
  }

  int size() {
    return waiting.size();
  }

  /**
   * Drops the completed commands if they are the majority.
   *
   * @param pending the number of all commands in flight
   */
  void dropExpired(int pending) {
    if (waiting.size() > 2L * pending) {
      add(take());
    }
  }

  /**
   * Removes and returns the commands to append now. The last one may exceed the window.
   *
   * @param freeBytes the free space of the window
   * @param mustWait whether a command, and with it all later ones, cannot be appended yet
   */
  List<Proposal> takeDue(int writesInFlight, long freeBytes, Predicate<Proposal> mustWait) {
    boolean isDue =
        !waiting.isEmpty()
            && (writesInFlight == 0 || bytes >= BYTES_MAX)
            && (hasUrgent
                || (Math.min(bytes, RESUME_BYTES) <= freeBytes
                    && (waiting.get(0).isDropped() || !mustWait.test(waiting.get(0)))));
    if (!isDue) {
      return List.of();
    }
    List<Proposal> batch = new ArrayList<>(waiting.size());
    List<Proposal> rest = new ArrayList<>();
    long left = freeBytes;
    for (Proposal proposal : take()) {
      boolean passes =
          isUrgent(proposal) || (rest.isEmpty() && left > 0 && !mustWait.test(proposal));
      (passes ? batch : rest).add(proposal);
      left -= proposal.bytes;
    }
    add(rest);
    return batch;
  }

  /** Removes and returns the waiting commands, except those that have completed meanwhile. */
  List<Proposal> take() {
    List<Proposal> batch = waiting;
    waiting = new ArrayList<>();
    bytes = 0;
    hasUrgent = false;
    batch.removeIf(Proposal::isDropped);
    return batch;
  }

  /** Returns a copy of the queue. */
  List<Proposal> all() {
    return new ArrayList<>(waiting);
  }
}
