package io.vertxraft.cli;

import static io.vertxraft.cli.ScriptedConsole.event;
import static io.vertxraft.cli.ScriptedConsole.state;
import static io.vertxraft.cli.ScriptedConsole.stream;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.cli.impl.ExitCodes;
import io.vertxraft.cli.impl.http.EventStream;
import io.vertxraft.cli.impl.output.ScreenView;
import io.vertxraft.cli.impl.output.StatusText;
import io.vertxraft.cli.impl.output.Terminal;
import io.vertxraft.tools.harness.Await;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** An operator watches a group. */
class WatchTest extends LiveStory {
  private static JsonObject healthy() {
    return state("HEALTHY", "Healthy: n2 has led term 7 for 4 min");
  }

  private static JsonObject leaderless(JsonObject... newestFirst) {
    return state("NO_LEADER", "No leader for 6.2 s")
        .put("events", new JsonArray(List.of(newestFirst)));
  }

  @Test
  void without_a_terminal_each_change_and_each_event_is_a_line() {
    console.on(
        "api/v1/stream",
        stream(
            "retry: 1000\n\n: hello\n\n",
            event("snapshot", "e-1", healthy().put("events", new JsonArray().add(old()))),
            event("frame", "e-2", state("HEALTHY", "Healthy: n2 has led term 7 for 5 min")),
            event("frame", "e-3", leaderless(event(12, "LEADER_CHANGED", "n2 is silent"))),
            event("frame", "e-4", healthy())));

    assertThat(raftctl("watch", "--count", "4")).as(err()).isEqualTo(ExitCodes.OK);

    List<String> lines =
        out().lines().map(line -> line.replaceFirst("^[0-9:.]{12} UTC\\S*  ", "")).toList();
    assertThat(lines)
        .containsExactly(
            "Healthy: n2 has led term 7 for 4 min",
            "LEADER_CHANGED        n1  term 7  leader n2  n2 is silent",
            "No leader for 6.2 s",
            "Healthy: n2 has led term 7 for 4 min");
  }

  private static JsonObject old() {
    return event(11, "ROLE_CHANGED", "long ago");
  }

  @Test
  void programs_get_an_object_a_line_and_the_last_one_s_health() {
    console.on(
        "api/v1/stream",
        stream(event("snapshot", "e-1", healthy()), event("frame", "e-2", leaderless())));

    assertThat(raftctl("watch", "--json", "--count", "2")).isEqualTo(ExitCodes.NO_LEADER);

    assertThat(out().lines().map(JsonObject::new)).containsExactly(healthy(), leaderless());
  }

  @Test
  void a_stream_that_ends_is_resumed_where_it_was() {
    AtomicInteger connections = new AtomicInteger();
    console.on(
        "api/v1/stream",
        exchange -> {
          if (connections.getAndIncrement() == 0) {
            stream(event("snapshot", "e-41", healthy())).write(exchange);
          } else {
            stream(event("frame", "e-42", leaderless())).write(exchange);
          }
        });

    assertThat(raftctl("watch", "--count", "2", "--reconnect-ms", "1"))
        .isEqualTo(ExitCodes.NO_LEADER);

    assertThat(console.requests.get(0).header("Last-Event-ID")).isNull();
    assertThat(console.requests.get(1).header("Last-Event-ID")).isEqualTo("e-41");
    assertThat(out()).contains("the console closed the stream: reconnecting");
  }

  @Test
  void a_lost_console_is_retried_until_it_returns() {
    AtomicInteger connections = new AtomicInteger();
    console.on(
        "api/v1/stream",
        exchange -> {
          switch (connections.getAndIncrement()) {
            case 0 -> stream(event("snapshot", "e-1", healthy())).write(exchange);
            case 1 -> ScriptedConsole.send(exchange, 503, "application/json", "{}");
            default -> stream(event("snapshot", "f-1", leaderless())).write(exchange);
          }
        });

    assertThat(raftctl("watch", "--count", "2", "--reconnect-ms", "1"))
        .isEqualTo(ExitCodes.NO_LEADER);
    assertThat(out()).contains("is unavailable");
  }

  @Test
  void one_that_was_never_there_is_an_error_at_once() {
    console.on("api/v1/stream", 403, new JsonObject());
    assertThat(raftctl("watch")).isEqualTo(ExitCodes.REFUSED);

    console.on("api/v1/stream", 503, new JsonObject().put("error", "64 clients watch already"));
    assertThat(raftctl("watch")).isEqualTo(ExitCodes.UNREACHABLE);
    assertThat(err()).contains("64 clients watch already");
  }

