package io.vertxraft.leveldb;

import static io.vertxraft.impl.text.Text.format;
import static io.vertxraft.leveldb.impl.directory.Threads.await;

import io.vertxraft.protocol.MembershipEntry;
import io.vertxraft.spi.GroupStorage;
import io.vertxraft.spi.PeerAddress;
import io.vertxraft.spi.RecoveredLog;
import io.vertxraft.spi.StorageException;
import io.vertxraft.spi.StorageException.Kind;
import io.vertxraft.spi.Survivor;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;

/**
 * Reconfigures a stopped member as the only member of its group, after the quorum is permanently
 * lost.
 *
 * <p>Entries that only the lost members had are lost. The group gets a new identity and refuses
 * members of the old one, so the two histories cannot mix.
 */
public final class ForcedMembers {
  private static final SecureRandom RANDOM = new SecureRandom();

  private ForcedMembers() {}

  /**
   * Makes the member the only one of its group. Blocks. The change is atomic: after a crash, the
   * directory holds either the old or the new group.
   *
   * @param directory the member's storage directory
   * @param seen the result of {@link StorageInspector#survivor}
   * @param address the address at which the member listens for peers
   * @return the new membership entry
   * @throws StorageException LOCKED if the member is running, DISK_FULL if there is no disk space
   *     for an entry; nothing is changed in either case
   * @throws IllegalStateException if the directory has changed since it was inspected
   */
  public static MembershipEntry force(Path directory, Survivor seen, PeerAddress address)
      throws IOException {
    return force(directory, seen, address, StorageEngine.AUTO);
  }

  /** Does the same as {@link #force(Path, Survivor, PeerAddress)}, with the given engine. */
  public static MembershipEntry force(
      Path directory, Survivor seen, PeerAddress address, StorageEngine engine) throws IOException {
    LevelDbStorage storage =
        LevelDbStorage.create(
            new LevelDbOptions().setDirectory(directory.toString()).setEngine(engine));
    try {
      GroupStorage group = await(storage.open(seen.owner(), Runnable::run));
      requireSame(directory, seen.log(), group.recovered());
      if (group.room().low()) {
        throw new StorageException(Kind.DISK_FULL, group.room().reason());
      }
      long newId = 1 + (RANDOM.nextLong() >>> 1) % (Long.MAX_VALUE - 1);
      MembershipEntry alone =
          seen.alone(group.incarnation(), formerId(seen, group), newId, address);
      await(group.write(seen.write(alone)));
      // If the process dies before this step, the next start completes it.
      await(group.rememberGroup(newId));
      return alone;
    } finally {
      await(storage.close());
    }
  }

  private static long formerId(Survivor seen, GroupStorage group) {
    long logged = seen.membership().groupId();
    return logged == 0 ? group.groupIdentity() : logged;
  }

  private static void requireSame(Path directory, RecoveredLog seen, RecoveredLog found) {
    if (found.lastIndex() != seen.lastIndex()
        || !found.termRuns().equals(seen.termRuns())
        || !found.hardState().equals(seen.hardState())) {
      throw new IllegalStateException(
          format(
              "'%s' has changed since it was inspected: make sure that no member runs on it,"
                  + " then inspect it again",
              directory));
    }
  }
}
