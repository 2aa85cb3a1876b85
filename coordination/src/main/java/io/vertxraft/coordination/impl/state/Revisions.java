package io.vertxraft.coordination.impl.state;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.coordination.CoordinationException;
import io.vertxraft.coordination.CoordinationException.Reason;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Out;
import io.vertxraft.coordination.impl.codec.Reply;
import io.vertxraft.coordination.impl.codec.Reply.Status;
import io.vertxraft.coordination.impl.format.Capability;
import io.vertxraft.protocol.IndexGap;
import java.util.stream.Stream;

/**
 * Makes the revisions of a group differ from those of any history that it has lost.
 *
 * <p>Voters that return with older data, or none, begin a new term. Each term skips revisions, and
 * its first command of a node skips to that node's clock. So tokens keep rising, and a revision of
 * a lost history is either above the current one or in a recorded gap, by which its node notices
 * the loss. A gap holds no revision of this history, whatever the clocks say.
 */
final class Revisions {
  /** Leaves so many revisions that no workload can overflow them. */
  private static final long RAISED_MAX = Long.MAX_VALUE / 2;

  /** Half a second of the clock, so that elections do not put a group ahead of it. */
  private static final long STEP = 1 << 18;

  /** Sessions that are older than all recorded gaps have been checked since, or have expired. */
  private static final int GAPS_MAX = 64;

  private static final Key GAPS = Key.of("", Key.Table.GAP, "");

  private final Store store;

  Revisions(Store store) {
    this.store = store;
  }

  /** Is called before each command. */
  void enter(long term, int formatVersion) {
    store.revision = Math.max(store.revision, IndexGap.counterFloor(term));
    if (Capability.EPOCHS.isIn(formatVersion) && term != store.epoch.term()) {
      store.epoch = new Store.Epoch(formatVersion, term, false);
      skipTo(store.revision + STEP);
    }
  }

  Reply raise(Op.Raise op) {
    if (op.seen() > store.revision || (op.wallMs() > 0 && !store.epoch.raised())) {
      store.epoch = new Store.Epoch(store.formatVersion(), store.epoch.term(), true);
      // The remainder separates the histories of a group that is ahead of the clock.
      long above = Math.max(store.revision, op.seen()) + STEP + op.wallMs() % STEP;
      skipTo(Math.max(above, IndexGap.counterFloor(op.wallMs())));
    }
    return Reply.of(Status.OK, store.revision);
  }

  Reply bump(long amount) {
    long amountMax = RAISED_MAX - store.revision;
    if (amount < 1 || amount > amountMax) {
      throw new CoordinationException(
          Reason.INVALID,
          format("cannot raise the revision by %d; expected 1 to %d", amount, amountMax));
    }
    skipTo(store.revision + amount);
    return Reply.of(Status.OK, store.revision);
  }

  private void skipTo(long revision) {
    if (revision <= store.revision || revision > RAISED_MAX) {
      return;
    }
    if (Capability.EPOCHS.isIn(store.formatVersion())) {
      store.put(keyOf(revision), new Item.Gap(store.revision, revision));
      Key oldest = store.firstBelow(GAPS);
      if (Stream.iterate(oldest, key -> key != null && key.isBelow(GAPS), store::higher).count()
          > GAPS_MAX) {
        store.remove(oldest);
      }
    }
    store.revision = revision;
  }

  boolean isSkipped(long revision) {
    Key next = store.higher(keyOf(revision));
    return next != null && next.isBelow(GAPS) && store.get(next, Item.Gap.class).from() < revision;
  }

  private static Key keyOf(long end) {
    return GAPS.withSub(new Out().fixed(end).toBytes());
  }
}
