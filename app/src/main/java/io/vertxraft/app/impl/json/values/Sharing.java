package io.vertxraft.app.impl.json.values;

import io.vertxraft.app.impl.json.values.Shapes.Form;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;

/**
 * The objects that a {@link Fingerprint} has reached more than once. The JSON repeats them, except
 * for <em>linked</em> objects, which it defines once and refers to elsewhere: those of cycles, and
 * large ones whose repetition would dwarf the state.
 */
public final class Sharing {
  /** Begins the type of a linked object with properties; its name in a sealed type follows. */
  public static final String OBJECT = "@";

  /** What an occurrence of an object is. The ordinals are part of snapshots. */
  public enum Role {
    COPY,
    /** {@code {"@ref":7}}, or {@code ["@ref",7]} in place of an array. */
    REFERENCE,
    /** The only full occurrence. An object with properties begins with {@code "@id":7}. */
    DEFINITION,
    /** The definition of an object that belongs to {@link Cycles}. */
    CYCLIC
  }

  /** An object with an id. */
  public static final class Shared {
    public final int id;
    long reaches;

    /** Null unless the object is mutable or holds one that is, so that a copy would differ. */
    public String loss;

    /** The role of its next occurrence within {@link #home}. */
    public Role role = Role.COPY;

    /** The id of the cyclic object that holds its definition; 0 for none. */
    public int home;

    /** For a linked object with properties, the type of its mark. */
    public String type;

    private Shared(int id, long reaches) {
      this.id = id;
      this.reaches = reaches;
    }
  }

  private IdentityHashMap<Object, Shared> byObject = new IdentityHashMap<>(2);
  private final Map<Integer, Shared> byId = new HashMap<>();
  private int lastId;
  private boolean hasLinks;

  /** The number of further places of objects through which a handler can change something. */
  public long writableRepeats;

  /** Whether a value or a container would change in a load without marks. */
  public boolean needsMarks;

  /** The classes of the objects; any other is one that a serializer has created. */
  public Set<Class<?>> classes = Set.of();

  /** Returns null for an object without an id. */
  public Shared of(Object object) {
    return byObject.isEmpty() ? null : byObject.get(object);
  }

  /** Gives an id to an object that has been reached once. */
  Shared add(Object object) {
    return add(object, ++lastId, 1);
  }

  public Shared add(Object object, int id, long reaches) {
    Shared shared = byObject.computeIfAbsent(object, first -> new Shared(id, reaches));
    byId.put(id, shared);
    return shared;
  }

  /** Links an object, and returns its id. */
  int link(Object object, Shapes.Shape shape, Role role, int home) {
    Shared shared = byObject.computeIfAbsent(object, first -> new Shared(++lastId, 1));
    shared.role = role;
    shared.home = home;
    shared.type = shape.form() == Form.FIELDS ? OBJECT.concat(shape.sealedName()) : null;
    hasLinks = true;
    return shared.id;
  }

  public boolean hasLinks() {
    return hasLinks;
  }

  /** Prepares another walk of a loaded state. */
  void resetCounts() {
    byId.values().forEach(each -> each.reaches = 0);
  }

  /** Drops the references to the live state. */
  void release() {
    byObject = null;
  }

  /** Describes a mutable object of which a load has made two; null if there is none. */
  String lostIn(Sharing loaded) {
    for (Shared each : byId.values()) {
      Shared other = loaded.byId.get(each.id);
      if (each.loss != null && (other == null || other.reaches != each.reaches)) {
        return each.loss;
      }
    }
    return null;
  }
}
