package io.vertxraft.leveldb.impl.recovery;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.leveldb.impl.directory.Catalog;
import io.vertxraft.leveldb.impl.directory.ReplicaRecord;
import io.vertxraft.leveldb.impl.directory.StorageErrors;
import io.vertxraft.leveldb.impl.log.Database;
import io.vertxraft.leveldb.impl.log.GroupRecord;
import io.vertxraft.leveldb.impl.log.Keys;
import io.vertxraft.leveldb.impl.log.WatermarkEntry;
import io.vertxraft.leveldb.impl.log.WatermarkEntry.Promise;
import io.vertxraft.protocol.CorruptEntryException;
import io.vertxraft.spi.StorageException;
import io.vertxraft.spi.StorageException.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/**
 * The groups that the database, the watermark or the catalogue knows, except buried and deleted
 * ones.
 *
 * @param groups their ids by number
 * @param isDamaged whether the group records of the database could not be read completely
 */
record GroupInventory(Map<Integer, String> groups, boolean isDamaged) {
  /**
   * Lists all groups.
   *
   * @param database the intact part of the database, or null if it is unusable
   * @param entries the watermark entries by group number
   * @param fileDamage the corruption of the database files, or null
   * @throws StorageException if the set of groups is uncertain
   */
  static GroupInventory take(
      Path home,
      Catalog catalog,
      Database database,
      Map<Integer, WatermarkEntry> entries,
      String fileDamage)
      throws IOException {
    Map<Integer, String> groups = new TreeMap<>();
    boolean isDamaged = database != null && !read(home, database, groups);
    groups.keySet().removeIf(catalog::isGone);
    for (ReplicaRecord record : catalog.records()) {
      if (record.state() == ReplicaRecord.State.LIVE) {
        String known = groups.put(record.number(), record.groupId());
        if (known != null && !known.equals(record.groupId())) {
          throw StorageErrors.lostMeta(
              home,
              format(
                  "group number %d is '%s' in the database, but '%s' in the catalogue",
                  record.number(), known, record.groupId()));
        }
      }
    }
    entries.forEach(
        (number, entry) -> {
          if (!catalog.isGone(number)) {
            add(home, groups, number, entry);
          }
        });
    if (groups.isEmpty() && !catalog.listsGroups() && (fileDamage != null || isDamaged)) {
      throw StorageErrors.lostMeta(
          home, fileDamage == null ? "the records of its groups cannot be read" : fileDamage);
    }
    return new GroupInventory(groups, isDamaged);
  }

  /** Reads the group records. Returns false if they cannot be read completely. */
  private static boolean read(Path home, Database database, Map<Integer, String> groups) {
    try {
      database.scan(
          Keys.of(Keys.GROUP, 0, 0),
          false,
          (key, value) -> {
            if (Keys.isType(key, Keys.GROUP)) {
              groups.put(Keys.group(key), GroupRecord.decode(Keys.group(key), value));
            }
            return Keys.isType(key, Keys.GROUP);
          });
      return true;
    } catch (CorruptEntryException e) {
      return false;
    } catch (IOException | RuntimeException e) {
      requireDamage(home, e);
      return false;
    }
  }

  /** Throws unless the cause is corruption. A lack of memory or file descriptors is transient. */
  static void requireDamage(Path home, Exception cause) {
    StorageException failure = StorageErrors.of(home, "Opening", cause);
    if (failure.kind() != Kind.CORRUPT) {
      throw failure;
    }
  }

  private static void add(
      Path home, Map<Integer, String> groups, int number, WatermarkEntry entry) {
    String known = groups.get(number);
    Promise promise = entry.promise();
    if (promise == null && known == null) {
      throw StorageErrors.lostMeta(
          home, format("the watermark has group number %d, but not its id", number));
    }
    if (promise != null && known != null && !known.equals(promise.groupId())) {
      throw StorageErrors.lostMeta(
          home,
          format(
              "group number %d is '%s' in the database, but '%s' in the watermark",
              number, known, promise.groupId()));
    }
    groups.putIfAbsent(number, promise == null ? known : promise.groupId());
  }
}
