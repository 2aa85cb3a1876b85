package io.vertxraft.app.impl.json.values;

import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.JavaType;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Hashtable;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.Spliterator;
import java.util.Stack;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.Vector;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The maps and collections that a snapshot restores as their own class. Their names are part of
 * snapshots: {@code TreeMap}, with a comparator or a capacity {@code TreeMap:reverse}, and within a
 * wrapper {@code synchronizedMap/TreeMap}.
 */
@SuppressWarnings({"unchecked", "JdkObsolete"}) // the containers hold any element
public final class ContainerTypes {
  /** An empty container, and what turns it into the saved class once it is filled. */
  public record Plan(Object container, UnaryOperator<Object> finish) {}

  public static final UnaryOperator<Object> AS_IS = container -> container;

  /** Precedes the name of an immutable container if its field's initializer has such a one. */
  public static final String INITIAL = "initial/";

  private static final Set<String> HASHED =
      Set.of(
          "HashMap", "HashSet", "Hashtable", "ConcurrentHashMap", "KeySetView", "Set.of", "Map.of");
  private static final List<String> VIEWS =
      List.of("KeySet", "Values", "ValuesView", "SubMap", "SubList");
  private static final Set<String> COPIED = new HashSet<>();
  private static final Map<Class<?>, String> NAMES = new HashMap<>();
  private static final Map<String, Supplier<Plan>> PLAIN = new HashMap<>();
  private static final Map<String, Function<Comparator<Object>, Object>> SORTED = new HashMap<>();
  private static final Map<String, IntFunction<Object>> BOUNDED = new HashMap<>();
  private static final Map<String, UnaryOperator<Object>> WRAPPERS = new HashMap<>();

  private static final Set<Object> WRAPPER_CLASSES = Cycles.identitySet();
  private static final Map<String, Comparator<?>> COMPARATORS =
      Map.of(
          "natural", Comparator.<String>naturalOrder(),
          "reverse", Comparator.<String>reverseOrder(),
          "caseInsensitive", String.CASE_INSENSITIVE_ORDER);

  static {
    registerMutableTypes();
    registerCopiedTypes();
    registerWrappers();
  }

  private ContainerTypes() {}

  private static void registerMutableTypes() {
    List.<Supplier<Object>>of(
            ArrayList::new,
            LinkedList::new,
            ArrayDeque::new,
            Vector::new,
            Stack::new,
            HashMap::new,
            HashSet::new,
            LinkedHashMap::new,
            LinkedHashSet::new,
            ConcurrentHashMap::new,
            ConcurrentHashMap::newKeySet,
            ConcurrentLinkedQueue::new,
            ConcurrentLinkedDeque::new,
            CopyOnWriteArrayList::new,
            CopyOnWriteArraySet::new,
            Hashtable::new,
            Unordered.Entries::new,
            Unordered.Elements::new,
            ContainerRules.SortedKeys::new,
            ContainerRules.SortedElements::new)
        .forEach(empty -> PLAIN.put(named(empty.get()), () -> new Plan(empty.get(), AS_IS)));
    List.<Function<Comparator<Object>, Object>>of(
            TreeMap::new,
            TreeSet::new,
            PriorityQueue::new,
            ConcurrentSkipListMap::new,
            ConcurrentSkipListSet::new,
            order -> new PriorityBlockingQueue<>(1, order))
        .forEach(empty -> SORTED.put(named(empty.apply(null)), empty));
    List.<IntFunction<Object>>of(
            LinkedBlockingQueue::new, LinkedBlockingDeque::new, ArrayBlockingQueue::new)
        .forEach(empty -> BOUNDED.put(named(empty.apply(1)), empty));
  }

