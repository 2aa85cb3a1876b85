package io.vertxraft.peer.impl;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BudgetTest {
  private static final int MB = 1_000_000;

  private final List<Holder> holders = new ArrayList<>();
  private final List<String> closed = new ArrayList<>();
  private final Overload overload = new Overload((level, line) -> {});
  private final Budget budget =
      new Budget(overload, "Replies", "bytes", "wait", () -> 3 * MB, holders::stream);

  private final class Holder extends Caller {
    private final int bytesPerSecond;

    Holder(String host, int bytes, int bytesPerSecond) {
      super(host, null);
      this.bytesPerSecond = bytesPerSecond;
      hold(budget, bytes);
    }

    @Override
    public Phase phase() {
      return Phase.TRANSFER;
    }

    @Override
    public void tick() {
      moved(bytesPerSecond);
      super.tick();
    }

    @Override
    public void abort(String reason) {
      hold(budget, 0);
      holders.remove(this);
      closed.add(host() + ": " + reason);
    }
  }

  private void pass(int seconds) {
    for (int i = 0; i < seconds; i++) {
      holders.forEach(Caller::tick);
      budget.tick(holder -> true);
    }
  }

  @Test
  void onlyAHolderBelowTheMinimumRateIsClosedAndOnlyWhenOthersAreRejected() {
    holders.add(new Holder("steady", MB, Caller.BYTES_PER_SECOND_MIN));
    holders.add(new Holder("trickling", MB, Caller.BYTES_PER_SECOND_MIN / 2));
    assertThat(budget.admits(MB)).isTrue();
    pass(99);
    assertThat(closed).isEmpty();

    assertThat(budget.admits(MB + 1)).isFalse();
    assertThat(overload.warnings()).singleElement().asString().contains("2000000 of 3000000 bytes");
    pass(99);

    assertThat(closed).singleElement().asString().contains("trickling", "50 s behind");
    assertThat(overload.warnings()).isEmpty();
  }

  @Test
  void theCeilingClosesAStalledTransferThenTheNewestAndNoSmallOne() {
    holders.add(new Holder("advanced", 2 * MB, 300_000));
    holders.add(new Holder("small", Budget.SMALL_BYTES, 0));
    holders.add(new Holder("stalled", MB, 0));
    pass(1);
    holders.add(new Holder("new", MB, 300_000));

    budget.trim(MB);

    assertThat(closed).map(line -> line.replaceAll(":.*", "")).containsExactly("stalled", "new");
  }
}
