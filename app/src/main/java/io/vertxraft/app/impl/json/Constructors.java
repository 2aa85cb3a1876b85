package io.vertxraft.app.impl.json;

import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBuilder;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import com.fasterxml.jackson.databind.deser.ValueInstantiator;
import com.fasterxml.jackson.databind.deser.impl.PropertyValueBuffer;
import com.fasterxml.jackson.databind.util.ClassUtil;
import io.vertxraft.app.impl.types.Components;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Creates immutable classes and Kotlin's value classes as a row does, if Jackson finds no creator.
 * The properties remain those of the fields, with their annotations and naming.
 */
@SuppressWarnings("serial")
final class Constructors extends BeanDeserializerModifier {
  /** Returns the components of a class; null if a row could not hold it. */
  static Components componentsOf(JavaType type) {
    try {
      return Components.of(type);
    } catch (IllegalArgumentException reportedAsMissingCreator) {
      return null;
    }
  }

  @Override
  public BeanDeserializerBuilder updateBuilder(
      DeserializationConfig config, BeanDescription bean, BeanDeserializerBuilder builder) {
    ValueInstantiator standard = builder.getValueInstantiator();
    boolean hasCreator =
        standard.canCreateUsingDefault()
            || standard.canCreateFromObjectWith()
            || standard.canCreateUsingDelegate()
            || standard.canCreateUsingArrayDelegate();
    Components components = hasCreator ? null : componentsOf(bean.getType());
    if (components == null) {
      return builder;
    }
    List<SettableBeanProperty> properties = new ArrayList<>();
    builder.getProperties().forEachRemaining(properties::add);
    List<Argument> arguments = new ArrayList<>();
    for (SettableBeanProperty property : properties) {
      for (int i = 0; i < components.size(); i++) {
        if (components.name(i).equals(property.getMember().getName())) {
          arguments.add(new Argument(property, arguments.size(), i));
        }
      }
    }
    arguments.forEach(argument -> builder.addOrReplaceProperty(argument, true));
    builder.setValueInstantiator(new Creator(standard, components, arguments));
    return builder;
  }

  /** The property of a field, which Jackson passes to the creator instead of setting it. */
  private static final class Argument extends SettableBeanProperty.Delegating {
    private final int index;
    private final int component;

    Argument(SettableBeanProperty field, int index, int component) {
      super(field);
      this.index = index;
      this.component = component;
    }

    @Override
    protected SettableBeanProperty withDelegate(SettableBeanProperty field) {
      return new Argument(field, index, component);
    }

    @Override
    public int getCreatorIndex() {
      return index;
    }
  }

  private static final class Creator extends ValueInstantiator.Delegating {
    private final Components components;
    private final List<Argument> arguments;

    /** What a field gets that is no property. */
    private final Object[] defaults;

    Creator(ValueInstantiator standard, Components components, List<Argument> arguments) {
      super(standard);
      this.components = components;
      this.arguments = arguments;
      this.defaults = new Object[components.size()];
      for (int i = 0; i < defaults.length; i++) {
        Class<?> type = components.type(i).getRawClass();
        defaults[i] = type.isPrimitive() ? ClassUtil.defaultValue(type) : null;
      }
    }

    @Override
    public boolean canInstantiate() {
      return true;
    }

    @Override
    public boolean canCreateFromObjectWith() {
      return true;
    }

    @Override
    public SettableBeanProperty[] getFromObjectArguments(DeserializationConfig config) {
      return arguments.toArray(SettableBeanProperty[]::new);
    }

    @Override
    public Object createFromObjectWith(
        DeserializationContext context, SettableBeanProperty[] properties, PropertyValueBuffer read)
        throws IOException {
      return createFromObjectWith(context, read.getParameters(properties));
    }

    @Override
    public Object createFromObjectWith(DeserializationContext context, Object[] given) {
      Object[] values = defaults.clone();
      arguments.forEach(argument -> values[argument.component] = given[argument.index]);
      return components.create(values);
    }
  }
}
