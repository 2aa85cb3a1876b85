# OpenApiTest in web-console checks this file against real responses.
openapi: 3.1.0
info:
  title: vertx-raft console
  version: '1'
  description: >-
    The routes and response fields of the console. guide/console-api.md describes how to use them. Field names state
    their unit, and timestamps count from 1970. An absent field equals null. Fields and enum values may be added, so
    ignore unknown ones.
servers:
  - {url: /raft/api/v1, description: 'A group, or the root of a multi-group console.'}
  - url: '/raft/groups/{groupId}/api/v1'
    description: A group of a multi-group console.
    variables: {groupId: {default: default}}
security: [{}, {token: []}, {basic: []}]
paths:
  /capabilities:
    get:
      summary: What this console offers to the caller
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Capabilities'}}}}
        default: {$ref: '#/components/responses/Error'}
  /state:
    get:
      summary: The whole group
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/State'}}}}
        default: {$ref: '#/components/responses/Error'}
  /explain:
    get:
      summary: The findings
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Explanation'}}}}
        default: {$ref: '#/components/responses/Error'}
  /health:
    get:
      summary: The health of the group, or of a cluster of hosts
      description: Not a readiness probe.
      responses:
        '200':
          description: Healthy
          content:
            application/json:
              schema: {anyOf: [{$ref: '#/components/schemas/GroupHealth'}, {$ref: '#/components/schemas/Cluster'}]}
        '429':
          description: Degraded, or a host is down
          content:
            application/json:
              schema: {anyOf: [{$ref: '#/components/schemas/GroupHealth'}, {$ref: '#/components/schemas/Cluster'}]}
        '503':
          description: No leader
          content:
            application/json:
              schema:
                anyOf:
                  - {$ref: '#/components/schemas/GroupHealth'}
                  - {$ref: '#/components/schemas/Cluster'}
                  - {$ref: '#/components/schemas/Error'}
        default: {$ref: '#/components/responses/Error'}
  /text:
    get:
      summary: The state as a table for a terminal
      responses:
        '200': {description: OK, content: {text/plain: {}}}
        default: {$ref: '#/components/responses/Error'}
  /events:
    get:
      summary: Events
      parameters:
        - name: since
          in: query
          schema: {type: integer, format: int64}
          description: Returns events with a higher sequence number. Stored ones come first, so continue from `newest`.
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Events'}}}}
        default: {$ref: '#/components/responses/Error'}
  /stream:
    get:
      summary: The state as server-sent events
      description: |
        The data of the events snapshot and frame is a State.

        The header `Last-Event-ID` resumes after that frame if it is still kept; otherwise the stream starts with a
        `snapshot`. A stream beyond `clientsMax` gets 503 with `Retry-After`.

        | Event | Data |
        |---|---|
        | `snapshot` | The state, with up to 200 `events` |
        | `frame` | The same, with only the `events` since the previous frame |
        | `patch` | The difference from the previous frame; replaces `frame` with `?patches=1` |

        Each `id` is `epoch-sequence`, and the epoch changes when the console is recreated. Reconnect if `timeMs`
        falls behind. A slow client skips frames and gets the newest `snapshot`.

        Patches are JSON merge patches (RFC 7396) with one extension. For an array whose elements are all keyed by
        `nodeId` or all by `stage`, `{"$byId": {"n1": {…}}}` patches elements in place. An array whose elements are
        added, removed or reordered is replaced. `events` holds only new events, or is absent.

        ```js
        function patched(old, patch) {
          if (Array.isArray(old) && patch && patch.$byId) {
            return old.map((e) => patch.$byId[e.nodeId ?? e.stage] ? patched(e, patch.$byId[e.nodeId ?? e.stage]) : e);
          }
          if (patch === null || typeof patch !== 'object' || Array.isArray(patch)) return patch;
          const result = { ...(old && typeof old === 'object' && !Array.isArray(old) ? old : {}) };
          for (const [key, value] of Object.entries(patch)) {
            if (value === null) delete result[key]; else result[key] = patched(result[key], value);
          }
          return result;
        }
        ```
      parameters:
        - {name: Last-Event-ID, in: header, schema: {type: string}}
        - {name: lastEventId, in: query, schema: {type: string}}
        - name: patches
          in: query
          schema: {type: integer, format: int64}
          description: 'With 1, patches replace frames.'
      responses:
        '200': {description: OK, content: {text/event-stream: {}}}
        default: {$ref: '#/components/responses/Error'}
  /outages:
    get:
      summary: Outage reports
      parameters:
        - {name: limit, in: query, schema: {type: integer, format: int64}, description: 20 by default.}
        - {name: id, in: query, schema: {type: string}, description: Selects one report.}
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Outages'}}}}
        default: {$ref: '#/components/responses/Error'}
  /outages.txt:
    get:
      summary: Outage reports as text
      parameters:
        - {name: limit, in: query, schema: {type: integer, format: int64}, description: 20 by default.}
        - {name: id, in: query, schema: {type: string}, description: Selects one report.}
      responses:
        '200': {description: OK, content: {text/plain: {}}}
        default: {$ref: '#/components/responses/Error'}
  /outages.html:
    get:
      summary: Outage reports as a self-contained page
      parameters:
        - {name: limit, in: query, schema: {type: integer, format: int64}, description: 20 by default.}
        - {name: id, in: query, schema: {type: string}, description: Selects one report.}
      responses:
        '200': {description: OK, content: {text/html: {}}}
        default: {$ref: '#/components/responses/Error'}
  /history:
    get:
      summary: A summary of the recorded frames, or one of them
      parameters:
        - {name: fromMs, in: query, schema: {type: integer, format: int64}}
        - {name: toMs, in: query, schema: {type: integer, format: int64}}
        - name: at
          in: query
          schema: {type: integer, format: int64}
          description: Selects a frame; 404 if there is none.
      responses:
        '200':
          description: OK
          content:
            application/json:
              schema: {anyOf: [{$ref: '#/components/schemas/History'}, {$ref: '#/components/schemas/Moment'}]}
        default: {$ref: '#/components/responses/Error'}
  /history/frames:
    get:
      summary: Recorded frames
      parameters:
        - {name: fromMs, in: query, schema: {type: integer, format: int64}}
        - {name: toMs, in: query, schema: {type: integer, format: int64}}
        - name: max
          in: query
          schema: {type: integer, format: int64}
          description: 1 to 600, 120 by default. Frames are downsampled evenly, keeping the first and the last.
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Frames'}}}}
        default: {$ref: '#/components/responses/Error'}
  /series:
    get:
      summary: Time series
      parameters:
        - name: range
          in: query
          schema: {type: string}
          description: 5m (the default, in steps of 2 s), 1h (15 s) or 24h (4 min).
        - {name: names, in: query, schema: {type: string}, description: Comma-separated; all by default.}
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Series'}}}}
        default: {$ref: '#/components/responses/Error'}
  /diagnostics.zip:
    get:
      summary: A diagnostic bundle
      description: |
        The archive has fixed entry names. Readers must refuse a `format` other than `vertx-raft-bundle`, or a
        `formatVersion` above 1.

        | Entry | Content |
        |---|---|
        | `manifest.json` | `{format, formatVersion, createdAtMs, seenFrom, clusterId, groupId, reason, versions, files}` |
        | `state.json`, `explanation.json`, `events.json` | The responses of `state`, `explain` and `events` |
        | `reports.json` | `{reports}`: the state's `members` |
        | `history.ndjson` | One frame per line, oldest first, without events |
        | `series.json` | The responses of `series`, keyed by range; absent from bundles of simulations |
        | `outages.json`, `audit.json` | `{outages}` and `{entries}` |
        | `options.json` | Options of the console and those that the application added; secrets are `"(hidden)"` |

        The bundle of a cluster of hosts has the format `vertx-raft-cluster-bundle`, and lists its entries in the manifest.
      responses:
        '200': {description: OK, content: {application/zip: {}}}
        default: {$ref: '#/components/responses/Error'}
  /what-if:
    get:
      summary: The quorum that remains if members are stopped now
      parameters:
        - {name: down, in: query, schema: {type: string}, description: Comma-separated node ids.}
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/WhatIf'}}}}
        default: {$ref: '#/components/responses/Error'}
  /safe-to-stop:
    get:
      summary: The same on fresh reports
      parameters:
        - {name: nodes, in: query, schema: {type: string}, description: Comma-separated; the serving node by default.}
      responses:
        '200':
          description: Safe
          content:
            application/json:
              schema: {anyOf: [{$ref: '#/components/schemas/WhatIf'}, {$ref: '#/components/schemas/HostStopCheck'}]}
        '409':
          description: Not safe, or unknown
          content:
            application/json:
              schema: {anyOf: [{$ref: '#/components/schemas/WhatIf'}, {$ref: '#/components/schemas/HostStopCheck'}]}
        default: {$ref: '#/components/responses/Error'}
  /log:
    get:
      summary: The serving member's log entries
      description: 410 if the entries were compacted, and 503 if the log is not open yet.
      parameters:
        - name: from
          in: query
          schema: {type: integer, format: int64}
          description: By default the last entries are returned.
        - name: limit
          in: query
          schema: {type: integer, format: int64}
          description: '1 to 200, 50 by default; at most 1 MiB.'
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Log'}}}}
        default: {$ref: '#/components/responses/Error'}
  /members:
    get:
      summary: The membership
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Membership'}}}}
        default: {$ref: '#/components/responses/Error'}
  /settings:
    get:
      summary: The runtime settings of all members
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Settings'}}}}
        default: {$ref: '#/components/responses/Error'}
  /tables:
    get:
      summary: The application's tables
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Tables'}}}}
        default: {$ref: '#/components/responses/Error'}
  /tables/{name}:
    get:
      summary: A page of rows
      parameters:
        - {name: name, in: path, required: true, schema: {type: string}}
        - {name: filter, in: query, schema: {type: string}}
        - {name: offset, in: query, schema: {type: integer, format: int64}}
        - name: limit
          in: query
          schema: {type: integer, format: int64}
          description: '1 to 1,000; about 1 MiB at most.'
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Table'}}}}
        default: {$ref: '#/components/responses/Error'}
  /rows/{operation}:
    post:
      summary: Reads or corrects rows, retries or removes tasks, or runs a call of the application
      description: |
        Needs the role admin and the headers of an action; 404 without console.rows. Keys, values and calls are strings
        that contain their JSON, so that no number is rounded.

        | Operation | Fields |
        |---|---|
        | `read` | none, to list the containers; or `container`, optionally with `key` or `prefix`, `from` (inclusive) and `to` (exclusive) in the form of a prefix, `duplicates` for an index, `reverse`, `after` and `limit` (100, at most 1,000) |
        | `put` | `container`, `key`, `value` with each component that is set in the row, and `expected` unless the row is new |
        | `remove` | `container`, `key`, `expected` |
        | `retry-tasks` | `container`, which is raft.tasks.failed; and `key` for one task, `keys` for those of a list that are still there, or `tag` for all with it |
        | `remove-tasks` | the same; `container` may also be raft.tasks |
        | `call` | `tag`, and `json`, in which a write needs every component |

        A request with `keys` or `tag` changes one batch of at most 500 tasks: repeat it with its `next` as `after`, until
        that is null. A `read` of tasks whose `key` or `prefix` is an id finds that task in either container. The `key` of a task that is not in the container gets 409. A leader without these operations answers 422
        with the code ROWS_NOT_SERVED.

        A failure has the status of HttpFailures, or 409 with the code ROW_CHANGED if the row is not the expected one.
        Its field current then has that row's key, value and complete; the last two are null if it does not exist. With
        console.rowsReadOnly, any change gets 403 with the code ROWS_READ_ONLY. A read or query never has the outcome
        UNKNOWN; one that throws gets 500 with the code QUERY_FAILED.
      parameters:
        - {name: operation, in: path, required: true, schema: {type: string, enum: [read, put, remove, retry-tasks, remove-tasks, call]}}
        - {name: X-Raft-Console, in: header, required: true, schema: {type: string}, description: Must be 1.}
      requestBody: {required: true, content: {application/json: {schema: {type: object}}}}
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Rows'}}}}
        default: {$ref: '#/components/responses/Error'}
  /actions/{name}:
    post:
      summary: Runs an action
      description: |
        404 if actions are disabled or the name is unknown, and 429 while the same action is running.

        The action `members` of a group takes `move` (`n2=host:port`) only without its other changes.

        The actions of a host are:

        | Action | Parameters |
        |---|---|
        | `bootstrap` | optionally `without` (`n4,n5`) |
        | `create-group` | `group`; optionally `replicas` (`n1,n2,n3`) or `replicaCount`, and `overrides` (JSON as a string) |
        | `stop-replica` | `group`; optionally `node`, which must be the serving node, and `force` to accept the loss of the quorum |
        | `start-replica` | `group`; optionally `node` |
        | `move-replica` | `group`, `from`, `to` |
        | `set-replica-count` | `group`, `replicaCount` |
        | `destroy-group` | `group`, and `confirm` with the same value; optionally `force`, and with it `node` |
        | `rebuild-registry` | optionally `lost` (`n4,n5`) |
        | `drain`, `undrain`, `decommission` | `node` |
        | `move-node` | `node`, `address` (`host:port`) |
        | `read-only` | `enabled`; applies to all groups |
        | `rebalance` | optionally `replicaCount`, to which it raises every group's number of voters |
        | `delete-discarded` | optionally `force`; only for an application that discards a component |
        | `confirm-expiry` | optionally `force`; only for an application with an expiry |
        | `remove-keys`, `erase-replies` | `scope`, `olderThanSeconds` or both; only for a transactional model |
        | `purge` | none; only for a transactional model |
        | `cancel-rebalance`, `finalize-upgrade` | none |
      parameters:
        - {name: name, in: path, required: true, schema: {type: string}}
        - {name: X-Raft-Console, in: header, required: true, schema: {type: string}, description: Must be 1.}
        - name: Prefer
          in: header
          schema: {type: string}
          description: >-
            With respond-async, wait=N, an action that takes over N seconds (10 by default) is answered with 202.
        - {name: dryRun, in: query, schema: {type: boolean}}
        - name: previewed
          in: query
          schema: {type: string}
          description: The effect.version of a dry run. The action is refused if its effect has another version now.
      requestBody:
        description: The parameters that capabilities lists for the action; at most 16 KiB.
        required: true
        content: {application/json: {schema: {type: object}}}
      responses:
        '200':
          description: A dry run, or done.
          content: {application/json: {schema: {$ref: '#/components/schemas/ActionResult'}}}
        '202':
          description: Still running; only with the header Prefer.
          content: {application/json: {schema: {$ref: '#/components/schemas/ActionResult'}}}
        '409':
          description: Refused; nothing has changed.
          content: {application/json: {schema: {$ref: '#/components/schemas/ActionResult'}}}
        '500':
          description: Failed after starting, or the outcome is unknown.
          content: {application/json: {schema: {$ref: '#/components/schemas/ActionResult'}}}
        default: {$ref: '#/components/responses/Error'}
  /runs/{runId}:
    get:
      summary: The outcome of an action
      description: 404 after a restart, or once the same action has been started again. A host keeps the last 256.
      parameters:
        - {name: runId, in: path, required: true, schema: {type: string}}
      responses:
        '200':
          description: A dry run, or done.
          content: {application/json: {schema: {$ref: '#/components/schemas/ActionResult'}}}
        '202':
          description: Still running.
          content: {application/json: {schema: {$ref: '#/components/schemas/ActionResult'}}}
        '409':
          description: Refused; nothing has changed.
          content: {application/json: {schema: {$ref: '#/components/schemas/ActionResult'}}}
        '500':
          description: Failed after starting, or the outcome is unknown.
          content: {application/json: {schema: {$ref: '#/components/schemas/ActionResult'}}}
        default: {$ref: '#/components/responses/Error'}
  /backup:
    post:
      summary: Streams a backup
      description: |
        503 if another member or a later attempt may succeed, and 409 if snapshots are not supported.

        The response begins when the snapshot is ready, so give proxies a long read timeout. A later failure closes
        the connection without the last chunk.
      parameters:
        - {name: X-Raft-Console, in: header, required: true, schema: {type: string}, description: Must be 1.}
      requestBody:
        description: >-
          An empty object, or local set to true for a backup without a quorum. A host needs group, which it relays
          from another node if necessary, and answers 421 if the optional clusterIdentity is not its own. It sends the
          group's overrides in the header X-Raft-Overrides, as JSON in Base64.
        required: true
        content: {application/json: {schema: {type: object}}}
      responses:
        '200': {description: OK, content: {application/zip: {}}}
        default: {$ref: '#/components/responses/Error'}
  /backup/contents:
    get:
      summary: What a backup of a host's cluster must contain
      description: 503 if the list could lack a group or a shard.
      parameters:
        - {name: partial, in: query, schema: {type: boolean}, description: Names what is missing instead.}
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/BackupContents'}}}}
        default: {$ref: '#/components/responses/Error'}
  /restore:
    post:
      summary: Creates a group of a host's cluster from a backup
      description: |
        409 if it is refused, as for an id that is in use. The message of a 500 states whether the group may exist.
        The authorizer sees the action restore-group.
      parameters:
        - {name: X-Raft-Console, in: header, required: true, schema: {type: string}, description: Must be 1.}
        - {name: X-Raft-Overrides, in: header, schema: {type: string}, description: As in a backup.}
        - {name: group, in: query, required: true, schema: {type: string}}
        - {name: replicaCount, in: query, schema: {type: integer, format: int64}}
        - {name: dryRun, in: query, schema: {type: boolean}}
      requestBody:
        description: >-
          The length of the snapshot's manifest as four bytes, big-endian, then the manifest, then the files in its order.
        content: {application/octet-stream: {}}
      responses:
        '200': {description: OK, content: {application/json: {schema: {type: object, properties: {text: {type: string}}}}}}
        default: {$ref: '#/components/responses/Error'}
  /audit:
    get:
      summary: The audit log
      parameters:
        - name: since
          in: query
          schema: {type: integer, format: int64}
          description: Returns entries with a higher sequence number.
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Audit'}}}}
        default: {$ref: '#/components/responses/Error'}
  /groups:
    get:
      summary: The groups of a multi-group console or a cluster of hosts
      parameters:
        - name: search
          in: query
          schema: {type: string}
          description: >-
            Part of the group id, leader id or headline, ignoring case. On a host only of the id, and case-sensitive.
        - {name: sort, in: query, schema: {type: string}, description: trouble (worst first) or name.}
        - {name: limit, in: query, schema: {type: integer, format: int64}, description: 1 to 200.}
        - name: offset
          in: query
          schema: {type: integer, format: int64}
          description: 'On a host, within the first 10,000 groups.'
        - {name: after, in: query, schema: {type: string}, description: 'On a host, the next of the previous page.'}
        - name: state
          in: query
          schema: {type: string}
          description: On a host, comma-separated values of GroupState.
        - {name: node, in: query, schema: {type: string}, description: 'On a host, only groups with a replica there.'}
        - {name: leader, in: query, schema: {type: string}, description: 'On a host, only groups that it leads.'}
        - {name: readOnly, in: query, schema: {type: boolean}, description: 'On a host, only read-only groups.'}
        - {name: fragile, in: query, schema: {type: boolean}, description: 'On a host, only fragile groups.'}
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Groups'}}}}
        default: {$ref: '#/components/responses/Error'}
  /nodes:
    get:
      summary: The nodes of a cluster of hosts
      responses:
        '200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/Cluster'}}}}
        default: {$ref: '#/components/responses/Error'}
