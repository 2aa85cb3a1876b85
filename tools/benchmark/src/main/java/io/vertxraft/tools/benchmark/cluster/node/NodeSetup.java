package io.vertxraft.tools.benchmark.cluster.node;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The arguments of a node process.
 *
 * @param name a member {@code n1}, {@code n2}, ... in the order of {@code memberPorts}, or any
 *     other name for an additional node, which has no voter
 * @param host the loopback address of the node's manager and event bus
 * @param port the port of the node's manager
 * @param memberPorts the ports of the voters, or of the members to discover
 * @param directory for the node's own files
 */
public record NodeSetup(
    Manager manager,
    String name,
    String host,
    int port,
    List<Integer> memberPorts,
    Path directory) {
  /** Returns the name of the member at an index of {@link #memberPorts}. */
  public static String memberName(int index) {
    return "n" + (index + 1);
  }

  /** Returns the arguments of {@link NodeMain}. */
  public List<String> arguments() {
    return List.of(
        manager.name(),
        name,
        host,
        Integer.toString(port),
        String.join(",", memberPorts.stream().map(Object::toString).toList()),
        directory.toString());
  }

  static NodeSetup parse(String[] arguments) {
    return new NodeSetup(
        Manager.valueOf(arguments[0]),
        arguments[1],
        arguments[2],
        Integer.parseInt(arguments[3]),
        Stream.of(arguments[4].split(",", -1)).map(Integer::valueOf).toList(),
        Path.of(arguments[5]));
  }
}
