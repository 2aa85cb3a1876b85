package io.vertxraft.leveldb.impl.directory;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.leveldb.impl.directory.ReplicaRecord.State;
import io.vertxraft.protocol.UnknownFormatException;
import io.vertxraft.spi.StorageException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The replicas and tombstones of a directory, and the host's record. Changes are made in memory and
 * become durable together in {@link #flush}. Not thread-safe.
 *
 * <p>Until the identity {@linkplain Identity#hasCatalog refers to it}, the catalogue holds only the
 * records that the host has given it, in files that older releases ignore.
 */
public final class Catalog {
  private final Path home;
  private final CatalogFiles files;

  /** By number, in the order of creation. */
  private final Map<Integer, ReplicaRecord> records = new LinkedHashMap<>();

  /** In an older format, the host's records of groups that the JSON files list, by group id. */
  private final Map<String, ReplicaRecord> adopted = new LinkedHashMap<>();

  private final Map<String, ReplicaRecord> withData = new HashMap<>();
  private final Set<String> tombstoned = new HashSet<>();
  private final Map<Integer, Integer> newestOfSlot = new HashMap<>();
  private final TreeSet<Integer> freeSlots = new TreeSet<>();
  private final Map<Integer, ReplicaRecord> changed = new LinkedHashMap<>();
  private int lastSlot;
  private boolean listsGroups;
  private byte[] hostRecord;
  private boolean hostChanged;

  private Catalog(Path home) {
    this.home = home;
    this.files = new CatalogFiles(home);
  }

  /**
   * Reads the catalogue of a directory without changing it.
   *
   * @throws StorageException CORRUPT if neither copy is complete; IO_ERROR if a later release has
   *     written one
   */
  public static Catalog read(Path home, Identity identity) throws IOException {
    Catalog catalog = new Catalog(home);
    catalog.listsGroups = identity.hasCatalog();
    CatalogFiles.Copy copy;
    try {
      copy = catalog.files.read(catalog.listsGroups);
    } catch (UnknownFormatException e) {
      throw StorageErrors.newer(home, e);
    }
    catalog.hostRecord = copy.hostRecord;
    copy.records.forEach(catalog::index);
    // The first flush rewrites both copies: what was read may exist only in the page cache.
    catalog.hostChanged = copy.exists;
    return catalog;
  }

  /** Returns whether the groups are listed here, as opposed to the JSON files. */
  public boolean listsGroups() {
    return listsGroups;
  }

  /** Writes the groups of an older format durably, and lists all groups from then on. */
  void adopt(List<ReplicaRecord> groups) throws IOException {
    files.rewrite(groups, hostRecord);
    listsGroups = true;
    adopted.clear();
    groups.forEach(this::index);
  }

  /** Returns the copy that was missing, corrupt or outdated when it was read, or null. */
  public Path defectiveCopy() {
    return files.defective();
  }

  /** Returns all records, in the order of creation; none in an older format. */
  public Collection<ReplicaRecord> records() {
    return Collections.unmodifiableCollection(records.values());
  }

  /** Returns the record of a number, or null. */
  public ReplicaRecord get(int number) {
    return records.get(number);
  }

  /** Returns the group's replica that is live or not yet deleted, or null. */
  public ReplicaRecord withData(String groupId) {
    return withData.get(groupId);
  }

  /** Returns whether a replica of the group was ever buried. */
  public boolean hasTombstone(String groupId) {
    return tombstoned.contains(groupId);
  }

  /** Returns whether a number belongs to a replica that must never be opened again. */
  public boolean isGone(int number) {
    ReplicaRecord record = records.get(number);
    return record == null
        ? number < newestOfSlot.getOrDefault(GroupNumbers.slot(number), 0)
        : record.state() != State.LIVE;
  }

  /** Returns a number that has never been used, in a free slot if there is one. */
  public int nextNumber() {
    if (!freeSlots.isEmpty()) {
      return newestOfSlot.get(freeSlots.first()) + GroupNumbers.GENERATION;
    }
    if (lastSlot + 1 == GroupNumbers.GENERATION) {
      throw new StorageException(
          StorageException.Kind.IO_ERROR,
          format(
              "storage directory '%s' holds the maximum of %d groups: use another node",
              home, lastSlot));
    }
    return lastSlot + 1;
  }

  /** Adds or replaces a record. */
  public void put(ReplicaRecord record) {
    index(record);
    changed.put(record.number(), record);
  }

  /** Adds the host's record, if there is one, to a group that the JSON files list. */
  ReplicaRecord withHostRecord(ReplicaRecord group) {
    ReplicaRecord known = adopted.get(group.groupId());
    return known == null ? group : group.with(State.LIVE, known.record());
  }

  private void index(ReplicaRecord record) {
    if (!listsGroups) {
      adopted.put(record.groupId(), record);
      return;
    }
    int number = record.number();
    ReplicaRecord before = records.put(number, record);
    if (record.state().hasData()) {
      withData.put(record.groupId(), record);
    } else if (before != null && before.state().hasData()) {
      withData.remove(record.groupId());
    }
    if (record.state().isTombstone()) {
      tombstoned.add(record.groupId());
    }
    int slot = GroupNumbers.slot(number);
    int newest = newestOfSlot.getOrDefault(slot, 0);
    if (number < newest) {
      return;
    }
    if (number > newest && newest != 0 && records.get(newest).state() == State.FREE) {
      records.remove(newest);
    }
    newestOfSlot.put(slot, number);
    lastSlot = Math.max(lastSlot, slot);
    if (record.state().hasData() || number > Integer.MAX_VALUE - GroupNumbers.GENERATION) {
      freeSlots.remove(slot);
    } else {
      freeSlots.add(slot);
    }
  }

  /** Returns the host's record; empty if there is none. */
  public byte[] hostRecord() {
    return hostRecord;
  }

  /** Replaces the host's record. */
  public void putHostRecord(byte[] record) {
    hostRecord = record;
    hostChanged = true;
  }

  /** Makes all changes durable in both copies. Can be repeated after any failure. */
  public void flush() throws IOException {
    if (changed.isEmpty() && !hostChanged) {
      return;
    }
    if (files.needsRewrite()) {
      files.rewrite(listsGroups ? records.values() : adopted.values(), hostRecord);
    } else {
      files.append(changed.values(), hostChanged ? hostRecord : null);
    }
    changed.clear();
    hostChanged = false;
  }
}
