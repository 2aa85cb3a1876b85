package io.vertxraft.app.impl.json.graph;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBuilder;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import com.fasterxml.jackson.databind.deser.ValueInstantiator;
import com.fasterxml.jackson.databind.deser.impl.FieldProperty;
import com.fasterxml.jackson.databind.deser.impl.MethodProperty;
import com.fasterxml.jackson.databind.deser.impl.NullsConstantProvider;
import com.fasterxml.jackson.databind.deser.std.CollectionDeserializer;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.deser.std.MapDeserializer;
import com.fasterxml.jackson.databind.deser.std.StringCollectionDeserializer;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.type.CollectionType;
import com.fasterxml.jackson.databind.type.MapType;
import io.vertxraft.app.impl.json.graph.Marks.Mark;
import io.vertxraft.app.impl.json.initializers.InPlace;
import io.vertxraft.app.impl.json.initializers.Initializers;
import io.vertxraft.app.impl.json.values.ContainerKind;
import io.vertxraft.app.impl.json.values.ContainerRules;
import io.vertxraft.app.impl.json.values.ContainerTypes;
import io.vertxraft.app.impl.json.values.ContainerTypes.Plan;
import io.vertxraft.app.impl.json.values.Fields;
import io.vertxraft.app.impl.json.values.Fingerprint;
import io.vertxraft.app.impl.json.values.Sharing.Role;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.AbstractCollection;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;

/**
 * Loads the maps and collections of a state as they were saved: by their {@linkplain Marks mark},
 * or else into the container that their field's initializer has created.
 */
@SuppressWarnings("serial")
final class StateContainers extends BeanDeserializerModifier {
  /** A verification keeps so many tokens of each container, and only a hash of the rest. */
  private static final long KEPT_TOKENS = 20_000;

  @Override
  public JsonDeserializer<?> modifyMapDeserializer(
      DeserializationConfig config,
      MapType type,
      BeanDescription bean,
      JsonDeserializer<?> standard) {
    return fills(standard) ? new Filling(standard, type, type, null) : standard;
  }

  @Override
  public JsonDeserializer<?> modifyCollectionDeserializer(
      DeserializationConfig config,
      CollectionType type,
      BeanDescription bean,
      JsonDeserializer<?> standard) {
    return fills(standard) ? new Filling(standard, type, type, null) : standard;
  }

  /** Tells a container's deserializer the type of its place, which Jackson narrows to a class. */
  static JsonDeserializer<?> declaredAs(JavaType declared, JsonDeserializer<?> deserializer) {
    return declared != null && deserializer instanceof Filling filling
        ? new Filling(filling.getDelegatee(), filling.type, declared, filling.property)
        : deserializer;
  }

  /** Returns whether a deserializer can fill any container, and so follows the marks here. */
  static boolean fills(JsonDeserializer<?> deserializer) {
    return deserializer instanceof Filling
        || deserializer instanceof MapDeserializer
        || deserializer.getClass() == CollectionDeserializer.class
        || deserializer instanceof StringCollectionDeserializer;
  }

  @Override
  public BeanDeserializerBuilder updateBuilder(
      DeserializationConfig config, BeanDescription bean, BeanDeserializerBuilder builder) {
    // Only a property that is ignored by its name may be dropped.
    builder.setIgnoreUnknownProperties(false);
    for (BeanPropertyDefinition definition : bean.findProperties()) {
      Field field = Initializers.containerField(definition);
      SettableBeanProperty property = builder.findProperty(definition.getFullName());
      InPlace inPlace =
          property instanceof FieldProperty
              ? InPlace.of(property, definition.getField().getAnnotated(), bean.getBeanClass())
              : null;
      if (inPlace != null) {
        builder.addOrReplaceProperty(inPlace, true);
      } else if (field != null && property instanceof FieldProperty) {
        builder.addOrReplaceProperty(new Initialized(property, field, bean.getBeanClass()), true);
      } else if (property instanceof MethodProperty && builder.getBuildMethod() == null) {
        builder.addOrReplaceProperty(new Links.Setter(property), true);
      } else if (property instanceof FieldProperty
          && property.getType().isTypeOrSubTypeOf(JsonNode.class)) {
        // Jackson would replace null by an object that stands for it.
        builder.addOrReplaceProperty(
            property.withNullProvider(NullsConstantProvider.nuller()), true);
      } else if (property == null && definition.hasGetter() && !definition.hasField()) {
        // It is computed from the others.
        builder.addIgnorable(definition.getName());
      }
    }
    return builder;
  }

  /** A field whose initializer decides the class of its container. */
  static final class Initialized extends SettableBeanProperty.Delegating {
    private final transient Field field;
    private final boolean isOwn;
    private final boolean isView;

