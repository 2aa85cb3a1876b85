package io.vertxraft.impl.state;

import java.util.List;

/** A state machine that leaves some interfaces of this package to objects of their own. */
public interface ComposedState {
  /** Returns those objects. */
  List<Object> parts();
}
