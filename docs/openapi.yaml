openapi: 3.0.3
info:
  title: The replicated key-value store of Ariadne
  version: "1"
  description: |
    Any node takes any request, and HEAD wherever there is GET. Keys and values are bytes; in a path and in a query a key is percent-encoded, in JSON as well, and values in JSON are in
    Base64. A read is linearizable unless it says otherwise. Examples, each executed by a test, are in http.md; what is outside of /v1/ is that of etcd's
    raftexample, see raftexample.md.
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
      summary: Reads a value.
      parameters:
        - $ref: '#/components/parameters/consistency'
        - $ref: '#/components/parameters/keyElsewhere'
      responses:
        "200":
          description: The value.
          headers:
            Revision:
              $ref: '#/components/headers/Revision'
          content:
            application/octet-stream:
              schema:
                type: string
                format: binary
        "400": {$ref: '#/components/responses/Error'}
        "404": {$ref: '#/components/responses/Error'}
        "503": {$ref: '#/components/responses/NotDone'}
        "504": {$ref: '#/components/responses/Error'}
        default: {$ref: '#/components/responses/Error'}
    put:
      summary: Sets a value; 204 once that is committed and applied.
      parameters:
        - $ref: '#/components/parameters/absent'
        - $ref: '#/components/parameters/expect'
        - $ref: '#/components/parameters/revision'
        - $ref: '#/components/parameters/session'
        - $ref: '#/components/parameters/sequence'
        - $ref: '#/components/parameters/keyElsewhere'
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
          description: The value is set.
          headers:
            Revision:
              $ref: '#/components/headers/Revision'
        "400": {$ref: '#/components/responses/Error'}
        "409": {$ref: '#/components/responses/Error'}
        "412": {$ref: '#/components/responses/Error'}
        "413": {$ref: '#/components/responses/Error'}
        "503": {$ref: '#/components/responses/NotDone'}
        "504": {$ref: '#/components/responses/Error'}
        default: {$ref: '#/components/responses/Error'}
    delete:
      summary: Removes a key; 204 once that is committed and applied.
      parameters:
        - $ref: '#/components/parameters/revision'
        - $ref: '#/components/parameters/session'
        - $ref: '#/components/parameters/sequence'
        - $ref: '#/components/parameters/keyElsewhere'
      responses:
        "204": {description: 'There was a value, and it is removed.'}
        "400": {$ref: '#/components/responses/Error'}
        "404": {$ref: '#/components/responses/Error'}
        "409": {$ref: '#/components/responses/Error'}
        "412": {$ref: '#/components/responses/Error'}
        "503": {$ref: '#/components/responses/NotDone'}
        "504": {$ref: '#/components/responses/Error'}
        default: {$ref: '#/components/responses/Error'}
  /v1/kv:
    get:
      summary: Reads the pairs under a prefix, in ascending order of their keys, a page at a time and each page as of one moment.
      parameters:
        - $ref: '#/components/parameters/prefix'
        - $ref: '#/components/parameters/afterKey'
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/consistency'
      responses:
        "200":
          description: A page. It ends at its limit, or where it holds 1 MiB.
          content:
            application/json:
              schema:
                type: object
                required: [revision, pairs, next]
                properties:
                  revision: {type: integer, format: int64, description: The moment; a watch after it misses nothing that is not here.}
                  pairs:
                    type: array
                    items: {$ref: '#/components/schemas/Pair'}
                  next: {type: string, nullable: true, description: 'What the next page comes after; null if this is the last.'}
        "400": {$ref: '#/components/responses/Error'}
        "503": {$ref: '#/components/responses/NotDone'}
        "504": {$ref: '#/components/responses/Error'}
        default: {$ref: '#/components/responses/Error'}
  /v1/watch:
    get:
      summary: Waits for changes under a prefix after a revision, and reads them in order, none left out.
      parameters:
        - $ref: '#/components/parameters/prefix'
        - $ref: '#/components/parameters/afterRevision'
        - $ref: '#/components/parameters/limit'
        - $ref: '#/components/parameters/wait'
      responses:
        "200":
          description: The changes, or none if there was none in time.
          content:
            application/json:
              schema:
                type: object
                required: [revision, changes]
                properties:
                  revision: {type: integer, format: int64, description: After which to ask for more.}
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
      summary: Opens a session, in which an update with a sequence number takes effect once, however often it is asked for.
      responses:
        "200":
          description: The name of the session.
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
      summary: Says who takes part and who leads, as far as this node knows.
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
                  joint: {type: boolean, description: Whether the membership is changing through a joint configuration.}
                  members:
                    type: array
                    items: {$ref: '#/components/schemas/Member'}
        "503": {$ref: '#/components/responses/NotDone'}
        default: {$ref: '#/components/responses/Error'}
  /v1/members/{id}:
    parameters:
      - $ref: '#/components/parameters/id'
    put:
      summary: Adds a node, or says where a member listens from now on.
      description: A new node learns first. It gets a vote as soon as it has caught up, unless it is to be a learner.
      parameters:
        - $ref: '#/components/parameters/learner'
      requestBody:
        required: true
        content:
          text/plain:
            schema: {type: string, example: 'http://127.0.0.1:9024', description: Where it listens for other nodes.}
      responses:
        "204": {description: It is a member.}
        "400": {$ref: '#/components/responses/Error'}
        "409": {$ref: '#/components/responses/Error'}
        "503": {$ref: '#/components/responses/NotDone'}
        "504": {$ref: '#/components/responses/Error'}
        default: {$ref: '#/components/responses/Error'}
    delete:
      summary: Removes a node, which then ends.
      responses:
        "204": {description: It is no member any more.}
        "404": {$ref: '#/components/responses/Error'}
        "409": {$ref: '#/components/responses/Error'}
        "503": {$ref: '#/components/responses/NotDone'}
        "504": {$ref: '#/components/responses/Error'}
        default: {$ref: '#/components/responses/Error'}
  /v1/members/{id}/promote:
    parameters:
      - $ref: '#/components/parameters/id'
    post:
      summary: Gives a learner a vote, if it has caught up.
      description: 409 says how far it has come. It has caught up when it takes what comes, and lags by no more than 1,000 entries.
      responses:
        "204": {description: It has a vote.}
        "404": {$ref: '#/components/responses/Error'}
        "409": {$ref: '#/components/responses/Error'}
        "503": {$ref: '#/components/responses/NotDone'}
        "504": {$ref: '#/components/responses/Error'}
        default: {$ref: '#/components/responses/Error'}
  /v1/members/{id}/lead:
    parameters:
      - $ref: '#/components/parameters/id'
    post:
      summary: Asks the leader to hand over to this voter.
      responses:
        "204": {description: 'The leader has been told; it hands over once the other has caught up, or gives up after an election timeout.'}
        "409": {$ref: '#/components/responses/Error'}
        "503": {$ref: '#/components/responses/NotDone'}
        "504": {$ref: '#/components/responses/Error'}
        default: {$ref: '#/components/responses/Error'}
  /v1/snapshot:
    get:
      summary: A backup of the whole store, as of one moment, with all that was acknowledged before it was asked for.
      description: The form is checksummed, and complete if it ends as it says; ./ariadne restore reads it. Two at a time at a node.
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
      summary: Says where this node stands.
      responses:
        "200":
          description: The status.
          content:
            application/json:
              schema:
                type: object
                required: [id, role, term, leader, commit, applied, diskFull, dropped]
                properties:
                  id: {type: integer}
                  role: {type: string, enum: [FOLLOWER, PRE_CANDIDATE, CANDIDATE, LEADER]}
                  term: {type: integer, format: int64}
                  leader: {type: integer, nullable: true}
                  commit: {type: integer, format: int64, description: The last entry known to be committed.}
                  applied: {type: integer, format: int64, description: The last entry applied.}
                  diskFull: {type: boolean}
                  dropped:
                    type: object
                    description: How many messages between nodes were dropped so far, and why.
                    additionalProperties: {type: integer, format: int64}
        "503": {$ref: '#/components/responses/NotDone'}
        default: {$ref: '#/components/responses/Error'}
  /v1/rpc:
    post:
      summary: Takes a request of the Java client, in the store's own encoding, for this node alone.
      requestBody:
        required: true
        content:
          application/octet-stream:
            schema: {type: string, format: binary}
      responses:
        "200":
          description: The reply, in the store's own encoding.
          content:
            application/octet-stream:
              schema: {type: string, format: binary}
        "400": {$ref: '#/components/responses/Error'}
        default: {$ref: '#/components/responses/Error'}
  /v1/batch:
    post:
      summary: Takes up to 256 updates and gets of the Java client, in the store's own encoding, for this node alone.
      requestBody:
        required: true
        content:
          application/octet-stream:
            schema: {type: string, format: binary}
      responses:
        "200":
          description: A reply for each, in their order and in the store's own encoding.
          content:
            application/octet-stream:
              schema: {type: string, format: binary}
        "400": {$ref: '#/components/responses/Error'}
        default: {$ref: '#/components/responses/Error'}
  /health:
    get:
      summary: Whether this node lives; it answers, and neither its disk nor its machine has failed.
      responses:
        "200": {description: 'It does; a disk that is full has not failed.'}
        "503": {description: 'It does not; the body is a line that says why.'}
  /ready:
    get:
      summary: Whether this node can be of use; it knows a leader and has applied nearly all that it knows to be committed.
      responses:
        "200": {description: It can.}
        "503": {description: 'It cannot now; the body is a line that says why.'}
  /metrics:
    get:
      summary: For Prometheus.
      responses:
        "200":
          description: Metrics in the text format.
          content:
            text/plain:
              schema: {type: string}
