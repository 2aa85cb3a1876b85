package io.vertxraft.examples.embed;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.RaftStatus;
import io.vertxraft.testkit.FreePorts;
import io.vertxraft.tools.harness.Await;
import io.vertxraft.tools.harness.Launcher;
import io.vertxraft.tools.harness.ManagedProcess;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The README's service compiles and runs as it stands. */
class ReadmeTest {
  private static final Duration WAIT = Duration.ofMinutes(2);
  private static final String CLASS_PATH = System.getProperty("java.class.path");

  /** The parts of this test's class path that an application does not have. */
  private static final Pattern NOT_NEEDED =
      Pattern.compile(
          "testkit|manual-tests|harness|junit|assertj|apiguardian|byte-buddy|rx|surefire|[/-]cli[/-]");

  private static final Path BANK = Path.of("../../examples/bank/src/main/java/Bank.java");

  private final HttpClient http = HttpClient.newHttpClient();
  private final Map<String, String> ports = new HashMap<>();
  private final List<ManagedProcess> processes = new ArrayList<>();
  @TempDir private Path directory;

  @AfterEach
  void stop() {
    processes.forEach(ManagedProcess::close);
  }

  /** Returns the block of a page that contains these words. */
  private static String shown(String page, String words) throws IOException {
    Matcher blocks =
        Pattern.compile("(?s)```\\w*\n(.*?)```").matcher(Files.readString(Path.of("../..", page)));
    while (blocks.find()) {
      if (blocks.group(1).contains(words)) {
        return blocks.group(1);
      }
    }
    throw new AssertionError(page + " shows no " + words);
  }

  private void requestBootstrap(String data) throws IOException {
    Files.createFile(Files.createDirectories(directory.resolve(data)).resolve("bootstrap"));
  }

