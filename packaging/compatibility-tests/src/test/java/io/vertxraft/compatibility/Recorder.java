package io.vertxraft.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.app.RaftAppOptions;
import io.vertxraft.cli.RaftCtlAccess;
import io.vertxraft.coordination.Coordination;
import io.vertxraft.coordination.CoordinationOptions;
import io.vertxraft.examples.harness.FreePorts;
import io.vertxraft.examples.kv.KvMain;
import io.vertxraft.server.impl.cli.ServerArguments;
import java.io.File;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Records the baseline of the release on the class path. The script {@code record} runs it in an
 * empty working directory, after it has written the signature jars.
 */
public final class Recorder {
  /** Candidates: a baseline lists those that its release serves, and all actions and tables. */
  private static final List<String> ROUTES =
      List.of(
          "GET /",
          "GET /health",
          "GET /health/live",
          "GET /health/serving",
          "GET /health/stop",
          "GET /metrics",
          "GET /kv",
          "GET /kv/key",
          "PUT /kv/key",
          "DELETE /kv/key",
          "POST /admin/snapshot");

  private static final List<String> CONSOLES =
      List.of("/raft/", "/raft/groups/default/", "/raft/groups/tuned/");

  private static final List<String> POST_ENDPOINTS =
      List.of("backup", "restore", "rows/call", "rows/put", "rows/read", "rows/remove");

  private static final List<String> GET_ENDPOINTS =
      List.of(
          "audit",
          "backup/contents",
          "capabilities",
          "diagnostics.zip",
          "events",
          "explain",
          "groups",
          "health",
          "history",
          "history/frames",
          "log",
          "members",
          "nodes",
          "outages",
          "outages.html",
          "outages.txt",
          "runs/1",
          "safe-to-stop",
          "series",
          "settings",
          "state",
          "stream",
          "tables",
          "text",
          "what-if");

  /** The short names of coordination's options. */
  private static final Map<String, String> ALIASES =
      Map.of("nodeId", "voterId", "data", "directory", "console", "console.port");

  /** A stopping leader may wait longer than the short timers for a successor that stops too. */
  private static final int ATTEMPTS_MAX = 8;

  private final Path baseline;

  private Recorder(Path baseline) {
    this.baseline = baseline;
  }

  public static void main(String[] arguments) throws Exception {
    // Running members would keep the JVM alive after a failure.
    Thread.currentThread()
        .setUncaughtExceptionHandler(
            (thread, failure) -> {
              thread.getThreadGroup().uncaughtException(thread, failure);
              System.exit(1);
            });
    Recorder recorder = new Recorder(Path.of(arguments[0]));
    recorder.recordFlagsAndVariables(recorder.recordOptions());
    recorder.recordCluster(KeyValueGroup::new);
    recorder.recordCluster(RestoredGroup::new);
    recorder.recordCluster(ForcedGroup::new);
    recorder.recordCluster(WitnessedGroup::new);
    recorder.recordCluster(KeyValueShards::new);
    recorder.recordCluster(OrderApps::new);
    recorder.recordCluster(StockApps::new);
    recorder.recordCluster(ParcelApps::new);
    recorder.recordCluster(Coordinators::new);
    recorder.recordBundle();
    System.exit(0);
  }

  private JsonObject recordOptions() throws Exception {
    Set<String> names = new TreeSet<>();
    for (File jar : baseline.toFile().listFiles((parent, name) -> name.endsWith(".jar"))) {
      try (ZipFile zip = new ZipFile(jar)) {
        zip.stream()
            .map(ZipEntry::getName)
            .filter(
                name ->
                    name.endsWith(".class") && !name.matches(".*/(rx|rxjava3|spring|testkit)/.*"))
            .forEach(name -> names.add(name.replace(".class", "").replace('/', '.')));
      }
    }
    JsonObject options = new JsonObject();
    for (String name : names) {
      Class<?> type = Class.forName(name, false, getClass().getClassLoader());
      if (Modifier.isPublic(type.getModifiers()) && OptionSamples.hasJsonForm(type)) {
        options.put(name, OptionSamples.reread(type, OptionSamples.of(type)));
      }
    }
    // The field is plain JSON, of which the samples know no keys.
    JsonObject console =
        options.getJsonObject(RaftAppOptions.class.getName()).getJsonObject("console");
    options.getJsonObject(CoordinationOptions.class.getName()).put("console", console);
    Files.writeString(baseline.resolve("options.json"), options.encodePrettily() + "\n");
    return options;
  }

