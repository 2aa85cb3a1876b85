package io.vertxraft.tools.verification.explore;

/** The scopes of the {@link ExchangeSearch} that {@link ExplorerMain} offers. */
enum GroupPreset {
  /** Any of three voters loses its disk and is refilled, with two elections at any time. */
  DISK_LOSS(established(), "values=1 diskLosses=1 timeouts=2"),

  /** The refill may stop at any message, and any node restarts before, during or after it. */
  REFILL_RESTART(established(), "values=1 diskLosses=1 restarts=1 timeouts=1 cuts=1"),

  /** A vote or an acknowledgement may arrive after its sender has lost its disk. */
  LATE_MESSAGE(established(), "values=1 diskLosses=1 timeouts=1 delays=1"),

  /** Any number of three voters lose their disks. */
  ALL_DISKS(established(), "diskLosses=3 timeouts=1"),

  /** Three empty nodes bootstrap, with late initial members and competing first entries. */
  BOOTSTRAP(Scope.empty("abc", "abc"), "values=1 timeouts=2 cuts=1"),

  /** A node loses its disk at any time during the bootstrap. */
  BOOTSTRAP_DISK_LOSS(Scope.empty("abc", "abc"), "diskLosses=1 timeouts=2 cuts=1"),

  /** Two of three initial members lose their disks, and may learn that the group exists. */
  EMPTY_MAJORITY(established(), "diskLosses=2 restarts=1 timeouts=1"),

  /** A node loses its disk, and a message of its handshake or any other message may be late. */
  LATE_HANDSHAKE(established(), "diskLosses=1 handshakes=1 timeouts=1 delays=1"),

  /** Three nodes start from a backup; the third is late, and any loses its disk. */
  RESTORE(Scope.empty("abc", "abc").from(Start.IMPORTED), "diskLosses=1 timeouts=2"),

  /** Members whose logs differ as in figure 8 of the Raft paper restart and compare them. */
  DIVERGENT_LOGS(
      Scope.empty("abc", "abc").from(Start.DIVERGENT), "restarts=1 handshakes=1 timeouts=1"),

  /** A single initial member bootstraps and adds two voters, and any node loses its disk. */
  GROWTH(Scope.empty("abc", "a").requesting("+b+c"), "changes=1 diskLosses=1 timeouts=3"),

  /** The learner of a group of two voters is promoted, and the promotion may be cancelled. */
  PROMOTION(
      Scope.empty("abc", "ab").establishedWith("~c").requesting("+c", "cancel"),
      "changes=2 timeouts=2 cuts=1"),

  /** Three voters shrink to one through a joint configuration, and any node restarts. */
  JOINT_RESTART(shrinking(), "changes=1 restarts=1 timeouts=1"),

  /** Three voters shrink to one through a joint configuration, and any node loses its disk. */
  JOINT_DISK_LOSS(shrinking(), "changes=1 diskLosses=1 timeouts=1"),

  /** A fourth node replaces the leader, which transfers its leadership, and any node restarts. */
  REPLACEMENT(
      Scope.empty("abcd", "abc").establishedWith().requesting("+d-a"), "changes=1 restarts=1"),

  /** Two data members and a witness take commands, with elections and the loss of any disk. */
  WITNESS(Scope.empty("abw", "abw").establishedWith(), "values=1 diskLosses=1 timeouts=2"),

  /** A third data member replaces one beside a witness. */
  WITNESS_REPLACEMENT(Scope.empty("abwc", "abw").establishedWith().requesting("+c-b"), "changes=1"),

  /** A quiescent group takes a command and quiesces again, while hosts have wrong opinions. */
  QUIESCENCE(quiescent(), "values=1 rounds=2 opinions=2"),

  /** A quiescent group elects another leader, and any node restarts. */
  QUIESCENT_ELECTION(quiescent(), "timeouts=1 restarts=1 wakes=1 rounds=2 opinions=1"),

  /** Any message may be late or repeated while a group wakes and quiesces again. */
  QUIESCENT_MESSAGES(quiescent(), "values=1 wakes=1 rounds=2 delays=1 duplicates=1"),

  /** A read wakes a quiescent leader, which may have been replaced. */
  QUIESCENT_READ(quiescent(), "reads=1 timeouts=1 wakes=1 rounds=2 opinions=1"),

  /** One of three voters is removed and deletes its replica, and any message may be late. */
  REMOVAL(replicas().requesting("-c"), "changes=1 delays=1"),

  /** One of two voters is removed, deleted and added again, and any message may be late. */
  READMISSION(
      Scope.empty("ab", "ab").establishedWith().hosted(Hosting.REPLICAS).requesting("-b", "+b"),
      "changes=2 delays=1"),

  /** A node loses its disk, and a leader requests a new replica for it. */
  REPLICA_REFILL(replicas(), "values=1 diskLosses=1 timeouts=1"),

  /** The group is destroyed while any replica is offline, and any message may be late. */
  DESTRUCTION(replicas(), "destroys=1 timeouts=1 delays=1");

  private final Scope scope;

  GroupPreset(Scope scope, String bounds) {
    this.scope = scope.with(bounds);
  }

  private static Scope established() {
    return Scope.empty("abc", "abc").establishedWith();
  }

  private static Scope quiescent() {
    return established().hosted(Hosting.QUIESCENCE);
  }

  private static Scope replicas() {
    return established().hosted(Hosting.REPLICAS);
  }

  /** Either the leader stays alone, or it leaves with one follower. */
  private static Scope shrinking() {
    return established().requesting("-b-c", "-a-b");
  }

  Scope scope() {
    return scope;
  }
}
