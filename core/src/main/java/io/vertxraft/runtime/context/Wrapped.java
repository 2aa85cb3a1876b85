package io.vertxraft.runtime.context;

import io.vertxraft.DelegatingStateMachine;
import io.vertxraft.StateMachine;
import io.vertxraft.impl.state.LibraryWrapper;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/** Finds an internal interface of a state machine inside any {@link DelegatingStateMachine}s. */
public final class Wrapped {
  /** The field is read directly, because an accessor would become a part of the public API. */
  private static final VarHandle DELEGATE = delegate();

  private Wrapped() {}

  private static VarHandle delegate() {
    try {
      return MethodHandles.privateLookupIn(DelegatingStateMachine.class, MethodHandles.lookup())
          .findVarHandle(DelegatingStateMachine.class, "delegate", StateMachine.class);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("DelegatingStateMachine has no field 'delegate'", e);
    }
  }

  /** Returns the outermost layer that has a type, or null. */
  public static <T> T find(Object stateMachine, Class<T> type) {
    Object layer = stateMachine;
    while (!type.isInstance(layer) && layer instanceof DelegatingStateMachine wrapper) {
      layer = (StateMachine) DELEGATE.get(wrapper);
    }
    return type.isInstance(layer) ? type.cast(layer) : null;
  }

  /** Returns the outermost layer that is not a {@link LibraryWrapper}. */
  public static Object behindLibrary(StateMachine stateMachine) {
    Object layer = stateMachine;
    while (layer instanceof LibraryWrapper && layer instanceof DelegatingStateMachine wrapper) {
      layer = (StateMachine) DELEGATE.get(wrapper);
    }
    return layer;
  }
}
