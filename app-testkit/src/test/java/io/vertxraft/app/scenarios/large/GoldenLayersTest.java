package io.vertxraft.app.scenarios.large;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import io.vertxraft.SnapshotReader;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.scenarios.large.Shop.Count;
import io.vertxraft.app.scenarios.large.Shop.Fill;
import io.vertxraft.app.scenarios.large.Shop.Find;
import io.vertxraft.app.scenarios.large.Shop.First;
import io.vertxraft.app.scenarios.large.Shop.Put;
import io.vertxraft.app.testkit.impl.MemorySnapshot;
import io.vertxraft.impl.layers.WorkingFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;

/** A recorded snapshot with layers stays readable, and the same log still gives the same files. */
class GoldenLayersTest {
  private static final Path GOLDEN = Path.of("src/test/resources/layers.zip");
  private static final RaftModel<First> FIRST = Shop.release(First.class);

  /** Has segments with several layers and filters, and changes of each weight on the heap. */
  private static MemorySnapshot written() {
    Node<First> leader = new Node<>(FIRST);
    for (int from = 0; from < 1_400; from += 20) {
      leader.apply(new Fill(from, from + 20, "a"));
    }
    for (long id = 0; id < 1_400; id += 2) {
      leader.apply(new Put(id, id % 10 == 0 ? null : Shop.order(id, "b")));
    }
    leader.apply(new Fill(2_000, 2_001, "a"));
    return leader.snapshot();
  }

  private static Map<String, Buffer> golden() throws IOException {
    Map<String, Buffer> files = new TreeMap<>();
    try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(GOLDEN))) {
      for (ZipEntry entry; (entry = zip.getNextEntry()) != null; ) {
        files.put(entry.getName(), Buffer.buffer(zip.readAllBytes()));
      }
    }
    return files;
  }

  @Test
  void theRecordedSnapshotLoadsWithItsStoredIndex() throws IOException {
    MemorySnapshot snapshot = new MemorySnapshot(1_000, 0);
    golden().forEach(snapshot.writer()::write);
    Node<First> member = new Node<>(FIRST);

    Node.require(member.machine.loadSnapshot(snapshot.reader()));

    assertThat(member.volume.written).isZero();
    assertThat(member.read(new Count("a"))).isEqualTo(701);
    assertThat(member.read(new Count("b"))).isEqualTo(560);
    for (long id = 0; id < 1_400; id++) {
      assertThat(member.read(new Find(Shop.order(id, "").email())))
          .isEqualTo(id % 10 == 0 ? null : Shop.order(id, id % 2 == 0 ? "b" : "a"));
    }
  }

  @Test
  void thisReleaseWritesTheSameLayersSoThatAMixedGroupSharesThem() throws IOException {
    SnapshotReader own = written().reader();
    Map<String, Buffer> recorded = golden();

    assertThat(own.files()).containsExactlyInAnyOrderElementsOf(recorded.keySet());
    assertThat(own.files())
        .filteredOn(name -> name.startsWith(WorkingFiles.LAYER_PREFIX))
        .allSatisfy(name -> assertThat(own.read(name).result()).isEqualTo(recorded.get(name)));
  }
}
