package io.vertxraft.compatibility;

import static io.vertxraft.compatibility.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.app.RaftModel;
import io.vertxraft.tools.harness.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Checks that this build refuses a JSON state with the steps, and keeps its snapshots. */
final class Refusal {
  static final String STEPS = "see \"Migrating a JSON state\" in UPGRADING.md";

  private Refusal() {}

  /** Starts the three members in a directory. */
  static void ofGroup(RaftModel<?> model, Path root) throws Exception {
    Map<Path, Buffer> before = snapshotFiles(root);
    assertThat(before).isNotEmpty();
    OrderApps cluster = new OrderApps(model);
    try {
      cluster.start(root, List.of());
      for (String id : Cluster.INITIAL_MEMBERS) {
        cluster.startWithoutWaiting(id);
      }
      cluster
          .replicas()
          .values()
          .forEach(
              node ->
                  assertThat(Await.value("a failure", () -> result(node.status()).getFailure()))
                      .contains("has a JSON state", STEPS));
    } finally {
      cluster.close();
    }
    assertThat(snapshotFiles(root)).isEqualTo(before);
  }

  /** Starts the only member, n1, in a directory. */
  static void ofMember(RaftModel<?> model, Path root) throws IOException {
    Map<Path, Buffer> before = snapshotFiles(root);
    Vertx vertx = Vertx.vertx();
    try (SingleMember member = new SingleMember(vertx, model, root.resolve("n1"))) {
      assertThat(Await.value("a failure", () -> result(member.node().status()).getFailure()))
          .contains("the data is unchanged", STEPS);
    } finally {
      result(vertx.close());
    }
    assertThat(snapshotFiles(root)).isEqualTo(before);
  }

  /** Returns the content of the snapshots of all members; none if they have only a log. */
  static Map<Path, Buffer> snapshotFiles(Path root) throws IOException {
    Map<Path, Buffer> files = new TreeMap<>();
    try (Stream<Path> all = Files.walk(root)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        if (root.relativize(file).toString().contains("snapshots")) {
          files.put(file, Buffer.buffer(Files.readAllBytes(file)));
        }
      }
    }
    return files;
  }
}
