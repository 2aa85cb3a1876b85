package io.vertxraft.app.impl.browse;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.BeanSerializer;
import com.fasterxml.jackson.databind.ser.PropertyWriter;
import com.fasterxml.jackson.databind.ser.impl.UnknownSerializer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.app.impl.types.Json;
import io.vertxraft.app.impl.types.OptionalNumber;
import io.vertxraft.app.impl.types.Scalar;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Derives the shapes of the values in a call, which has the JSON of the application's mapper. A
 * value that an annotation or a module writes in its own way is left to the mapper.
 */
final class CallShapes {
  private final ObjectMapper mapper;
  private final SerializerProvider serializers;
  private final Function<JavaType, Collection<JavaType>> subtypes;

  /** These have a shape before its parts, which may refer to it. */
  private final Map<JavaType, Shape> structs = new HashMap<>();

  private final Map<JavaType, Shape> choices = new HashMap<>();

  CallShapes(ObjectMapper mapper, Function<JavaType, Collection<JavaType>> subtypes) {
    this.mapper = mapper;
    this.serializers = mapper.getSerializerProviderInstance();
    this.subtypes = subtypes;
  }

  Shape of(JavaType type) {
    try {
      TypeSerializer tags = serializers.findTypeSerializer(type);
      return tags == null ? untagged(type) : choice(type, tags);
    } catch (JsonMappingException | RuntimeException leftToTheMapper) {
      return Shape.Opaque.ANY;
    }
  }

  private Shape untagged(JavaType type) throws JsonMappingException {
    Class<?> raw = type.getRawClass();
    if (structs.containsKey(type)) {
      return structs.get(type);
    } else if (type.isReferenceType()) {
      return of(type.containedTypeOrUnknown(0));
    } else if (OptionalNumber.of(raw) != null) {
      return Tokens.of(Scalar.of(OptionalNumber.of(raw).content()));
    } else if (raw.isEnum()) {
      return ofEnum(raw);
    } else if (Scalar.of(raw) != null) {
      return ofScalar(raw, Scalar.of(raw));
    } else if (raw == JsonObject.class || raw == JsonArray.class) {
      return new Shape.Opaque(new Json(raw == JsonObject.class ? "{}" : "[]"));
    } else if (type.isCollectionLikeType() || (type.isArrayType() && raw != char[].class)) {
      return new Shape.Sequence(of(type.getContentType()));
    } else if (type.isMapLikeType()) {
      JavaType key = type.getKeyType();
      return new Shape.Dictionary(
          Scalar.of(key.getRawClass()) == null ? Shape.Opaque.ANY : of(key),
          of(type.getContentType()));
    }
    JsonSerializer<?> serializer = serializers.findValueSerializer(type);
    if (serializer instanceof BeanSerializer bean && !bean.usesObjectId()) {
      return struct(type, bean);
    }
    boolean isEmptyClass = serializer instanceof UnknownSerializer && !type.isJavaLangObject();
    return isEmptyClass ? new Shape.Opaque(new Json("{}")) : Shape.Opaque.ANY;
  }

  private Shape struct(JavaType type, BeanSerializer bean) {
    // A computed property is written, but not read.
    Map<String, List<String>> settable =
        mapper.getDeserializationConfig().introspect(type).findProperties().stream()
            .filter(BeanPropertyDefinition::couldDeserialize)
            .collect(
                Collectors.toMap(
                    BeanPropertyDefinition::getName, each -> aliasesOf(each.getMutator())));
    Shape.Struct struct = new Shape.Struct();
    structs.put(type, struct);
    for (Iterator<PropertyWriter> all = bean.properties(); all.hasNext(); ) {
      PropertyWriter property = all.next();
      boolean isUnwrapped = property instanceof BeanPropertyWriter writer && writer.isUnwrapping();
      if (settable.containsKey(property.getName()) && !isUnwrapped) {
        struct.components.put(
            property.getName(), isCustom(property) ? Shape.Opaque.ANY : of(property.getType()));
        settable
            .get(property.getName())
            .forEach(alias -> struct.aliases.put(alias, property.getName()));
      }
    }
    return struct;
  }

  private List<String> aliasesOf(Annotated member) {
    List<PropertyName> aliases =
        mapper.getDeserializationConfig().getAnnotationIntrospector().findPropertyAliases(member);
    return aliases == null ? List.of() : aliases.stream().map(PropertyName::getSimpleName).toList();
  }

  private static boolean isCustom(PropertyWriter property) {
    return Stream.of(
            JsonSerialize.class, JsonDeserialize.class, JsonFormat.class, JsonTypeInfo.class)
        .anyMatch(annotation -> property.getAnnotation(annotation) != null);
  }

  private Shape choice(JavaType type, TypeSerializer tags) throws JsonMappingException {
    if (choices.containsKey(type)) {
      return choices.get(type);
    }
    boolean isWrapped = tags.getTypeInclusion() == JsonTypeInfo.As.WRAPPER_OBJECT;
    if (tags.getTypeIdResolver() == null || (!isWrapped && tags.getPropertyName() == null)) {
      return Shape.Opaque.ANY;
    }
    Shape.Choice choice = new Shape.Choice(isWrapped ? null : tags.getPropertyName());
    choices.put(type, choice);
    for (JavaType each : withSubtypes(type).filter(it -> !it.isAbstract()).toList()) {
      String name = tags.getTypeIdResolver().idFromValueAndType(null, each.getRawClass());
      if (name != null) {
        choice.subtypes.put(name, untagged(each));
      }
    }
    return choice;
  }

  private Stream<JavaType> withSubtypes(JavaType type) {
    return Stream.concat(
        Stream.of(type), subtypes.apply(type).stream().flatMap(this::withSubtypes));
  }

  /** The mapper would also read a number, as the position of a constant. */
  private Shape ofEnum(Class<?> type) {
    List<JsonNode> constants =
        Stream.of(type.getEnumConstants()).<JsonNode>map(mapper::valueToTree).toList();
    List<String> aliases = new ArrayList<>();
    mapper
        .getDeserializationConfig()
        .introspectClassAnnotations(type)
        .getClassInfo()
        .fields()
        .forEach(constant -> aliases.addAll(aliasesOf(constant)));
    return constants.stream().allMatch(JsonNode::isTextual)
        ? Tokens.oneOf(constants.stream().map(JsonNode::asText).toList(), aliases)
        : Shape.Opaque.ANY;
  }

  private static Shape ofScalar(Class<?> raw, Scalar type) {
    if (raw == Locale.class) {
      // The mapper writes zh_CN_#Hans, and also reads a language tag.
      return Tokens.of(
          type, text -> Tokens.isExact(type, text.split("_#", 2)[0].replace('_', '-')));
    } else if (!type.isText() || raw == UUID.class || raw == char.class || raw == Character.class) {
      return Tokens.of(type);
    }
    // A module may write a time in another form. The mapper reads an empty text as null.
    return Tokens.of(type, text -> !text.isBlank() || Tokens.isExact(type, text));
  }
}
