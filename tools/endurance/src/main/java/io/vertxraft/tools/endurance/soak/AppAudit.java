package io.vertxraft.tools.endurance.soak;

import io.vertx.core.json.JsonObject;
import io.vertxraft.tools.endurance.group.Group;
import io.vertxraft.tools.endurance.group.Violation;
import io.vertxraft.tools.endurance.load.Answer;
import io.vertxraft.tools.endurance.store.StoreMain;
import io.vertxraft.tools.harness.ServerProcess;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** Checks that the {@code RaftApp} runs a given model, whose timers fire and events arrive. */
final class AppAudit {
  private static final long PATIENCE_SECONDS = 60;
  private static final int LOOK_MS = 100;

  private AppAudit() {}

  /** Waits for progress on every member, and describes the counts of the first. */
  static String check(Group group, String model) throws InterruptedException {
    JsonObject counts = null;
    for (ServerProcess member : group.members()) {
      JsonObject audit = awaitProgress(group, member, model);
      counts = counts == null ? audit : counts;
    }
    return String.format(
        Locale.ROOT,
        "%,d timers have fired, and %s has read %,d events",
        counts.getLong("timersFired"),
        group.members().get(0),
        counts.getLong("eventsRead"));
  }

  /** Returns whether a model has answered an audit. */
  static boolean isFrom(Answer audit, String model) {
    return audit.isDone() && model.equals(audit.json().getString("model"));
  }

  private static JsonObject awaitProgress(Group group, ServerProcess member, String model)
      throws InterruptedException {
    long end =
        System.nanoTime() + TimeUnit.SECONDS.toNanos(group.patienceSeconds(PATIENCE_SECONDS));
    JsonObject first = null;
    while (true) {
      Answer answer = group.get(member, StoreMain.AUDIT);
      if (isFrom(answer, model)) {
        JsonObject audit = answer.json();
        if (audit.getLong("timersWrong") > 0 || audit.getString("eventFault") != null) {
          throw new Violation(member + " has lost or repeated a timer or an event: " + audit);
        }
        first = first == null ? audit : first;
        if (audit.getLong("timersFired") > first.getLong("timersFired")
            && audit.getLong("eventsRead") > first.getLong("eventsRead")) {
          return audit;
        }
      }
      if (System.nanoTime() - end > 0) {
        throw new Violation(
            member + " has no new timers or events in a " + model + " model: " + answer.body());
      }
      Thread.sleep(LOOK_MS);
    }
  }
}
