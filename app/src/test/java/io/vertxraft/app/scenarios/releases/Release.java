package io.vertxraft.app.scenarios.releases;

import io.vertxraft.app.RaftModel;

/** The releases of the order service, oldest first. */
enum Release implements ServiceRelease {
  MANAGED,
  TRANSACTIONAL,
  CORRECTED_EXCEPTION,
  CLOCK_AND_RANDOM_IDS,
  ADDED_INDEX,
  RENAMED_COMPONENT,
  READS_NEW_COMPONENT,
  REMOVED_WRITE;

  @Override
  public RaftModel<?> model() {
    return switch (this) {
      case MANAGED -> Release0.managed();
      case TRANSACTIONAL -> Release0.transactional();
      case CORRECTED_EXCEPTION -> Release1.model();
      case CLOCK_AND_RANDOM_IDS -> Release2.model();
      case ADDED_INDEX -> Release3.model();
      case RENAMED_COMPONENT -> Release4.model();
      case READS_NEW_COMPONENT -> Release5.model();
      case REMOVED_WRITE -> Release6.model();
    };
  }

  boolean hasBackfill() {
    return this == ADDED_INDEX || this == RENAMED_COMPONENT;
  }
}
