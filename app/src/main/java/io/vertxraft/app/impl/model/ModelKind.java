package io.vertxraft.app.impl.model;

/** The factory method of {@code RaftModel} that has created a model. */
enum ModelKind {
  /** {@code of}: the application saves its state. */
  CUSTOM,

  /** {@code managed}: the state consists of rows, and every member runs the handlers. */
  MANAGED,

  /** {@code transactional}: the state consists of rows, and the leader runs the handlers. */
  TRANSACTIONAL
}
