package io.vertxraft.examples.seats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertxraft.CommandRefusedException;
import io.vertxraft.app.RaftModel;
import io.vertxraft.app.testkit.AppSimulation;
import io.vertxraft.app.testkit.TestModel;
import io.vertxraft.examples.seats.Theatre.Buy;
import io.vertxraft.examples.seats.Theatre.Changed;
import io.vertxraft.examples.seats.Theatre.Hold;
import io.vertxraft.examples.seats.Theatre.MarkSent;
import io.vertxraft.examples.seats.Theatre.Plan;
import io.vertxraft.examples.seats.Theatre.Reservation;
import io.vertxraft.examples.seats.Theatre.Status;
import io.vertxraft.examples.seats.Theatre.Ticket;
import io.vertxraft.examples.seats.Theatre.Unsent;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class TheatreTest {
  private static final String ADA = "token-of-ada";
  private static final String BOB = "token-of-bob";

  private final TestModel<Theatre> theatre = TestModel.of(Theatre.MODEL);

  @Test
  void aHoldKeepsOthersOutUntilItExpires() {
    theatre.apply(new Hold("A1", ADA));
    assertThatThrownBy(() -> theatre.apply(new Hold("A1", BOB)))
        .isInstanceOf(CommandRefusedException.class);

    theatre.restart().advance(Theatre.HOLD_TIME);
    assertThat(theatre.takeEvents())
        .containsExactly(new Changed("A1", Status.HELD), new Changed("A1", Status.FREE));
    theatre.apply(new Hold("A1", BOB));
    assertThatThrownBy(() -> theatre.apply(new Buy("A1", ADA)))
        .isInstanceOf(CommandRefusedException.class);
  }

  @Test
  void aSoldSeatNeverExpiresAndARepeatedPurchaseGivesTheSameTicket() {
    theatre.apply(new Hold("A1", ADA));
    long ticket = theatre.apply(new Buy("A1", ADA));
    theatre.advance(Theatre.HOLD_TIME.multipliedBy(2));

    assertThat(theatre.apply(new Buy("A1", ADA))).isEqualTo(ticket);
    assertThat(theatre.read(new Plan())).containsEntry("A1", Status.SOLD);
    assertThat(theatre.read(new Unsent())).containsExactly(new Ticket(ticket, "A1"));
  }

  @Test
  void theSeatsAndTimersOfAManagedReleaseAreKept() {
    TestModel<Theatre> managed =
        TestModel.of(Theatre.withHandlers(RaftModel.managed(Theatre.class)));
    managed.apply(new Hold("A1", ADA));
    long ticket = managed.apply(new Buy("A1", ADA));
    managed.apply(new Hold("A2", BOB));

    TestModel<Theatre> upgraded = managed.upgradeTo(Theatre.MODEL);

    assertThat(upgraded.apply(new Buy("A1", ADA))).isEqualTo(ticket);
    assertThat(upgraded.read(new Plan())).containsOnlyKeys("A1", "A2");
    assertThat(upgraded.advance(Theatre.HOLD_TIME).read(new Plan())).containsOnlyKeys("A1");
  }

  @Test
  void anInvalidSeatOrTokenIsRejectedBeforeTheLog() {
    assertThatThrownBy(() -> new Hold("A13", ADA)).hasMessageContaining("A1 to H12");
    assertThatThrownBy(() -> new Buy("A1", null)).hasMessageContaining("token");
  }

  /** Each ticket ever sold must belong to a different seat that is still sold. */
  @Test
  @Tag("search")
  void noSeatIsSoldTwiceUnderCrashesAndPartitions() {
    AtomicLong mostSold = new AtomicLong();
    AppSimulation.of(Theatre.MODEL)
        .seeds(1, 6)
        .seconds(3 * Theatre.HOLD_TIME.toSeconds())
        .writesPerSecond(5)
        .writes(
            random -> {
              String seat = "ABC".charAt((int) random.below(3)) + "" + (1 + random.below(12));
              String token = List.of(ADA, BOB).get((int) random.below(2));
              return switch ((int) random.below(5)) {
                case 0 -> new MarkSent(random.below(36));
                case 1, 2 -> new Buy(seat, token);
                default -> new Hold(seat, token);
              };
            })
        .invariant(
            state -> {
              long sold = state.ticketsSold().getOrDefault(0L);
              assertThat(
                      state
                          .reservations()
                          .values()
                          .map(Reservation::ticket)
                          .filter(ticket -> ticket > 0))
                  .doesNotHaveDuplicates()
                  .hasSize((int) sold);
              mostSold.accumulateAndGet(sold, Math::max);
            })
        .run();
    assertThat(mostSold).hasValueGreaterThan(10);
  }
}
