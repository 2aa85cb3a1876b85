package io.vertxraft.cli.impl.storage;

/** What the commands that create a copy of a group print. They do not know its model. */
public final class CopyAdvice {
  private CopyAdvice() {}

  /**
   * Returns the advice.
   *
   * @param groupId the affected group; null if all are
   */
  public static String text(String groupId) {
    return "A group whose model has tasks or an expiry starts read-only, because they could repeat"
        + " deliveries or remove rows. When they may run: raftctl read-only off"
        + (groupId == null ? "" : " --group " + groupId);
  }
}
