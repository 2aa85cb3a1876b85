package io.vertxraft.spi;

import io.vertx.core.Future;
import java.util.concurrent.Executor;

/**
 * The durable storage of a process, shared by all its groups.
 *
 * <p>A storage belongs permanently to one node of one cluster. Opening it with another identity, or
 * twice at the same time, fails and changes nothing.
 */
public interface RaftStorage {
  /**
   * Opens a group's storage, creating it if necessary, and verifies checksums, contiguous indexes
   * and non-decreasing terms. A corrupt log is opened with its intact prefix, and reports this in
   * its {@linkplain RecoveredLog.Health health}. A group whose term and vote cannot be recovered
   * fails to open, because the member might vote twice.
   *
   * @param identity the member that opens the group
   * @param context the group's serial context, on which all futures and callbacks of the returned
   *     {@link GroupStorage} run
   * @return the open group, completed on {@code context}; fails with a {@link StorageException}
   *     that gives the directory, the problem and the remedy
   */
  Future<GroupStorage> open(GroupIdentity identity, Executor context);

  /**
   * Opens the catalogue of replicas, which a host needs to create, list and delete groups. Like
   * {@link #open}, this assigns the storage to a node and locks it until {@link #close}.
   *
   * @param context the serial context on which the catalogue is called and completes its futures
   * @return the catalogue, completed on {@code context}. By default, fails with an {@link
   *     UnsupportedOperationException}
   */
  default Future<GroupCatalog> catalog(String clusterId, String nodeId, Executor context) {
    return Future.failedFuture(
        new UnsupportedOperationException(
            getClass().getName()
                + " cannot list or delete groups: implement RaftStorage.catalog, or give the host"
                + " a LevelDbStorage"));
  }

  /**
   * Completes all pending writes and releases all resources. Later calls on groups that are still
   * open fail. Idempotent.
   */
  Future<Void> close();
}
