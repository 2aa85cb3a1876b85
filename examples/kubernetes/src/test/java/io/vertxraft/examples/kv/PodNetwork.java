package io.vertxraft.examples.kv;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.vertxraft.examples.harness.Await;
import io.vertxraft.examples.harness.Launcher;
import io.vertxraft.examples.harness.ManagedProcess;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Pods as processes, each in a network namespace of its own, with another address in each life and
 * names that lead there, as a headless service gives them. All of it is reached from these
 * namespaces only.
 */
final class PodNetwork {
  private static final Path RAFTCTL = Path.of("../../cli/target/raftctl.jar");
  private static final String SUBNET = "10.77.0.";
  private static final int HTTP_PORT = 8101;
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final Manifest manifest;
  private final Path directory;
  private final Path hosts;
  private final Path secrets;
  private final String prefix = "raft" + ProcessHandle.current().pid() + "-";
  private final String hub = prefix + "hub";
  private final Map<String, Pod> pods = new TreeMap<>();
  private int addresses = 1;

  /** A life of a pod. */
  private record Pod(String address, ManagedProcess process) {}

  /** What a member answers. */
  record Answer(int status, String text) {}

  /**
   * A network without pods.
   *
   * @param directory takes volumes and what processes print
   * @param secrets the output of {@code create-secrets.sh}
   */
  PodNetwork(Manifest manifest, Path directory, Path secrets)
      throws IOException, InterruptedException {
    this.manifest = manifest;
    this.directory = directory;
    this.secrets = secrets;
    this.hosts = Files.createFile(directory.resolve("hosts"));
    run("ip", "netns", "add", hub);
    run("ip", "-n", hub, "link", "add", "br0", "type", "bridge");
    run("ip", "-n", hub, "addr", "add", SUBNET + "1/24", "dev", "br0");
    run("ip", "-n", hub, "link", "set", "br0", "up");
  }

  /** Skips the test, and says why, where this cannot be done. */
  static void assumePossible(Manifest manifest) throws IOException, InterruptedException {
    assume(System.getProperty("os.name").equals("Linux"), "this is not Linux");
    assume(run("id", "-u").equals("0"), "this is not root");
    for (String command : List.of("ip", "nsenter", "unshare", "curl", "openssl")) {
      boolean isThere =
          Launcher.of("sh", "-c", "command -v " + command).run(TIMEOUT).exitCode() == 0;
      assume(isThere, command + " is not installed");
    }
    for (Path jar : List.of(manifest.jar(), RAFTCTL)) {
      assume(
          Files.exists(jar),
          String.format(Locale.ROOT, "there is no %s: run 'mvn package' first", jar));
    }
    String probe = "raft" + ProcessHandle.current().pid();
    try {
      run("ip", "netns", "add", probe);
      run("ip", "netns", "del", probe);
    } catch (IOException e) {
      assume(false, e.getMessage());
    }
  }

  private static void assume(boolean met, String whyNot) {
    if (!met) {
      System.err.println("skipped: " + whyNot);
    }
    assumeTrue(met, whyNot);
  }

  private static String run(String... command) throws IOException, InterruptedException {
    return Launcher.of(command).runChecked();
  }

  // --- pods
  // ---------------------------------------------------------------------------------------

  /** Starts a pod at an address that none has had before, with the volume that it had. */
  void start(String pod) throws IOException, InterruptedException {
    addresses++;
    String address = SUBNET + addresses;
    String namespace = prefix + pod;
    String link = "v" + addresses;
    run("ip", "netns", "add", namespace);
    run(
        "ip", "-n", hub, "link", "add", link, "type", "veth", "peer", "name", "eth0", "netns",
        namespace);
    run("ip", "-n", hub, "link", "set", link, "master", "br0", "up");
    run("ip", "-n", namespace, "addr", "add", address + "/24", "dev", "eth0");
    run("ip", "-n", namespace, "link", "set", "eth0", "up");
    run("ip", "-n", namespace, "link", "set", "lo", "up");
    Path output = Files.createTempFile(directory, pod, ".txt");
    Manifest.Start start = manifest.start(pod, address, secrets.resolve("server"), volume(pod));
    Launcher process =
        Launcher.of(command(namespace)).arguments(start.arguments()).environment(start.variables());
    pods.put(pod, new Pod(address, process.start(output)));
    writeHosts();
  }

  private List<String> command(String namespace) {
    List<String> command = new ArrayList<>();
    // Each step replaces the one before, so that signals reach the server.
    command.addAll(
        List.of(
            "unshare",
            "--mount",
            "sh",
            "-c",
            "mount --bind \"$0\" /etc/hosts && exec nsenter \"$@\"",
            hosts.toString(),
            "--net=/run/netns/" + namespace));
    List<String> java = new ArrayList<>(java("-Xmx128m", manifest.jar()));
    if (manifest.container().getJsonArray("command").contains("-cp")) {
      java.set(java.indexOf("-jar"), "-cp");
    }
    command.addAll(java);
    return command;
  }

