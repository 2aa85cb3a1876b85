package io.vertxraft.peer.impl;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** What a member says of a peer that it cannot reach. */
class PeerOutageTest {
  @Test
  void itIsOverWhenTheLastStreamIsOpenAgain() {
    PeerOutage outage = new PeerOutage();
    assertThat(outage.reason()).isNull();
    outage.failed(StreamKind.BULK, "connection refused");
    outage.failed(StreamKind.CONTROL, "its certificate has expired");
    assertThat(outage.reason()).isEqualTo("its certificate has expired");
    outage.opened(StreamKind.CONTROL);
    assertThat(outage.reason()).as("the other stream is missing").isEqualTo("connection refused");
    outage.opened(StreamKind.BULK);
    assertThat(outage.reason()).isNull();
  }
}