components:
  securitySchemes:
    token:
      type: http
      scheme: bearer
      description: Where nodes ask for one, see security.md. Who shows none gets 401, who shows one that is not enough 403.
  parameters:
    key:
      name: key
      in: path
      required: true
      description: Any bytes, 4 KiB at most, percent-encoded, slashes as well; or nothing, and the parameter of this name.
      schema: {type: string}
    keyElsewhere:
      name: key
      in: query
      description: |
        The key, if the path ends before it (/v1/kv/?key=..): clients and proxies take one or two dots at the end of a path for a step to elsewhere.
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
        With lease, the leader answers without asking the others as long as they have lately promised to follow no one else; it is linearizable
        if clocks run alike to within a tenth. With stale, this node answers with what it has applied.
      schema: {type: string, enum: [linearizable, lease, stale], default: linearizable}
    absent:
      name: absent
      in: query
      description: Only if there is no such key. One condition at most.
      allowEmptyValue: true
      schema: {type: string}
    expect:
      name: expect
      in: query
      description: Only if the key has this value, percent-encoded.
      schema: {type: string}
    revision:
      name: revision
      in: query
      description: Only if the key has this revision; 0 is that of an absent key.
      schema: {type: integer, format: int64, minimum: 0}
    session:
      name: session
      in: query
      description: Comes with a sequence.
      schema: {type: integer, format: int64, minimum: 1}
    sequence:
      name: sequence
      in: query
      description: Rises with every update of the session; the same again is the same update again.
      schema: {type: integer, format: int64, minimum: 1}
    prefix:
      name: prefix
      in: query
      description: What keys begin with, percent-encoded; all keys if it is not given.
      schema: {type: string}
    afterKey:
      name: after
      in: query
      description: The next of the page before.
      schema: {type: string}
    afterRevision:
      name: after
      in: query
      description: Only later changes.
      schema: {type: integer, format: int64, minimum: 0, default: 0}
    limit:
      name: limit
      in: query
      schema: {type: integer, minimum: 1, maximum: 1000, default: 100}
    wait:
      name: wait
      in: query
      description: Seconds to wait for the first change. An answer comes after 55 at the latest, before proxies give up.
      schema: {type: integer, minimum: 0, maximum: 60, default: 30}
    learner:
      name: learner
      in: query
      description: Without a vote.
      allowEmptyValue: true
      schema: {type: string}
  headers:
    Revision:
      description: The revision of the key. It rises with every change of the store, and is the same at all nodes.
      schema: {type: integer, format: int64}
  responses:
    Error:
      description: Not done, or not known to be; the error says which, and the message what to do.
      content:
        application/json:
          schema: {$ref: '#/components/schemas/Error'}
    NotDone:
      description: Certainly without effect.
      headers:
        Retry-After:
          description: Seconds after which to ask again.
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
          enum: [malformed, unauthorized, forbidden, not-found, not-allowed, too-slow, conflict, gone, condition-failed, too-large, internal, not-done, unknown-outcome]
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
        value: {type: string, format: byte, nullable: true, description: Null if the key was removed.}
        revision: {type: integer, format: int64}
    Member:
      type: object
      required: [id, role, address, joined]
      properties:
        id: {type: integer}
        role: {type: string, enum: [voter, learner]}
        address: {type: string, nullable: true}
        joined: {type: boolean, description: Whether it has said which disk it has.}
