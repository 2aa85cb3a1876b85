package io.vertxraft.leveldb.impl.recovery;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.impl.logging.Logs;
import io.vertxraft.leveldb.impl.engine.LevelDbLogReader;
import io.vertxraft.leveldb.impl.engine.LevelDbLogReader.Ending;
import io.vertxraft.leveldb.impl.engine.LevelDbLogReader.Scan;
import io.vertxraft.leveldb.impl.engine.LevelDbManifest;
import io.vertxraft.leveldb.impl.log.Journal;
import io.vertxraft.leveldb.impl.log.JournalReader;
import io.vertxraft.leveldb.impl.log.Watermark;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/**
 * Distinguishes torn writes in LevelDB's logs from corruption, before LevelDB opens them.
 *
 * <p>LevelDB's logs are not synced, because the {@link Journal} already has every change. A killed
 * process can therefore leave a torn batch, and a power failure any subset of the writes. LevelDB
 * refuses such a log in its strict mode, which is the only mode that detects other corruption.
 *
 * <p>If the journal has all changes from the first invalid batch on, the logs are backed up and
 * truncated there. Otherwise only a torn end of the newest log is truncated, and the {@link
 * Watermark} reveals whether it had been acknowledged. A torn version edit at the end of the
 * MANIFEST is also truncated if {@link LevelDbManifest} shows that nothing depends on it.
 */
public final class TornTail {
  private static final System.Logger LOG = Logs.of(TornTail.class);

  /** A file that ends in a torn write. */
  private record Torn(Path file, Scan scan) {}

  /**
   * Corruption, as opposed to a torn write.
   *
   * @param keepBytes the size of the batches before it
   * @param isLog whether it is in a log, so that the earlier batches and older logs are still valid
   */
  public record Damage(Path file, long keepBytes, boolean isLog, String nature) {}

  private final List<Torn> torn = new ArrayList<>();
  private Damage damage;

  /** The sequence number up to which no change is missing; -1 if unknown. */
  private long reached = -1;

  /** LevelDB's highest sequence number after the truncation. */
  private long sequence;

  private TornTail() {}

  /**
   * Reads the logs and the MANIFEST of a database that is not open. Changes nothing.
   *
   * @param journal the journal of the database
   */
  public static TornTail inspect(Path database, JournalReader journal) throws IOException {
    TornTail tail = new TornTail();
    Path file = LevelDbManifest.current(database);
    LevelDbManifest manifest = new LevelDbManifest();
    if (file != null) {
      tail.inspectManifest(database, file, LevelDbLogReader.scan(file, manifest), manifest);
    }
    if (tail.damage == null) {
      tail.inspectLogs(liveLogs(database, manifest.logNumber()), manifest, journal);
    }
    tail.sequence = Math.max(manifest.lastSequence(), tail.reached);
    return tail;
  }

  private void inspectManifest(Path database, Path file, Scan scan, LevelDbManifest manifest) {
    String dependent = scan.ending() == Ending.TORN ? manifest.truncationObstacle(database) : null;
    if (scan.ending() == Ending.DAMAGED || dependent != null) {
      String more = dependent == null ? "" : ", and " + dependent;
      damage = damage(file, scan, false, more);
    } else if (scan.ending() == Ending.TORN) {
      torn.add(new Torn(file, scan));
    }
  }

