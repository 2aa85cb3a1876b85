package io.vertxraft.console.impl.cluster;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertxraft.console.ClusterHealth;
import io.vertxraft.console.Explanation;
import io.vertxraft.console.impl.outage.Outage;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/**
 * Recent frames, compressed individually and bounded by age and size. The oldest are evicted first,
 * but those around the start and end of outages are retained in up to a quarter of the size.
 * Confined to the console's context; {@link Moment} is thread-safe.
 */
public final class HistoryRing {
  /** The estimated memory overhead per frame. */
  private static final int MOMENT_BYTES = 200;

  /** Frames this close to the start or end of an outage are retained. */
  private static final long AROUND_MS = 10_000;

  private final long historyMs;
  private final long bytesMax;
  private final TreeMap<Long, Moment> moments = new TreeMap<>();
  private final Deflater deflater = new Deflater(Deflater.BEST_SPEED, true);
  private final byte[] scratch = new byte[8 * 1024];
  private final TreeMap<Long, Moment> retained = new TreeMap<>();
  private List<Outage> outages = List.of();
  private long bytes;
  private long retainedBytes;

  /** A recorded frame. */
  public record Moment(
      long timeMs,
      ClusterHealth health,
      String leaderId,
      long term,
      String headline,
      byte[] deflated) {

    /** Returns the decompressed frame. Thread-safe. */
    public String frame() {
      Inflater inflater = new Inflater(true);
      try {
        inflater.setInput(deflated);
        ByteArrayOutputStream out = new ByteArrayOutputStream(8 * deflated.length);
        byte[] buffer = new byte[8 * 1024];
        while (!inflater.finished()) {
          out.write(buffer, 0, inflater.inflate(buffer));
        }
        return out.toString(StandardCharsets.UTF_8);
      } catch (DataFormatException e) {
        throw new IllegalStateException("a frame of the history cannot be inflated", e);
      } finally {
        inflater.end();
      }
    }

    private boolean isLike(Moment other) {
      return health == other.health
          && term == other.term
          && Objects.equals(leaderId, other.leaderId);
    }

    private int cost() {
      return deflated.length + headline.length() + MOMENT_BYTES;
    }
  }

  public HistoryRing(long historyMs, long bytesMax) {
    this.historyMs = historyMs;
    this.bytesMax = bytesMax;
  }

  /** Records a frame, replacing one with the same timestamp. */
  public void add(ClusterFrame frame) {
    if (historyMs == 0 || bytesMax == 0) {
      return;
    }
    Explanation explanation = frame.explanation();
    Moment moment =
        new Moment(
            frame.view().timeMs(),
            explanation.health(),
            explanation.leaderId(),
            frame.term(),
            explanation.headline(),
            deflate(frame.encoded()));
    // If the wall clock was set back, frames dated in the future would never expire.
    moments.tailMap(moment.timeMs(), true).values().forEach(gone -> bytes -= gone.cost());
    moments.tailMap(moment.timeMs(), true).clear();
    moments.put(moment.timeMs(), moment);
    bytes += moment.cost();
    while (!moments.isEmpty()
        && (bytes > bytesMax || moments.firstKey() < moment.timeMs() - historyMs)) {
      evict(moments.pollFirstEntry().getValue());
    }
  }

  /** Sets the outages around which frames are retained. */
  public void keepAround(List<Outage> known) {
    outages = known;
  }

  private void evict(Moment moment) {
    long timeMs = moment.timeMs();
    boolean isNearOutage =
        outages.stream()
            .anyMatch(
                outage ->
                    Math.abs(timeMs - outage.fromMs()) <= AROUND_MS
                        || (!outage.isOngoing() && Math.abs(timeMs - outage.toMs()) <= AROUND_MS));
    if (!isNearOutage || retained.putIfAbsent(timeMs, moment) != null) {
      bytes -= moment.cost();
      return;
    }
    retainedBytes += moment.cost();
    while (retainedBytes > bytesMax / 4) {
      int cost = retained.pollFirstEntry().getValue().cost();
      retainedBytes -= cost;
      bytes -= cost;
    }
  }

