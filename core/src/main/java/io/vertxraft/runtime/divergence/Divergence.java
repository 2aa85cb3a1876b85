package io.vertxraft.runtime.divergence;

import static io.vertxraft.impl.text.Text.format;

import io.vertx.core.Future;
import io.vertxraft.DivergenceAction;
import io.vertxraft.RaftAlarm;
import io.vertxraft.ReplicaVerdict;
import io.vertxraft.runtime.context.MemberContext;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * What this member concludes from comparisons: its verdict, its alarm and its isolation. Confined
 * to the node's context.
 *
 * <p>Equal replies at a later check do not show that a difference has gone, so only a repair or
 * equal state checksums end it. An isolation is recorded in the storage's metadata and survives
 * restarts.
 */
final class Divergence {
  /** The key of the index at which the member was isolated; part of the format on disk. */
  private static final String ISOLATED_AT = "isolatedAt";

  private static final int DISPUTES_MAX = 16;

  private final MemberContext parts;
  private final Consumer<String> onChange;
  private ReplicaVerdict verdict = ReplicaVerdict.UNVERIFIED;

  /** The latest check at which this member has differed. */
  private long differedAt;

  /** The latest check that was compared. */
  private long comparedAt;

  /** The latest check that has proved the state equal, which settles all earlier ones. */
  private long equalAt;

  /** The earliest checks that are disputed; a member that reports late may still decide them. */
  private final Set<Long> disputes = new TreeSet<>();

  private boolean isolated;
  private boolean repairing;

  /** The text of the alarm while the state has a corrupt file, or null. */
  private String corruption;

  /**
   * Creates the state of one member.
   *
   * @param onChange takes the alarm's text, or null when it is over
   */
  Divergence(MemberContext parts, Consumer<String> onChange) {
    this.parts = parts;
    this.onChange = onChange;
  }

  /** Resumes an isolation from before the restart, unless the options no longer allow one. */
  void start() {
    long recorded = parts.storage().metadata().getOrDefault(ISOLATED_AT, 0L);
    if (recorded > 0 && parts.options().getDivergenceAction() == DivergenceAction.ALARM) {
      record(0);
    } else if (recorded > 0) {
      verdict = ReplicaVerdict.DIVERGED;
      differedAt = recorded;
      isolated = true;
      publish();
    }
  }

  ReplicaVerdict verdict() {
    return verdict;
  }

  /**
   * Takes the comparison at one check.
   *
   * @param coversState whether the state machine offers a state checksum
   */
  void compared(long index, Comparison comparison, boolean coversState) {
    String self = parts.core().nodeId();
    ReplicaVerdict found = comparison.verdict(self);
    comparedAt = Math.max(comparedAt, index);
    if (!Comparison.differs(found)) {
      equalAt = comparison.provesEqual(self) ? Math.max(equalAt, index) : equalAt;
      boolean disproved = equalAt > differedAt;
      boolean decided =
          found == ReplicaVerdict.AGREES && disputes.remove(index) && disputes.isEmpty();
      if (!Comparison.differs(verdict)) {
        verdict = index == comparedAt ? found : verdict;
      } else if (disproved || (decided && verdict == ReplicaVerdict.DISPUTED)) {
        end(ReplicaVerdict.AGREES);
      }
      return;
    }
    if (index < equalAt) {
      return;
    }
    differedAt = Math.max(differedAt, index);
    if (found == ReplicaVerdict.DISPUTED && disputes.size() < DISPUTES_MAX) {
      disputes.add(index);
    }
    DivergenceAction action = parts.options().getDivergenceAction();
    boolean isolates =
        found == ReplicaVerdict.DIVERGED
            && (action == DivergenceAction.ISOLATE
                || (action == DivergenceAction.AUTO && coversState));
    ReplicaVerdict before = verdict;
    verdict = Comparison.graver(verdict, found);
    if (isolates && !isolated) {
      isolated = true;
      record(index);
      publish();
    } else if (verdict != before) {
      publish();
    }
  }

  /** Sets whether a repair is in progress, which isolates the member too. */
  void repairing(boolean isRepairing) {
    repairing = isRepairing;
    updateCore();
  }

  /** Isolates the member, without recording it, because its state has a corrupt file. */
  void corrupt(String text) {
    corruption = text;
    updateCore();
    alarm(text);
  }

  /** Ends the isolation of {@link #corrupt}. */
  void intact() {
    corruption = null;
    if (Comparison.differs(verdict)) {
      publish();
    } else {
      updateCore();
      alarm(null);
    }
  }

  /** Ends the difference after a repair; completes when that is durable. */
  Future<Void> repaired() {
    return end(ReplicaVerdict.UNVERIFIED);
  }

  /** Ends a dispute, because an operator has chosen this member's state as the correct one. */
  void chosenAsSource() {
    if (verdict == ReplicaVerdict.DISPUTED) {
      end(ReplicaVerdict.UNVERIFIED);
    }
  }

  private Future<Void> end(ReplicaVerdict next) {
    Future<Void> recorded = isolated ? record(0) : Future.succeededFuture();
    verdict = next;
    disputes.clear();
    isolated = false;
    updateCore();
    alarm(corruption);
    return recorded;
  }

  private Future<Void> record(long index) {
    return parts.storage().putMetadata(ISOLATED_AT, index).onFailure(parts::storageFailed);
  }

  private void updateCore() {
    parts
        .host()
        .step(raft -> raft.leadership().isolated(isolated || repairing || corruption != null));
  }

  private void publish() {
    updateCore();
    String self = parts.core().nodeId();
    if (verdict == ReplicaVerdict.DISPUTED) {
      alarm(
          format(
              "the replies or the state of %s differed from another member's at log index %d, and no"
                  + " majority agreed: make the state machine deterministic (no clock, random numbers or"
                  + " unordered iteration), choose the correct member, and run `raftctl replicas repair"
                  + " --from ID` against each other member",
              self, differedAt));
    } else {
      alarm(
          format(
              "the replies or the state of %s differed from the majority's at log index %d; it %s: find"
                  + " the cause, then run `raftctl replicas repair` against %1$s",
              self,
              differedAt,
              isolated ? "rejects reads and does not lead" : "still serves reads"));
    }
  }

  private void alarm(String text) {
    String recovery = "the state of " + parts.core().nodeId() + " is valid again";
    parts.alarms().report(RaftAlarm.STATE_DIVERGED, text, recovery);
    onChange.accept(text);
  }
}
