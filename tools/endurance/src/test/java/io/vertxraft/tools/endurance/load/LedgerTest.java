package io.vertxraft.tools.endurance.load;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LedgerTest {
  private static final int KEY = 3;

  private final Ledger ledger = new Ledger(10);

  private void acknowledge(long index) {
    ledger.acknowledged(KEY, ledger.attempt(KEY), index);
  }

  private String read(int version, long index) {
    return ledger.read(KEY, ledger.promised(KEY), new Reading(version, index));
  }

  @Test
  void an_acknowledged_write_is_there() {
    acknowledge(7);

    assertThat(read(1, 7)).isNull();
    assertThat(ledger.expectedIndex(KEY)).isEqualTo(7);
  }

  @Test
  void a_lost_write_is_reported() {
    acknowledge(7);

    assertThat(read(Reading.ABSENT, 0)).isEqualTo("key 3 is missing: version 1 was acknowledged");
  }

  @Test
  void a_stale_value_is_reported() {
    acknowledge(7);
    acknowledge(8);

    assertThat(read(1, 7)).isEqualTo("key 3 holds version 1, after version 2 was acknowledged");
  }

  @Test
  void a_write_that_is_acknowledged_during_a_read_may_be_seen_or_not() {
    acknowledge(7);
    int promised = ledger.promised(KEY);
    acknowledge(8);

    assertThat(ledger.read(KEY, promised, new Reading(1, 7))).isNull();
    assertThat(ledger.read(KEY, promised, new Reading(2, 8))).isNull();
    assertThat(ledger.promised(KEY)).isEqualTo(2);
  }

  @Test
  void a_write_of_unknown_outcome_has_taken_place_or_has_not() {
    acknowledge(7);
    ledger.attempt(KEY);
    ledger.uncertain(KEY);

    assertThat(read(1, 7)).isNull();
    assertThat(ledger.isUncertain(KEY)).isFalse();
    assertThat(read(2, 9)).isNull();
    assertThat(ledger.expectedIndex(KEY)).isEqualTo(9);
  }

  @Test
  void a_write_that_a_read_has_seen_may_not_vanish() {
    acknowledge(7);
    ledger.attempt(KEY);
    read(2, 9);

    assertThat(read(1, 7)).isEqualTo("key 3 holds version 1, after version 2 was acknowledged");
  }

  @Test
  void a_refused_write_that_takes_place_is_reported() {
    acknowledge(7);
    ledger.refused(KEY, ledger.attempt(KEY));

    assertThat(read(1, 7)).isNull();
    assertThat(read(2, 9)).isEqualTo("key 3 holds version 2, which was rejected");
  }

  @Test
  void values_that_were_never_written_are_reported() {
    acknowledge(7);

    assertThat(read(Reading.DAMAGED, 7)).isEqualTo("key 3 holds a value that was never written");
    assertThat(read(2, 7)).isEqualTo("key 3 holds version 2, and only 1 were written");
  }

  @Test
  void a_copy_holds_the_writes_that_were_acknowledged_when_it_was_made() {
    acknowledge(7);
    int[] promises = ledger.promises();
    acknowledge(8);

    assertThat(ledger.judge(KEY, promises[KEY], new Reading(1, 7))).isNull();
    assertThat(ledger.judge(KEY, promises[KEY], new Reading(Reading.ABSENT, 0))).isNotNull();
    assertThat(ledger.promised(KEY)).isEqualTo(2);
  }
}