  private static List<String> java(String heap, Path jar) {
    List<String> options = new ArrayList<>(Launcher.LIGHT_JVM);
    options.add(heap);
    return Launcher.jar(jar, options).command();
  }

  private Path volume(String pod) {
    return directory.resolve("volume-" + pod);
  }

  /** In place, because the processes have this very file. */
  private void writeHosts() throws IOException {
    StringBuilder text = new StringBuilder("127.0.0.1 localhost\n");
    pods.forEach(
        (pod, life) ->
            text.append(
                String.format(Locale.ROOT, "%s %s.%s%n", life.address, pod, manifest.name())));
    Files.writeString(hosts, text);
  }

  /** Ends a pod by SIGTERM. */
  void stop(String pod) throws IOException, InterruptedException {
    pods.get(pod).process.terminate();
    remove(pod);
  }

  /** Sends SIGTERM, and returns while the process stops. */
  void beginStop(String pod) {
    pods.get(pod).process.terminate();
  }

  /** Ends a pod at once. */
  void kill(String pod) throws IOException, InterruptedException {
    pods.get(pod).process.kill();
    remove(pod);
  }

  private void remove(String pod) throws IOException, InterruptedException {
    pods.get(pod).process.awaitExit(TIMEOUT);
    pods.remove(pod);
    writeHosts();
    run("ip", "netns", "del", prefix + pod);
  }

  /** Gives a pod that does not run an empty volume. */
  void emptyVolume(String pod) throws IOException {
    try (Stream<Path> files = Files.walk(volume(pod))) {
      for (Path file : files.sorted((a, b) -> b.compareTo(a)).toList()) {
        Files.delete(file);
      }
    }
  }

  // --- calls
  // --------------------------------------------------------------------------------------

  private List<String> inside(List<String> command) {
    List<String> all = new ArrayList<>(List.of("nsenter", "--net=/run/netns/" + hub));
    all.addAll(command);
    return all;
  }

  String token(String role) throws IOException {
    return Files.readString(secrets.resolve("tokens").resolve(role)).strip();
  }

  private String authority() {
    return secrets.resolve("server/ca.crt").toString();
  }

  /** Sends the request of one of the manifest's probes. */
  Answer probe(String pod, String probe) throws IOException, InterruptedException {
    return call(pod, manifest.probe(probe));
  }

  /** Calls a pod with further options of curl; the status is 0 if it does not answer. */
  Answer call(String pod, URI url, String... more) throws IOException, InterruptedException {
    List<String> curl = new ArrayList<>(List.of("curl", "-s", "-m", "15", "-w", "\n%{http_code}"));
    String target = url.getAuthority() + ":" + pods.get(pod).address;
    curl.addAll(List.of("--cacert", authority(), "--resolve", target, url.toString()));
    curl.addAll(List.of(more));
    String said = Launcher.of(inside(curl)).run(TIMEOUT).output();
    int line = said.lastIndexOf('\n');
    return new Answer(Integer.parseInt(said.substring(line + 1)), said.substring(0, line));
  }

  /** Runs raftctl in a pod, as the README does; gives the exit code and what it prints. */
  Answer raftctl(String pod, String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("nsenter", "--net=/run/netns/" + prefix + pod));
    command.addAll(java("-Xmx64m", RAFTCTL));
    command.addAll(List.of(arguments));
    command.addAll(
        List.of("--url=https://127.0.0.1:" + HTTP_PORT + "/raft/", "--cacert", authority()));
    Launcher.Result result =
        Launcher.of(command)
            .environment(Map.of("RAFTCTL_TOKEN", token("admin")))
            .run(TIMEOUT.multipliedBy(3));
    return new Answer(result.exitCode(), result.output());
  }

  /** A question that is asked until the answer is the right one. */
  interface Question {
    Answer ask() throws IOException, InterruptedException;
  }

  /** Waits for a status or an exit code. */
  Answer await(int wanted, Question question) throws IOException, InterruptedException {
    return await(wanted, "", question);
  }

  /** Waits for a status or an exit code, in an answer that contains a text. */
  Answer await(int wanted, String text, Question question)
      throws IOException, InterruptedException {
    try {
      return Await.value(
          "the status " + wanted + " with '" + text + "'",
          question::ask,
          answer -> answer.status == wanted && answer.text.contains(text));
    } catch (AssertionError e) {
      throw new AssertionError(e.getMessage() + "; " + outputs(), e);
    }
  }

  private String outputs() throws IOException {
    StringBuilder all = new StringBuilder();
    for (Map.Entry<String, Pod> pod : pods.entrySet()) {
      all.append(
          String.format(
              Locale.ROOT, "%n%s says: %s", pod.getKey(), pod.getValue().process.output()));
    }
    return all.toString();
  }

  /** Ends all pods. */
  void close() throws IOException, InterruptedException {
    for (String pod : List.copyOf(pods.keySet())) {
      kill(pod);
    }
    run("ip", "netns", "del", hub);
  }
}
