package io.vertxraft.runtime.apply;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Command;
import io.vertxraft.DivergenceAction;
import io.vertxraft.StateMachine;
import io.vertxraft.impl.logging.Logs;
import io.vertxraft.runtime.context.MemberContext;
import io.vertxraft.runtime.format.EarlierReplayRecord;
import java.lang.System.Logger;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Compares the replies of a replay with those of the run before; see {@link
 * StateMachine#replyEncoding}. The record covers the commands after the newest snapshot, up to the
 * last time that it was written. Confined to the node's context.
 *
 * <p>Only the kind of a refusal counts, unlike in an {@link EarlierReplayRecord}.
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

  /** The {@link ReplySums#weightedSum}. Like the next keys, it only locates a difference. */
  private static final String WEIGHTED = "replayWeighted";

  /** The prefix of the keys of the {@linkplain ReplySums#word checkpoints}. */
  private static final String CHECKPOINTS = "replayCheckpoints";

  /** Distinguishes the basis of the records that omit the wording of refusals. */
  private static final long KINDS_ONLY = 0x6b69_6e64_735f_6f6eL;

  private static final int STARTS_KEPT = 8;

  private final MemberContext parts;
  private final boolean isEnabled;

  /** The bytes of format 0 may depend on what a newer one has fixed, such as the JDK. */
  private final int formatVersionMin;

  /** The sums since each index at which a snapshot may end. */
  private final TreeMap<Long, ReplySums> starts = new TreeMap<>();

  /** The values that this member has stored since it started. */
  private final Map<String, Long> stored = new TreeMap<>();

  /** The sums since {@link #loadedIndex}, while a comparison is pending. */
  private ReplySums replayed;

  private boolean hasReplayedRefusal;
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
    this.formatVersionMin = Math.min(1, parts.stateMachine().formatVersion());
    loaded(startIndex);
  }

  /** Starts again with the state at {@code index}. */
  void loaded(long index) {
    loadedIndex = index;
    starts.clear();
    saving(index);
    long end = index + (stored(REPLIES) >>> Integer.SIZE);
    dueIndex = !hasApplied && end > index && end <= parts.core().log().lastIndex() ? end : 0;
    replayed = isEnabled && dueIndex > 0 ? new ReplySums(index) : null;
  }

  /** Records that a snapshot may be saved at the applied index. */
  void saving(long index) {
    if (isEnabled) {
      starts.put(index, new ReplySums(index));
    }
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
        if (command.formatVersion() >= formatVersionMin) {
          add(answer);
        }
      }
    }
    return dueIndex > 0 && index >= dueIndex ? compare() : null;
  }

  private void add(Buffer answer) {
    Buffer outcome = ReplyChecksum.outcome(answer);
    long hash = ReplyChecksum.add(lastIndex, outcome == null ? answer : outcome);
    for (ReplySums sums : starts.values()) {
      sums.add(lastIndex, hash);
    }
    if (replayed != null) {
      replayed.add(lastIndex, hash);
      hasReplayedRefusal |= outcome != null;
    }
  }

  private String compare() {
    long index = dueIndex;
    ReplySums sums = replayed;
    dueIndex = 0;
    replayed = null;
    int recorded = (int) stored(REPLIES);
    String where;
    if (stored(BASIS) == basisAfter(loadedIndex) && recorded != (int) sums.sum()) {
      where =
          sums.firstDifference(
              recorded, (int) stored(WEIGHTED), word -> stored(CHECKPOINTS + word), index);
    } else if (stored(BASIS) == wordedBasisAfter(loadedIndex)
        && EarlierReplayRecord.differs(recorded, sums.sum(), hasReplayedRefusal)) {
      where = EarlierReplayRecord.WHERE;
    } else {
      return null;
    }
    String difference =
        format(
            "the replay of log indexes %d to %d gives other replies than %s gave before its restart"
                + " (%s), so a handler has changed or is not deterministic",
            loadedIndex + 1, index, parts.core().nodeId(), where);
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
    return ReplyChecksum.mix(wordedBasisAfter(snapshotIndex), KINDS_ONLY);
  }

  private long wordedBasisAfter(long snapshotIndex) {
    return ReplyChecksum.mix(
        ReplyChecksum.mix(formatVersionMin, snapshotIndex),
        parts.stateMachine().replyEncoding(lastVersion));
  }

  /** Records the checksum of the replies after the snapshot that a restart would load. */
  public Future<Void> record(long snapshotIndex) {
    starts.headMap(snapshotIndex).clear();
    long count = lastIndex - snapshotIndex;
    ReplySums sums = starts.get(snapshotIndex);
    if (dueIndex > 0 || count <= 0 || count > Integer.MAX_VALUE || sums == null) {
      return Future.succeededFuture();
    }
    if (stored(BASIS) != basisAfter(snapshotIndex)) {
      // A crash between the writes must not leave the old checksum with the new basis.
      discard();
      store(BASIS, basisAfter(snapshotIndex));
    }
    for (int word = 0; word < sums.wordsUsed(); word++) {
      store(CHECKPOINTS + word, sums.word(word));
    }
    store(WEIGHTED, sums.weightedSum());
    return store(REPLIES, (count << Integer.SIZE) | Integer.toUnsignedLong((int) sums.sum()));
  }

  /** Deletes the record, because its replies are known to be wrong. */
  public Future<Void> discard() {
    return store(REPLIES, 0);
  }

  private long stored(String key) {
    Long written = stored.get(key);
    return written == null ? parts.storage().metadata().getOrDefault(key, 0L) : written;
  }

  private Future<Void> store(String key, long value) {
    if (value == stored(key)) {
      return Future.succeededFuture();
    }
    stored.put(key, value);
    return parts.storage().putMetadata(key, value);
  }
}
