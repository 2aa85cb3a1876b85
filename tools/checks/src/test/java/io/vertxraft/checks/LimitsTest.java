package io.vertxraft.checks;

import static io.vertxraft.impl.text.Text.format;
import static org.assertj.core.api.Assertions.assertThat;

import io.vertxraft.RaftHostOptions;
import io.vertxraft.RaftOptions;
import io.vertxraft.SessionOptions;
import io.vertxraft.SessionTableOptions;
import io.vertxraft.coordination.impl.codec.Limits;
import io.vertxraft.coordination.impl.codec.Protocol;
import io.vertxraft.impl.options.OptionTable;
import io.vertxraft.leveldb.LevelDbOptions;
import java.lang.reflect.Field;
import org.junit.jupiter.api.Test;

/** The manual's tables of limits have the values of the code. */
class LimitsTest {
  @Test
  void the_size_of_a_group_is_current() throws ReflectiveOperationException {
    int voters = membershipLimit("VOTERS_MAX");
    int members = membershipLimit("MEMBERS_MAX");

    assertThat(page("guarantees.md")).contains(format(" %d voters, %d members", voters, members));
    assertThat(page("membership.md"))
        .contains(format(" %d voters and %d members", voters, members));
  }

  @Test
  void the_configurable_limits_are_current() {
    assertThat(page("guarantees.md"))
        .contains(
            format("Command | %d MiB", RaftOptions.DEFAULT_COMMAND_BYTES_MAX >> 20),
            format(
                "| %d per session or `RaftApp` by default, at most %,d |",
                SessionOptions.DEFAULT_IN_FLIGHT_MAX,
                OptionTable.of(SessionOptions.class).describe("inFlightMax").max()),
            format(
                "group | %,d by default, at most %,d |",
                SessionTableOptions.DEFAULT_COUNT_MAX,
                OptionTable.of(SessionTableOptions.class).describe("countMax").max()),
            format("below %d MiB", LevelDbOptions.DEFAULT_FREE_SPACE_BYTES_MIN >> 20));
    assertThat(page("hosts.md"))
        .contains(format("`groupsMax` groups, %,d by default", RaftHostOptions.DEFAULT_GROUPS_MAX));
  }

  @Test
  void the_limits_of_coordination_are_current() {
    long stateMiB = Limits.DEFAULT.stateBytesMax() >> 20;
    int valueMiB = Protocol.VALUE_BYTES_MAX >> 20;

    assertThat(page("coordination-setup.md"))
        .contains(
            format(
                "exceeds %d KiB, a key %d KiB, or a value %d MiB",
                Protocol.NAME_BYTES_MAX >> 10, Protocol.KEY_BYTES_MAX >> 10, valueMiB),
            format("`stateBytesMax`, %d MiB", stateMiB),
            format("`waitersMax` requests, %,d by default", Limits.DEFAULT.waitersMax()));
  }

  private static int membershipLimit(String name) throws ReflectiveOperationException {
    Field limit = Class.forName("io.vertxraft.consensus.MembershipPlan").getDeclaredField(name);
    limit.setAccessible(true);
    return limit.getInt(null);
  }

  private static String page(String name) {
    return String.join(
        " ", SourceTree.linesOf(SourceTree.ofRepository().root().resolve("docs/guide/" + name)));
  }
}
