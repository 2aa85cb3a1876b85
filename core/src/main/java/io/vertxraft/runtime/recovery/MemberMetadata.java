package io.vertxraft.runtime.recovery;

import io.vertx.core.Future;
import io.vertxraft.consensus.DurableFacts;
import io.vertxraft.impl.state.StateBytes;
import io.vertxraft.protocol.CopyCause;
import io.vertxraft.runtime.command.CopyRecord;
import io.vertxraft.runtime.peers.ListedAddresses;
import io.vertxraft.spi.GroupStorage;
import java.util.Map;
import java.util.TreeMap;

/**
 * The values that a member keeps in the {@linkplain GroupStorage#metadata() metadata} of its
 * storage. The keys are part of the format on disk.
 */
public final class MemberMetadata {
  public static final String EXISTING_GROUP = "existingGroup";
  private static final String CLAIMED_BY = "claimedBy";
  private static final String COPY_CAUSE = "copyCause";
  private static final String COPY_INDEX = "copyIndex";
  private static final String COPY_TERM = "copyTerm";
  private static final String PLACE = "place";
  private static final String LISTED_PEERS = "listedPeers";
  private static final String LISTED_ADDRESS = "listed.";
  private static final String PROMISE_NANOS = "promiseNanos";
  private static final String REPLACED_INDEX = "replacedIndex";
  private static final String STATE_BYTES_MAX = "stateBytesMax.";
  private static final String TOTAL_BYTES_MAX = "totalBytesMax.";

  private final GroupStorage storage;
  private final Map<String, Long> values;

  /** The longest promise that may have been made before the storage was opened. */
  private final long earlierPromiseNanos;

  MemberMetadata(GroupStorage storage) {
    this.storage = storage;
    this.values = new TreeMap<>(storage.metadata());
    this.earlierPromiseNanos = get(PROMISE_NANOS);
  }

  /** Returns the durable facts with which the consensus core starts. */
  DurableFacts facts(boolean fenced) {
    return new DurableFacts(get(EXISTING_GROUP), earlierPromiseNanos, fenced, storage.commitMark());
  }

  /** Records that the group exists; see {@link DurableFacts#existingGroup()}. */
  public Future<Void> existingGroup(long identity) {
    return put(EXISTING_GROUP, identity);
  }

  /** Returns the identity of the group that has claimed this node from a second group, or 0. */
  public long claimedBy() {
    return get(CLAIMED_BY);
  }

  /** Records the group that has claimed this node; 0 once the node has rejoined it. */
  public Future<Void> claimedBy(long identity) {
    return put(CLAIMED_BY, identity);
  }

  /** Returns the recorded length of the longest lease promise that may still hold, or 0. */
  public long promiseNanos() {
    return get(PROMISE_NANOS);
  }

  /** Records the length of the longest lease promise that may hold from now on. */
  public Future<Void> promiseNanos(long nanos) {
    return put(PROMISE_NANOS, nanos);
  }

  /** Returns the durable index of the state that an import had to replace, or 0. */
  long replacedIndex() {
    return get(REPLACED_INDEX);
  }

  /** Records that index, so that the state is recognized if a crash prevents its replacement. */
  Future<Void> replacedIndex(long index) {
    return put(REPLACED_INDEX, index);
  }

  /** Returns what {@code Relocation} has recorded about the peers in the options, or 0. */
  public long listedPeers() {
    return get(LISTED_PEERS);
  }

  /** Replaces that record, if it differs. */
  public Future<Void> listedPeers(long value) {
    return change(LISTED_PEERS, value);
  }

  /** Returns the mark of {@code CopyHold}, which is not open if there is none. */
  public CopyRecord copyMark() {
    return new CopyRecord(CopyCause.ofCode(get(COPY_CAUSE)), get(COPY_INDEX), get(COPY_TERM));
  }

  /** Replaces that mark. A crash that interrupts this precedes the member's next write. */
  public Future<Void> copyMark(CopyRecord mark) {
    return Future.all(
            change(COPY_INDEX, mark.index()),
            change(COPY_TERM, mark.term()),
            change(COPY_CAUSE, mark.code()))
        .mapEmpty();
  }

  /** Returns the {@linkplain Relocation#place place} of the last start. */
  public long place() {
    return get(PLACE);
  }

  /** Replaces that record, if it differs. */
  public Future<Void> place(long value) {
    return change(PLACE, value);
  }

  /** Returns what {@link ListedAddresses} has recorded about a peer's address, or 0. */
  public long listedAddress(String nodeId) {
    return get(LISTED_ADDRESS + nodeId);
  }

  /** Replaces that record, if it differs. */
  public Future<Void> listedAddress(String nodeId, long value) {
    return change(LISTED_ADDRESS + nodeId, value);
  }

  /** Returns the limits for the state that a peer has last stated. */
  public StateBytes stateLimits(String nodeId) {
    return new StateBytes(get(STATE_BYTES_MAX + nodeId), get(TOTAL_BYTES_MAX + nodeId));
  }

  /** Replaces that record, if it differs. */
  public Future<Void> stateLimits(String nodeId, StateBytes limits) {
    return Future.all(
            change(STATE_BYTES_MAX + nodeId, limits.heap()),
            change(TOTAL_BYTES_MAX + nodeId, limits.total()))
        .mapEmpty();
  }

  /** Returns whether this is the storage of a witness. */
  boolean isWitness() {
    return get(GroupStorage.WITNESS) != 0;
  }

  /** Records that this is the storage of a witness. */
  Future<Void> witness() {
    return put(GroupStorage.WITNESS, 1);
  }

  private long get(String key) {
    return values.getOrDefault(key, 0L);
  }

  private Future<Void> change(String key, long value) {
    return value == get(key) ? Future.succeededFuture() : put(key, value);
  }

  private Future<Void> put(String key, long value) {
    values.put(key, value);
    return storage.putMetadata(key, value);
  }
}
