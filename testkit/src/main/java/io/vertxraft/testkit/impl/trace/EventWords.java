package io.vertxraft.testkit.impl.trace;

import static io.vertxraft.impl.text.Text.format;

import io.vertxraft.protocol.AppendEntries;
import io.vertxraft.protocol.AppendEntriesReply;
import io.vertxraft.protocol.HardState;
import io.vertxraft.protocol.Heartbeat;
import io.vertxraft.protocol.HeartbeatReply;
import io.vertxraft.protocol.IntroductionReply;
import io.vertxraft.protocol.IntroductionRequest;
import io.vertxraft.protocol.LogEntry;
import io.vertxraft.protocol.PreVoteReply;
import io.vertxraft.protocol.PreVoteRequest;
import io.vertxraft.protocol.RaftMessage;
import io.vertxraft.protocol.TimeoutNow;
import io.vertxraft.protocol.VoteReply;
import io.vertxraft.protocol.VoteRequest;
import io.vertxraft.testkit.impl.trace.TraceEvent.LogChange;
import io.vertxraft.testkit.impl.trace.TraceEvent.Sent;
import io.vertxraft.testkit.impl.trace.TraceEvent.Start;
import io.vertxraft.testkit.impl.trace.TraceEvent.Stepped;
import io.vertxraft.testkit.impl.trace.TraceEvent.Stop;
import io.vertxraft.testkit.impl.trace.TraceEvent.Turn;
import io.vertxraft.testkit.impl.trace.TraceEvent.Write;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;

/** Describes an event and its effects briefly. Positions are written as term/index. */
final class EventWords {
  /** The legend of the symbols that {@link #of} and {@link Timeline} use. */
  static final String LEGEND =
      "-> leaves at once   => leaves after the write   <- is handled   -x is lost   -| is held back"
          + "   a/b term/index";

  private final boolean heartbeats;
  private final Map<String, NodeState> states = new LinkedHashMap<>();

  /**
   * Creates a formatter, which must receive the events in order.
   *
   * @param heartbeats whether to describe heartbeats that change nothing
   */
  EventWords(boolean heartbeats) {
    this.heartbeats = heartbeats;
  }

  /** Returns the lines that describe an event, possibly none. */
  List<String> of(TraceEvent event) {
    if (event instanceof Start start) {
      states.put(start.node(), start.state());
      return List.of("up, life " + start.life() + ": " + whole(start.state()));
    }
    if (event instanceof Stepped stepped) {
      return stepped(stepped);
    }
    if (event instanceof Turn turn) {
      return turn(turn);
    }
    states.remove(event.node());
    return List.of(halted(((Stop) event).how()));
  }

  /** Words for the end of a process. */
  static String halted(String how) {
    return "## " + how + " ##";
  }

  /** Returns whether a message is omitted from the timeline. */
  boolean isNoise(Object message) {
    boolean isHeartbeat = message instanceof Heartbeat || message instanceof HeartbeatReply;
    return (!heartbeats && isHeartbeat)
        || message instanceof IntroductionRequest
        || message instanceof IntroductionReply;
  }

  private List<String> stepped(Stepped event) {
    NodeState before = states.put(event.node(), event.state());
    String changes =
        before == null ? whole(event.state()) : changes(before, event.state(), event.change());
    if (event.message() == null) {
      return changes.isEmpty() ? List.of() : List.of(label(event) + changes);
    }
    if (changes.isEmpty() && isNoise(event.message())) {
      return List.of();
    }
    String received = "<- " + event.from() + " " + message(event.message());
    return List.of(changes.isEmpty() ? received : received + ": " + changes);
  }

  private static String label(Stepped event) {
    return switch (event.step()) {
      case TICK -> "timer: ";
      case PROPOSE -> "commands: ";
      default -> "";
    };
  }

  private static String whole(NodeState state) {
    String text = state.role() + " t" + state.term();
    if (state.votedFor() != null) {
      text += ", votes for " + state.votedFor();
    }
    return text
        + format(
            ", log to %d/%d, commit %d", state.lastTerm(), state.lastIndex(), state.commitIndex());
  }

