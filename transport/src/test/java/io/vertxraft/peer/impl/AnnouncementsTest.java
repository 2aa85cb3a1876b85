package io.vertxraft.peer.impl;

import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.spi.PeerAddress;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which address may be recorded for a peer that has moved to a new name. */
class AnnouncementsTest {
  private static final PeerAddress FORMER = new PeerAddress("n2", "n2.production", 7101);
  private static final PeerAddress NAME = new PeerAddress("n2", "n2.staging", 7101);
  private static final PeerAddress SOURCE = new PeerAddress("n2", "192.0.2.2", 7101);

  private final Announcements announcements = new Announcements(new GroupRegistry());

  @BeforeEach
  void announce() {
    announcements.announce(announcements.process(1), NAME, SOURCE);
  }

  @Test
  void the_name_is_recorded_although_the_peer_is_reached_at_the_source_of_its_call() {
    assertThat(announcements.announcedAt(NAME, List.of(FORMER))).isEqualTo(NAME);
    assertThat(announcements.announcedAt(SOURCE, List.of(FORMER, NAME))).isEqualTo(NAME);
  }

  @Test
  void an_untried_name_that_only_the_peer_states_is_not_recorded() {
    assertThat(announcements.announcedAt(FORMER, List.of(FORMER))).isNull();
    assertThat(announcements.announcedAt(SOURCE, List.of(FORMER))).isNull();
  }

  @Test
  void an_untried_name_does_not_replace_a_listed_address_that_works() {
    assertThat(announcements.announcedAt(SOURCE, List.of(SOURCE, NAME))).isNull();
  }
}