components:
  securitySchemes:
    token: {type: http, scheme: bearer}
    basic: {type: http, scheme: basic}
  responses:
    Error:
      description: The request has failed.
      content: {application/json: {schema: {$ref: '#/components/schemas/Error'}}}
  schemas:
    Error:
      description: A failed request.
      type: object
      properties:
        error: {type: string, description: The cause and the remedy.}
        parameter: {type: string, description: 'With 400, the invalid parameter.'}
        code: {type: string, description: 'For rows, the error code or the kind of the refusal.'}
        outcome: {type: string, enum: [REFUSED, UNKNOWN], description: 'For rows; with UNKNOWN, a change may have taken effect.'}
        current: {type: object, description: 'With ROW_CHANGED, the row as it is now.'}
        firstIndex: {type: integer, format: int64, description: 'With 410, the first entry that is not compacted.'}
        consoles:
          type: object
          additionalProperties: {type: [string, 'null']}
          description: With 421, the console URLs of the group's other voters by node id; null if unknown.
        user: {type: [string, 'null'], description: With 403 for too low a role.}
        role: {type: [string, 'null'], description: With 403 for too low a role.}
        requiredRole: {type: [string, 'null'], description: With 403 for too low a role.}
    Health:
      description: NO_LEADER also covers a leader without a usable quorum, and a waiting or removed node.
      type: string
      enum: [HEALTHY, DEGRADED, NO_LEADER]
    Ids: {description: Node ids., type: array, items: {type: string}}
    State:
      description: The whole group as one member sees it. Also a frame of the stream or the history.
      type: object
      properties:
        seenFrom: {type: string}
        timeMs: {type: integer, format: int64}
        silentAfterMs: {type: integer, format: int64}
        health: {$ref: '#/components/schemas/Health'}
        banner: {$ref: '#/components/schemas/Banner'}
        quorum: {$ref: '#/components/schemas/Quorum'}
        leaderId: {type: [string, 'null']}
        noLeaderForMs: {type: integer, format: int64}
        summary:
          type: object
          properties:
            leaderId: {type: [string, 'null']}
            term: {type: [integer, 'null'], format: int64}
            maxLagEntries: {type: [integer, 'null'], format: int64}
            writesPerSecond: {type: [number, 'null'], format: double}
            commitP50Ms:
              type: [number, 'null']
              format: double
              description: Of the member that receives most commands.
            commitP99Ms: {type: [number, 'null'], format: double, description: The highest of all members.}
            readOnly: {type: [boolean, 'null']}
            finalizationPending: {type: [boolean, 'null'], description: An upgrade awaits the action finalize-upgrade.}
        change:
          type: [object, 'null']
          description: The membership change in progress.
          properties:
            text: {type: string}
            phase: {type: string, enum: [CATCHING_UP, JOINT, FINISHING]}
            percent: {type: [integer, 'null'], format: int64}
            adding: {$ref: '#/components/schemas/Ids'}
            removing: {$ref: '#/components/schemas/Ids'}
            promoting: {$ref: '#/components/schemas/Ids'}
            demoting: {$ref: '#/components/schemas/Ids'}
            cancellable: {type: boolean}
        nodes: {type: array, items: {$ref: '#/components/schemas/Node'}, description: Problems first.}
        alerts:
          type: array
          items: {$ref: '#/components/schemas/Finding'}
          description: >-
            Warnings and critical findings, one per problem. Those on resources and advertised warnings do not change
            health.
        warnings: {type: array, items: {$ref: '#/components/schemas/Warning'}}
        sentences:
          type: array
          items: {$ref: '#/components/schemas/Finding'}
          description: All findings, most important first.
        disagreements:
          type: array
          items: {$ref: '#/components/schemas/Finding'}
          description: Contradictions between members.
        outage:
          $ref: '#/components/schemas/Outage'
          description: The last outage until ten minutes after its end, without text, sentences and events.
        membership:
          type: object
          properties:
            members: {type: [integer, 'null'], format: int64}
            majority: {type: [integer, 'null'], format: int64}
            faultTolerance: {type: [integer, 'null'], format: int64}
            inStep:
              type: [integer, 'null']
              format: int64
              description: Voters that are in sync; null without a leader.
            configurations: {type: array, items: {$ref: '#/components/schemas/VoterSet'}}
        members:
          type: array
          description: Each member's own report.
          items:
            type: object
            properties:
              nodeId: {type: string}
              host: {type: string}
              port: {type: integer, format: int64}
              status: {$ref: '#/components/schemas/RaftStatus'}
              ageMs: {type: [integer, 'null'], format: int64}
              fresh:
                type: boolean
                description: Trust the status only if this is true; a stale one may still claim leadership.
              error: {type: [string, 'null']}
              unansweredMs: {type: integer, format: int64, description: How long it has not replied to seenFrom.}
              silenceMs:
                type: integer
                format: int64
                description: The time since any member heard from it; -1 for never.
        followers: {type: array, items: {$ref: '#/components/schemas/Follower'}, description: Empty without a leader.}
        events:
          type: array
          items: {$ref: '#/components/schemas/Event'}
          description: >-
            Newest first. 50 in the state, up to 200 in a snapshot of the stream, and only new ones in a later frame.
        auditNewest: {type: integer, format: int64, description: 'The sequence number of the newest audit entry, or 0.'}
        status: {$ref: '#/components/schemas/RaftStatus', description: Of seenFrom; not in frames.}
        access: {$ref: '#/components/schemas/Access', description: Not in frames.}
        sequence: {type: integer, format: int64, description: Only in the stream.}
        sampleIntervalMs: {type: integer, format: int64, description: Only in the stream.}
    RaftStatus:
      description: The JSON form of io.vertxraft.RaftStatus, whose Javadoc defines each field.
      type: [object, 'null']
      additionalProperties: true
      properties:
        contacts:
          type: array
          items:
            type: object
            additionalProperties: true
            properties:
              nodeId: {type: string}
              ignoredCaller:
                type: string
                description: Describes a process that calls under this id, but does not answer at its address. Otherwise absent.
        containers:
          description: Only for a row state, and not from earlier releases.
          type: array
          items:
            type: object
            properties:
              name: {type: string}
              rows: {type: integer, format: int64}
              bytes: {type: integer, format: int64, description: Of the encoded keys and values.}
              indexOf: {type: string, description: The map of an index. Its rows are then its entries.}
    Banner:
      description: The verdict that the page and raftctl status show.
      type: object
      properties:
        health: {$ref: '#/components/schemas/Health'}
        state:
          type: string
          enum: [HEALTHY, DEGRADED, ELECTING, QUORUM_LOST, REMOVED, WAITING, UNKNOWN]
          description: UNKNOWN if seenFrom reaches no quorum, but may itself be partitioned.
        severity: {type: string, enum: [OK, WARNING, CRITICAL]}
        writes: {type: string, enum: [AVAILABLE, READ_ONLY, UNAVAILABLE, UNKNOWN]}
        headline: {type: string}
        title: {type: string}
        cause: {type: string}
        effect: {type: [string, 'null']}
        nextStep: {type: [string, 'null']}
        exitCode: {type: integer, format: int64, description: That of raftctl status.}
    Quorum:
      description: During joint consensus, the figures of the voter set with the smaller margin.
      type: object
      properties:
        voters: {type: integer, format: int64}
        learners: {type: integer, format: int64}
        witnesses: {type: integer, format: int64}
        stateCopies:
          type: [integer, 'null']
          format: int64
          description: The data members that are in sync. Null without a leader's report.
        votersUp: {type: integer, format: int64}
        required: {type: integer, format: int64}
        joint: {type: boolean}
        faultTolerance:
          type: [integer, 'null']
          format: int64
          description: Null without a leader's report or a quorum.
        text: {type: string}
    VoterSet:
      type: object
      properties:
        name: {type: string, description: 'current, and during joint consensus also next.'}
        voters: {$ref: '#/components/schemas/Ids'}
        majority: {type: integer, format: int64}
        faultTolerance: {type: integer, format: int64}
        up: {$ref: '#/components/schemas/Ids', description: Only in a what-if.}
        hasMajority: {type: boolean, description: Only in a what-if.}
    Node:
      description: A row of the node table. Values of an outdated report are null.
      type: object
      properties:
        nodeId: {type: string}
        address: {type: [string, 'null']}
        consoleUrl:
          type: [string, 'null']
          description: From the option memberConsoles, or else as the member advertises it.
        condition:
          type: string
          enum: [UP, RECOVERING, CATCHING_UP, BEHIND, DISK_FULL, WITNESS_FULL, DATA_LOST, FAILED, STARTING, STOPPING, WAITING,
            REMOVED, DOWN, UNREACHABLE, NEVER_CONNECTED, OTHER_GROUP, UNKNOWN]
          description: >-
            DOWN means closed, or that connections are refused. OTHER_GROUP means ignored, because it has the data
            of another group.
        conditionText: {type: string}
        severity: {type: string}
        detail: {type: [string, 'null']}
        role: {type: [string, 'null']}
        version: {type: [string, 'null']}
        voter: {type: boolean}
        witness: {type: boolean}
        counts: {type: boolean, description: Whether it counts for the quorum now.}
        safeToStop: {type: boolean}
        downMs: {type: [integer, 'null'], format: int64}
        lagEntries: {type: [integer, 'null'], format: int64}
        startTimeMs: {type: [integer, 'null'], format: int64}
        roundTripMs: {type: [number, 'null'], format: double}
        syncP99Ms: {type: [number, 'null'], format: double}
        cpuPercent: {type: [number, 'null'], format: double}
        heap: {$ref: '#/components/schemas/Resource', description: Measured after garbage collection.}
        disk: {$ref: '#/components/schemas/Resource'}
        descriptors: {$ref: '#/components/schemas/Resource'}
    Resource:
      type: [object, 'null']
      properties:
        used: {type: integer, format: int64}
        max: {type: integer, format: int64}
        free: {type: integer, format: int64}
        percent: {type: integer, format: int64}
        level: {type: string, enum: [OK, WARNING, CRITICAL], description: WARNING from 80 % and CRITICAL from 90 %.}
    Follower:
      description: >-
        The leader's view of a follower. The Javadoc of io.vertxraft.FollowerStatus defines the fields without a
        description.
      type: object
      properties:
        nodeId: {type: string}
        state: {type: string, enum: [HEALTHY, CATCHING_UP, FALLING_BEHIND, SNAPSHOT, STALLED]}
        lagEntries: {type: integer, format: int64, description: Entries of the leader's log that it lacks.}
        lagMs: {type: integer, format: int64, description: 'The age of the oldest of them, or -1 if unknown.'}
        snapshotStillMs:
          type: integer
          format: int64
          description: 'The time since its download last progressed, or -1 without one.'
        source: {type: string, description: The leader.}
        ageMs: {type: integer, format: int64, description: The age of the leader's report.}
        replication: {type: string}
        incarnation: {type: string}
        matchIndex: {type: integer, format: int64}
        nextIndex: {type: integer, format: int64}
        messagesInFlight: {type: integer, format: int64}
        bytesInFlight: {type: integer, format: int64}
        lastContactAgeMs: {type: integer, format: int64}
        roundTripMs: {type: number, format: double}
        damaged: {type: boolean}
        counted: {type: boolean}
        clockSuspect: {type: boolean}
        recovering: {type: boolean}
        transferObstacle: {type: string, description: Why the leader would refuse a transfer to it.}
        snapshotIndex: {type: integer, format: int64}
        snapshotBytesDone: {type: integer, format: int64}
        snapshotBytesTotal: {type: integer, format: int64}
        applicationVersion: {type: integer, format: int64}
    Finding:
      type: object
      properties:
        severity: {type: string, enum: [CRITICAL, WARNING, INFO]}
        text: {type: string}
        evidence:
          type: array
          items:
            type: object
            properties:
              source: {type: string}
              ageMs: {type: integer, format: int64}
              fact: {type: string}
    Warning:
      description: What members publish with node.advertise(RaftStatus.WARNING, text).
      type: object
      properties:
        text: {type: string}
        nodeIds: {$ref: '#/components/schemas/Ids'}
    Event:
      description: The Javadoc of io.vertxraft.RaftEvent defines the fields without a description.
      type: object
      properties:
        sequence:
          type: integer
          format: int64
          description: Counts the events that this console has received. Absent in outage reports.
        type: {type: string}
        groupId: {type: string}
        nodeId: {type: string}
        role: {type: string}
        leaderId: {type: string}
        peerId: {type: string}
        cause: {type: string}
        timeMs: {type: integer, format: int64}
        term: {type: integer, format: int64}
        number: {type: integer, format: int64}
        commitIndex: {type: integer, format: int64}
        durationMs: {type: integer, format: int64}
        details: {type: object, additionalProperties: true}
    Access:
      description: The caller.
      type: object
      properties:
        authentication: {type: boolean}
        user: {type: [string, 'null']}
        role: {type: [string, 'null']}
        warnings:
          type: array
          items: {type: string}
          description: This member's problems with credentials, HTTPS files and the audit file.
    Explanation:
      type: object
      properties:
        seenFrom: {type: string}
        timeMs: {type: integer, format: int64}
        health: {$ref: '#/components/schemas/Health'}
        headline: {type: string}
        banner: {$ref: '#/components/schemas/Banner'}
        leaderId: {type: [string, 'null']}
        sentences: {type: array, items: {$ref: '#/components/schemas/Finding'}}
        disagreements: {type: array, items: {$ref: '#/components/schemas/Finding'}}
    GroupHealth:
      type: object
      properties:
        seenFrom: {type: string}
        witness: {type: boolean, description: Whether the member that answers is a witness.}
        health: {$ref: '#/components/schemas/Health'}
        headline: {type: string}
        banner: {$ref: '#/components/schemas/Banner'}
        quorum: {$ref: '#/components/schemas/Quorum'}
        warnings: {type: array, items: {$ref: '#/components/schemas/Warning'}}
    Events:
      type: object
      properties:
        epoch:
          type: string
          description: Changes when the console is recreated, which restarts the sequence numbers.
        source: {type: string}
        newest: {type: integer, format: int64}
        events:
          type: array
          items: {anyOf: [{$ref: '#/components/schemas/Event'}, {$ref: '#/components/schemas/ClusterEvent'}]}
          description: Oldest first.
    ClusterEvent:
      description: >-
        A change of a node of a cluster of hosts, found by comparing the nodes' statuses about every 2 s. The last
        eventsMax are kept in memory.
      type: object
      properties:
        sequence: {type: integer, format: int64}
        timeMs: {type: integer, format: int64}
        type: {type: string}
        nodeId: {type: string}
        text: {type: string}
    Outages:
      type: object
      properties:
        seenFrom: {type: string}
        timeMs: {type: integer, format: int64}
        outages:
          type: array
          items: {anyOf: [{$ref: '#/components/schemas/Outage'}, {$ref: '#/components/schemas/NodeOutage'}]}
          description: Newest first; on a host, ongoing ones first.
    Outage:
      description: A period of stalled or slow writes.
      type: [object, 'null']
      properties:
        id: {type: string}
        kind:
          type: string
          enum: [NO_LEADER, SLOW]
          description: >-
            NO_LEADER lasts from the old leader's last contact with a quorum until the new leader can serve. SLOW means
            that commands took several times longer than usual.
        fromMs:
          type: integer
          format: int64
          description: >-
            For ALL_DOWN it may be 2 s early after a crash, and more after a power failure, because members store their
            last-alive time every 2 s without fsync.
        toMs: {type: [integer, 'null'], format: int64, description: Null during the outage.}
        durationMs: {type: integer, format: int64}
        cause:
          type: string
          description: >-
            ENDED (killed or crashed), CLOSED, FAILED, PAUSED, DISK, STATE_MACHINE, CUT_OFF (partitioned), UNKNOWN, or
            ALL_DOWN once every voter has restarted. Show the headline for other values.
        culprit: {type: [string, 'null'], description: Null for ALL_DOWN and UNKNOWN.}
        down:
          $ref: '#/components/schemas/Ids'
          description: The voters whose absence caused the outage, by the membership of that time.
        leaderId: {type: [string, 'null']}
        newLeaderId: {type: [string, 'null']}
        term: {type: integer, format: int64}
        commands:
          description: >-
            The direct calls on members that knew no leader. Clients retry, so their calls appear only in the text, as a
            lower bound.
          type: object
          properties:
            waited: {type: integer, format: int64}
            unknown: {type: integer, format: int64}
            rejected: {type: integer, format: int64, description: 'A lower bound, because equal commands count once.'}
        headline: {type: string}
        text: {type: string, description: The report as one paragraph.}
        sentences:
          type: array
          description: Its steps in order, without full stops.
          items:
            type: object
            properties:
              text: {type: string}
              atMs: {type: integer, format: int64}
              nodeId: {type: [string, 'null']}
        events:
          type: array
          items: {$ref: '#/components/schemas/Event'}
          description: >-
            Of all members, on the clock of seenFrom. Clock skew that contradicts the order of votes and elections is
            corrected.
    NodeOutage:
      description: >-
        A period in which a node of a cluster of hosts was down. The last 200 are kept, and 50 survive a restart;
        without recordAlways, only those that somebody has watched. If the culprit is seenFrom, that node has recorded
        its own downtime or pause. It observed no group in that time, so only the headline describes the effect.
      type: object
      properties:
        id: {type: string}
        culprit: {type: string}
        headline: {type: string}
        fromMs: {type: integer, format: int64}
        durationMs: {type: integer, format: int64}
        toMs: {type: [integer, 'null'], format: int64}
        replicas: {type: integer, format: int64}
        leaders: {type: integer, format: int64}
        leaderlessMax: {type: integer, format: int64}
        unavailableMax: {type: integer, format: int64, description: The most groups with the node as a voter that were seen without a quorum at a time.}
        unavailableMs: {type: integer, format: int64, description: How long any of them was without a quorum.}
        failoverMs:
          type: integer
          format: int64
          description: >-
            An upper bound on the time for which the groups that the node led had no leader; 0 if no sample shows one.
            It is -1 in reports of earlier releases, whose unavailableMax includes groups that were seen electing.
        groups: {type: integer, format: int64, description: All groups of the cluster.}
    Capabilities:
      description: Omits what the caller's role may not use.
      type: object
      properties:
        apiVersion: {type: integer, format: int64}
        kind: {type: string, enum: [group, groups]}
        host: {type: boolean, description: True at the root of a host's console.}
        nodeId: {type: [string, 'null']}
        clusterId: {type: [string, 'null']}
        groupId: {type: [string, 'null']}
        access: {$ref: '#/components/schemas/Access'}
        readOnly: {type: boolean, description: True unless actions are enabled.}
        endpoints: {type: array, items: {type: string}}
        actions: {type: array, items: {$ref: '#/components/schemas/Action'}}
        tables: {type: array, items: {$ref: '#/components/schemas/Table'}}
        payloads: {type: string, enum: [hidden, shown]}
        history:
          type: object
          properties:
            ms: {type: integer, format: int64}
            bytesMax: {type: integer, format: int64}
            recordAlways: {type: boolean}
        memberConsoles:
          type: object
          additionalProperties: {type: string}
          description: URLs by node id; absolute or relative to the mount.
        groups:
          type: [object, 'null']
          description: Within a multi-group console, the link to its list.
          properties:
            href: {type: string}
        versions:
          type: object
          properties:
            vertxRaft: {type: string}
            vertx: {type: string}
            java: {type: string}
        limits: {type: object, additionalProperties: true, description: The console's options.}
    Action:
      type: object
      properties:
        name: {type: string}
        title: {type: string}
        description: {type: string}
        kind: {type: string, description: 'raft or host (built in), demo (fault injection) or app.'}
        changes: {type: string, description: 'Selects an icon: leader, snapshot, membership, member, network or other.'}
        parameters:
          type: array
          items:
            type: object
            properties:
              name: {type: string}
              title: {type: string}
              description: {type: string}
              type: {type: string, enum: [member, text, number, choice, flag], description: A member is a node id.}
              required: {type: boolean}
              choices: {type: array, items: {type: string}}
              default: {description: The value of an optional parameter that is omitted.}
    ActionResult:
      type: object
      properties:
        action: {type: string}
        kind: {type: string}
        seenFrom: {type: string}
        who: {type: string}
        dryRun: {type: boolean}
        parameters: {type: object, additionalProperties: true}
        outcome: {type: string, enum: [DRY_RUN, DONE, RUNNING, REFUSED, FAILED]}
        aborted: {type: boolean, description: True if a refused change of members had begun and was cancelled or undone.}
        outdated: {type: boolean, description: True if it was refused because its effect is not the previewed one.}
        text: {type: string}
        error: {type: string, description: With REFUSED and FAILED.}
        leaderId: {type: string, description: If only the leader can run the action.}
        runId: {type: string, description: Once the action has started.}
        durationMs: {type: integer, format: int64}
        auditSequence: {type: [integer, 'null'], format: int64}
        effect:
          type: object
          properties:
            text: {type: string}
            refusal: {type: [string, 'null'], description: Why the action would be refused.}
            version:
              type: string
              description: Covers the members, the quorum and, for the toolkit's own actions, what they would do.
            majorityBefore: {type: integer, format: int64}
            majorityAfter: {type: integer, format: int64}
            membersBefore: {type: integer, format: int64}
            membersAfter: {type: integer, format: int64}
            toleratesBefore: {type: integer, format: int64}
            toleratesAfter: {type: integer, format: int64}
            remaining: {type: integer, format: int64, description: 'For a drain, decommission or rebalance.'}
            steps: {type: array, items: {$ref: '#/components/schemas/Step'}, description: The first 200 of them.}
        result:
          anyOf:
            - {$ref: '#/components/schemas/ReplicaCheck'}
            - {$ref: '#/components/schemas/Operation'}
            - type: object
              required: [kept]
              properties:
                kept: {type: integer, format: int64, description: The values that `delete-discarded` has kept.}
            - type: object
              required: [unfinished]
              properties:
                unfinished:
                  type: object
                  additionalProperties: {type: string}
                  description: The members on which `purge` has not finished, each with the reason.
            - type: object
              required: [overdue]
              properties:
                overdue: {type: integer, format: int64, description: The rows that `confirm-expiry` removes at once.}
            - type: object
              required: [keys]
              properties:
                keys: {type: integer, format: int64, description: The keys that `remove-keys` or `erase-replies` has changed.}
            - {type: object, additionalProperties: true}
          description: Depends on the action.
    ReplicaCheck:
      description: The result of check-replicas, which is DONE whether or not members differ.
      type: object
      properties:
        index: {type: integer, format: int64}
        replicas:
          type: array
          items:
            type: object
            properties:
              verdict: {type: string}
              detail: {type: string, description: Why the member is UNVERIFIED.}
              checksum:
                type: object
                properties:
                  nodeId: {type: string}
                  state: {type: string}
                  replies: {type: string}
                  outcomes: {type: string, description: Like replies but with only the kind of each refusal.}
                  index: {type: integer, format: int64}
                  applicationVersion: {type: integer, format: int64}
                  repliesAfterIndex: {type: integer, format: int64}
    BackupContents:
      type: object
      properties:
        clusterId: {type: string}
        clusterIdentity: {type: string}
        program: {type: string}
        shards: {type: integer, format: int64}
        startedAtMs: {type: integer, format: int64}
        local: {type: boolean}
        groups: {type: integer, format: int64}
        groupIds: {type: array, items: {type: string}}
        missingShards: {$ref: '#/components/schemas/Ids', description: 'Only with partial, like the following fields.'}
        withoutReplica: {$ref: '#/components/schemas/Ids'}
        withoutLeader: {$ref: '#/components/schemas/Ids'}
        silentNodes: {$ref: '#/components/schemas/Ids', description: They may hold groups that the list lacks.}
    Audit:
      type: object
      properties:
        epoch: {type: string}
        source: {type: [string, 'null']}
        newest: {type: integer, format: int64}
        entries:
          type: array
          description: Oldest first; the newest 200 of the node are kept. A group's console lists its own.
          items:
            type: object
            properties:
              sequence: {type: integer, format: int64}
              timeMs: {type: integer, format: int64}
              groupId: {type: [string, 'null'], description: Null for an action on a node.}
              durationMs: {type: integer, format: int64}
              who:
                type: string
                description: >-
                  With access control the user and address, as in "alice (192.0.2.7)". Otherwise the name from the
                  authorizer, or for a denied request the address.
              action: {type: string}
              parameters: {type: [object, 'null'], additionalProperties: true}
              effect: {type: [string, 'null']}
              text: {type: [string, 'null']}
              outcome: {type: string, enum: [DONE, REFUSED, ABORTED, FAILED, DENIED]}
    History:
      description: A summary of the recorded frames.
      type: object
      properties:
        epoch: {type: string}
        seenFrom: {type: string}
        timeMs: {type: integer, format: int64}
        bytes: {type: integer, format: int64}
        bytesMax: {type: integer, format: int64}
        historyMs: {type: integer, format: int64}
        eventsMax: {type: integer, format: int64, description: 'How many events the member keeps, also from before the first frame.'}
        recording: {type: boolean}
        recordAlways: {type: boolean}
        firstMs: {type: [integer, 'null'], format: int64}
        lastMs: {type: [integer, 'null'], format: int64}
        moments:
          type: array
          items: {type: integer, format: int64}
          description: 'The times of all frames, ascending.'
        spans:
          type: array
          description: Runs of frames with equal health, leader and term. Gaps between them were not recorded.
          items:
            type: object
            properties:
              fromMs: {type: integer, format: int64}
              toMs: {type: integer, format: int64}
              frames: {type: integer, format: int64}
              health: {$ref: '#/components/schemas/Health'}
              leaderId: {type: [string, 'null']}
              term: {type: [integer, 'null'], format: int64}
              headline: {type: string, description: That of the first frame.}
              outageId:
                type: string
                description: For a period without a leader, which is exact to the millisecond and may have no frame.
        outages: {type: array, items: {$ref: '#/components/schemas/Outage'}, description: Summaries.}
        events:
          type: array
          items: {$ref: '#/components/schemas/Event'}
          description: Since the first frame, oldest first.
    Moment:
      description: >-
        The newest frame at or before a time, or else the oldest. Frames within 10 s of an outage's start or end are
        kept beyond historyMs, in up to a quarter of historyBytesMax.
      type: object
      properties:
        epoch: {type: string}
        atMs: {type: integer, format: int64}
        timeMs: {type: integer, format: int64}
        firstMs: {type: integer, format: int64}
        lastMs: {type: integer, format: int64}
        previousMs: {type: [integer, 'null'], format: int64, description: The times of its neighbours.}
        nextMs: {type: [integer, 'null'], format: int64, description: The times of its neighbours.}
        recorded: {type: boolean, description: False if no frame near that time is kept.}
        outageId: {type: [string, 'null'], description: The outage at that time.}
        frame: {$ref: '#/components/schemas/State'}
    Frames:
      type: object
      properties:
        epoch: {type: string}
        frames: {type: array, items: {$ref: '#/components/schemas/State'}, description: 'Oldest first, without events.'}
    Series:
      description: Chart data. At most 300 series of about 18 KB are held in memory, and none if historyMs is 0.
      type: object
      properties:
        range: {type: string}
        stepMs: {type: integer, format: int64}
        fromMs: {type: integer, format: int64}
        toMs: {type: integer, format: int64}
        times: {type: array, items: {type: integer, format: int64}}
        series:
          type: array
          items:
            type: object
            properties:
              name:
                type: string
                description: >-
                  Of the group: writesPerSecond, commitP50Ms, commitP99Ms, maxLagEntries, votersUp, term, inFlightBytes.
                  Of a member: cpuPercent, heapUsedBytes, gcPercent, pausedMs, diskFreeBytes, openFiles, lagEntries,
                  roundTripMs, syncP99Ms, applyP99Ms, applyBacklog, proposalsInFlight, readsInFlight, queueDepth,
                  oldestWriteAgeMs, logBytes, snapshotBytes.
                  Of a cluster: those of its summary, nodesUp and unavailableGroups, which during a failure is known
                  only while nodes or health is polled. Of each of its first 32 nodes: nodeWritesPerSecond, replicas,
                  leaders, leaderlessReplicas, cpuPercent, heapUsedBytes, diskFreeBytes.
              nodeId: {type: [string, 'null'], description: Null for the group.}
              min: {type: array, items: {type: [number, 'null'], format: double}}
              mean: {type: array, items: {type: [number, 'null'], format: double}}
              max: {type: array, items: {type: [number, 'null'], format: double}}
    WhatIf:
      type: object
      properties:
        seenFrom: {type: string}
        down: {$ref: '#/components/schemas/Ids'}
        safe:
          type: boolean
          description: >-
            Decide by this field. It requires a current report from the leader, a quorum of voters that count, the same
            for the target of a pending membership change, and a voter that may succeed a stopped leader.
        verdict: {type: string, enum: [SAFE, UNSAFE, UNKNOWN]}
        exitCode: {type: integer, format: int64}
        text: {type: string}
        configurations: {type: array, items: {$ref: '#/components/schemas/VoterSet'}}
        hasMajority: {type: boolean}
        leaderLost: {type: boolean}
        faultTolerance: {type: integer, format: int64}
        leaderId: {type: [string, 'null']}
        now:
          type: object
          properties:
            inStep: {$ref: '#/components/schemas/Ids'}
            notInStep: {$ref: '#/components/schemas/Ids'}
            hasMajority: {type: boolean}
            faultTolerance: {type: integer, format: int64}
    Log:
      type: object
      properties:
        source: {type: string}
        timeMs: {type: integer, format: int64}
        payloads: {type: string, enum: [hidden, shown]}
        firstIndex: {type: integer, format: int64}
        lastIndex: {type: integer, format: int64}
        durableIndex: {type: integer, format: int64}
        commitIndex: {type: integer, format: int64}
        appliedIndex: {type: integer, format: int64}
        from: {type: integer, format: int64}
        next:
          type: [integer, 'null']
          format: int64
          description: The value of from for the next page; null at the end.
        entries:
          type: array
          items:
            type: object
            properties:
              index: {type: integer, format: int64}
              term: {type: integer, format: int64}
              bytes: {type: integer, format: int64}
              type:
                type: string
                enum: [NO_OP, COMMAND, CONFIGURATION, SESSION, SKIP, APPLICATION_VERSION, TICK, READ_ONLY, DESTROY,
                  UNKNOWN]
                description: Replica checks are NO_OP.
              state:
                type: string
                enum: [WRITTEN, DURABLE, COMMITTED, APPLIED]
                description: On this member. A new leader may replace an entry that is not committed.
              sessionId: {type: string, description: '"0" for none.'}
              commands:
                type: array
                items:
                  type: object
                  properties:
                    bytes: {type: integer, format: int64}
                    payload: {description: Only with showPayloads.}
                    payloadError: {type: string, description: The decoder's failure.}
    Rows:
      description: The fields depend on the operation.
      type: object
      properties:
        revision: {type: integer, format: int64, description: The revision at which the rows were read.}
        containers:
          type: array
          items:
            type: object
            description: >-
              name, rows, bytes, the form of its key, and keyTemplate and valueTemplate, which are examples with every
              component, or null. An index has of (also as indexOf), by and unique. raft.timers has timers, and its rows
              can only be removed. raft.tasks and raft.tasks.failed have tags, each with its tag, rows and oldestAtMs.
        calls: {type: array, items: {type: object, description: 'tag, kind (query or write), and template, null with a codec.'}}
        transactional: {type: boolean, description: Whether the model is transactional.}
        writable: {type: boolean, description: Whether corrections and writes are permitted.}
        container: {type: string, description: 'The container of the rows, also for an index.'}
        total: {type: integer, format: int64, description: The rows on all pages.}
        offset: {type: integer, format: int64, description: The rows before this page.}
        rows:
          type: array
          items:
            type: object
            description: >-
              key, value and complete. A page ends at about 256 KiB. The row of a task also has task, with its id, tag,
              key, state (WAITING, RUNNING, APPLYING or FAILED), attempts, waitsForKey, error and value, and the times of
              day sinceMs, enqueuedAtMs, failedAtMs and dueAtMs, which are null if they are unknown or do not apply.
        next: {type: [string, 'null'], description: The value of after for the next page or batch.}
        outcome: {type: string, enum: [DONE]}
        tasks: {type: integer, format: int64, description: The tasks that this batch has retried or removed.}
        key: {type: [string, 'null']}
        value: {type: [string, 'null'], description: The value as it is now stored.}
        complete: {type: [string, 'null'], description: 'The value with the components that are 0, false or null.'}
        reply: {type: string}
    Tables:
      type: object
      properties:
        tables: {type: array, items: {$ref: '#/components/schemas/Table'}}
    Table:
      description: A table of the application. The fields from source on are only in a page of its rows.
      type: object
      properties:
        name: {type: string}
        tab: {type: string}
        title: {type: string}
        description: {type: string}
        columns:
          type: array
          items:
            type: object
            properties:
              key: {type: string}
              title: {type: string}
              type: {type: string, enum: [text, number, duration, bytes, time]}
        rowActions: {type: array, items: {type: string}, description: Names of actions.}
        tableActions: {type: array, items: {type: string}, description: Names of actions.}
        source: {type: string}
        filter: {type: string}
        total: {type: integer, format: int64}
        offset: {type: integer, format: int64}
        limit: {type: integer, format: int64}
        next: {type: [integer, 'null'], format: int64, description: The offset of the next page.}
        rows:
          type: array
          items:
            type: object
            properties:
              values: {type: object, additionalProperties: true}
              actions: {type: array, items: {type: string}, description: The row actions that apply.}
    Membership:
      description: The leader's view.
      type: object
      properties:
        version: {type: integer, format: int64, description: Increases with each requested change.}
        voters: {type: array, items: {$ref: '#/components/schemas/Member'}}
        learners: {type: array, items: {$ref: '#/components/schemas/Member'}}
        nextVoters: {type: array, items: {$ref: '#/components/schemas/Member'}}
        nextLearners: {type: array, items: {$ref: '#/components/schemas/Member'}}
        changing: {type: boolean}
        waitsFor: {type: string, description: The condition that a change is waiting for.}
        lastChange: {type: string, description: The outcome of the last change.}
        answering: {$ref: '#/components/schemas/Ids'}
        waiting: {$ref: '#/components/schemas/Ids', description: Running nodes that wait to be added.}
    Member:
      type: object
      properties:
        nodeId: {type: string}
        host: {type: string}
        port: {type: integer, format: int64}
        priority: {type: integer, format: int64}
        witness: {type: boolean, description: Present only for a witness.}
    Settings:
      type: object
      properties:
        members:
          type: object
          additionalProperties: {$ref: '#/components/schemas/MemberSettings'}
          description: By node id.
    MemberSettings:
      type: object
      properties:
        electionTimeoutMs: {type: integer, format: int64}
        snapshots:
          type: object
          additionalProperties: {type: integer, format: int64}
          description: The snapshot options that can change at runtime.
        error: {type: string, description: 'Instead of both, if the member does not answer.'}
    Groups:
      description: A page of the group list. Responses are shared for at least 1 s, and longer with many groups.
      type: object
      properties:
        kind: {type: string}
        sort: {type: string}
        search: {type: string}
        timeMs: {type: integer, format: int64}
        ageMs: {type: integer, format: int64}
        matching: {type: integer, format: int64}
        offset: {type: integer, format: int64}
        limit: {type: integer, format: int64}
        total:
          type: integer
          format: int64
          description: 'On a host, this and the counts apply all filters except state.'
        counts: {$ref: '#/components/schemas/Counts'}
        groups: {type: array, items: {$ref: '#/components/schemas/Group'}}
        seenFrom: {type: string, description: 'Only on a host, like the following fields.'}
        states: {type: object, additionalProperties: {type: integer, format: int64}, description: Groups by GroupState.}
        unreachable: {$ref: '#/components/schemas/Ids'}
        next: {type: [string, 'null'], description: The value of after for the next page.}
    Counts:
      description: >-
        Groups by health. On a host, STOPPED counts as NO_LEADER, FAILED as DEGRADED, and MOVING and QUIESCENT as
        HEALTHY.
      type: object
      additionalProperties: {type: integer, format: int64}
    Group:
      type: object
      properties:
        groupId: {type: string}
        health: {$ref: '#/components/schemas/Health'}
        headline: {type: string}
        state: {type: string, description: A NodeState; on a host a GroupState.}
        href: {type: [string, 'null'], description: Null on a host without a running replica.}
        role: {type: [string, 'null'], description: Null on a host without a running replica.}
        leaderId: {type: [string, 'null']}
        term: {type: integer, format: int64}
        commitIndex: {type: integer, format: int64}
        voters: {$ref: '#/components/schemas/Ids', description: Only on a host.}
        learners: {$ref: '#/components/schemas/Ids', description: Only on a host.}
        inSync: {$ref: '#/components/schemas/Ids', description: Only on a host.}
        readOnly: {type: boolean, description: Only on a host.}
        fragile:
          type: boolean
          description: >-
            Only on a host. Whether the group has fewer than three voters or depends on one zone, in a cluster of at least
            three nodes.
        clusterId: {type: string, description: 'Not on a host, like the following fields.'}
        nodeId: {type: string, description: 'Not on a host, like the following fields.'}
        banner: {$ref: '#/components/schemas/Banner'}
        quorum: {$ref: '#/components/schemas/Quorum'}
        members: {type: integer, format: int64}
        appliedIndex: {type: integer, format: int64}
        lastIndex: {type: integer, format: int64}
        roleSinceMs: {type: integer, format: int64}
    Cluster:
      description: A cluster of hosts. The fields from timeMs on are only in the response of nodes.
      type: object
      properties:
        seenFrom: {type: string}
        clusterId: {type: string}
        headline: {type: string}
        health: {$ref: '#/components/schemas/Health'}
        banner: {$ref: '#/components/schemas/Banner', description: Its state and writes are those of the worst group.}
        availability:
          type: object
          description: The groups by whether they accept writes.
          properties:
            writable: {type: integer, format: int64}
            readOnly: {type: integer, format: int64}
            unavailable: {type: integer, format: int64}
            unknown: {type: integer, format: int64}
            faultTolerance: {type: [integer, 'null'], format: int64, description: How many more nodes may fail.}
        registry: {type: object, additionalProperties: true, description: See io.vertxraft.RegistryStatus; gaps by kind.}
        total: {type: integer, format: int64}
        counts: {$ref: '#/components/schemas/Counts'}
        states: {type: object, additionalProperties: {type: integer, format: int64}, description: Groups by GroupState.}
        unreachable: {$ref: '#/components/schemas/Ids'}
        timeMs: {type: integer, format: int64}
        ageMs: {type: integer, format: int64}
        access: {$ref: '#/components/schemas/Access'}
        warnings: {type: array, items: {$ref: '#/components/schemas/Warning'}}
        nodes:
          type: array
          description: The Javadoc of io.vertxraft.NodeInfo and HostStatus defines the fields.
          items:
            type: object
            properties:
              nodeId: {type: string}
              address: {type: [string, 'null']}
              consoleUrl: {type: [string, 'null']}
              up: {type: boolean}
              draining: {type: boolean}
              drained: {type: boolean, description: It is draining and led no group when it was last heard.}
              decommissioning: {type: boolean}
              contactAgeMs: {type: integer, format: int64}
              replicas: {type: integer, format: int64, description: 'For a node that is down, the groups that still list it.'}
              leaders: {type: integer, format: int64, description: 0 for a node that is down.}
              budget: {type: [object, 'null'], additionalProperties: {type: integer, format: int64}}
              zone: {type: [string, 'null']}
              trouble:
                type: [string, 'null']
                description: Why the node is unreachable or, if it is up, which other process under its id is ignored.
              process: {type: [object, 'null'], additionalProperties: true, description: See io.vertxraft.ProcessStatus.}
              groups:
                type: object
                properties:
                  states:
                    type: object
                    additionalProperties: {type: integer, format: int64}
                    description: The node's groups by GroupState.
                  entriesPerSecond: {type: [number, 'null'], format: double, description: Of the groups that it leads.}
                  notable:
                    type: array
                    description: >-
                      Up to three groups that have failed, lack a leader, are stopped or move, and the three busiest that it
                      leads. Each is a row of the group list, with entriesPerSecond.
                    items: {type: object, additionalProperties: true}
        summary:
          type: object
          description: >-
            writesPerSecond, readsPerSecond, failuresPerSecond, commitP50Ms (of the busiest node) and commitP99Ms (the
            highest), from the nodes that answer; see io.vertxraft.HostStatus.Traffic.
          additionalProperties: {type: [number, 'null'], format: double}
        events: {type: array, items: {$ref: '#/components/schemas/ClusterEvent'}, description: 'The last 20, oldest first.'}
        fragile: {type: integer, format: int64, description: The number of fragile groups.}
        finalizationsPending:
          type: integer
          format: int64
          description: The groups that await the action finalize-upgrade.
        operations:
          type: array
          items: {$ref: '#/components/schemas/Operation'}
          description: With their first 10 steps.
        alarms:
          type: array
          description: The serving node's, and those of the other nodes about themselves and about links to nodes that are up.
          items:
            type: object
            properties:
              nodeId: {type: string}
              code: {type: string}
              peerId: {type: string}
              text: {type: string}
              ageMs: {type: integer, format: int64}
              repeats: {type: boolean, description: Whether the banner or an earlier alarm says the same.}
    Operation:
      description: A drain, decommission, rebalance or repair; see io.vertxraft.DrainReport.
      type: object
      properties:
        kind: {type: string, enum: [DRAIN, DECOMMISSION, REBALANCE, REPAIR]}
        nodeId: {type: string, description: An asterisk for the repair that adds missing replicas.}
        runsOn: {type: string}
        pauseReason: {type: [string, 'null'], description: Set while it is unfinished and every listed step has a problem.}
        shortfall:
          type: [string, 'null']
          description: The leaderships that a drain cannot transfer. A finished drain with a shortfall is incomplete.
        stopWarning:
          type: [string, 'null']
          description: In the result of a drain, why it is not safe to stop the node.
        dryRun: {type: boolean}
        finished: {type: boolean}
        done: {type: integer, format: int64}
        remaining: {type: integer, format: int64}
        steps: {type: array, items: {$ref: '#/components/schemas/Step'}}
    Step:
      description: A leadership transfer, or the move or addition of a replica.
      type: object
      properties:
        groupId: {type: string}
        from: {type: [string, 'null'], description: Null if the step adds a replica.}
        to: {type: [string, 'null']}
        problem: {type: [string, 'null']}
    HostStopCheck:
      type: object
      properties:
        seenFrom: {type: string}
        down: {$ref: '#/components/schemas/Ids'}
        safe: {type: boolean, description: Whether all groups of these nodes keep their quorum without them.}
        exitCode: {type: integer, format: int64}
        text: {type: string}
        affected: {type: integer, format: int64}
        atRisk: {type: integer, format: int64}
        groups:
          type: array
          description: The first 10 groups at risk.
          items:
            type: object
            properties:
              groupId: {type: string}
              reason: {type: string}
        unreachable: {$ref: '#/components/schemas/Ids'}
