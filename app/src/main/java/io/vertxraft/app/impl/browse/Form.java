package io.vertxraft.app.impl.browse;

import static io.vertxraft.impl.text.Text.format;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.vertxraft.app.impl.types.Json;
import io.vertxraft.app.impl.types.ValueType;
import io.vertxraft.impl.rows.RowJson;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The JSON that an operator may type for a row's value or for a call. Decoders must accept whatever
 * any release has stored, so they read a missing number as 0, and {@code "B+"} as the character B.
 * A form refuses such input before it reaches them. Immutable and thread-safe.
 */
public final class Form {
  /** The form of a value whose classes this release lacks. */
  static final Form UNKNOWN = new Form(Shape.Opaque.ANY);

  /** Bounds the template of types that contain each other in many ways. */
  private static final int TEMPLATE_PARTS_MAX = 1_000;

  private final Shape shape;

  private Form(Shape shape) {
    this.shape = shape;
  }

  static Form ofRow(ValueType type) {
    return new Form(new RowShapes().of(type));
  }

  /**
   * Returns the form of a write or query.
   *
   * @param subtypes returns the direct subtypes of a class
   */
  public static Form ofCall(
      ObjectMapper mapper, JavaType type, Function<JavaType, Collection<JavaType>> subtypes) {
    return new Form(new CallShapes(mapper, subtypes).of(type));
  }

  /** Returns an example with every component, one element per collection, and the first subtype. */
  public String template() {
    return RowJson.printable(new Examples().of(shape).text());
  }

  /** Ends a recursion with null. */
  private static final class Examples implements Shape.Template {
    private final Set<Shape> enclosing = Collections.newSetFromMap(new IdentityHashMap<>());
    private int parts;

    @Override
    public Json of(Shape part) {
      if (++parts > TEMPLATE_PARTS_MAX || !enclosing.add(part)) {
        return part.unset();
      }
      Json example = part.template(this);
      enclosing.remove(part);
      return example;
    }
  }

  /**
   * Throws an {@link IllegalArgumentException} with the valid form, unless a text fits.
   *
   * @param owner names the container or the call
   * @param needsAll true for a write. A row omits unset components, as it does when it is printed
   */
  public void check(String text, Object owner, boolean needsAll) {
    try {
      shape.check(Json.parse("it", text), new Shape.Place("", needsAll));
    } catch (IllegalArgumentException e) {
      throw misfit(owner, e.getMessage());
    }
  }

  /** Throws an {@link IllegalArgumentException} if a value omits a component that a row has set. */
  void requireNamed(Json given, Json stored) {
    shape.requireNamed(List.of(given), List.of(stored), new Shape.Place("", false));
  }

  /** Returns the refusal of a value, with the valid form. */
  public IllegalArgumentException misfit(Object owner, String problem) {
    return new IllegalArgumentException(
        format("the value does not fit %s: %s; its form is %s", owner, problem, template()));
  }

  /** Returns a row's value with the components that are 0, false or null. */
  public String complete(String stored) {
    try {
      return RowJson.printable(shape.complete(new Json(stored)).text());
    } catch (IllegalArgumentException largerThanARow) {
      return stored;
    }
  }

  /**
   * Returns a row's new value without the unset components, which a leader of another release may
   * not know. Those that the stored value names stay, because omitting them would not clear them.
   *
   * @param stored null for a new row
   */
  public String compact(String text, String stored) {
    Predicate<String> isStored =
        name ->
            stored != null && stored.contains(RowJson.printable(Json.string(name).text()) + ":");
    return shape.compact(Json.parse("the value", text), isStored).text();
  }

  /**
   * Returns whether an operator's text means a stored value. The order of names, unset components
   * and the spelling of numbers do not matter.
   *
   * @throws IllegalArgumentException if it is no JSON
   */
  public boolean isSame(String expected, String stored) {
    String given = Json.parse("the expected value", expected).text();
    return new Json(complete(given)).isSame(new Json(complete(stored)));
  }
}