  private void recordFlagsAndVariables(JsonObject options) throws Exception {
    List<CommandSpec> commands = new ArrayList<>();
    Variables.SERVERS.values().forEach(program -> commands.add(ServerArguments.spec(program)));
    Variables.commands(RaftCtlAccess.commandLine())
        .map(CommandLine::getCommandSpec)
        .forEach(commands::add);
    Set<String> flags = new TreeSet<>();
    Set<String> candidates = new TreeSet<>();
    for (CommandSpec command : commands) {
      String program = command.root().name();
      for (String flag : command.optionsMap().keySet()) {
        flags.add(command.qualifiedName() + " " + flag);
        if (flag.startsWith("--")) {
          candidates.add(program + " " + variable(program + flag.substring(1)) + " " + flag);
        }
      }
    }
    Files.write(baseline.resolve("flags.txt"), flags);

    for (String path : leaves("", options.getJsonObject(RaftAppOptions.class.getName()))) {
      String name = variable("raft." + path.replaceFirst("^raft\\.", ""));
      candidates.add("RaftApp " + name + " " + path);
      for (String server : Variables.SERVERS.keySet()) {
        candidates.add(
            server + " " + variable(server + name.substring("RAFT".length())) + " " + path);
      }
    }
    for (String path : leaves("", options.getJsonObject(CoordinationOptions.class.getName()))) {
      for (String name : List.of(path, path.replaceFirst("^raft\\.", ""))) {
        candidates.addAll(coordinationNames(name, path));
      }
    }
    ALIASES.forEach((alias, path) -> candidates.addAll(coordinationNames(alias, path)));
    Variables variables = new Variables(options);
    List<String> working = new ArrayList<>();
    for (String line : candidates) {
      if (variables.works(line)) {
        working.add(line);
      } else {
        System.out.println("not recorded: " + line);
      }
    }
    Files.write(baseline.resolve("variables.txt"), working);
  }

  private static List<String> coordinationNames(String name, String path) {
    return List.of(
        "Coordination " + variable("vertx.raft." + name) + " " + path,
        "Coordination vertx.raft." + name + " " + path);
  }

  private static String variable(String name) {
    return name.replaceAll("([a-z0-9])([A-Z])", "$1_$2")
        .replaceAll("[.-]", "_")
        .toUpperCase(Locale.ROOT);
  }

  private static List<String> leaves(String prefix, JsonObject json) {
    List<String> paths = new ArrayList<>();
    for (String name : json.fieldNames()) {
      paths.addAll(
          json.getValue(name) instanceof JsonObject inner
              ? leaves(prefix + name + ".", inner)
              : List.of(prefix + name));
    }
    return paths;
  }

