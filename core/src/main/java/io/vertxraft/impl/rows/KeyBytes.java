package io.vertxraft.impl.rows;

import static io.vertxraft.impl.text.Text.format;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;

/**
 * Encodes a key as a sequence of parts, so that the unsigned order of the bytes is the natural
 * order of the parts. Each part begins with a tag, so a key can be read without its class.
 */
public final class KeyBytes {
  /** The longest encoded key: {@value}. */
  public static final int BYTES_MAX = 4_096;

  private static final int FALSE = 0x02;
  private static final int TRUE = 0x03;
  private static final int TEXT = 0x04;
  private static final int UUID_TAG = 0x05;
  private static final int INSTANT = 0x06;
  private static final int DATE = 0x07;

  /** The tags of negative and positive decimals are one below and one above. */
  private static final int DECIMAL_ZERO = 0x09;

  private static final int DOUBLE = 0x0b;
  private static final int FLOAT = 0x0c;
  private static final int DURATION = 0x0d;
  private static final int MONTH = 0x0e;
  private static final int DATE_TIME = 0x0f;

  /** A whole number's tag is below or above this by the count of its bytes. */
  private static final int WHOLE_ZERO = 0x18;

  /** Only an index has nulls, which follow all values. */
  private static final int NULL = 0x7f;

  /** A decoded decimal has no exponent unless it would need more trailing zeros. */
  private static final int PLAIN_ZEROS_MAX = 64;

  private byte[] bytes = new byte[32];
  private int length;
  private int bytesMax = BYTES_MAX;

  /** Returns an encoder without {@link #BYTES_MAX}, for keys that are never stored. */
  public static KeyBytes unlimited() {
    KeyBytes key = new KeyBytes();
    key.bytesMax = Integer.MAX_VALUE;
    return key;
  }

  /**
   * Appends a {@code String}, {@code Long}, {@code Boolean}, {@code BigDecimal}, {@code Double},
   * {@code Float}, {@code UUID}, {@code Instant}, {@code Duration}, {@code YearMonth}, {@code
   * LocalDateTime}, {@code LocalDate} or null.
   *
   * @throws IllegalArgumentException if the key exceeds {@link #BYTES_MAX}
   */
  public KeyBytes add(Object part) {
    if (part instanceof String text) {
      addTextPrefix(text).put(0);
    } else if (part instanceof Long number) {
      addWhole(number);
    } else if (part instanceof Boolean flag) {
      put(flag ? TRUE : FALSE);
    } else if (part instanceof BigDecimal number) {
      addDecimal(number);
    } else if (part instanceof UUID id) {
      put(UUID_TAG);
      put(id.getMostSignificantBits() ^ Long.MIN_VALUE, Long.BYTES);
      put(id.getLeastSignificantBits() ^ Long.MIN_VALUE, Long.BYTES);
    } else if (part instanceof Instant instant) {
      addPair(INSTANT, instant.getEpochSecond(), instant.getNano());
    } else if (part instanceof Double real) {
      put(DOUBLE);
      put(ordered(Double.doubleToLongBits(real)) ^ Long.MIN_VALUE, Long.BYTES);
    } else if (part instanceof Float real) {
      put(FLOAT);
      put(ordered(Float.floatToIntBits(real)) ^ Integer.MIN_VALUE, Integer.BYTES);
    } else if (part instanceof Duration duration) {
      addPair(DURATION, duration.getSeconds(), duration.getNano());
    } else if (part instanceof YearMonth month) {
      addPair(MONTH, month.getYear(), month.getMonthValue());
    } else if (part instanceof LocalDateTime time) {
      addPair(DATE_TIME, time.toLocalDate().toEpochDay(), time.toLocalTime().toNanoOfDay());
    } else if (part == null) {
      put(NULL);
    } else {
      put(DATE);
      addWhole(((LocalDate) part).toEpochDay());
    }
    return this;
  }

  /** Appends the bytes with which every text begins that starts with this one. */
  public KeyBytes addTextPrefix(String text) {
    put(TEXT);
    // Encoding each UTF-16 unit keeps the order of String.compareTo, and unpaired surrogates.
    for (int i = 0; i < text.length(); i++) {
      char unit = text.charAt(i);
      if (unit <= 1) {
        put(0x101 + unit, 2);
      } else if (unit < 0x80) {
        put(unit);
      } else if (unit < 0x800) {
        put(0xc080 | ((unit >> 6) << 8) | (unit & 0x3f), 2);
      } else {
        put(0xe08080 | ((unit >> 12) << 16) | (((unit >> 6) & 0x3f) << 8) | (unit & 0x3f), 3);
      }
    }
    return this;
  }

  /** Maps IEEE 754 bits to a number with the order of {@link Double#compare}, and back. */
  private static long ordered(long bits) {
    return bits < 0 ? bits ^ Long.MAX_VALUE : bits;
  }

  private static int ordered(int bits) {
    return bits < 0 ? bits ^ Integer.MAX_VALUE : bits;
  }

  private void addPair(int tag, long major, long minor) {
    put(tag);
    addWhole(major);
    addWhole(minor);
  }

  private void addWhole(long number) {
    int count = (Long.SIZE + 7 - Long.numberOfLeadingZeros(number < 0 ? ~number : number)) / 8;
    count = number < 0 ? Math.max(1, count) : count;
    put(WHOLE_ZERO + (number < 0 ? -count : count));
    put(number, count);
  }

