package io.vertxraft.leveldb;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.leveldb.impl.directory.Catalog;
import io.vertxraft.leveldb.impl.directory.DataDirectory;
import io.vertxraft.leveldb.impl.directory.DiskFiles;
import io.vertxraft.leveldb.impl.directory.DiskSpaceGuard;
import io.vertxraft.leveldb.impl.directory.EventFiles;
import io.vertxraft.leveldb.impl.directory.GroupNumbers;
import io.vertxraft.leveldb.impl.directory.IdentityFile;
import io.vertxraft.leveldb.impl.directory.ReplicaRecord;
import io.vertxraft.leveldb.impl.directory.ReplicaRecord.State;
import io.vertxraft.leveldb.impl.directory.ShortageException;
import io.vertxraft.leveldb.impl.log.ChangeBatch;
import io.vertxraft.leveldb.impl.log.GroupMeta;
import io.vertxraft.leveldb.impl.log.GroupRecord;
import io.vertxraft.leveldb.impl.log.GroupState;
import io.vertxraft.leveldb.impl.log.JournaledDatabase;
import io.vertxraft.leveldb.impl.log.Keys;
import io.vertxraft.leveldb.impl.log.Watermark;
import io.vertxraft.leveldb.impl.log.WatermarkEntry;
import io.vertxraft.leveldb.impl.recovery.DatabaseRecovery;
import io.vertxraft.spi.RecoveredLog;
import io.vertxraft.spi.StorageException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Creates, buries and deletes the groups of an open directory. Changes are made in memory, and
 * {@link #flush} makes any number of them durable with the same few syncs. Confined to the writer
 * thread.
 *
 * <p>A group is written to the database and the watermark before the catalogue lists it, and is
 * buried in the catalogue before anything is deleted. So a listed group without a term and vote has
 * lost them, and a group that the catalogue has never listed was never opened.
 */
final class GroupTable {
  private final DataDirectory directory;
  private final Catalog catalog;
  private final JournaledDatabase store;
  private final Watermark watermark;
  private final DiskSpaceGuard room;
  private final Map<String, GroupState> groups;

  /** The ids that have a snapshot directory or may get one, by their lower-case form. */
  private final Map<String, Set<String>> spellings = new HashMap<>();

  private final List<GroupState> created = new ArrayList<>();
  private final Set<GroupState> trimming = new LinkedHashSet<>();
  private final Set<GroupState> compacting = new LinkedHashSet<>();
  private int lastNumber;

  /** Whether the database may lack entries of a group that has been closed since. */
  private boolean written;

  /** Whether the deletion of a group's records must be synced before the catalogue changes. */
  private boolean deleted;

  GroupTable(DataDirectory directory, DatabaseRecovery.Opened opened, DiskSpaceGuard room) {
    this.directory = directory;
    this.catalog = directory.catalog();
    this.store = opened.store();
    this.watermark = opened.watermark();
    this.groups = opened.groups();
    this.room = room;
  }

  /** Removes what a crash has left of unfinished creations and discards. Call once, first. */
  void start(EventFiles events) throws IOException {
    for (GroupState group : List.copyOf(groups.values())) {
      if (catalog.listsGroups() && catalog.get(group.number) == null) {
        groups.remove(group.groupId);
        erase(ReplicaRecord.of(group.number, State.FREE, group.groupId, 0, new byte[0]));
      }
    }
    for (ReplicaRecord record : List.copyOf(catalog.records())) {
      if (record.state() == State.DISCARDED) {
        GroupEraser.deleteFiles(new DiskFiles(), events, directory.home(), record);
        erase(record);
      } else if (record.state() == State.BURIED) {
        spellingsOf(record.groupId()).add(record.groupId());
      }
    }
    for (GroupState group : groups.values()) {
      lastNumber = Math.max(lastNumber, group.number);
      spellingsOf(group.groupId).add(group.groupId);
      written(group);
    }
    flush();
    events.retain(groups.values().stream().map(group -> group.number).toList());
  }

  private void erase(ReplicaRecord record) throws IOException {
    GroupEraser eraser = new GroupEraser(record);
    while (!eraseSome(eraser)) {
      // Such a group has few entries, if any.
    }
  }

  private Set<String> spellingsOf(String groupId) {
    return spellings.computeIfAbsent(groupId.toLowerCase(Locale.ROOT), id -> new HashSet<>(2));
  }

  private void checkSpelling(String groupId) {
    Set<String> similar = spellings.getOrDefault(groupId.toLowerCase(Locale.ROOT), Set.of());
    GroupIdCase.check(directory.home(), groupId, similar);
  }

  /**
   * Returns a group for opening, and creates it if its id is unknown.
   *
   * @throws StorageException if the group must not be opened
   */
  GroupState open(String groupId) throws IOException {
    checkSpelling(groupId);
    ReplicaRecord record = catalog.withData(groupId);
    if (record == null ? catalog.hasTombstone(groupId) : record.state() != State.LIVE) {
      throw StorageException.buried(
          format("group '%s' in storage directory '%s'", groupId, directory.home()));
    }
    GroupState group = groups.get(groupId);
    if (group == null) {
      requireRoom();
      return add(groupId, new byte[0], IdentityFile.draw());
    }
    if (group.refusal != null) {
      throw group.refusal;
    }
    return group;
  }

  /** Creates a replica with its own incarnation. */
  ReplicaRecord create(String groupId, byte[] record, long incarnation) throws IOException {
    if (find(groupId) != null) {
      throw new IllegalStateException(
          format(
              "group '%s' already has data in storage directory '%s': bury and delete it first",
              groupId, directory.home()));
    }
    checkSpelling(groupId);
    requireRoom();
    migrate();
    return catalog.get(add(groupId, record, incarnation).number);
  }

  private GroupState add(String groupId, byte[] record, long incarnation) {
    int number = catalog.listsGroups() ? catalog.nextNumber() : ++lastNumber;
    GroupState group = new GroupState(number, groupId, GroupMeta.EMPTY);
    group.found = RecoveredLog.empty();
    if (catalog.listsGroups()) {
      catalog.put(ReplicaRecord.of(number, State.LIVE, groupId, incarnation, record));
    }
    groups.put(groupId, group);
    spellingsOf(groupId).add(groupId);
    created.add(group);
    return group;
  }

  void requireRoom() throws IOException {
    StorageException full = room.refusal(0);
    if (full != null) {
      throw full;
    }
  }

  /** Returns the group's replica that is live or not yet deleted, or null. */
  ReplicaRecord find(String groupId) {
    GroupState group = groups.get(groupId);
    return group == null ? catalog.withData(groupId) : directory.record(group.number, groupId);
  }

  /** Returns the records of all replicas and tombstones, in the order of creation. */
  List<ReplicaRecord> records() {
    return catalog.listsGroups()
        ? List.copyOf(catalog.records())
        : groups.values().stream().map(at -> directory.record(at.number, at.groupId)).toList();
  }

  /** Changes the state or the host's record of a live replica. */
  ReplicaRecord change(String groupId, State state, byte[] record) throws IOException {
    ReplicaRecord live = find(groupId);
    if (live == null || live.state() != State.LIVE) {
      throw new IllegalStateException(
          format(
              "group '%s' has no replica in storage directory '%s': create it first",
              groupId, directory.home()));
    }
    if (state != State.LIVE) {
      migrate();
    }
    ReplicaRecord next = live.with(state, record);
    catalog.put(next);
    return next;
  }

  private void migrate() throws IOException {
    if (!catalog.listsGroups()) {
      flush();
      directory.migrate(records());
    }
  }

  /**
   * Deletes the next database records of a replica that is buried or discarded and whose files are
   * deleted.
   *
   * @return whether these were the last; the deletion is complete after the next flush
   */
  boolean eraseSome(GroupEraser eraser) throws IOException {
    ReplicaRecord record = eraser.record();
    GroupState group = groups.get(record.groupId());
    trimming.remove(group);
    compacting.remove(group);
    requireRoom();
    if (written) {
      store.settle();
      written = false;
    }
    if (!eraser.deleteRecords(store)) {
      return false;
    }
    deleted = true;
    catalog.put(record.withoutData());
    groups.remove(record.groupId());
    spellings.computeIfPresent(
        record.groupId().toLowerCase(Locale.ROOT),
        (id, similar) -> similar.remove(record.groupId()) && similar.isEmpty() ? null : similar);
    eraser.compaction().ifPresent(compacting::add);
    return true;
  }

  /**
   * Makes all changes durable.
   *
   * @throws ShortageException if the call can be repeated
   */
  void flush() throws IOException {
    // A new format comes first: in the old one, an unfinished creation would pass for a group.
    directory.flushIdentity();
    if (deleted) {
      store.settle();
      store.reclaim();
      deleted = false;
    }
    if (!created.isEmpty()) {
      writeCreated();
      created.clear();
    }
    directory.flushCatalog();
  }

  private void writeCreated() throws IOException {
    ChangeBatch changes = new ChangeBatch();
    int lastSlot = 0;
    for (GroupState group : created) {
      int number = group.number;
      lastSlot = Math.max(lastSlot, GroupNumbers.slot(number));
      changes.put(Keys.of(Keys.GROUP, number, 0), GroupRecord.encode(number, group.groupId));
      changes.put(Keys.of(Keys.META, number, 0), group.meta.encode(group.groupId));
    }
    watermark.reserve(lastSlot);
    // A kill must not tear a write of LevelDB while these groups are in the journal only.
    store.settle();
    store.write(changes);
    for (GroupState group : created) {
      watermark.promise(group.number, group.promise);
      watermark.mark(group.number, WatermarkEntry.Mark.of(group.meta));
    }
    watermark.sync();
    // A batch of its own in LevelDB, so that damage to later writes leaves these records.
    store.settle();
  }

  /** Notes that a group has written, and may have compacted its log. */
  void written(GroupState group) {
    written = true;
    if (LogTrimmer.isDue(group)) {
      trimming.add(group);
    }
  }

  /** Deletes some runs of one compacted log. Returns false if there are none, or no disk space. */
  boolean trimSome() throws IOException {
    if (trimming.isEmpty() || room.refusal(0) != null) {
      return false;
    }
    GroupState group = trimming.iterator().next();
    LogTrimmer.trim(store, group);
    if (!LogTrimmer.isDue(group)) {
      trimming.remove(group);
      if (LogTrimmer.needsCompaction(group, room)) {
        compacting.add(group);
      }
      store.reclaim();
    }
    return true;
  }

  /** Returns a group that is corrupt, or has not received its lost entries again. */
  Optional<String> anyDamaged() {
    return groups.values().stream()
        .filter(group -> group.refusal != null || group.meta.damaged())
        .map(group -> group.groupId)
        .findFirst();
  }

  /** Returns false until {@link #trimSome} has deleted the runs up to an index, and ends that. */
  boolean purge(GroupState group, long index) throws IOException {
    requireRoom();
    if (group.meta.first() <= index || LogTrimmer.isDue(group)) {
      return false;
    }
    LogTrimmer.shortenFirstRun(store, group);
    return true;
  }

  /** Returns a group with enough deleted runs to justify a compaction, or null. */
  GroupState takeCompaction() {
    if (compacting.isEmpty()) {
      return null;
    }
    GroupState group = compacting.iterator().next();
    compacting.remove(group);
    group.deletedRuns = 0;
    group.deletedBytes = 0;
    return group;
  }
}
