package io.vertxraft.examples.demo;

import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Verifies that no acknowledged write is lost. Each running, connected member first applies up to
 * the highest acknowledged index, and must then contain every write.
 */
final class LossCheck {
  private final Supplier<Map<String, DemoStateMachine>> members;
  private final IntSupplier majority;
  private final AckLedger ledger;
  private final boolean earlierData;
  private final long waitMs;

  /**
   * The result of a check.
   *
   * @param acknowledged the number of writes checked
   * @param lost the number of writes that at least one checked member lacks
   * @param appliedTwice the number of writes that some member applied more than once
   * @param checkedOn the members checked
   * @param behind the members that did not catch up in time
   * @param majority the number of checked members required for a conclusive result
   * @param earlierData whether there are unchecked writes of an earlier run
   */
  record Report(
      long acknowledged,
      long lost,
      long appliedTwice,
      List<String> checkedOn,
      List<String> behind,
      int majority,
      boolean earlierData) {

    /** Makes the lists immutable. */
    Report {
      checkedOn = List.copyOf(checkedOn);
      behind = List.copyOf(behind);
    }

    /** Returns whether a quorum was checked. */
    boolean isConclusive() {
      return checkedOn.size() >= majority;
    }

    /** Whether a write was lost or applied twice. */
    boolean isWrong() {
      return lost > 0 || appliedTwice > 0;
    }

    /** Returns whether a quorum was checked and no write was lost or duplicated. */
    boolean isGood() {
      return isConclusive() && !isWrong();
    }

    @Override
    public String toString() {
      StringBuilder text = new StringBuilder();
      if (lost == 0 && !isConclusive()) {
        text.append(
            String.format(
                Locale.ROOT,
                "acknowledged writes cannot be checked without a quorum of %d",
                majority));
      } else {
        text.append(
            String.format(Locale.ROOT, "acknowledged writes lost: %,d of %,d", lost, acknowledged));
      }
      text.append(checkedOn.isEmpty() ? "" : ", checked on " + String.join(", ", checkedOn));
      text.append(behind.isEmpty() ? "" : ", still behind: " + String.join(", ", behind));
      if (appliedTwice > 0) {
        text.append(", writes applied twice: ").append(appliedTwice);
      }
      if (earlierData) {
        text.append("; this covers only the current run, not earlier data in the directory");
      }
      return text.toString();
    }
  }

  /** One member's result; {@code missing} is null if it is behind. */
  private record Finding(String member, IdSet missing, long appliedTwice) {}

  /**
   * Creates a check.
   *
   * @param earlierData whether the members hold writes of an earlier run
   * @param waitMs how long a member may take to apply up to the highest acknowledged index
   */
  LossCheck(DemoCluster cluster, AckLedger ledger, boolean earlierData, long waitMs) {
    this(() -> connected(cluster), cluster::dataMajority, ledger, earlierData, waitMs);
  }

  /** Creates a check of the state machines that {@code members} returns by node id. */
  LossCheck(
      Supplier<Map<String, DemoStateMachine>> members,
      IntSupplier majority,
      AckLedger ledger,
      boolean earlierData,
      long waitMs) {
    this.earlierData = earlierData;
    this.members = members;
    this.majority = majority;
    this.ledger = ledger;
    this.waitMs = waitMs;
  }

  private static Map<String, DemoStateMachine> connected(DemoCluster cluster) {
    Map<String, DemoStateMachine> states = new LinkedHashMap<>();
    cluster.up().stream()
        .filter(member -> member.isConnected() && !member.isWitness())
        .forEach(member -> states.put(member.id(), member.stateMachine()));
    return states;
  }

  /** Checks all writes acknowledged up to now; never fails. */
  Future<Report> run() {
    AckLedger.Snapshot promises = ledger.snapshot();
    List<Future<Finding>> findings =
        members.get().entrySet().stream()
            .map(member -> look(member.getKey(), member.getValue(), promises))
            .toList();
    return Future.join(findings)
        .transform(done -> Future.succeededFuture(report(promises, findings.stream())));
  }

  private Future<Finding> look(String member, DemoStateMachine state, AckLedger.Snapshot promises) {
    return state
        .reached(promises.indexMax())
        .timeout(waitMs, TimeUnit.MILLISECONDS)
        .map(reached -> new Finding(member, state.missing(promises.ids()), state.appliedTwice()))
        .otherwise(behind -> new Finding(member, null, 0));
  }

  private Report report(AckLedger.Snapshot promises, Stream<Future<Finding>> findings) {
    IdSet lost = new IdSet();
    List<String> checkedOn = new ArrayList<>();
    List<String> behind = new ArrayList<>();
    long appliedTwice = 0;
    for (Finding finding : findings.map(Future::result).toList()) {
      if (finding.missing() == null) {
        behind.add(finding.member());
      } else {
        checkedOn.add(finding.member());
        lost.addAll(finding.missing());
        appliedTwice = Math.max(appliedTwice, finding.appliedTwice());
      }
    }
    return new Report(
        promises.ids().size(),
        lost.size(),
        appliedTwice,
        checkedOn,
        behind,
        majority.getAsInt(),
        earlierData);
  }
}
