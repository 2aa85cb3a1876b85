package io.vertxraft;

import io.vertx.codegen.annotations.DataObject;
import io.vertx.core.json.JsonObject;
import io.vertxraft.impl.json.JsonLists;
import io.vertxraft.impl.options.NumericOption;
import io.vertxraft.impl.options.OptionReader;
import io.vertxraft.impl.options.OptionTable;
import java.util.ArrayList;
import java.util.List;

/**
 * Selects and orders the groups of {@link RaftHost#listGroups}. A group must meet all conditions.
 */
@DataObject
public class GroupFilter {
  /** Default {@link #getLimit()}: {@value}. */
  public static final int DEFAULT_LIMIT = 100;

  /** Highest {@link #getLimit()}: {@value}. */
  public static final int LIMIT_MAX = 10_000;

  private static final OptionTable TABLE = OptionTable.of(GroupFilter.class);
  private static final OptionReader READER = OptionReader.strict(GroupFilter.class);

  private String groupId;
  private String idContains;
  private List<GroupState> states = new ArrayList<>();
  private String nodeId;
  private String leaderId;
  private boolean readOnly;
  private boolean fragile;
  private boolean local;
  private boolean worstFirst;
  private String after;

  @NumericOption(min = 1, max = LIMIT_MAX)
  private int limit = DEFAULT_LIMIT;

  /** Creates default options. */
  public GroupFilter() {}

  /** Copies options. */
  public GroupFilter(GroupFilter other) {
    groupId = other.groupId;
    idContains = other.idContains;
    states = new ArrayList<>(other.states);
    nodeId = other.nodeId;
    leaderId = other.leaderId;
    readOnly = other.readOnly;
    fragile = other.fragile;
    local = other.local;
    worstFirst = other.worstFirst;
    after = other.after;
    limit = other.limit;
  }

  /**
   * Reads options from JSON; absent properties keep their defaults.
   *
   * @throws IllegalArgumentException if a key is unknown or a value has the wrong type
   */
  public GroupFilter(JsonObject json) {
    JsonObject values = JsonLists.withoutNulls(READER.read(json));
    groupId = values.getString("groupId", groupId);
    idContains = values.getString("idContains", idContains);
    JsonLists.strings(values.getJsonArray("states"))
        .forEach(name -> states.add(GroupState.parse(name)));
    nodeId = values.getString("nodeId", nodeId);
    leaderId = values.getString("leaderId", leaderId);
    readOnly = values.getBoolean("readOnly", readOnly);
    fragile = values.getBoolean("fragile", fragile);
    local = values.getBoolean("local", local);
    worstFirst = values.getBoolean("worstFirst", worstFirst);
    after = values.getString("after", after);
    limit = values.getInteger("limit", limit);
  }

  /** Returns the JSON form that {@link #GroupFilter(JsonObject)} reads. */
  public JsonObject toJson() {
    return JsonLists.withoutNulls(
        new JsonObject()
            .put("groupId", groupId)
            .put("idContains", idContains)
            .put("states", JsonLists.array(states, GroupState::name))
            .put("nodeId", nodeId)
            .put("leaderId", leaderId)
            .put("readOnly", readOnly)
            .put("fragile", fragile)
            .put("local", local)
            .put("worstFirst", worstFirst)
            .put("after", after)
            .put("limit", limit));
  }

  /**
   * Validates every option.
   *
   * @return this
   * @throws IllegalArgumentException with the first invalid option, its value and the allowed
   *     values
   */
  public GroupFilter validate() {
    TABLE.validate(this);
    return this;
  }

  /** Returns the id of the only group to list; null for any. */
  public String getGroupId() {
    return groupId;
  }

  /** Sets {@linkplain #getGroupId() the group id}. */
  public GroupFilter setGroupId(String groupId) {
    this.groupId = groupId;
    return this;
  }

  /** Returns text that the group id must contain; null for any. */
  public String getIdContains() {
    return idContains;
  }

  /** Sets {@linkplain #getIdContains() the text to search for}. */
  public GroupFilter setIdContains(String idContains) {
    this.idContains = idContains;
    return this;
  }

  /** Returns the states to list; empty for all. */
  public List<GroupState> getStates() {
    return states;
  }

  /** Sets {@linkplain #getStates() the states}. */
  public GroupFilter setStates(List<GroupState> states) {
    this.states = new ArrayList<>(states);
    return this;
  }

  /** Adds one of the {@linkplain #getStates() states}. */
  public GroupFilter addState(GroupState state) {
    states.add(state);
    return this;
  }

  /** Returns a node that must be a voter or learner of the group; null for any. */
  public String getNodeId() {
    return nodeId;
  }

  /** Sets {@linkplain #getNodeId() the member}. */
  public GroupFilter setNodeId(String nodeId) {
    this.nodeId = nodeId;
    return this;
  }

  /** Returns the node that must lead the group; null for any. */
  public String getLeaderId() {
    return leaderId;
  }

  /** Sets {@linkplain #getLeaderId() the leader}. */
  public GroupFilter setLeaderId(String leaderId) {
    this.leaderId = leaderId;
    return this;
  }

  /** Returns whether to list only the groups in read-only mode. */
  public boolean isReadOnly() {
    return readOnly;
  }

  /** Sets {@linkplain #isReadOnly() whether to list only those groups}. */
  public GroupFilter setReadOnly(boolean readOnly) {
    this.readOnly = readOnly;
    return this;
  }

  /**
   * Returns whether to list only the groups that tolerate no failure by their placement: they have
   * fewer than three voters, or depend on one zone. A cluster of fewer than three nodes has none.
   */
  public boolean isFragile() {
    return fragile;
  }

  /** Sets {@linkplain #isFragile() whether to list only those groups}. */
  public GroupFilter setFragile(boolean fragile) {
    this.fragile = fragile;
    return this;
  }

  /**
   * Returns whether to list only this node's replicas, as they see their groups, without asking
   * other nodes. By default the whole cluster is listed.
   */
  public boolean isLocal() {
    return local;
  }

  /** Sets {@linkplain #isLocal() whether to list only this node}. */
  public GroupFilter setLocal(boolean local) {
    this.local = local;
    return this;
  }

  /**
   * Returns whether groups are ordered by {@link GroupState} and then by id, instead of only by id.
   * A group whose state changes between two pages may then be missed or listed twice.
   */
  public boolean isWorstFirst() {
    return worstFirst;
  }

  /** Sets {@linkplain #isWorstFirst() the order}. */
  public GroupFilter setWorstFirst(boolean worstFirst) {
    this.worstFirst = worstFirst;
    return this;
  }

  /** Returns the {@link GroupPage#next()} of the previous page; null for the first page. */
  public String getAfter() {
    return after;
  }

  /** Sets {@linkplain #getAfter() where the page starts}. */
  public GroupFilter setAfter(String after) {
    this.after = after;
    return this;
  }

  /** Returns the maximum number of groups in the page. */
  public int getLimit() {
    return limit;
  }

  /** Sets {@linkplain #getLimit() the page size}. */
  public GroupFilter setLimit(int limit) {
    this.limit = limit;
    return this;
  }

  @Override
  public String toString() {
    return toJson().encode();
  }
}