  @Test
  void a_connection_is_closed_after_a_silence_of_four_samples() {
    JsonObject first = healthy().put("sampleIntervalMs", 250);
    List<Long> openedNanos = new CopyOnWriteArrayList<>();
    CountDownLatch ended = new CountDownLatch(1);
    console.on(
        "api/v1/stream",
        exchange -> {
          openedNanos.add(System.nanoTime());
          if (openedNanos.size() > 1) {
            stream(event("frame", "e-2", leaderless())).write(exchange);
            return;
          }
          exchange.sendResponseHeaders(200, 0);
          exchange.getResponseBody().write(bytes(event("snapshot", "e-1", first)));
          exchange.getResponseBody().flush();
          try {
            assertThat(ended.await(Await.TIMEOUT_MS, TimeUnit.MILLISECONDS)).isTrue();
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        });

    int exitCode = raftctl("watch", "--count", "2", "--reconnect-ms", "1", "--silence-ms", "200");
    ended.countDown();

    assertThat(exitCode).isEqualTo(ExitCodes.NO_LEADER);
    assertThat(out()).contains("connection lost");
    assertThat(openedNanos.get(1) - openedNanos.get(0)).isGreaterThan(TimeUnit.SECONDS.toNanos(1));
  }

  @Test
  void nonsense_in_the_stream_is_a_lost_connection_and_not_a_stack_trace() {
    AtomicInteger connections = new AtomicInteger();
    console.on(
        "api/v1/stream",
        exchange -> {
          if (connections.getAndIncrement() == 0) {
            stream("event: frame\ndata: {nonsense\n\n").write(exchange);
          } else {
            stream(event("frame", "e-2", healthy())).write(exchange);
          }
        });

    assertThat(raftctl("watch", "--count", "1", "--reconnect-ms", "1")).isEqualTo(ExitCodes.OK);
    assertThat(out()).contains("an event is not valid JSON");
  }

  @Test
  void a_count_of_nothing_is_refused() {
    assertThat(raftctl("watch", "--count", "0")).isEqualTo(ExitCodes.USAGE);
    assertThat(err()).contains("--count is 0: use at least 1");
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  @Test
  void events_are_read_as_the_standard_says() throws IOException {
    EventStream events =
        new EventStream(
            new ByteArrayInputStream(
                bytes(
                    ": comment\n\nevent: a\nid:7\ndata: x\ndata:y\n\nevent: lost\n\n"
                        + "data: é\r\n\r\ndata: cut off")));

    assertThat(events.next()).isEqualTo(new EventStream.Event("a", "7", "x\ny"));
    assertThat(events.next().data()).isEqualTo("é");
    assertThat(events.next()).isNull();
  }

  @Test
  void an_event_without_an_end_does_not_eat_all_memory() {
    EventStream events =
        new EventStream(
            new java.io.InputStream() {
              @Override
              public int read() {
                return 'x';
              }

              @Override
              public int read(byte[] into, int offset, int length) {
                java.util.Arrays.fill(into, offset, offset + length, (byte) 'x');
                return length;
              }
            });

    assertThatThrownBy(events::next)
        .isInstanceOf(IOException.class)
        .hasMessageContaining("an event exceeds");
  }

  // --- in place ---------------------------------------------------------------------------------

  private final StringWriter screen = new StringWriter();

  private ScreenView view(int rows, int columns) {
    return new ScreenView(
        new PrintWriter(screen), () -> new Terminal.Size(rows, columns), true, "http://h/raft/");
  }

  @Test
  void a_terminal_is_redrawn_in_place_and_given_back_as_it_was() {
    ScreenView view = view(24, 200);
    view.show(new StatusText(healthy().put("events", new JsonArray().add(old()))));
    view.show(new StatusText(leaderless(event(12, "LEADER_CHANGED", "n2 is silent"))));
    String drawn = screen.toString();
    view.close();
    view.close();
    view.show(new StatusText(healthy()));
    String after = screen.toString().substring(drawn.length());

    assertThat(drawn).startsWith("\u001b[?1049h\u001b[?25l").containsOnlyOnce("\u001b[?1049h");
    assertThat(drawn)
        .contains("\u001b[1;32mHealthy: n2 has led", "\u001b[1;31mNo leader for 6.2 s")
        .contains("long ago", "n2 is silent", "http://h/raft/  at ", "Ctrl-C to quit");
    assertThat(after)
        .startsWith("\u001b[?25h\u001b[?1049l")
        .endsWith("No leader for 6.2 s" + System.lineSeparator());
  }

  @Test
  void excess_lines_are_omitted_and_never_scroll_the_screen() {
    ScreenView view = view(6, 30);
    view.show(new StatusText(healthy().put("events", new JsonArray().add(old()))));
    view.note("the connection is lost: trying again");

    String last = screen.toString().substring(screen.toString().lastIndexOf("\u001b[H"));
    assertThat(last.split("\r\n", -1)).hasSize(6);
    assertThat(last.lines())
        .allMatch(line -> line.replaceAll("\u001b\\[[^A-Za-z]*[A-Za-z]", "").length() <= 30);
    assertThat(last).contains("the connection is lost: trying", "http://h/raft/");
  }

  @Test
  void a_headline_is_never_truncated() {
    ScreenView view = view(24, 40);
    String headline = "Degraded: n3 is silent for 12 s; n2 leads, fault tolerance 0";
    JsonObject banner = new JsonObject().put("health", "DEGRADED").put("headline", headline);
    view.show(new StatusText(healthy().put("banner", banner)));

    assertThat(screen.toString().replaceAll("\u001b\\[[^A-Za-z]*[A-Za-z]", "").lines())
        .startsWith("Degraded: n3 is silent for 12 s; n2", "leads, fault tolerance 0");
  }

  @Test
  void a_terminal_that_does_not_know_its_size_gets_the_usual_one() {
    assertThat(Terminal.parse("50 120")).isEqualTo(new Terminal.Size(50, 120));
    assertThat(Terminal.parse("0 0")).isEqualTo(new Terminal.Size(24, 80));
    assertThat(Terminal.parse("")).isEqualTo(new Terminal.Size(24, 80));
  }
}