  private byte[] deflate(String text) {
    deflater.reset();
    deflater.setInput(text.getBytes(StandardCharsets.UTF_8));
    deflater.finish();
    ByteArrayOutputStream out = new ByteArrayOutputStream(2 * 1024);
    while (!deflater.finished()) {
      out.write(scratch, 0, deflater.deflate(scratch));
    }
    return out.toByteArray();
  }

  public long bytes() {
    return bytes;
  }

  /** Returns the newest frame at or before a time, else the oldest; null if there is none. */
  public Moment at(long timeMs) {
    if (moments.isEmpty()) {
      return null;
    }
    Map.Entry<Long, Moment> floor = moments.floorEntry(timeMs);
    if (floor != null) {
      return floor.getValue();
    }
    Map.Entry<Long, Moment> old = retained.floorEntry(timeMs);
    if (old == null || timeMs - old.getKey() > AROUND_MS) {
      old = retained.ceilingEntry(timeMs);
    }
    boolean isNear = old != null && Math.abs(timeMs - old.getKey()) <= AROUND_MS;
    return (isNear ? old : moments.firstEntry()).getValue();
  }

  public Long before(Moment moment) {
    Long recent = moments.lowerKey(moment.timeMs());
    return recent == null ? retained.lowerKey(moment.timeMs()) : recent;
  }

  public Long after(Moment moment) {
    Long old = retained.higherKey(moment.timeMs());
    return old == null ? moments.higherKey(moment.timeMs()) : old;
  }

  public Long firstMs() {
    return moments.isEmpty() ? null : moments.firstKey();
  }

  public Long lastMs() {
    return moments.isEmpty() ? null : moments.lastKey();
  }

  /** Returns the frames in an inclusive time range, oldest first. */
  public List<Moment> between(long fromMs, long toMs) {
    return fromMs > toMs
        ? List.of()
        : List.copyOf(moments.subMap(fromMs, true, toMs, true).values());
  }

  /** Downsamples evenly to at most {@code max} frames, keeping the first and the last. */
  public static List<Moment> thinned(List<Moment> all, int max) {
    if (all.size() <= max) {
      return all;
    }
    List<Moment> kept = new ArrayList<>(max);
    for (int i = 0; i < max; i++) {
      int at = max == 1 ? all.size() - 1 : (int) ((long) i * (all.size() - 1) / (max - 1));
      kept.add(all.get(at));
    }
    return kept;
  }

  /**
   * Returns the runs of frames with the same health, leader and term.
   *
   * @param gapMs a longer gap between two frames starts a new run
   */
  public static JsonArray spans(List<Moment> moments, long gapMs) {
    JsonArray spans = new JsonArray();
    int start = 0;
    for (int i = 1; i <= moments.size(); i++) {
      boolean goesOn =
          i < moments.size()
              && moments.get(i).isLike(moments.get(start))
              && moments.get(i).timeMs() - moments.get(i - 1).timeMs() <= gapMs;
      if (!goesOn) {
        spans.add(span(moments.subList(start, i)));
        start = i;
      }
    }
    return spans;
  }

  private static JsonObject span(List<Moment> run) {
    Moment first = run.get(0);
    return new JsonObject()
        .put("fromMs", first.timeMs())
        .put("toMs", run.get(run.size() - 1).timeMs())
        .put("health", first.health().name())
        .put("leaderId", first.leaderId())
        .put("term", first.term())
        .put("frames", run.size())
        .put("headline", first.headline());
  }

  /** Discards all frames and releases the compressor. */
  public void close() {
    moments.clear();
    retained.clear();
    retainedBytes = 0;
    bytes = 0;
    deflater.end();
  }
}