  private static String changes(NodeState before, NodeState after, LogChange change) {
    StringJoiner words = new StringJoiner(", ");
    boolean newTerm = before.term() != after.term();
    if (newTerm || before.role() != after.role()) {
      words.add(after.role() + " t" + after.term());
    }
    if (after.votedFor() != null && (newTerm || !after.votedFor().equals(before.votedFor()))) {
      words.add("votes for " + after.votedFor());
    }
    if (!Objects.equals(before.leader(), after.leader())) {
      words.add(after.leader() == null ? "no leader" : "leader " + after.leader());
    }
    if (change != null && change.truncateFrom() > 0) {
      words.add("log cut from " + change.truncateFrom());
    }
    if (change != null && !change.append().isEmpty()) {
      words.add("log " + span(change.append()));
    }
    moved(words, "commit ", before.commitIndex(), after.commitIndex());
    moved(words, "durable ", before.durableIndex(), after.durableIndex());
    moved(words, "applied ", before.appliedIndex(), after.appliedIndex());
    return words.toString();
  }

  private static void moved(StringJoiner words, String what, long before, long after) {
    if (before != after) {
      words.add(what + after);
    }
  }

  private List<String> turn(Turn turn) {
    // A message sent to several members is shown once.
    Map<Sent, List<String>> receivers = new LinkedHashMap<>();
    for (Sent sent : turn.sent()) {
      if (!isNoise(sent.message())) {
        Sent toAnyone = new Sent(null, sent.message(), sent.whenDurable());
        receivers.computeIfAbsent(toAnyone, key -> new ArrayList<>()).add(sent.to());
      }
    }
    List<String> lines = new ArrayList<>();
    if (turn.write() != null && !turn.write().isEmpty()) {
      lines.add(write(turn.write()));
    }
    receivers.forEach(
        (sent, to) ->
            lines.add(
                (sent.whenDurable() ? "=> " : "-> ")
                    + String.join(" ", to)
                    + " "
                    + message(sent.message())));
    return lines;
  }

  private static String write(Write write) {
    StringJoiner words = new StringJoiner(", ");
    HardState hardState = write.hardState();
    if (hardState != null) {
      String vote = hardState.votedFor() == null ? "no vote" : "vote " + hardState.votedFor();
      words.add("t" + hardState.term() + " " + vote);
    }
    if (write.truncateFrom() > 0) {
      words.add("cut from " + write.truncateFrom());
    }
    if (!write.entries().isEmpty()) {
      words.add(span(write.entries()));
    }
    return "write " + write.seq() + ": " + words;
  }

  private static String span(List<LogEntry> entries) {
    LogEntry first = entries.get(0);
    LogEntry last = entries.get(entries.size() - 1);
    String start = "+" + first.term() + "/" + first.index();
    return entries.size() == 1 ? start : start + ".." + last.term() + "/" + last.index();
  }

  /** A message, shortly. */
  static String message(RaftMessage message) {
    if (message instanceof AppendEntries m) {
      String entries = m.entries().isEmpty() ? "no entries" : span(m.entries());
      return format(
          "AppendEntries t%d prev %d/%d %s commit %d",
          m.term(), m.prevLogTerm(), m.prevLogIndex(), entries, m.leaderCommit());
    } else if (message instanceof AppendEntriesReply m) {
      String answer = m.accepted() ? "match " + m.matchIndex() : "refused " + m.matchIndex();
      return format("AppendEntriesReply t%d %s", m.term(), answer);
    } else if (message instanceof Heartbeat m) {
      return format("Heartbeat t%d commit %d/%d", m.term(), m.commitTerm(), m.commitIndex());
    } else if (message instanceof HeartbeatReply m) {
      return "HeartbeatReply t" + m.term();
    } else if (message instanceof PreVoteRequest m) {
      return format("PreVoteRequest t%d last %d/%d", m.term(), m.lastLogTerm(), m.lastLogIndex());
    } else if (message instanceof PreVoteReply m) {
      return format("PreVoteReply t%d to t%d %s", m.term(), m.campaignTerm(), yesOrNo(m.granted()));
    } else if (message instanceof VoteRequest m) {
      return format(
          "VoteRequest t%d last %d/%d%s",
          m.term(), m.lastLogTerm(), m.lastLogIndex(), m.transfer() ? " by transfer" : "");
    } else if (message instanceof VoteReply m) {
      return format("VoteReply t%d %s", m.term(), yesOrNo(m.granted()));
    } else if (message instanceof TimeoutNow m) {
      return "TimeoutNow t" + m.term();
    }
    return message.toString();
  }

  private static String yesOrNo(boolean granted) {
    return granted ? "yes" : "no";
  }
}
