package io.vertxraft.app.impl.model;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.app.impl.model.Registered.Kind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/** Hashes and compares replicas, for divergence detection and for the test tools. */
final class StateChecks {

  private StateChecks() {}

  /** Returns the checksum of a replica with rows, in constant time. */
  static long checksumOfRows(Replica<?> replica) {
    Checksum checksum = new Checksum();
    checksum.add(replica.revisions().lastCall());
    checksum.add(replica.timers().checksum());
    checksum.add(replica.managed().checksum());
    return checksum.value();
  }

  /** Returns the checksum of a replica without rows, by reading all of it. */
  static long checksum(Replica<?> replica) {
    Checksum checksum = new Checksum();
    checksum.add(replica.revisions().lastCall());
    for (Timers.Timer timer : replica.timers().all()) {
      checksum.add(timer.id());
      checksum.add(timer.dueMs());
    }
    addState(replica, checksum);
    return checksum.value();
  }

  static long fullHash(Replica<?> replica) {
    try {
      Checksum checksum = new Checksum();
      SnapshotFiles.Head.of(replica).writeTo(checksum);
      checksum.add(replica.revisions().lastCall());
      checksum.add(replica.revisions().lastTimer());
      checksum.add(replica.timers().checksum());
      addState(replica, checksum);
      return checksum.value();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static <S> void addState(Replica<S> replica, Checksum checksum) {
    Model<S> model = replica.model();
    if (model.hasRows()) {
      checksum.add(replica.managed().checksum());
    } else if (model.checksum() != null) {
      checksum.add(model.checksum().applyAsLong(replica.state()));
    }
  }

  static String difference(Replica<?> one, Replica<?> other) {
    Model<?> model = one.model();
    if (model != other.model()) {
      return "the version";
    } else if (!pendingWrites(one).equals(pendingWrites(other))) {
      return "the pending timers";
    } else if (one.revisions().lastCall() != other.revisions().lastCall()) {
      return "the revisions";
    }
    return model.hasRows() ? one.managed().differenceFrom(other.managed()) : null;
  }

  /** Encodes the writes again, because a timer keeps the bytes of the release that created it. */
  private static List<List<Object>> pendingWrites(Replica<?> replica) {
    List<List<Object>> writes = new ArrayList<>();
    for (Timers.Timer timer : replica.timers().all()) {
      Registered<?> write = replica.model().tagged(Kind.WRITE, timer.tag());
      Buffer payload = write.encode(write.decode(Buffer.buffer(timer.payload())));
      writes.add(List.of(timer.id(), timer.dueMs(), timer.tag(), payload));
    }
    return writes;
  }
}
