package io.vertxraft.app.impl.evolution;

import io.vertxraft.app.impl.types.Container;
import io.vertxraft.app.impl.types.Json;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * Stores other values in one part of the state than the handlers do. If the calls then have other
 * results, they depend on that part. Immutable.
 */
public final class Substitution {
  private final StatePart part;

  /** Maps the value in the replaced row and the handler's value to the one that is stored. */
  private final BinaryOperator<Json> stored;

  private Substitution(StatePart part, BinaryOperator<Json> stored) {
    this.part = part;
    this.stored = stored;
  }

  /** Returns the substitution that stores no value in a part. */
  public static Substitution unset(StatePart part) {
    return new Substitution(part, (replaced, own) -> Json.NONE);
  }

  /** Returns what a release that lacks a part does to it: it sets none, and updates none. */
  public static List<Substitution> ofAbsence(StatePart part) {
    return List.of(
        unset(part),
        new Substitution(part, (replaced, own) -> replaced.equals(Json.NONE) ? own : replaced));
  }

  /**
   * Returns the values that can reveal a use of a part. A status that is ACTIVE in all recorded
   * rows may act like an unset one, for example, so each constant is tried.
   */
  public static List<Substitution> ofSamples(StatePart part) {
    Stream<Substitution> samples =
        Samples.of(part.type())
            .map(sample -> new Substitution(part, (replaced, own) -> sample.apply(own)));
    // Zero comes last, because a loop with that step would never end.
    return Stream.concat(samples, ofAbsence(part).stream()).toList();
  }

  StatePart part() {
    return part;
  }

  /** Returns whether a call would have stored another row, or failed, with this substitution. */
  public boolean affects(StateProbe.Access call) {
    try {
      return call.changes.stream()
          .filter(change -> part.occursIn(change.container()) && !change.row().equals(Json.NONE))
          .anyMatch(put -> !apply(put.container(), put.replaced(), put.row()).equals(put.row()));
    } catch (RuntimeException | AssertionError wouldFailTheCall) {
      return true;
    }
  }

  /** Returns the row to store, which is the handler's if a constructor rejects the other value. */
  Json apply(Container container, Json replaced, Json row) {
    Json before = part.valuesIn(container, replaced).stream().findFirst().orElse(Json.NONE);
    Json other = part.replace(container, row, own -> stored.apply(before, own));
    return other.equals(row) || container.valueType().decodes(other) ? other : row;
  }
}
