package io.vertxraft.app.impl.json;

import com.fasterxml.jackson.annotation.JsonFormat.Shape;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.util.ClassUtil;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Omits the properties of a write or query that are null, 0, false or an empty optional, so that a
 * member whose class lacks one can decode it. A property whose absence gives another value, such as
 * the default of a Kotlin parameter, is always written.
 */
@SuppressWarnings("serial")
final class UnsetProperties extends BeanSerializerModifier {
  private static final Set<Object> EMPTY =
      Set.of(Optional.empty(), OptionalInt.empty(), OptionalLong.empty(), OptionalDouble.empty());

  /** Writes every property. */
  private final ObjectMapper complete;

  UnsetProperties(ObjectMapper complete) {
    this.complete = complete;
  }

  @Override
  public List<BeanPropertyWriter> changeProperties(
      SerializationConfig config, BeanDescription bean, List<BeanPropertyWriter> properties) {
    List<BeanPropertyWriter> changed = new ArrayList<>(properties);
    if (bean.findExpectedFormat().getShape() != Shape.ARRAY) {
      // A subclass, such as that of an unwrapped property, writes in its own way.
      changed.replaceAll(
          each ->
              each.getClass() == BeanPropertyWriter.class
                  ? new Omitting(each, bean.getType())
                  : each);
    }
    return changed;
  }

  private final class Omitting extends BeanPropertyWriter {
    private final JavaType owner;
    private final Object unset;

    /** Null until the property has been unset once. */
    private volatile Boolean isOptional;

    Omitting(BeanPropertyWriter property, JavaType owner) {
      super(property);
      this.owner = owner;
      Class<?> type = property.getType().getRawClass();
      this.unset =
          type.isPrimitive()
              ? ClassUtil.defaultValue(type)
              : EMPTY.stream().filter(empty -> empty.getClass() == type).findAny().orElse(null);
    }

    @Override
    public void serializeAsField(Object bean, JsonGenerator out, SerializerProvider provider)
        throws Exception {
      if (!Objects.equals(get(bean), unset) || !isOptional(bean)) {
        super.serializeAsField(bean, out, provider);
      }
    }

    /** Tries it once, because no metadata covers initializers, builders and Kotlin's defaults. */
    private boolean isOptional(Object bean) {
      if (isOptional == null) {
        try {
          ObjectNode json = complete.valueToTree(bean);
          json.remove(getName());
          isOptional = Objects.equals(get(complete.treeToValue(json, owner)), unset);
        } catch (Exception required) {
          isOptional = false;
        }
      }
      return isOptional;
    }
  }
}