  private void compile(String header, String... options) throws IOException {
    Path source = directory.resolve("Bank.java");
    Files.writeString(source, header + Files.readString(BANK));
    List<String> arguments = new ArrayList<>(List.of(options));
    arguments.addAll(
        List.of("-proc:none", "-d", directory.resolve("classes").toString(), source.toString()));
    assertThat(
            ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, arguments.toArray(String[]::new)))
        .as("the compiler's exit code")
        .isZero();
  }

  @Test
  void itShowsTheServiceOfTheExampleWhichCompiles() throws IOException {
    assertThat(Files.readString(BANK)).endsWith(shown("README.md", "public class Bank"));
    compile("", "-cp", CLASS_PATH);
  }

  @Test
  @Tag("long")
  void itsCommandsRunThreeMembersThatSurviveACrashAndRestartFromASnapshot() throws Exception {
    compile("", "-cp", CLASS_PATH);
    List<String> lines = withFreePorts(shown("README.md", "RAFT_MEMBERS")).lines().toList();
    List<Launcher> members = new ArrayList<>();
    String shared = lines.stream().filter(line -> line.startsWith("export")).findFirst().get();
    String touch = lines.stream().filter(line -> line.contains("touch")).findFirst().get();
    requestBootstrap(touch.replaceAll(".*touch (.*)/bootstrap", "$1"));
    for (String line : lines.stream().filter(each -> each.contains("bank.jar")).toList()) {
      String port = line.replaceAll(".*bank.jar (\\d+).*", "$1");
      members.add(
          java("-cp", CLASS_PATH + File.pathSeparator + "classes", "Bank", port)
              .environment(variables(shared + " " + line + " RAFT_SNAPSHOTS_ENTRIES=3")));
      start(members.get(members.size() - 1));
    }
    assertThat(members).hasSize(3);
    for (int i = 0; i < 3; i++) {
      awaitAnswer(processes.get(i), "900" + (i + 1), "/ada", "0");
    }

    List<String> replies = new ArrayList<>();
    for (String curl : lines.stream().filter(line -> line.startsWith("curl")).toList()) {
      String address = curl.replaceAll(".*?(127\\S+).*", "$1");
      replies.add(send(curl.contains("POST") ? "POST" : "GET", address));
    }
    assertThat(replies).containsExactly("0", "5", "5");
    assertThat(statusOfPost(at("9001") + "/ada/five")).isEqualTo(400);
    for (int i = 0; i < 5; i++) {
      send("POST", at("9001") + "/ada/1");
    }
    processes.get(0).await("a snapshot", WAIT, () -> metric("raft_snapshot_index") > 0);
    assertThat(send("GET", at("8081") + "/raft/")).contains("<html");

    processes.get(0).kill();
    assertThat(send("POST", at("9002") + "/ada/1")).isEqualTo("11");
    processes.get(0).awaitExit(WAIT);
    awaitAnswer(start(members.get(0)), "9001", "/ada", "11");
  }

  @Test
  @Tag("long")
  void theTutorialGrowsItFromOneMemberToThree() throws Exception {
    compile("", "-cp", CLASS_PATH);
    requestBootstrap("data/n1");
    String shared = "";
    for (String line :
        withFreePorts(shown("docs/guide/tutorial.md", "bank.jar")).lines().toList()) {
      String command = line.replaceAll(" #.*", "");
      if (command.startsWith("export")) {
        shared += " " + command;
      } else if (command.startsWith("raftctl")) {
        awaitAnswer(processes.get(0), "9001", "/ada", "0");
        assertThat(send("POST", at("9001") + "/ada/5")).isEqualTo("5");
        String main = "io.vertxraft.cli.RaftCtl";
        String[] arguments = command.replace("raftctl", main).split(" ", -1);
        assertThat(start(java("-cp", CLASS_PATH).arguments(arguments)).awaitExit(WAIT)).isZero();
      } else {
        String port = command.replaceAll(".*bank.jar (\\d+).*", "$1");
        start(
            java("-cp", CLASS_PATH + File.pathSeparator + "classes", "Bank", port)
                .environment(variables(shared + " " + command)));
      }
    }

    processes.get(0).kill();

    awaitAnswer(processes.get(1), "9002", "/ada", "5");
    assertThat(send("POST", at("9002") + "/ada/1")).isEqualTo("6");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("long")
  void itRunsOnTheModulePathWithTheDescriptorOfTheGuide(boolean opens) throws Exception {
    List<String> jars = new ArrayList<>();
    for (String entry : CLASS_PATH.split(File.pathSeparator, -1)) {
      Path path = Path.of(entry);
      boolean isModule = path.endsWith("target/classes");
      String name = (isModule ? path.getParent().getParent() : path).getFileName().toString();
      boolean isInCore = name.startsWith("vertx-raft-consensus-");
      if ((isModule || name.endsWith(".jar")) && !isInCore && !NOT_NEEDED.matcher(name).find()) {
        jars.add(isModule ? asJar(path) : entry);
      }
    }
    String modulePath = String.join(File.pathSeparator, jars);
    Path descriptor = directory.resolve("module-info.java");
    Files.writeString(descriptor, shown("docs/guide/app-frameworks.md", "module com.example.bank"));
    compile("package com.example.bank;\n", "-p", modulePath, descriptor.toString());

    Path flags = directory.resolve("flags");
    Files.writeString(flags, opens ? shown("docs/guide/embedding.md", "--add-opens") : "");
    requestBootstrap("n1");
    String main = "com.example.bank/com.example.bank.Bank";
    Map<String, String> variables =
        variables(
            withFreePorts(
                "RAFT_NODE_ID=n1 RAFT_MEMBERS=n1=127.0.0.1:7101 RAFT_DATA=n1 RAFT_CONSOLE=8081"));
    ManagedProcess member =
        start(
            java(
                    "@" + flags,
                    "-p",
                    modulePath + File.pathSeparator + "classes",
                    "-m",
                    main,
                    withFreePorts("9001"))
                .environment(variables));

    awaitAnswer(member, "9001", "/ada", "0");
    assertThat(send("POST", at("9001") + "/ada/5")).isEqualTo("5");
    assertThat(send("GET", at("8081") + "/health")).contains("UP");
    assertThat(send("GET", at("8081") + "/metrics")).contains("raft_");
    String state =
        Await.value(
            "the status",
            () -> send("GET", at("8081") + "/raft/api/v1/state"),
            text -> text.contains(RaftStatus.CONSOLE_URL));
    assertThat(state.contains("not fully limited")).as(state).isEqualTo(!opens);
  }

  /** Packs a module of this build as its jar would be, because a directory has no module name. */
  private String asJar(Path classes) throws IOException {
    String name =
        Files.readString(classes.resolve("../../pom.xml").normalize())
            .replaceAll("(?s).*<java.module.name>(.*?)<.*", "$1");
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().putValue("Automatic-Module-Name", name);
    Path jar = directory.resolve(name + ".jar");
    try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest);
        Stream<Path> files = Files.walk(classes)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        out.putNextEntry(new JarEntry(classes.relativize(file).toString().replace('\\', '/')));
        Files.copy(file, out);
      }
    }
    return jar.toString();
  }

  private Launcher java(String... arguments) {
    return Launcher.jdkTool("java")
        .arguments(Launcher.LIGHT_JVM)
        .arguments(arguments)
        .directory(directory);
  }

  private ManagedProcess start(Launcher member) throws IOException {
    processes.add(member.start(directory.resolve(processes.size() + ".log")));
    return processes.get(processes.size() - 1);
  }

  private String withFreePorts(String text) {
    return Pattern.compile("\\b\\d{4}\\b")
        .matcher(text)
        .replaceAll(port -> ports.computeIfAbsent(port.group(), shown -> "" + FreePorts.next()));
  }

  private static Map<String, String> variables(String line) {
    return Pattern.compile("(RAFT_\\w+)=(\\S+)")
        .matcher(line)
        .results()
        .collect(Collectors.toMap(each -> each.group(1), each -> each.group(2)));
  }

  private String at(String shownPort) {
    return "127.0.0.1:" + ports.get(shownPort);
  }

  private double metric(String name) throws InterruptedException {
    return send("GET", at("8081") + "/metrics")
        .lines()
        .filter(line -> line.startsWith(name + "{"))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
        .sum();
  }

  private void awaitAnswer(ManagedProcess member, String port, String path, String answer)
      throws Exception {
    member.await(path + " = " + answer, WAIT, () -> send("GET", at(port) + path).equals(answer));
  }

  private int statusOfPost(String address) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://" + address))
            .POST(HttpRequest.BodyPublishers.noBody())
            .build();
    return http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
  }

  private String send(String method, String address) throws InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://" + address))
            .method(method, HttpRequest.BodyPublishers.noBody())
            .timeout(WAIT)
            .build();
    try {
      return http.send(request, HttpResponse.BodyHandlers.ofString()).body();
    } catch (IOException notListening) {
      return notListening.toString();
    }
  }
}
