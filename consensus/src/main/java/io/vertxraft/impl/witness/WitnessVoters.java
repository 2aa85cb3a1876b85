package io.vertxraft.impl.witness;

import static io.vertxraft.impl.text.Text.format;

import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Decides whether voters with witnesses among them can form a configuration. */
public final class WitnessVoters {
  private WitnessVoters() {}

  /**
   * Returns why they cannot, or null if they can.
   *
   * @param mayLead whether the priority of a data voter lets it lead
   */
  public static <V> String objection(
      List<V> voters, Function<V, String> id, Predicate<V> isWitness, Predicate<V> mayLead) {
    List<V> data = voters.stream().filter(isWitness.negate()).toList();
    if (data.size() == voters.size()) {
      return null;
    }
    int needed = voters.size() / 2 + 1;
    if (data.size() < needed) {
      return format(
          "the voters %s would include %d with data, but %d are needed beside a witness: add a data member, replace a lost one in one step, or leave out a witness",
          voters.stream().map(id).collect(Collectors.joining(", ")), data.size(), needed);
    }
    return data.stream().filter(mayLead).count() < 2
        ? format(
            "a group with a witness needs two data members that can lead: give two of %s a priority above 0",
            data.stream().map(id).collect(Collectors.joining(", ")))
        : null;
  }
}
