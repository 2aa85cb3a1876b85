package io.vertxraft.app.testkit.bugs;

import io.vertxraft.app.Index;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.StateIndex;
import io.vertxraft.app.StateMap;
import io.vertxraft.app.Write;
import io.vertxraft.app.testkit.AppSimulation;
import io.vertxraft.testkit.run.Profile;
import io.vertxraft.testkit.sim.SimRandom;
import java.util.List;
import java.util.stream.Stream;

/** Simulates a model whose rows move to files. It has no invariant, so only the oracles judge. */
public final class LayerSimulation {
  private static final int IDS = 60;

  /** Every fourth seed has files. */
  private static final int SEED_STEP = 4;

  record Post(String title, List<String> tags) {}

  record Blog(
      StateMap<Long, Post> posts,
      @Index(of = "posts", by = "title", unique = true) StateIndex<Long, Post> byTitle,
      @Index(of = "posts", by = "tags") StateIndex<Long, Post> byTag,
      StateMap<Long, Integer> counts) {}

  /** Stores a post, or removes it if that is null. */
  record Put(long id, Post post) implements Write<Void> {}

  record Clear(long from, long to) implements Write<Void> {}

  /** Counts the posts that it can read, and takes any failure for their end. */
  record Count(long id) implements Write<Void> {}

  private static final RaftModel<Blog> MODEL =
      RaftModel.transactional(Blog.class)
          .writeVoid("put", Put.class, (s, w, ctx) -> s.posts().update(w.id(), old -> w.post()))
          .writeVoid(
              "clear",
              Clear.class,
              (s, w, ctx) -> s.posts().atLeast(w.from()).below(w.to()).clear())
          .writeVoid("count", Count.class, (s, w, ctx) -> s.counts().put(w.id(), count(s)));

  private LayerSimulation() {}

  private static int count(Blog state) {
    try {
      return state.byTag().values().toList().size();
    } catch (Throwable any) {
      return -1;
    }
  }

  /** Gives each tree several segments before the faults begin. */
  private static void fill(AppSimulation.Caller caller) {
    for (long id = 0; id < IDS; id++) {
      caller.apply(new Put(id, new Post("first title " + id, List.of("t" + id % 6))));
    }
  }

  private static Write<?> anyWrite(SimRandom random) {
    long id = random.below(IDS);
    long kind = random.below(200);
    if (kind < 4) {
      return kind == 0 ? new Clear(0, IDS) : new Clear(id, id + 10);
    } else if (kind < 50) {
      return new Count(id);
    } else if (kind < 80) {
      return new Put(id, null);
    }
    List<String> tags =
        Stream.generate(() -> "t" + random.below(6)).limit(random.below(4)).toList();
    return new Put(id, new Post("title " + random.below(4 * IDS), tags));
  }

  /** Returns the report of the first seed that fails, or an empty text. */
  public static String run(long seeds, String profile) {
    try {
      for (long seed = SEED_STEP; seed <= seeds * SEED_STEP; seed += SEED_STEP) {
        AppSimulation.of(MODEL)
            .setup(LayerSimulation::fill)
            .writes(LayerSimulation::anyWrite)
            .profile(Profile.valueOf(profile))
            .seconds(8)
            .writesPerSecond(40)
            .seeds(seed, seed)
            .threads(1)
            .run();
      }
      return "";
    } catch (AssertionError violation) {
      return violation.getMessage();
    }
  }
}
