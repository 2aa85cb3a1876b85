package io.vertxraft.app.scenarios.releases;

import io.vertxraft.tools.harness.Launcher;
import java.io.BufferedOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Starts the processes of members quickly. A spare can start ahead, and the first process records a
 * class-data archive for the others when it exits.
 */
final class MemberLauncher implements AutoCloseable {
  private final Path directory;
  private final Path archive;
  private final String classPath;
  private final List<MemberProcess> started = new ArrayList<>();
  private int taken;

  MemberLauncher(Path directory) throws IOException {
    this.directory = directory;
    this.archive = directory.resolve("classes.jsa");
    List<String> jars = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      Path path = Path.of(entry);
      if (Files.isDirectory(path)) {
        jars.add(pack(path, directory.resolve(jars.size() + ".jar")).toString());
      } else if (Files.exists(path)) {
        jars.add(entry);
      }
    }
    this.classPath = String.join(File.pathSeparator, jars);
    // Without the JDK's own archive, the JVM would refuse to start with this option.
    boolean canRecord = System.getProperty("java.vm.info").contains("sharing");
    launch(canRecord ? List.of("-XX:ArchiveClassesAtExit=" + archive) : List.of());
  }

  /** The JVM archives only classes from jars. */
  private static Path pack(Path classes, Path jar) throws IOException {
    try (ZipOutputStream out =
            new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(jar)));
        Stream<Path> files = Files.walk(classes)) {
      out.setLevel(Deflater.NO_COMPRESSION);
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        out.putNextEntry(new ZipEntry(classes.relativize(file).toString().replace('\\', '/')));
        Files.copy(file, out);
      }
    }
    return jar;
  }

  /** Returns a process that has no member yet. */
  MemberProcess take() throws IOException {
    prepare();
    return started.get(taken++);
  }

  /** Starts the next process ahead, unless that has been done. */
  void prepare() throws IOException {
    if (taken == started.size()) {
      launch(Files.exists(archive) ? List.of("-XX:SharedArchiveFile=" + archive) : List.of());
    }
  }

  private void launch(List<String> sharing) throws IOException {
    Launcher java =
        Launcher.jdkTool("java")
            .arguments(Launcher.LIGHT_JVM)
            // A process lives for seconds, so compiling most methods costs more than it saves.
            .arguments("-XX:CompileThresholdScaling=10", "-XX:+UnlockDiagnosticVMOptions")
            .arguments("-XX:-BytecodeVerificationRemote")
            .arguments(sharing)
            .arguments("-Xmx192m", "-Xmn48m", "-Xlog:disable", "-XX:-UsePerfData")
            .arguments("-Dvertx.disableDnsResolver=true", "-Djava.io.tmpdir=" + directory)
            .arguments("-cp", classPath, MemberMain.class.getName());
    started.add(new MemberProcess(java, directory.resolve(started.size() + ".log")));
  }

  @Override
  public void close() {
    started.forEach(MemberProcess::close);
  }
}
