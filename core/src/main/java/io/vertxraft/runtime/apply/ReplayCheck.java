package io.vertxraft.runtime.apply;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.DivergenceAction;
import io.vertxraft.StateMachine;
import io.vertxraft.logging.Logs;
import io.vertxraft.runtime.context.MemberContext;
import java.lang.System.Logger;
import java.util.List;
import java.util.TreeMap;

/**
 * Compares the replies of a replay with those of the run before; see {@link
 * StateMachine#replyEncoding}. The record covers the commands after the newest snapshot, up to the
 * last time that it was written. Confined to the node's context.
 *
 * <p>The keys and the checksum are part of the format on disk.
 */
public final class ReplayCheck {
  private static final Logger LOG = Logs.of(ReplayCheck.class);

  /** Identifies the snapshot and the encoding for which {@link #REPLIES} holds. */
  private static final String BASIS = "replayBasis";

  /**
   * The number of indexes after the snapshot in the upper half, and their checksum in the lower.
   */
  private static final String REPLIES = "replayReplies";

  private static final int STARTS_KEPT = 8;

  private final MemberContext parts;
  private final boolean isEnabled;
  private final int formatVersion;

  /** The value of {@link #sum} at the indexes at which a snapshot may end. */
  private final TreeMap<Long, Long> starts = new TreeMap<>();

  private long basis;
  private long replies;
  private long sum;
  private long loadedIndex;

  /** The index and the application version of the last command. */
  private long lastIndex;

  private int lastVersion;

  /** The index at which the replay is compared; 0 if no comparison is pending. */
  private long dueIndex;

  private boolean hasApplied;

  ReplayCheck(MemberContext parts, long startIndex) {
    this.parts = parts;
    this.isEnabled = parts.stateMachine().replyEncoding(0) != 0;
    this.formatVersion = parts.stateMachine().formatVersion();
    this.basis = parts.storage().metadata().getOrDefault(BASIS, 0L);
    this.replies = parts.storage().metadata().getOrDefault(REPLIES, 0L);
    loaded(startIndex);
  }

  /** Starts again with the state at {@code index}. */
  void loaded(long index) {
    loadedIndex = index;
    sum = 0;
    starts.clear();
    starts.put(index, 0L);
    long end = index + (replies >>> Integer.SIZE);
    dueIndex = !hasApplied && end > index && end <= parts.core().log().lastIndex() ? end : 0;
  }

  /** Records that a snapshot may be saved at the applied index. */
  void saving(long index) {
    starts.put(index, sum);
    if (starts.size() > STARTS_KEPT) {
      // The oldest may belong to the newest snapshot, if the later saves have failed.
      starts.remove(starts.lowerKey(index));
    }
  }

  /** Adds a batch that ends at {@code index}; returns why the member must stop, or null. */
  String add(List<Command> commands, List<Buffer> answers, long index) {
    if (!isEnabled) {
      return null;
    }
    hasApplied = true;
    int position = 0;
    for (Buffer answer : answers) {
      Command command = commands.get(position++);
      if (!command.isNotification()) {
        String difference = dueIndex > 0 && command.index() > dueIndex ? compare() : null;
        if (difference != null) {
          return difference;
        }
        lastIndex = command.index();
        lastVersion = command.applicationVersion();
        // The bytes of an older format may depend on what a newer one has fixed, such as the JDK.
        sum += command.formatVersion() == formatVersion ? ReplyChecksum.add(lastIndex, answer) : 0;
      }
    }
    return dueIndex > 0 && index >= dueIndex ? compare() : null;
  }

  private String compare() {
    long index = dueIndex;
    dueIndex = 0;
    if (basis != basisAfter(loadedIndex) || (int) replies == Long.hashCode(sum)) {
      return null;
    }
    String difference =
        format(
            "the replay of log indexes %d to %d gives other replies than %s gave before its restart,"
                + " so a handler has changed or is not deterministic",
            loadedIndex + 1, index, parts.core().nodeId());
    if (parts.options().getDivergenceAction() == DivergenceAction.ALARM) {
      LOG.log(
          Logger.Level.ERROR, format("group '%s': %s", parts.options().getGroupId(), difference));
      return null;
    }
    return difference
        + ": run the previous code, and make the change depend on the application version; to accept"
        + " the new results, start once with divergenceAction ALARM. The data is unchanged";
  }

  private long basisAfter(long snapshotIndex) {
    return ReplyChecksum.mix(
        ReplyChecksum.mix(formatVersion, snapshotIndex),
        parts.stateMachine().replyEncoding(lastVersion));
  }

  /** Records the checksum of the replies after the snapshot that a restart would load. */
  public Future<Void> record(long snapshotIndex) {
    starts.headMap(snapshotIndex).clear();
    long count = lastIndex - snapshotIndex;
    if (dueIndex > 0
        || count <= 0
        || count > Integer.MAX_VALUE
        || !starts.containsKey(snapshotIndex)) {
      return Future.succeededFuture();
    }
    if (basis != basisAfter(snapshotIndex)) {
      // A crash between the writes must not leave the old checksum with the new basis.
      discard();
      basis = basisAfter(snapshotIndex);
      parts.storage().putMetadata(BASIS, basis);
    }
    int checksum = Long.hashCode(sum - starts.get(snapshotIndex));
    return write((count << Integer.SIZE) | Integer.toUnsignedLong(checksum));
  }

  /** Deletes the record, because its replies are known to be wrong. */
  public Future<Void> discard() {
    return write(0);
  }

  private Future<Void> write(long value) {
    if (value == replies) {
      return Future.succeededFuture();
    }
    replies = value;
    return parts.storage().putMetadata(REPLIES, value);
  }
}