  private void inspectLogs(List<Path> logs, LevelDbManifest manifest, JournalReader journal)
      throws IOException {
    List<Torn> cuts = new ArrayList<>();
    // LevelDB starts a log when the previous one is full. A log that is missing or empty while a
    // later one has data has therefore lost its content.
    long oldest =
        manifest.logNumber() > 0 || logs.isEmpty()
            ? manifest.logNumber()
            : AsideFiles.number(logs.get(0));
    boolean lost = !logs.isEmpty() && AsideFiles.number(logs.get(0)) > oldest;
    for (Path log : logs) {
      Scan scan = LevelDbLogReader.scan(log);
      if (!cuts.isEmpty()) {
        cuts.add(new Torn(log, nothingOf("it follows a torn write")));
      } else if (reached >= 0 && scan.firstSequence() > reached + 1) {
        cuts.add(
            new Torn(
                log,
                nothingOf(
                    format(
                        "it begins with change %d, the log before it ends with change %d",
                        scan.firstSequence(), reached))));
      } else if (reached < 0 && lost && scan.firstSequence() >= 0) {
        cuts.add(new Torn(log, nothingOf("the preceding log has lost its content")));
      } else {
        reached = Math.max(reached, scan.lastSequence());
        lost |= reached < 0;
        if (scan.ending() != Ending.CLEAN) {
          cuts.add(new Torn(log, scan));
        }
      }
    }
    if (reached < 0) {
      reached = journal.reachedWithout(oldest, manifest.lastSequence());
    }
    boolean torn = cuts.size() == 1 && isTornEnd(cuts.get(0), logs);
    if (cuts.isEmpty() || torn || journal.continues(reached)) {
      this.torn.addAll(cuts);
    } else {
      damage = damage(cuts.get(0).file(), cuts.get(0).scan(), true, "");
    }
  }

  private static boolean isTornEnd(Torn cut, List<Path> logs) {
    return cut.scan().ending() == Ending.TORN && cut.file().equals(logs.get(logs.size() - 1));
  }

  private static Scan nothingOf(String nature) {
    return new Scan(Ending.DAMAGED, 0, 0, nature, -1, -1);
  }

  /** Returns the logs that LevelDB replays when it opens, oldest first. */
  private static List<Path> liveLogs(Path database, long oldest) throws IOException {
    List<Path> logs = AsideFiles.numbered(database, "*.log");
    logs.removeIf(log -> AsideFiles.number(log) < oldest);
    return logs;
  }

  private static Damage damage(Path file, Scan scan, boolean isLog, String more) {
    String nature =
        format("'%s' is corrupt at offset %d: %s%s", file, scan.damageAt(), scan.nature(), more);
    return new Damage(file, scan.keepBytes(), isLog, nature);
  }

  /** Returns the sequence number up to which no change is missing, or -1 if it is unknown. */
  public long reached() {
    return reached;
  }

  /** Returns LevelDB's last sequence number once it has opened. */
  public long sequence() {
    return sequence;
  }

  /** Returns the first corruption, or null. */
  public Damage damage() {
    return damage;
  }

  /** Describes the torn writes; empty if there are none. */
  public String torn() {
    StringBuilder text = new StringBuilder();
    for (Torn tail : torn) {
      text.append(text.isEmpty() ? "" : "; ").append(words(tail));
    }
    return text.toString();
  }

  private static String words(Torn tail) {
    return format(
        "'%s' ended in a torn write, as after a killed process or a power cut: %s at offset %d",
        tail.file(), tail.scan().nature(), tail.scan().damageAt());
  }

  /** Returns the length of the intact prefix of a file. */
  long keepBytes(Path file) throws IOException {
    for (Torn tail : torn) {
      if (tail.file().equals(file)) {
        return tail.scan().keepBytes();
      }
    }
    return damage != null && damage.file().equals(file) ? damage.keepBytes() : Files.size(file);
  }

  /** Returns the logs up to and including the corrupt one, oldest first. */
  List<Path> usableLogs(Path database) throws IOException {
    List<Path> logs = AsideFiles.numbered(database, "*.log");
    int damaged = damage == null ? -1 : logs.indexOf(damage.file());
    return damaged < 0 ? logs : logs.subList(0, damaged + 1);
  }

  /** Backs up the files with torn writes and truncates them. */
  void cut(Path home) throws IOException {
    // Newest first, so that the next start finds the same first defect after an interruption.
    for (int i = torn.size() - 1; i >= 0; i--) {
      cutOff(home, torn.get(i));
    }
  }

  private static void cutOff(Path home, Torn tail) throws IOException {
    Path aside = AsideFiles.copy(home, tail.file());
    try (FileChannel channel = FileChannel.open(tail.file(), StandardOpenOption.WRITE)) {
      channel.truncate(tail.scan().keepBytes());
      channel.force(true);
    }
    LOG.log(
        System.Logger.Level.WARNING,
        "{0}. Truncated at offset {1}; the original is kept as ''{2}''",
        words(tail),
        Long.toString(tail.scan().keepBytes()),
        aside);
  }
}
