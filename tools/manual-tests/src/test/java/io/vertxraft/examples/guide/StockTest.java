package io.vertxraft.examples.guide;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertxraft.CommandRefusedException;
import org.junit.jupiter.api.Test;

/** What the guide shows of commands that are refused. */
class StockTest {
  private final Stock stock = new Stock(100);

  @Test
  void anOrderThatIsRefusedChangesNothing() {
    assertThatThrownBy(() -> stock.apply(0, 1)).isInstanceOf(CommandRefusedException.class);
    assertThatThrownBy(() -> stock.apply(101, 2)).hasMessage("100 are left");
    assertThat(stock.apply(99, 3)).isEqualTo(1);
  }
}
