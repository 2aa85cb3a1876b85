package io.vertxraft.examples.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.server.impl.ServerMain;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A server under G1, with values of half a region, which as one array would take a whole one. */
@Tag("long")
@Tag("extended")
class HeapIT extends ProcessStory {
  private static final int VALUE_BYTES = 512 * 1024;

  private ChildProcess startWith(String heap, String storeBytesMax) throws IOException {
    describe("n1");
    addArguments("--store-bytes-max", storeBytesMax, "--log-cache-bytes-max", "2MiB");
    List<String> jvm = List.of(heap, "-XX:+UseG1GC", "-XX:TieredStopAtLevel=1");
    ChildProcess server =
        ChildProcess.start(directory, httpPorts.get("n1"), jvm, arguments.get("n1"));
    running.put("n1", server);
    server.awaitHealthy();
    return server;
  }

  /** Stores values until one is not accepted; returns that status, or 0 without a response. */
  private static int fill(ChildProcess server) {
    try {
      int status = 200;
      for (int i = 0; status == 200; i++) {
        String key = "/kv/" + i;
        status = served(() -> server.http().call("PUT", key, new byte[VALUE_BYTES])).status();
      }
      return status;
    } catch (IOException e) {
      return 0;
    }
  }

  @Test
  void a_store_of_half_the_heap_fills_up_and_answers_507() throws Exception {
    ChildProcess server = startWith("-Xmx128m", "64MiB");

    assertThat(fill(server)).as(server.output()).isEqualTo(507);
    assertThat(server.http().get("/kv/126").bytes()).hasSize(VALUE_BYTES);
  }

  @Test
  void an_exhausted_heap_ends_the_process_with_its_own_exit_code() throws Exception {
    ChildProcess server = startWith("-Xmx48m", "1GiB");

    fill(server);

    assertThat(server.awaitExit()).isEqualTo(ServerMain.HEAP_EXHAUSTED);
    assertThat(server.output())
        .contains("raft-kv: the Java heap of 48 MiB is exhausted", "-Xmx")
        .doesNotContain("log skip");
  }
}
