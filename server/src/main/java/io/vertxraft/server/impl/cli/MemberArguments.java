package io.vertxraft.server.impl.cli;

import io.vertxraft.Bootstrap;
import io.vertxraft.DivergenceAction;
import io.vertxraft.Member;
import io.vertxraft.RaftOptions;
import io.vertxraft.RestartCheck;
import io.vertxraft.impl.options.OptionText;
import io.vertxraft.spi.PeerResolver;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Reads the options that describe the initial members and this node's place among them. */
final class MemberArguments {
  private static final String MEMBERS = "--members";
  private static final String PRIORITIES = "--priorities";
  static final String ADDRESS = "--address";
  static final String PATTERN = "--address-pattern";
  static final String BOOTSTRAP = "--bootstrap";
  static final String RESTART_CHECK = "--restart-check";
  static final String DIVERGENCE_ACTION = "--divergence-action";

  private MemberArguments() {}

  /**
   * Returns the members with their priorities.
   *
   * @param id this member, which must be listed unless it has an address
   * @param members {@code id=host:port,...}, or only ids if there is a pattern
   * @param address this node's address if it is waiting to be added, otherwise null
   * @param pattern the address template, or null
   * @param priorities {@code id=n,...}, or null
   * @throws IllegalArgumentException naming the option, its value and what is allowed
   */
  static List<Member> parse(
      String id, String members, String address, String pattern, String priorities) {
    Map<String, Member> byId = new LinkedHashMap<>();
    List<Member> all = new ArrayList<>();
    for (String text : OptionText.list(members)) {
      boolean isId = pattern != null && text.indexOf('=') < 0;
      Member member = member(isId ? located(text, pattern) : text, members);
      all.add(member);
      byId.put(member.getNodeId(), member);
    }
    if (!byId.containsKey(id) && address == null && pattern == null) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "--id is '%s'; expected one of %s '%s'. A new member needs %s",
              id,
              MEMBERS,
              members,
              ADDRESS));
    }
    try {
      new RaftOptions()
          .setNodeId(id)
          .setAddress(address)
          .setAddressPattern(pattern)
          .setMembers(all)
          .validate();
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          String.format(Locale.ROOT, "%s is '%s': %s", MEMBERS, members, e.getMessage()), e);
    }
    if (priorities != null) {
      prioritize(byId, priorities);
    }
    return List.copyOf(byId.values());
  }

  /**
   * Returns this member's address, or null to use the one in {@code --members}.
   *
   * @throws IllegalArgumentException naming the option, its value and what is allowed
   */
  static String address(String id, GivenOptions given) {
    String typed = given.text(ADDRESS, "").strip();
    if (typed.isEmpty()) {
      return null;
    }
    try {
      String text = Member.parse(id + "=" + typed).toString();
      return text.substring(text.indexOf('=') + 1);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "%s is '%s'; expected host:port with a port of 1 to 65535",
              ADDRESS,
              typed),
          e);
    }
  }

  /**
   * Returns the address template, or null.
   *
   * @throws IllegalArgumentException naming the option, its value and what is allowed
   */
  static String pattern(GivenOptions given) {
    String typed = given.text(PATTERN, "").strip();
    if (typed.isEmpty()) {
      return null;
    }
    int colon = typed.lastIndexOf(':');
    try {
      PeerResolver.dns(
          typed.substring(0, Math.max(0, colon)), HostAndPort.port(typed.substring(colon + 1)));
      return typed;
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "%s is '%s'; expected host:port with %s in the host, such as %s.raft-kv:7101",
              PATTERN,
              typed,
              PeerResolver.ID,
              PeerResolver.ID),
          e);
    }
  }

  /**
   * Returns whether this node may create a group while its data directory is empty.
   *
   * @throws IllegalArgumentException naming the option, its value and what is allowed
   */
  static Bootstrap bootstrap(GivenOptions given) {
    return choice(
        given,
        BOOTSTRAP,
        RaftOptions.DEFAULT_BOOTSTRAP,
        "never to create a group only on request, or auto to request one at every start");
  }

  /**
   * Returns what this member does when it has diverged.
   *
   * @throws IllegalArgumentException naming the option, its value and what is allowed
   */
  static DivergenceAction divergenceAction(GivenOptions given) {
    return choice(
        given, DIVERGENCE_ACTION, RaftOptions.DEFAULT_DIVERGENCE_ACTION, "auto, alarm or isolate");
  }

  /**
   * Returns how this member checks its directory at a start.
   *
   * @throws IllegalArgumentException naming the option, its value and what is allowed
   */
  static RestartCheck restartCheck(GivenOptions given) {
    return choice(given, RESTART_CHECK, RaftOptions.DEFAULT_RESTART_CHECK, "best-effort or strict");
  }

  private static <E extends Enum<E>> E choice(
      GivenOptions given, String option, E byDefault, String allowed) {
    String typed = given.text(option, byDefault.name()).strip();
    for (E value : byDefault.getDeclaringClass().getEnumConstants()) {
      if (value.name().equalsIgnoreCase(typed.replace('-', '_'))) {
        return value;
      }
    }
    throw new IllegalArgumentException(
        String.format(Locale.ROOT, "%s is '%s'; expected %s", option, typed, allowed));
  }

  /** Inserts the address into {@code id} or {@code id/witness}. */
  private static String located(String text, String pattern) {
    String role = text.endsWith(OptionText.WITNESS) ? OptionText.WITNESS : "";
    String id = text.substring(0, text.length() - role.length());
    return id + "=" + pattern.replace(PeerResolver.ID, id) + role;
  }

  private static Member member(String text, String members) {
    try {
      return Member.parse(text);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "%s is '%s': %s; expected id=host:port,... with ports 1 to 65535",
              MEMBERS,
              members,
              e.getMessage()),
          e);
    }
  }

  private static void prioritize(Map<String, Member> members, String priorities) {
    Map<String, Integer> given = new LinkedHashMap<>();
    for (String text : OptionText.list(priorities)) {
      int equals = text.indexOf('=');
      String id = equals < 0 ? text : text.substring(0, equals);
      String digits = text.substring(equals + 1);
      if (!members.containsKey(id)) {
        throw wrong(priorities, String.format(Locale.ROOT, "'%s' is not in %s", id, MEMBERS));
      }
      int priority = digits.matches("\\d{1,3}") ? Integer.parseInt(digits) : -1;
      if (equals < 0 || priority < 0 || priority > Member.PRIORITY_MAX) {
        throw wrong(priorities, String.format(Locale.ROOT, "'%s' has an invalid priority", text));
      }
      if (given.put(id, priority) != null) {
        throw wrong(priorities, String.format(Locale.ROOT, "'%s' is given twice", id));
      }
    }
    given.forEach(
        (id, priority) -> members.computeIfPresent(id, (k, m) -> m.withPriority(priority)));
    if (members.values().stream().allMatch(member -> member.getPriority() == 0)) {
      throw wrong(priorities, "no member could ever lead");
    }
  }

  private static IllegalArgumentException wrong(String priorities, String why) {
    return new IllegalArgumentException(
        String.format(
            Locale.ROOT,
            "%s is '%s': %s; expected id=n,... with priorities 0 to %d, not all 0",
            PRIORITIES,
            priorities,
            why,
            Member.PRIORITY_MAX));
  }
}
