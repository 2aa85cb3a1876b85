package io.vertxraft.coordination.impl.host;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.options.OptionLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;

/**
 * The places where a process may have configuration.
 *
 * @param loaders the class loaders, in the order in which they are searched
 * @param directory the working directory
 */
public record Surroundings(
    Map<String, String> environment,
    Map<String, String> properties,
    List<ClassLoader> loaders,
    Path directory) {
  private static final List<String> FOLDERS = List.of("", "conf/", "config/");

  /** This library's file, its likely misspellings, and the files of the other cluster managers. */
  private static final List<String> FILES =
      List.of(
          "vertx-raft-cluster.json",
          "vertx-raft-cluster.properties",
          "vertx-raft-cluster.yaml",
          "vertx-raft-cluster.yml",
          "cluster.xml",
          "infinispan.xml",
          "jgroups.xml",
          "ignite.json",
          "ignite.xml",
          "zookeeper.json");

  private static final String PROPERTIES =
      "vertx\\.(hazelcast|infinispan|jgroups|ignite|zookeeper)\\.config|(VERTX_)?RAFT_.*|raft\\.members";

  /** Returns those of the caller, whose context class loader may not see the application. */
  public static Surroundings current() {
    Properties system = System.getProperties();
    Map<String, String> properties = new HashMap<>();
    system.stringPropertyNames().forEach(key -> properties.put(key, system.getProperty(key, "")));
    Set<ClassLoader> loaders = new LinkedHashSet<>();
    loaders.add(Thread.currentThread().getContextClassLoader());
    StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
        .forEach(frame -> loaders.add(frame.getDeclaringClass().getClassLoader()));
    loaders.add(ClassLoader.getSystemClassLoader());
    loaders.remove(null);
    return new Surroundings(System.getenv(), properties, List.copyOf(loaders), Path.of(""));
  }

  /**
   * Checks that a process without options may run in development mode.
   *
   * @throws IllegalArgumentException if anything suggests that it belongs to a cluster
   */
  void requireNoSignOfCluster() {
    List<String> signs = new ArrayList<>();
    for (String key : new TreeSet<>(environment.keySet())) {
      if (key.matches("(?i)(RAFT_|vertx\\.raft\\.).*") && !isForeign(key, environment)) {
        signs.add("the environment variable " + key);
      }
    }
    for (String key : new TreeSet<>(properties.keySet())) {
      if (key.matches(PROPERTIES) && !isForeign(key, properties)) {
        signs.add("the system property " + key);
      }
    }
    for (String folder : FOLDERS) {
      for (String file : FILES) {
        Path path = directory.resolve(folder + file);
        if (Files.exists(path)) {
          signs.add(format("the file '%s'", path.toAbsolutePath()));
        } else if (loaders.stream().anyMatch(loader -> loader.getResource(folder + file) != null)) {
          signs.add(format("'%s' on the class path", folder + file));
        }
      }
    }
    if (!signs.isEmpty()) {
      throw new IllegalArgumentException(
          format(
              "no members, but a cluster seems intended because of %s, which coordination does not"
                  + " read: set VERTX_RAFT_MEMBERS, name a file of its options in"
                  + " VERTX_RAFT_CLUSTER_CONFIG, or set VERTX_RAFT_MODE=development",
              String.join(" and ", signs)));
    }
  }

  private static boolean isForeign(String key, Map<String, String> settings) {
    return OptionLoader.isForeign("VERTX_RAFT_", key, settings.get(key));
  }
}
