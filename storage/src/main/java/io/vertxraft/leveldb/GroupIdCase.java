package io.vertxraft.leveldb;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.impl.logging.Logs;
import io.vertxraft.leveldb.impl.directory.OwnerLock;
import io.vertxraft.spi.StorageException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Set;

/**
 * Detects group ids that differ only in case. On a case-insensitive file system such groups share a
 * snapshot directory, and each discards the other's snapshots as corrupt.
 *
 * <p>Such ids are refused only on those file systems. Renaming snapshot directories would prevent
 * rollbacks, and refusing everywhere would break Linux deployments.
 */
final class GroupIdCase {
  private static final System.Logger LOG = Logs.of(GroupIdCase.class);

  private GroupIdCase() {}

  /**
   * Refuses a new group that would share a snapshot directory. An existing one only logs a warning,
   * because its data must stay accessible.
   *
   * @param home the storage directory, locked by the caller
   * @param existing the ids of the groups in that directory, or at least those with the same
   *     letters
   */
  static void check(Path home, String groupId, Set<String> existing) {
    for (String other : existing) {
      if (!other.equals(groupId) && other.equalsIgnoreCase(groupId) && ignoresCase(home)) {
        String clash =
            format(
                "groups '%s' and '%s' differ only in case, which the file system of '%s' ignores",
                groupId, other, home);
        if (!existing.contains(groupId)) {
          throw new StorageException(
              StorageException.Kind.WRONG_OWNER,
              clash + ": choose another groupId, or use a separate storage directory");
        }
        LOG.log(
            System.Logger.Level.WARNING,
            clash
                + ", so they can overwrite each other's snapshots: replace this member with one"
                + " that keeps the two groups in separate storage directories");
      }
    }
  }

  private static boolean ignoresCase(Path home) {
    return Files.exists(home.resolve(OwnerLock.FILE.toUpperCase(Locale.ROOT)));
  }
}
