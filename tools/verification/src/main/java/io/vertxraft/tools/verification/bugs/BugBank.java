package io.vertxraft.tools.verification.bugs;

import static io.vertxraft.impl.text.Text.format;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** All injectable bugs, and pending ones that need an unimplemented feature. */
public final class BugBank {
  private static final List<PlantedBug> ALL = collect();

  private BugBank() {}

  private static List<PlantedBug> collect() {
    List<PlantedBug> all = new ArrayList<>();
    all.addAll(VoteBugs.all());
    all.addAll(LeadershipBugs.all());
    all.addAll(ReplicationBugs.all());
    all.addAll(CommitBugs.all());
    all.addAll(RuntimeBugs.all());
    all.addAll(StorageBugs.all());
    all.addAll(ReadBugs.all());
    all.addAll(LeaseBugs.all());
    all.addAll(ClockBugs.all());
    all.addAll(SnapshotBugs.all());
    all.addAll(StreamBugs.all());
    all.addAll(SessionBugs.all());
    all.addAll(SkipBugs.all());
    all.addAll(DirectoryBugs.all());
    all.addAll(RollbackBugs.all());
    all.addAll(MembershipBugs.all());
    all.addAll(ChangeOutcomeBugs.all());
    all.addAll(RecoveryBugs.all());
    all.addAll(OperationBugs.all());
    all.addAll(WitnessBugs.all());
    all.addAll(EvaluationBugs.all());
    all.addAll(PendingBugs.all());
    return List.copyOf(all);
  }

  /** Every bug, always in the same order. */
  public static List<PlantedBug> all() {
    return ALL;
  }

  /** Returns the bugs that can be injected. */
  public static List<PlantedBug> plantable() {
    return ALL.stream().filter(bug -> !bug.isPending()).toList();
  }

  /**
   * Returns the bug with a name.
   *
   * @throws IllegalArgumentException if there is none; the message lists all names
   */
  public static PlantedBug find(String name) {
    for (PlantedBug bug : ALL) {
      if (bug.name().equals(name)) {
        return bug;
      }
    }
    throw new IllegalArgumentException(
        format(
            "unknown bug '%s'; use one of %s",
            name, plantable().stream().map(PlantedBug::name).collect(Collectors.joining(", "))));
  }
}
