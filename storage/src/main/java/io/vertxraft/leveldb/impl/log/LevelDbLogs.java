package io.vertxraft.leveldb.impl.log;

import io.vertxraft.impl.logging.Logs;
import io.vertxraft.leveldb.impl.directory.DataDirectory;
import io.vertxraft.leveldb.impl.directory.ShortageException;
import io.vertxraft.leveldb.impl.engine.LevelDbLogReader;
import io.vertxraft.leveldb.impl.engine.LevelDbManifest;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.SortedSet;
import java.util.TreeSet;

/** The log files of an open LevelDB, which it does not sync itself. */
public final class LevelDbLogs {
  private static final System.Logger LOG = Logs.of(LevelDbLogs.class);
  private static final String SUFFIX = ".log";

  private final Path database;

  public LevelDbLogs(Path database) {
    this.database = database;
  }

  /** Returns the numbers of the existing logs. */
  public SortedSet<Long> numbers() throws IOException {
    return ShortageException.repeatable(this::list);
  }

  private SortedSet<Long> list() throws IOException {
    SortedSet<Long> numbers = new TreeSet<>();
    try (DirectoryStream<Path> logs = Files.newDirectoryStream(database, "*" + SUFFIX)) {
      for (Path log : logs) {
        String name = log.getFileName().toString();
        numbers.add(Long.parseLong(name.substring(0, name.length() - SUFFIX.length())));
      }
    }
    return numbers;
  }

  /**
   * Syncs the logs. A missing log is already durable in a table: LevelDB deletes a log only after
   * syncing the table and the version edit that names it.
   */
  public void sync(Iterable<Long> logs) throws IOException {
    for (long log : logs) {
      try (FileChannel channel = open(log)) {
        channel.force(false);
      } catch (NoSuchFileException e) {
        LOG.log(System.Logger.Level.TRACE, "the log has already been flushed to a table", e);
      }
    }
    try {
      DataDirectory.sync(database);
    } catch (IOException e) {
      throw ShortageException.isFileLimit(e) ? new ShortageException(e) : e;
    }
  }

  private FileChannel open(long log) throws IOException {
    return ShortageException.repeatable(
        () -> FileChannel.open(file(log), StandardOpenOption.WRITE));
  }

  private Path file(long log) {
    return database.resolve(LevelDbManifest.name(log, "log"));
  }

  /** Returns whether a log has no batch. */
  boolean isEmpty(long log) throws IOException {
    return LevelDbLogReader.scan(file(log)).firstSequence() < 0;
  }
}
