package io.vertxraft.app.scenarios.indexes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertxraft.app.Write;
import io.vertxraft.app.impl.model.Frame;
import io.vertxraft.app.impl.model.Model;
import io.vertxraft.app.impl.model.ModelStateMachine;
import io.vertxraft.app.impl.model.Registered.Kind;
import io.vertxraft.app.impl.model.Worker;
import io.vertxraft.app.scenarios.indexes.Library.Books;
import io.vertxraft.testkit.run.Profile;
import io.vertxraft.testkit.run.RaftSimulation;
import io.vertxraft.tools.verification.bugs.BugPlanter;
import io.vertxraft.tools.verification.bugs.PlantedBug;
import io.vertxraft.tools.verification.bugs.ProductSources;
import io.vertxraft.tools.verification.bugs.SourceEdit;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Simulated groups in which each start of a member draws one of the releases of {@link Library}.
 * After every batch and every load, each index must equal a rebuilt one.
 */
@Tag("search")
class IndexSimulationTest {
  private static final int SEEDS = Integer.getInteger("indexes.seeds", 12);

  /** Returns the coverage marks that the runs have reached. */
  static Set<String> simulate() {
    Set<String> marks = new TreeSet<>();
    Model<?> caller = Model.of(Library.PLAIN);
    for (long seed = 1; seed <= SEEDS; seed++) {
      Random releases = new Random(seed);
      RaftSimulation.<ModelStateMachine<? extends Books>>of(
              () ->
                  new ModelStateMachine<>(
                      Model.of(Library.RELEASES.get(releases.nextInt(3))), Worker.INLINE))
          .profile(Profile.SNAPSHOTS)
          .sessions(true)
          .commands(
              random -> {
                Write<Void> write = Library.anyWrite(random::below);
                return Frame.of(caller.registered(Kind.WRITE, write), write).toBuffer();
              })
          .invariant(member -> member.state().verify())
          .stateHash(ModelStateMachine::fullHash)
          .seeds(seed, seed)
          .seconds(10)
          .threads(1)
          .run()
          .coverage()
          .counts()
          .forEach(
              (mark, count) -> {
                if (count > 0) {
                  marks.add(mark);
                }
              });
    }
    return marks;
  }

  @Test
  void indexesEqualRebuiltOnesThroughMixedReleasesAndSnapshotInstalls() {
    assertThat(simulate()).contains("SNAPSHOT_REPLACED_LOG");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          index.IndexTree | next = next.minus(term, key); | next = after == null ? next.minus(term, key) : next;
          state.ManagedState | tables[i].indexedLike(built[i].indexes(), build) | new Table(tables[i].rows(), tables[i].bytes(), tables[i].checksum(), built[i].indexes())
          state.Table     | indexes.cleared()    | indexes
          """)
  void theSimulationFindsAnInjectedBug(String type, String snippet, String replacement)
      throws Exception {
    SourceEdit edit = new SourceEdit("io.vertxraft.app.impl." + type, snippet, replacement);
    ClassLoader product =
        new BugPlanter(ProductSources.directory(Path.of("../app/src/main/java")))
            .plant(
                new PlantedBug(
                    type, "indexes", type, List.of(edit), null, "INVARIANT", Profile.SNAPSHOTS))
            .loader();
    Method simulate = product.loadClass(getClass().getName()).getDeclaredMethod("simulate");
    simulate.setAccessible(true);

    assertThatThrownBy(() -> simulate.invoke(null))
        .cause()
        .hasMessageContaining("differs from a rebuilt one");
  }
}
