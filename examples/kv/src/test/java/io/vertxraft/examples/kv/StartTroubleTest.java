package io.vertxraft.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertx.core.Future;
import io.vertxraft.Bootstrap;
import io.vertxraft.Member;
import io.vertxraft.RaftOptions;
import io.vertxraft.server.impl.RaftServer;
import io.vertxraft.server.impl.StartTrouble;
import io.vertxraft.server.impl.config.ServerOptions;
import io.vertxraft.testkit.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server that cannot start says so in the words of its command line. */
class StartTroubleTest {
  private static final String UNKNOWN_HOST = "no-such-host.invalid";

  @TempDir Path directory;

  @Test
  void the_directory_of_another_member_is_reported_with_all_three_options_that_may_be_wrong()
      throws IOException {
    KvServer first = KvServer.create(options("n1", "127.0.0.1", FreePorts.next(), "127.0.0.1"));
    first.start().await();
    first.stop().await();

    assertThat(trouble(options("n2", "127.0.0.1", FreePorts.next(), "127.0.0.1")))
        .startsWith(
            String.format(
                Locale.ROOT,
                "--data is '%s', --id is 'n2', --cluster-id is 'vertx-raft': ",
                data()))
        .contains("belongs to node 'n1'")
        .endsWith("correct one of these");
  }

  @Test
  void a_directory_that_cannot_be_created_is_reported_without_exception_names() throws IOException {
    Path file = Files.writeString(directory.resolve("file"), "x");
    KvServerOptions beneathFile =
        options("n1", "127.0.0.1", FreePorts.next(), "127.0.0.1", file.resolve("data"));

    assertThat(trouble(beneathFile))
        .startsWith(String.format(Locale.ROOT, "--data is '%s': ", file.resolve("data")))
        .endsWith("; choose another one")
        .doesNotContain("Exception");
  }

  @Test
  void a_file_in_place_of_the_directory_is_reported() throws IOException {
    Path file = Files.writeString(directory.resolve("file"), "x");

    assertThat(trouble(options("n1", "127.0.0.1", FreePorts.next(), "127.0.0.1", file)))
        .startsWith(String.format(Locale.ROOT, "--data is '%s': ", file))
        .endsWith("remove what is there, or choose another one");
  }

  @Test
  void a_peer_port_in_use_is_reported_with_a_remedy() throws IOException {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      int port = taken.getLocalPort();

      // Windows appends the name of the system call.
      assertThat(trouble(options("n1", "127.0.0.1", port, "127.0.0.1")).replace(": bind", ""))
          .isEqualTo(
              String.format(
                      Locale.ROOT,
                      "--members has 'n1=127.0.0.1:%d', where this process cannot listen for its peers:",
                      port)
                  + " Address already in use; stop the process that uses the port, or give n1 another one on"
                  + " every member");
    }
  }

  @Test
  void unresolvable_hosts_are_reported_with_their_option() throws IOException {
    int port = FreePorts.next();

    assertThat(trouble(options("n1", UNKNOWN_HOST, port, "127.0.0.1")))
        .isEqualTo(
            String.format(
                    Locale.ROOT,
                    "--members has 'n1=%s:%d', where this process cannot listen for its peers: the host",
                    UNKNOWN_HOST,
                    port)
                + " name is not known; correct it on every member");
    assertThat(trouble(options("n1", "127.0.0.1", port, UNKNOWN_HOST)))
        .isEqualTo(
            String.format(
                    Locale.ROOT,
                    "--http is '%s:0', where this process cannot listen: the host name is not known;",
                    UNKNOWN_HOST)
                + " choose another address or port");
  }

  private String trouble(KvServerOptions options) {
    ServerOptions trusting = options.shared();
    trusting.peers().setUnprotected(true);
    Throwable cause =
        RaftServer.create(trusting, options.application())
            .start()
            .<Throwable>map(started -> null)
            .recover(Future::succeededFuture)
            .await();
    assertThat(cause).as("trouble").isNotNull();
    return StartTrouble.describe(cause, trusting);
  }

  private Path data() {
    return directory.resolve("data");
  }

  private KvServerOptions options(String id, String peerHost, int peerPort, String httpHost) {
    return options(id, peerHost, peerPort, httpHost, data());
  }

  private static KvServerOptions options(
      String id, String peerHost, int peerPort, String httpHost, Path data) {
    RaftOptions raft =
        new RaftOptions()
            .setBootstrap(Bootstrap.AUTO)
            .setNodeId(id)
            .addMember(new Member(id, peerHost, peerPort));
    return KvServerOptions.of(raft, data, httpHost, 0);
  }
}
