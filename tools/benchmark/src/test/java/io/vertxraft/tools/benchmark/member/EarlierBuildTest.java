package io.vertxraft.tools.benchmark.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EarlierBuildTest {
  @TempDir Path directory;

  private Path file(String name) throws IOException {
    Files.createDirectories(directory.resolve(name).getParent());
    return Files.createFile(directory.resolve(name)).toRealPath();
  }

  @Test
  void aCheckoutNeedsOneJarOfEachLibrary() throws IOException {
    Path core = file("core/target/vertx-raft-core-0.1.0-SNAPSHOT.jar");
    file("core/target/vertx-raft-core-0.1.0-SNAPSHOT-sources.jar");
    Path storage = file("storage/target/vertx-raft-leveldb-0.1.0.jar");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> EarlierBuild.jars(directory))
        .withMessageContaining("0 jars of vertx-raft-grpc");

    Path transport = file("vertx-raft-grpc.jar");
    assertThat(EarlierBuild.jars(directory)).containsExactly(core, storage, transport);

    Path consensus = file("consensus/target/vertx-raft-consensus-0.1.0.jar");
    assertThat(EarlierBuild.jars(directory)).containsExactly(core, storage, transport, consensus);

    file("tools/benchmark/target/raft-bench-lib/ours/vertx-raft-core-0.1.0.jar");
    Path app = file("tools/benchmark/target/raft-bench-lib/app/vertx-raft-0.1.0.jar");
    assertThat(EarlierBuild.jars(directory))
        .containsExactly(core, storage, transport, consensus, app);
  }

  @Test
  void noCurrentLibraryRemainsOnTheClassPath() throws IOException {
    file("core/io/vertxraft/RaftNode.class");
    file("bench/io/vertxraft/tools/Main.class");
    String bench = directory.resolve("bench").toString();
    List<String> current =
        List.of(
            directory.resolve("core").toString(),
            bench,
            "vertx-raft-grpc-1.jar",
            "vertx-raft-harness-1.jar",
            "vertx-core-5.jar");

    assertThat(EarlierBuild.replace(current, List.of(Path.of("old.jar"))))
        .containsExactly("old.jar", bench, "vertx-raft-harness-1.jar", "vertx-core-5.jar");
  }
}
