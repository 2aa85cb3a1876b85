package io.vertxraft.coordination.sim;

import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Reply;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Each due time is completed once, and is started again only if its run was interrupted. */
final class JobOracle {
  private record Due(String job, long timeMs) {}

  private final Run run;
  private final Map<Long, Due> claims = new HashMap<>();
  private final Set<Due> started = new HashSet<>();
  private final Set<Due> done = new HashSet<>();
  private final Map<String, Long> lastDoneMs = new HashMap<>();

  JobOracle(Run run) {
    this.run = run;
  }

  static String resource(String job) {
    return "job " + job;
  }

  void observe(Replay.Step step) {
    if (step.op() instanceof Op.Claim claim && step.replied(Reply.Status.GRANTED)) {
      claims.put(step.reply().value(), new Due(claim.job(), claim.dueMs()));
    } else if (step.op() instanceof Op.Done end && step.reply().isOk()) {
      Due due = claims.get(end.token());
      run.reached(Mark.JOB_DONE);
      run.check(started.contains(due), Rule.JOB, "%s is done without having run", due);
      run.check(due.timeMs > lastDoneMs(due.job), Rule.JOB, "%s is done twice or late", due);
      done.add(due);
      lastDoneMs.put(due.job, due.timeMs);
    }
  }

  void started(SimClient client, String job, long dueMs, boolean atMostOnce) {
    Due due = new Due(job, dueMs);
    boolean isRepeated = !started.add(due);
    run.reachedIf(isRepeated, Mark.JOB_REPEATED);
    run.check(
        !done.contains(due) && !(isRepeated && atMostOnce),
        Rule.JOB,
        "%s runs %s again",
        client.id,
        due);
  }

  long lastDoneMs(String job) {
    return lastDoneMs.getOrDefault(job, 0L);
  }
}
