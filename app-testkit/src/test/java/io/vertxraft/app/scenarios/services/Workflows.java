package io.vertxraft.app.scenarios.services;

import static io.vertxraft.app.scenarios.services.Inventory.refuseIf;

import io.vertxraft.app.Query;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import io.vertxraft.app.WriteContext;
import io.vertxraft.app.scenarios.OwnState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;

/** Runs workflows of several steps. Workers claim a step from its queue, under a lease. */
public final class Workflows implements Service {
  sealed interface Stage {}

  record Queued() implements Stage {}

  record Claimed(String worker, long lease) implements Stage {}

  record Done() implements Stage {}

  record Start(String id, List<String> steps) implements Write<Void> {}

  record Claim(String queue, String worker) implements Write<Optional<String>> {}

  record Complete(String id, String worker) implements Write<Integer> {}

  record Expire(String id) implements Write<Void> {}

  record Forget(String id) implements Write<Void> {}

  record History(String id) implements Query<List<String>> {}

  record Waiting(String queue) implements Query<List<String>> {}

  record Finished(String id) {}

  private static final Duration LEASE = Duration.ofMinutes(20);
  private static final List<String> QUEUES = List.of("bill", "bill-later", "pack");
  private static final int IDS = 8;

  static final class Reference {
    static final RaftModel<Reference> MODEL =
        OwnState.model(Reference.class, Reference::new)
            .writeVoid("start", Start.class, Reference::start)
            .write("claim", Claim.class, Reference::claim)
            .write("complete", Complete.class, Reference::complete)
            .writeVoid("expire", Expire.class, (s, expire, ctx) -> s.enqueue(expire.id()))
            .writeVoid("forget", Forget.class, Reference::forget)
            .query("history", History.class, Reference::history)
            .query("waiting", Waiting.class, (s, q) -> s.queues.getOrDefault(q.queue(), List.of()))
            .event("finished", Finished.class);

    static final class Run {
      List<String> steps;
      int step;
      Stage stage;
      final List<String> history = new ArrayList<>();
    }

    final Map<String, Run> runs = new HashMap<>();
    final Map<String, List<String>> queues = new TreeMap<>();

    void start(Start start, WriteContext ctx) {
      refuseIf(runs.containsKey(start.id()), "DUPLICATE");
      Run run = new Run();
      run.steps = start.steps();
      runs.put(start.id(), run);
      enqueue(start.id());
    }

    void enqueue(String id) {
      Run run = runs.get(id);
      run.stage = new Queued();
      queues.computeIfAbsent(run.steps.get(run.step), name -> new ArrayList<>()).add(id);
    }

    Optional<String> claim(Claim claim, WriteContext ctx) {
      if (queues.getOrDefault(claim.queue(), List.of()).isEmpty()) {
        return Optional.empty();
      }
      String id = queues.get(claim.queue()).remove(0);
      runs.get(id).stage = new Claimed(claim.worker(), ctx.schedule(LEASE, new Expire(id)));
      runs.get(id).history.add(claim.worker() + " claims " + claim.queue());
      return Optional.of(id);
    }

    int complete(Complete complete, WriteContext ctx) {
      Run run = runs.get(complete.id());
      ctx.cancel(leaseOf(run == null ? null : run.stage, complete.worker()));
      run.history.add(complete.worker() + " completes");
      if (++run.step < run.steps.size()) {
        enqueue(complete.id());
      } else {
        run.stage = new Done();
        ctx.emit(new Finished(complete.id()));
      }
      return run.step;
    }

    void forget(Forget forget, WriteContext ctx) {
      Run run = runs.get(forget.id());
      refuseIf(run == null || !(run.stage instanceof Done), "NOT_DONE");
      runs.remove(forget.id());
    }

    List<String> history(History query) {
      return runs.containsKey(query.id()) ? runs.get(query.id()).history : List.of();
    }
  }

  record Run(List<String> steps, int step, Stage stage) {}

  /** The position of an item in the list of an owner. */
  record Slot(String owner, long position) {}

