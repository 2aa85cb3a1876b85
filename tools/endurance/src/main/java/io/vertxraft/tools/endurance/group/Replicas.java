package io.vertxraft.tools.endurance.group;

import io.vertx.core.json.JsonObject;
import io.vertxraft.tools.endurance.load.Answer;
import io.vertxraft.tools.harness.ServerProcess;
import java.io.IOException;
import java.util.List;

/** Judges whether the members' states have stayed equal. */
final class Replicas {
  private Replicas() {}

  /**
   * Searches the members' logs, which also show an alarm that has ended or a member that was
   * killed.
   *
   * @throws Violation if a member has ever raised the divergence alarm
   */
  static void requireNoAlarm(List<ServerProcess> members) throws IOException {
    for (ServerProcess member : members) {
      for (String line : member.logLines()) {
        if (line.contains("STATE_DIVERGED")) {
          throw new Violation(member + " has diverged: " + line);
        }
      }
    }
  }

  /**
   * Returns whether a replica check has verified every member.
   *
   * @throws Violation if it has found a difference
   */
  static boolean allAgree(Answer check) {
    if (!check.isDone()) {
      return false;
    }
    boolean all = true;
    for (Object replica : check.json().getJsonObject("result").getJsonArray("replicas")) {
      String verdict = ((JsonObject) replica).getString("verdict");
      if (verdict.equals("DIVERGED") || verdict.equals("DISPUTED")) {
        throw new Violation("the members' states differ: " + check.json().getValue("result"));
      }
      all &= verdict.equals("AGREES");
    }
    return all;
  }
}
