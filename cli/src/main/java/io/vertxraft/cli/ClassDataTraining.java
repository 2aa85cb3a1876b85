package io.vertxraft.cli;

import io.vertxraft.cli.impl.http.ClientTls;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Loads the classes that common commands need, by running them against a stub on loopback. The
 * launch script runs it once to record a class-data archive, from which later runs start faster.
 */
final class ClassDataTraining {
  private static final String REPLY =
      """
      HTTP/1.1 200 OK\r
      \r
      {"seenFrom": "n1", "health": "HEALTHY", "apiVersion": 1, "outcome": "DONE", "text": "",
       "safe": true, "configurations": [], "outages": [{"fromMs": 1785000000000, "toMs": 1}],
       "voters": [{"nodeId": "n1", "host": "a", "port": 1}], "followers": [{"nodeId": "n1"}],
       "members": [{"nodeId": "n1", "ageMs": 0.5, "status": {"groupId": "g", "role": "LEADER"}}]}
      """;

  private static final List<String> COMMANDS =
      List.of(
          "status",
          "status --json --timeout 5",
          "members list",
          "members remove n1",
          "safe-to-stop n1",
          "what-if",
          "transfer",
          "why");

  private ClassDataTraining() {}

  /** Runs the commands; the only argument is an empty directory for throwaway certificates. */
  public static void main(String[] args) throws IOException {
    Path directory = Path.of(args[0]);
    InetAddress loopback = InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
    run(Map.of(), "certs", directory.toString(), "--members", "stub=127.0.0.1:1");
    Path authority = directory.resolve("ca.crt");
    Path certificate = directory.resolve("stub.crt");
    Path key = directory.resolve("stub.key");
    Path token = Files.writeString(directory.resolve("token"), "none");
    ClientTls tls = new ClientTls(authority, certificate, key);
    try (ServerSocket server =
        tls.context().getServerSocketFactory().createServerSocket(0, 8, loopback)) {
      Thread stub = new Thread(() -> serve(server), "raftctl-training");
      stub.setDaemon(true);
      stub.start();
      String address = "127.0.0.1:" + server.getLocalPort();
      Map<String, String> environment =
          Map.of(
              "RAFTCTL_URL", address + "," + address,
              "RAFTCTL_CACERT", authority.toString(),
              "RAFTCTL_CERT", certificate.toString(),
              "RAFTCTL_KEY", key.toString(),
              "RAFTCTL_TOKEN_FILE", token.toString());
      COMMANDS.forEach(command -> run(environment, command.split(" ", -1)));
    }
    run(Map.of(), "--help");
  }

  private static void run(Map<String, String> environment, String... args) {
    if (RaftCtl.execute(RaftCtl.commandLine(args), args, environment) != 0) {
      throw new IllegalStateException("raftctl " + args[0] + " failed");
    }
  }

  private static void serve(ServerSocket server) {
    while (!server.isClosed()) {
      try (Socket client = server.accept()) {
        BufferedReader request =
            new BufferedReader(
                new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8));
        request.readLine();
        client.getOutputStream().write(REPLY.getBytes(StandardCharsets.UTF_8));
        client.shutdownOutput();
        // Closing with unread input would reset the connection.
        request.skip(Long.MAX_VALUE);
      } catch (IOException e) {
        // The client has left, or the training is over.
      }
    }
  }
}
