package io.vertxraft.runtime.context;

import io.vertxraft.DelegatingStateMachine;
import io.vertxraft.StateMachine;
import io.vertxraft.impl.state.ComposedState;
import io.vertxraft.impl.state.LibraryWrapper;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds an internal interface of a state machine inside any {@link DelegatingStateMachine}s. */
final class Wrapped {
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

  /** Returns the outermost layer, or part of a layer, that has a type. */
  static <T> Optional<T> find(StateMachine layer, Class<T> type) {
    List<Object> parts = layer instanceof ComposedState composed ? composed.parts() : List.of();
    return Stream.concat(Stream.of(layer), parts.stream())
        .filter(type::isInstance)
        .map(type::cast)
        .findFirst()
        .or(
            () ->
                layer instanceof DelegatingStateMachine wrapper
                    ? find((StateMachine) DELEGATE.get(wrapper), type)
                    : Optional.empty());
  }

  /** Returns the outermost layer that is not a {@link LibraryWrapper}. */
  static Object behindLibrary(StateMachine stateMachine) {
    Object layer = stateMachine;
    while (layer instanceof LibraryWrapper && layer instanceof DelegatingStateMachine wrapper) {
      layer = (StateMachine) DELEGATE.get(wrapper);
    }
    return layer;
  }
}