    private final Class<?> owner;

    /** Whether its container has a comparator, which may read other fields. */
    final boolean hasComparator;

    Initialized(SettableBeanProperty standard, Field field, Class<?> owner) {
      super(standard);
      this.field = field;
      this.owner = owner;
      this.isOwn = Initializers.hasOwn(field, owner);
      this.isView = Initializers.hasView(field, owner);
      this.hasComparator = ContainerKind.comparatorOf(Initializers.filledFor(field, owner)) != null;
    }

    @Override
    protected SettableBeanProperty withDelegate(SettableBeanProperty other) {
      return new Initialized(other, field, owner);
    }

    @Override
    public void deserializeAndSet(
        JsonParser parser, DeserializationContext context, Object instance) throws IOException {
      if (isView) {
        // It shows the map of another field.
        parser.skipChildren();
        if (context.getAttribute(Fingerprint.class) instanceof Fingerprint pieces) {
          pieces.addView();
        }
      } else if (delegate.getValueDeserializer() instanceof Filling filling
          && !delegate.hasValueTypeDeserializer()
          && filling.starts(parser)) {
        Object initial = target(instance);
        Object read = filling.read(parser, context, initial);
        if (isOwn && read != null && read != initial && isDetached(initial, instance, context)) {
          throw JsonMappingException.from(
              context,
              "a transient view would lose its container, which an earlier property shares: create the view where it is used");
        }
        delegate.set(instance, read);
      } else {
        delegate.deserializeAndSet(parser, context, instance);
      }
    }

    private boolean isDetached(Object initial, Object instance, DeserializationContext context) {
      return initial != null
          && Modifier.isFinal(field.getModifiers())
          && GraphReader.of(context).isVerification()
          && Initializers.hasUnsavedView(instance, initial);
    }

    private Object target(Object instance) {
      Object initial = Fields.valueOf(field, instance);
      return isOwn && Initializers.isFillable(initial) ? initial : Initializers.emptyLike(initial);
    }
  }

  /** Creates the container, and lets the standard deserializer fill it. */
  private static final class Filling extends DelegatingDeserializer {
    private final JavaType type;
    private final JavaType declared;

    /** Whether the application's code receives the container, and may copy or inspect it. */
    private final boolean isArgument;

    private final transient BeanProperty property;

    Filling(JsonDeserializer<?> standard, JavaType type, JavaType declared, BeanProperty property) {
      super(standard);
      this.declared = declared;
      this.type = type;
      this.property = property;
      this.isArgument = !(property instanceof FieldProperty || property instanceof Initialized);
    }

    @Override
    protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> other) {
      return new Filling(other, type, declared, property);
    }

    @Override
    public JsonDeserializer<?> createContextual(
        DeserializationContext context, BeanProperty property) throws JsonMappingException {
      return new Filling(
          context.handleSecondaryContextualization(_delegatee, property, type),
          type,
          declared,
          property);
    }

    boolean starts(JsonParser parser) {
      return parser.hasToken(type.isMapLikeType() ? JsonToken.START_OBJECT : JsonToken.START_ARRAY);
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context)
        throws IOException {
      return starts(parser) ? read(parser, context, null) : super.deserialize(parser, context);
    }

    /** Reads the container; {@code initial} is the initializer's, or null. */
    Object read(JsonParser parser, DeserializationContext context, Object initial)
        throws IOException {
      String name = nameAt(parser, context);
      Mark mark = GraphReader.markAt(parser);
      return GraphReader.inPlace(
          declared,
          property,
          parser,
          context,
          at -> {
            if (mark.role() == Role.COPY && isOutdated(name, initial)) {
              // Its places have shared it only because it could not change.
              return create(at, context, null, initial);
            }
            Object content =
                GraphReader.once(
                    declared,
                    false,
                    at,
                    context,
                    definition ->
                        create(definition, context, nameAt(definition, context), initial));
            Object wrapped = ContainerTypes.wrap(name, content);
            Object read = declared.getRawClass().isInstance(wrapped) ? wrapped : content;
            return GraphReader.asConstant(read, mark, property, context);
          });
    }

    private String nameAt(JsonParser parser, DeserializationContext context) throws IOException {
      String name = GraphReader.markAt(parser).type();
      if (name == null || !isArgument || !ContainerTypes.isReadOnly(name)) {
        return name;
      }
      GraphReader graph = GraphReader.of(context);
      graph.hasReadOnlyArgument = true;
      return graph.hasWritableArguments ? ContainerTypes.writable(name) : name;
    }