  private static void registerCopiedTypes() {
    copied("List.of", ArrayList::new, List::copyOf, List.of(), List.of(1));
    copied("Stream.toList", ArrayList::new, list -> list.stream().toList());
    copied("Set.of", ArrayList::new, Set::copyOf, Set.of(), Set.of(1));
    copied("Map.of", HashMap::new, Map::copyOf, Map.of(), Map.of(1, 1));
    copied("Arrays.asList", ArrayList::new, list -> Arrays.asList(list.toArray()), Arrays.asList());
    // A migration may have added elements to these.
    copied(
        "emptyList",
        ArrayList::new,
        list ->
            list.isEmpty()
                ? Collections.emptyList()
                : list.size() == 1
                    ? Collections.singletonList(list.get(0))
                    : Collections.unmodifiableList(list),
        Collections.emptyList(),
        Collections.singletonList(1));
    copied(
        "emptySet",
        LinkedHashSet::new,
        set -> set.isEmpty() ? Collections.emptySet() : Collections.unmodifiableSet(set),
        Collections.emptySet(),
        Collections.singleton(1));
    copied(
        "emptyMap",
        LinkedHashMap::new,
        map -> map.isEmpty() ? Collections.emptyMap() : Collections.unmodifiableMap(map),
        Collections.emptyMap(),
        Collections.singletonMap(1, 1));
  }

  private static void registerWrappers() {
    List<Object> list = new ArrayList<>();
    NavigableSet<Object> set = new TreeSet<>();
    NavigableMap<Object, Object> map = new TreeMap<>();
    wrapper("unmodifiableList", list, Collections::unmodifiableList);
    wrapper("unmodifiableList", (List<Object>) new LinkedList<>(), Collections::unmodifiableList);
    wrapper(
        "unmodifiableCollection", (Collection<Object>) list, Collections::unmodifiableCollection);
    wrapper("unmodifiableSet", (Set<Object>) set, Collections::unmodifiableSet);
    wrapper("unmodifiableSortedSet", (SortedSet<Object>) set, Collections::unmodifiableSortedSet);
    wrapper("unmodifiableNavigableSet", set, Collections::unmodifiableNavigableSet);
    wrapper("unmodifiableMap", (Map<Object, Object>) map, Collections::unmodifiableMap);
    wrapper(
        "unmodifiableSortedMap",
        (SortedMap<Object, Object>) map,
        Collections::unmodifiableSortedMap);
    wrapper("unmodifiableNavigableMap", map, Collections::unmodifiableNavigableMap);
    wrapper("synchronizedList", list, Collections::synchronizedList);
    wrapper("synchronizedList", (List<Object>) new LinkedList<>(), Collections::synchronizedList);
    wrapper("synchronizedSet", (Set<Object>) set, Collections::synchronizedSet);
    wrapper("synchronizedMap", (Map<Object, Object>) map, Collections::synchronizedMap);
  }

  private static String named(Object sample) {
    NAMES.put(sample.getClass(), sample.getClass().getSimpleName());
    return sample.getClass().getSimpleName();
  }

  private static <C> void copied(
      String name, Supplier<C> empty, Function<C, Object> finish, Object... samples) {
    COPIED.add(name);
    PLAIN.put(name, () -> new Plan(empty.get(), filled -> finish.apply((C) filled)));
    Arrays.stream(samples).forEach(sample -> NAMES.put(sample.getClass(), name));
  }

  private static <C> void wrapper(String name, C sample, Function<C, Object> wrap) {
    NAMES.put(wrap.apply(sample).getClass(), name);
    WRAPPER_CLASSES.add(wrap.apply(sample).getClass());
    WRAPPERS.put(name, inner -> wrap.apply((C) inner));
  }

  /** Returns the name from which {@link #plan} recreates a container; null if there is none. */
  public static String nameOf(Object container, JavaType declared, BeanProperty property) {
    String name = NAMES.get(container.getClass());
    if (name == null) {
      // Kotlin's buildMap and buildSet keep the order of insertion, but do not declare it.
      boolean isBuilt = container.getClass().getName().startsWith("kotlin.collections.builders.");
      return isBuilt && container instanceof Map
          ? "unmodifiableMap/Entries"
          : isBuilt && container instanceof Set ? "unmodifiableSet/Elements" : null;
    }
    if (WRAPPERS.containsKey(name)) {
      Object wrapped = wrappedBy(container);
      String inner = wrapped == null ? null : nameOf(wrapped, declared, property);
      return name + "/" + (inner == null ? "" : inner);
    }
    if (BOUNDED.containsKey(name)) {
      BlockingQueue<?> queue = (BlockingQueue<?>) container;
      return name + ":" + (queue.size() + queue.remainingCapacity());
    }
    Comparator<?> comparator = ContainerKind.comparatorOf(container);
    if (comparator != null && !ContainerRules.isDefault(container.getClass())) {
      return comparators(declared, property).entrySet().stream()
          .filter(each -> each.getValue() == comparator)
          .map(each -> name + ":" + each.getKey())
          .findFirst()
          .orElse(null);
    }
    return name.equals("List.of") && allowsNull((List<?>) container) ? "Stream.toList" : name;
  }

