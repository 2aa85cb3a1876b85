package io.vertxraft.app.impl.json;

import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonPOJOBuilder;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedMethod;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import java.util.stream.Stream;

/**
 * Passes a property to the method of a {@linkplain JsonDeserialize#builder builder} that has no
 * field of that name. Any other property is set in its field, as in every class.
 */
@SuppressWarnings("serial")
final class BuilderMethods extends NopAnnotationIntrospector {
  @Override
  public PropertyName findNameForDeserialization(Annotated member) {
    if (!(member instanceof AnnotatedMethod method) || method.getParameterCount() != 1) {
      return null;
    }
    Class<?> builder = method.getDeclaringClass();
    JsonPOJOBuilder settings = builder.getAnnotation(JsonPOJOBuilder.class);
    String prefix = settings == null ? JsonPOJOBuilder.DEFAULT_WITH_PREFIX : settings.withPrefix();
    if (!method.getName().startsWith(prefix)) {
      return null;
    }
    String property = method.getName().substring(prefix.length());
    boolean isNeeded =
        !hasField(builder, property)
            && productsOf(builder).anyMatch(product -> hasField(product, property));
    return isNeeded ? PropertyName.USE_DEFAULT : null;
  }

  /** Returns the classes that name this one as their builder. */
  private static Stream<Class<?>> productsOf(Class<?> builder) {
    return Stream.of(builder.getDeclaredMethods())
        .<Class<?>>map(method -> method.getReturnType())
        .filter(type -> type.isAnnotationPresent(JsonDeserialize.class))
        .filter(type -> type.getAnnotation(JsonDeserialize.class).builder() == builder);
  }

  private static boolean hasField(Class<?> type, String property) {
    return Fields.fieldsOf(type)
        .anyMatch(field -> !Fields.isUnsaved(field) && field.getName().equalsIgnoreCase(property));
  }
}
