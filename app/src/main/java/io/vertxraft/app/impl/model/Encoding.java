package io.vertxraft.app.impl.model;

import com.fasterxml.jackson.databind.JavaType;
import io.vertx.core.buffer.Buffer;
import io.vertxraft.Codec;
import io.vertxraft.app.impl.format.ModelCapability;
import io.vertxraft.app.impl.json.Description;
import io.vertxraft.app.impl.json.JsonFormat;
import io.vertxraft.app.impl.json.Losses;
import io.vertxraft.app.impl.json.SortedInputs;
import io.vertxraft.app.impl.json.StoredJson;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * How the values of one type are encoded.
 *
 * @param codec for the newest format version
 * @param unmarked for a group without {@link ModelCapability#SORTED_INPUTS}
 * @param legacy for a group without {@link ModelCapability#ORDERED_VALUES}
 * @param limited returns {@code codec} for a caller's write of at most so many bytes
 * @param losses the fields that a write or query loses on its way to the handler
 * @param stored null unless the value is the JSON of a transactional model's write or query
 * @param isLarge whether encoding a value takes too long for an event loop
 */
public record Encoding(
    Codec<Object> codec,
    Codec<Object> unmarked,
    Codec<Object> legacy,
    IntFunction<Codec<Object>> limited,
    Description description,
    Losses losses,
    StoredJson stored,
    Predicate<Object> isLarge) {
  static Encoding of(Codec<Object> own) {
    return new Encoding(
        own, own, own, bytesMax -> own, Description.OPAQUE, Losses.NONE, null, value -> false);
  }

  /** Returns JSON that obeys all annotations, also those of the classes in rows. */
  static Encoding json(
      JsonFormat json, JavaType type, boolean isInput, String what, Set<Class<?>> inRows) {
    Codec<Object> codec = isInput ? json.inputCodec(type, what) : json.outputCodec(type, what);
    // A timer must hold the same bytes in a replay of an earlier format version.
    Codec<Object> unmarked =
        Codec.of(
            value -> SortedInputs.withoutMarks(codec.encode(value)),
            bytes -> codec.decode(SortedInputs.withoutMarks(bytes)));
    IntFunction<Codec.Step<Object, Buffer>> encoder = isInput ? json.limitedEncoder(type) : null;
    return new Encoding(
        codec,
        isInput ? unmarked : codec,
        json.legacyCodec(type, isInput, what),
        bytesMax -> isInput ? Codec.of(encoder.apply(bytesMax), codec::decode) : codec,
        json.describe(type),
        isInput ? json.lossesOf(type, inRows) : Losses.NONE,
        null,
        json::isLarge);
  }

  /** Returns the JSON of a transactional model. */
  static Encoding json(StoredJson stored, JavaType type, boolean isInput, String what) {
    Encoding json = json(stored.format(), type, isInput, what, Set.of());
    UnaryOperator<Codec<Object>> codec = isInput ? stored::inputCodec : stored::outputCodec;
    return new Encoding(
        codec.apply(json.codec),
        codec.apply(json.unmarked),
        json.legacy,
        bytesMax -> codec.apply(json.limited.apply(bytesMax)),
        json.description,
        json.losses,
        isInput ? stored : null,
        json.isLarge);
  }

  Codec<Object> at(int formatVersion) {
    if (ModelCapability.SORTED_INPUTS.isIn(formatVersion)) {
      return codec;
    }
    return ModelCapability.ORDERED_VALUES.isIn(formatVersion) ? unmarked : legacy;
  }

  /** Returns the encoding of an {@code Optional} of this type. */
  Encoding optional() {
    return new Encoding(
        optional(codec),
        optional(unmarked),
        optional(legacy),
        bytesMax -> optional(codec),
        description,
        losses,
        null,
        isLarge);
  }

  /** Encodes an empty value as no bytes, and marks a present one, whose bytes may be empty too. */
  private static Codec<Object> optional(Codec<Object> present) {
    return Codec.of(
        value ->
            ((Optional<?>) value).isEmpty()
                ? Buffer.buffer()
                : Buffer.buffer(" ").appendBuffer(present.encode(((Optional<?>) value).get())),
        bytes ->
            bytes.length() == 0
                ? Optional.empty()
                : Optional.of(present.decode(bytes.slice(1, bytes.length()))));
  }
}