  record Managed(
      StateMap<String, Run> runs, StateMap<Slot, String> queues, StateMap<Slot, String> history) {
    static final RaftModel<Managed> MODEL =
        RaftModel.managed(Managed.class)
            .writeVoid("start", Start.class, Managed::start)
            .write("claim", Claim.class, Managed::claim)
            .write("complete", Complete.class, Managed::complete)
            .writeVoid("expire", Expire.class, (s, e, ctx) -> s.enqueue(e.id(), s.runs.get(e.id())))
            .writeVoid("forget", Forget.class, Managed::forget)
            .query("history", History.class, (s, q) -> list(s.history, q.id()))
            .query("waiting", Waiting.class, (s, q) -> list(s.queues, q.queue()))
            .event("finished", Finished.class);

    static List<String> list(StateMap<Slot, String> lists, String owner) {
      return lists.withPrefix(owner).values().toList();
    }

    static void append(StateMap<Slot, String> lists, String owner, String item) {
      Map.Entry<Slot, String> last = lists.withPrefix(owner).reversed().first();
      lists.put(new Slot(owner, last == null ? 0 : last.getKey().position() + 1), item);
    }

    void start(Start start, WriteContext ctx) {
      refuseIf(runs.containsKey(start.id()), "DUPLICATE");
      enqueue(start.id(), new Run(start.steps(), 0, null));
    }

    void enqueue(String id, Run run) {
      runs.put(id, new Run(run.steps(), run.step(), new Queued()));
      append(queues, run.steps().get(run.step()), id);
    }

    Optional<String> claim(Claim claim, WriteContext ctx) {
      Optional<String> first =
          queues.withPrefix(claim.queue()).keys().findFirst().map(queues::remove);
      first.ifPresent(
          id -> {
            Stage claimed = new Claimed(claim.worker(), ctx.schedule(LEASE, new Expire(id)));
            runs.update(id, run -> new Run(run.steps(), run.step(), claimed));
            append(history, id, claim.worker() + " claims " + claim.queue());
          });
      return first;
    }

    int complete(Complete complete, WriteContext ctx) {
      Run run = runs.get(complete.id());
      ctx.cancel(leaseOf(run == null ? null : run.stage(), complete.worker()));
      append(history, complete.id(), complete.worker() + " completes");
      Run next = new Run(run.steps(), run.step() + 1, new Done());
      if (next.step() < next.steps().size()) {
        enqueue(complete.id(), next);
      } else {
        runs.put(complete.id(), next);
        ctx.emit(new Finished(complete.id()));
      }
      return next.step();
    }

    void forget(Forget forget, WriteContext ctx) {
      Run run = runs.remove(forget.id());
      refuseIf(run == null || !(run.stage() instanceof Done), "NOT_DONE");
      history.withPrefix(forget.id()).clear();
    }

    static void convert(Reference old, Managed state) {
      old.runs.forEach(
          (id, run) -> {
            state.runs.put(id, new Run(run.steps, run.step, run.stage));
            run.history.forEach(line -> append(state.history, id, line));
          });
      old.queues.forEach((queue, ids) -> ids.forEach(id -> append(state.queues, queue, id)));
    }
  }

  private static long leaseOf(Stage stage, String worker) {
    refuseIf(!(stage instanceof Claimed claimed && claimed.worker().equals(worker)), "NOT_YOURS");
    return ((Claimed) stage).lease();
  }

  @Override
  public RaftModel<?> reference() {
    return Reference.MODEL;
  }

  @Override
  public RaftModel<?> managed() {
    return Managed.MODEL;
  }

  @Override
  public RaftModel<?> converting() {
    return Managed.MODEL.version(1).after(Reference.MODEL, Managed::convert);
  }

  @Override
  public Write<?> write(IntUnaryOperator below) {
    String id = "run-" + below.applyAsInt(IDS);
    String worker = "worker-" + below.applyAsInt(2);
    String queue = QUEUES.get(below.applyAsInt(QUEUES.size()));
    return switch (below.applyAsInt(8)) {
      case 0 -> new Start(id, List.of(queue, "pack"));
      case 1, 2 -> new Claim(queue, worker);
      case 3 -> new Forget(id);
      default -> new Complete(id, worker);
    };
  }

  @Override
  public List<Query<?>> queries() {
    List<Query<?>> queries = new ArrayList<>();
    QUEUES.forEach(queue -> queries.add(new Waiting(queue)));
    for (int id = 0; id < IDS; id++) {
      queries.add(new History("run-" + id));
    }
    return queries;
  }
}
