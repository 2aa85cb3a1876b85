package io.vertxraft.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertxraft.examples.kv.ShardLayout.Phase;
import io.vertxraft.impl.backup.ClusterDescription;
import io.vertxraft.leveldb.impl.directory.RestoreNote;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LayoutFileTest {
  private static final ShardLayout SIXTEEN = new ShardLayout(Phase.NEW, 16, 3);
  private static final ShardLayout EIGHT = new ShardLayout(Phase.NEW, 8, 3);

  /** The stored format, version 1. */
  private static final String GOLDEN =
      "{\"version\":1,\"phase\":\"created\",\"shards\":16,\"replicas\":3}\n";

  @TempDir Path directory;

  @Test
  void the_count_can_be_corrected_until_shards_exist() throws IOException {
    LayoutFile file = new LayoutFile(directory.resolve("new/data"));
    file.requireUnsharded();
    assertThat(file.directory()).doesNotExist();

    assertThat(file.open(EIGHT)).isEqualTo(EIGHT);
    assertThat(file.open(SIXTEEN)).isEqualTo(SIXTEEN);
    file.write(SIXTEEN.in(Phase.CREATING));

    assertThat(file.open(SIXTEEN).phase()).isEqualTo(Phase.CREATING);
    assertThatThrownBy(() -> file.open(EIGHT)).hasMessageContaining("start with --shards 16");
  }

  @Test
  void a_sharded_directory_is_refused_with_another_count_or_none() throws IOException {
    LayoutFile file = new LayoutFile(directory);
    file.write(SIXTEEN.in(Phase.CREATED));

    assertThatThrownBy(() -> file.open(EIGHT))
        .hasMessageContaining("its cluster has 16 shards, but --shards is 8");
    assertThatThrownBy(file::requireUnsharded)
        .hasMessageContaining("--shards is not set; start with --shards 16");
    assertThat(Files.readString(directory.resolve(LayoutFile.NAME))).isEqualTo(GOLDEN);
    assertThat(file.open(SIXTEEN)).isEqualTo(SIXTEEN.in(Phase.CREATED));
  }

  @Test
  void a_restored_directory_has_the_program_and_the_shards_of_its_backup() throws IOException {
    LayoutFile file = new LayoutFile(directory);
    new RestoreNote(new ClusterDescription("old", "AppGroups", 0, 0, 5, false), 3).write(directory);
    assertThatThrownBy(() -> file.open(EIGHT)).hasMessageContaining("a backup of AppGroups");

    new RestoreNote(new ClusterDescription("old", "raft-kv", 16, 0, 16, false), 3).write(directory);
    assertThatThrownBy(file::requireUnsharded).hasMessageContaining("start with --shards 16");
    assertThatThrownBy(() -> file.open(EIGHT)).hasMessageContaining("start with --shards 16");
    assertThat(file.open(SIXTEEN)).isEqualTo(SIXTEEN.in(Phase.CREATED));
    assertThat(Files.readString(directory.resolve(LayoutFile.NAME))).isEqualTo(GOLDEN);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "''|not the expected JSON object",
        "null|not the expected JSON object",
        "[16]|not the expected JSON object",
        "{\"version\":1,\"shards\":\"16\"}|not the expected JSON object",
        "{\"version\":1,\"shards\":16,\"replicas\":3}|lacks a valid phase",
        "{\"version\":2}|format version 2, but this release supports 1"
      })
  void an_unreadable_file_is_refused_and_kept(String content, String reason) throws IOException {
    Path stored = Files.writeString(directory.resolve(LayoutFile.NAME), content);

    assertThatThrownBy(() -> new LayoutFile(directory).open(SIXTEEN))
        .hasMessageContainingAll(reason, "copy the file from another node");
    assertThat(stored).hasContent(content);
  }
}
