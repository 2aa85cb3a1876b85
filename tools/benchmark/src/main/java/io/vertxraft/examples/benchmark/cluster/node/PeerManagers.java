package io.vertxraft.examples.benchmark.cluster.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import io.vertx.core.spi.cluster.ClusterManager;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Creates the other managers from their own default files. Only discovery and addresses change: a
 * list of members on loopback, no multicast, no cloud detection and no usage reports.
 */
final class PeerManagers {
  private PeerManagers() {}

  static ClusterManager hazelcast(NodeSetup setup) throws IOException {
    String members = String.join(",", setup.members());
    String network =
        String.format(
            Locale.ROOT,
            """
      <network>
        <port auto-increment="false">%d</port>
        <join>
          <auto-detection enabled="false"/>
          <multicast enabled="false"/>
          <tcp-ip enabled="true"><members>%s</members></tcp-ip>
        </join>
        <interfaces enabled="true"><interface>%s</interface></interfaces>
      </network>
      """,
            setup.port(),
            members,
            setup.host());
    String xml = replace(resource("default-cluster.xml"), "<network>.*</network>", network);
    System.setProperty("vertx.hazelcast.config", write(setup, "cluster.xml", xml));
    System.setProperty("hazelcast.phone.home.enabled", "false");
    System.setProperty("hazelcast.socket.bind.any", "false");
    System.setProperty("hazelcast.local.localAddress", setup.host());
    return create("io.vertx.spi.cluster.hazelcast.HazelcastClusterManager");
  }

  static ClusterManager infinispan(NodeSetup setup) throws IOException {
    // The default stack. Its diagnostics would join a multicast group.
    String xml = replace(resource("tcp.xml"), "<TCP ", "<TCP diag.enabled=\"false\" ");
    xml = replace(xml, "<TCP ", "<TCP port_range=\"0\" ");
    xml = replace(xml, "<FD_SOCK2/>", "<FD_SOCK2 port_range=\"0\"/>");
    System.setProperty("vertx.jgroups.config", write(setup, "jgroups.xml", xml));
    System.setProperty("jgroups.bind_addr", setup.host());
    System.setProperty("jgroups.bind_port", Integer.toString(setup.port()));
    System.setProperty("jgroups.tcp.port_range", "0");
    System.setProperty(
        "jgroups.tcpping.initial_hosts",
        setup.members().stream()
            .map(member -> member.replace(':', '[') + "]")
            .collect(joining(",")));
    return create("io.vertx.ext.cluster.infinispan.InfinispanClusterManager");
  }

  private static String resource(String name) throws IOException {
    try (InputStream in = ClassLoader.getSystemResourceAsStream(name)) {
      if (in == null) {
        throw new IOException(
            name + " is not on the class path: the other managers run only from raft-bench.jar");
      }
      return new String(in.readAllBytes(), UTF_8);
    }
  }

  /** Fails if a new version has changed its defaults, which might otherwise use multicast. */
  private static String replace(String text, String regex, String replacement) {
    Matcher matcher = Pattern.compile(regex, Pattern.DOTALL).matcher(text);
    if (!matcher.find()) {
      throw new IllegalStateException("the default configuration has no " + regex);
    }
    return matcher.replaceFirst(Matcher.quoteReplacement(replacement));
  }

  private static String write(NodeSetup setup, String name, String text) throws IOException {
    Path file = Files.createDirectories(setup.directory()).resolve(name);
    return Files.writeString(file, text).toAbsolutePath().toString();
  }

  /** By reflection, so that neither library is a dependency of this module. */
  private static ClusterManager create(String className) {
    try {
      return Class.forName(className)
          .asSubclass(ClusterManager.class)
          .getConstructor()
          .newInstance();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(className + " cannot be created", e);
    }
  }
}
