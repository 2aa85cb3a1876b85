package io.vertxraft.impl.rows;

import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.json.JsonLists;
import io.vertxraft.impl.layers.Layer;
import io.vertxraft.impl.layers.Segments;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The files of one tree in a snapshot.
 *
 * @param changes the layers with the changes that were on the heap, in the order of their keys
 */
public record StoredTree(List<File> changes, List<Segment> segments) {
  /** A layer, with the sum of its weights. */
  public record File(String name, int weight) {
    JsonObject toJson() {
      return JsonObject.of("name", name, "weight", weight);
    }

    static File of(JsonObject json) {
      return new File(json.getString("name"), json.getInteger("weight"));
    }
  }

  /** A segment, with its low key in hexadecimal digits and its layers, newest first. */
  public record Segment(String low, List<File> layers) {
    public byte[] lowKey() {
      return HexFormat.of().parseHex(low);
    }

    JsonObject toJson() {
      return JsonObject.of("low", low, "layers", JsonLists.array(layers, File::toJson));
    }

    static Segment of(JsonObject json) {
      return new Segment(
          json.getString("low"), JsonLists.objects(json.getJsonArray("layers"), File::of));
    }
  }

  /** Describes layers, and passes them to a function that names them in the order of the files. */
  public static StoredTree of(List<Layer> changes, Segments files, Function<Layer, String> namer) {
    Function<List<Layer>, List<File>> named =
        layers -> layers.stream().map(each -> new File(namer.apply(each), each.weight())).toList();
    return new StoredTree(
        named.apply(changes),
        files.list().stream()
            .map(
                each ->
                    new Segment(HexFormat.of().formatHex(each.low()), named.apply(each.layers())))
            .toList());
  }

  /** Returns the files in their order in the snapshot. */
  public List<File> files() {
    return Stream.concat(
            changes.stream(), segments.stream().flatMap(each -> each.layers().stream()))
        .toList();
  }

  /** Returns the segments, which take over the layers that a function returns. */
  public Segments segmentsOf(Function<File, Layer> layers) {
    return new Segments(
        segments.stream()
            .map(
                each ->
                    new Segments.Segment(
                        each.lowKey(), each.layers().stream().map(layers).toList()))
            .toList());
  }

  JsonObject toJson() {
    return JsonObject.of(
        "changes",
        JsonLists.array(changes, File::toJson),
        "segments",
        JsonLists.array(segments, Segment::toJson));
  }

  static StoredTree parse(JsonObject json) {
    return new StoredTree(
        JsonLists.objects(json.getJsonArray("changes"), File::of),
        JsonLists.objects(json.getJsonArray("segments"), Segment::of));
  }
}
