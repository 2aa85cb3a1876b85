package io.vertxraft.cli.impl.storage;

import static io.vertxraft.impl.text.Text.format;
import static java.nio.charset.StandardCharsets.US_ASCII;

import io.vertxraft.impl.backup.HostDirectory;
import io.vertxraft.impl.bytes.Varints;
import io.vertxraft.impl.text.Words;
import io.vertxraft.leveldb.SnapshotInspector;
import io.vertxraft.leveldb.SnapshotInspector.Snapshot;
import io.vertxraft.leveldb.StorageInspector;
import io.vertxraft.leveldb.impl.directory.DataDirectory;
import io.vertxraft.protocol.EntryType;
import io.vertxraft.protocol.Envelope;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.spi.StorageException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;

/** Keeps a command from passing off a directory's newest snapshot as its whole state. */
final class LaterCommands {
  /**
   * How the effects of a session's end begin, as {@code docs/managed-format.md} specifies: the
   * format, the tag with its length, and the operation that removes its timer.
   */
  private static final byte[] SESSION_END = "\2\32(session end)\4".getBytes(US_ASCII);

  private static final byte END_OF_OPERATIONS = 0;

  private LaterCommands() {}

  /**
   * Checks that the log adds nothing to the newest snapshot. It leaves a missing snapshot or an
   * ambiguous group to the caller, and accepts a copy of only the snapshots, which has no log.
   *
   * @param asked the group, or null for the only one
   * @throws IllegalArgumentException if the log has later commands, or is corrupt
   */
  static void requireNone(Path directory, String asked) throws IOException {
    Snapshot newest = newest(directory, asked);
    if (newest == null || Files.notExists(directory.resolve(DataDirectory.DATABASE))) {
      return;
    }
    String later = describe(directory, newest);
    if (later != null) {
      throw new IllegalArgumentException(
          format(
              "the newest snapshot of group '%s' ends at index %d, and %s: for the whole state, use"
                  + " 'raftctl backup' while a member runs; for only this snapshot, add --index %2$d",
              newest.groupId(), newest.lastIndex(), later));
    }
  }

  private static Snapshot newest(Path directory, String asked) throws IOException {
    try (SnapshotInspector storage = SnapshotInspector.open(directory)) {
      List<Snapshot> chosen =
          storage.snapshots().stream()
              .filter(each -> asked == null || each.groupId().equals(asked))
              .filter(each -> !HostDirectory.isRegistry(each.groupId()))
              .toList();
      if (chosen.stream().map(Snapshot::groupId).distinct().count() != 1) {
        return null;
      }
      Snapshot newest = chosen.get(0);
      return newest.manifest() != null && newest.manifest().hasState() ? newest : null;
    }
  }

  /** Returns what the snapshot lacks or may lack, or null. */
  private static String describe(Path directory, Snapshot snapshot) throws IOException {
    String corrupt = "the log is corrupt, so it may have had later commands";
    String group = snapshot.groupId();
    Count count = new Count();
    try (StorageInspector storage = StorageInspector.open(directory)) {
      if (storage.logProblems().stream().anyMatch(each -> each.groupId().equals(group))) {
        return corrupt;
      }
      storage.entries(group, snapshot.lastIndex() + 1, count);
    } catch (StorageException e) {
      if (e.kind() != StorageException.Kind.CORRUPT) {
        throw e;
      }
      return corrupt;
    }
    return count.total() == 0
        ? null
        : "the log has " + Words.count(count.total(), "later command", "later commands");
  }

  /** Counts the entries that may change the state. */
  private static final class Count implements Predicate<LogEntry> {
    private long commands;
    private long wakeUps;
    private boolean isEvaluated;

    @Override
    public boolean test(LogEntry entry) {
      if (entry.type() == EntryType.COMMAND) {
        commands++;
      } else if (entry.type() == EntryType.ENVELOPE) {
        Envelope envelope = Envelope.of(entry);
        isEvaluated |= envelope.isEvaluated();
        wakeUps += envelope.wakesUp() ? 1 : 0;
        commands += envelope.kind() == Envelope.Kind.COMMAND && !onlyEndsSession(envelope) ? 1 : 0;
      }
      return true;
    }

    /** Where the leader evaluates, the effects of a wake-up are commands of their own. */
    long total() {
      return isEvaluated ? commands : commands + wakeUps;
    }
  }

  /** Every graceful stop of a transactional model logs the end of the member's own session. */
  private static boolean onlyEndsSession(Envelope command) {
    ByteBuffer body = ByteBuffer.wrap(command.bytes(), command.bodyAt(), command.bodyBytes());
    if (!command.isEvaluated()
        || command.deflated()
        || body.mismatch(ByteBuffer.wrap(SESSION_END)) != SESSION_END.length) {
      return false;
    }
    body.position(body.position() + SESSION_END.length);
    long unusedTimerId = Varints.read(body::get);
    return body.get() == END_OF_OPERATIONS;
  }
}
