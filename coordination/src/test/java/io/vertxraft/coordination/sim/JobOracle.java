package io.vertxraft.coordination.sim;

import io.vertxraft.coordination.JobOutcome;
import io.vertxraft.coordination.impl.codec.In;
import io.vertxraft.coordination.impl.codec.Op;
import io.vertxraft.coordination.impl.codec.Reply;
import io.vertxraft.coordination.impl.codec.Views;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Each due time is completed once, and is started again only if its run was interrupted. */
final class JobOracle {
  private record Due(String job, long timeMs, boolean requested) {}

  private final Run run;
  private final Map<Long, Due> claims = new HashMap<>();
  private final Set<Due> started = new HashSet<>();
  private final Set<Due> succeeded = new HashSet<>();
  private final Map<Long, Integer> attempts = new HashMap<>();

  /** The tokens of the runs that failed after they were told to stop. */
  private final Set<Long> broken = new HashSet<>();

  private final Set<Due> done = new HashSet<>();
  private final Map<String, Long> lastDoneMs = new HashMap<>();

  JobOracle(Run run) {
    this.run = run;
  }

  static String resource(String job) {
    return "job " + job;
  }

  void observe(Replay.Step step) {
    if (step.op() instanceof Op.StartRun start && step.replied(Reply.Status.GRANTED)) {
      Views.Run granted = Views.Run.read(new In(step.reply().bytes()));
      claims.put(
          granted.token(), new Due(start.claim().job(), granted.timeMs(), granted.requested()));
    } else if (step.op() instanceof Op.Claim claim && step.replied(Reply.Status.GRANTED)) {
      claims.put(step.reply().value(), new Due(claim.job(), claim.dueMs(), false));
    } else if (step.op() instanceof Op.FinishRun end && step.reply().isOk()) {
      finished(claims.get(end.token()), end.token(), end.outcome());
    }
  }

  private void finished(Due due, long token, JobOutcome outcome) {
    switch (outcome) {
      case INTERRUPTED -> {
        run.reached(Mark.JOB_GIVEN_BACK);
        return;
      }
      case SUCCEEDED -> {
        run.reached(due.requested ? Mark.JOB_REQUESTED : Mark.JOB_DONE);
        run.check(succeeded.contains(due), Rule.JOB, "%s is done without having succeeded", due);
      }
      case FAILED -> {
        run.check(!broken.contains(token), Rule.STOP, "%s was interrupted, but is done", due);
        run.check(
            attempts.get(token) == JobUser.RETRIES + 1,
            Rule.JOB,
            "%s has failed after %d attempts",
            due,
            attempts.get(token));
      }
      case TIMED_OUT -> run.reached(Mark.JOB_TIMED_OUT);
      case SKIPPED -> run.reached(Mark.JOB_SKIPPED);
      default -> run.reached(Mark.JOB_ENDED);
    }
    done.add(due);
    if (!due.requested) {
      run.check(due.timeMs > lastDoneMs(due.job), Rule.JOB, "%s is done twice or late", due);
      lastDoneMs.put(due.job, due.timeMs);
    }
  }

  void returned(long token, boolean success, boolean stopping) {
    if (success) {
      succeeded.add(claims.get(token));
    } else if (stopping) {
      broken.add(token);
    }
  }

  void started(SimClient client, long token, long dueMs, boolean atMostOnce) {
    Due due = claims.get(token);
    run.check(due.timeMs == dueMs, Rule.JOB, "%s runs for %d", due, dueMs);
    run.check(!broken.contains(token), Rule.STOP, "%s is retried on a node that stops", due);
    if (attempts.merge(token, 1, Integer::sum) > 1) {
      run.reached(Mark.JOB_RETRIED);
      return;
    }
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
