package io.vertxraft.consensus;

import java.util.Map;
import java.util.TreeMap;

/** The votes or pre-votes of one campaign, each with the directory that cast it. */
final class Ballots {
  private final MemberState state;

  /** By node id and incarnation; true is a granted vote. */
  private final Map<String, Map<Long, Boolean>> cast = new TreeMap<>();

  Ballots(MemberState state) {
    this.state = state;
  }

  /** Adds a ballot and returns the state of the campaign. */
  Quorum.Tally add(String voter, long incarnation, boolean granted) {
    if (!state.voters().counts(voter, incarnation)) {
      state.reached(Mark.OTHER_DIRECTORY_IGNORED);
    }
    // A refusal may answer an older request and arrive late; a vote of this term stays granted.
    cast.computeIfAbsent(voter, id -> new TreeMap<>())
        .merge(incarnation, granted, Boolean::logicalOr);
    return tally();
  }

  /** Recounts all ballots, because a snapshot may change the configuration during a campaign. */
  private Quorum.Tally tally() {
    Map<String, Boolean> votes = new TreeMap<>();
    cast.forEach(
        (id, directories) ->
            directories.forEach(
                (incarnation, granted) -> {
                  if (state.voters().counts(id, incarnation)) {
                    votes.merge(id, granted, Boolean::logicalOr);
                  }
                }));
    return Quorum.tally(state.configuration(), votes);
  }
}
