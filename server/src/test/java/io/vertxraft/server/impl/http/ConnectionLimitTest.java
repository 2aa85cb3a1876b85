package io.vertxraft.server.impl.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.peer.impl.Budget;
import io.vertxraft.peer.impl.Caller;
import io.vertxraft.peer.impl.Caller.Phase;
import io.vertxraft.peer.impl.Overload;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConnectionLimitTest {
  private static final int MAX = 1_000;
  private static final int ALL = MAX + ConnectionLimit.RESERVED;

  private final List<String> logged = new ArrayList<>();
  private final List<Integer> closed = new ArrayList<>();
  private final Overload alarm = new Overload((level, line) -> logged.add(level + " " + line));
  private final ConnectionLimit<Client> limit = new ConnectionLimit<>(() -> MAX, alarm);

  private final class Client extends Caller {
    private final int number;
    private final Phase phase;

    Client(int number, String host, Phase phase) {
      super(host, null);
      this.number = number;
      this.phase = phase;
    }

    @Override
    public Phase phase() {
      return phase;
    }

    void transfers(long bytes) {
      tick();
      moved(bytes);
    }

    /** The connections from 10.0.0.7 have been leaked long ago. */
    @Override
    public long seconds() {
      return host().equals("10.0.0.7") ? ConnectionLimit.HANDSHAKE_SECONDS : 0;
    }

    @Override
    public void abort(String reason) {
      closed.add(number);
    }
  }

  private Client arrives(int number, String host, Phase phase) {
    Client client = new Client(number, host, phase);
    limit.arrived(client);
    return client;
  }

  private Client requests(int number, Phase phase) {
    Client client = arrives(number, "10.0.0.1", phase);
    limit.began(client);
    return client;
  }

  private void passQuietPeriod() {
    for (int i = 0; i < Budget.QUIET_SECONDS; i++) {
      limit.tick();
    }
  }

  @Test
  void the_log_names_the_leaking_address_once_and_the_end_once() {
    requests(-1, Phase.IDLE);
    List<Client> leaked = new ArrayList<>();
    for (int i = 0; i < ALL + 100; i++) {
      leaked.add(arrives(i, "10.0.0.7", Phase.IDLE));
    }
    passQuietPeriod();

    assertThat(closed).hasSize(101).startsWith(0, 1, 2).doesNotContain(-1);
    assertThat(logged)
        .singleElement()
        .asString()
        .startsWith(
            "WARNING HTTP connections are overloaded: "
                + (ALL + 1)
                + " of 1000 slots are in use, most by 10.0.0.7");

    leaked.forEach(limit::left);
    passQuietPeriod();
    assertThat(logged)
        .hasSize(2)
        .endsWith(
            "INFO HTTP connections are no longer overloaded after 11 s; 101 requests or"
                + " connections were shed");
  }

  @Test
  void a_burst_of_handshakes_replaces_idle_connections() {
    for (int i = 0; i < MAX; i++) {
      requests(i, Phase.IDLE);
    }

    for (int i = 0; i < 300; i++) {
      arrives(MAX + i, "10.0.0.2", Phase.IDLE);
    }

    assertThat(closed).hasSize(300 - ConnectionLimit.RESERVED).allMatch(number -> number < MAX);
  }

  @Test
  void pending_and_unread_data_requests_leave_the_reserve_free() {
    for (int i = 0; i < MAX; i++) {
      Phase phase = i % 2 == 0 ? Phase.WAITING : Phase.TRANSFER;
      assertThat(limit.admitsData(requests(i, phase))).isTrue();
    }

    requests(MAX, Phase.WAITING);

    assertThat(limit.admitsData(requests(MAX + 1, Phase.WAITING))).isFalse();
    assertThat(closed).isEmpty();
    assertThat(alarm.warnings()).isNotEmpty();
  }

  @Test
  void a_steady_download_outlasts_a_crowd_that_has_no_idle_connection() {
    requests(-1, Phase.TRANSFER).transfers(Caller.BYTES_PER_SECOND_MIN + 1);

    for (int i = 0; i < 2 * ALL; i++) {
      limit.admitsData(requests(i, Phase.WAITING));
    }

    assertThat(closed).isNotEmpty().doesNotContain(-1);
  }

  @Test
  void a_probe_replaces_an_idle_connection_then_a_slow_transfer_and_never_a_waiting_write() {
    for (int i = 0; i < ALL; i++) {
      Phase phase = i == 500 ? Phase.IDLE : i == 400 ? Phase.TRANSFER : Phase.WAITING;
      Client client = requests(i, phase);
      client.transfers(0);
      if (i < MAX) {
        limit.admitsData(client);
      }
    }

    Client first = arrives(ALL, "10.0.0.2", Phase.WAITING);
    Client second = arrives(ALL + 1, "10.0.0.2", Phase.WAITING);
    limit.began(first);
    limit.began(second);
    arrives(ALL + 2, "10.0.0.2", Phase.IDLE);

    assertThat(closed).containsExactly(500, 400, MAX);
    assertThat(limit.size()).isEqualTo(ALL);
  }
}
