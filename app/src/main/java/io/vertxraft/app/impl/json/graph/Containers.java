package io.vertxraft.app.impl.json.graph;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.AbstractTypeResolver;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedField;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.std.SerializableSerializer;
import com.fasterxml.jackson.databind.type.CollectionType;
import com.fasterxml.jackson.databind.type.MapType;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.app.impl.json.initializers.InPlace;
import io.vertxraft.app.impl.json.initializers.Initializers;
import io.vertxraft.app.impl.json.values.ContainerKind;
import io.vertxraft.app.impl.json.values.ContainerRules;
import io.vertxraft.app.impl.json.values.ContainerTypes;
import io.vertxraft.app.impl.json.values.Fields;
import io.vertxraft.app.impl.json.values.Shapes;
import io.vertxraft.app.impl.json.values.Unordered;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Makes a loaded map or collection behave like the one that was saved. Jackson alone reads every
 * {@code Map} as a {@code LinkedHashMap} and every {@code Set} as a {@code HashSet}, so a member
 * that has loaded a snapshot would iterate in another order than one that has not.
 *
 * <p>A field keeps the class that its initializer gives it. In a state, {@link Marks} record the
 * class of the other containers. What remains is loaded sorted if it is a {@code Map} or {@code
 * Set} of strings or whole numbers, which suits both hashed and sorted originals.
 */
@SuppressWarnings("serial")
public final class Containers extends SimpleModule {

  /** What a mapper is used for. */
  public enum Use {
    STATE,
    /** Writes and queries, whose maps and sets arrive in the order of the sender's. */
    INPUT,
    /** Writes under format version 0, which arrive sorted. */
    LEGACY_INPUT
  }

  private final Use use;

  public Containers(Use use) {
    super("vertx-raft-containers");
    this.use = use;
  }

  @Override
  public void setupModule(SetupContext context) {
    if (use == Use.STATE) {
      context.addBeanDeserializerModifier(new StateContainers());
      context.appendAnnotationIntrospector(new OtherContainers());
    } else {
      context.appendAnnotationIntrospector(new InitialClasses());
    }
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
    return Initializers.canCreate(actual)
        ? config.getTypeFactory().constructSpecializedType(type, actual)
        : type;
  }

  private static final class InitialClasses extends NopAnnotationIntrospector {
    @Override
    public JavaType refineDeserializationType(
        MapperConfig<?> config, Annotated member, JavaType type) {
      return asInitialized(config, member, type);
    }
  }

  /** Marks the values of a container that Jackson's own serializer writes. */
  private static final class OtherContainers extends NopAnnotationIntrospector {
    @Override
    public Object findContentSerializer(Annotated member) {
      JavaType type = member.getType();
      if (type == null || !(type instanceof MapType || type instanceof CollectionType)) {
        return null;
      }
      // Any other annotation may configure the serializer of the values.
      boolean isPlain =
          member instanceof AnnotatedMember own
              && (own.getAllAnnotations() == null || own.getAllAnnotations().size() == 0);
      return (isPlain
                  && !ContainerRules.isContainer(type)
                  && !Shapes.isScalar(type.getContentType()))
              || (member.hasAnnotation(JsonAnyGetter.class)
                  && type.getContentType().isJavaLangObject())
          ? new Elements(type.getContentType())
          : null;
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
        if (property.hasSerializer() || property.getAnnotation(JsonSerialize.class) != null) {
          continue;
        }
        if (use == Use.STATE
            && property.getType().isJavaLangObject()
            && property.getTypeSerializer() == null) {
          property.assignSerializer(new Trees());
        } else if (CanonicalSerializer.writes(use, property.getType(), property)
            && (ContainerRules.isContainer(property.getType())
                || property.getAnnotation(JsonTypeInfo.class) == null)) {
          JavaType type =
              use == Use.STATE
                  ? property.getType()
                  : asInitialized(config, property.getMember(), property.getType());
          property.assignSerializer(
              new CanonicalSerializer(use, type, loadedKind(bean, property, type), property));
        }
      }
      if (use == Use.STATE) {
        List<GraphWriter.Property> containers = new ArrayList<>();
        properties.replaceAll(property -> announcing(bean, property, containers));
      }
      return properties;
    }

    private Field containerField(BeanDescription bean, BeanPropertyWriter property) {
      return bean.findProperties().stream()
          .filter(each -> use == Use.STATE && each.getName().equals(property.getName()))
          .findFirst()
          .map(Initializers::containerField)
          .orElse(null);
    }

