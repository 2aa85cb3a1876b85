package io.vertxraft.app.scenarios.releases;

import static io.vertxraft.impl.text.Text.format;
import static java.util.Objects.requireNonNull;

import java.util.Arrays;
import java.util.List;
import java.util.Random;

/**
 * One release of a service with users. Its dimensions are the changes in the manual's table.
 *
 * @param readsCredit which of two balances it reads, if the row has both
 * @param retires whether it retires the balance and the map that it has but does not read
 * @param discards whether it discards each balance and map that it lacks
 */
record Design(
    Row row,
    boolean readsCredit,
    Ids ids,
    boolean retires,
    boolean discards,
    boolean hasEmailIndex,
    TeamIndex teamIndex,
    Reminder reminder,
    Flaw flaw) {
  enum Tier {
    BASIC
  }

  enum MoreTiers {
    BASIC,
    GOLD
  }

  record Points(String email, int team, String nick, Tier tier, Long points) {}

  record Narrow(String email, int team, String nick, Tier tier, Integer points) {}

  record Retyped(String email, int team, String nick, Tier tier, String points) {}

  record Tiered(String email, int team, String nick, MoreTiers tier, Long points) {}

  record Both(String email, int team, String nick, Tier tier, Long points, Long credit) {}

  record NeedsPoints(String email, int team, String nick, Tier tier, Long points, Long credit) {
    NeedsPoints {
      requireNonNull(points, "points");
    }
  }

  record NeedsCredit(String email, int team, String nick, Tier tier, Long points, Long credit) {
    NeedsCredit {
      requireNonNull(credit, "credit");
    }
  }

  record Credit(String email, int team, String nick, Tier tier, Long credit) {}

  enum Row {
    POINTS(Points.class),
    NARROW(Narrow.class),
    RETYPED(Retyped.class),
    TIERED(Tiered.class),
    BOTH(Both.class),
    NEEDS_POINTS(NeedsPoints.class),
    NEEDS_CREDIT(NeedsCredit.class),
    CREDIT(Credit.class);

    final Class<?> type;

    Row(Class<?> type) {
      this.type = type;
    }

    boolean has(String component) {
      return Arrays.stream(type.getRecordComponents()).anyMatch(c -> c.getName().equals(component));
    }
  }

  /** The map from addresses to ids, which the handlers maintain. */
  enum Ids {
    NONE,
    DECLARED,
    WRITTEN,
    READ;

    boolean isWritten() {
      return this == WRITTEN || this == READ;
    }
  }

  enum TeamIndex {
    NONE(null),
    TEAM("\"team\""),
    TEAM_AND_EMAIL("{\"team\", \"email\"}"),
    /** Omits the users without a nickname. */
    TEAM_AND_NICK("{\"team\", \"nick\"}");

    final String by;

    TeamIndex(String by) {
      this.by = by;
    }
  }

  /** A write that runs as a timer. */
  enum Reminder {
    NONE,
    HANDLED,
    SCHEDULED,
    /** Only callers and its own handler send it. */
    REPEATED
  }

  /** A mistake that a release does not notice while it runs alone. */
  enum Flaw {
    NONE,
    /** One query still compares the other balance with a limit that no recorded value reaches. */
    COMPARES_OTHER_BALANCE,
    /** One of the writes leaves the other balance as it was. */
    NEGLECTS_OTHER_BALANCE,
    /** One of the writes leaves the map of ids as it was, if the release does not read it. */
    NEGLECTS_IDS
  }

  static final Design FIRST =
      new Design(
          Row.POINTS,
          false,
          Ids.NONE,
          false,
          false,
          false,
          TeamIndex.NONE,
          Reminder.NONE,
          Flaw.NONE);

  static Design random(Random random) {
    return new Design(
        random.nextInt(3) == 0 ? Row.BOTH : any(random, Row.values()),
        random.nextBoolean(),
        any(random, Ids.values()),
        random.nextInt(3) > 0,
        random.nextInt(3) == 0,
        random.nextBoolean(),
        any(random, Arrays.copyOf(TeamIndex.values(), 3)),
        any(random, Reminder.values()),
        any(random, Flaw.values()));
  }

  /** Returns a release with one or two changes. */
  Design successor(Random random) {
    Design next = changed(random);
    next = random.nextBoolean() ? next : next.changed(random);
    if (teamIndex == TeamIndex.NONE && next.teamIndex == TeamIndex.TEAM_AND_NICK) {
      // Reading a new index that omits rows would change the logic of the query.
      next = next.with(TeamIndex.TEAM);
    }
    if (!row.has("credit") || !row.has("points")) {
      // No record can tell a new component that only changes unrecorded replies from new logic.
      next = next.flaw == Flaw.COMPARES_OTHER_BALANCE ? next.with(Flaw.NONE) : next;
    }
    // A new write is used once all members have it.
    boolean isNew = reminder == Reminder.NONE && next.reminder == Reminder.SCHEDULED;
    return next.with(isNew ? Reminder.HANDLED : next.reminder);
  }

  /** Returns a successor that maintains what it has, and reads nothing that it has just added. */
  Design carefulSuccessor(Random random) {
    Design next = successor(random).with(Flaw.NONE);
    boolean hasBoth = row.has("points") && row.has("credit");
    return next.with(next.row, hasBoth ? next.readsCredit : row.has("credit"))
        .with(!ids.isWritten() && next.ids == Ids.READ ? Ids.WRITTEN : next.ids);
  }

  private Design changed(Random random) {
    Design next =
        switch (random.nextInt(10)) {
          case 0 -> with(any(random, Row.values()), random.nextBoolean());
          case 1 -> with(any(random, new Row[] {Row.POINTS, Row.CREDIT}), readsCredit);
          case 2 -> with(row, !readsCredit);
          case 3, 4 -> with(any(random, Ids.values()));
          case 5 -> withEmailIndex(!hasEmailIndex);
          case 6 -> with(any(random, TeamIndex.values()));
          case 7, 8 -> with(any(random, Flaw.values()));
          default -> with(any(random, Reminder.values()));
        };
    return next.discarding(random.nextInt(4) > 0);
  }

  private static <T> T any(Random random, T[] values) {
    return values[random.nextInt(values.length)];
  }

  Design with(Row other, boolean credit) {
    return new Design(
        other, credit, ids, retires, discards, hasEmailIndex, teamIndex, reminder, flaw);
  }

  Design with(Ids other) {
    return new Design(
        row, readsCredit, other, retires, discards, hasEmailIndex, teamIndex, reminder, flaw);
  }

  Design with(TeamIndex other) {
    return new Design(
        row, readsCredit, ids, retires, discards, hasEmailIndex, other, reminder, flaw);
  }

  Design with(Reminder other) {
    return new Design(
        row, readsCredit, ids, retires, discards, hasEmailIndex, teamIndex, other, flaw);
  }

  Design with(Flaw other) {
    return new Design(
        row, readsCredit, ids, retires, discards, hasEmailIndex, teamIndex, reminder, other);
  }

  Design retiring() {
    return new Design(
        row, readsCredit, ids, true, discards, hasEmailIndex, teamIndex, reminder, flaw);
  }

  Design discarding(boolean other) {
    return new Design(
        row, readsCredit, ids, retires, other, hasEmailIndex, teamIndex, reminder, flaw);
  }

  Design withEmailIndex(boolean other) {
    return new Design(row, readsCredit, ids, retires, discards, other, teamIndex, reminder, flaw);
  }

  /** Returns the name of the component from which the handlers read the balance. */
  String balance() {
    return row.has("credit") && (readsCredit || !row.has("points")) ? "credit" : "points";
  }

  /** Returns the second balance if the release has this flaw and both; otherwise null. */
  String otherBalance(Flaw required) {
    boolean applies = flaw == required && row.has("points") && row.has("credit");
    return !applies ? null : readsCredit ? "points" : "credit";
  }

  /** Returns the components of the state as Java source. */
  String stateComponents() {
    String types = "<Long, " + row.type.getCanonicalName() + "> ";
    String index = ", @Index(of = \"users\", by = %s) StateIndex" + types + "%s";
    return String.join(
        "",
        List.of(
            "StateMap" + types + "users",
            ids == Ids.NONE ? "" : ", StateMap<String, Long> ids",
            hasEmailIndex ? format(index, "\"email\", unique = true", "byEmail") : "",
            teamIndex == TeamIndex.NONE ? "" : format(index, teamIndex.by, "byTeam")));
  }
}