    /** Returns whether a later release has declared or initialized an immutable one otherwise. */
    private boolean isOutdated(String name, Object initial) throws IOException {
      if (!ContainerTypes.isImmutable(name)) {
        return false;
      }
      Plan plan = ContainerTypes.plan(name, type, property);
      return (initial != null && name.startsWith(ContainerTypes.INITIAL))
          || !declared.getRawClass().isInstance(plan.finish().apply(plan.container()));
    }

    /** Reads the container without its wrappers. */
    private Object create(
        JsonParser parser, DeserializationContext context, String name, Object given)
        throws IOException {
      Mark mark = GraphReader.markAt(parser);
      GraphReader graph = GraphReader.of(context);
      Object initial = given == null ? null : ContainerRules.cleared(given);
      Plan plan = name == null ? null : ContainerTypes.plan(name, type, property);
      Object container = plan == null ? null : plan.finish().apply(plan.container());
      if (!declared.getRawClass().isInstance(container)) {
        // There is no name, or a later release has declared another class.
        plan = null;
        container = choose(mark.kind(), initial);
      } else if (initial != null
          && initial.getClass() == container.getClass()
          && name.equals(ContainerTypes.nameOf(initial, type, property))) {
        container = initial;
      }
      if (container == null) {
        ValueInstantiator creators =
            ((ValueInstantiator.Gettable) _delegatee).getValueInstantiator();
        boolean isKnown =
            ContainerRules.isContainer(type) || ContainerRules.isDefault(type.getRawClass());
        if (!isKnown || !creators.canCreateUsingDefault()) {
          return super.deserialize(parser, context);
        }
        container = creators.createUsingDefault(context);
      }
      Fingerprint pieces = (Fingerprint) context.getAttribute(Fingerprint.class);
      Object reordered =
          graph == null || graph.order == null
              ? null
              : graph.order.replace(container, declared, property);
      if (reordered != null) {
        container = reordered;
      } else if (plan != null && plan.finish() != ContainerTypes.AS_IS) {
        return plan.finish().apply(super.deserialize(parser, context, plan.container()));
      } else if (pieces == null) {
        container =
            ContainerTypes.withTable(
                container,
                mark.tableBits(),
                container == initial ? property.getMember().getMember() : null);
      }
      if (graph != null && graph.links != null && !(parser instanceof Marks.Input)) {
        graph.links.fill(container, parser, into -> at -> super.deserialize(at, context, into));
      } else if (pieces != null && parser instanceof Marks.Input in && !graph.isWithinShared()) {
        super.deserialize(parser, context, new Sink(container, in, pieces, isArgument).view());
      } else {
        super.deserialize(parser, context, container);
      }
      return container;
    }

    /** A mark no longer applies if a later release has declared a class of another kind. */
    private Object choose(ContainerKind marked, Object initial) {
      if (marked == null || (initial != null && ContainerKind.of(initial) == marked)) {
        return initial;
      }
      Object created = marked.create(type);
      boolean fits =
          type.getRawClass().isInstance(created)
              || ContainerRules.isDefault(type.getRawClass())
              || (marked == ContainerKind.HEAP && !type.hasRawClass(ArrayList.class));
      return fits && created != null ? created : initial;
    }
  }

  /** Fills a container up to a size, and passes the remaining elements to a fingerprint. */
  private static final class Sink {
    private final Object container;
    private final Marks.Input in;
    private final Fingerprint fingerprint;
    private final boolean isArgument;
    private final long fullAt;

    Sink(Object container, Marks.Input in, Fingerprint fingerprint, boolean isArgument) {
      this.container = container;
      this.in = in;
      this.fingerprint = fingerprint;
      this.isArgument = isArgument;
      this.fullAt = in.tokens() + KEPT_TOKENS;
    }

    @SuppressWarnings("unchecked") // the deserializer supplies the declared types
    private void accept(Object key, Object value) {
      if (in.tokens() > fullAt) {
        fingerprint.addDropped(container, key, value, isArgument);
      } else if (container instanceof Map) {
        ((Map<Object, Object>) container).put(key, value);
      } else {
        ((Collection<Object>) container).add(value);
      }
    }

    Object view() {
      if (container instanceof Map) {
        return new AbstractMap<Object, Object>() {
          @Override
          public Object put(Object key, Object value) {
            accept(key, value);
            return null;
          }

          @Override
          public Object get(Object key) {
            return null;
          }

          @Override
          public Set<Entry<Object, Object>> entrySet() {
            return Set.of();
          }
        };
      }
      return new AbstractCollection<Object>() {
        @Override
        public boolean add(Object element) {
          accept(null, element);
          return true;
        }

        @Override
        public Iterator<Object> iterator() {
          return Collections.emptyIterator();
        }

        @Override
        public int size() {
          return 0;
        }
      };
    }
  }
}
