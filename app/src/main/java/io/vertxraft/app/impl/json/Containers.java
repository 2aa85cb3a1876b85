package io.vertxraft.app.impl.json;

import com.fasterxml.jackson.databind.AbstractTypeResolver;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedField;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import java.lang.reflect.Modifier;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Makes the maps and collections of a write or query iterate alike on every member. Jackson alone
 * reads a {@code Set} as a {@code HashSet}, whose order may differ between processes.
 *
 * <p>A field keeps the class that its initializer gives it.
 */
@SuppressWarnings("serial")
final class Containers extends SimpleModule {

  /** What a mapper is used for. */
  enum Use {
    /** Writes and queries, whose maps and sets arrive in the order of the sender's. */
    INPUT,
    /** Writes under format version 0, which arrive sorted. */
    LEGACY_INPUT,
    /** The {@link WriteContent}, in which every map and set is sorted. */
    CONTENT
  }

  private final Use use;

  Containers(Use use) {
    super("vertx-raft-containers");
    this.use = use;
  }

  @Override
  public void setupModule(SetupContext context) {
    context.appendAnnotationIntrospector(new InitialClasses());
    context.addAbstractTypeResolver(new Defaults());
    context.addBeanSerializerModifier(new CanonicalProperties());
  }

  /** Narrows the type of a container field to the class of its initial value. */
  private static JavaType asInitialized(MapperConfig<?> config, Annotated member, JavaType type) {
    if (!(member instanceof AnnotatedField field)
        || !ContainerRules.isContainer(type)
        || !type.isAbstract()) {
      return type;
    }
    Object initial =
        Fields.valueOf(field.getAnnotated(), Fields.instanceOf(field.getDeclaringClass()));
    if (initial == null) {
      return type;
    }
    Class<?> actual = initial instanceof EnumSet ? EnumSet.class : initial.getClass();
    boolean canCreate =
        Fields.isOfJdk(actual)
            && Modifier.isPublic(actual.getModifiers())
            && actual.getEnclosingClass() == null;
    return canCreate ? config.getTypeFactory().constructSpecializedType(type, actual) : type;
  }

  private static final class InitialClasses extends NopAnnotationIntrospector {
    @Override
    public JavaType refineDeserializationType(
        MapperConfig<?> config, Annotated member, JavaType type) {
      return asInitialized(config, member, type);
    }
  }

  private final class Defaults extends AbstractTypeResolver {
    @Override
    public JavaType findTypeMapping(DeserializationConfig config, JavaType type) {
      Class<?> loaded;
      if (use == Use.INPUT && (type.hasRawClass(Map.class) || type.hasRawClass(HashMap.class))) {
        loaded = LinkedHashMap.class;
      } else if (type.hasRawClass(Map.class) && type.getContentType().isJavaLangObject()) {
        // Untyped values are the content of a JsonObject, which keeps the order of its keys.
        loaded = LinkedHashMap.class;
      } else if (use == Use.INPUT
          && (type.hasRawClass(Set.class) || type.hasRawClass(HashSet.class))) {
        loaded = LinkedHashSet.class;
      } else if (type.hasRawClass(Map.class)) {
        loaded =
            ContainerRules.hasSimpleKeys(type)
                ? ContainerRules.SortedKeys.class
                : Unordered.Entries.class;
      } else if (type.hasRawClass(Set.class)) {
        loaded =
            ContainerRules.hasSimpleKeys(type)
                ? ContainerRules.SortedElements.class
                : Unordered.Elements.class;
      } else {
        return null;
      }
      return config.getTypeFactory().constructSpecializedType(type, loaded);
    }
  }

  private final class CanonicalProperties extends BeanSerializerModifier {
    @Override
    public List<BeanPropertyWriter> changeProperties(
        SerializationConfig config, BeanDescription bean, List<BeanPropertyWriter> properties) {
      for (BeanPropertyWriter property : properties) {
        if (!property.hasSerializer()
            && property.getAnnotation(JsonSerialize.class) == null
            && ContainerRules.isContainer(property.getType())) {
          JavaType type = asInitialized(config, property.getMember(), property.getType());
          property.assignSerializer(new CanonicalSerializer(use, type, property));
        }
      }
      return properties;
    }
  }
}
