package io.vertxraft.testkit.impl.sim;

import io.vertxraft.testkit.impl.sim.SimCommand.Operation;
import java.util.List;

/** The data type of a key of {@link SimStateMachine}, determined by the key's number. */
public enum KeyModel {
  /** One number, 0 at first. */
  REGISTER(Operation.PUT, Operation.GET, Operation.CAS),
  /** A list that grows at its end. */
  LIST(Operation.APPEND, Operation.GET),
  /** A sum, 0 at first. */
  COUNTER(Operation.ADD, Operation.GET);

  private static final KeyModel[] MODELS = values();

  private final List<Operation> operations;

  KeyModel(Operation... operations) {
    this.operations = List.of(operations);
  }

  /** Returns the data type of a key. */
  public static KeyModel of(int key) {
    return MODELS[key % MODELS.length];
  }

  /** Returns the operations that this type supports. */
  public List<Operation> operations() {
    return operations;
  }
}
