package io.vertxraft.app.impl.json;

import com.fasterxml.jackson.databind.JavaType;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Codec;
import io.vertxraft.app.impl.browse.Form;
import io.vertxraft.app.impl.format.CallMarks;
import io.vertxraft.app.impl.json.Differences.Name;
import io.vertxraft.app.impl.types.CallerClasses;
import io.vertxraft.app.impl.types.Components;
import io.vertxraft.impl.json.JsonMapping;
import io.vertxraft.impl.json.Redaction;
import io.vertxraft.impl.process.OutOfMemory;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** The JSON of one type of a transactional model; see {@link StoredFormats}. Thread-safe. */
public final class StoredJson {
  /** Ends a failed round-trip check. Other models replicate that text, so it never changes. */
  private static final String ADVICE_TO_EXCLUDE = "or exclude it with transient or @JsonIgnore";

  private static final String ADVICE_FOR_STORED =
      "by changing the annotation, creator or serializer that omits or alters it; a call must"
          + " carry every component of a stored class";

  private final StoredFormats formats;
  private final JavaType type;
  private final String what;
  private final JsonFormat ordinary;
  private final JsonFormat format;
  private final boolean holdsStored;

  /** Names the components that the ordinary format ignores; empty if there are none. */
  private final String ignored;

  /** The codecs of writes in the two formats, each from its first use. */
  private final Map<JsonFormat, Codec<Object>> codecs = new ConcurrentHashMap<>(2);

  StoredJson(
      StoredFormats formats,
      JavaType type,
      String what,
      JsonFormat ordinary,
      JsonFormat format,
      List<JavaType> stored) {
    this.formats = formats;
    this.type = type;
    this.what = what;
    this.ordinary = ordinary;
    this.format = format;
    this.holdsStored = !stored.isEmpty();
    this.ignored =
        stored.stream()
            .map(JavaType::getRawClass)
            .flatMap(
                owner ->
                    formats.ignored(ordinary, owner).stream()
                        .map(name -> owner.getSimpleName() + "." + name))
            .sorted()
            .collect(Collectors.joining(", "));
  }

  /** Returns the format that encodes and decodes the type. */
  public JsonFormat format() {
    return format;
  }

  /** Returns the form in which an operator types a write or query. */
  public Form form() {
    return format.formOf(type);
  }

  /** Returns whether the type can hold a record of a stored class. */
  public boolean holdsStored() {
    return holdsStored;
  }

  /** Returns the codec of a write or query, given that of the {@link #format}. */
  public Codec<Object> inputCodec(Codec<Object> codec) {
    return holdsStored
        ? Codec.of(value -> encode(codec, value).appendByte(CallMarks.ALL_WRITTEN), codec::decode)
        : codec;
  }

  /** Returns the codec of a reply or event, given that of the {@link #format}. */
  public Codec<Object> outputCodec(Codec<Object> codec) {
    return holdsStored ? Codec.of(value -> encode(codec, value), codec::decode) : codec;
  }

  /** Corrects the advice of a failure, because no annotation excludes a stored component. */
  private static Buffer encode(Codec<Object> codec, Object value) throws Exception {
    try {
      return codec.encode(value);
    } catch (IllegalArgumentException e) {
      throw JsonMapping.isReplicated(e)
          ? new IllegalArgumentException(
              e.getMessage().replace(ADVICE_TO_EXCLUDE, ADVICE_FOR_STORED))
          : e;
    }
  }

  /**
   * Names the ignored components of a write or query if the ordinary format would decode it as
   * another value; otherwise returns null. For {@code User(name, @JsonIgnore hash)}, that is {@code
   * User.hash} if the hash is set.
   *
   * @param codec has encoded it
   */
  public String lostInOrdinaryFormat(Codec<Object> codec, Buffer json) {
    if (ignored.isEmpty()) {
      return null;
    }
    Codec<Object> earlier = codecOf(ordinary);
    try {
      return codec.encode(earlier.decode(json)).equals(json) ? null : ignored;
    } catch (Exception refused) {
      OutOfMemory.rethrowFrom(refused);
      return ignored;
    }
  }

  /**
   * Returns how the classes that have encoded a write differ from those that have decoded it.
   *
   * <p>A difference counts only if this release's own JSON of the write lacks it, so a caller of
   * this release has none. If {@code User(name, nick)} writes {@code {"name":"ada","nick":null,
   * "initial":"a"}}, a caller that omits {@code nick} lacks that component, and the computed {@code
   * initial} is no further one.
   */
  public CallerClasses callerOf(Buffer json, Object write) {
    Buffer own = ownJson(write, json.getByte(json.length() - 1) == CallMarks.ALL_WRITTEN);
    if (json.equals(own)) {
      return new CallerClasses();
    }
    Differences found = differencesIn(json);
    return toCaller(own == null ? found : found.minus(differencesIn(own)), write);
  }

  /**
   * Returns the JSON that a caller of this release sends for a write, or null if it cannot send it.
   *
   * @param isAllWritten false for a caller whose library has only the ordinary format
   */
  private Buffer ownJson(Object write, boolean isAllWritten) {
    try {
      return (isAllWritten ? inputCodec(codecOf(format)) : codecOf(ordinary)).encode(write);
    } catch (Exception refused) {
      OutOfMemory.rethrowFrom(refused);
      return null;
    }
  }

  private Codec<Object> codecOf(JsonFormat chosen) {
    return codecs.computeIfAbsent(chosen, key -> key.inputCodec(type, what));
  }

  private Differences differencesIn(Buffer json) {
    try {
      return formats.readerOf(format).read(type, json);
    } catch (IOException e) {
      throw new IllegalArgumentException(Redaction.of(e, type.getRawClass()));
    }
  }

  private CallerClasses toCaller(Differences found, Object write) {
    CallerClasses caller = new CallerClasses();
    found.further().keySet().forEach(name -> caller.addFurther(name.owner(), name.text()));
    for (Name name : found.absent().keySet()) {
      Components components = formats.stored(name.owner()).components();
      int index = components.names().indexOf(name.text());
      // The handler's own records are needed: a default may differ between two decodings.
      format.forEachObject(
          write,
          record -> {
            if (record.getClass() == name.owner()) {
              caller.addMissing(record, name.text(), components.get(record, index));
            }
          });
    }
    return caller;
  }
}