  /** Returns the name of a writable container in place of a read-only one; null for any. */
  public static String writable(String name) {
    if (name == null || !isReadOnly(name)) {
      return name;
    }
    int slash = name.indexOf('/');
    return slash < 0 ? null : writable(name.substring(slash + 1));
  }

  /** Returns whether a name is that of a container which cannot grow. */
  public static boolean isReadOnly(String name) {
    return name.startsWith("unmodifiable") || COPIED.contains(name);
  }

  /** Returns whether a value is a container that is empty for good. */
  public static boolean isEmptyConstant(Object value) {
    return isImmutable(NAMES.get(value.getClass()))
        && (value instanceof Map<?, ?> map ? map.keySet() : (Collection<?>) value).isEmpty();
  }

  /** Returns whether a name is that of a container which is created with its elements. */
  public static boolean isImmutable(String name) {
    return name != null && COPIED.contains(name.replace(INITIAL, ""));
  }

  /** Returns whether a name has a comparator or a bound, which no wrapper hides. */
  public static boolean hasSetting(String name) {
    return name.contains(":") && !name.contains("/") && !name.endsWith(":" + Integer.MAX_VALUE);
  }

  /** The results of {@code List.of} and {@code Stream.toList} have the same class. */
  private static boolean allowsNull(List<?> list) {
    for (Object element : list) {
      if (element == null) {
        return true;
      }
    }
    return List.copyOf(list) != list;
  }

  /**
   * Returns the JDK's comparators, and the constants in and around the elements' class and the
   * owner.
   */
  private static Map<String, Comparator<?>> comparators(JavaType declared, BeanProperty property) {
    Map<String, Comparator<?>> found = new TreeMap<>(COMPARATORS);
    JavaType key = declared.isMapLikeType() ? declared.getKeyType() : declared.getContentType();
    addConstants("element.", key == null ? null : key.getRawClass(), found);
    boolean hasOwner = property != null && property.getMember() != null;
    addConstants("owner.", hasOwner ? property.getMember().getDeclaringClass() : null, found);
    return found;
  }

  private static void addConstants(String prefix, Class<?> type, Map<String, Comparator<?>> found) {
    if (type == null || Fields.isOfJdk(type)) {
      return;
    }
    addConstants(prefix + "outer.", type.getEnclosingClass(), found);
    for (Field field : type.getDeclaredFields()) {
      if (Modifier.isStatic(field.getModifiers())
          && Modifier.isFinal(field.getModifiers())
          && Comparator.class.isAssignableFrom(field.getType())
          && Fields.valueOf(field, type) instanceof Comparator<?> constant) {
        found.put(prefix + field.getName(), constant);
      }
    }
  }

  /** Returns the mutable container behind a wrapper, and any other value itself. */
  public static Object unwrapped(Object value) {
    Object inner =
        value != null && WRAPPER_CLASSES.contains(value.getClass()) ? wrappedBy(value) : null;
    return inner == null || NAMES.getOrDefault(inner.getClass(), "").endsWith(".of")
        ? value
        : unwrapped(inner);
  }

  /** Returns whether the order of a container depends on hash codes. */
  public static boolean isHashed(Object container) {
    return HASHED.contains(NAMES.getOrDefault(unwrapped(container).getClass(), ""));
  }

  /** Returns whether a container shows a part of another, to which it gives no access. */
  public static boolean isView(Object container) {
    String name = container.getClass().getName();
    return name.startsWith("java.util.") && VIEWS.stream().anyMatch(name::endsWith);
  }

  /** Puts a container into the wrappers of a name, as far as a later release's class fits them. */
  public static Object wrap(String name, Object content) {
    int slash = name == null ? -1 : name.indexOf('/');
    if (slash < 0) {
      return content;
    }
    Object inner = wrap(name.substring(slash + 1), content);
    try {
      return WRAPPERS.getOrDefault(name.substring(0, slash), AS_IS).apply(inner);
    } catch (ClassCastException otherKind) {
      return inner;
    }
  }

