package io.vertxraft.examples.kv;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.vertxraft.tools.harness.Await;
import io.vertxraft.tools.harness.Launcher;
import io.vertxraft.tools.harness.ManagedProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.condition.OS;

/** Runs the configurations of {@code examples/nginx}. */
final class Nginx {
  private Nginx() {}

  static void assumeInstalled() throws Exception {
    assumeTrue(
        OS.LINUX.isCurrentOs()
            && Launcher.of("sh", "-c", "command -v nginx").run(Await.TIMEOUT).exitCode() == 0,
        "nginx is not installed");
  }

  /** Starts one process whose http block includes {@code example}. */
  static ManagedProcess start(Path directory, String example) throws IOException {
    StringBuilder main = new StringBuilder("daemon off; master_process off; pid nginx.pid;\n");
    main.append("error_log stderr; events {} http { access_log off;\n");
    for (String kind : List.of("client_body", "proxy", "fastcgi", "uwsgi", "scgi")) {
      main.append(kind).append("_temp_path nginx-temp;\n");
    }
    Path file =
        Files.writeString(directory.resolve("nginx.conf"), main.append(example).append("}"));
    return Launcher.of("nginx", "-p", directory.toString(), "-c", file.toString())
        .start(directory.resolve("nginx.log"));
  }
}