    private Field fieldOf(BeanDescription bean, BeanPropertyWriter property) {
      return bean.findProperties().stream()
          .filter(each -> each.getName().equals(property.getName()))
          .flatMap(
              each ->
                  Fields.fieldsOf(bean.getBeanClass())
                      .filter(field -> field.getName().equals(each.getInternalName())))
          .reduce((inherited, own) -> own)
          .orElse(null);
    }

    private BeanPropertyWriter announcing(
        BeanDescription bean, BeanPropertyWriter property, List<GraphWriter.Property> containers) {
      if (property.getClass() != BeanPropertyWriter.class || Shapes.isScalar(property.getType())) {
        return property;
      }
      Field field = containerField(bean, property);
      Object initial = Initializers.filledFor(field, bean.getBeanClass());
      Object given =
          initial != null || field == null
              ? initial
              : Fields.valueOf(field, Fields.instanceOf(bean.getBeanClass()));
      String name =
          given == null ? null : ContainerTypes.nameOf(given, property.getType(), property);
      if (initial == null) {
        name = ContainerTypes.isImmutable(name) ? ContainerTypes.INITIAL + name : null;
      }
      Field saved = fieldOf(bean, property);
      GraphWriter.Property announcing =
          new GraphWriter.Property(
              property,
              property.getFullName(),
              initial != null && name == null ? "" : name,
              saved,
              saved != null
                  && !Modifier.isFinal(saved.getModifiers())
                  && !ContainerRules.isContainer(property.getType())
                  && InPlace.isCaptured(saved, bean.getBeanClass()));
      if (field != null) {
        announcing.join(
            containers,
            !Initializers.hasOwn(field, bean.getBeanClass())
                ? 0
                : Modifier.isFinal(field.getModifiers()) ? 2 : 1);
      }
      return announcing;
    }

    /** Announces the values in a {@code JsonObject}, {@code JsonArray} or {@code JsonNode}. */
    @Override
    public JsonSerializer<?> modifySerializer(
        SerializationConfig config, BeanDescription bean, JsonSerializer<?> standard) {
      boolean isTree =
          bean.getBeanClass() == JsonObject.class || bean.getBeanClass() == JsonArray.class;
      boolean isStandard =
          isTree
              ? standard.getClass().getName().startsWith("io.vertx.")
              : bean.getType().isTypeOrSubTypeOf(JsonNode.class)
                  && standard instanceof SerializableSerializer;
      return use == Use.STATE && isStandard ? new Trees() : standard;
    }

    private ContainerKind loadedKind(
        BeanDescription bean, BeanPropertyWriter property, JavaType type) {
      Object initial = Initializers.filledFor(containerField(bean, property), bean.getBeanClass());
      return initial == null
          ? ContainerKind.ofClass(type.getRawClass())
          : ContainerKind.of(initial);
    }
  }

  private static final class Trees extends JsonSerializer<Object> {
    @Override
    public void serialize(Object tree, JsonGenerator out, SerializerProvider provider)
        throws IOException {
      GraphWriter.writeTree(tree, out, provider);
    }

    @Override
    public void serializeWithType(
        Object tree, JsonGenerator out, SerializerProvider provider, TypeSerializer tags)
        throws IOException {
      if (tree instanceof JsonNode node) {
        node.serializeWithType(out, provider, tags);
      } else {
        super.serializeWithType(tree, out, provider, tags);
      }
    }
  }

  private static final class Elements extends JsonSerializer<Object> {
    private final JavaType type;

    Elements(JavaType type) {
      this.type = type;
    }

    @Override
    public void serialize(Object value, JsonGenerator out, SerializerProvider provider)
        throws IOException {
      serializeWithType(value, out, provider, null);
    }

    @Override
    public void serializeWithType(
        Object value, JsonGenerator out, SerializerProvider provider, TypeSerializer tags)
        throws IOException {
      if (!GraphWriter.announce(value, type, null, out)) {
        return;
      }
      JavaType actual = provider.constructSpecializedType(type, value.getClass());
      if (tags != null) {
        provider.findValueSerializer(actual, null).serializeWithType(value, out, provider, tags);
      } else if (type.isJavaLangObject() && out instanceof Marks.Output) {
        GraphWriter.writeTree(value, out, provider);
      } else {
        provider.findValueSerializer(actual, null).serialize(value, out, provider);
      }
    }
  }
}
