package io.vertxraft.leveldb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.json.JsonObject;
import io.vertxraft.leveldb.impl.archive.ClusterArchive;
import io.vertxraft.leveldb.impl.archive.ClusterImport;
import io.vertxraft.spi.GroupCatalog;
import io.vertxraft.spi.StorageException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The golden archive has the two shards of a key-value store. */
class ClusterArchiveTest {
  @TempDir Path home;
  private Map<String, String> zones = Map.of();

  private static byte[] golden() throws IOException {
    try (InputStream in = ClusterArchiveTest.class.getResourceAsStream("/golden/cluster-1.zip")) {
      return in.readAllBytes();
    }
  }

  private static ClusterArchive.Summary verify(byte[] archive) throws IOException {
    return ClusterArchive.verify(new ByteArrayInputStream(archive), "backup");
  }

  /** Repacks the golden archive; an edit returns null to drop an entry. */
  private static byte[] edited(BiFunction<String, byte[], byte[]> edit) throws IOException {
    return edited(golden(), edit);
  }

  private static byte[] edited(byte[] archive, BiFunction<String, byte[], byte[]> edit)
      throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipInputStream in = new ZipInputStream(new ByteArrayInputStream(archive));
        ZipOutputStream out = new ZipOutputStream(bytes)) {
      for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        byte[] content = edit.apply(entry.getName(), in.readAllBytes());
        if (content != null) {
          out.putNextEntry(new ZipEntry(entry.getName()));
          out.write(content);
        }
      }
    }
    return bytes.toByteArray();
  }

  private ClusterImport.Result restore(byte[] archive, String node, String... nodes)
      throws IOException {
    return ClusterImport.run(
        Files.write(home.resolve("backup.zip"), archive),
        new ByteArrayInputStream(archive),
        home.resolve(node),
        new ClusterImport.Target("new", node, Set.of(nodes), 2, zones),
        building -> LevelDbStorage.create(new LevelDbOptions().setDirectory(building.toString())));
  }

  private long startIndex(String node) throws IOException {
    try (StorageInspector storage = StorageInspector.open(home.resolve(node))) {
      return storage.groups().get(0).firstIndex();
    }
  }

  @Test
  void version_1_is_read_and_a_later_one_is_not_called_corrupt() throws IOException {
    ClusterArchive.Summary backup = verify(golden());
    assertThat(backup.groupIds()).containsExactly("shard-0-of-2", "shard-1-of-2");
    assertThat(backup.cluster().program()).isEqualTo("raft-kv");
    assertThat(backup.cluster().shards()).isEqualTo(2);

    byte[] later = edited((name, content) -> JsonObject.of("version", 2).toBuffer().getBytes());
    assertThatThrownBy(() -> verify(later)).hasMessageContaining("has format version 2");
  }

  @Test
  void a_truncated_archive_is_corrupt() throws IOException {
    byte[] whole = golden();
    for (int length = whole.length - 1; length >= 0; length -= 7) {
      byte[] part = Arrays.copyOf(whole, length);
      assertThatThrownBy(() -> verify(part))
          .isInstanceOfSatisfying(
              StorageException.class,
              e -> assertThat(e.kind()).isEqualTo(StorageException.Kind.CORRUPT));
    }
  }

  @Test
  void an_archive_that_lacks_a_group_restores_nothing() throws IOException {
    byte[] part = edited((name, content) -> name.contains("shard-1") ? null : content);

    assertThatThrownBy(() -> restore(part, "a", "a", "b"))
        .hasMessageContaining("a group is missing");
    assertThat(home.resolve("a")).isEmptyDirectory();
  }

  @Test
  void only_replicas_with_the_same_voters_are_the_same_import() throws IOException {
    restore(golden(), "a", "a", "b");
    restore(golden(), "b", "b", "a");
    restore(golden(), "c", "a", "c");

    assertThat(startIndex("a")).isEqualTo(startIndex("b")).isNotEqualTo(startIndex("c"));
  }

  @Test
  void no_group_is_restored_into_one_zone() throws IOException {
    zones = Map.of("a", "east", "b", "east", "c", "west", "d", "west");

    restore(golden(), "a", "a", "b", "c", "d");
    restore(golden(), "c", "a", "b", "c", "d");

    assertThat(startIndex("a")).isEqualTo(startIndex("c"));
  }

  @Test
  void a_partial_archive_names_all_that_it_lacks_and_cannot_pass_for_a_whole_one()
      throws IOException {
    List<String> ids = IntStream.range(0, 2_000).mapToObj(i -> "g".repeat(60) + i).toList();
    ClusterArchive.Missing missing = new ClusterArchive.Missing(ids, List.of("n4"));
    ByteArrayOutputStream partial = new ByteArrayOutputStream();
    new ClusterArchive.Writer(partial, verify(golden()).cluster()).finish(missing);

    assertThat(verify(partial.toByteArray()).missing()).isEqualTo(missing);
    assertThat(verify(golden()).missing().isEmpty()).isTrue();
    byte[] stripped =
        edited(
            partial.toByteArray(), (name, content) -> name.startsWith("missing") ? null : content);
    assertThatThrownBy(() -> verify(stripped)).hasMessageContaining("a group is missing");
  }

  @Test
  void a_node_without_replicas_is_marked_as_restored() throws IOException {
    assertThat(restore(golden(), "e", "a", "b", "c", "d", "e").held()).isZero();

    LevelDbStorage storage =
        LevelDbStorage.create(new LevelDbOptions().setDirectory(home.resolve("e").toString()));
    GroupCatalog catalog = storage.catalog("new", "e", Runnable::run).await();
    storage.close().await();
    assertThat(catalog.hostRecord())
        .asString(StandardCharsets.UTF_8)
        .isEqualTo(
            "{\"version\":1,\"registry\":{\"restored\":true,\"placements\":[\"a,b\",\"c,d\"]}}");
  }
}
