package io.vertxraft.coordination.impl.codec;

import java.util.List;

/** An event bus consumer of a node. */
public record Registration(String address, long seq) {
  void write(Out out) {
    out.text(address).number(seq);
  }

  static List<Registration> readAll(In in) {
    return in.list(Protocol.REGISTRATIONS_MAX, each -> new Registration(in.text(), in.number()));
  }
}
