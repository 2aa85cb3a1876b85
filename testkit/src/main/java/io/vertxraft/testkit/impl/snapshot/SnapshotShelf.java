package io.vertxraft.testkit.impl.snapshot;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.spi.SnapshotFile;
import io.vertxraft.spi.SnapshotManifest;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * One group's snapshots on a disk: the published ones, leftover drafts, and those whose rename is
 * not durable yet. Confined to one thread.
 */
public final class SnapshotShelf {
  /** A shelf that is always empty. */
  public static final SnapshotShelf EMPTY = new SnapshotShelf();

  private final TreeMap<Long, SnapshotDirectory> published = new TreeMap<>();
  private final List<SnapshotDirectory> renamed = new ArrayList<>();
  private SnapshotDirectory saving;
  private SnapshotDirectory receiving;
  private long version;
  private boolean damaged;

  /** Another shelf with what is published here. */
  public SnapshotShelf copy() {
    SnapshotShelf copy = new SnapshotShelf();
    published.forEach((index, directory) -> copy.published.put(index, directory.copy()));
    copy.damaged = damaged;
    return copy;
  }

  /** Returns a number that changes whenever the published snapshots do. */
  public long version() {
    return version;
  }

  /** All that is published, the newest first, readable or not. */
  public List<SnapshotDirectory> published() {
    return new ArrayList<>(published.descendingMap().values());
  }

  /** Manifests of what is published, the newest first; those that cannot be read are left out. */
  public List<SnapshotManifest> list() {
    List<SnapshotManifest> list = new ArrayList<>();
    for (SnapshotDirectory directory : published.descendingMap().values()) {
      if (directory.isReadable()) {
        list.add(directory.manifest());
      }
    }
    return list;
  }

  /**
   * Returns the last index of the newest published snapshot, corrupt or not; 0 if there is none.
   */
  public long newestIndex() {
    return published.isEmpty() ? 0 : published.lastKey();
  }

  /** Returns the published snapshot that ends at {@code lastIndex} and has a manifest, or null. */
  public SnapshotDirectory get(long lastIndex) {
    SnapshotDirectory directory = published.get(lastIndex);
    return directory == null || !directory.isReadable() ? null : directory;
  }

  /** Returns the size of all snapshots and drafts. */
  public long bytes() {
    return Stream.of(published.values().stream(), renamed.stream(), Stream.of(saving, receiving))
        .flatMap(directories -> directories)
        .filter(Objects::nonNull)
        .distinct()
        .mapToLong(SnapshotDirectory::bytes)
        .sum();
  }

  /** The received part of an unpublished snapshot, or null. */
  public SnapshotDirectory received() {
    return receiving;
  }

  /** Returns whether a published snapshot was corrupted since the last verified publication. */
  public boolean isDamaged() {
    return damaged;
  }

  /** Records that a published snapshot was corrupted. */
  public void noteDamage() {
    damaged = true;
    version++;
  }

  /** Records a verified publication, after which the corrupt snapshots are no longer needed. */
  void verified() {
    damaged = false;
  }

  SnapshotDirectory beginSave(SnapshotManifest head) {
    saving = new SnapshotDirectory(head, false);
    return saving;
  }

  /** Uses what is there already, see {@link io.vertxraft.spi.SnapshotStorage#receive}. */
  SnapshotDirectory beginReceive(SnapshotManifest manifest) {
    SnapshotDirectory earlier = receiving;
    receiving = new SnapshotDirectory(manifest, true);
    for (SnapshotFile file : manifest.files()) {
      Buffer content = file.bytes() == 0 ? Buffer.buffer() : left(earlier, file);
      if (content == null) {
        content = sameIn(published, file);
      }
      if (content != null) {
        receiving.put(file.name(), content);
      }
    }
    return receiving;
  }

  /** Returns an earlier draft's copy of a file, which may be a prefix, or null. */
  private static Buffer left(SnapshotDirectory earlier, SnapshotFile file) {
    Buffer content = earlier == null ? null : earlier.get(file.name());
    if (content == null) {
      return null;
    }
    if (content.length() == file.bytes()) {
      return SnapshotDirectory.describe(file.name(), content).equals(file) ? content.copy() : null;
    }
    // A prefix cannot be verified, so it is reused only if it was received for this same file.
    return file.equals(earlier.manifest().file(file.name())) ? content.copy() : null;
  }

  private static Buffer sameIn(NavigableMap<Long, SnapshotDirectory> published, SnapshotFile file) {
    for (SnapshotDirectory directory : published.descendingMap().values()) {
      for (SnapshotFile other : directory.manifest().files()) {
        boolean same = other.bytes() == file.bytes() && other.sha256().equals(file.sha256());
        Buffer content = same ? directory.get(other.name()) : null;
        if (content != null && SnapshotDirectory.describe(file.name(), content).equals(file)) {
          return content.copy();
        }
      }
    }
    return null;
  }

  /** A complete draft gets its name, which is not durable yet. */
  void rename(SnapshotDirectory draft) {
    drop(draft);
    renamed.add(draft);
  }

  /** Returns whether there is a rename that may or may not be durable. */
  public boolean isUnsure() {
    return !renamed.isEmpty();
  }

  /** Decides whether the pending renames are durable or lost. */
  public void settle(boolean kept) {
    for (SnapshotDirectory draft : renamed) {
      if (kept) {
        // Replaces a snapshot with an unreadable manifest, which would otherwise block its index
        // permanently.
        published.merge(
            draft.manifest().lastIndex(), draft, (old, now) -> old.isReadable() ? old : now);
        version++;
      } else if (draft.isReceived() && receiving == null) {
        receiving = draft;
      }
    }
    renamed.clear();
  }

  /** Removes a draft. */
  void drop(SnapshotDirectory draft) {
    saving = saving == draft ? null : saving;
    receiving = receiving == draft ? null : receiving;
  }

  /** Removes the unfinished local drafts. */
  public void dropSaving() {
    saving = null;
  }

  /** Removes a published snapshot. */
  void remove(long lastIndex) {
    if (published.remove(lastIndex) != null) {
      version++;
    }
  }
}
