package io.vertxraft.server.impl.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.RaftOptions;
import io.vertxraft.leveldb.LevelDbOptions;
import io.vertxraft.leveldb.LevelDbStorage;
import io.vertxraft.spi.GroupIdentity;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryCheckTest {
  private final RaftOptions options = new RaftOptions().setNodeId("n1");

  @TempDir Path home;

  private String refusalAfterAdding(String groupId) {
    LevelDbStorage storage =
        LevelDbStorage.create(new LevelDbOptions().setDirectory(home.toString()));
    storage
        .open(new GroupIdentity(options.getClusterId(), groupId, "n1"), Runnable::run)
        .await()
        .requireVoters(Set.of("n1"))
        .await();
    storage.close().await();
    return DirectoryCheck.refusal(home.toString(), options);
  }

  @Test
  void a_directory_is_refused_while_it_holds_only_other_groups() {
    assertThat(DirectoryCheck.refusal(home.toString(), options)).isNull();
    assertThat(refusalAfterAdding("shop")).contains("holds group 'shop', but not");
    assertThat(refusalAfterAdding("_vertx-raft-registry")).contains("belongs to a host");
    assertThat(refusalAfterAdding(options.getGroupId())).isNull();
  }
}
