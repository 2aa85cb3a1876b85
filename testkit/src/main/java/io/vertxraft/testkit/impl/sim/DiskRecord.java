package io.vertxraft.testkit.impl.sim;

import io.vertx.core.Promise;
import java.util.concurrent.Executor;

/**
 * A pending change, or with {@code change == null} a barrier that completes after all earlier ones.
 */
final class DiskRecord {
  final DiskVolume volume;
  final DiskChange change;
  final Executor context;
  final Promise<Void> promise = Promise.promise();
  final long bytes;
  final long submittedAt;

  DiskRecord(DiskVolume volume, DiskChange change, Executor context, long submittedAt) {
    this.submittedAt = submittedAt;
    this.volume = volume;
    this.change = change;
    this.context = context;
    this.bytes = change == null ? 0 : change.bytes();
  }
}
