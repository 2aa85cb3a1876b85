package io.vertxraft.impl.state;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * One replica's part of the {@link StateBudget} of its node. Thread-safe.
 *
 * <p>On a host, a leader also charges each change to the estimates of the other hosts of its group.
 * Their next pings replace those, so the charges matter while a host is down: its groups must not
 * outgrow it.
 */
public final class StateAccount {
  private final StateBudget own;
  private volatile List<StateBudget> peers = List.of();
  private volatile boolean leads;
  private volatile boolean withholdsFiles;
  private volatile Runnable onCrowded = () -> {};
  private boolean isLarge;
  private boolean hasFiles;
  private long countedBytes;
  private long snapshotBytes;
  private long pinnedBytes;
  private long totalBytes;
  private boolean isClosed;

  /** Opens an empty account. */
  public StateAccount(StateBudget own) {
    this.own = own;
  }

  /** Returns an account without a limit, for a state machine that runs in no member. */
  public static StateAccount unlimited() {
    return new StateAccount(new StateBudget(new StateBudget.Limit("", 0)));
  }

  /** Sets the budgets of the other hosts that hold the group. */
  public void peers(List<StateBudget> budgets) {
    peers = budgets;
  }

  /** Sets whether the changes are new, so that no other replica has charged them to the peers. */
  public void leads(boolean leadsNow) {
    leads = leadsNow;
  }

  private List<StateBudget> charged() {
    return leads ? peers : List.of();
  }

  /** Sets whether a member that is not among the {@link #peers} has stated no volume. */
  public void withholdFiles(boolean withholds) {
    withholdsFiles = withholds;
  }

  /**
   * Sets the handler that a host calls periodically, on any thread, while this replica is large,
   * leads, and {@link #isCrowded}.
   */
  public void onCrowded(Runnable handler) {
    onCrowded = handler;
  }

  void notifyIfCrowded() {
    if (leads && isCrowded()) {
      onCrowded.run();
    }
  }

  /** Returns the total size of this replica if it has rows in files, and otherwise 0. */
  public synchronized long bytesWithFiles() {
    return hasFiles ? totalBytes : 0;
  }

  /** Sets the source of the sizes of the replica's parts, which is called on any thread. */
  public synchronized void partsFrom(Supplier<Map<StateParts.Part, Long>> sizes) {
    if (!isClosed) {
      own.parts().add(this, sizes);
    }
  }

  /** Sets the size after a snapshot is loaded, whose rows the other hosts have already. */
  public synchronized void loaded(long bytes) {
    if (!isClosed) {
      own.add(bytes - countedBytes);
      countedBytes = bytes;
      if (own.isLarge(bytes) != isLarge) {
        isLarge = !isLarge;
        own.large(this, isLarge);
      }
    }
  }

  /** Sets the size after a write. */
  public synchronized void changed(long bytes) {
    if (!isClosed && bytes != countedBytes) {
      for (StateBudget peer : charged()) {
        peer.add(bytes - countedBytes);
      }
      loaded(bytes);
    }
  }

  /** Sets the size of the snapshot that stands for a state which cannot be counted. */
  public synchronized void saved(long bytes) {
    if (!isClosed) {
      own.add(bytes - snapshotBytes);
      snapshotBytes = bytes;
    }
  }

  /**
   * Returns why the state cannot grow by so many bytes on one of its nodes, or null.
   *
   * @param excess the share of each limit by which the state may exceed it
   */
  public String refusal(long growth, double excess) {
    String refusal = own.refusal(growth, excess);
    for (StateBudget peer : peers) {
      refusal = refusal == null ? peer.refusal(growth, excess) : refusal;
    }
    return refusal;
  }

  /** Sets the size of the state, wherever its rows are; call it after the size on the heap. */
  public synchronized void total(long bytes) {
    hasFiles = bytes > countedBytes;
    if (!isClosed && bytes != totalBytes) {
      for (StateBudget peer : charged()) {
        peer.addTotal(bytes - totalBytes);
      }
      own.addTotal(bytes - totalBytes);
      totalBytes = bytes;
    }
  }

  /** Sets the heap of rows that have left the state, and that a flush or a reader still holds. */
  public synchronized void pinned(long bytes) {
    if (!isClosed && bytes != pinnedBytes) {
      own.addPinned(bytes - pinnedBytes);
      pinnedBytes = bytes;
    }
  }

  /** Like {@link #refusal}, for the {@linkplain #total total size}, which the volumes limit. */
  public String totalRefusal(long growth, double excess) {
    String refusal = own.totalRefusal(growth, excess);
    for (StateBudget peer : peers) {
      refusal = refusal == null ? peer.totalRefusal(growth, excess) : refusal;
    }
    return refusal;
  }

  /** Returns whether every member is known to have a volume for the state's files. */
  public boolean allowsFiles() {
    return !withholdsFiles
        && own.allowsFiles()
        && peers.stream().allMatch(StateBudget::allowsFiles);
  }

  /** Returns whether the heap of a member is so full that rows should move to files. */
  public boolean isCrowded() {
    boolean isCrowded = own.isCrowded();
    for (StateBudget peer : peers) {
      isCrowded |= peer.isCrowded();
    }
    return isCrowded;
  }

  /** Returns whether this node's states, with what is {@link #pinned}, exceed its heap limit. */
  public boolean isOverLimit() {
    return own.isOverLimit();
  }

  /** Returns the lowest heap limit of the members, or {@link Long#MAX_VALUE}. */
  public long heapBytesMax() {
    StateBudget.Limit lowest = own.limit();
    for (StateBudget peer : peers) {
      lowest = lowest.orLower(peer.limit());
    }
    return lowest.bytesMax() == 0 ? Long.MAX_VALUE : lowest.bytesMax();
  }

  /** Returns this node's cache of the state's files. */
  public BlockCache cache() {
    return own.cache();
  }

  /** Returns the replica's bytes to its node, and ignores later changes. */
  public synchronized void close() {
    leads = false;
    loaded(0);
    saved(0);
    pinned(0);
    total(0);
    own.parts().remove(this);
    isClosed = true;
  }
}