  private static Object wrappedBy(Object wrapper) {
    Object inner = ClosedFields.wrappedBy(wrapper);
    if (inner == null || !inner.getClass().getName().equals("java.util.CollSer")) {
      return inner instanceof Map || inner instanceof Collection ? inner : null;
    }
    // An immutable container has replaced itself by its serial form.
    return wrapper instanceof Map ? Map.of() : wrapper instanceof Set ? Set.of() : List.of();
  }

  /**
   * Returns how to create the innermost container of a name; null if the name is none of a
   * container.
   *
   * @throws IOException if its comparator no longer exists
   */
  public static Plan plan(String name, JavaType declared, BeanProperty property)
      throws IOException {
    int slash = name.indexOf('/');
    if (slash >= 0) {
      return plan(name.substring(slash + 1), declared, property);
    }
    if (name.startsWith("Sorted") && !ContainerRules.hasSimpleKeys(declared)) {
      return null;
    }
    int colon = name.indexOf(':');
    String type = colon < 0 ? name : name.substring(0, colon);
    String argument = colon < 0 ? null : name.substring(colon + 1);
    if (BOUNDED.containsKey(type)) {
      return new Plan(BOUNDED.get(type).apply(Integer.parseInt(argument)), AS_IS);
    }
    if (!SORTED.containsKey(type)) {
      return PLAIN.containsKey(type) ? PLAIN.get(type).get() : null;
    }
    Comparator<?> order = argument == null ? null : comparators(declared, property).get(argument);
    if (argument != null && order == null) {
      throw new IOException(
          "a container was saved with the comparator constant " + argument + ": declare it again");
    }
    return new Plan(SORTED.get(type).apply((Comparator<Object>) order), AS_IS);
  }

  /**
   * Returns the logarithm of the length of a hash table, on which its order depends; 0 for another
   * container. A spliterator halves the table with each split.
   */
  public static int tableBits(Object container) {
    Class<?> type = container.getClass();
    if (type != HashMap.class
        && type != HashSet.class
        && type != ConcurrentHashMap.class
        && type != ConcurrentHashMap.KeySetView.class) {
      return 0;
    }
    Spliterator<?> rest =
        (container instanceof Map<?, ?> map ? map.keySet() : (Set<?>) container).spliterator();
    int bits = 0;
    while (rest.trySplit() != null) {
      bits++;
    }
    return bits;
  }

  /**
   * Gives an empty hash table its saved length. Tables never shrink, so an initializer's that is
   * longer had been replaced by a handler, unless its field is final.
   *
   * @param field the field whose initializer has created the table, or null
   */
  public static Object withTable(Object empty, int bits, Member field) {
    boolean isMap = empty.getClass() == HashMap.class;
    boolean isPlain = isMap || empty.getClass() == HashSet.class;
    if (bits == 0 || !(isPlain || ContainerKind.of(empty) == ContainerKind.CONCURRENT)) {
      return empty;
    }
    boolean isReplaced =
        isPlain
            && (field == null
                || (!Modifier.isFinal(field.getModifiers()) && tableBits(grown(empty, 1)) > bits));
    return grown(
        !isReplaced ? empty : isMap ? new HashMap<>(1 << bits) : new HashSet<>(1 << bits), bits);
  }

  /** A table grows with its entries, and keeps its length when they are removed. */
  private static Object grown(Object table, int bits) {
    for (int key = 0; (key & (key - 1)) != 0 || tableBits(table) < bits; key++) {
      if (table instanceof Map) {
        ((Map<Object, Object>) table).put(key, true);
      } else {
        ((Collection<Object>) table).add(key);
      }
    }
    return ContainerRules.cleared(table);
  }

  /**
   * A {@code JsonObject} or a wrapper is a view of a container, and several may show the same one.
   */
  public static Object contentOf(Object value) {
    if (value instanceof JsonObject object) {
      return ContainerTypes.unwrapped(object.getMap());
    }
    return ContainerTypes.unwrapped(value instanceof JsonArray array ? array.getList() : value);
  }
}
