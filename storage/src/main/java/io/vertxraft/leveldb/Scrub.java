package io.vertxraft.leveldb;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.leveldb.impl.directory.DataDirectory;
import io.vertxraft.leveldb.impl.directory.Presence;
import io.vertxraft.leveldb.impl.directory.ReplicaRecord;
import io.vertxraft.leveldb.impl.directory.StorageErrors;
import io.vertxraft.leveldb.impl.engine.LevelDbManifest;
import io.vertxraft.leveldb.impl.log.Journal;
import io.vertxraft.leveldb.impl.log.Keys;
import io.vertxraft.leveldb.impl.recovery.AsideFiles;
import io.vertxraft.spi.StorageException;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * Implements {@link io.vertxraft.spi.GroupStorage#scrub}: replaces every file of the journal and
 * the database, and deletes the copies that recoveries have kept. It blocks the compactor thread,
 * and uses the writer in short steps between its batches. A crash leaves a valid directory.
 */
final class Scrub {
  /** A background compaction may move a table out of reach, or a reader may still use one. */
  private static final int PASSES_MAX = 10;

  private static final byte[] LOWEST = Keys.of(Keys.GROUP, 0, 0);
  private static final byte[] HIGHEST = Keys.of(Keys.RUN, -1, -1);

  private final LevelDbStorage storage;

  Scrub(LevelDbStorage storage) {
    this.storage = storage;
  }

  void run() throws IOException {
    OpenStorage opened = onWriter(Scrub::requireNoDeletion);
    awaitReads();
    long fresh = onWriter(open -> open.store().startAfresh());
    while (onWriter(open -> open.store().releaseOneBefore(fresh))) {
      // The writer takes the queued writes between two segments.
    }
    rewriteTables(opened);
    storage.events().rewrite();
    Optional<String> damaged = onWriter(open -> open.groups().anyDamaged());
    if (damaged.isPresent()) {
      throw incomplete(
          format(
              "the log of group '%s' is corrupt, so db.damaged and aside-* may hold the only copy"
                  + " of its entries: let it catch up, or recover it",
              damaged.get()));
    }
    DataDirectory.deleteTree(opened.directory().damaged());
    AsideFiles.deleteAll(storage.home());
    Path database = opened.directory().database();
    for (Path directory : List.of(Journal.in(database), database, storage.home())) {
      DataDirectory.sync(directory);
    }
  }

  private static OpenStorage requireNoDeletion(OpenStorage opened) {
    for (ReplicaRecord record : opened.groups().records()) {
      if (record.state().hasData() && record.state() != ReplicaRecord.State.LIVE) {
        throw incomplete(format("the replica of group '%s' is being deleted", record.groupId()));
      }
    }
    return opened;
  }

  /** An earlier read may hold the pointer of a run that a purge has replaced. */
  private void awaitReads() {
    CompletableFuture<Void> done = new CompletableFuture<>();
    if (storage.read(() -> done.complete(null))) {
      done.join();
    }
  }

  /**
   * A compaction leaves a table alone that no newer one overlaps, although it may hold a record
   * together with its deletion. So each table that remains gets an overlapping change.
   */
  private void rewriteTables(OpenStorage opened) throws IOException {
    Path database = opened.directory().database();
    List<Path> old = new ArrayList<>(list(database, "*.log"));
    opened.compact(LOWEST, HIGHEST);
    old.addAll(list(database, "*.{sst,ldb}"));
    for (int pass = 0; !old.isEmpty(); pass++) {
      if (pass == PASSES_MAX) {
        throw incomplete(format("'%s' is still in use", old.get(0)));
      }
      for (byte[] key : firstKeys(database, old)) {
        onWriter(
            open -> {
              open.store().rewrite(key);
              return null;
            });
      }
      opened.compact(LOWEST, HIGHEST);
      old.removeIf(file -> !Presence.exists(file));
    }
  }

  /** Always has a key, because only a compaction with work deletes obsolete files. */
  private static List<byte[]> firstKeys(Path database, List<Path> tables) throws IOException {
    List<byte[]> keys = new ArrayList<>(List.of(LOWEST));
    try {
      Path manifest = LevelDbManifest.current(database);
      if (manifest != null) {
        keys.addAll(LevelDbManifest.read(manifest).firstKeys(database, Set.copyOf(tables)));
      }
      return keys;
    } catch (NoSuchFileException replacedMeanwhile) {
      return keys;
    }
  }

  private static List<Path> list(Path directory, String glob) throws IOException {
    List<Path> files = new ArrayList<>();
    try (DirectoryStream<Path> stream = Files.newDirectoryStream(directory, glob)) {
      stream.forEach(files::add);
    }
    return files;
  }

  private <T> T onWriter(LevelDbStorage.Change<T> change) {
    CompletableFuture<T> done = new CompletableFuture<>();
    storage.<T>change(
        null,
        opened -> {
          opened.groups().requireRoom();
          return change.apply(opened);
        },
        (result, failure) -> {
          if (failure == null) {
            done.complete(result);
          } else {
            done.completeExceptionally(failure);
          }
        });
    try {
      return done.join();
    } catch (CompletionException e) {
      throw StorageErrors.of(storage.home(), "Purging", e.getCause());
    }
  }

  private static StorageException incomplete(String why) {
    return new StorageException(StorageException.Kind.IO_ERROR, why);
  }
}
