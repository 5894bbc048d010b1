openapi: 3.0.3
info:
  title: The replicated key-value store of Ariadne
  version: "1"
  description: |
    Every node accepts every request, and every GET route also supports HEAD. Keys and values are byte strings. Keys are
    percent-encoded in paths, queries and JSON. Values in JSON are Base64-encoded. Reads are linearizable by default.
    See http.md for tested examples, and for the routes that are compatible with etcd's raftexample.
servers:
  - url: http://127.0.0.1:9121
security:
  - {}
  - token: []
paths:
  /v1/kv/{key}:
    parameters:
      - $ref: '#/components/parameters/key'
    get:
      summary: Read a value.
      parameters:
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/keyElsewhere'
        - $ref: '#/components/parameters/ifMatch'
        - $ref: '#/components/parameters/ifNoneMatch'
      responses:
        "200":
          description: The value.
          headers:
            Revision:
              $ref: '#/components/headers/Revision'
            ETag:
              $ref: '#/components/headers/ETag'
          content:
            application/octet-stream:
              schema:
                type: string
                format: binary
        "304": {description: If-None-Match matches the key's entity tag.}
        "400": {$ref: '#/components/responses/Error'}
        "404": {$ref: '#/components/responses/Error'}
        "412": {$ref: '#/components/responses/Error'}
        "503": {$ref: '#/components/responses/NotDone'}
        "504": {$ref: '#/components/responses/Error'}
        default: {$ref: '#/components/responses/Error'}
    put:
      summary: Set a value. Returns 204 once the write is committed and applied.
      parameters:
        - $ref: '#/components/parameters/absent'
        - $ref: '#/components/parameters/expect'
        - $ref: '#/components/parameters/revision'
        - $ref: '#/components/parameters/session'
        - $ref: '#/components/parameters/sequence'
        - $ref: '#/components/parameters/keyElsewhere'
        - $ref: '#/components/parameters/ifMatch'
        - $ref: '#/components/parameters/ifNoneMatch'
      requestBody:
        required: true
        content:
          application/octet-stream:
            schema:
              type: string
              format: binary
              maxLength: 1048576
      responses:
        "204":
          description: The value was set.
          headers:
            Revision:
              $ref: '#/components/headers/Revision'
            ETag:
              $ref: '#/components/headers/ETag'
        "400": {$ref: '#/components/responses/Error'}
        "409": {$ref: '#/components/responses/Error'}
        "412": {$ref: '#/components/responses/Error'}
        "413": {$ref: '#/components/responses/Error'}
        "503": {$ref: '#/components/responses/NotDone'}
        "504": {$ref: '#/components/responses/Error'}
        "507": {$ref: '#/components/responses/Error'}
        default: {$ref: '#/components/responses/Error'}
    delete:
      summary: Delete a key. Returns 204 once the deletion is committed and applied.
      parameters:
        - $ref: '#/components/parameters/revision'
        - $ref: '#/components/parameters/session'
        - $ref: '#/components/parameters/sequence'
        - $ref: '#/components/parameters/keyElsewhere'
        - $ref: '#/components/parameters/ifMatch'
        - $ref: '#/components/parameters/ifNoneMatch'
      responses:
        "204": {description: The key existed and was deleted.}
        "400": {$ref: '#/components/responses/Error'}
        "404": {$ref: '#/components/responses/Error'}
        "409": {$ref: '#/components/responses/Error'}
        "412": {$ref: '#/components/responses/Error'}
        "503": {$ref: '#/components/responses/NotDone'}
        "504": {$ref: '#/components/responses/Error'}
        default: {$ref: '#/components/responses/Error'}
  /v1/kv:
    get:
      summary: List the key-value pairs with a prefix, in ascending key order. Each page is a consistent snapshot.
      parameters:
        - $ref: '#/components/parameters/prefix'
        - $ref: '#/components/parameters/afterKey'
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/consistency'
      responses:
        "200":
          description: One page. It ends after limit pairs or at 1 MiB of keys and values.
          content:
            application/json:
              schema:
                type: object
                required: [revision, pairs, next]
                properties:
                  revision: {type: integer, format: int64, description: The revision at which the page was read. A watch after this revision returns every later change.}
                  pairs:
                    type: array
                    items: {$ref: '#/components/schemas/Pair'}
                  next: {type: string, nullable: true, description: 'The value of the after parameter for the next page, or null on the last page.'}
        "400": {$ref: '#/components/responses/Error'}
        "503": {$ref: '#/components/responses/NotDone'}
        "504": {$ref: '#/components/responses/Error'}
        default: {$ref: '#/components/responses/Error'}
  /v1/watch:
    get:
      summary: Wait for changes to keys with a prefix after a revision, and return them in order without gaps.
      parameters:
        - $ref: '#/components/parameters/prefix'
        - $ref: '#/components/parameters/afterRevision'
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/wait'
      responses:
        "200":
          description: The changes. The list is empty if the wait timed out.
          content:
            application/json:
              schema:
                type: object
                required: [revision, changes]
                properties:
                  revision: {type: integer, format: int64, description: The value of the after parameter for the next watch request.}
                  changes:
                    type: array
                    items: {$ref: '#/components/schemas/Change'}
        "400": {$ref: '#/components/responses/Error'}
        "410": {$ref: '#/components/responses/Error'}
        "503": {$ref: '#/components/responses/NotDone'}
        "504": {$ref: '#/components/responses/Error'}
        default: {$ref: '#/components/responses/Error'}
  /v1/sessions:
    post:
      summary: Open a session. Within a session, an update takes effect at most once per sequence number, even if it is retried.
      responses:
        "200":
          description: The session ID.
          content:
            application/json:
              schema:
                type: object
                required: [session]
                properties:
                  session: {type: integer, format: int64}
        "503": {$ref: '#/components/responses/NotDone'}
        "504": {$ref: '#/components/responses/Error'}
        default: {$ref: '#/components/responses/Error'}
  /v1/members:
    get:
      summary: List the members and the leader, as known to this node.
      responses:
        "200":
          description: The members.
          content:
            application/json:
              schema:
                type: object
                required: [leader, joint, members]
                properties:
                  leader: {type: integer, nullable: true}
                  joint: {type: boolean, description: Whether the cluster is in a joint configuration.}
                  members:
                    type: array
                    items: {$ref: '#/components/schemas/Member'}
        "503": {$ref: '#/components/responses/NotDone'}
        default: {$ref: '#/components/responses/Error'}
  /v1/members/{id}:
    parameters:
      - $ref: '#/components/parameters/id'
    get:
      summary: Read one member linearizably.
      responses:
        "200":
          description: The member.
          headers:
            ETag:
              description: A tag that changes when the member joins, moves or is replaced.
              schema: {type: string}
          content:
            application/json:
              schema: {$ref: '#/components/schemas/Member'}
        "404": {$ref: '#/components/responses/Error'}
        "503": {$ref: '#/components/responses/NotDone'}
        default: {$ref: '#/components/responses/Error'}
    put:
      summary: Add a node, or change the address of an existing member.
      description: A new node starts as a learner. It becomes a voter once it has caught up, unless the learner parameter is set.
      parameters:
        - $ref: '#/components/parameters/learner'
        - $ref: '#/components/parameters/ifMatch'
        - $ref: '#/components/parameters/ifNoneMatch'
      requestBody:
        required: true
        content:
          text/plain:
            schema: {type: string, example: 'http://127.0.0.1:9024', description: The address at which the node listens for other nodes.}
      responses:
        "204": {description: The node is a member.}
        "400": {$ref: '#/components/responses/Error'}
        "409": {$ref: '#/components/responses/Error'}
        "412": {$ref: '#/components/responses/Error'}
        "503": {$ref: '#/components/responses/NotDone'}
        "504": {$ref: '#/components/responses/Error'}
        default: {$ref: '#/components/responses/Error'}
    delete:
      summary: Remove a node from the cluster. The removed node exits.
      parameters:
        - $ref: '#/components/parameters/ifMatch'
        - $ref: '#/components/parameters/ifNoneMatch'
      responses:
        "204": {description: The node is no longer a member.}
        "404": {$ref: '#/components/responses/Error'}
        "409": {$ref: '#/components/responses/Error'}
        "412": {$ref: '#/components/responses/Error'}
        "503": {$ref: '#/components/responses/NotDone'}
        "504": {$ref: '#/components/responses/Error'}
        default: {$ref: '#/components/responses/Error'}
  /v1/members/{id}/add:
    parameters:
      - $ref: '#/components/parameters/id'
    post:
      summary: Add a node. The request never changes the address of a member.
      parameters:
        - $ref: '#/components/parameters/learner'
        - $ref: '#/components/parameters/ifMatch'
        - $ref: '#/components/parameters/ifNoneMatch'
      requestBody:
        required: true
        content:
          text/plain:
            schema: {type: string, example: '127.0.0.1:9024', description: The address at which the node listens for other nodes.}
      responses:
        "204": {description: The node is a member.}
        "400": {$ref: '#/components/responses/Error'}
        "409": {$ref: '#/components/responses/Error'}
        "412": {$ref: '#/components/responses/Error'}
        "503": {$ref: '#/components/responses/NotDone'}
        "504": {$ref: '#/components/responses/Error'}
        default: {$ref: '#/components/responses/Error'}
  /v1/members/{id}/move:
    parameters:
      - $ref: '#/components/parameters/id'
    post:
      summary: Change the address of a member, if the voters have a responsive majority without it.
      parameters:
        - $ref: '#/components/parameters/force'
        - $ref: '#/components/parameters/ifMatch'
        - $ref: '#/components/parameters/ifNoneMatch'
      requestBody:
        required: true
        content:
          text/plain:
            schema: {type: string, example: '127.0.0.1:9024', description: The address at which the node listens for other nodes.}
      responses:
        "204": {description: The member has the new address.}
        "400": {$ref: '#/components/responses/Error'}
        "404": {$ref: '#/components/responses/Error'}
        "409": {$ref: '#/components/responses/Error'}
        "412": {$ref: '#/components/responses/Error'}
        "503": {$ref: '#/components/responses/NotDone'}
        "504": {$ref: '#/components/responses/Error'}
        default: {$ref: '#/components/responses/Error'}
  /v1/members/{id}/promote:
    parameters:
      - $ref: '#/components/parameters/id'
    post:
      summary: Promote a learner to voter if it has caught up.
      description: A learner has caught up if it accepts new entries and lags by at most 1,000 entries. Otherwise the response is 409 and reports its progress.
      responses:
        "204": {description: The node is a voter.}
        "404": {$ref: '#/components/responses/Error'}
        "409": {$ref: '#/components/responses/Error'}
        "503": {$ref: '#/components/responses/NotDone'}
        "504": {$ref: '#/components/responses/Error'}
        default: {$ref: '#/components/responses/Error'}
  /v1/members/{id}/lead:
    parameters:
      - $ref: '#/components/parameters/id'
    post:
      summary: Transfer leadership to this voter.
      responses:
        "204": {description: 'The transfer has started. The leader completes it once the target has caught up, or aborts it after an election timeout.'}
        "409": {$ref: '#/components/responses/Error'}
        "503": {$ref: '#/components/responses/NotDone'}
        "504": {$ref: '#/components/responses/Error'}
        default: {$ref: '#/components/responses/Error'}
  /v1/snapshot:
    get:
      summary: Download a consistent backup of the whole store. It contains every write acknowledged before the request.
      description: The format has checksums and allows a truncated download to be detected. ./ariadne restore reads it. A node serves at most two downloads at a time.
      responses:
        "200":
          description: The backup.
          headers:
            Revision:
              $ref: '#/components/headers/Revision'
          content:
            application/octet-stream:
              schema: {type: string, format: binary}
        "503": {$ref: '#/components/responses/NotDone'}
        default: {$ref: '#/components/responses/Error'}
  /v1/status:
    get:
      summary: Get the Raft status of this node.
      responses:
        "200":
          description: The status.
          content:
            application/json:
              schema:
                type: object
                required: [id, role, term, leader, commit, applied, diskFull, dropped, log, diskHung, store, caughtUp, leaderCommit, disk, abandoned, format, formatHeld, differingMembers]
                properties:
                  id: {type: integer}
                  role: {type: string, enum: [FOLLOWER, PRE_CANDIDATE, CANDIDATE, LEADER]}
                  term: {type: integer, format: int64}
                  leader: {type: integer, nullable: true}
                  commit: {type: integer, format: int64, description: The index of the last entry known to be committed.}
                  applied: {type: integer, format: int64, description: The index of the last applied entry.}
                  diskFull: {type: boolean}
                  dropped:
                    type: object
                    description: The number of dropped messages between nodes, by reason.
                    additionalProperties: {type: integer, format: int64}
                  log:
                    type: object
                    required: [first, last, snapshot, terms]
                    properties:
                      first: {type: integer, format: int64, description: The index of the first entry. It is last + 1 if the log is empty.}
                      last: {type: integer, format: int64, description: The index of the last entry.}
                      snapshot: {type: integer, format: int64, description: 'The last index in the newest snapshot, or 0.'}
                      terms:
                        type: array
                        description: The terms of the last entries, oldest first.
                        maxItems: 32
                        items: {type: integer, format: int64}
                  diskHung: {type: boolean}
                  store:
                    type: object
                    required: [bytes, quota, quotaNode, rejected]
                    properties:
                      bytes: {type: integer, format: int64, description: The size of the data as it counts against the quota.}
                      quota: {type: integer, format: int64, description: The smallest known quota of the members in bytes.}
                      quotaNode: {type: integer, description: The member that has this quota.}
                      rejected: {type: integer, format: int64, description: The number of writes that this node has rejected as leader because the store was full.}
                  caughtUp: {type: boolean, description: Whether the node has applied the entries that the leader had recently committed.}
                  leaderCommit: {type: integer, format: int64, description: The highest commit index that a leader has reported.}
                  disk:
                    type: object
                    required: [free, needed, low]
                    properties:
                      free: {type: integer, format: int64, description: The free bytes on the volume of the data directory.}
                      needed: {type: integer, format: int64, description: The bytes for the next snapshot and a reserve.}
                      low: {type: boolean, description: Whether the node has less free space than it needs.}
                  abandoned:
                    type: object
                    description: The number of background jobs that the node has abandoned, by kind.
                    additionalProperties: {type: integer, format: int64}
                  format: {type: integer, description: The format of the log and the snapshots.}
                  formatHeld: {type: boolean, description: Whether this node keeps the format from rising.}
                  differingMembers:
                    type: array
                    description: The members whose data differs from this node's.
                    items: {type: integer}
        "503": {$ref: '#/components/responses/NotDone'}
        default: {$ref: '#/components/responses/Error'}
  /v1/rpc:
    post:
      summary: Execute one request of the Java client, in the binary encoding of the store.
      description: >-
        Without the header Rpc-Options, the node does not forward the request, and waits at most 3 s for its result.
        With "Rpc-Options: wait=5000, forward=3", it waits for 5000 ms (at most 30000) unless the leader changes, and forwards
        the request if node 3 is the leader. The option forward can be repeated. If that option is present, the node also forwards
        a read that it cannot confirm in time. With options, a command counts as a retry if an equal command of its client is pending.
      requestBody:
        required: true
        content:
          application/octet-stream:
            schema: {type: string, format: binary}
      responses:
        "200":
          description: The reply, in the binary encoding of the store.
          content:
            application/octet-stream:
              schema: {type: string, format: binary}
        "400": {$ref: '#/components/responses/Error'}
        default: {$ref: '#/components/responses/Error'}
  /v1/batch:
    post:
      summary: Execute up to 256 updates and gets of the Java client, in the binary encoding of the store.
      description: The header Rpc-Options applies to each request, as for /v1/rpc.
      requestBody:
        required: true
        content:
          application/octet-stream:
            schema: {type: string, format: binary}
      responses:
        "200":
          description: One reply per request, in request order and in the binary encoding of the store.
          content:
            application/octet-stream:
              schema: {type: string, format: binary}
        "400": {$ref: '#/components/responses/Error'}
        default: {$ref: '#/components/responses/Error'}
  /health:
    get:
      summary: Liveness check. The node is healthy if it responds, has not failed, and its disk is not hung.
      responses:
        "200": {description: The node is healthy. A full disk does not count as a failure.}
        "503": {description: The node is unhealthy. The body gives the reason in one line.}
  /ready:
    get:
      summary: Readiness check. The node is ready if it is healthy, has free disk space, can forward requests to a leader and has applied the entries that the leader had recently committed.
      responses:
        "200": {description: The node is ready.}
        "503": {description: The node is not ready. The body gives the reason in one line.}
  /metrics:
    get:
      summary: Get Prometheus metrics.
      responses:
        "200":
          description: Metrics in the Prometheus text format.
          content:
            text/plain:
              schema: {type: string}
components:
  securitySchemes:
    token:
      type: http
      scheme: bearer
      description: Required if the node is configured with tokens; see security.md. A missing or invalid token gets 401, and an insufficient one 403.
  parameters:
    key:
      name: key
      in: path
      required: true
      description: The key, percent-encoded including its slashes, at most 4 KiB. Leave it empty if you pass the key query parameter.
      schema: {type: string}
    keyElsewhere:
      name: key
      in: query
      description: |
        The key, if the path does not contain it (/v1/kv/?key=..). Use this form for keys that clients and proxies
        would normalize as the dot segments "." and "..".
      schema: {type: string}
    id:
      name: id
      in: path
      required: true
      schema: {type: integer, minimum: 1, maximum: 2147483647}
    consistency:
      name: consistency
      in: query
      description: |
        With lease, the leader skips the quorum check while it holds a lease. Such a read is linearizable if clock
        rates differ by less than 10%. With stale, this node returns the state that it has applied locally.
      schema: {type: string, enum: [linearizable, lease, stale], default: linearizable}
    absent:
      name: absent
      in: query
      description: Write only if the key does not exist. A request can have at most one condition.
      allowEmptyValue: true
      schema: {type: boolean}
    expect:
      name: expect
      in: query
      description: Write only if the key has this value (percent-encoded).
      schema: {type: string}
    revision:
      name: revision
      in: query
      description: Write only if the key has this revision. An absent key has revision 0.
      schema: {type: integer, format: int64, minimum: 0}
    ifMatch:
      name: If-Match
      in: header
      description: Proceed only if the key or member has one of these entity tags, or with * if it exists.
      schema: {type: string}
    ifNoneMatch:
      name: If-None-Match
      in: header
      description: Proceed only if the key or member has none of these entity tags, or with * if it is absent.
      schema: {type: string}
    session:
      name: session
      in: query
      description: The session ID. Requires the sequence parameter.
      schema: {type: integer, format: int64, minimum: 1}
    sequence:
      name: sequence
      in: query
      description: Must increase with every update in the session. Repeating a number marks the request as a retry.
      schema: {type: integer, format: int64, minimum: 1}
    prefix:
      name: prefix
      in: query
      description: The key prefix, percent-encoded. By default, all keys match.
      schema: {type: string}
    afterKey:
      name: after
      in: query
      description: The next field of the previous page.
      schema: {type: string}
    afterRevision:
      name: after
      in: query
      description: Return only changes after this revision.
      schema: {type: integer, format: int64, minimum: 0, default: 0}
    limit:
      name: limit
      in: query
      schema: {type: integer, minimum: 1, maximum: 1000, default: 100}
    wait:
      name: wait
      in: query
      description: Seconds to wait for the first change. The node responds after at most 55 seconds, before common proxies time out.
      schema: {type: integer, minimum: 0, maximum: 60, default: 30}
    force:
      name: force
      in: query
      description: Move the member even if the cluster then stops until the member runs at the new address.
      allowEmptyValue: true
      schema: {type: boolean}
    learner:
      name: learner
      in: query
      description: Keep the new node as a learner, without a vote.
      allowEmptyValue: true
      schema: {type: boolean}
  headers:
    ETag:
      description: The revision of the key in double quotes.
      schema: {type: string}
    Revision:
      description: The revision of the key. Revisions increase with every change to the store and are the same on all nodes.
      schema: {type: integer, format: int64}
  responses:
    Error:
      description: The request failed or its outcome is unknown. The error field distinguishes the two, and the message gives details.
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Error'}
    NotDone:
      description: The request definitely had no effect.
      headers:
        Retry-After:
          description: Seconds to wait before retrying.
          schema: {type: integer}
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Error'}
  schemas:
    Error:
      type: object
      required: [error, message]
      properties:
        error:
          type: string
          enum: [malformed, unauthorized, forbidden, not-found, not-allowed, too-slow, conflict, gone, condition-failed, too-large, internal, not-done, unknown-outcome, store-full]
        message: {type: string}
    Pair:
      type: object
      required: [key, value, revision]
      properties:
        key: {type: string, description: Percent-encoded.}
        value: {type: string, format: byte}
        revision: {type: integer, format: int64}
    Change:
      type: object
      required: [key, value, revision]
      properties:
        key: {type: string, description: Percent-encoded.}
        value: {type: string, format: byte, nullable: true, description: Null if the key was deleted.}
        revision: {type: integer, format: int64}
    Member:
      type: object
      required: [id, role, address, joined]
      properties:
        id: {type: integer}
        role: {type: string, enum: [voter, learner]}
        address: {type: string, nullable: true}
        joined: {type: boolean, description: Whether the node has registered the incarnation (identity) of its data directory with the cluster.}