  /** Writes the exponent and the significant digits, both inverted for a negative number. */
  private void addDecimal(BigDecimal number) {
    int sign = number.signum();
    put(DECIMAL_ZERO + sign);
    if (sign == 0) {
      return;
    }
    if (number.unscaledValue().bitLength() > 4L * bytesMax) {
      throw tooLong();
    }
    String digits = number.unscaledValue().abs().toString();
    addWhole(sign * ((long) digits.length() - number.scale()));
    int end = digits.length();
    while (digits.charAt(end - 1) == '0') {
      end--;
    }
    int mask = sign < 0 ? 0xff : 0;
    for (int i = 0; i < end; i++) {
      put(digits.charAt(i) ^ mask);
    }
    put(mask);
  }

  private void put(long value, int count) {
    for (int i = count - 1; i >= 0; i--) {
      put((int) (value >>> (8 * i)));
    }
  }

  private void put(int value) {
    if (length == bytes.length) {
      if (length == bytesMax) {
        throw tooLong();
      }
      bytes = Arrays.copyOf(bytes, 2 * length);
    }
    bytes[length++] = (byte) value;
  }

  private static IllegalArgumentException tooLong() {
    return new InvalidData(
        format("the key has more than %d bytes: use an id or a hash as the key", BYTES_MAX));
  }

  /** Returns the key. */
  public byte[] toArray() {
    return Arrays.copyOf(bytes, length);
  }

  /**
   * Returns the parts of a key.
   *
   * @throws IllegalArgumentException if the bytes are no key
   */
  public static List<Object> parts(byte[] key) {
    List<Object> parts = new ArrayList<>(2);
    ByteBuffer in = ByteBuffer.wrap(key);
    try {
      while (in.hasRemaining()) {
        parts.add(part(in));
      }
    } catch (BufferUnderflowException | DateTimeException | ArithmeticException e) {
      throw new IllegalArgumentException("the key is truncated or out of range", e);
    }
    return parts;
  }

  private static Object part(ByteBuffer in) {
    int tag = in.get();
    return switch (tag) {
      case NULL -> null;
      case FALSE, TRUE -> tag == TRUE;
      case TEXT -> text(in);
      case UUID_TAG -> new UUID(in.getLong() ^ Long.MIN_VALUE, in.getLong() ^ Long.MIN_VALUE);
      case INSTANT -> Instant.ofEpochSecond(whole(in.get(), in), whole(in.get(), in));
      case DATE -> LocalDate.ofEpochDay(whole(in.get(), in));
      case DOUBLE -> Double.longBitsToDouble(ordered(in.getLong() ^ Long.MIN_VALUE));
      case FLOAT -> Float.intBitsToFloat(ordered(in.getInt() ^ Integer.MIN_VALUE));
      case DURATION -> Duration.ofSeconds(whole(in.get(), in), whole(in.get(), in));
      case MONTH ->
          YearMonth.of(Math.toIntExact(whole(in.get(), in)), Math.toIntExact(whole(in.get(), in)));
      case DATE_TIME ->
          LocalDate.ofEpochDay(whole(in.get(), in))
              .atTime(LocalTime.ofNanoOfDay(whole(in.get(), in)));
      case DECIMAL_ZERO -> BigDecimal.ZERO;
      case DECIMAL_ZERO - 1, DECIMAL_ZERO + 1 -> decimal(tag - DECIMAL_ZERO, in);
      default -> whole(tag, in);
    };
  }

  private static String text(ByteBuffer in) {
    StringBuilder text = new StringBuilder();
    for (int first; (first = in.get() & 0xff) != 0; ) {
      if (first < 0x80) {
        text.append((char) (first == 1 ? in.get() - 1 : first));
      } else if (first < 0xe0) {
        text.append((char) (((first & 0x1f) << 6) | (in.get() & 0x3f)));
      } else {
        text.append((char) ((first << 12) | ((in.get() & 0x3f) << 6) | (in.get() & 0x3f)));
      }
    }
    return text.toString();
  }

  private static long whole(int tag, ByteBuffer in) {
    int count = Math.abs(tag - WHOLE_ZERO);
    if (count > Long.BYTES) {
      throw new IllegalArgumentException(format("the key has the unknown tag %d", tag & 0xff));
    }
    long number = tag < WHOLE_ZERO ? -1 : 0;
    for (int i = 0; i < count; i++) {
      number = (number << 8) | (in.get() & 0xff);
    }
    return number;
  }

  private static BigDecimal decimal(int sign, ByteBuffer in) {
    long exponent = sign * whole(in.get(), in);
    StringBuilder digits = new StringBuilder(sign < 0 ? "-" : "+");
    for (int digit; (digit = (in.get() ^ (sign < 0 ? 0xff : 0)) & 0xff) != 0; ) {
      digits.append((char) digit);
    }
    int scale = Math.toIntExact(Math.subtractExact(digits.length() - 1, exponent));
    BigDecimal number = new BigDecimal(new BigInteger(digits.toString()), scale);
    return scale < 0 && scale >= -PLAIN_ZEROS_MAX ? number.setScale(0) : number;
  }
}
