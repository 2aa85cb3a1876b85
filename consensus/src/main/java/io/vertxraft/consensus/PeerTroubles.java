package io.vertxraft.consensus;

/** Describes problems with peers that are detected outside the algorithm, for operators. */
public interface PeerTroubles {
  /** Reports no problems. */
  PeerTroubles NONE =
      new PeerTroubles() {
        @Override
        public String silence(String nodeId) {
          return null;
        }

        @Override
        public String obstacle(String nodeId) {
          return null;
        }
      };

  /** Describes why a node is unreachable; null if it is reachable or no cause is known. */
  String silence(String nodeId);

  /** Describes why a node cannot be a member, with a remedy; null if it can. */
  String obstacle(String nodeId);

  /**
   * Describes the failure of a node that reports that it does not serve; null while the description
   * is being fetched.
   */
  default String failure(String nodeId) {
    return "its state machine has failed or diverged";
  }
}
