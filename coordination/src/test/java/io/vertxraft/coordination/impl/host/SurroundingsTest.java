package io.vertxraft.coordination.impl.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SurroundingsTest {
  @TempDir Path directory;

  private void check(Map<String, String> environment) {
    new Surroundings(environment, Map.of(), List.of(), directory).requireNoSignOfCluster();
  }

  @Test
  void aVariableIsASignUnlessItBelongsToKubernetesOrAnotherProgram() {
    check(Map.of("RAFT_KV_MEMBERS", "n1=127.0.0.1:7101", "RAFT_COORDINATOR_DATA", "data"));
    check(Map.of("RAFT_SERVICE_HOST", "127.0.0.1", "RAFTCTL_URL", "x", "DRAFT_MODE", "on"));

    assertThatThrownBy(() -> check(Map.of("RAFT_MEMBERS", "")))
        .hasMessageContainingAll("variable RAFT_MEMBERS", "VERTX_RAFT_MODE=development");
  }

  @ParameterizedTest
  @ValueSource(strings = {"vertx-raft-cluster.json", "conf/vertx-raft-cluster.json", "cluster.xml"})
  void aFileIsASignInTheWorkingDirectoryAndOnTheClassPath(String name) throws IOException {
    Files.createDirectory(directory.resolve("conf"));
    Path file = Files.createFile(directory.resolve(name));

    assertThatThrownBy(() -> check(Map.of())).hasMessageContaining(file.toString());
    try (URLClassLoader loader = new URLClassLoader(new URL[] {directory.toUri().toURL()}, null)) {
      Surroundings process =
          new Surroundings(Map.of(), Map.of(), List.of(loader), directory.resolve("other"));
      assertThatThrownBy(process::requireNoSignOfCluster)
          .hasMessageContaining(name + "' on the class path");
    }
  }

  @Test
  void theLibrarysClassLoaderFollowsThatOfTheContext() {
    ClassLoader before = Thread.currentThread().getContextClassLoader();
    Thread.currentThread().setContextClassLoader(ClassLoader.getPlatformClassLoader());
    try {
      assertThat(Surroundings.current().loaders())
          .startsWith(ClassLoader.getPlatformClassLoader(), Surroundings.class.getClassLoader());
    } finally {
      Thread.currentThread().setContextClassLoader(before);
    }
  }
}
