package counter;

import io.vertx.core.Deployable;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.core.json.JsonObject;
import java.io.FileNotFoundException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Runs a server as a process: reads its options, and reports a failed start. */
final class Launcher {
  private Launcher() {}

  /** Starts the server with the arguments {@code [NODE_ID [CONFIG_FILE]]}, or exits with code 1. */
  static void launch(Deployable server, String[] args) {
    String id = args.length > 0 ? args[0] : "n1";
    try {
      Path file = args.length > 1 ? Path.of(args[1]) : defaultFile();
      JsonObject config = read(file.toAbsolutePath().normalize(), id);
      // Without class path resolving, Vert.x needs no writable temporary directory.
      FileSystemOptions files = new FileSystemOptions().setClassPathResolvingEnabled(false);
      Vertx vertx = Vertx.vertx(new VertxOptions().setFileSystemOptions(files));
      vertx.deployVerticle(server, new DeploymentOptions().setConfig(config)).await();
      System.out.println(id + " has its data in " + config.getString("directory"));
      String url = config.getString("url");
      System.out.println(
          id + " is listening on " + url + ", with its console at " + url + "/raft/");
    } catch (Exception e) {
      System.err.println(id + " cannot start: " + e.getMessage());
      System.exit(1);
    }
  }

  /** Returns counter.json in the working directory, or else in the project that holds this jar. */
  private static Path defaultFile() throws Exception {
    Path here = Path.of("counter.json");
    Path jar = Path.of(Launcher.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    return Files.exists(here) ? here : jar.getParent().resolveSibling(here);
  }

  private static JsonObject read(Path file, String id) throws Exception {
    if (!Files.exists(file)) {
      throw new FileNotFoundException("there is no " + file + "; name the file after the node id");
    }
    JsonObject config = new JsonObject(Files.readString(file));
    JsonObject ports = config.getJsonObject("http");
    if (!ports.containsKey(id)) {
      throw new IllegalArgumentException("the node ids in " + file + " are " + ports.fieldNames());
    }
    // Relative to the file, so that a node finds its data from any working directory.
    Path directory = file.resolveSibling(config.getString("data")).resolve(id);
    String host = config.getString("httpHost", "127.0.0.1");
    return config
        .put("nodeId", id)
        .put("httpHost", host)
        .put("httpPort", ports.getInteger(id))
        .put("url", "http://" + host + ":" + ports.getInteger(id))
        .put("directory", directory.toString());
  }
}
