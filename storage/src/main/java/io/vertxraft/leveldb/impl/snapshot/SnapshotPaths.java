package io.vertxraft.leveldb.impl.snapshot;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The directory layout of a group's snapshots.
 *
 * <pre>
 *   home/snapshots/GROUP/
 *     snapshot_00000000000000004711/   published; named by its last index, so the newest sorts last
 *       manifest                       its metadata, and its files with lengths and checksums
 *       files/...                      the files, under their names
 *     saving/                          a local draft; removed at the next start
 *     receiving/                       a draft from a peer; resumed after a restart
 *     trash_.../                       a snapshot that is being deleted
 *     aside_.../                       a corrupt snapshot that a new one of its name replaced
 *     verify_.../                      empty; the layers up to this index may be corrupt
 * </pre>
 *
 * @param home the storage directory
 * @param groupId the group
 */
public record SnapshotPaths(Path home, String groupId) {
  public static final String ROOT = "snapshots";
  public static final String MANIFEST = "manifest";
  public static final String FILES = "files";
  public static final String RECEIVING = "receiving";

  private static final Pattern NAME = Pattern.compile("snapshot_([0-9]{20})");
  private static final Pattern DISTRUST = Pattern.compile("verify_([0-9]{20})");

  /** Returns the group's snapshot directory. */
  public Path group() {
    return home.resolve(ROOT).resolve(directoryName(groupId));
  }

  /**
   * Escapes leading and trailing dots: an id may be {@code ..}, and some systems drop trailing
   * dots.
   */
  static String directoryName(String groupId) {
    String name = groupId;
    if (name.startsWith(".")) {
      name = "%2E" + name.substring(1);
    }
    return name.endsWith(".") ? name.substring(0, name.length() - 1) + "%2E" : name;
  }

  /** Returns the group id for a directory name. */
  public static String groupId(String directoryName) {
    return directoryName.replace("%2E", ".");
  }

  /** Returns the directory of a published snapshot. */
  public Path snapshot(long lastIndex) {
    return numbered("snapshot", lastIndex);
  }

  public Path saving() {
    return group().resolve("saving");
  }

  public Path receiving() {
    return group().resolve(RECEIVING);
  }

  public Path trash(long lastIndex) {
    return numbered("trash", lastIndex);
  }

  public Path aside(long lastIndex) {
    return numbered("aside", lastIndex);
  }

  /** Returns the mark that the snapshots up to an index are not trusted. */
  Path distrust(long lastIndex) {
    return numbered("verify", lastIndex);
  }

  private Path numbered(String what, long index) {
    return group().resolve(String.format(Locale.ROOT, "%s_%020d", what, index));
  }

  /** Returns the index in the name of a published snapshot, or -1 for any other name. */
  public static long index(Path directory) {
    return index(NAME, directory);
  }

  /** Returns the index in the name of a {@link #distrust} mark, or -1 for any other name. */
  static long distrustedIndex(Path directory) {
    return index(DISTRUST, directory);
  }

  private static long index(Pattern pattern, Path directory) {
    Matcher name = pattern.matcher(directory.getFileName().toString());
    try {
      return name.matches() ? Long.parseLong(name.group(1)) : -1;
    } catch (NumberFormatException e) {
      return -1;
    }
  }

  /** Returns whether a directory is left over from an interrupted save or deletion. */
  static boolean isLeftover(Path directory) {
    String name = directory.getFileName().toString();
    return name.equals("saving") || name.startsWith("trash_");
  }

  /** Returns whether a directory holds a snapshot that is set aside or partly deleted. */
  static boolean isDiscarded(Path directory) {
    String name = directory.getFileName().toString();
    return name.startsWith("aside_") || name.startsWith("trash_");
  }

  /** Returns the manifest file of a snapshot or draft. */
  static Path manifest(Path directory) {
    return directory.resolve(MANIFEST);
  }

  /** Returns the directory with the files of a snapshot or draft. */
  static Path files(Path directory) {
    return directory.resolve(FILES);
  }

  /** Returns the path of a file of a snapshot or draft. */
  static Path file(Path directory, String name) {
    return files(directory).resolve(name);
  }

  /** Returns the name of a file relative to its {@link #files files} directory. */
  static String name(Path filesDirectory, Path file) {
    StringBuilder name = new StringBuilder();
    for (Path part : filesDirectory.relativize(file)) {
      name.append(name.isEmpty() ? "" : "/").append(part);
    }
    return name.toString();
  }

  /** Returns the directories that contain the named files, children before parents. */
  static List<Path> directories(Path directory, Collection<String> names) {
    Path root = files(directory);
    TreeSet<Path> found =
        new TreeSet<>(
            Comparator.comparing(Path::getNameCount)
                .reversed()
                .thenComparing(Comparator.naturalOrder()));
    for (String name : names) {
      for (Path at = root.resolve(name).getParent(); !at.equals(root); at = at.getParent()) {
        found.add(at);
      }
    }
    List<Path> insideFirst = new ArrayList<>(found);
    insideFirst.add(root);
    return insideFirst;
  }
}
