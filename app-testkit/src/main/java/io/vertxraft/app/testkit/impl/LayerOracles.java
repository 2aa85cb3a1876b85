package io.vertxraft.app.testkit.impl;

import io.vertxraft.app.impl.index.IndexBuild;
import io.vertxraft.app.impl.index.IndexTree;
import io.vertxraft.app.impl.index.TableIndexes;
import io.vertxraft.app.impl.rows.RowTree;
import io.vertxraft.app.impl.state.ManagedState;
import io.vertxraft.app.impl.state.Table;
import io.vertxraft.impl.layers.Layer;
import io.vertxraft.impl.layers.StateFile;
import io.vertxraft.testkit.impl.run.SimCluster;
import io.vertxraft.testkit.impl.run.SimNode;
import io.vertxraft.testkit.sim.SimRandom;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Checks the files of the members' states in one simulation run: they hold exactly the rows and
 * index entries, equal those of the other members, and exist exactly while they are needed.
 */
public final class LayerOracles {
  private static final long RESTART_NANOS_MEAN = 100_000_000;

  /** The frozen changes of four pending flushes, and the files. */
  private static final int BASES_MAX = 5;

  private final SimCluster cluster;
  private final SimRandom random;

  /** The hashes of the rows' files by log index, from members that had no pending flush there. */
  private final Map<Long, List<String>> filesByIndex = new HashMap<>();

  private long faultsEndNanos;

  public LayerOracles(SimCluster cluster) {
    this.cluster = cluster;
    this.random = cluster.world().loop().random("layers");
  }

  /** Returns the volume of a member that is about to start. */
  public SimulatedVolume newVolume() {
    return new SimulatedVolume(this, random);
  }

  /** Lets the volumes fail from now on, for some time. */
  public void injectFaults(long nanos) {
    faultsEndNanos = cluster.world().loop().nowNanos() + nanos;
  }

  boolean hasFaults() {
    return cluster.world().loop().nowNanos() < faultsEndNanos;
  }

  void crash(SimNode node) {
    if (node.machine().isUp()) {
      node.machine().crash();
      cluster
          .world()
          .loop()
          .after(1 + random.exponential(RESTART_NANOS_MEAN), () -> cluster.restart(node));
    }
  }

  void require(boolean holds, String text, Object... values) {
    if (!holds) {
      cluster.world().loop().fail("LAYERS", String.format(Locale.ROOT, text, values), null);
    }
  }

  /** Checks a member's state after a batch or a load. */
  void check(ManagedState<?> rows, SimulatedVolume volume, long index) {
    rows.byName().forEach(this::check);
    if (!volume.isFlushing()) {
      List<String> own =
          new TreeMap<>(rows.byName())
              .values().stream()
                  .flatMap(table -> filesOf(table.rows()))
                  .map(StateFile::sha256)
                  .toList();
      require(
          filesByIndex.computeIfAbsent(index, first -> own).equals(own),
          "two members have different files at log index %d",
          index);
      long used =
          rows.byName().values().stream()
              .flatMap(table -> table.trees().stream())
              .flatMap(LayerOracles::filesOf)
              .count();
      require(
          volume.isSaving() || volume.fileCount() == used,
          "a member keeps a file that its state has left");
    }
  }

  private static Stream<StateFile> filesOf(RowTree<?> tree) {
    return tree.base().stream().flatMap(base -> base.files().layers().stream()).map(Layer::file);
  }

  private void check(String name, Table table) {
    if (!table.hasFiles()) {
      return;
    }
    Table read = Table.ofSorted(table.rows().stream().toList());
    require(
        read.checksum() == table.checksum() && read.rows().size() == table.rows().size(),
        "the rows of %s differ from those that were written",
        name);
    TableIndexes built =
        IndexBuild.onHeap().complete(TableIndexes.NONE, table.indexes(), read.rows());
    require(
        contentOf(built).equals(contentOf(table.indexes())),
        "an index of %s differs from a rebuilt one",
        name);
    require(
        table.rows().base().orElseThrow().depth() <= BASES_MAX,
        "%s has more frozen changes than may wait for a flush",
        name);
  }

  private static List<Object> contentOf(TableIndexes indexes) {
    List<Object> content = new ArrayList<>();
    for (IndexTree index : indexes.trees()) {
      content.add(List.of(index.entries().size(), index.bytes(), index.duplicates()));
      index.entries().forEach(entry -> content.add(ByteBuffer.wrap(entry.getKey())));
    }
    return content;
  }
}
