package io.vertxraft.runtime.command;

import java.util.ArrayList;
import java.util.List;

/**
 * Batches a leader's commands while a log write is in flight (group commit). Writes are sequential,
 * so these commands could not become durable before that write anyway. Appending them together
 * saves a turn, and a message to and from every follower, for each small batch. Commands do not
 * wait if no write is in flight or the batch has reached {@link #BYTES_MAX}.
 *
 * <p>Commands also wait while the {@link AppendWindow} is full. Keep-alives and replica checks pass
 * them, because their order does not matter and a delay could expire a session.
 */
public final class GroupCommit {
  /** A batch of this size is appended without waiting. */
  public static final int BYTES_MAX = 32 * 1024;

  /** A backlog waits for this much of the window, so that it is not scanned for every commit. */
  private static final long RESUME_BYTES = AppendWindow.BYTES_MIN / 4;

  private List<Proposal> waiting = new ArrayList<>();
  private long bytes;
  private boolean hasUrgent;

  /** Whether commands wait for the window. */
  private boolean backlogged;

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

  /**
   * Returns whether waiting commands should be appended now.
   *
   * @param freeBytes the free space of the window
   */
  boolean isDue(int writesInFlight, long freeBytes) {
    if (waiting.isEmpty()) {
      return false;
    }
    backlogged |= bytes > freeBytes;
    return (writesInFlight == 0 || bytes >= BYTES_MAX)
        && (hasUrgent || Math.min(bytes, RESUME_BYTES) <= freeBytes);
  }

  int size() {
    return waiting.size();
  }

  /**
   * Returns whether commands wait for the window. Drops the expired ones if they are the majority.
   *
   * @param pending the number of all commands in flight
   */
  boolean refreshBacklog(int pending) {
    if (backlogged && waiting.size() > 2L * pending) {
      keep(take());
    }
    return backlogged;
  }

  private void keep(List<Proposal> rest) {
    add(rest);
    backlogged = !rest.isEmpty();
  }

  /** Removes and returns the commands that the window admits; the last one may exceed it. */
  List<Proposal> take(long freeBytes) {
    if (bytes <= freeBytes) {
      return take();
    }
    List<Proposal> batch = new ArrayList<>();
    List<Proposal> rest = new ArrayList<>();
    long left = freeBytes;
    for (Proposal proposal : take()) {
      (left > 0 || isUrgent(proposal) ? batch : rest).add(proposal);
      left -= proposal.bytes;
    }
    keep(rest);
    return batch;
  }

  /** Removes and returns the waiting commands, except those that have completed meanwhile. */
  public List<Proposal> take() {
    List<Proposal> batch = waiting;
    waiting = new ArrayList<>();
    bytes = 0;
    hasUrgent = false;
    backlogged = false;
    batch.removeIf(Proposal::isDone);
    return batch;
  }

  /** Returns a new list of the given commands followed by the waiting ones. */
  public List<Proposal> with(List<Proposal> others) {
    List<Proposal> all = new ArrayList<>(others);
    all.addAll(waiting);
    return all;
  }
}