  /** Writes a history to a new cluster, and returns the sessions that a test can retry. */
  private JsonArray writeArchive(Supplier<Cluster> kind) throws Exception {
    for (int attempt = 1; ; attempt++) {
      Cluster writer = kind.get();
      Path archive = baseline.resolve(writer.file("members.zip"));
      Files.createDirectories(archive.getParent());
      Path written = Path.of(writer.file("written-" + attempt));
      writer.start(written, Cluster.INITIAL_MEMBERS);
      JsonArray sessions = writer.write();
      boolean timersArePending;
      try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(archive))) {
        List<String> ids = writer.recordedIds();
        // The copy of an idle member is what a kill would leave.
        Cluster.zip(zip, written, ids.get(ids.size() - 1));
        writer.stop(writer.runningIds());
        timersArePending = writer.timersArePending();
        for (String id : ids.subList(0, ids.size() - 1)) {
          Cluster.zip(zip, written, id);
        }
      }
      writer.close();
      if (timersArePending) {
        return sessions;
      }
      assertThat(attempt).as("timers may have fired; use an idle machine").isLessThan(ATTEMPTS_MAX);
    }
  }

  private void recordCluster(Supplier<Cluster> kind) throws Exception {
    JsonArray sessions = writeArchive(kind);

    Cluster reader = kind.get();
    Path archive = baseline.resolve(reader.file("members.zip"));
    if (reader.getClass() == KeyValueGroup.class || reader instanceof WitnessedGroup) {
      JsonObject histories = StoredHistories.read(archive, Path.of(reader.file("stored")));
      Files.writeString(
          archive.resolveSibling(StoredHistories.FILE), histories.encodePrettily() + "\n");
    }
    reader.open(archive, Path.of(reader.file("read")));
    JsonObject content = reader.read().put("sessions", sessions);
    Files.writeString(archive.resolveSibling("members.json"), content.encodePrettily() + "\n");
    Files.write(archive.resolveSibling("routes.txt"), routes(reader.ports()));
    Files.write(archive.resolveSibling("metrics.txt"), HttpSurface.metrics(reader.ports()).lines());
    if (reader.getClass() == KeyValueGroup.class) {
      List<Http> list = ((KeyValueGroup) reader).serveGroupList();
      Files.write(baseline.resolve("group-list-routes.txt"), routes(list));
    }
    if (reader instanceof Coordinators coordinators) {
      Coordination node = coordinators.embedVoter();
      List<Http> port = List.of(coordinators.voterPort());
      Files.write(archive.resolveSibling("voter-routes.txt"), routes(port));
      Files.write(archive.resolveSibling("voter-metrics.txt"), HttpSurface.metrics(port).lines());
      Files.write(archive.resolveSibling("node-metrics.txt"), Coordinators.metrics(node).lines());
      coordinators.closeVoter(node);
    }
    reader.close();
  }

  /** Records the bundle of a group under load whose leader's process has been killed. */
  private void recordBundle() throws Exception {
    List<String> ids = Cluster.INITIAL_MEMBERS;
    List<String> members = ids.stream().map(id -> id + "=127.0.0.1:" + FreePorts.next()).toList();
    List<Http> ports = ids.stream().map(id -> new Http(FreePorts.next())).toList();
    List<Process> processes = new ArrayList<>();
    try {
      for (int i = 0; i < ids.size(); i++) {
        List<String> words = new ArrayList<>(List.of("java", "-XX:TieredStopAtLevel=1", "-cp"));
        words.addAll(List.of(System.getProperty("java.class.path"), KvMain.class.getName()));
        words.addAll(List.of("--id", ids.get(i), "--members", String.join(",", members)));
        words.addAll(List.of("--http", "127.0.0.1:" + ports.get(i).port(), "--data", ids.get(i)));
        processes.add(new ProcessBuilder(words).inheritIO().start());
      }
      ports.forEach(member -> member.get("/health"));
      int leader =
          Calls.retried(
              () ->
                  ids.indexOf(
                      ports.get(0).get("/raft/api/v1/explain").json().getString("leaderId")));
      Http survivor = ports.get((leader + 1) % ids.size());
      load(survivor);
      processes.get(leader).destroyForcibly().waitFor();
      load(survivor);
      Buffer bundle = survivor.get("/raft/api/v1/diagnostics.zip").body();
      Files.write(baseline.resolve("bundle.zip"), bundle.getBytes());
    } finally {
      processes.forEach(Process::destroyForcibly);
    }
  }

  /** Writes for long enough to fill the charts. */
  private static void load(Http member) {
    for (int i = 0; i < 100; i++) {
      member.served("PUT", "/kv/key-" + i, "value");
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
    }
  }

  private static List<String> routes(List<Http> members) throws Exception {
    List<String> candidates = new ArrayList<>(ROUTES);
    for (String console : CONSOLES) {
      String api = console + "api/v1/";
      Http.Answer capabilities = members.get(0).call("GET", api + "capabilities", "");
      if (capabilities.status() == 200) {
        candidates.add("GET " + console);
        POST_ENDPOINTS.forEach(name -> candidates.add("POST " + api + name));
        GET_ENDPOINTS.forEach(name -> candidates.add("GET " + api + name));
        HttpSurface.objects(capabilities.json(), "actions")
            .forEach(
                action -> candidates.add("POST " + api + "actions/" + action.getString("name")));
        HttpSurface.objects(capabilities.json(), "tables")
            .forEach(table -> candidates.add("GET " + api + "tables/" + table.getString("name")));
      }
    }
    // The first requests start the consoles' sampling.
    HttpSurface.routes(members, candidates);
    return HttpSurface.routes(members, candidates).lines();
  }
}
