package io.vertxraft.app.testkit.bugs;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.testkit.run.Profile;
import io.vertxraft.tools.verification.bugs.BugPlanter;
import io.vertxraft.tools.verification.bugs.PlantedBug;
import io.vertxraft.tools.verification.bugs.SourceEdit;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The simulation of a model notices a bug against each invariant of a state in files. */
class LayerBugsTest {
  private static final long SEEDS_MAX = 15;

  private static SourceEdit app(String name, String snippet, String replacement) {
    return new SourceEdit("io.vertxraft.app.impl." + name, snippet, replacement);
  }

  private static SourceEdit layers(String name, String snippet, String replacement) {
    return new SourceEdit("io.vertxraft.impl.layers." + name, snippet, replacement);
  }

  private static Named<PlantedBug> bug(String name, String report, SourceEdit edit) {
    return Named.of(
        name, new PlantedBug(name, "layers", name, List.of(edit), null, report, Profile.SNAPSHOTS));
  }

  static Stream<Named<PlantedBug>> bugs() {
    return Stream.of(
        bug(
            "a flush drops the removals of rows in lower layers",
            "differ",
            layers("LayerWriter", " && changes.weight() == 0", "")),
        bug(
            "each member merges by a ratio of its own",
            "two members have different files",
            layers("Flush", "RATIO_MIN) * fraction", "RATIO_MIN) * (store.hashCode() % 4)")),
        bug(
            "a freeze changes the checksum",
            "differ from those that were written",
            app("state.Table", "rewrite), bytes, checksum,", "rewrite), bytes, checksum + 1,")),
        bug(
            "a snapshot omits the changes on the heap",
            "differ",
            app("model.LayerSnapshots", "StoredTree.of(changes,", "StoredTree.of(List.of(),")),
        bug(
            "commands do not wait for pending flushes",
            "more frozen changes than may wait",
            app("model.StateLayers", "depth() >= DEPTH_MAX", "depth() < 0")),
        bug(
            "a handler can hide a failed read",
            "despite a corrupt block",
            app("model.ModelEvaluation", "layers.requireIntact();", "")),
        bug(
            "a block is not verified",
            "despite a corrupt block",
            layers("Layer", "checksum(part, length, from) != Head.intAt(part, length)", "false")),
        bug(
            "frozen changes do not hold the files below them",
            "a deleted file is read",
            app("rows.Base", "tree.below().holdIn(held);", "")),
        bug(
            "a failed flush leaves its files",
            "keeps a file that its state has left",
            layers("Flush", "new Segments(flush.result).release();", "")));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("bugs")
  void eachSnippetOccursOnceInItsSource(PlantedBug bug) {
    assertThat(BugPlanter.edit(ServiceBugsTest.SOURCES, bug)).isNotEmpty();
  }

  @Tag("search")
  @ParameterizedTest(name = "{0}")
  @MethodSource("bugs")
  void aSeedFindsTheBug(PlantedBug bug) throws ReflectiveOperationException {
    Object report =
        new BugPlanter(ServiceBugsTest.SOURCES)
            .plant(bug)
            .loader()
            .loadClass(LayerSimulation.class.getName())
            .getMethod("run", long.class, String.class)
            .invoke(null, SEEDS_MAX, bug.profile().name());

    assertThat((String) report).contains(bug.rule());
  }

  @Tag("search")
  @ParameterizedTest
  @EnumSource(names = {"SNAPSHOTS", "MEMBERS"})
  void withoutABugTheSeedsPass(Profile profile) {
    assertThat(LayerSimulation.run(Long.getLong("sim.seeds", 8), profile.name())).isEmpty();
  }
}
