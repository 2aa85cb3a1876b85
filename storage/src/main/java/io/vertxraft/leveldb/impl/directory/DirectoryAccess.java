package io.vertxraft.leveldb.impl.directory;

import io.vertxraft.impl.files.FileModes;
import io.vertxraft.impl.logging.Logs;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryFlag;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.util.List;

/**
 * Keeps other users of the machine out of a data directory. The permissions of its group stay,
 * because a container may reach its volume only through them. A file system that cannot change
 * permissions never fails a start.
 */
public final class DirectoryAccess {
  private static final System.Logger LOG = Logs.of(DirectoryAccess.class);

  /** Unlike the POSIX view, this keeps the setgid bit, by which files inherit a volume's group. */
  private static final String MODE = "unix:mode";

  private static final int PERMISSIONS = 0b111_111_111_111;
  private static final int OTHERS = 0b111;
  private static final int STICKY = 1 << 9;

  /** The entries of a data directory that can contain an application's data. */
  private static final String DATA =
      "{db,db.damaged,db.rebuilt,db.scratch,aside-*,snapshots,events,importing,audit.jsonl*}";

  private DirectoryAccess() {}

  /** Creates a directory for its owner alone, unless it exists. Its parent must exist. */
  static void create(Path directory) throws IOException {
    if (Presence.exists(directory)) {
      return;
    }
    Files.createDirectories(directory, FileModes.of(directory, "rwx------"));
    if (DataDirectory.isWindows()) {
      grantOnlyToOwner(directory);
    }
  }

  private static void grantOnlyToOwner(Path directory) {
    AclFileAttributeView view = Files.getFileAttributeView(directory, AclFileAttributeView.class);
    try {
      if (view != null) {
        view.setAcl(
            List.of(
                AclEntry.newBuilder()
                    .setType(AclEntryType.ALLOW)
                    .setPrincipal(view.getOwner())
                    .setPermissions(AclEntryPermission.values())
                    .setFlags(AclEntryFlag.FILE_INHERIT, AclEntryFlag.DIRECTORY_INHERIT)
                    .build()));
      }
    } catch (IOException e) {
      warn(directory, e);
    }
  }

  /**
   * Removes the permissions of others from a data directory. If it belongs to another user, like
   * the root of a volume, or is shared, like {@code /tmp}, removes them from its data instead.
   *
   * @return false if others may still read some data
   */
  public static boolean restrict(Path home) {
    if (!home.getFileSystem().supportedFileAttributeViews().contains("unix") || close(home)) {
      return true;
    }
    boolean isClosed = true;
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(home, DATA)) {
      for (Path entry : entries) {
        // In a shared directory, another user could point a link at any file of this one.
        isClosed &= Files.isSymbolicLink(entry) || close(entry);
      }
    } catch (IOException | DirectoryIteratorException e) {
      return false;
    }
    return isClosed;
  }

  /** Like {@link #restrict}, but logs a failure. */
  public static void restrictOrWarn(Path home) {
    if (!restrict(home)) {
      warn(home, "its permissions cannot be changed");
    }
  }

  /** Returns whether others have no permissions afterwards; some file systems ignore a change. */
  private static boolean close(Path path) {
    try {
      int mode = mode(path);
      if ((mode & OTHERS) != 0 && (mode & STICKY) == 0) {
        Files.setAttribute(path, MODE, mode & ~OTHERS);
      }
      return (mode(path) & OTHERS) == 0;
    } catch (IOException notTheOwner) {
      return false;
    }
  }

  private static int mode(Path path) throws IOException {
    return (Integer) Files.getAttribute(path, MODE) & PERMISSIONS;
  }

  private static void warn(Path home, Object reason) {
    LOG.log(
        System.Logger.Level.WARNING,
        "other users may be able to read storage directory ''{0}'' ({1}): restrict it as its"
            + " owner, or with the options of its mount",
        home,
        reason);
  }
}
