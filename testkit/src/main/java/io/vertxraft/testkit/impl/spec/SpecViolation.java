package io.vertxraft.testkit.impl.spec;

import static io.vertxraft.impl.text.Text.format;

/**
 * A trace violates a rule of the protocol. The message gives the line, the rule and the preceding
 * events.
 */
public final class SpecViolation extends AssertionError {
  private static final long serialVersionUID = 1L;

  private final long line;
  private final String node;
  private final SpecAction action;
  private final SpecRule rule;

  SpecViolation(
      long line, String node, SpecAction action, SpecRule rule, String detail, String context) {
    super(
        format(
            "line %d, %s, %s: %s%n  broken: %s (%s): %s%n%s",
            line,
            node,
            action.title(),
            detail,
            rule.name(),
            rule.section(),
            rule.sentence(),
            context));
    this.line = line;
    this.node = node;
    this.action = action;
    this.rule = rule;
  }

  /** Returns the number of the line that breaks the rule, from 1. */
  public long line() {
    return line;
  }

  /** Returns the member that breaks it. */
  public String node() {
    return node;
  }

  /** Returns the action being checked. */
  public SpecAction action() {
    return action;
  }

  /** Returns the rule. */
  public SpecRule rule() {
    return rule;
  }
}
