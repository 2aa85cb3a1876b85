package io.vertxraft.examples.cluster;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.vertx.core.Vertx;
import io.vertx.pgclient.PgBuilder;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.sqlclient.Pool;
import io.vertxraft.tools.harness.FreePorts;
import io.vertxraft.tools.harness.Launcher;
import io.vertxraft.tools.harness.ManagedProcess;
import io.vertxraft.tools.harness.WorkDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.stream.Stream;

/**
 * A private PostgreSQL server on loopback, from Debian's package or the directory {@code
 * POSTGRES_BIN}.
 */
final class Postgres implements AutoCloseable {
  private static final Path DEBIAN = Path.of("/usr/lib/postgresql");
  private static final boolean IS_ROOT = System.getProperty("user.name").equals("root");

  final int port = FreePorts.next();
  private final Path programs = programs();
  private final WorkDirectory directory = WorkDirectory.create();
  private final ManagedProcess server;

  Postgres() throws IOException, InterruptedException {
    Path data = directory.path().resolve("data");
    if (IS_ROOT) {
      Launcher.of("chown", "postgres", directory.path().toString()).runChecked();
    }
    command("initdb")
        .arguments("-D", data.toString(), "-U", "test", "--auth=trust", "--no-sync", "--no-locale")
        .runChecked();
    server =
        command("postgres")
            .arguments(
                "-D",
                data.toString(),
                "-h",
                "127.0.0.1",
                "-p",
                "" + port,
                "-k",
                directory.path().toString())
            .start(directory.path().resolve("postgres.log"));
    server.awaitOutput("ready to accept connections", Duration.ofMinutes(1));
  }

  static Pool connect(Vertx vertx, int port) {
    PgConnectOptions options =
        new PgConnectOptions()
            .setHost("127.0.0.1")
            .setPort(port)
            .setUser("test")
            .setDatabase("postgres");
    return PgBuilder.pool().connectingTo(options).using(vertx).build();
  }

  private static Path programs() throws IOException {
    String named = System.getenv("POSTGRES_BIN");
    if (named != null) {
      return Path.of(named);
    }
    assumeTrue(Files.isDirectory(DEBIAN), "install the package postgresql, or set POSTGRES_BIN");
    try (Stream<Path> versions = Files.list(DEBIAN)) {
      return versions.max(Comparator.naturalOrder()).orElseThrow().resolve("bin");
    }
  }

  /** PostgreSQL refuses to run as root. */
  private Launcher command(String name) {
    String program = programs.resolve(name).toString();
    return (IS_ROOT
            ? Launcher.of(
                "setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups", program)
            : Launcher.of(program))
        .directory(directory.path());
  }

  @Override
  public void close() throws IOException {
    try {
      // An immediate shutdown, which unlike SIGKILL frees the shared memory.
      server.signal("QUIT");
      server.exitsWithin(Duration.ofSeconds(30));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      server.close();
      directory.close();
    }
  }
}
