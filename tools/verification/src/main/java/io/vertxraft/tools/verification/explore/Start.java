package io.vertxraft.tools.verification.explore;

/** The state in which an {@link ExchangeSearch} starts. */
enum Start {
  /** No node has ever run. */
  EMPTY("empty disks"),
  /** Every node has imported the same backup, and all but the last have found each other. */
  IMPORTED("imported backup"),
  /** The group has bootstrapped without a fault, and is idle. */
  IDLE("established"),
  /** Two leaders of successive terms each hold a second entry that no other member has. */
  DIVERGENT("divergent logs");

  private final String text;

  Start(String text) {
    this.text = text;
  }

  String text() {
    return text;
  }
}
