package io.vertxraft.tools.benchmark.load;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.DataFormatException;
import org.HdrHistogram.Histogram;

/**
 * The measured result of a load.
 *
 * @param acknowledged operations that succeeded
 * @param failed operations that failed
 * @param nanos the measured duration
 * @param latencyMicros the latencies of successful operations; in an open loop, from their
 *     scheduled start
 * @param eachSecond the operations that succeeded per second, for each whole second in order
 * @param firstFailure the first failure's message, or the empty string
 */
public record LoadResult(
    long acknowledged,
    long failed,
    long nanos,
    Histogram latencyMicros,
    List<Long> eachSecond,
    String firstFailure) {
  /** Operations that succeeded per second. */
  public double perSecond() {
    return acknowledged * 1e9 / nanos;
  }

  /** Merges the results of two concurrent loads. */
  public LoadResult plus(LoadResult other) {
    Histogram both = latencyMicros.copy();
    both.add(other.latencyMicros);
    return new LoadResult(
        acknowledged + other.acknowledged,
        failed + other.failed,
        Math.max(nanos, other.nanos),
        both,
        IntStream.range(0, Math.min(eachSecond.size(), other.eachSecond.size()))
            .mapToObj(second -> eachSecond.get(second) + other.eachSecond.get(second))
            .toList(),
        firstFailure.isEmpty() ? other.firstFailure : firstFailure);
  }

  /** As words on one line. */
  public String encode() {
    ByteBuffer bytes = ByteBuffer.allocate(latencyMicros.getNeededByteBufferCapacity());
    latencyMicros.encodeIntoCompressedByteBuffer(bytes);
    bytes.flip();
    byte[] histogram = new byte[bytes.remaining()];
    bytes.get(histogram);
    return String.join(
        " ",
        Long.toString(acknowledged),
        Long.toString(failed),
        Long.toString(nanos),
        Base64.getEncoder().encodeToString(histogram),
        eachSecond.stream().map(Object::toString).collect(Collectors.joining(",")),
        firstFailure.replaceAll("\\s+", " ").strip());
  }

  /** Decodes the output of {@link #encode}. */
  public static LoadResult decode(String line) throws DataFormatException {
    String[] words = line.split(" ", 6);
    ByteBuffer histogram = ByteBuffer.wrap(Base64.getDecoder().decode(words[3]));
    return new LoadResult(
        Long.parseLong(words[0]),
        Long.parseLong(words[1]),
        Long.parseLong(words[2]),
        Histogram.decodeFromCompressedByteBuffer(histogram, 0),
        Arrays.stream(words[4].split(",", -1))
            .filter(rate -> !rate.isEmpty())
            .map(Long::valueOf)
            .toList(),
        words.length > 5 ? words[5] : "");
  }
}
