package io.vertxraft.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.tools.harness.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The packaged server with Arabic digits, few JDK modules and no usable temporary directory. */
@Tag("long")
@Tag("extended")
class RestrictedRuntimeIT {
  private static final String VALUE = "x".repeat(50_000);

  @TempDir Path directory;

  @Test
  void it_stores_large_values_and_takes_snapshots() throws Exception {
    int port = FreePorts.next();
    Path data = directory.resolve("data");
    ChildProcess server =
        ChildProcess.start(
            directory,
            port,
            List.of(
                "-XX:TieredStopAtLevel=1",
                // jdk.localedata has the digits.
                "--limit-modules=java.base,java.logging,jdk.localedata",
                "-Duser.language=ar",
                "-Duser.country=EG",
                "-Djava.io.tmpdir=" + Files.createFile(directory.resolve("not-a-directory"))),
            "--id=n1",
            "--bootstrap=auto",
            "--members=n1=127.0.0.1:" + FreePorts.next(),
            "--http=127.0.0.1:" + port,
            "--data=" + data,
            "--snapshot-entries=5");
    try {
      server.awaitHealthy();
      for (int i = 0; i < 10; i++) {
        assertThat(server.http().put("/kv/k" + i, VALUE).status()).isEqualTo(200);
      }
      server.await("a snapshot", () -> hasSnapshot(data.resolve("snapshots/default")));

      assertThat(server.http().get("/metrics").status()).isEqualTo(200);
      assertThat(server.output()).contains(":" + port + "/kv").doesNotContain("NoClassDefFound");
    } finally {
      server.kill();
      server.awaitExit();
    }
  }

  private static boolean hasSnapshot(Path group) throws IOException {
    try (Stream<Path> files = Files.list(group)) {
      return files.anyMatch(file -> file.getFileName().toString().startsWith("snapshot_"));
    }
  }
}
