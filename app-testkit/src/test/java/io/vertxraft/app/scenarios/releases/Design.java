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
 * @param discards whether it discards each balance and map that it lacks
 */
record Design(
    Row row,
    boolean readsCredit,
    Ids ids,
    boolean discards,
    boolean hasEmailIndex,
    TeamIndex teamIndex,
    Reminder reminder) {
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
    SCHEDULED
  }

  static final Design FIRST =
      new Design(Row.POINTS, false, Ids.NONE, false, false, TeamIndex.NONE, Reminder.NONE);

  static Design random(Random random) {
    return new Design(
        random.nextInt(3) == 0 ? Row.BOTH : any(random, Row.values()),
        random.nextBoolean(),
        any(random, Ids.values()),
        random.nextInt(3) == 0,
        random.nextBoolean(),
        any(random, Arrays.copyOf(TeamIndex.values(), 3)),
        any(random, Reminder.values()));
  }

  /** Returns a release with one or two changes, which uses nothing that it has just added. */
  Design successor(Random random) {
    Design next = changed(random);
    next = random.nextBoolean() ? next : next.changed(random);
    if (teamIndex == TeamIndex.NONE && next.teamIndex == TeamIndex.TEAM_AND_NICK) {
      // Reading a new index that omits rows would change the logic of the query.
      next = next.with(TeamIndex.TEAM);
    }
    boolean hasBoth = row.has("points") && row.has("credit");
    return next.with(next.row, hasBoth ? next.readsCredit : row.has("credit"))
        .with(!ids.isWritten() && next.ids == Ids.READ ? Ids.WRITTEN : next.ids)
        .with(
            reminder == Reminder.NONE && next.reminder == Reminder.SCHEDULED
                ? Reminder.HANDLED
                : next.reminder);
  }

  private Design changed(Random random) {
    Design next =
        switch (random.nextInt(8)) {
          case 0 -> with(any(random, Row.values()), random.nextBoolean());
          case 1 -> with(any(random, new Row[] {Row.POINTS, Row.CREDIT}), readsCredit);
          case 2 -> with(row, !readsCredit);
          case 3, 4 -> with(any(random, Ids.values()));
          case 5 -> withEmailIndex(!hasEmailIndex);
          case 6 -> with(any(random, TeamIndex.values()));
          default -> with(any(random, Reminder.values()));
        };
    return next.discarding(random.nextInt(4) > 0);
  }

  private static <T> T any(Random random, T[] values) {
    return values[random.nextInt(values.length)];
  }

  Design with(Row other, boolean credit) {
    return new Design(other, credit, ids, discards, hasEmailIndex, teamIndex, reminder);
  }

  Design with(Ids other) {
    return new Design(row, readsCredit, other, discards, hasEmailIndex, teamIndex, reminder);
  }

  Design with(TeamIndex other) {
    return new Design(row, readsCredit, ids, discards, hasEmailIndex, other, reminder);
  }

  Design with(Reminder other) {
    return new Design(row, readsCredit, ids, discards, hasEmailIndex, teamIndex, other);
  }

  Design discarding(boolean other) {
    return new Design(row, readsCredit, ids, other, hasEmailIndex, teamIndex, reminder);
  }

  Design withEmailIndex(boolean other) {
    return new Design(row, readsCredit, ids, discards, other, teamIndex, reminder);
  }

  /** Returns the name of the component from which the handlers read the balance. */
  String balance() {
    return row.has("credit") && (readsCredit || !row.has("points")) ? "credit" : "points";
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
