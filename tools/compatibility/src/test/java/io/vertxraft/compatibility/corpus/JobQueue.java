package io.vertxraft.compatibility.corpus;

import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.Write;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.LinkedBlockingQueue;

/** Hands out jobs by priority, and retries failed ones. */
@SuppressWarnings("deprecation") // the JSON state
public final class JobQueue implements Sample {
  record Job(long id, int priority, byte[] payload, int attempts) {}

  static class State {
    final PriorityQueue<Job> ready =
        new PriorityQueue<>(
            Comparator.comparingInt(Job::priority).reversed().thenComparingLong(Job::id));
    final Map<String, Job> running = new LinkedHashMap<>();
    final Queue<Job> dead = new LinkedBlockingQueue<>(1);
    final List<Job> audit = new ArrayList<>();
    long lastId;
  }

  record Submit(int priority, byte[] payload) implements Write<Long> {}

  record Claim(String worker) implements Write<String> {}

  record Fail(String worker) implements Write<Boolean> {}

  record Overview() implements Query<String> {}

  @Override
  public RaftModel<?> model() {
    return RaftModel.json(State.class, State::new)
        .write(
            "submit",
            Submit.class,
            (state, submit, ctx) -> {
              Job job = new Job(++state.lastId, submit.priority(), submit.payload(), 0);
              state.ready.add(job);
              state.audit.add(job);
              return job.id();
            })
        .write(
            "claim",
            Claim.class,
            (state, claim, ctx) -> {
              Job job = state.ready.remove();
              state.running.put(claim.worker(), job);
              return job.id() + " " + HexFormat.of().formatHex(job.payload());
            })
        .write(
            "fail",
            Fail.class,
            (state, fail, ctx) -> {
              Job job = state.running.remove(fail.worker());
              Job again = new Job(job.id(), job.priority(), job.payload(), job.attempts() + 1);
              return again.attempts() < job.priority()
                  ? state.ready.add(again)
                  : state.dead.offer(again);
            })
        .query(
            "overview",
            Overview.class,
            (state, query) ->
                state.ready.size()
                    + " ready, "
                    + state.running.keySet()
                    + " busy, "
                    + state.dead.size()
                    + " dead of "
                    + state.audit.size());
  }

  @Override
  public List<Write<?>> writes() {
    return List.of(
        new Submit(1, new byte[] {1}),
        new Submit(2, new byte[] {2, -1}),
        new Submit(1, new byte[0]),
        new Claim("w2"),
        new Claim("w1"),
        new Fail("w2"),
        new Fail("w1"),
        new Claim("w1"),
        new Claim("w3"),
        new Fail("w3"),
        new Fail("w1"));
  }

  @Override
  public List<Query<?>> queries() {
    return List.of(new Overview());
  }
}
