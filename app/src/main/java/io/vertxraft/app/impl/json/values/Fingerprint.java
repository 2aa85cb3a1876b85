package io.vertxraft.app.impl.json.values;

import static io.vertxraft.impl.text.Text.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.POJONode;
import com.fasterxml.jackson.databind.node.ValueNode;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.app.impl.json.values.Shapes.Form;
import io.vertxraft.app.impl.json.values.Shapes.Property;
import io.vertxraft.app.impl.json.values.Shapes.Shape;
import io.vertxraft.app.impl.json.values.Sharing.Role;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * Hashes a graph of objects. An instance is used for one graph, on one thread.
 *
 * <p>{@link Mode#VALUES} gives the checksum that members compare. It depends on the names and
 * values of properties, but not on their order, the names of classes or the JDK. Changing it needs
 * a new format version. The other modes compare a state with its loaded snapshot in one process,
 * without holding both.
 *
 * <p>A shared object counts as a copy at each place, so sharing does not change a hash. An object
 * of a {@linkplain Cycles cycle} is added once, and a reference to it counts as its own values.
 */
public final class Fingerprint {
  /** The deepest nesting of objects and containers in a state. */
  public static final int DEPTH_MAX = 10_000;

  /** What is hashed. */
  public enum Mode {
    VALUES,
    /** The checksum of format version 1, which takes an entry by its text and omits details. */
    PLAIN_VALUES,
    /** As {@link #VALUES}, without following references to the objects of cycles. */
    OWN_VALUES,
    /** Also classes, orders and comparators. Finds the objects that are reached twice. */
    ORIGINAL,
    /** As {@link #ORIGINAL}, for a tree of which a load has dropped parts. */
    LOADED,
    /** Nothing: the objects are only counted. */
    SIZE
  }

  /** Ends a walk; its message continues the path. */
  public static final class Rejection extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    Rejection(String message) {
      super(message);
    }

    @Override
    public synchronized Throwable fillInStackTrace() {
      return this;
    }
  }

  /** The sum of the hashes of one field's values, and where the field was first reached. */
  private static final class Slot {
    final String path;
    long sum;

    Slot(String path) {
      this.path = path;
    }
  }

  /** The result for a large object, which is walked only once. */
  private record Memo(Class<?> type, long hash, long size, int height, int mutability, int home) {}

  /** An object of a cycle whose fields are yet to be hashed, and where it was first reached. */
  private record Node(Object object, int id, List<Field> path, int depth) {}

  /** The elements that a load has not kept in a container. */
  private static final class Dropped {
    long count;
    long sum;
  }

  private static final String LOST_COMPARATOR =
      " has a comparator that a load would lose: make it a static final field of the elements' class, or create the container in the initializer of a field; replace a descending view by Comparator.reverseOrder()";

  private static final Slot READ_ONLY = new Slot("a read-only wrapper");

  private static final long MULTIPLIER = 0x9e37_79b9_7f4a_7c15L;
  private static final int CHARS_PER_OBJECT = 64;
  private static final int SMALL_DEPTH_MAX = 100;
  private static final int PATH_STEPS_MAX = 16;

  /** Looking for cycles takes time, which a shallower state is spared. */
  private static final int CYCLE_SEARCH_DEPTH = 16;

  private static final int LARGE_OBJECTS_MIN = 64;
  private static final long SIZE_MAX = 1L << 40;

  /** Receives each object that consists of its fields, possibly more than once. */
  public Consumer<Object> objects = object -> {};

  private final Shapes shapes;
  private final Mode mode;
  private final boolean isExact;
  private final IdentityHashMap<Field, Slot> slots = new IdentityHashMap<>();

  /** The path at which each class was first reached, in that order. */
  private final Map<Class<?>, String> classes = new LinkedHashMap<>();

  private final IdentityHashMap<Object, Dropped> dropped = new IdentityHashMap<>(2);
  private final Set<Object> identified = Cycles.identitySet();
  private final Set<Object> open = Cycles.identitySet();
  private final Set<Object> largeClasses = Cycles.identitySet();
  private final IdentityHashMap<Object, Memo> memos = new IdentityHashMap<>(2);
  private final Set<Object> repeatedLarge = Cycles.identitySet();
  private IdentityHashMap<Object, Long> references = new IdentityHashMap<>(2);
  private final Deque<Node> nodes = new ArrayDeque<>();

  /** Null until a cycle is suspected. */
  private Set<Object> cyclic;

  private Fingerprint ownValues;
  private int home;

  /** The levels above the current object that {@link #path} omits. */
  private int baseDepth;

  private int deepest;

  /** The objects within the current one so far, including repetitions. */
  private long size;

  /** The fields from the root to the current object; null stands for an element. */
  private final List<Field> path = new ArrayList<>();

  /** The objects so far, with the last field on their path. */
  private Reached<Slot> reached;

  private Sharing sharing = new Sharing();
  private final IdentityHashMap<Slot, String> losses = new IdentityHashMap<>(2);
  private int openShared;

  /** The highest {@link Shapes#mutability} within the current object so far. */
  private int mutability;

  private Object key;

  /** Whether the hash code of {@link #key} covers the current object. */
  private boolean isHashed;

  private boolean isDropping;

  private Slot slot = new Slot("");
  private boolean hasComparators;
  private long budget = Long.MAX_VALUE;
  private long ofIdentified;
  private long value;
  private boolean hasDropped;
  private boolean hasShortenedArgument;

  public Fingerprint(Shapes shapes, Mode mode) {
    this.shapes = shapes;
    this.mode = mode;
    this.isExact = mode == Mode.ORIGINAL || mode == Mode.LOADED;
  }

  /** Returns whether a tree has more than so many objects, in time that is bounded by that. */
  public static boolean exceeds(Shapes shapes, Object root, int objects) {
    Fingerprint count = new Fingerprint(shapes, Mode.SIZE);
    count.budget = objects;
    try {
      count.visit(root);
      return false;
    } catch (Rejection tooLarge) {
      return true;
    }
  }

  /**
   * Hashes the graph.
   *
   * @throws Rejection if no snapshot can hold it
   */
  public long of(Object root) {
    // A search also finds the objects that a serializer has written without marks.
    cyclic = hasDropped ? cyclic : null;
    try {
      return walk(root);
    } catch (Rejection mayBeCycle) {
      reached = null;
      cyclic = Cycles.of(root, shapes);
      if (cyclic.isEmpty()) {
        throw mayBeCycle;
      }
    }
    ownValues = null;
    sharing = mode == Mode.ORIGINAL ? new Sharing() : sharing;
    sharing.resetCounts();
    List.of(slots, classes, memos, references).forEach(Map::clear);
    List.of(nodes, path, open, identified, repeatedLarge).forEach(Collection::clear);
    key = null;
    openShared = 0;
    ofIdentified = 0;
    size = 0;
    budget = Long.MAX_VALUE;
    return walk(root);
  }

  private long walk(Object root) {
    reached = mode == Mode.ORIGINAL ? new Reached<>() : null;
    long ofRoot = visit(root);
    visitNodes();
    value = mix(ofRoot, ofIdentified);
    sharing.classes = classes.keySet();
    reached = null;
    return value;
  }

  /** Takes the objects of cycles breadth first, which keeps their definitions near the root. */
  private void visitNodes() {
    for (Node node; (node = nodes.poll()) != null; path.clear()) {
      path.addAll(node.path());
      baseDepth = mode == Mode.ORIGINAL ? node.depth() - path.size() : 0;
      home = node.id();
      long content = composite(node.object());
      ofIdentified += content;
    }
  }

  public Sharing sharing() {
    return sharing;
  }

  /** Returns whether repeating the large shared objects would multiply the size, and exceed one. */
  public boolean repeatsMoreThan(long objects) {
    return size > objects && size > 4 * (Long.MAX_VALUE - budget);
  }

  /** Links the large shared objects that JSON writes as objects or arrays. */
  public void linkRepeated() {
    for (Object object : repeatedLarge) {
      Shape shape = object instanceof Buffer ? null : shapes.of(object.getClass());
      if (object instanceof Object[]
          || (shape != null
              && !shape.hasIdentity()
              && (shape.form() == Form.FIELDS || shape.form() == Form.CONTAINER))) {
        Role role = cyclic != null && cyclic.contains(object) ? Role.CYCLIC : Role.DEFINITION;
        sharing.link(object, shape, role, memos.get(object).home());
      }
    }
  }

  /** Drops the references to the live state. */
  public void release() {
    sharing.release();
    memos.clear();
    references = null;
    List.of(identified, repeatedLarge).forEach(Set::clear);
    cyclic = null;
    ownValues = null;
  }

  /** Notes that a load has kept a view, which lacks the elements that its map drops. */
  public void addView() {
    hasShortenedArgument = true;
  }

  /** Notes an object of a cycle, which no search would find once a load has dropped it. */
  public void addCyclic(Object object) {
    cyclic = cyclic == null ? Cycles.identitySet() : cyclic;
    cyclic.add(object);
  }

  /** Adds an element that a load does not keep; its container is hashed later. */
  public void addDropped(Object container, Object key, Object element, boolean isArgument) {
    Dropped rest = dropped.computeIfAbsent(container, first -> new Dropped());
    long kept =
        container instanceof Map<?, ?> map ? map.size() : ((Collection<?>) container).size();
    isDropping = true;
    long hash =
        container instanceof Map ? mix(visitKey(key, container), visit(element)) : visit(element);
    visitNodes();
    isDropping = false;
    rest.sum += mix(hash, isOrdered(container) ? kept + rest.count : 0);
    rest.count++;
    hasDropped = true;
    hasShortenedArgument |= isArgument;
  }

  /** Returns whether a constructor or a comparator may have missed the dropped elements. */
  public boolean mayNeedDropped(Fingerprint original) {
    return hasShortenedArgument || (hasDropped && (original.hasComparators || cyclic != null));
  }

  /** Returns the path and the description of a difference from a loaded tree, or null. */
  public String differenceFrom(Fingerprint loaded) {
    if (value == loaded.value) {
      return sharing.lostIn(loaded.sharing);
    }
    for (Map.Entry<Class<?>, String> each : classes.entrySet()) {
      if (!loaded.classes.containsKey(each.getKey())) {
        return each.getValue() + lost(each.getKey());
      }
    }
    return pathOfDifference(loaded)
        + " would be loaded with another value, order or capacity: declare the exact types of its numbers, check its keys, its comparator, its constructor and its serializer, which must not follow the order of a hash table, or exclude it with transient";
  }

  /** Returns the path of the innermost field that differs. */
  public String pathOfDifference(Fingerprint loaded) {
    return slots.entrySet().stream()
        .filter(
            each ->
                !loaded.slots.containsKey(each.getKey())
                    || loaded.slots.get(each.getKey()).sum != each.getValue().sum)
        .map(each -> each.getValue().path)
        .max(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()))
        .orElse("");
  }

  private String lost(Class<?> type) {
    if (Comparator.class.isAssignableFrom(type)) {
      return LOST_COMPARATOR;
    }
    String remedy =
        "declare its exact type, or a sealed interface; in a JSON tree, store its JSON, as from JsonObject.mapFrom; make a lock transient";
    if (Map.Entry.class.isAssignableFrom(type)) {
      remedy = "copy it with Map.entry(key, value)";
    } else if (Map.class.isAssignableFrom(type) || Collection.class.isAssignableFrom(type)) {
      remedy =
          Fields.isOfJdk(type)
              ? "create it in the initializer of a field, or use a plain container"
              : "use a container of the JDK, and evict elements in the handler";
    } else if (shapes.of(type).form() == Form.JSON && !Fields.isOfJdk(type)) {
      remedy =
          "use maps and lists of the JDK, or declare a class whose serializer has a fixed order, such as a sorted one";
    }
    return format(
        " holds a %s, which would be loaded as another class: %s", type.getName(), remedy);
  }

  /** Returns the path and the description of the first comparator, or null if there is none. */
  public String lostComparator() {
    return classes.entrySet().stream()
        .filter(each -> Comparator.class.isAssignableFrom(each.getKey()))
        .map(each -> each.getValue() + LOST_COMPARATOR)
        .findFirst()
        .orElse(null);
  }

  private long visit(Object object) {
    size++;
    if (--budget < 0) {
      throw new Rejection("");
    }
    if (object == null) {
      return 1;
    }
    if (object instanceof String text) {
      spend(text.length());
      return hash(text);
    }
    if (object instanceof Long
        || object instanceof Integer
        || object instanceof Short
        || object instanceof Byte) {
      return mix(isExact ? classOfNumber(object) : 2, ((Number) object).longValue());
    }
    if (object instanceof Double || object instanceof Float) {
      return mix(
          isExact ? classOfNumber(object) : 3,
          Double.doubleToLongBits(((Number) object).doubleValue()));
    }
    if (object instanceof Boolean flag) {
      return flag ? 4 : 5;
    }
    if (object instanceof Optional<?> optional) {
      return visit(optional.orElse(null)) + (isExact ? note(Optional.class) : 0);
    }
    if (object instanceof Enum<?> constant) {
      return hash(constant.name()) + (isExact ? note(constant.getDeclaringClass()) : 0);
    }
    if (isExact && object instanceof ValueNode node) {
      return valueNode(node);
    }
    descend(0);
    if (cyclic != null && cyclic.contains(object) && shapes.isObject(object)) {
      return reference(object);
    }
    return isExact ? reach(object) : mode == Mode.SIZE ? composite(object) : once(object, null);
  }

  private long valueNode(ValueNode node) {
    JsonNode plain = node.isPojo() ? JsonNodes.plain(shapes.json(node)) : null;
    if (plain != null) {
      // Finds out whether the state shares the object, of which a load keeps only the JSON.
      visit(((POJONode) node).getPojo());
      return visit(plain);
    }
    sharing.needsMarks |= !ValueTypes.isPlainJson(node.numberValue());
    return mix(note(node.getClass()), hash(node.asText()));
  }

  /** A key has no marks, so that a load may lose the class of a number in it. */
  private long classOfNumber(Object number) {
    return key == null ? System.identityHashCode(number.getClass()) : note(number.getClass());
  }

  private void descend(int levels) {
    deepest = Math.max(deepest, path.size() + levels);
    if (baseDepth + path.size() + levels >= (mode == Mode.SIZE ? SMALL_DEPTH_MAX : DEPTH_MAX)) {
      throw new Rejection(
          format(
              "%s is nested more than %d levels deep: keep the elements in a list or map, and link them by ids",
              path(), DEPTH_MAX));
    }
  }

  private long visitKey(Object object, Object map) {
    Object outer = key;
    boolean wasHashed = isHashed;
    key = object;
    isHashed = map instanceof HashMap || map instanceof ConcurrentHashMap;
    long hash = visit(object);
    key = outer;
    isHashed = wasHashed;
    return hash;
  }

  /** Hashes a reference to an object of a cycle, and queues that object at the first one. */
  private long reference(Object object) {
    if (mode == Mode.OWN_VALUES) {
      return 0;
    }
    if (key != null && mode == Mode.ORIGINAL) {
      throw new Rejection(path() + " has a key that is part of a cycle: use its id as the key");
    }
    Long hash = references.get(object);
    if (hash == null) {
      ownValues = ownValues == null ? new Fingerprint(shapes, Mode.OWN_VALUES) : ownValues;
      ownValues.cyclic = cyclic;
      ownValues.path.clear();
      ownValues.path.addAll(path.subList(0, Math.min(path.size(), PATH_STEPS_MAX)));
      hash = ownValues.composite(object);
      references.put(object, hash);
      int id =
          mode == Mode.ORIGINAL
              ? sharing.link(object, shapes.of(object.getClass()), Role.CYCLIC, home)
              : 0;
      boolean isSibling = !nodes.isEmpty() && nodes.getLast().path().equals(ownValues.path);
      List<Field> at = isSibling ? nodes.getLast().path() : new ArrayList<>(ownValues.path);
      nodes.add(new Node(object, id, at, baseDepth + path.size()));
    }
    return hash;
  }

  /**
   * Walks a large object only once, so that sharing cannot make the time exponential.
   *
   * @param content the object without its wrappers, which takes time to find; null if not yet known
   */
  private long once(Object object, Object content) {
    boolean mayBeKnown = key == null && largeClasses.contains(object.getClass());
    Object identity = mayBeKnown && content == null ? ContainerTypes.contentOf(object) : content;
    Memo memo = mayBeKnown ? memos.get(identity) : null;
    if (memo != null && memo.type() == object.getClass()) {
      descend(memo.height());
      repeatedLarge.add(identity);
      size = Math.min(size + memo.size(), SIZE_MAX);
      mutability = Math.max(mutability, memo.mutability());
      return memo.hash();
    }
    boolean isTracked = path.size() > CYCLE_SEARCH_DEPTH && !identified.contains(object);
    if (isTracked && !open.add(object)) {
      throw new Rejection(path() + " contains itself: store a copy, or refer to it by an id");
    }
    long outerSize = size;

    int outerDeepest = deepest;
    size = 0;
    deepest = path.size();
    long hash = composite(object);
    if (size >= LARGE_OBJECTS_MIN && key == null) {
      identity = identity == null ? ContainerTypes.contentOf(object) : identity;
      if (!isDropping || sharing.of(identity) != null) {
        largeClasses.add(object.getClass());
        memos.put(
            identity,
            new Memo(
                object.getClass(),
                hash,
                size,
                deepest - path.size(),
                mutability,
                memo == null ? home : memo.home()));
      }
    }
    size = Math.min(size + outerSize, SIZE_MAX);
    deepest = Math.max(deepest, outerDeepest);
    if (isTracked) {
      open.remove(object);
    }
    return hash;
  }

  /** Counts how often an object is reached, except within the repetition of another. */
  private long reach(Object object) {
    Object identity = ContainerTypes.contentOf(object);
    Shape shape = object instanceof Buffer ? null : shapes.of(identity.getClass());
    int own = shapes.mutability(object, identity, shape);
    boolean isMutable = own > 0;
    boolean isLeaf = shape == null || shape.value() != null;
    // A key is written as text, and a value that changed within one would corrupt its map.
    boolean isValue = isLeaf ? (!isMutable || key != null) : (!isMutable && object == key);
    isValue |= key != null && isHashed && (object instanceof List || object instanceof Set);
    if (isValue || (shape != null && shape.hasIdentity())) {
      return composite(object);
    }
    int outer = mutability;
    mutability = own;
    Sharing.Shared found = sharing.of(identity);
    Slot place = isMutable && own != Shapes.WRITABLE ? READ_ONLY : slot;
    Slot first =
        mode == Mode.ORIGINAL && openShared == 0 ? reached.putIfAbsent(identity, place) : null;
    if (found == null && first != null) {
      found = sharing.add(identity);
    }
    int repeats = found == null || openShared > 0 || found.reaches++ == 0 ? 0 : 1;
    openShared += repeats;
    long hash = once(object, identity);
    openShared -= repeats;
    // No handler can tell the copies of a container apart that it reaches only through wrappers.
    if (first != null && (mutability == Shapes.WRITABLE || (isMutable && first != READ_ONLY))) {
      found.loss = found.loss == null ? lossOf(object, first) : found.loss;
      sharing.writableRepeats += mutability == Shapes.WRITABLE ? 1 : 0;
    }
    mutability = Math.max(mutability, outer);
    return hash;
  }

  private String lossOf(Object object, Slot first) {
    return losses.computeIfAbsent(
        slot,
        here ->
            format(
                "%s holds a mutable %s that is also reached through %s, but a key, a constructor or a serializer would make two of it in a load: copy it, or refer to it by an id",
                path(),
                object.getClass().getSimpleName(),
                first == here ? "another element" : first.path.replaceFirst("^\\.", "")));
  }

  private long composite(Object object) {
    if (object instanceof JsonObject || object instanceof JsonArray) {
      return tree(object);
    }
    if (isExact && object instanceof JsonNode node) {
      return container(JsonNodes.contentOf(node));
    }
    if (object instanceof Buffer buffer) {
      spend(buffer.length());
      return bytes(buffer.getBytes());
    }
    if (object instanceof AtomicReference<?> reference) {
      return element(reference.get());
    }
    Shape shape = shapes.of(object.getClass());
    long type = isExact && !shape.isPlain() ? note(object.getClass()) : shape.tag();
    if (shape.hasIdentity()) {
      if (identified.add(object)) {
        long content = fields(object, shape);
        ofIdentified += mix(type, content);
      }
      return type;
    }
    return mix(
        type,
        switch (shape.form()) {
          case CONTAINER -> container(object) + fields(object, shape);
          case ARRAY -> array(object);
          case FIELDS -> fields(object, shape);
          case ENTRY ->
              mode == Mode.PLAIN_VALUES ? leaf(object, shape) : entry((Map.Entry<?, ?>) object);
          case TEXT, JSON -> mode == Mode.SIZE ? 0 : leaf(object, shape);
        });
  }

  private long entry(Map.Entry<?, ?> entry) {
    return mix(visitKey(entry.getKey(), null), element(entry.getValue()));
  }

  private long leaf(Object object, Shape shape) {
    if (object instanceof UUID id) {
      return mix(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }
    // The JSON of a relative path depends on the working directory.
    boolean isJson =
        shape.form() == Form.JSON && (mode == Mode.PLAIN_VALUES || !(object instanceof Path));
    long hash = hash(isJson ? shapes.json(object) : object.toString());
    if (shape.value() == null) {
      return mix(hash, isExact && shape.comparesByValue() ? object.hashCode() : 0);
    }
    // The details of a calendar come from the locale of its process.
    boolean hasDetail = isExact || (mode == Mode.VALUES && !(object instanceof Calendar));
    String detail = hasDetail ? shape.value().detail().apply(object) : null;
    return mix(hash, detail == null ? 0 : hash(detail));
  }

  private long note(Class<?> type) {
    if (!classes.containsKey(type)) {
      classes.put(type, path());
    }
    return System.identityHashCode(type);
  }

  private long fields(Object object, Shape shape) {
    objects.accept(object);
    long sum = 0;
    Slot outer = slot;
    boolean wasHashed = isHashed;
    isHashed &= shape.comparesByValue();
    for (Property property : shape.properties()) {
      path.add(property.field());
      Slot own = isExact ? slots.get(property.field()) : outer;
      if (own == null) {
        own = new Slot(path());
        slots.put(property.field(), own);
      }
      slot = own;
      long hash = mix(property.name(), visit(property.read(object)));
      own.sum += hash;
      sum += hash;
      path.remove(path.size() - 1);
    }
    slot = outer;
    isHashed = wasHashed;
    return sum;
  }

  /**
   * Earlier releases have lost the order of maps and sets in a load, so members may differ in it.
   */
  private boolean isOrdered(Object container) {
    boolean isSequence = !(container instanceof Map || container instanceof Set);
    ContainerKind kind = ContainerKind.of(container);
    return isExact ? isSequence || kind.isOrdered() : isSequence && kind != ContainerKind.HEAP;
  }

  /** Hashes what a container does with further elements. */
  private long policy(Object container) {
    long policy = ContainerKind.of(container).ordinal();
    Comparator<?> comparator = ContainerKind.comparatorOf(container);
    if (comparator != null && comparator != ContainerRules.KEY_ORDER) {
      note(comparator.getClass());
      hasComparators = true;
      policy = mix(policy, ClosedFields.hashOf(comparator));
    }
    return container instanceof BlockingQueue<?> queue
            && queue.remainingCapacity() < Integer.MAX_VALUE
        ? mix(policy, (long) queue.size() + queue.remainingCapacity())
        : policy;
  }

  private long container(Object container) {
    long behaviour = isExact ? policy(container) : 0;
    int step = isOrdered(container) ? 1 : 0;
    long position = 0;
    long sum = 0;
    path.add(null);
    if (container instanceof Map<?, ?> map) {
      for (Map.Entry<?, ?> entry : map.entrySet()) {
        sum += mix(mix(visitKey(entry.getKey(), map), visit(entry.getValue())), position);
        position += step;
      }
    } else {
      for (Object element : (Collection<?>) container) {
        // A load may have added an element before the fields that its hash code uses.
        boolean isMisplaced =
            isExact
                && cyclic != null
                && container instanceof Set<?> set
                && cyclic.contains(element)
                && !set.contains(element);
        sum += mix(visit(element), isMisplaced ? -1 : position);
        position += step;
      }
    }
    path.remove(path.size() - 1);
    Dropped rest =
        dropped.isEmpty()
            ? null
            : dropped.remove(
                dropped.containsKey(container) ? container : ContainerTypes.contentOf(container));
    return mix(behaviour, sum + (rest == null ? 0 : rest.sum));
  }

  private long array(Object array) {
    if (array instanceof byte[] bytes) {
      return bytes(bytes);
    }
    long hash = 0;
    for (int i = 0; i < Array.getLength(array); i++) {
      hash = mix(hash, element(Array.get(array, i)));
    }
    return hash;
  }

  private long element(Object element) {
    path.add(null);
    long hash = visit(element);
    path.remove(path.size() - 1);
    return hash;
  }

  private long tree(Object tree) {
    long hash = 0;
    if (tree instanceof JsonObject object) {
      for (String name : object.fieldNames()) {
        if (name == null) {
          throw new Rejection(path() + " is a JsonObject with a null key: refuse such writes");
        }
        hash += mix(hash(name), inTree(object.getMap().get(name), object.getValue(name)));
      }
      return mix(6, hash);
    }
    JsonArray array = (JsonArray) tree;
    for (int i = 0; i < array.size(); i++) {
      hash = mix(hash, inTree(array.getList().get(i), array.getValue(i)));
    }
    return mix(7, hash);
  }

  /** A checksum takes a value as the getters convert it, since earlier releases load no more. */
  private long inTree(Object stored, Object converted) {
    boolean isNested = stored instanceof Map || stored instanceof List;
    sharing.needsMarks |= isExact && !ValueTypes.isPlainJson(converted);
    return element(isExact && !isNested ? stored : ValueTypes.normalized(converted));
  }

  private long bytes(byte[] bytes) {
    spend(bytes.length);
    Checksum checksum = new Checksum();
    checksum.write(bytes, 0, bytes.length);
    return mix(bytes.length, checksum.value());
  }

  /** Counts the bytes or characters of a value against the budget. */
  private void spend(int length) {
    budget -= length / CHARS_PER_OBJECT;
    size += length / CHARS_PER_OBJECT;
    if (budget < 0) {
      throw new Rejection("");
    }
  }

  private String path() {
    StringBuilder text = new StringBuilder();
    for (Field step : path.subList(0, Math.min(path.size(), PATH_STEPS_MAX))) {
      text.append(step == null ? "[*]" : "." + step.getName());
    }
    return text + (path.size() > PATH_STEPS_MAX ? "..." : "");
  }

  public static long hash(String text) {
    long hash = text.length();
    for (int i = 0; i < text.length(); i++) {
      hash = (hash ^ text.charAt(i)) * 0x1000_0000_01b3L;
    }
    return mix(8, hash);
  }

  /** Not linear, so that sums of the results do not cancel out. */
  public static long mix(long first, long second) {
    long mixed = (Long.rotateLeft((first + 1) * MULTIPLIER, 31) ^ second) * 0xbf58_476d_1ce4_e5b9L;
    mixed = (mixed ^ (mixed >>> 29)) * 0x94d0_49bb_1331_11ebL;
    return mixed ^ (mixed >>> 32);
  }
}
