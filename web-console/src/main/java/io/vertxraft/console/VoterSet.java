package io.vertxraft.console;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.quorum.Tally;
import java.util.Collection;
import java.util.List;

/**
 * A set of voters of which a quorum needs a majority. A group has one such set, or two during joint
 * consensus.
 *
 * @param name {@code current} or {@code next}
 * @param voters the node ids
 */
public record VoterSet(String name, List<String> voters) {
  /** Copies the list. */
  public VoterSet {
    voters = List.copyOf(voters);
  }

  /** Returns the size of a majority. */
  public int majority() {
    return Tally.majorityOf(voters.size());
  }

  /** Returns the voters that are in {@code up}, in this set's order. */
  public List<String> among(Collection<String> up) {
    return voters.stream().filter(up::contains).toList();
  }

  /** Returns how many voters in {@code up} may still fail; negative if they are not a majority. */
  public int spare(Collection<String> up) {
    return among(up).size() - majority();
  }

  /** Returns the JSON form. */
  public JsonObject toJson() {
    return new JsonObject()
        .put("name", name)
        .put("voters", new JsonArray(voters))
        .put("majority", majority())
        .put("faultTolerance", spare(voters));
  }
}
