# The description of the API, served at /openapi and shown at /docs/. OpenApiTest fails if a resource method is
# missing here, and OpenApiIT sends the examples to a real node. Examples may use any lock_id, session_id and receipt.
# Examples of responses have no empty list or object, since the server would omit them from /openapi.
openapi: 3.0.3
info:
  title: Selaras
  version: "1"
  description: >-
    Locks replicated by Raft, a queue on Redis and a coherent cache in front of Redis. Any node serves any call. A body
    may be sent with Content-Encoding gzip. Operator calls return 400 for any unknown field or query parameter. Other
    calls return 400 for a known field that is misspelled or misplaced, such as ttl for ttl_ms, and ignore the rest.
    Every call that changes something accepts a request_id. If it is sent again with the same request_id within five
    minutes, to any node, it gets the same response and has no second effect. A request_id of the form
    series~NAME~NUMBER, with a random name of 16 to 64 characters and a number from 1, belongs to a series of calls that
    are made one after the other. Only the latest response of a series is kept, and a call with a lower number may get
    409 request superseded.
servers:
  - {url: /, description: This node}
tags:
  - {name: locks, description: "Acquire, renew and release locks"}
  - {name: sessions, description: One heartbeat for many locks}
  - {name: queue, description: "At least once, first in, first out"}
  - {name: job, description: "Messages with a state and a result, and joins that wait for them"}
  - {name: topic, description: One message for many queues}
  - {name: schedule, description: Messages sent on a schedule}
  - {name: temporary, description: "Temporary queues and topics, and named subscriptions"}
  - {name: cache, description: Coherent copies of values in Redis}
  - {name: node, description: Status of this node and its view of the others}
  - {name: cluster, description: For operators}

# Unless security.mode is open, each operation requires a role or a higher one. Its description begins with the role,
# since the server omits extensions of OpenAPI. A limited principal needs a right for each name instead; the manual
# lists these in docs/operating/rights.md.
security:
  - bearer: []
  - {}

paths:
  /lock:
    post:
      tags: [locks]
      operationId: acquireLock
      summary: Acquire a lock
      description: >-
        For the role client. A holder that already has the lock gets the same lock again, with already_held. With
        wait_ms the call waits, first come, first served, until its client disconnects. A holder that asks for the other
        lock_type converts its lock: to shared at once, to exclusive with a new token, ahead of all waiters. On a lock
        that is held, session_id attaches it to the session, and ttl_ms sets a new lease, but never a shorter one. A
        caller also stops waiting when it gets a 503, except from a node that is shutting down, or when its node has
        restarted or has been silent for ten seconds. With a request_id it keeps its place if it has called another node
        by then. If the lock was granted just before, it is held until its lease ends. One holder may have 500 waiting
        calls at a node, including up to 50 for one resource. A holder that asks for some of the resources of a lock
        that it holds gets a 409 deadlock.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/LockRequest"}
            examples:
              exclusive: {value: {resource_id: file1, lock_type: exclusive, holder_id: client1}}
              waiting: {value: {resource_id: file1, holder_id: client1, ttl_ms: 10000, wait_ms: 1000, request_id: r-1}}
              inASession: {value: {resource_id: page, session_id: 153ec5b7b11867cc694025a78e9a0f41}}
      responses:
        "200": {$ref: "#/components/responses/Granted"}
        "404": {$ref: "#/components/responses/NoSession"}
        "409": {$ref: "#/components/responses/Locked"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /locks:
    post:
      tags: [locks]
      operationId: acquireLocks
      summary: Acquire several resources at once, all or none
      description: For the role client.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              allOf:
                - type: object
                  required: [resources]
                  properties:
                    resources: {type: array, minItems: 1, maxItems: 100, items: {$ref: "#/components/schemas/Resource"}}
                - {$ref: "#/components/schemas/Terms"}
            examples:
              transfer: {value: {resources: [{resource_id: from}, {resource_id: to, lock_type: shared}], holder_id: client1}}
      responses:
        "200":
          description: Granted, as one lock with one token
          content:
            application/json:
              schema: {$ref: "#/components/schemas/GrantedAll"}
              example: {success: true, lock_id: 13f21c5f3fa7e370f0544046d65e6923,
                resources: [{resource_id: from, lock_type: exclusive}, {resource_id: to, lock_type: shared}], holder_id: client1,
                fencing_token: 18, expires_in_ms: 30000}
        "404": {$ref: "#/components/responses/NoSession"}
        "409": {$ref: "#/components/responses/Locked"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
    get:
      tags: [locks]
      operationId: listLocks
      summary: List the resources in use, by name
      description: For the role reader.
      parameters:
        - {name: prefix, in: query, description: lists only names that begin with it, schema: {type: string}, example: file}
        - {name: limit, in: query, description: resources per page, schema: {type: integer, minimum: 1, maximum: 1000, default: 100}, example: 10}
        - {name: after, in: query, description: "`next` value from the previous page", schema: {type: string}}
        - {$ref: "#/components/parameters/consistency"}
      responses:
        "200":
          description: A page; next is omitted on the last one
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Listed"}
              example: {success: true, locks: [{resource_id: file1, lock_type: exclusive,
                holders: [{holder_id: client1, lock_type: exclusive, fencing_token: 17, expires_in_ms: 29938}],
                waiters: [{holder_id: client2, lock_type: exclusive, wait_ends_in_ms: 5819}], waiting: 1}], next: file1}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /semaphore/{name}:
    post:
      tags: [locks]
      operationId: acquirePermits
      summary: Acquire permits of a semaphore
      description: For the role client.
      parameters:
        - {name: name, in: path, required: true, schema: {$ref: "#/components/schemas/Name"}, example: printers}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              allOf:
                - type: object
                  required: [permits]
                  properties:
                    permits: {type: integer, minimum: 1, maximum: 1000000, description: size of the semaphore}
                    count: {type: integer, minimum: 1, default: 1, description: permits to acquire}
                - {$ref: "#/components/schemas/Terms"}
            examples:
              oneOfTwo: {value: {permits: 2, holder_id: client1}}
      responses:
        "200":
          description: Granted
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Granted"}
              example: {success: true, lock_id: 8afb4de5d72a42f66d62f307c6d0dd3d, lock_type: semaphore, resource_id: printers,
                holder_id: client1, fencing_token: 19, expires_in_ms: 30000, count: 1, permits: 2}
        "404": {$ref: "#/components/responses/NoSession"}
        "409": {$ref: "#/components/responses/Locked"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /lock/renew:
    post:
      tags: [locks]
      operationId: renewLock
      summary: Renew the lease of a lock
      description: For the role client. An expired lock cannot be renewed.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [lock_id]
              properties:
                lock_id: {$ref: "#/components/schemas/Name"}
                ttl_ms: {$ref: "#/components/schemas/Ttl"}
                request_id: {$ref: "#/components/schemas/Name"}
            examples:
              tenSeconds: {value: {lock_id: f0db787361ea514cc1481ff11fc5a1fc, ttl_ms: 10000}}
      responses:
        "200":
          description: Renewed
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Renewed"}
              example: {success: true, lock_id: f0db787361ea514cc1481ff11fc5a1fc, fencing_token: 17, expires_in_ms: 10000}
        "409": {$ref: "#/components/responses/NotHeld"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /locks/renew:
    post:
      tags: [locks]
      operationId: renewLocks
      summary: Renew the leases of many locks, each with its own result
      description: For the role client. Expired locks cannot be renewed.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [locks]
              properties:
                locks:
                  type: array
                  minItems: 1
                  maxItems: 500
                  items:
                    type: object
                    required: [lock_id]
                    properties:
                      lock_id: {$ref: "#/components/schemas/Name"}
                      ttl_ms: {$ref: "#/components/schemas/Ttl"}
            examples:
              tenSeconds: {value: {locks: [{lock_id: f0db787361ea514cc1481ff11fc5a1fc, ttl_ms: 10000}]}}
      responses:
        "200":
          description: "Done; success is false if one of the locks was not renewed"
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RenewedAll"}
              example: {success: true, results: [{success: true, lock_id: f0db787361ea514cc1481ff11fc5a1fc}]}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /unlock:
    post:
      tags: [locks]
      operationId: releaseLock
      summary: Release a lock
      description: For the role client.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              description: lock_id, or resource_id and holder_id
              properties:
                lock_id: {$ref: "#/components/schemas/Name"}
                resource_id: {$ref: "#/components/schemas/Name"}
                holder_id: {$ref: "#/components/schemas/Name"}
                request_id: {$ref: "#/components/schemas/Name"}
            examples:
              byId: {value: {lock_id: f0db787361ea514cc1481ff11fc5a1fc}}
              byHolder: {value: {resource_id: file1, holder_id: client1}}
      responses:
        "200":
          description: Released
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Released"}
              example: {success: true, lock_id: f0db787361ea514cc1481ff11fc5a1fc}
        "409": {$ref: "#/components/responses/NotHeld"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /lock/{resource_id}:
    parameters: [{$ref: "#/components/parameters/resource_id"}]
    get:
      tags: [locks]
      operationId: showLock
      summary: Show the holders and waiters of a resource
      description: >-
        For the role reader.
        Lists up to 100 holders and 100 waiters. For a name like x/events or x/token/1, use GET /locks.
      parameters: [{$ref: "#/components/parameters/consistency"}]
      responses:
        "200":
          description: The resource; lock_type is free if it has no holder
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Shown"}
              example: {success: true, resource_id: file1, lock_type: exclusive,
                holders: [{holder_id: client1, lock_type: exclusive, fencing_token: 17, expires_in_ms: 26972}],
                waiters: [{holder_id: client2, lock_type: exclusive, wait_ends_in_ms: 6000}], waiting: 1}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      tags: [locks]
      operationId: forceRelease
      summary: Revoke the locks of all holders of a resource
      description: For the role operator.
      parameters: [{$ref: "#/components/parameters/request_id"}]
      responses:
        "200":
          description: The holders that lost the resource
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Forced"}
              example: {success: true, released: [{holder_id: client1, lock_type: exclusive, fencing_token: 17, expires_in_ms: 29007}]}
        "409": {$ref: "#/components/responses/NotHeld"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /lock/{resource_id}/token/{token}:
    get:
      tags: [locks]
      operationId: checkToken
      summary: Check whether a fencing token is the current one
      description: For the role reader.
      parameters:
        - {$ref: "#/components/parameters/resource_id"}
        - {name: token, in: path, required: true, schema: {type: integer, format: int64, minimum: 0}, example: 17}
        - {$ref: "#/components/parameters/consistency"}
      responses:
        "200":
          description: Whether a lock with this token holds the resource
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Checked"}
              example: {success: true, resource_id: file1, token: 17, current: true,
                holder: {holder_id: client1, lock_type: exclusive, fencing_token: 17, expires_in_ms: 25968}}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /lock/{resource_id}/events:
    parameters: [{$ref: "#/components/parameters/resource_id"}]
    get:
      tags: [locks]
      operationId: followLock
      summary: Stream the events of a resource
      description: >-
        For the role reader. Server-Sent Events from any node; with the id of an event, the stream continues after it at
        another node. The events are queued and left (a caller began to wait, or stopped waiting without the lock),
        granted, released, expired and lost (an operator revoked it, and is named in the event), and missed (events
        after the given id are no longer available; list the locks again). A client that reads nothing for ten seconds
        is disconnected.
      parameters: [{$ref: "#/components/parameters/last_event_id"}, {$ref: "#/components/parameters/after_event"}]
      responses:
        "200": {$ref: "#/components/responses/Events"}
        "429": {$ref: "#/components/responses/TooMany"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
    head:
      tags: [locks]
      operationId: headOfLockEvents
      summary: Check that the stream exists
      description: For the role reader.
      responses:
        "200": {description: It exists}
        "401": {description: Unauthorized}
        "403": {description: Forbidden}
        default: {description: A problem}
  /locks/events:
    get:
      tags: [locks]
      operationId: followLocks
      summary: Stream the events of all resources
      description: For the role reader.
      parameters:
        - {name: prefix, in: query, description: a resource name prefix, schema: {type: string}}
        - {name: holder_id, in: query, description: only events for this holder's locks, schema: {type: string}}
        - {name: event, in: query, description: only events of this name, schema: {type: string, default: any, enum: [any, queued, granted, left, released, expired, lost]}}
        - {$ref: "#/components/parameters/last_event_id"}
        - {$ref: "#/components/parameters/after_event"}
      responses:
        "200": {$ref: "#/components/responses/Events"}
        "429": {$ref: "#/components/responses/TooMany"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
    head:
      tags: [locks]
      operationId: headOfEvents
      summary: Check that the stream exists
      description: For the role reader.
      responses:
        "200": {description: It exists}
        "401": {description: Unauthorized}
        "403": {description: Forbidden}
        default: {description: A problem}

  /session:
    post:
      tags: [sessions]
      operationId: openSession
      summary: Open a session
      description: For the role client.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [holder_id]
              properties:
                holder_id: {$ref: "#/components/schemas/Name"}
                ttl_ms: {$ref: "#/components/schemas/Ttl"}
                request_id: {$ref: "#/components/schemas/Name"}
            examples:
              twentySeconds: {value: {holder_id: client2, ttl_ms: 20000}}
      responses:
        "200": {$ref: "#/components/responses/OpenSession"}
        "429": {$ref: "#/components/responses/TooMany"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /session/{session_id}:
    parameters: [{$ref: "#/components/parameters/session_id"}]
    get:
      tags: [sessions]
      operationId: showSession
      summary: Show a session and its locks
      description: For the role client.
      responses:
        "200":
          description: The session
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ShownSession"}
              example: {success: true, session_id: 153ec5b7b11867cc694025a78e9a0f41, holder_id: client2, expires_in_ms: 20100,
                locks: [{lock_id: 8afb4de596cd58f4bab63bd0172408f5, resources: [{resource_id: page, lock_type: exclusive}],
                fencing_token: 20}], held: 1}
        "404": {$ref: "#/components/responses/NoSession"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      tags: [sessions]
      operationId: closeSession
      summary: Close a session and release its locks
      description: For the role client.
      parameters: [{$ref: "#/components/parameters/request_id"}]
      responses:
        "200":
          description: Ended
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ClosedSession"}
              example: {success: true, session_id: 153ec5b7b11867cc694025a78e9a0f41, released: 1}
        "404": {$ref: "#/components/responses/NoSession"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /session/{session_id}/heartbeat:
    parameters: [{$ref: "#/components/parameters/session_id"}]
    post:
      tags: [sessions]
      operationId: heartbeat
      summary: Renew a session with its locks
      description: For the role client. Takes no body.
      parameters: [{$ref: "#/components/parameters/request_id"}]
      responses:
        "200": {$ref: "#/components/responses/OpenSession"}
        "404": {$ref: "#/components/responses/NoSession"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}

  /queue/produce/{queue}:
    parameters: [{$ref: "#/components/parameters/queue"}]
    post:
      tags: [queue]
      operationId: produce
      summary: Put a message at the end of a queue
      description: >-
        For the role client.
        Several messages are stored in one step in each partition. The call fails only if all of them are refused for
        the same reason.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              allOf:
                - {$ref: "#/components/schemas/QueueMessage"}
                - type: object
                  properties:
                    messages: {type: array, minItems: 1, maxItems: 100, description: "a batch of messages, instead of a single one", items: {$ref: "#/components/schemas/QueueMessage"}}
                    wait_ms: {type: integer, minimum: 0, maximum: 3600000, default: 0, description: milliseconds to wait while none of the messages fit}
                    request_id: {$ref: "#/components/schemas/Name"}
                    fence: {$ref: "#/components/schemas/Fence"}
            examples:
              order: {value: {message: {item: book, count: 2}}}
              later: {value: {message: {item: book}, key: customer-7, delay_ms: 100, dedup_id: d-1}}
              several: {value: {messages: [{message: 1}, {message: 2, key: customer-7}]}}
              job: {value: {message: {month: 7}, job_id: report-7}}
              guarded: {value: {message: {item: book}, fence: {resource_id: file1, fencing_token: 17}}}
      responses:
        "200":
          description: Stored
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Produced"}
              example: {success: true, queue: orders, message: {item: book, count: 2}, message_id: 0-1-57c68840ccfd287a}
        "409": {$ref: "#/components/responses/StaleToken"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "429": {$ref: "#/components/responses/TooMany"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /queue/consume/{queue}:
    parameters: [{$ref: "#/components/parameters/queue"}]
    get:
      tags: [queue]
      operationId: consume
      summary: Consume the next messages under a lease
      description: >-
        For the role client. A message that is not acknowledged within its lease is delivered again. With wait_ms the
        call waits for a message if there is none, first come, first served at each node. If the caller disconnects
        while a message is on its way, the next consumer gets it, and the delivery does not count. With a request_id,
        the message is kept for a retry with the same id until its lease ends. With ack=auto, a message is lost if the
        caller disconnects, its wait ends or the node stops at that moment.
      parameters:
        - {$ref: "#/components/parameters/consume_wait_ms"}
        - {$ref: "#/components/parameters/consume_visibility_ms"}
        - {$ref: "#/components/parameters/consume_max"}
        - {$ref: "#/components/parameters/consume_ack"}
        - {$ref: "#/components/parameters/consume_per_key"}
        - {$ref: "#/components/parameters/consume_back_after"}
        - {$ref: "#/components/parameters/consume_poll_id"}
        - {$ref: "#/components/parameters/consume_consumer"}
        - {$ref: "#/components/parameters/consume_takeover"}
        - {$ref: "#/components/parameters/consume_follow_groups"}
        - {name: selector, in: query, description: "only matching messages are taken, and the others keep their places; cannot be combined with per_key or back_after", schema: {$ref: "#/components/schemas/Selector"}}
        - {$ref: "#/components/parameters/request_id"}
      responses:
        "200":
          description: A message; null with the status empty if there is none
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Consumed"}
              example: {success: true, queue: orders, message: {item: book, count: 2}, message_id: 0-1-57c68840ccfd287a,
                receipt: 0-1-57c68840ccfd287a.1.b57145abf94d11a4, deliveries: 1}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
    post:
      tags: [queue]
      operationId: consumeWithBody
      summary: Consume with a selector or a list of held messages that is too long for a URL
      description: For the role client. It is otherwise like the GET call.
      parameters:
        - {$ref: "#/components/parameters/consume_wait_ms"}
        - {$ref: "#/components/parameters/consume_visibility_ms"}
        - {$ref: "#/components/parameters/consume_max"}
        - {$ref: "#/components/parameters/consume_ack"}
        - {$ref: "#/components/parameters/consume_per_key"}
        - {$ref: "#/components/parameters/consume_back_after"}
        - {$ref: "#/components/parameters/consume_poll_id"}
        - {$ref: "#/components/parameters/consume_consumer"}
        - {$ref: "#/components/parameters/consume_takeover"}
        - {$ref: "#/components/parameters/consume_follow_groups"}
        - {$ref: "#/components/parameters/request_id"}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                selector: {$ref: "#/components/schemas/Selector"}
                behind: {type: array, minItems: 1, maxItems: 10000, items: {type: string}, description: "with follow_groups: the id of the last message that the consumer holds of each group"}
            examples:
              reply: {value: {selector: "JMSCorrelationID IN ('a', 'b')"}}
      responses:
        "200":
          description: A message; null with the status empty if there is none
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Consumed"}
              example: {success: true, queue: orders, message: null, status: empty}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
    head:
      tags: [queue]
      operationId: headOfConsume
      summary: Check that the path exists; takes no message
      description: For the role client.
      responses:
        "200": {description: It exists}
        "401": {description: Unauthorized}
        "403": {description: Forbidden}
        default: {description: A problem}
  /receive:
    post:
      tags: [queue]
      operationId: receive
      summary: Receive from many queues against credit
      description: >-
        For the role client. Over HTTP, the call ends with the first result of any grant, and the grants without a result
        have leased nothing. Over a link, it stays open. The manual's page on receiving from many queues has the details.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                subscription: {type: string, description: "over a link: a random ID, by which an acknowledgement can carry credit"}
                credit:
                  type: array
                  maxItems: 10000
                  items:
                    type: object
                    required: [pool, number, poll_id]
                    properties:
                      pool: {type: integer, minimum: 1, description: a number for the queues that share this credit}
                      number: {type: integer, format: int64, minimum: 0, description: grows with each grant of the pool}
                      poll_id: {type: string, description: a random ID with which a nack can withdraw the grant}
                      max: {type: integer, minimum: 1, default: 1, description: the most messages from all queues together}
                      standing: {type: boolean, default: false, description: "on a link: the grant stays open after its first messages, and max is their total"}
                      wait_ms: {type: integer, format: int64, minimum: 0, default: 0, description: how long the grant waits for a message}
                      limits: {type: object, additionalProperties: {type: integer, minimum: 0}, description: a lower max for some queues}
                      concurrency: {type: integer, format: int64, minimum: 1, description: "the slots of a worker pool, for the console; read only with queues"}
                      queues:
                        type: array
                        minItems: 1
                        maxItems: 10000
                        items:
                          type: object
                          required: [queue]
                          properties:
                            queue: {$ref: "#/components/schemas/Name"}
                            priority: {type: integer, minimum: 0, maximum: 1000, default: 0, description: higher priorities get credit first}
                            weight: {type: integer, minimum: 1, maximum: 1000, default: 1, description: its share among queues of equal priority}
                            visibility_ms: {type: integer, minimum: 1, maximum: 43200000, description: as in a consume call}
                            selector: {$ref: "#/components/schemas/Selector"}
                            consumer: {$ref: "#/components/schemas/Name"}
                            takeover: {type: boolean, default: false, description: as in a consume call}
                            follow_groups: {type: boolean, default: false, description: as in a consume call}
                            behind: {type: array, minItems: 1, maxItems: 10000, items: {type: string}, description: as in a consume call}
            examples:
              twoQueues: {value: {credit: [{pool: 1, number: 1, poll_id: 51d2a7c4, max: 8, queues: [{queue: login-codes, priority: 1}, {queue: newsletters}]}]}}
      responses:
        "200":
          description: The results of the grants that have ended
          content:
            application/json:
              schema:
                type: object
                required: [success, results]
                properties:
                  success: {type: boolean}
                  results:
                    type: array
                    items:
                      type: object
                      properties:
                        pool: {type: integer}
                        number: {type: integer, format: int64}
                        waited_ms: {type: integer, format: int64, description: the time from the grant's arrival until its leases began}
                        responses:
                          type: array
                          items:
                            type: object
                            properties:
                              queue: {type: string}
                              status: {type: integer, description: that of a consume call}
                              retry_after: {type: integer, description: in seconds}
                              body: {description: "The response to a consume call, or a problem"}
              example: {success: true, results: [{pool: 1, number: 1, waited_ms: 0, responses: []}]}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /queue/heartbeat/{queue}:
    parameters: [{$ref: "#/components/parameters/queue"}]
    post:
      tags: [queue]
      operationId: heartbeat
      summary: Send a heartbeat for a consumer that holds messages
      description: >-
        For the role client.
        A consumer with a name makes this call every heartbeat_ms while it holds messages. It extends no lease.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [consumer]
              properties:
                consumer: {$ref: "#/components/schemas/Name"}
                takeover: {type: boolean, default: false, description: as in its consume calls}
                closed: {type: boolean, default: false, description: "the consumer has closed, and another one may be the single active consumer"}
                poll_id: {type: string, description: "with closed: its last consume call, if that got no response. Its messages are returned, and if it arrives later, it gets none"}
            examples:
              alive: {value: {consumer: billing-7}}
      responses:
        "200": {$ref: "#/components/responses/Settled"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /queue/subscribe/{queue}:
    parameters: [{name: queue, in: path, required: true, schema: {$ref: "#/components/schemas/Name"}, example: mails}]
    get:
      tags: [queue]
      operationId: subscribe
      summary: Receive messages as they arrive
      description: >-
        For the role client. Server-Sent Events. At most credit messages are unacknowledged at a time. Each has a lease,
        and an ack or nack of its receipt, at any node, allows the next delivery. After a disconnection, unacknowledged
        messages are delivered again when their leases end, since the subscriber may still acknowledge them. The server
        closes the stream after two leases in a row ended and no receipt was used.
      parameters:
        - {name: credit, in: query, description: messages that may be unacknowledged, schema: {type: integer, minimum: 1, maximum: 1000, default: 10}, example: 2}
        - {name: visibility_ms, in: query, description: "the lease duration in milliseconds; defaults to the queue's", schema: {type: integer, minimum: 1, maximum: 43200000}}
      responses:
        "200":
          description: The stream, which does not end
          content:
            text/event-stream:
              schema: {type: string}
              example: "event: message\ndata: {\"queue\":\"mails\",\"message\":1,\"message_id\":\"0-1-57c68840ccfd287a\",\"receipt\":\"0-1-57c68840ccfd287a.1.s0a1b2c3d57b1\",\"deliveries\":1}\n\n"
        "429": {$ref: "#/components/responses/TooMany"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
    head:
      tags: [queue]
      operationId: headOfSubscription
      summary: Check that the stream exists
      description: For the role client.
      responses:
        "200": {description: It exists}
        "401": {description: Unauthorized}
        "403": {description: Forbidden}
        default: {description: A problem}
  /queue/{queue}/webhook:
    parameters: [{name: queue, in: path, required: true, schema: {$ref: "#/components/schemas/Name"}, example: bills}]
    put:
      tags: [queue]
      operationId: defineWebhook
      summary: Define the webhook of a queue
      description: >-
        For the role operator.
        Each message is sent to the url by POST, signed in X-Hub-Signature-256. A 2xx response acknowledges it; after
        any other response it is retried later. Only the hosts in queue.webhook.hosts can be called. The body is the
        message. The headers Selaras-Queue, Selaras-Message-Id, Selaras-Deliveries and Selaras-Key describe it, with
        names percent-encoded. Selaras-Properties has its properties as a query string of at most 4096 characters, and
        Selaras-Properties-Omitted counts those that did not fit.
        The signature is sha256= and the HMAC-SHA-256 of the body in hexadecimal, as GitHub does
        it. Redirects are not followed. After ten failures in a row only one call is made at a time, so that a receiver
        that is down causes few dead letters.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [url]
              properties:
                url: {type: string, format: uri, maxLength: 256}
                secret: {type: string, maxLength: 256, description: "signs each message; a random one by default"}
                max_in_flight: {type: integer, minimum: 1, maximum: 64, default: 8, description: concurrent calls; up to twice as many while another node takes over}
                timeout_ms: {type: integer, minimum: 1, maximum: 60000, default: 10000, description: milliseconds that one call may take}
                request_id: {$ref: "#/components/schemas/Name"}
            examples:
              twoAtOnce: {value: {url: "https://hooks.example.com/bills", secret: s3cret, max_in_flight: 2}}
      responses:
        "200":
          description: Defined
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Webhook"}
              example: {success: true, queue: bills, url: "https://hooks.example.com/bills", max_in_flight: 2, timeout_ms: 10000,
                owner: node-1}
        "429": {$ref: "#/components/responses/TooMany"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
    get:
      tags: [queue]
      operationId: showWebhook
      summary: Show the webhook of a queue
      description: For the role operator.
      responses:
        "200":
          description: The webhook, without its secret
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Webhook"}
              example: {success: true, queue: bills, url: "https://hooks.example.com/bills", max_in_flight: 2, timeout_ms: 10000,
                owner: node-1}
        "404": {$ref: "#/components/responses/NotFound"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      tags: [queue]
      operationId: removeWebhook
      summary: Remove the webhook of a queue
      description: For the role operator.
      parameters: [{$ref: "#/components/parameters/request_id"}]
      responses:
        "200":
          description: Removed
          content:
            application/json:
              schema: {$ref: "#/components/schemas/QueueDeleted"}
              example: {success: true, queue: bills}
        "404": {$ref: "#/components/responses/NotFound"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /queue/ack/{queue}:
    parameters: [{$ref: "#/components/parameters/queue"}]
    post:
      tags: [queue]
      operationId: ack
      summary: Acknowledge a message, which removes it
      description: For the role client.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              description: receipt, or receipts
              properties:
                receipt: {$ref: "#/components/schemas/Name"}
                receipts: {type: array, minItems: 1, maxItems: 100, items: {$ref: "#/components/schemas/Name"}}
                result: {description: "with receipt: the result of its job. Any JSON of at most result_max_bytes; null for none"}
                results: {type: array, minItems: 1, maxItems: 100, items: {description: "Any JSON; null for none"}, description: "with receipts: one for each. A message whose result is refused keeps its lease"}
                moved: {$ref: "#/components/schemas/Moved"}
                brief: {type: boolean, default: false, description: "leaves out the results if all receipts are acknowledged"}
                background: {type: boolean, default: false, description: "lets the node hold the call for up to 20 ms, so that it shares a disk write with a send"}
                credit: {type: object, description: "the next grant of a subscription on this node, with the field subscription; see POST /receive"}
                request_id: {$ref: "#/components/schemas/Name"}
            examples:
              done: {value: {receipt: 0-1-57c68840ccfd287a.1.b57145abf94d11a4}}
              severalDone: {value: {receipts: [0-1-57c68840ccfd287a.1.b57145abf94d11a4]}}
      responses:
        "200": {$ref: "#/components/responses/Settled"}
        "409": {$ref: "#/components/responses/NotLatest"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /queue/nack/{queue}:
    parameters: [{$ref: "#/components/parameters/queue"}]
    post:
      tags: [queue]
      operationId: nack
      summary: Return a message to its queue, to be delivered again
      description: >-
        For the role client.
        The body has a receipt, receipts or a poll_id. With a poll_id, all messages of that consume call return to their places,
        and their deliveries are not counted. This is for a response that has not arrived, and may be repeated.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                receipt: {$ref: "#/components/schemas/Name"}
                receipts: {type: array, minItems: 1, maxItems: 100, items: {$ref: "#/components/schemas/Name"}}
                request_id: {$ref: "#/components/schemas/Name"}
                delay_ms: {type: integer, format: int64, minimum: 0, maximum: 31622400000, description: "milliseconds until it can be delivered again; by default the retry policy of the queue decides"}
                dead: {type: boolean, default: false, description: "makes it a dead letter at once, because another delivery would not help"}
                error: {type: string, description: "why the message has failed; its dead letter shows the first 1,000 characters of the latest error"}
                untried: {type: boolean, default: false, description: the message was not processed; it returns to its place and this delivery is not counted}
                poll_id: {$ref: "#/components/schemas/Name"}
                stack_trace: {type: string, description: "kept with a job's failed attempt, and shortened to 4,096 bytes"}
                worker: {type: string, description: "who has run that attempt, such as host:pid; shortened to 100 bytes"}
                excused: {type: boolean, default: false, description: "the failure was not the fault of the message; it is redelivered immediately, and this delivery does not count towards max_deliveries"}
                from_lease: {type: integer, minimum: 0, default: 0, description: "with the poll_id of a standing grant: the next_lease of its latest result that has arrived"}
                consumer: {type: string, description: "with poll_id: as in that call"}
                takeover: {type: boolean, default: false, description: "with poll_id: as in that call"}
                except: {type: array, minItems: 1, maxItems: 100, items: {$ref: "#/components/schemas/Name"}, description: "with poll_id: the receipts that have arrived from another attempt of that call, which stay valid"}
            examples:
              later: {value: {receipt: 0-1-57c68840ccfd287a.1.b57145abf94d11a4, delay_ms: 100}}
      responses:
        "200": {$ref: "#/components/responses/Settled"}
        "409": {$ref: "#/components/responses/NotLatest"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /queue/extend/{queue}:
    parameters: [{$ref: "#/components/parameters/queue"}]
    post:
      tags: [queue]
      operationId: extend
      summary: Extend the lease of a message
      description: For the role client. The response has cancel_requested if somebody has cancelled the job. No lease is extended beyond the queue's time_limit_ms.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              description: receipt, or receipts
              properties:
                receipt: {$ref: "#/components/schemas/Name"}
                receipts: {type: array, minItems: 1, maxItems: 100, items: {$ref: "#/components/schemas/Name"}}
                progress: {description: "with receipt: the job's progress. Any JSON of at most 1,024 bytes"}
                checkpoint: {description: "with receipt: where the job's next attempt resumes. Any JSON of at most 1,024 bytes, except null"}
                untried: {type: boolean, default: false, description: "no handler has started yet, so the time limit counts from now"}
                request_id: {$ref: "#/components/schemas/Name"}
                visibility_ms: {type: integer, minimum: 1, maximum: 43200000, default: 30000, description: milliseconds from now}
            examples:
              aMinute: {value: {receipt: 0-1-57c68840ccfd287a.1.b57145abf94d11a4, visibility_ms: 60000}}
      responses:
        "200": {$ref: "#/components/responses/Settled"}
        "409": {$ref: "#/components/responses/NotLatest"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /queues/{queue}/consumers:
    parameters: [{$ref: "#/components/parameters/queue"}]
    get:
      tags: [queue]
      operationId: listConsumers
      summary: List consumers that hold messages or have polled in the last five minutes
      description: For the role reader. Consumers with the same name, principal, address and protocol are one entry.
      responses:
        "200":
          description: The consumers, newest first
          content:
            application/json:
              schema:
                type: object
                required: [success, queue, consumers]
                properties:
                  success: {$ref: "#/components/schemas/Success"}
                  queue: {type: string}
                  consumers:
                    type: array
                    items:
                      type: object
                      required: [address, protocol, seen_ago_ms]
                      properties:
                        principal: {type: string}
                        name: {type: string, description: "the client's name, from the consumer parameter or the AWS SDK application id"}
                        in_flight: {type: integer, description: "the messages that it holds, if that is known"}
                        address: {type: string, description: the address from which the node was called}
                        protocol: {type: string, enum: [poll, subscribe, sqs]}
                        seen_ago_ms: {type: integer, format: int64, description: may be overstated by up to ten seconds}
              example: {success: true, queue: orders, consumers: [{principal: app, address: 10.0.0.21, protocol: poll, seen_ago_ms: 2100}]}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /queues/{queue}/messages:
    parameters: [{$ref: "#/components/parameters/queue"}]
    get:
      tags: [queue]
      operationId: listMessages
      summary: "List the messages in a state, or find one by its id"
      description: >-
        For the role reader. The oldest come first; ready ones and dead letters come partition by partition. A page may
        be short or empty even if another follows.
      parameters:
        - {name: state, in: query, schema: {type: string, enum: [in_flight, ready, delayed, waiting, dead], default: in_flight}}
        - {$ref: "#/components/parameters/max"}
        - {name: cursor, in: query, description: from the previous page, schema: {type: string}}
        - {name: message_id, in: query, description: "instead of a state; the list then has this message, or none. Also takes a JMSMessageID or an SQS MessageId", schema: {type: string}}
      responses:
        "200":
          description: The messages
          content:
            application/json:
              schema:
                type: object
                required: [success, queue, messages]
                properties:
                  success: {$ref: "#/components/schemas/Success"}
                  queue: {type: string}
                  cursor: {type: string, description: omitted on the last page}
                  partial: {type: boolean, description: "a JMS or SQS message id was not found, but only the first messages of each state were read"}
                  messages:
                    type: array
                    items: {$ref: "#/components/schemas/InspectedMessage"}
              example: {success: true, queue: orders, messages: [{message: 1, message_id: 0-2-5e21acdcff73e927, deliveries: 1,
                age_ms: 95000, state: in_flight, holder: "shop.jar@web-1:4711", last_delivery_ago_ms: 94000, time_left_ms: 12000}]}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      tags: [queue]
      operationId: deleteMessage
      summary: Delete one message in any state
      description: For the role operator. The receipt of its consumer becomes invalid. A message that a transaction holds gets a 409.
      parameters:
        - {name: message_id, in: query, required: true, schema: {type: string}, example: 0-2-5e21acdcff73e927}
        - {$ref: "#/components/parameters/request_id"}
      responses:
        "200":
          description: The message was deleted
          content:
            application/json:
              schema:
                type: object
                required: [success, queue]
                properties:
                  success: {$ref: "#/components/schemas/Success"}
                  queue: {type: string}
              example: {success: true, queue: orders}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /queues/{queue}/messages/search:
    parameters: [{$ref: "#/components/parameters/queue"}]
    get:
      tags: [queue]
      operationId: searchMessages
      summary: "Find messages by text, key, name or property"
      description: >-
        For the role reader. Give at least one condition; a message must meet all. One call reads at most ten pages of
        500 messages, so repeat it with the same conditions and the cursor until no cursor is returned. A message that
        changes its state meanwhile may appear twice, or not at all.
      parameters:
        - {name: text, in: query, description: "a part of the body, key, name, job_id, error or a property's value, ignoring case; or a complete Selaras, JMS or SQS message id", schema: {type: string}, example: A-1017}
        - {name: key, in: query, schema: {type: string}}
        - {name: name, in: query, schema: {type: string}}
        - {name: property, in: query, description: "NAME=VALUE, or NAME for any value", schema: {type: string}}
        - {name: state, in: query, description: all states by default, schema: {type: string, enum: [in_flight, ready, delayed, waiting, dead]}}
        - {$ref: "#/components/parameters/max"}
        - {name: cursor, in: query, description: from the previous call, schema: {type: string}}
      responses:
        "200":
          description: The messages that this call has found
          content:
            application/json:
              schema:
                type: object
                required: [success, queue, messages, searched]
                properties:
                  success: {$ref: "#/components/schemas/Success"}
                  queue: {type: string}
                  messages: {type: array, items: {$ref: "#/components/schemas/InspectedMessage"}}
                  searched: {type: integer, description: how many messages this call scanned}
                  unreadable: {type: integer, description: "how many of these did not match, but have a binary body that is not UTF-8 and may hide the text; omitted if there are none"}
                  total: {type: integer, format: int64, description: "how many there are to search; only without a cursor in the request"}
                  cursor: {type: string, description: missing when all are searched}
              example: {success: true, queue: orders, messages: [], searched: 4000, total: 90000, cursor: ready.0-40af400000000000}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /queues/{queue}/messages/give-back:
    parameters: [{$ref: "#/components/parameters/queue"}]
    post:
      tags: [queue]
      operationId: giveBackMessage
      summary: Make an in-flight or delayed message ready
      description: For the role operator. The receipt of its consumer becomes invalid, and that delivery does not count.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [message_id]
              properties:
                message_id: {type: string}
                request_id: {$ref: "#/components/schemas/Name"}
            examples:
              stuck: {value: {message_id: 0-2-5e21acdcff73e927}}
      responses:
        "200":
          description: The message is ready
          content:
            application/json:
              schema:
                type: object
                required: [success, queue]
                properties:
                  success: {$ref: "#/components/schemas/Success"}
                  queue: {type: string}
              example: {success: true, queue: orders}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/Problem"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /queues/limits:
    get:
      tags: [queue]
      operationId: queueLimits
      summary: "List the queues and topics that are full or nearly so, and limits that are too high"
      description: For the role reader. It examines all but the temporary ones, and returns the 50 most urgent findings.
      parameters:
        - {$ref: "#/components/parameters/partial"}
      responses:
        "200":
          description: "The findings, the most urgent first"
          content:
            application/json:
              schema: {$ref: "#/components/schemas/LimitFindings"}
              example: {success: true, queues: 3, findings: [{state: full, queue: orders, limit: 1000, limit_kind: messages,
                limit_setting: depth_max, full_percent: 100.0,
                detail: "The queue orders refuses messages: it has reached its limit of 1,000 messages. Consume messages, or raise depth_max."}]}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /queues/discards:
    get:
      tags: [queue]
      operationId: listDiscards
      summary: List the queues and topics that have discarded messages in the last hour
      description: For the role reader.
      responses:
        "200":
          description: One entry for each name and cause
          content:
            application/json:
              schema:
                type: object
                required: [success, age_ms, discards]
                properties:
                  success: {$ref: "#/components/schemas/Success"}
                  age_ms: {type: integer, format: int64, description: the age of these figures}
                  discards: {type: array, items: {$ref: "#/components/schemas/Discard"}}
              example: {success: true, age_ms: 120, discards: [{topic: orders, cause: no_subscription, count: 2, latest_ago_ms: 4000,
                detail: "The topic orders has discarded 2 messages because it had no subscriptions. Check the topic's name, and subscribe a queue before you publish."}]}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /queues/pools:
    get:
      tags: [queue]
      operationId: listPools
      summary: List the worker pools that hold messages or have subscribed in the last 90 seconds
      description: For the role reader. Names and counts cover only the queues that the caller may look at.
      parameters:
        - {name: queue, in: query, description: lists only the pools that serve this queue, schema: {type: string}}
      responses:
        "200":
          description: The pools, by name
          content:
            application/json:
              schema:
                type: object
                required: [success, age_ms, pools]
                properties:
                  success: {$ref: "#/components/schemas/Success"}
                  age_ms: {type: integer, format: int64, description: the age of these figures}
                  pools:
                    type: array
                    items:
                      type: object
                      required: [name, address, concurrency, in_flight, subscribed_ago_ms, queue_count, queues]
                      properties:
                        name: {type: string, description: "the client's name"}
                        principal: {type: string}
                        address: {type: string}
                        concurrency: {type: integer, format: int64}
                        in_flight: {type: integer, description: "the messages that it holds, among at most 5,000 per partition"}
                        subscribed_ago_ms: {type: integer, format: int64}
                        queue_count: {type: integer}
                        queues:
                          type: array
                          description: "up to five: the requested one, and then the busiest"
                          items:
                            type: object
                            properties: {queue: {type: string}, priority: {type: integer}, weight: {type: integer}, in_flight: {type: integer}}
              example: {success: true, age_ms: 300, pools: [{name: "shop@web-1:42", address: 10.0.0.21, concurrency: 8, in_flight: 3,
                subscribed_ago_ms: 2100, queue_count: 1, queues: [{queue: orders, priority: 0, weight: 1, in_flight: 3}]}]}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /queues/{queue}/history:
    parameters: [{$ref: "#/components/parameters/queue"}]
    get:
      tags: [queue]
      operationId: queueHistory
      summary: "Show the depth, age and rates of a queue in the last day"
      description: For the role reader. A time in which the queue was empty and unused has only a point at each end.
      responses:
        "200":
          description: "The points, oldest first"
          content:
            application/json:
              schema:
                type: object
                required: [success, queue, interval_ms, points]
                properties:
                  success: {$ref: "#/components/schemas/Success"}
                  queue: {type: string}
                  interval_ms: {type: integer, format: int64, description: between two samples}
                  points:
                    type: array
                    items:
                      type: object
                      properties:
                        at: {type: integer, format: int64, description: milliseconds since 1970 by the Redis clock}
                        depth: {type: integer}
                        in_flight: {type: integer}
                        held_back: {type: integer, description: delayed and waiting messages}
                        dead: {type: integer}
                        oldest_age_ms: {type: integer, format: int64}
                        produced_per_second: {type: number, description: "since the point before, if that is known"}
                        acknowledged_per_second: {type: number}
                        after_gap: {type: boolean, description: samples are missing before this point}
              example: {success: true, queue: orders, interval_ms: 60000, points: [{at: 1772442847000, depth: 12, in_flight: 4,
                held_back: 0, dead: 0, oldest_age_ms: 2000, produced_per_second: 5.2, acknowledged_per_second: 5.0}]}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /events:
    get:
      tags: [cluster]
      operationId: listEvents
      summary: "List the last week's node starts, leader changes, Redis failovers and operator actions"
      description: For the role reader. The cluster keeps the latest 1,000 events of each kind.
      parameters:
        - {name: kind, in: query, schema: {type: string, enum: [all, cluster, operator], default: all}}
        - {name: max, in: query, schema: {type: integer, minimum: 1, maximum: 2000, default: 100}}
      responses:
        "200":
          description: "The events, newest first"
          content:
            application/json:
              schema:
                type: object
                required: [success, events]
                properties:
                  success: {$ref: "#/components/schemas/Success"}
                  events:
                    type: array
                    items:
                      type: object
                      required: [at, kind, node, text]
                      properties:
                        at: {type: integer, format: int64, description: milliseconds since 1970 by the node's clock}
                        kind: {type: string, enum: [cluster, operator]}
                        node: {type: string}
                        text: {type: string}
              example: {success: true, events: [{at: 1772442847000, kind: cluster, node: node-2, text: node-2 leads in term 7}]}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /queue/stats/{queue}:
    parameters: [{$ref: "#/components/parameters/queue"}]
    get:
      tags: [queue]
      operationId: queueStats
      summary: Show the statistics of a queue
      description: For the role reader. A queue that does not exist has the statistics of an empty one.
      responses:
        "200":
          description: The current state, and totals since the first message
          content:
            application/json:
              schema: {$ref: "#/components/schemas/QueueStats"}
              example: {success: true, queue: orders, depth: 0, in_flight: 1, delayed: 0, waiting: 0, dead: 1, oldest_age_ms: 0,
                produced: 3, delivered: 4, acknowledged: 1, expired: 0, produced_per_second: 0.7, delivered_per_second: 1.4,
                acknowledged_per_second: 0.3}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /queue/dead/{queue}:
    parameters: [{$ref: "#/components/parameters/queue"}]
    get:
      tags: [queue]
      operationId: deadLetters
      summary: "List the dead letters of a queue, in the order they were sent"
      description: For the role reader.
      parameters: [{$ref: "#/components/parameters/max"}, {$ref: "#/components/parameters/after_message"}]
      responses:
        "200":
          description: The dead letters
          content:
            application/json:
              schema: {$ref: "#/components/schemas/DeadLetters"}
              example: {success: true, queue: orders, messages: [{message: {item: pen, count: 1}, message_id: 0-2-5e21acdcff73e927,
                reason: rejected, deliveries: 1, dead_for_ms: 667, first_delivery_ago_ms: 1075, last_delivery_ago_ms: 1075}]}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      tags: [queue]
      operationId: deleteDeadLetter
      summary: Delete one dead letter
      description: For the role operator.
      parameters:
        - {name: message_id, in: query, required: true, schema: {type: string}, example: 0-2-5e21acdcff73e927}
        - {$ref: "#/components/parameters/request_id"}
      responses:
        "200":
          description: The dead letter was deleted
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Purged"}
              example: {success: true, queue: orders, purged: 1}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /queue/redrive/{queue}:
    parameters: [{$ref: "#/components/parameters/queue"}]
    post:
      tags: [queue]
      operationId: redrive
      summary: "Move dead letters back into their queue, one or all"
      description: For the role operator. The dead letter of a job becomes its rerun.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                message_id: {type: string, description: the dead letter; all if omitted}
                to: {type: string, enum: [queue, origin], default: queue, description: "origin: returns dead letters from other queues to their source queues"}
                until: {type: integer, format: int64, minimum: 0, description: "from the first response of a redrive of all, so that messages that fail again are not redriven twice"}
                request_id: {$ref: "#/components/schemas/Name"}
            examples:
              all: {value: {request_id: r-2}}
      responses:
        "200":
          description: The number of moved and of remaining dead letters
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Redriven"}
              example: {success: true, queue: orders, redriven: 1, dead: 0}
        "404": {$ref: "#/components/responses/NotFound"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /queue/purge/{queue}:
    parameters: [{$ref: "#/components/parameters/queue"}]
    post:
      tags: [queue]
      operationId: purge
      summary: Remove the messages of a queue
      description: For the role operator.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                what: {type: string, enum: [messages, dead, all, lost], default: messages, description: "lost removes only the messages in pages of which no intact copy exists; it gets a 503 while a node that may have one does not answer"}
                dry_run: {type: boolean, default: false, description: "only with lost: counts these messages, and removes none"}
                cursor: {type: string, description: "only with lost: the cursor from the previous response"}
                all: {type: boolean, deprecated: true, description: true is the same as what=all}
                request_id: {$ref: "#/components/schemas/Name"}
            examples:
              deadLetters: {value: {what: dead}}
      responses:
        "200":
          description: The number of removed messages
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Purged"}
              example: {success: true, queue: orders, purged: 1}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /queue/pace/{queue}:
    parameters: [{name: queue, in: path, required: true, schema: {$ref: "#/components/schemas/Name"}, example: mails}]
    post:
      tags: [queue]
      operationId: setPace
      summary: Set a queue's rate limits and per-key limits
      description: >-
        For the role operator. It replaces these fields of the definition, and leaves the others. The queue is created
        if it does not exist.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/Pace"}
            examples:
              hundredASecond: {value: {rate: 100}}
              unlimited: {value: {key_turns: false}}
      responses:
        "200":
          description: The queue's rate limits and per-key limits
          content:
            application/json:
              schema: {$ref: "#/components/schemas/PaceSet"}
              example: {success: true, queue: orders, rate: 100, rate_window_ms: 1000, rate_burst: 10}
        "429": {$ref: "#/components/responses/TooMany"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /queue/pause/{queue}:
    parameters: [{name: queue, in: path, required: true, schema: {$ref: "#/components/schemas/Name"}, example: mails}]
    post:
      tags: [queue]
      operationId: pauseQueue
      summary: Pause a queue
      description: >-
        For the role operator. Producers can still send, and leased messages can be settled. The queue is created if it
        does not exist.
      responses:
        "200":
          description: The queue is paused
          content:
            application/json:
              schema: {$ref: "#/components/schemas/QueueControlled"}
              example: {success: true, queue: orders}
        "429": {$ref: "#/components/responses/TooMany"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /queue/hold/{queue}:
    parameters: [{$ref: "#/components/parameters/queue"}]
    post:
      tags: [queue]
      operationId: hold
      summary: Suspend deliveries from a queue or key for a given time
      description: >-
        For the role client.
        A longer hold stays as it is. The message of a receipt goes back to its place, and its delivery does not count.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [hold_ms]
              properties:
                hold_ms: {type: integer, format: int64, minimum: 1, maximum: 43200000}
                key: {type: string, maxLength: 256, description: omitted for the whole queue}
                receipt: {type: string}
                request_id: {$ref: "#/components/schemas/Name"}
            examples:
              oneKey: {value: {hold_ms: 1000, key: customer-7}}
      responses:
        "200":
          description: The queue or the key is held
          content:
            application/json:
              schema: {$ref: "#/components/schemas/QueueControlled"}
              example: {success: true, queue: orders}
        "404": {$ref: "#/components/responses/NotFound"}
        "429": {$ref: "#/components/responses/TooMany"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /queue/resume/{queue}:
    parameters: [{name: queue, in: path, required: true, schema: {$ref: "#/components/schemas/Name"}, example: mails}]
    post:
      tags: [queue]
      operationId: resumeQueue
      summary: Resume a paused or held queue, or a held key
      description: >-
        For the role operator.
      parameters:
        - {name: key, in: query, description: omitted for the whole queue, schema: {$ref: "#/components/schemas/Name"}}
      responses:
        "200":
          description: The queue or the key delivers again
          content:
            application/json:
              schema: {$ref: "#/components/schemas/QueueControlled"}
              example: {success: true, queue: orders}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /queue/cancel/{queue}:
    parameters: [{$ref: "#/components/parameters/queue"}]
    post:
      tags: [queue]
      operationId: cancel
      summary: Remove a message that is not in flight
      description: >-
        For the role client.
        Give either message_id or name.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                message_id: {type: string}
                name: {type: string, maxLength: 256, description: the latest message with this name}
                request_id: {$ref: "#/components/schemas/Name"}
            examples:
              byName: {value: {name: reminder-7}}
      responses:
        "200":
          description: Whether the message was cancelled
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Cancelled"}
              example: {success: true, queue: orders, cancelled: false, reason: not_found}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /queue/peek/{queue}:
    parameters: [{$ref: "#/components/parameters/queue"}]
    get:
      tags: [queue]
      operationId: peek
      summary: "Show the ready messages without consuming them"
      description: For the role reader. The messages come partition after partition, in the order of their delivery.
      parameters:
        - {$ref: "#/components/parameters/max"}
        - {name: selector, in: query, description: only matching messages are shown, schema: {$ref: "#/components/schemas/Selector"}}
        - {name: cursor, in: query, description: the cursor of the previous page, schema: {type: string}}
      responses:
        "200":
          description: The messages that a consumer would get
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Peeked"}
              example: {success: true, queue: orders,
                messages: [{message: {item: pen, count: 1}, message_id: 0-2-5e21acdcff73e927, deliveries: 0, age_ms: 670},
                {message: {item: ink, count: 1}, message_id: 0-3-42d7369a97db731f, key: customer-7, deliveries: 0, age_ms: 670}]}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /queue/{queue}:
    parameters: [{name: queue, in: path, required: true, schema: {$ref: "#/components/schemas/Name"}, example: invoices}]
    put:
      tags: [queue]
      operationId: defineQueue
      summary: Define a queue
      description: For the role operator. Replaces all settings. Partitions and ordering cannot be changed later.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/Definition"}
            examples:
              threeDeliveries: {value: {max_deliveries: 3, visibility_ms: 60000}}
      responses:
        "200": {$ref: "#/components/responses/Defined"}
        "201":
          description: Created
          content: {application/json: {schema: {$ref: "#/components/schemas/Defined"}}}
        "409":
          description: "queue exists otherwise: it has other partitions or another ordering"
          content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
        "429": {$ref: "#/components/responses/TooMany"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
    patch:
      tags: [queue]
      operationId: updateQueue
      summary: Change some settings of a queue
      description: >-
        For the role operator.
        Omitted settings keep their values, and null restores a default. A missing queue is created.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/Definition"}
            examples:
              moreDeliveries: {value: {max_deliveries: 8}}
      responses:
        "200": {$ref: "#/components/responses/Defined"}
        "201":
          description: Created
          content: {application/json: {schema: {$ref: "#/components/schemas/Defined"}}}
        "409":
          description: "queue exists otherwise: it has other partitions or another ordering"
          content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
        "429": {$ref: "#/components/responses/TooMany"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
    get:
      tags: [queue]
      operationId: showQueue
      summary: Show the definition of a queue
      description: For the role reader.
      responses:
        "200": {$ref: "#/components/responses/Defined"}
        "404": {$ref: "#/components/responses/NotFound"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      tags: [queue]
      operationId: deleteQueue
      summary: Delete a queue with its messages
      description: >-
        For the role operator.
        A concurrent send is deleted with the queue, is refused, or creates a new queue.
      parameters: [{$ref: "#/components/parameters/request_id"}]
      responses:
        "200":
          description: Removed
          content:
            application/json:
              schema: {$ref: "#/components/schemas/QueueDeleted"}
              example: {success: true, queue: invoices}
        "404": {$ref: "#/components/responses/NotFound"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /queues/options:
    get:
      tags: [queue]
      operationId: listQueueOptions
      summary: List the options of a queue definition, for display
      description: For the role reader. Times and windows are in milliseconds, and sizes in bytes.
      responses:
        "200":
          description: The options that this node supports
          content:
            application/json:
              schema:
                type: object
                required: [success, options]
                properties:
                  success: {$ref: "#/components/schemas/Success"}
                  options:
                    type: array
                    items:
                      type: object
                      required: [name, kind, label]
                      properties:
                        name: {type: string}
                        kind: {type: string, enum: [count, percent, time, size, rate, window, flag, choice, queue]}
                        label: {type: string}
              example: {success: true, options: [{name: partitions, kind: count, label: Partitions}]}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /queues:
    get:
      tags: [queue]
      operationId: listQueues
      summary: List the queues with their statistics
      description: For the role reader.
      parameters:
        - {name: max, in: query, description: queues per page, schema: {type: integer, minimum: 1, maximum: 100, default: 100}, example: 10}
        - {name: after, in: query, description: the last name of the previous page, schema: {type: string}}
        - {name: contains, in: query, description: "lists only queues with this text in their name, ignoring case", schema: {type: string}}
        - {name: order, in: query, description: "attention: queues that need attention come first, and pages need skip instead of after", schema: {type: string, enum: [name, attention], default: name}}
        - {name: awaited, in: query, description: "with order=attention, also lists the queues that do not exist yet, but that a consumer has asked for in the last 90 seconds", schema: {type: boolean, default: false}}
        - {name: skip, in: query, description: the number of queues to leave out at the start, schema: {type: integer, minimum: 0, default: 0}}
      responses:
        "200":
          description: A page of queues
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Queues"}
              example: {success: true, queues: [{queue: orders, depth: 0, in_flight: 1, delayed: 0, waiting: 0, dead: 0, oldest_age_ms: 0,
                produced: 5, delivered: 6, acknowledged: 1, expired: 0, produced_per_second: 0.9, delivered_per_second: 1.3,
                acknowledged_per_second: 0.2}]}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /jobs:
    get:
      tags: [job]
      operationId: checkJobs
      summary: Check that all nodes support jobs and joins
      description: >-
        For the role reader. Ask before the first job, because a 0.6 node would store it as a plain message. Such a node
        returns 404.
      responses:
        "200":
          description: Jobs can be sent
          content:
            application/json:
              schema: {type: object, required: [success], properties: {success: {$ref: "#/components/schemas/Success"}}}
              example: {success: true}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /jobs/{queue}:
    parameters: [{$ref: "#/components/parameters/job_queue"}]
    get:
      tags: [job]
      operationId: listRunningJobs
      summary: List the jobs that consumers hold, with their progress
      description: For the role reader. They come partition by partition, oldest first.
      parameters: [{name: max, in: query, schema: {type: integer, minimum: 1, maximum: 100, default: 100}}]
      responses:
        "200":
          description: The jobs
          content:
            application/json:
              schema:
                type: object
                required: [success, queue, jobs]
                properties:
                  success: {$ref: "#/components/schemas/Success"}
                  queue: {type: string}
                  jobs: {type: array, items: {$ref: "#/components/schemas/Job"}}
              example: {success: true, queue: reports, jobs: [{queue: reports, job_id: july, state: running, progress: {pages: 12},
                deliveries: 1, created_at: 1772442847000, started_at: 1772442847020}]}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /job/{queue}/{job_id}:
    parameters: [{$ref: "#/components/parameters/job_queue"}, {$ref: "#/components/parameters/job_id"}]
    get:
      tags: [job]
      operationId: showJob
      summary: Show a job or a join, or wait for it to finish
      description: >-
        For the role reader. A send with job_id makes a job. With wait_ms the call returns as soon as the job finishes,
        or with its current state when the wait times out. A job's record is removed job_retention_ms after it finishes.
      parameters:
        - {name: latest, in: query, description: "show the newest rerun instead, if there is one", schema: {type: boolean, default: false}}
        - {name: wait_ms, in: query, description: milliseconds to wait for the job to finish, schema: {type: integer, minimum: 0, maximum: 3600000, default: 0}, example: 10}
      responses:
        "200":
          description: The job
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Job"}
              example: {success: true, queue: reports, job_id: july, state: succeeded, result: {pages: 31}, deliveries: 1,
                created_at: 1772442847000, started_at: 1772442847020, ended_at: 1772442851300}
        "404": {$ref: "#/components/responses/NotFound"}
        "429": {$ref: "#/components/responses/TooMany"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /job-list:
    get:
      tags: [job]
      operationId: listJobs
      summary: List the jobs that match a filter, newest first
      description: >-
        For the role reader. By default it lists all finished jobs. A search stops after about a second, so a
        response can be short or empty and still have next.
      parameters:
        - {$ref: "#/components/parameters/partial"}
        - {$ref: "#/components/parameters/jobs_queue"}
        - {$ref: "#/components/parameters/jobs_state"}
        - {$ref: "#/components/parameters/jobs_since"}
        - {$ref: "#/components/parameters/jobs_until"}
        - {$ref: "#/components/parameters/jobs_id_prefix"}
        - {$ref: "#/components/parameters/jobs_error"}
        - {$ref: "#/components/parameters/jobs_error_group"}
        - {$ref: "#/components/parameters/jobs_after"}
        - {name: max, in: query, schema: {type: integer, minimum: 1, maximum: 1000, default: 50}}
      responses:
        "200":
          description: The jobs, without their results
          content:
            application/json:
              schema:
                type: object
                required: [success, jobs]
                properties:
                  success: {$ref: "#/components/schemas/Success"}
                  unavailable: {$ref: "#/components/schemas/Unavailable"}
                  jobs: {type: array, items: {$ref: "#/components/schemas/Job"}}
                  next: {type: string, description: the cursor with which to continue; absent at the end}
              example: {success: true, jobs: [{queue: reports, job_id: july, state: failed, error: disk full, deliveries: 5, created_at: 1772442847000}]}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /job-list/errors:
    get:
      tags: [job]
      operationId: groupJobErrors
      summary: Group the jobs that match a filter by queue and error
      description: >-
        For the role reader. By default it groups the failed jobs. If the response has next, its counts are partial.
      parameters:
        - {$ref: "#/components/parameters/partial"}
        - {$ref: "#/components/parameters/jobs_queue"}
        - {$ref: "#/components/parameters/jobs_state"}
        - {$ref: "#/components/parameters/jobs_since"}
        - {$ref: "#/components/parameters/jobs_until"}
        - {$ref: "#/components/parameters/jobs_id_prefix"}
        - {$ref: "#/components/parameters/jobs_error"}
        - {$ref: "#/components/parameters/jobs_error_group"}
        - {$ref: "#/components/parameters/jobs_after"}
      responses:
        "200":
          description: The groups, largest first
          content:
            application/json:
              schema:
                type: object
                required: [success, groups]
                properties:
                  success: {$ref: "#/components/schemas/Success"}
                  unavailable: {$ref: "#/components/schemas/Unavailable"}
                  groups: {type: array, items: {$ref: "#/components/schemas/ErrorGroup"}}
                  next: {type: string, description: the cursor with which to continue; absent at the end}
              example: {success: true, groups: [{queue: reports, error_group: 5f1c09d2b7a4e863, error: disk full, job_id: july, count: 5000,
                rerun_count: 0, first_at: 1772442847000, last_at: 1772442907000}]}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /jobs/{queue}/stats:
    parameters: [{$ref: "#/components/parameters/job_queue"}]
    get:
      tags: [job]
      operationId: showJobStats
      summary: Show a queue's jobs by outcome, and how long they wait and run
      description: >-
        For the role reader. The percentiles cover up to 1,000 of the latest jobs that succeeded or failed.
      responses:
        "200":
          description: The statistics
          content:
            application/json:
              schema:
                type: object
                required: [success, queue, succeeded, failed, cancelled, expired, sampled]
                properties:
                  success: {$ref: "#/components/schemas/Success"}
                  queue: {type: string}
                  succeeded: {type: integer, format: int64}
                  failed: {type: integer, format: int64}
                  cancelled: {type: integer, format: int64}
                  expired: {type: integer, format: int64}
                  sampled: {type: integer, description: the number of jobs behind the percentiles}
                  waited_ms: {$ref: "#/components/schemas/Percentiles"}
                  ran_ms: {$ref: "#/components/schemas/Percentiles"}
              example: {success: true, queue: reports, succeeded: 97, failed: 3, cancelled: 0, expired: 0, sampled: 100,
                waited_ms: {p50: 4, p95: 20, p99: 31}, ran_ms: {p50: 900, p95: 4280, p99: 5100}}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /job/{queue}/{job_id}/details:
    parameters: [{$ref: "#/components/parameters/job_queue"}, {$ref: "#/components/parameters/job_id"}]
    get:
      tags: [job]
      operationId: showJobDetails
      summary: Show a job with its input and its failed attempts
      description: >-
        For the role reader. A limited caller needs permission to look at the queue, even for its own job.
      responses:
        "200":
          description: The job
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Job"}
              example: {success: true, queue: reports, job_id: july, state: failed, deliveries: 1, created_at: 1772442847000, input_missing: gone,
                attempts: [{attempt: 1, started_at: 1772442847020, ended_at: 1772442851300, worker: "app-1:4711", error: disk full}]}
        "404": {$ref: "#/components/responses/NotFound"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /job/{queue}/{job_id}/cancel:
    parameters: [{$ref: "#/components/parameters/job_queue"}, {$ref: "#/components/parameters/job_id"}]
    post:
      tags: [job]
      operationId: cancelJob
      summary: Cancel a job or a join
      description: >-
        For the role client.
        If the job was rerun, this cancels and returns its latest run. A failed join or final step keeps its outcome, but
        cannot be rerun afterwards, and the dead letter of the step is deleted.
        A waiting job ends at once. A running one gets cancel_requested, and is cancelled by a nack or the end of its
        lease; if it is acknowledged, it has succeeded. A join ends, and its open parts are cancelled. A job that has
        ended stays as it is, so the call may be repeated.
      responses:
        "200":
          description: The state after the call
          content:
            application/json:
              schema: {$ref: "#/components/schemas/JobChanged"}
              example: {success: true, queue: reports, job_id: july, state: cancelled, reason: requested}
        "404": {$ref: "#/components/responses/NotFound"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /job/{queue}/{job_id}/rerun:
    parameters: [{$ref: "#/components/parameters/job_queue"}, {$ref: "#/components/parameters/job_id"}]
    post:
      tags: [job]
      operationId: rerunJob
      summary: Run a failed job again, or repair a join
      description: >-
        For the role client. The rerun is a new job, made from the dead letter. For a join it is a new join, which keeps
        the results, reruns the other parts and then sends the final step again. A job has at most one rerun, so the
        call may be repeated.
      responses:
        "200":
          description: The rerun exists
          content:
            application/json:
              schema:
                type: object
                required: [success, queue, job_id, rerun_of]
                properties:
                  success: {$ref: "#/components/schemas/Success"}
                  queue: {type: string}
                  job_id: {type: string, description: the id of the rerun}
                  rerun_of: {type: string}
                  duplicate: {type: boolean, description: it existed before the call}
              example: {success: true, queue: reports, job_id: "{july}~rerun-1", rerun_of: july}
        "404": {$ref: "#/components/responses/NotFound"}
        "409":
          description: "job not failed: it is open or has succeeded. input gone: it, or a part of the join, has no dead letter"
          content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
        "429": {$ref: "#/components/responses/TooMany"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /jobs/{queue}/rerun:
    parameters: [{$ref: "#/components/parameters/job_queue"}]
    post:
      tags: [job]
      operationId: rerunJobs
      summary: Rerun all jobs that a filter finds
      description: >-
        For the role operator. The filter is that of /job-list. A call works for about two seconds; repeat it with
        `after` while the response has `next`. Joins are repaired first, and the other jobs follow from the oldest
        failure to the newest. Set `until` or `request_id`, so that repeating the first call does not find reruns that
        have failed in the meantime.
      parameters:
        - {$ref: "#/components/parameters/request_id"}
        - {name: only_joins, in: query, description: stop after the repairs, schema: {type: boolean, default: false}}
        - {name: state, in: query, description: comma-separated states, schema: {type: string, default: failed}}
        - {name: since, in: query, description: milliseconds since 1970, schema: {type: integer, format: int64}}
        - {name: until, in: query, description: milliseconds since 1970, schema: {type: integer, format: int64}}
        - {name: id_prefix, in: query, schema: {type: string}}
        - {name: error, in: query, description: text that the error contains, schema: {type: string}, example: timeout}
        - {name: error_group, in: query, description: from /job-list/errors, schema: {type: string}}
        - {name: after, in: query, description: "`next` value from the previous response", schema: {type: string}}
      responses:
        "200":
          description: What this call has done
          content:
            application/json:
              schema:
                type: object
                required: [success, queue, rerun, already_rerun, skipped, errors]
                properties:
                  success: {$ref: "#/components/schemas/Success"}
                  queue: {type: string}
                  rerun: {type: integer}
                  already_rerun: {type: integer}
                  skipped: {type: integer, description: the jobs that could not be rerun}
                  errors:
                    type: array
                    description: why the first ten of those were skipped
                    items: {type: object, properties: {job_id: {type: string}, error: {type: string}, detail: {type: string}}}
                  next: {type: string, description: omitted when no jobs are left}
              example: {success: true, queue: reports, rerun: 480, already_rerun: 15, skipped: 0, errors: []}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /join/{queue}/{join_id}:
    parameters: [{$ref: "#/components/parameters/job_queue"}, {$ref: "#/components/parameters/join_id"}]
    put:
      tags: [job]
      operationId: createJoin
      summary: Create a join, which waits for jobs and then sends a message
      description: >-
        For the role client.
        The join ends when it is sealed and has no open part, or at its deadline. Its message is then stored in this
        queue, once, with the properties selaras_join_id, selaras_join_state, selaras_join_reason, selaras_join_parts,
        selaras_join_succeeded, selaras_join_failed, selaras_join_cancelled and selaras_join_expired. With job_id that
        message is a job, which exists from now on and can be a part of another join. A join is read and cancelled as
        the job join_id of its queue. A repeated call changes nothing.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              allOf:
                - {$ref: "#/components/schemas/MessageFields"}
                - type: object
                  properties:
                    job_id: {$ref: "#/components/schemas/JobId"}
                    deadline_ms: {type: integer, format: int64, minimum: 1, maximum: 31622400000, default: 86400000, description: milliseconds after which the join expires}
                    fail_fast: {type: boolean, default: false, description: "the first part that does not succeed ends the join, and cancels the others"}
                    only_on_success: {type: boolean, default: false, description: any other outcome sends no message}
            examples:
              report: {value: {message: {month: 7}, deadline_ms: 3600000}}
      responses:
        "200":
          description: The join exists
          content:
            application/json:
              schema:
                type: object
                required: [success, queue, job_id]
                properties:
                  success: {$ref: "#/components/schemas/Success"}
                  queue: {type: string}
                  job_id: {type: string, description: the id of the join}
                  duplicate: {type: boolean, description: it existed before the call}
              example: {success: true, queue: reports, job_id: all-pages}
        "409":
          description: "job exists: another job has the id of the join or of its message"
          content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
        "413": {$ref: "#/components/responses/TooLarge"}
        "429": {$ref: "#/components/responses/TooMany"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /join/{queue}/{join_id}/parts:
    parameters: [{$ref: "#/components/parameters/job_queue"}, {$ref: "#/components/parameters/join_id"}]
    post:
      tags: [job]
      operationId: addParts
      summary: Add jobs to a join, and send them
      description: >-
        For the role client.
        A part with a message is sent as a job. One without has to exist, and counts even if it has ended. Parts can be
        added until the outcome of the join is decided, so a running part may add others after the seal. A part that is
        added again counts once.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [parts]
              properties:
                parts:
                  type: array
                  minItems: 1
                  maxItems: 1000
                  items:
                    allOf:
                      - {$ref: "#/components/schemas/MessageFields"}
                      - type: object
                        required: [queue, job_id]
                        properties: {queue: {$ref: "#/components/schemas/Name"}, job_id: {$ref: "#/components/schemas/JobId"}}
            examples:
              twoPages: {value: {parts: [{queue: reports, job_id: page-1, message: 1}, {queue: reports, job_id: page-2, message: 2}]}}
      responses:
        "200":
          description: The result of each part
          content:
            application/json:
              schema:
                type: object
                required: [success, queue, job_id, results]
                properties:
                  success: {type: boolean, description: false when a part was refused}
                  queue: {type: string}
                  job_id: {type: string, description: the id of the join}
                  results: {$ref: "#/components/schemas/Results"}
              example: {success: true, queue: reports, job_id: all-pages, results: [{success: true, job_id: page-1}, {success: true, job_id: page-2}]}
        "404": {$ref: "#/components/responses/NotFound"}
        "409":
          description: "join ended: its outcome is decided"
          content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
        "429": {$ref: "#/components/responses/TooMany"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
    get:
      tags: [job]
      operationId: listParts
      summary: List the parts of a join with their outcomes and results
      description: >-
        For the role reader. They come in the order in which they were added. A page may be short or empty even if
        another follows.
      parameters:
        - {name: state, in: query, description: "failed: any outcome other than success", schema: {type: string, enum: [all, open, failed], default: all}}
        - {name: final_step, in: query, description: "a message ID; the status is 404 unless this join has sent that message", schema: {type: string}}
        - {name: after, in: query, description: "`next` value from the previous page", schema: {type: integer, minimum: 0}}
        - {name: max, in: query, schema: {type: integer, minimum: 1, maximum: 1000, default: 100}, example: 10}
      responses:
        "200":
          description: A page of parts
          content:
            application/json:
              schema:
                type: object
                required: [success, queue, job_id, parts]
                properties:
                  success: {$ref: "#/components/schemas/Success"}
                  queue: {type: string}
                  job_id: {type: string, description: the id of the join}
                  next: {type: integer, description: omitted on the last page}
                  parts:
                    type: array
                    items:
                      type: object
                      required: [place, queue, job_id, state]
                      properties:
                        place: {type: integer, description: "its number in the order of the parts, from 1"}
                        queue: {type: string}
                        job_id: {type: string}
                        state: {type: string, enum: [open, succeeded, failed, cancelled, expired]}
                        reason: {$ref: "#/components/schemas/JobReason"}
                        result: {$ref: "#/components/schemas/Payload"}
                        error: {type: string}
              example: {success: true, queue: reports, job_id: all-pages, parts: [{place: 1, queue: reports, job_id: page-1,
                state: succeeded, result: page-1.pdf}, {place: 2, queue: reports, job_id: page-2, state: open}]}
        "404": {$ref: "#/components/responses/NotFound"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /join/{queue}/{join_id}/keep:
    parameters: [{$ref: "#/components/parameters/job_queue"}, {$ref: "#/components/parameters/join_id"}]
    post:
      tags: [job]
      operationId: keepJoin
      summary: Keep the parts of a join before you move its final step
      description: >-
        For the role client. The parts are kept for 14 days, as long as joins use less than half of the queue's memory
        quota. The call has no effect unless the message is this join's final step.
      parameters:
        - {name: message_id, in: query, required: true, schema: {type: string}, example: 0-7-4f2f031b160cc8f7}
      responses:
        "200":
          description: Done
          content:
            application/json:
              schema:
                type: object
                required: [success, queue, job_id]
                properties: {success: {$ref: "#/components/schemas/Success"}, queue: {type: string}, job_id: {type: string}}
              example: {success: true, queue: reports, job_id: all-pages}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /join/{queue}/{join_id}/seal:
    parameters: [{$ref: "#/components/parameters/job_queue"}, {$ref: "#/components/parameters/join_id"}]
    post:
      tags: [job]
      operationId: sealJoin
      summary: Seal a join, so that it finishes when all its parts have
      description: For the role client. Takes no body, and may be repeated.
      responses:
        "200":
          description: The state after the call
          content:
            application/json:
              schema: {$ref: "#/components/schemas/JobChanged"}
              example: {success: true, queue: reports, job_id: all-pages, state: running}
        "404": {$ref: "#/components/responses/NotFound"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /joins:
    get:
      tags: [job]
      operationId: listOpenJoins
      summary: List the joins that have not ended
      description: For the role reader. The one that has been idle longest comes first.
      parameters:
        - {$ref: "#/components/parameters/partial"}
        - {name: queue, in: query, description: only the joins of this queue, schema: {$ref: "#/components/schemas/Name"}}
        - {name: max, in: query, schema: {type: integer, minimum: 1, maximum: 100, default: 100}}
      responses:
        "200":
          description: The joins
          content:
            application/json:
              schema:
                type: object
                required: [success, open, joins]
                properties:
                  success: {$ref: "#/components/schemas/Success"}
                  unavailable: {$ref: "#/components/schemas/Unavailable"}
                  open: {type: integer, format: int64, description: "the total count, regardless of max"}
                  joins: {type: array, items: {$ref: "#/components/schemas/Job"}}
              example: {success: true, open: 1, joins: [{queue: reports, job_id: all-pages, state: running, still_ms: 2100,
                progress: {parts: 2, succeeded: 1, failed: 0, cancelled: 0, expired: 0, open: 1},
                join: {sealed: true, fail_fast: false, deadline_at: 1772446447000, changed_at: 1772442851300},
                deliveries: 0, created_at: 1772442847000}]}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /topic/publish/{topic}:
    parameters: [{$ref: "#/components/parameters/topic"}]
    post:
      tags: [topic]
      operationId: publish
      summary: Send a message to all queues that are subscribed
      description: >-
        For the role client. The request body is the same as for produce. Without subscriptions the call succeeds and
        stores nothing.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              allOf:
                - {$ref: "#/components/schemas/Message"}
                - type: object
                  properties:
                    messages: {type: array, minItems: 1, maxItems: 100, description: "a batch of messages, instead of a single one", items: {$ref: "#/components/schemas/Message"}}
                    wait_ms: {type: integer, minimum: 0, maximum: 3600000, default: 0, description: milliseconds to wait while none of the messages fit}
                    request_id: {$ref: "#/components/schemas/Name"}
                    fence: {$ref: "#/components/schemas/Fence"}
            examples:
              order: {value: {message: {item: book}, properties: {country: DE}}}
      responses:
        "200":
          description: Published
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Published"}
              example: {success: true, topic: orders, message: {item: book}, message_id: 0-1798273500123456-57c68840ccfd287a}
        "409": {$ref: "#/components/responses/StaleToken"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "429": {$ref: "#/components/responses/TooMany"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /topic/{topic}/subscriptions/{queue}:
    parameters: [{$ref: "#/components/parameters/topic"}, {$ref: "#/components/parameters/queue"}]
    put:
      tags: [topic]
      operationId: subscribeQueue
      summary: Subscribe a queue to a topic, or change its filter
      description: >-
        For the role client.
        The queue gets a copy of each message that is published from now on. Topic and queue are created if need be.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                filter: {type: string, maxLength: 4096, description: a JMS selector on the properties; omitted for all messages}
                when_full: {type: string, enum: [wait, drop_oldest], description: "what happens while the queue is full; if it is missing, a new subscription waits, and an existing one keeps its setting"}
            examples:
              abroad: {value: {filter: "country <> 'ID'"}}
      responses:
        "200":
          description: Subscribed
          content:
            application/json:
              schema: {$ref: "#/components/schemas/TopicChanged"}
              example: {success: true, topic: orders, queue: billing, created: true}
        "429": {$ref: "#/components/responses/TooMany"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      tags: [topic]
      operationId: unsubscribeQueue
      summary: End a subscription
      description: >-
        For the role client.
        A limited principal must manage the queue or the topic. The queue stays.
      parameters:
        - name: backlog
          in: query
          description: Whether the queue still gets the messages that were published before. The role client may not discard them.
          schema: {type: string, enum: [deliver, discard], default: deliver}
      responses:
        "200":
          description: The queue is not subscribed
          content:
            application/json:
              schema: {$ref: "#/components/schemas/TopicChanged"}
              example: {success: true, topic: orders, queue: billing, removed: true}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /topic/{topic}/subscriptions/{queue}/copied:
    parameters: [{$ref: "#/components/parameters/topic"}, {$ref: "#/components/parameters/queue"}]
    get:
      tags: [topic]
      operationId: awaitCopies
      summary: Wait until a subscribed queue has received everything published so far
      description: >-
        For the role client.
        The call waits for less than a second.
      responses:
        "200":
          description: Whether the queue has its copies
          content:
            application/json:
              schema: {$ref: "#/components/schemas/TopicChanged"}
              example: {success: true, topic: orders, queue: billing, copied: true}
        "429": {$ref: "#/components/responses/TooMany"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /topic/{topic}:
    parameters: [{$ref: "#/components/parameters/topic"}]
    put:
      tags: [topic]
      operationId: defineTopic
      summary: Create a topic, or change its settings
      description: >-
        For the role operator.
        The topic keeps its subscriptions.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                depth_max: {type: integer, minimum: 1, description: "messages that may wait for a subscription; by default queue.depth.max"}
                depth_max_bytes: {type: integer, format: int64, minimum: 0, description: "their approximate maximum size in bytes; by default queue.memory.percent of Redis memory"}
            examples:
              small: {value: {depth_max: 5000}}
      responses:
        "200":
          description: Defined
          content:
            application/json:
              schema: {$ref: "#/components/schemas/TopicChanged"}
              example: {success: true, topic: orders, depth_max: 5000, created: true}
        "429": {$ref: "#/components/responses/TooMany"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
    patch:
      tags: [topic]
      operationId: updateTopic
      summary: Change some settings of a topic
      description: >-
        For the role operator.
        Omitted settings keep their values, and null restores a default. A missing topic is created.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                depth_max: {type: integer, minimum: 1, description: "messages that may wait for a subscription; by default queue.depth.max"}
                depth_max_bytes: {type: integer, format: int64, minimum: 0, description: "their approximate maximum size in bytes; by default queue.memory.percent of Redis memory"}
            examples:
              deeper: {value: {depth_max: 5000}}
      responses:
        "200":
          description: Defined
          content:
            application/json:
              schema: {$ref: "#/components/schemas/TopicChanged"}
              example: {success: true, topic: orders, depth_max: 5000, created: true}
        "429": {$ref: "#/components/responses/TooMany"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
    get:
      tags: [topic]
      operationId: getTopic
      summary: Read the statistics and the subscriptions of a topic
      description: >-
        For the role reader.
      responses:
        "200":
          description: The topic
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Topic"}
              example: {success: true, topic: orders, depth: 0, depth_max: 100000, published: 7, subscriptions: [{queue: billing, state: ok, backlog: 0, oldest_age_ms: 0}]}
        "404": {$ref: "#/components/responses/NotFound"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      tags: [topic]
      operationId: deleteTopic
      summary: Delete a topic and end its subscriptions
      description: >-
        For the role operator.
        The queues stay, and still get the messages that were published before.
      responses:
        "200":
          description: Deleted
          content:
            application/json:
              schema: {$ref: "#/components/schemas/TopicChanged"}
              example: {success: true, topic: orders}
        "404": {$ref: "#/components/responses/NotFound"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /topics:
    get:
      tags: [topic]
      operationId: listTopics
      summary: List the topics with their subscriptions, by name
      description: >-
        For the role reader.
      parameters:
        - {$ref: "#/components/parameters/partial"}
        - {name: max, in: query, description: topics per page, schema: {type: integer, minimum: 1, maximum: 100, default: 100}, example: 10}
        - {name: after, in: query, description: the last name of the previous page, schema: {type: string}}
      responses:
        "200":
          description: A page of topics
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Topics"}
              example: {success: true, topics: [{topic: orders, depth: 0, depth_max: 100000, published: 7, subscriptions: [{queue: billing, state: ok, backlog: 0, oldest_age_ms: 0}]}]}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /schedule/{schedule}:
    parameters: [{$ref: "#/components/parameters/schedule"}]
    put:
      tags: [schedule]
      operationId: declareSchedule
      summary: Create a schedule or change it
      description: >-
        For the role operator.
        Give cron or every_ms, and queue or topic. The same definition again changes nothing.
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/ScheduleDefinition"}
            examples:
              nightly: {value: {cron: "30 2 * * *", zone: Europe/Berlin, queue: reports, message: {kind: daily}}}
      responses:
        "200":
          description: The schedule existed
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Schedule"}
              example: {success: true, schedule: nightly, cron: "30 2 * * *", zone: Europe/Berlin, queue: reports, message: {kind: daily}, missed: once, missed_after_ms: 60000, skip_while_open: false, paused: false, next_at: 1798507800000, sent: 0, late_ms: 0}
        "201":
          description: The schedule is new
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Schedule"}
              example: {success: true, schedule: nightly, cron: "30 2 * * *", zone: Europe/Berlin, queue: reports, message: {kind: daily}, missed: once, missed_after_ms: 60000, skip_while_open: false, paused: false, next_at: 1798507800000, sent: 0, late_ms: 0}
        "413": {$ref: "#/components/responses/TooLarge"}
        "429": {$ref: "#/components/responses/TooMany"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
    get:
      tags: [schedule]
      operationId: getSchedule
      summary: Read a schedule with its next and last runs
      description: >-
        For the role reader.
      responses:
        "200":
          description: The schedule
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Schedule"}
              example: {success: true, schedule: nightly, cron: "30 2 * * *", zone: Europe/Berlin, queue: reports, message: {kind: daily}, missed: once, missed_after_ms: 60000, skip_while_open: false, paused: false, next_at: 1798507800000, sent: 0, late_ms: 0}
        "404": {$ref: "#/components/responses/NotFound"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      tags: [schedule]
      operationId: deleteSchedule
      summary: Delete a schedule
      description: >-
        For the role operator. Its messages stay. The call succeeds even if there is no such schedule.
      responses:
        "200":
          description: There is no such schedule any more
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ScheduleChanged"}
              example: {success: true, schedule: nightly, removed: true}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /schedule/pause/{schedule}:
    parameters: [{$ref: "#/components/parameters/schedule"}]
    post:
      tags: [schedule]
      operationId: pauseSchedule
      summary: Pause a schedule
      description: >-
        For the role operator.
      responses:
        "200":
          description: The paused schedule
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Schedule"}
              example: {success: true, schedule: nightly, cron: "30 2 * * *", zone: Europe/Berlin, queue: reports, message: {kind: daily}, missed: once, missed_after_ms: 60000, skip_while_open: false, paused: true, sent: 0, late_ms: 0}
        "404": {$ref: "#/components/responses/NotFound"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /schedule/resume/{schedule}:
    parameters: [{$ref: "#/components/parameters/schedule"}]
    post:
      tags: [schedule]
      operationId: resumeSchedule
      summary: Resume a paused schedule
      description: >-
        For the role operator. Runs that fell due during the pause are skipped.
      responses:
        "200":
          description: The running schedule
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Schedule"}
              example: {success: true, schedule: nightly, cron: "30 2 * * *", zone: Europe/Berlin, queue: reports, message: {kind: daily}, missed: once, missed_after_ms: 60000, skip_while_open: false, paused: false, next_at: 1798507800000, sent: 0, late_ms: 0}
        "404": {$ref: "#/components/responses/NotFound"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /schedule/run/{schedule}:
    parameters: [{$ref: "#/components/parameters/schedule"}]
    post:
      tags: [schedule]
      operationId: runSchedule
      summary: Send the message of a schedule now
      description: >-
        For the role operator. The schedule may be paused. Its regular runs are unaffected.
      parameters:
        - {name: request_id, in: query, schema: {$ref: "#/components/schemas/Name"}}
      responses:
        "200":
          description: The message is stored
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ScheduleChanged"}
              example: {success: true, schedule: nightly, message_id: 0-1-57c68840ccfd287a}
        "404": {$ref: "#/components/responses/NotFound"}
        "429": {$ref: "#/components/responses/TooMany"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /schedules:
    get:
      tags: [schedule]
      operationId: listSchedules
      summary: List the schedules, by name
      description: >-
        For the role reader.
      parameters:
        - {name: max, in: query, description: schedules per page, schema: {type: integer, minimum: 1, maximum: 100, default: 100}, example: 10}
        - {name: after, in: query, description: the last name of the previous page, schema: {type: string}}
      responses:
        "200":
          description: A page of schedules
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Schedules"}
              example: {success: true, schedules: [{schedule: nightly, cron: "30 2 * * *", zone: Europe/Berlin, queue: reports, message: {kind: daily}, missed: once, missed_after_ms: 60000, skip_while_open: false, paused: true, sent: 0, late_ms: 0}]}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /temporaries:
    post:
      tags: [temporary]
      operationId: createTemporary
      summary: Create a temporary queue or topic
      description: >-
        For the role client.
        It ends with its lease. Every client can send to it, and only its creator can read it.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                kind: {type: string, enum: [queue, topic], default: queue}
                ttl_ms: {$ref: "#/components/schemas/Ttl"}
            examples:
              replies: {value: {kind: queue, ttl_ms: 30000}}
      responses:
        "200":
          description: Created
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Temporary"}
              example: {success: true, name: temporary-queue-5b0c7e1d9a3f48c2b6e4d07f1a9c3e58, ttl_ms: 30000}
        "429": {$ref: "#/components/responses/TooMany"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /temporaries/renew:
    post:
      tags: [temporary]
      operationId: renewTemporaries
      summary: Renew the leases of temporary queues and topics
      description: >-
        For the role client.
        Each lease then lasts at least ttl_ms. The response names those that have ended.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [names]
              properties:
                names: {type: array, minItems: 1, maxItems: 500, items: {type: string}}
                ttl_ms: {$ref: "#/components/schemas/Ttl"}
            examples:
              one: {value: {names: [temporary-queue-5b0c7e1d9a3f48c2b6e4d07f1a9c3e58], ttl_ms: 30000}}
      responses:
        "200":
          description: Renewed, except for those that have ended
          content:
            application/json:
              schema: {$ref: "#/components/schemas/TemporariesEnded"}
              example: {success: true, ended: []}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /temporaries/delete:
    post:
      tags: [temporary]
      operationId: deleteTemporaries
      summary: Delete temporary queues and topics immediately
      description: >-
        For the role client. Their messages and subscriptions end with them. It succeeds even for those that no longer
        exist.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [names]
              properties:
                names: {type: array, minItems: 1, maxItems: 500, items: {type: string}}
            examples:
              one: {value: {names: [temporary-queue-5b0c7e1d9a3f48c2b6e4d07f1a9c3e58]}}
      responses:
        "200":
          description: Ended
          content:
            application/json:
              schema: {$ref: "#/components/schemas/TemporariesEnded"}
              example: {success: true, ended: [temporary-queue-5b0c7e1d9a3f48c2b6e4d07f1a9c3e58]}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /subscriptions/{subscription}:
    parameters: [{name: subscription, in: path, required: true, schema: {$ref: "#/components/schemas/Name"}, example: billing}]
    post:
      tags: [temporary]
      operationId: joinSubscription
      summary: Become a consumer of a named subscription
      description: >-
        For the role client. The subscription is created if it does not exist, and replaced if it has another topic or
        filter and no consumer. The consumer has a lease, and is renewed and deleted like a temporary queue.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [topic]
              properties:
                topic: {$ref: "#/components/schemas/Name"}
                filter: {type: string, maxLength: 4096, description: a JMS selector on the properties; omitted for all messages}
                durable: {type: boolean, default: false, description: whether it stays without consumers}
                shared: {type: boolean, default: false, description: whether it may have several consumers}
                ttl_ms: {$ref: "#/components/schemas/Ttl"}
                request_id: {$ref: "#/components/schemas/Name"}
            examples:
              shared: {value: {topic: orders, shared: true}}
      responses:
        "200":
          description: Joined
          content:
            application/json:
              schema: {$ref: "#/components/schemas/NamedSubscriptionChanged"}
              example: {success: true, subscription: billing, queue: temporary-queue-7f1a9c3e58d05b0c7e1d9a3f48c2b6e4, consumer: temporary-consumer-5b0c7e1d9a3f48c2b6e4d07f1a9c3e58, ttl_ms: 30000, created: true}
        "409":
          description: The subscription has a consumer, or its shared setting differs from the request
          content:
            application/problem+json:
              schema: {$ref: "#/components/schemas/Problem"}
              example: {success: false, type: "urn:selaras:problem:subscription-in-use", title: subscription in use, status: 409, detail: billing has a consumer}
        "429": {$ref: "#/components/responses/TooMany"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      tags: [temporary]
      operationId: deleteSubscription
      summary: Delete a durable subscription with its queue
      description: >-
        For the role client.
      parameters: [{name: request_id, in: query, schema: {$ref: "#/components/schemas/Name"}}]
      responses:
        "200":
          description: There is no such subscription any more
          content:
            application/json:
              schema: {$ref: "#/components/schemas/NamedSubscriptionChanged"}
              example: {success: true, subscription: billing, removed: true}
        "409":
          description: The subscription has a consumer, or its shared setting differs from the request
          content:
            application/problem+json:
              schema: {$ref: "#/components/schemas/Problem"}
              example: {success: false, type: "urn:selaras:problem:subscription-in-use", title: subscription in use, status: 409, detail: billing has a consumer}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /subscriptions:
    get:
      tags: [temporary]
      operationId: listSubscriptions
      summary: List the durable subscriptions, by name
      description: >-
        For the role reader.
      parameters:
        - {name: max, in: query, description: subscriptions per page, schema: {type: integer, minimum: 1, maximum: 100, default: 100}, example: 10}
        - {name: after, in: query, description: the last name of the previous page, schema: {type: string}}
      responses:
        "200":
          description: A page of subscriptions
          content:
            application/json:
              schema: {$ref: "#/components/schemas/NamedSubscriptions"}
              example: {success: true, subscriptions: [{subscription: billing, topic: orders, shared: true, queue: billing.7f1a9c3e58d0, consumers: 2}]}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /transactions:
    get:
      tags: [queue]
      operationId: listTransactions
      summary: List the open transactions, oldest first
      description: For the role reader.
      parameters:
        - {name: whose, in: query, description: all transactions or those of the caller, schema: {type: string, enum: [all, mine], default: all}, example: mine}
      responses:
        "200":
          description: The transactions
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Transactions"}
              example: {success: true, messages_max: 10000, transactions: [{transaction_id: transfer-7, principal: shop, state: prepared, age_ms: 1200, messages: 2, queues: [orders, bills]}], heuristic: []}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /transactions/{transaction_id}:
    parameters: [{name: transaction_id, in: path, required: true, schema: {$ref: "#/components/schemas/Name"}, example: transfer-7}]
    put:
      tags: [queue]
      operationId: prepareTransaction
      summary: Prepare the messages and acknowledgements of a transaction
      description: >-
        For the role client.
        Consumers get the messages only after the commit. Messages whose receipts are part of the transaction stay leased
        until it ends. The commit acknowledges them, and a rollback makes their receipts valid again. If a receipt is not
        the latest, the call gets a 409 that names the queue, and the transaction is rolled back. The transaction needs
        messages, receipts or both. One that is prepared already keeps what it has. The transaction_id also serves as the
        request id.
      parameters:
        - {$ref: "#/components/parameters/coordinator"}
        - {name: when_full, in: query, description: "keep: a full queue does not roll the transaction back, and the caller has to repeat this call or to roll back", schema: {type: string, enum: [roll_back, keep], default: roll_back}}
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/TransactedWork"}
            examples:
              twoQueues: {value: {messages: [{queue: transfers, message: {item: book}, key: customer-7}, {queue: receipts, message: 12.5, delay_ms: 100}]}}
      responses:
        "200": {$ref: "#/components/responses/Transaction"}
        "409": {$ref: "#/components/responses/TransactionEnded"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "429": {$ref: "#/components/responses/TooMany"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
    post:
      tags: [queue]
      operationId: commitTransactionAtOnce
      summary: Send and acknowledge messages in one call, all of them or none
      description: >-
        For the role client.
        The transaction needs messages, receipts or both. Its body may be four times as large as that of other calls. If a
        receipt is not the latest (409) or a queue is full (429), nothing takes effect, and the response names the queue.
        Without a response, or after a 503, repeat the call with the same transaction_id at any node. The outcome is
        remembered for five minutes; a transaction that was refused gets a 409 at each repetition.
      parameters: [{name: transaction_id, in: path, required: true, schema: {$ref: "#/components/schemas/Name"}, example: transfer-6}]
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/TransactedWork"}
            examples:
              twoQueues: {value: {messages: [{queue: transfers, message: {item: pen}}, {queue: receipts, message: 2.5}]}}
      responses:
        "200":
          description: All messages are in their queues, and all receipts are acknowledged
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Committed"}
              example: {success: true, transaction_id: transfer-6, messages: 2}
        "409": {$ref: "#/components/responses/TransactionEnded"}
        "413": {$ref: "#/components/responses/TooLarge"}
        "429": {$ref: "#/components/responses/TooMany"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      tags: [queue]
      operationId: rollBackTransaction
      summary: Roll back a transaction, which drops its messages and makes its receipts valid again
      description: >-
        For the role client.
        Also succeeds for an unknown transaction, which can then no longer be prepared.
      parameters: [{$ref: "#/components/parameters/principal"}, {$ref: "#/components/parameters/coordinator"}]
      responses:
        "200": {$ref: "#/components/responses/Transaction"}
        "409": {$ref: "#/components/responses/TransactionEnded"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /transactions/{transaction_id}/commit:
    parameters: [{name: transaction_id, in: path, required: true, schema: {$ref: "#/components/schemas/Name"}, example: transfer-8}]
    post:
      tags: [queue]
      operationId: commitTransaction
      summary: Commit a transaction, which puts its messages into their queues
      description: >-
        For the role client.
        Retry the call until it succeeds; each message is stored once. If the caller of a commit has gone, the nodes
        finish it after a few seconds. The outcome is remembered for five minutes; after that, a commit gets a 404. With
        visible=later, make the first call before the other systems commit and the second after, so that consumers find
        what those have stored. Without a second call, the nodes show the messages ten minutes after the last call
        with visible=later.
      parameters:
        - {$ref: "#/components/parameters/coordinator"}
        - {$ref: "#/components/parameters/principal"}
        - {name: visible, in: query, schema: {type: string, enum: [now, later], default: now}, description: "later: the messages are committed, but no consumer receives them before a second call"}
      responses:
        "200":
          description: All messages are in their queues
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Committed"}
              example: {success: true, transaction_id: transfer-8, messages: 2}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/TransactionEnded"}
        "429": {$ref: "#/components/responses/TooMany"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /transactions/{transaction_id}/forget:
    parameters: [{name: transaction_id, in: path, required: true, schema: {$ref: "#/components/schemas/Name"}, example: transfer-9}]
    post:
      tags: [queue]
      operationId: forgetTransaction
      summary: Remove the heuristic outcome of a transaction
      description: >-
        For the role client.
        An XA coordinator makes this call when it has learnt that its transaction was ended without it.
      parameters: [{$ref: "#/components/parameters/principal"}]
      responses:
        "200": {$ref: "#/components/responses/Transaction"}
        "404": {$ref: "#/components/responses/NotFound"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}

  /cache:
    post:
      tags: [cache]
      operationId: putEntry
      summary: Write an entry
      description: For the role client.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [key, value]
              properties:
                key: {$ref: "#/components/schemas/Name"}
                value: {$ref: "#/components/schemas/Payload"}
                ttl_ms: {type: integer, minimum: 1, maximum: 2592000000, description: milliseconds until it expires}
                ttl_jitter_ms: {type: integer, minimum: 0, default: 0, description: "a random time up to this is added, so that entries do not expire together"}
                recomputable: {type: boolean, default: false, description: lets the value be evicted when memory is short}
                consistency: {$ref: "#/components/schemas/CacheConsistency"}
                if_version: {type: integer, format: int64, minimum: 0, description: "writes only if the entry has this version; 0: only if there is no entry; the version of a 404: only if the key was neither written nor deleted since"}
                request_id: {$ref: "#/components/schemas/Name"}
                fence: {$ref: "#/components/schemas/Fence"}
            examples:
              name: {value: {key: "user:1001", value: John Doe}}
              forAMinute: {value: {key: "user:1001", value: {name: John Doe}, ttl_ms: 60000}}
              guarded: {value: {key: total, value: 1, fence: {resource_id: file1, fencing_token: 17}}}
      responses:
        "200":
          description: Written to Redis; the copies at other nodes are invalidated
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Written"}
              example: {success: true, key: "user:1001", value: John Doe, state: M, version: 1}
        "429":
          description: "cache full: nothing was written, because eviction could not free enough memory"
          content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
        "409":
          description: "version conflict, or stale fencing token: nothing was written"
          content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
        "413": {$ref: "#/components/responses/TooLarge"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /cache/get:
    post:
      tags: [cache]
      operationId: getEntries
      summary: Read several entries at once
      description: For the role reader. Each entry is read independently. If the values are too long for one response, left_out has the remaining keys.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [keys]
              properties:
                keys: {type: array, minItems: 1, maxItems: 100, items: {$ref: "#/components/schemas/Name"}}
                consistency: {$ref: "#/components/schemas/CacheConsistency"}
                watch_id: {type: string, description: "makes the read strict; if this node has the watch, the entries have keep_ms"}
                read_number: {type: integer, format: int64, minimum: 1, description: "with watch_id: higher than that of each read that the client began before. Without it, the watch keeps only the keys that were read last, two for each copy"}
                released: {type: array, minItems: 1, maxItems: 1000, items: {type: string}, description: "with read_number: keys of which the client has neither a copy nor a read in flight. The watch no longer needs them"}
            examples:
              two: {value: {keys: ["user:1001", "user:1002"]}}
      responses:
        "200":
          description: "The entries, and the absent keys"
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Entries"}
              example: {success: true, entries: [{key: "user:1001", value: John Doe, source: cache, state: S, version: 4}],
                absent: ["user:1002"], absent_versions: {"user:1002": 1787000000123}}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /cache/entries:
    get:
      tags: [cache]
      operationId: listCopies
      summary: List the entries in this node's cache
      description: For the role operator.
      parameters:
        - {name: limit, in: query, description: copies per page, schema: {type: integer, minimum: 1, maximum: 100, default: 100}, example: 10}
        - {name: after, in: query, description: the last key of the previous page, schema: {type: string}}
      responses:
        "200":
          description: A page of copies
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Copies"}
              example: {success: true, entries: [{key: "user:1001", state: S, version: 4, served_for_ms: 299473},
                {key: "user:1003", state: M, version: 1, served_for_ms: 299701}]}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /cache-keys:
    get:
      tags: [cache]
      operationId: listCacheKeys
      summary: List the keys in Redis
      description: >-
        For the role operator. Each call scans a part of Redis, so pages vary in size and can be empty. Continue until
        the response has no next. Keys come in no particular order, and rarely twice.
      parameters:
        - {name: prefix, in: query, description: only keys that begin with this text, schema: {type: string}, example: "user:"}
        - {name: after, in: query, description: the `next` value from the previous page, schema: {type: string}}
      responses:
        "200":
          description: A page of keys
          content:
            application/json:
              schema:
                type: object
                required: [success, keys]
                properties:
                  success: {type: boolean}
                  next: {type: string, description: omitted on the last page}
                  keys:
                    type: array
                    items:
                      type: object
                      required: [key, version, bytes, recomputable]
                      properties:
                        key: {type: string}
                        version: {type: integer, format: int64}
                        bytes: {type: integer, description: the estimated memory of the entry}
                        ttl_ms: {type: integer, format: int64, description: omitted if the value does not expire}
                        recomputable: {type: boolean}
              example: {success: true, keys: [{key: "user:1001", version: 4, bytes: 192, recomputable: false}]}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      tags: [cache]
      operationId: deleteCacheKeys
      summary: Delete the keys with a prefix
      description: >-
        For the role operator. Deletes one page of keys, each like a plain deletion. Continue until the response has no
        next. Keys that are written meanwhile may remain.
      parameters:
        - {name: prefix, in: query, required: true, description: cannot be empty, schema: {type: string}, example: "old-prices:"}
        - {name: after, in: query, description: the `next` value from the previous page, schema: {type: string}}
      responses:
        "200":
          description: The page is deleted
          content:
            application/json:
              schema:
                type: object
                required: [success, deleted]
                properties:
                  success: {type: boolean}
                  next: {type: string, description: omitted on the last page}
                  deleted: {type: integer}
              example: {success: true, deleted: 12}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /cache/{key}:
    parameters:
      - {name: key, in: path, required: true, description: slashes allowed, schema: {$ref: "#/components/schemas/Name"}, example: "user:1001"}
      - {name: fence.resource_id, in: query, description: needs the role client, schema: {type: string}}
      - {name: fence.fencing_token, in: query, description: needs the role client, schema: {type: integer, format: int64, minimum: 1}}
      - {name: consistency, in: query, schema: {$ref: "#/components/schemas/CacheConsistency"}}
    get:
      tags: [cache]
      operationId: getEntry
      summary: Read an entry
      description: >-
        For the role reader.
        From this node's copy, or with a fence always from Redis. A fence requires the role client, since older
        tokens are refused afterwards.
      responses:
        "200":
          description: The entry and its source
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Entry"}
              example: {success: true, key: "user:1001", value: John Doe, source: redis, state: S, version: 1}
        "404":
          description: >-
            There is no such key. To cache a value that you load instead, write it with this version as if_version.
            The write is refused with 409 if the key was written or deleted in the meantime.
          content:
            application/problem+json:
              schema:
                allOf:
                  - {$ref: "#/components/schemas/Problem"}
                  - type: object
                    properties: {version: {type: integer, format: int64, description: to be sent as if_version}}
              example: {success: false, type: "urn:selaras:problem:not-found", title: not found, status: 404, detail: no such key, version: 1787000000123}
        "409": {$ref: "#/components/responses/StaleToken"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      tags: [cache]
      operationId: deleteEntry
      summary: Delete an entry
      description: For the role client.
      parameters: [{$ref: "#/components/parameters/request_id"}]
      responses:
        "200":
          description: Removed
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Deleted"}
              example: {success: true, key: "user:1001", version: 3}
        "404": {$ref: "#/components/responses/NotFound"}
        "409": {$ref: "#/components/responses/StaleToken"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /cache/stats:
    get:
      tags: [cache]
      operationId: cacheStats
      summary: Show the statistics of this node's cache
      description: For the role reader.
      responses:
        "200":
          description: Totals since this node started
          content:
            application/json:
              schema: {$ref: "#/components/schemas/CacheStats"}
              example: {success: true, capacity: 100, size: 2, hits: 5, misses: 3, hit_rate: 0.625, evictions: 0, invalidations_sent: 0,
                invalidations_received: 3, not_kept: 0, repairs: 0, repair_drops: 0, states: {E: 0, I: 1, M: 1, S: 1},
                transitions: {I: {M: 1, S: 2}, S: {I: 1}}, strict_waiting: 0, connected: true, proof_age_ms: 159}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /cache-watch:
    post:
      tags: [cache]
      operationId: openWatch
      summary: Open a watch for a client's near cache
      description: >-
        For the role reader. The watch exists only at this node. Read entries with its watch_id by POST /cache/get,
        and poll it without a pause. A watch without polls ends after five times cache.silence.max_ms.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [capacity]
              properties:
                capacity: {type: integer, minimum: 1, description: the capacity of the near cache}
            examples:
              small: {value: {capacity: 10000}}
      responses:
        "200":
          description: The watch
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Watch"}
              example: {success: true, watch_id: 5f0c2a9e7b3d4c1e8a6f0b2d4e6c8a1f, silence_ms: 2000}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /cache-watch/{watch_id}:
    parameters:
      - {name: watch_id, in: path, required: true, schema: {type: string}, example: 5f0c2a9e7b3d4c1e8a6f0b2d4e6c8a1f}
    post:
      tags: [cache]
      operationId: pollWatch
      summary: Acknowledge changes, and wait for further ones or a new lease
      description: >-
        For the role reader. First drop the copies that the response names, and do not cache the results of in-flight
        reads of those keys. Then serve the other copies until the lease ends. After a 404, drop all copies and open a
        new watch.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                after: {type: integer, format: int64, minimum: 0, default: 0, description: the position in the last response that the client has applied}
                wait_ms: {type: integer, minimum: 0, maximum: 5000, default: 0}
            examples:
              first: {value: {after: 0, wait_ms: 600}}
      responses:
        "200":
          description: The changes that are not acknowledged, and the lease
          content:
            application/json:
              schema:
                type: object
                required: [success, watch_id, position, keys, lease_ms]
                properties:
                  success: {$ref: "#/components/schemas/Success"}
                  watch_id: {type: string}
                  position: {type: integer, format: int64, description: to be sent as after}
                  keys: {type: array, items: {type: string}, description: the keys whose copies have to be dropped}
                  all: {type: boolean, description: all copies have to be dropped}
                  lease_ms: {type: integer, format: int64, description: counted from the moment when this request was sent}
              example: {success: true, watch_id: 5f0c2a9e7b3d4c1e8a6f0b2d4e6c8a1f, position: 1, keys: ["user:1001"], lease_ms: 1980}
        "404": {$ref: "#/components/responses/NotFound"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      tags: [cache]
      operationId: closeWatch
      summary: End a watch, so that strict writes do not wait for the client
      description: For the role reader. Drop all copies first.
      responses:
        "200":
          description: Ended
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Watch"}
              example: {success: true, watch_id: 5f0c2a9e7b3d4c1e8a6f0b2d4e6c8a1f}
        "404": {$ref: "#/components/responses/NotFound"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}

  /status/memory:
    get:
      tags: [node]
      operationId: memoryAccounts
      summary: Show what uses Redis memory
      description: For the role reader. The sizes are up to half a minute old, and estimates if Redis has many keys.
      responses:
        "200":
          description: "The accounts, the largest first"
          content:
            application/json:
              schema:
                type: object
                required: [success, used_bytes, under_pressure, accounts, largest]
                properties:
                  success: {$ref: "#/components/schemas/Success"}
                  used_bytes: {type: integer, format: int64, description: 0 until this node has measured the accounts}
                  max_bytes: {type: integer, format: int64, description: omitted without maxmemory}
                  quota_bytes: {type: integer, format: int64, description: the current quota of a queue or topic on the master where it is smallest}
                  under_pressure: {type: boolean, description: whether quotas have shrunk on any master}
                  advice: {type: string, description: "under pressure, the main cause and what to do"}
                  warning: {type: string, description: why the accounts are incomplete}
                  accounts:
                    type: array
                    items:
                      type: object
                      properties:
                        kind: {type: string, description: "queue, topic, cache, fences, schedules, transactions, locks, metadata, foreign, overhead or unexplained"}
                        label: {type: string}
                        bytes: {type: integer, format: int64}
                  largest:
                    type: array
                    description: up to 20 queues and topics that the caller may see
                    items:
                      type: object
                      properties:
                        kind: {type: string, enum: [queue, topic]}
                        name: {type: string}
                        bytes: {type: integer, format: int64}
              example: {success: true, used_bytes: 9000000, under_pressure: false,
                accounts: [{kind: queue, label: queues, bytes: 6000000}, {kind: overhead, label: Redis overhead, bytes: 3000000}],
                largest: [{kind: queue, name: orders, bytes: 6000000}]}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /status/pages:
    get:
      tags: [node]
      operationId: comparePages
      summary: Compare the pages of this node with the catalog now
      description: For the role reader. Waits for two seconds at most, and then responds with what the node knows.
      responses:
        "200":
          description: What the node has found
          content:
            application/json:
              schema:
                type: object
                required: [success, needed, lacking]
                properties:
                  success: {$ref: "#/components/schemas/Success"}
                  needed: {type: integer, description: the pages that the queues of the cluster need}
                  lacking: {type: integer, description: those of which this node has no intact copy}
                  compared_ms_ago: {type: integer, format: int64, description: "when the latest complete comparison began; omitted if there was none"}
              example: {success: true, needed: 12, lacking: 0, compared_ms_ago: 4}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /access/revocations:
    get:
      tags: [node]
      operationId: listRevocations
      summary: List the revoked tokens
      description: For the role operator. A revoked JWT is listed until it expires.
      responses:
        "200":
          description: All revoked tokens
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Revocations"}
              example: {success: true, revoked: [9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08], enforced: true, pending_nodes: []}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
    post:
      tags: [node]
      operationId: revokeToken
      summary: Revoke a token on all nodes
      description: >-
        For the role operator. Give exactly one of the fields. The revocation is permanent, and overrides the token files.
        Other nodes apply it within about a second; poll the list until `pending_nodes` is empty.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                token: {type: string, description: a static token or a JWT}
                sha256: {type: string, pattern: "^[0-9a-fA-F]{64}$", description: the digest of a static token}
                principal: {type: string, description: revokes the static tokens that this principal has now}
            examples:
              digest: {value: {sha256: 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08}}
      responses:
        "200":
          description: The tokens that this call has revoked
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Revocations"}
              example: {success: true, revoked: [9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08], enforced: true, pending_nodes: []}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /access:
    get:
      tags: [node]
      operationId: access
      summary: Show what a principal may do, and why
      description: >-
        For the role reader. A limited principal may call it too. Each node responds based on its own token file.
      parameters:
        - {name: principal, in: query, description: "a principal other than the caller; for the role operator", schema: {type: string, maxLength: 128}}
        - {name: groups, in: query, description: "the groups of that principal's JWT, separated by commas", schema: {type: string}}
        - {name: name, in: query, description: a name for which to list the permissions, schema: {$ref: "#/components/schemas/Name"}}
        - {name: kind, in: query, description: the kind of that name, schema: {type: string, enum: [queue, topic, schedule, lock, cache key], default: queue}}
      responses:
        "200":
          description: The role of the principal, and its permission rules
          content:
            application/json:
              schema:
                type: object
                required: [success, role, rules]
                properties:
                  success: {$ref: "#/components/schemas/Success"}
                  principal: {type: string, description: omitted for a caller without a token}
                  role: {type: string, enum: [none, limited, reader, client, operator]}
                  rules: {$ref: "#/components/schemas/Rules"}
                  refusal: {type: string, description: why all calls of the principal are refused}
                  outdated: {type: boolean, description: "the token file has an error, so an earlier one is in use"}
                  rights:
                    type: array
                    description: only with a name
                    items:
                      type: object
                      required: [right, allowed, rules]
                      properties:
                        right: {type: string, enum: [look, send, consume, use, manage]}
                        allowed: {type: boolean}
                        rules: {$ref: "#/components/schemas/Rules"}
              example: {success: true, principal: billing, role: limited, rules: [{rule: billing may send to queue mails, source: "/etc/selaras/tokens, line 4"}]}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /role:
    get:
      tags: [node]
      operationId: role
      summary: Show whether this node is the leader or has the Redis master
      description: >-
        For the role reader. Clients save a network hop by sending lock calls to the leader, and messages to the node
        beside the Redis master.
      responses:
        "200":
          description: The role of the node
          content:
            application/json:
              schema:
                type: object
                required: [success, role]
                properties:
                  success: {$ref: "#/components/schemas/Success"}
                  role: {type: string, enum: [leader, follower, candidate]}
                  master_epoch:
                    type: integer
                    description: >-
                      Present only while this node's own Redis is the master. If two nodes report one, the higher is
                      current.
                  cpu_percent:
                    type: integer
                    description: The recent CPU usage of the node's machine or container, from 0 to 100, if it is known.
              example: {success: true, role: leader, master_epoch: 3, cpu_percent: 12}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /status:
    get:
      tags: [node]
      operationId: status
      summary: Show the cluster as this node sees it
      description: For the role reader. Also works while other parts are down.
      responses:
        "200":
          description: The status of the node, and of the others as it sees them
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Status"}
              example: {success: true, node_id: node-3, role: leader, term: 4, leader: node-3, commit_index: 41, applied_index: 41,
                peers: [{node_id: node-1, http: "127.0.0.1:8001", match_index: 41, lag: 0, last_contact_ms: 64},
                {node_id: node-2, http: "127.0.0.1:8002", match_index: 41, lag: 0, last_contact_ms: 114}],
                redis: {reachable: true, form: standalone, servers: ["127.0.0.1:6379"], warnings: []}, queue: {partitions_owned: [orders/0]},
                cache: {capacity: 100, size: 2, hits: 5, misses: 3, hit_rate: 0.625, evictions: 0, invalidations_sent: 0,
                invalidations_received: 3, not_kept: 0, repairs: 0, repair_drops: 0, states: {E: 0, I: 1, M: 1, S: 1},
                transitions: {I: {M: 1, S: 2}, S: {I: 1}}, strict_waiting: 0, connected: true, proof_age_ms: 356}, uptime_ms: 156286,
                version: 0.1.0}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /status/events:
    get:
      tags: [node]
      operationId: followStatus
      summary: Stream the status of this node and its view of the others
      description: >-
        For the role reader.
        Server-Sent Events, one each second; a slow reader misses some. This is the data of the console. Totals count
        from the start of the node, and at_ms is the time for the difference between two of them.
      responses:
        "200":
          description: The stream, which does not end
          content:
            text/event-stream:
              schema: {type: string}
              example: "event: status\ndata: {\"at_ms\":84000,\"status\":{\"node_id\":\"node-1\"},\"nodes\":[{\"node_id\":\"node-1\",\"url\":\"http://127.0.0.1:8001\",\"state\":\"ready\",\"failing\":[],\"role\":\"leader\",\"term\":3,\"leader\":\"node-1\",\"commit_index\":12,\"applied_index\":12,\"lag\":0,\"silent_for_ms\":0},{\"node_id\":\"node-2\",\"url\":\"http://127.0.0.1:8002\",\"state\":\"silent\",\"failing\":[],\"silent_for_ms\":4000}],\"locks\":{\"held\":1,\"waiting\":0}}\n\n"
        "429": {$ref: "#/components/responses/TooMany"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
    head:
      tags: [node]
      operationId: headOfStatusEvents
      summary: Check that the stream exists
      description: For the role reader.
      responses:
        "200": {description: It exists}
        "401": {description: Unauthorized}
        "403": {description: Forbidden}
        default: {description: A problem}
  /health:
    get:
      tags: [node]
      operationId: health
      summary: Run all health checks
      description: For anybody.
      security: [{}]
      responses:
        "200":
          description: All checks are up
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Health"}
              example: {status: UP, checks: [{name: raft-server, status: UP},
                {name: raft, status: UP, data: {commit_index: "28", leader: node-3, role: follower, applied_index: "28", term: "4"}},
                {name: redis, status: UP, data: {form: standalone}}]}
        "503": {$ref: "#/components/responses/Down"}
  /health/live:
    get:
      tags: [node]
      operationId: live
      summary: Check whether the node is alive
      description: For anybody. If the check is down, the node needs a restart.
      security: [{}]
      responses:
        "200":
          description: All checks are up
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Health"}
              example: {status: UP, checks: [{name: raft-server, status: UP}]}
        "503": {$ref: "#/components/responses/Down"}
  /health/ready:
    get:
      tags: [node]
      operationId: ready
      summary: Check whether the node can serve all calls
      description: For anybody.
      security: [{}]
      responses:
        "200":
          description: All checks are up
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Health"}
              example: {status: UP, checks: [{name: raft, status: UP,
                data: {commit_index: "28", leader: node-3, role: follower, applied_index: "28", term: "4"}},
                {name: redis, status: UP, data: {form: standalone}}, {name: pages, status: UP}]}
        "503": {$ref: "#/components/responses/Down"}
  /health/locks:
    get:
      tags: [node]
      operationId: locksReady
      summary: Check whether the node can serve lock calls
      description: For anybody. Unlike `/health/ready`, this check stays up while Redis is unavailable.
      security: [{}]
      parameters:
        - name: with
          in: query
          description: >-
            The check is then also down while the Redis beside this node is being filled or has no vote, unless there
            has been no master for 30 seconds
          schema: {type: string, enum: [own-redis]}
      responses:
        "200":
          description: The node can serve lock calls
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Health"}
              example: {status: UP, checks: [{name: raft, status: UP,
                data: {commit_index: "28", leader: node-3, role: follower, applied_index: "28", term: "4"}}]}
        "503": {$ref: "#/components/responses/Down"}
  /metrics:
    get:
      tags: [node]
      operationId: metrics
      summary: Show the metrics of this node and its server for Prometheus
      description: For the role reader.
      responses:
        "200":
          description: Current values, and totals since this node started
          content:
            text/plain:
              schema: {type: string}
              example: "# TYPE selaras_raft_is_leader gauge\nselaras_raft_is_leader 0.0\n"
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}

  /cluster/backup:
    get:
      tags: [cluster]
      operationId: backup
      summary: Back up the locks and sessions, or the whole cluster
      description: >-
        For the role operator. The file contains everything that was acknowledged before the call. Its first line has
        the format, and it has a SHA-256. A backup that fails partway ends with the reason, so check the file with
        selaras backup verify. A cluster restores it with raft.restore.file.
      parameters:
        - {name: scope, in: query, description: "all: also definitions, schedules, fences and messages", schema: {type: string, enum: [locks, all], default: locks}}
      responses:
        "200":
          description: The file
          content: {application/octet-stream: {schema: {type: string, format: binary}}}
        "409":
          description: "snapshot refused: Redis does not allow SYNC to this node"
          content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /definitions:
    get:
      tags: [cluster]
      operationId: exportDefinitions
      summary: Export all definitions as YAML
      description: >-
        For the role operator. The document contains queues, webhooks, topics, subscriptions and schedules, without
        secrets and without fields that have their default value.
      responses:
        "200":
          description: The definitions
          content:
            application/json:
              schema:
                type: object
                required: [success, yaml]
                properties:
                  success: {$ref: "#/components/schemas/Success"}
                  yaml: {type: string}
              example: {success: true, yaml: "queues:\n  invoices:\n    max_deliveries: 3\n"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
    post:
      tags: [cluster]
      operationId: applyDefinitions
      summary: Apply the definitions in a YAML document
      description: >-
        For the role operator. The whole document is validated first, and an error gets a 400 with its line. The call
        deletes nothing, and may be repeated.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [yaml]
              properties:
                yaml: {type: string, description: "durations, sizes and rates may have units, such as 5m, 2gb and 100/s"}
                dry_run: {type: boolean, default: false, description: only says what would change}
            examples:
              check: {value: {yaml: "queues:\n  invoices:\n    max_deliveries: 3\n", dry_run: true}}
      responses:
        "200":
          description: What has changed, or would change
          content:
            application/json:
              schema:
                type: object
                required: [success, changes, unlisted]
                properties:
                  success: {$ref: "#/components/schemas/Success"}
                  changes:
                    type: array
                    items:
                      type: object
                      required: [action, subject, members]
                      properties:
                        action: {type: string, enum: [create, change]}
                        subject: {type: string}
                        members: {type: array, items: {type: object, required: [member], properties: {member: {type: string}, from: {}, to: {}}}}
                        secret: {type: string, description: the secret of a webhook created by this call}
                  warnings:
                    type: array
                    description: "likely mistakes in the document, each with its line; omitted if there is none"
                    items: {type: string}
                  unlisted:
                    type: array
                    description: >-
                      what exists in the cluster but not in the document, in an order in which it can be deleted
                    items:
                      type: object
                      required: [subject, path]
                      properties:
                        subject: {type: string}
                        path: {type: string, description: for a DELETE}
                        messages: {type: integer, format: int64, description: "a queue's messages, including dead letters"}
              example: {success: true, changes: [{action: change, subject: queue invoices, members: [{member: max_deliveries, from: 5, to: 3}]}], unlisted: []}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /cluster/members:
    get:
      tags: [cluster]
      operationId: members
      summary: List the voting members of the cluster, as known to this node
      description: >-
        For the role operator. The field changing is true from the start of an addition or removal to its end. The node
        asks the leader for that, for one second at most.
      responses:
        "200": {$ref: "#/components/responses/Members"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /cluster/leader:
    post:
      tags: [cluster]
      operationId: transferLeadership
      summary: Make another node the leader
      description: >-
        For the role operator.
        Only the leader accepts this call. It responds when its attempt has ended; repeat the call if it still leads.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              properties:
                node_id: {type: string, description: "the new leader; by default, the most up-to-date follower"}
            examples:
              named: {value: {node_id: node-1}}
      responses:
        "200":
          description: The attempt has ended
          content:
            application/json:
              schema:
                type: object
                required: [success, node_id]
                properties:
                  success: {$ref: "#/components/schemas/Success"}
                  node_id: {type: string, description: the node that responds}
                  leader: {type: string, description: missing until this node has heard from the new leader}
              example: {success: true, node_id: node-2, leader: node-1}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /cluster/redis/unportable:
    get:
      tags: [cluster]
      operationId: findUnportableMessages
      summary: Find the messages of topics that a newer Redis cannot read
      description: >-
        For the role reader. Only releases before 0.6 have stored such messages. One call searches a part of the
        topics, so repeat it with after until the response has no next.
      parameters:
        - {name: after, in: query, description: the field next of the previous response, schema: {type: string}}
      responses:
        "200":
          description: What this part of the search has found
          content:
            application/json:
              schema:
                type: object
                required: [success, topics]
                properties:
                  success: {$ref: "#/components/schemas/Success"}
                  topics:
                    type: array
                    items:
                      type: object
                      required: [topic, count]
                      properties:
                        topic: {type: string}
                        count: {type: integer, format: int64}
                  next: {type: string, description: omitted if the search is complete}
              example: {success: true, topics: [{topic: orders, count: 1}]}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /cluster/damage/dismiss:
    post:
      tags: [cluster]
      operationId: dismissDamage
      summary: Dismiss a damage report of this node
      description: For the role operator. Ends the alarm, even across restarts. The evidence stays on the disk.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [id]
              properties:
                id: {type: string, description: from damage.reports in this node's /status}
            examples:
              seen: {value: {id: 5f0c2a9b}}
      responses:
        "200":
          description: This node no longer has such a report
          content:
            application/json:
              schema:
                type: object
                required: [success, dismissed]
                properties:
                  success: {$ref: "#/components/schemas/Success"}
                  dismissed: {type: boolean, description: false if this node had no open report with that ID}
              example: {success: true, dismissed: true}
        "409":
          description: "not dismissed: the node cannot write to the evidence folder"
          content:
            application/problem+json:
              schema: {$ref: "#/components/schemas/Problem"}
              example: {success: false, type: "urn:selaras:problem:not-dismissed", title: not dismissed, status: 409,
                detail: "the dismissal cannot be saved: the disk does not respond"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /cluster/redis/recover:
    post:
      tags: [cluster]
      operationId: recoverRedis
      summary: Recover using the remaining Redis servers
      description: >-
        For the role operator.
        This can lose acknowledged changes, so first read redis.failover.possible_loss in /status. The call responds
        when the decision is in the log. Queues work again when redis.failover.state is serving.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [epoch]
              properties:
                epoch: {type: integer, format: int64, minimum: 0, description: redis.failover.epoch of the status that you have read}
            examples:
              seen: {value: {epoch: 7}}
      responses:
        "200":
          description: The decision is in the log
          content:
            application/json:
              schema:
                type: object
                required: [success, possible_loss]
                properties:
                  success: {$ref: "#/components/schemas/Success"}
                  possible_loss: {type: string, description: "what may have been lost, in human-readable form"}
              example: {success: true, possible_loss: Changes after the position 7.1042 may be lost.}
        "409":
          description: >-
            Nothing was changed. nothing to recover: no server is awaited, none is left to continue with, the epoch has
            changed, or the nodes do not choose the master of this Redis
          content:
            application/problem+json:
              schema: {$ref: "#/components/schemas/Problem"}
              example: {success: false, type: "urn:selaras:problem:nothing-to-recover", title: nothing to recover, status: 409,
                detail: "the epoch is 8; read the status again"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
  /cluster/members/{node_id}:
    put:
      tags: [cluster]
      operationId: addMember
      summary: Add a member to the cluster
      description: >-
        For the role operator. The node must be running, started with cluster.join=true and an empty raft.dir. It
        receives the state of the others before it becomes a member; if it receives nothing for raft.staging.timeout_ms,
        the call returns 409. The call can be repeated; after a 503 the repetition returns the result. The address of a
        member cannot be changed: remove the member, and add it under another name.
      parameters:
        - {name: node_id, in: path, required: true, schema: {type: string, maxLength: 64}, example: node-1}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [host, http_port, raft_port]
              properties:
                host: {type: string, description: "the host name, IPv4 address, or IPv6 address in brackets, for the other nodes and for clients"}
                http_port: {type: integer, minimum: 1, maximum: 65535}
                raft_port: {type: integer, minimum: 1, maximum: 65535}
            examples:
              again: {value: {host: 127.0.0.1, http_port: 8001, raft_port: 9001}}
      responses:
        "200": {$ref: "#/components/responses/Members"}
        "409": {$ref: "#/components/responses/MembersStay"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      tags: [cluster]
      operationId: removeMember
      summary: Remove a member from the cluster
      description: >-
        For the role operator. The node may be running or lost. A leader hands over leadership first. If the node still
        runs, stop it afterwards; its live check fails. Removing a node that is not a member is not an error. If the
        node is being added, this cancels the addition, whose call returns 409. It also returns 409 while some pages are
        not on a majority of the other members.
      parameters:
        - {name: node_id, in: path, required: true, schema: {type: string, maxLength: 64}, example: node-4}
        - {name: force, in: query, description: removes the node even if pages lose copies that they need, schema: {type: boolean, default: false}}
      responses:
        "200": {$ref: "#/components/responses/Members"}
        "409": {$ref: "#/components/responses/MembersStay"}
        "401": {$ref: "#/components/responses/Unauthorized"}
        "403": {$ref: "#/components/responses/Forbidden"}
        default: {$ref: "#/components/responses/Problem"}

components:
  securitySchemes:
    bearer: {type: http, scheme: bearer, description: "a static token, or a JWT (MicroProfile JWT)"}
  parameters:
    schedule: {name: schedule, in: path, required: true, schema: {$ref: "#/components/schemas/Name"}, example: nightly}
    consume_wait_ms: {name: wait_ms, in: query, description: milliseconds to wait for a message, schema: {type: integer, minimum: 0, maximum: 3600000, default: 0}, example: 100}
    consume_visibility_ms: {name: visibility_ms, in: query, description: the lease duration in milliseconds, schema: {type: integer, minimum: 1, maximum: 43200000, default: 30000}}
    consume_max: {name: max, in: query, description: maximum number of messages, schema: {type: integer, minimum: 1, maximum: 100, default: 1}}
    consume_ack: {name: ack, in: query, description: "auto: messages are acknowledged when they are sent, so each is delivered at most once", schema: {type: string, enum: [manual, auto], default: manual}}
    consume_per_key: {name: per_key, in: query, description: "in a queue ordered by key, the maximum number of messages with one key that the call leases; they come in order", schema: {type: integer, minimum: 1, maximum: 100, default: 1}}
    consume_back_after: {name: back_after, in: query, description: "a returned message that was delivered this many times goes behind the other ready messages; by default it keeps its place", schema: {type: integer, minimum: 1}}
    consume_poll_id: {name: poll_id, in: query, description: "a new random id, such as a UUID, by which a nack returns the messages of this call if its response is lost", schema: {$ref: "#/components/schemas/Name"}}
    consume_consumer: {name: consumer, in: query, description: "the name of the client, or client/consumer. No message then overtakes those of a dead client, and the call can get a response with standby", schema: {$ref: "#/components/schemas/Name"}}
    consume_takeover: {name: takeover, in: query, description: "with consumer: a successor may have its messages after five seconds without a heartbeat, before their leases end", schema: {type: boolean, default: false}}
    consume_follow_groups: {name: follow_groups, in: query, description: "with consumer: it handles messages one after the other, and so may hold several of one JMSXGroupID", schema: {type: boolean, default: false}}
    coordinator:
      name: coordinator
      in: query
      description: >-
        xa: the caller is an XA coordinator. If another caller ends a transaction that it has prepared, the outcome is
        listed as heuristic until it is forgotten, and the coordinator's calls get a 409 with the field heuristic.
        local: the caller commits at once, and the nodes roll back what stays prepared for two minutes.
      schema: {type: string, enum: [none, xa, local], default: none}
    resource_id: {name: resource_id, in: path, required: true, description: slashes allowed, schema: {$ref: "#/components/schemas/Name"}, example: file1}
    session_id: {name: session_id, in: path, required: true, schema: {$ref: "#/components/schemas/Name"}, example: 153ec5b7b11867cc694025a78e9a0f41}
    queue: {name: queue, in: path, required: true, schema: {$ref: "#/components/schemas/Name"}, example: orders}
    jobs_queue: {name: queue, in: query, description: "by default, all queues that the caller may look at", schema: {type: string}}
    jobs_state: {name: state, in: query, description: "a comma-separated list of states", schema: {type: string}}
    jobs_since: {name: since, in: query, description: "the earliest ended_at, or created_at of an unfinished job", schema: {type: integer, format: int64, minimum: 0}}
    jobs_until: {name: until, in: query, description: "the latest such time", schema: {type: integer, format: int64, minimum: 0}}
    jobs_id_prefix: {name: id_prefix, in: query, description: "the start of the job id", schema: {type: string}}
    jobs_error: {name: error, in: query, description: "text in the error, ignoring case", schema: {type: string}}
    jobs_error_group: {name: error_group, in: query, description: "the key of a group of errors", schema: {type: string}}
    partial: {name: partial, in: query, description: "leaves out what is unavailable in a Redis Cluster, instead of returning 503", schema: {type: boolean, default: false}}
    jobs_after: {name: after, in: query, description: "next of the previous response", schema: {type: string}}
    job_queue: {name: queue, in: path, required: true, schema: {$ref: "#/components/schemas/Name"}, example: reports}
    job_id: {name: job_id, in: path, required: true, description: a slash must be encoded, schema: {$ref: "#/components/schemas/Name"}, example: july}
    join_id: {name: join_id, in: path, required: true, description: a slash must be encoded, schema: {$ref: "#/components/schemas/Name"}, example: all-pages}
    topic: {name: topic, in: path, required: true, schema: {$ref: "#/components/schemas/Name"}, example: orders}
    max: {name: max, in: query, description: maximum number of messages, schema: {type: integer, minimum: 1, maximum: 100}, example: 10}
    after_message: {name: after, in: query, description: the message_id of the last message of the previous page, schema: {type: string}}
    request_id: {name: request_id, in: query, description: "identifies the request, so that a retry has no second effect", schema: {$ref: "#/components/schemas/Name"}}
    principal: {name: principal, in: query, description: "the owner of the transaction, if it is not the caller; for the role operator", schema: {type: string, maxLength: 128}}
    consistency: {name: consistency, in: query, description: "linearizable: the current state; local: the state at this node, which may be slightly older", schema: {type: string, enum: [linearizable, local], default: linearizable}}
    last_event_id: {name: Last-Event-ID, in: header, description: continue after this event, schema: {type: string}}
    after_event: {name: after, in: query, description: the same for clients that cannot send the header, schema: {type: string}}

  responses:
    Members:
      description: The new members
      content:
        application/json:
          schema: {$ref: "#/components/schemas/Members"}
          example: {success: true, members: [{node_id: node-1, host: 127.0.0.1, http_port: 8001, raft_port: 9001}, {node_id: node-2, host: 127.0.0.1, http_port: 8002, raft_port: 9002}, {node_id: node-3, host: 127.0.0.1, http_port: 8003, raft_port: 9003}], changing: false}
    MembersStay:
      description: >-
        Nothing was changed. no majority left: too few of the remaining members respond; or node silent, another
        address, change under way, pages not copied
      content:
        application/problem+json:
          schema: {$ref: "#/components/schemas/Problem"}
          example: {success: false, type: "urn:selaras:problem:no-majority-left", title: no majority left, status: 409, detail: "of 2 members after that only 1 would answer"}
    Granted:
      description: Granted
      content:
        application/json:
          schema: {$ref: "#/components/schemas/Granted"}
          example: {success: true, lock_id: f0db787361ea514cc1481ff11fc5a1fc, lock_type: exclusive, resource_id: file1, holder_id: client1,
            fencing_token: 17, expires_in_ms: 30000}
    Locked:
      description: >-
        locked by another holder (with the holders), deadlock (with the cycle), permits differ, session of
        another holder, request id reused, or request superseded
      content:
        application/problem+json:
          schema: {$ref: "#/components/schemas/Problem"}
          example: {success: false, type: "urn:selaras:problem:locked-by-another-holder", title: locked by another holder, status: 409, detail: "file1: held or waited for by others", resource_id: file1, holders: [{resource_id: file1, holder_id: client1, lock_type: exclusive, fencing_token: 17, expires_in_ms: 29372}]}
    NotHeld:
      description: "not held: the lock does not exist or has ended; or lives with its session"
      content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
    NoSession:
      description: "no such session: it does not exist or has ended"
      content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
    OpenSession:
      description: The session is open
      content:
        application/json:
          schema: {$ref: "#/components/schemas/OpenSession"}
          example: {success: true, session_id: 153ec5b7b11867cc694025a78e9a0f41, holder_id: client2, expires_in_ms: 20000}
    Defined:
      description: The definition of the queue
      content:
        application/json:
          schema: {$ref: "#/components/schemas/Defined"}
          example: {success: true, queue: invoices, partitions: 1, ordering: fifo, max_deliveries: 3, visibility_ms: 60000,
            depth_max: 2000000, in_flight_max: 100000, message_max_bytes: 1048576, dedup_window_ms: 300000}
    Down:
      description: A check is down
      content:
        application/json:
          schema: {$ref: "#/components/schemas/Health"}
          example: {status: DOWN,
            checks: [{name: raft, status: UP, data: {commit_index: "28", leader: node-3, role: follower, applied_index: "28", term: "4"}},
            {name: redis, status: DOWN, data: {form: standalone}}]}
    Settled:
      description: Done
      content:
        application/json:
          schema: {$ref: "#/components/schemas/Settled"}
          example: {success: true, queue: orders, receipt: 0-1-57c68840ccfd287a.1.b57145abf94d11a4}
    NotLatest:
      description: "receipt not the latest: the message was redelivered or settled, or is not in this queue"
      content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
    StaleToken:
      description: "stale fencing token: a newer holder of the lock has shown its token"
      content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
    Transaction:
      description: Done
      content:
        application/json:
          schema: {$ref: "#/components/schemas/Transaction"}
          example: {success: true, transaction_id: transfer-7}
    TransactionEnded:
      description: "transaction ended: it was committed or rolled back before, or its commit has begun"
      content:
        application/problem+json:
          schema: {$ref: "#/components/schemas/Problem"}
          example: {success: false, type: "urn:selaras:problem:transaction-ended", title: transaction ended, status: 409, detail: the transaction was rolled back}
    NotFound:
      description: it does not exist
      content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
    TooLarge:
      description: a value or the body exceeds its limit
      content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
    TooMany:
      description: "a limit of the cluster or the node is reached; Retry-After says when to retry"
      content: {application/problem+json: {schema: {$ref: "#/components/schemas/Problem"}}}
    Events:
      description: The stream, which does not end
      content:
        text/event-stream:
          schema: {type: string}
          example: "id: 1318-1\nevent: granted\ndata: {\"index\":1318,\"event\":\"granted\",\"resource_id\":\"file1\",\"lock_type\":\"exclusive\",\"holder_id\":\"client1\",\"fencing_token\":17,\"expires_in_ms\":30000}\n\n"
    Unauthorized:
      description: the token is missing or not valid
      headers: {WWW-Authenticate: {schema: {type: string}}}
      content:
        application/problem+json:
          schema: {$ref: "#/components/schemas/Problem"}
          example: {success: false, type: "urn:selaras:problem:unauthorized", title: unauthorized, status: 401, detail: this needs a bearer token}
    Forbidden:
      description: >-
        forbidden: the caller lacks the role or the permission for a name, or is on another machine in the open mode;
        not yours: the lock, session or receipt belongs to another principal
      content:
        application/problem+json:
          schema: {$ref: "#/components/schemas/Problem"}
          example: {success: false, type: "urn:selaras:problem:forbidden", title: forbidden, status: 403, detail: this needs the role operator, role: operator}
    Problem:
      description: >-
        400: member names the invalid field; 429: a limit is reached; 503: no quorum or no Redis. If
        may_have_been_applied is true and the call had no request_id, read the state before a retry.
      content:
        application/problem+json:
          schema: {$ref: "#/components/schemas/Problem"}
          examples:
            badRequest: {value: {success: false, type: "urn:selaras:problem:bad-request", title: bad request, status: 400, detail: "resource_id: must be a string", member: resource_id}}
            noQuorum: {value: {success: false, type: "urn:selaras:problem:no-quorum", title: no quorum, status: 503, detail: no leader with a majority accepted the command in time, may_have_been_applied: false}}

  schemas:
    Payload: {description: "Any JSON, including null"}
    Name: {type: string, minLength: 1, maxLength: 256}
    Rules:
      type: array
      items:
        type: object
        required: [rule, source]
        properties:
          rule: {type: string, description: a permission rule}
          source: {type: string, description: where the rule is defined}
    Principal: {type: string, description: "the principal of the holder, unless the mode is open"}
    Ttl: {type: integer, minimum: 1, maximum: 86400000, default: 30000, description: the lease duration in milliseconds}
    LockType: {type: string, enum: [exclusive, shared], default: exclusive}
    Success: {type: boolean, enum: [true]}
    Members:
      type: object
      required: [success, members, changing]
      properties:
        success: {$ref: "#/components/schemas/Success"}
        members:
          type: array
          items:
            type: object
            required: [node_id, host, http_port, raft_port]
            properties:
              node_id: {type: string}
              host: {type: string}
              http_port: {type: integer}
              raft_port: {type: integer}
        changing: {type: boolean, description: whether a membership change is in progress}
        release: {type: string, description: "only in the list: the latest release that all members are known to have reached"}
        time: {type: integer, format: int64, description: "only in the list: the clock of this node, in ms since 1970"}
    Fence:
      type: object
      description: refuses the call if a newer fencing token of the resource was used before
      required: [resource_id, fencing_token]
      properties:
        resource_id: {$ref: "#/components/schemas/Name"}
        fencing_token: {type: integer, format: int64, minimum: 1}
    Resource:
      type: object
      required: [resource_id]
      properties:
        resource_id: {$ref: "#/components/schemas/Name"}
        lock_type: {$ref: "#/components/schemas/LockType"}
    Terms:
      type: object
      description: needs a holder_id or a session_id
      properties:
        holder_id: {$ref: "#/components/schemas/Name"}
        session_id: {$ref: "#/components/schemas/Name"}
        ttl_ms: {$ref: "#/components/schemas/Ttl"}
        wait_ms: {type: integer, minimum: 0, maximum: 3600000, default: 0, description: milliseconds to wait for the lock}
        delay_ms: {type: integer, minimum: 0, maximum: 60000, default: 0, description: "milliseconds for which nobody else gets the resource after the lock has expired"}
        reentrant: {type: boolean, default: false, description: counts the calls of the holder; the lock has to be released as often}
        request_id: {$ref: "#/components/schemas/Name"}
    LockRequest:
      allOf: [{$ref: "#/components/schemas/Resource"}, {$ref: "#/components/schemas/Terms"}]
    Granted:
      type: object
      required: [success, lock_id, lock_type, resource_id, holder_id, fencing_token, expires_in_ms]
      properties:
        success: {$ref: "#/components/schemas/Success"}
        lock_id: {type: string}
        lock_type: {type: string, enum: [exclusive, shared, semaphore]}
        resource_id: {type: string}
        holder_id: {type: string}
        fencing_token: {type: integer, format: int64, description: greater than that of any lock granted before}
        expires_in_ms: {type: integer, format: int64}
        count: {type: integer, description: permits taken}
        permits: {type: integer, description: total permits}
        holds: {type: integer, description: how often a reentrant lock has to be released}
        already_held: {$ref: "#/components/schemas/AlreadyHeld"}
    GrantedAll:
      type: object
      required: [success, lock_id, resources, holder_id, fencing_token, expires_in_ms]
      properties:
        success: {$ref: "#/components/schemas/Success"}
        lock_id: {type: string}
        resources: {type: array, items: {$ref: "#/components/schemas/Resource"}}
        holder_id: {type: string}
        fencing_token: {type: integer, format: int64}
        expires_in_ms: {type: integer, format: int64}
        holds: {type: integer}
        already_held: {$ref: "#/components/schemas/AlreadyHeld"}
    AlreadyHeld: {type: boolean, enum: [true], description: "present if this holder had the lock before the call, perhaps taken by another process with the same holder_id"}
    Renewed:
      type: object
      required: [success, lock_id, fencing_token, expires_in_ms]
      properties:
        success: {$ref: "#/components/schemas/Success"}
        lock_id: {type: string}
        fencing_token: {type: integer, format: int64}
        expires_in_ms: {type: integer, format: int64}
    RenewedAll:
      type: object
      required: [success, results]
      properties:
        success: {type: boolean}
        results:
          type: array
          description: "the result of each lock, in the order of the request"
          items:
            type: object
            required: [success, lock_id]
            properties:
              success: {type: boolean}
              lock_id: {type: string}
              title: {type: string}
              status: {type: integer}
              detail: {type: string}
    Released:
      type: object
      required: [success, lock_id]
      properties:
        success: {$ref: "#/components/schemas/Success"}
        lock_id: {type: string}
        holds_left: {type: integer, description: how often a reentrant lock still has to be released}
    Holder:
      type: object
      required: [holder_id, lock_type, fencing_token, expires_in_ms]
      properties:
        holder_id: {type: string}
        principal: {$ref: "#/components/schemas/Principal"}
        lock_type: {type: string, enum: [exclusive, shared, semaphore]}
        count: {type: integer}
        fencing_token: {type: integer, format: int64}
        expires_in_ms: {type: integer, format: int64}
    Shown:
      type: object
      required: [resource_id, lock_type, holders, waiters, waiting]
      properties:
        success: {$ref: "#/components/schemas/Success"}
        resource_id: {type: string}
        lock_type: {type: string, enum: [free, exclusive, shared, semaphore]}
        permits: {type: integer}
        holders: {type: array, items: {$ref: "#/components/schemas/Holder"}}
        waiters:
          type: array
          description: the first ones, in their order
          items:
            type: object
            required: [holder_id, lock_type, wait_ends_in_ms]
            properties:
              holder_id: {type: string}
              principal: {$ref: "#/components/schemas/Principal"}
              lock_type: {type: string}
              count: {type: integer}
              wait_ends_in_ms: {type: integer, format: int64}
        waiting: {type: integer, description: the number of all waiters}
        delayed_for_ms: {type: integer, format: int64}
    Listed:
      type: object
      required: [success, locks]
      properties:
        success: {$ref: "#/components/schemas/Success"}
        locks: {type: array, items: {$ref: "#/components/schemas/Shown"}}
        next: {type: string, description: send it as after to get the next page}
    Checked:
      type: object
      required: [success, resource_id, token, current]
      properties:
        success: {$ref: "#/components/schemas/Success"}
        resource_id: {type: string}
        token: {type: integer, format: int64}
        current: {type: boolean}
        holder: {$ref: "#/components/schemas/Holder"}
    Forced:
      type: object
      required: [success, released]
      properties:
        success: {$ref: "#/components/schemas/Success"}
        released: {type: array, items: {$ref: "#/components/schemas/Holder"}}
    OpenSession:
      type: object
      required: [success, session_id, holder_id, expires_in_ms]
      properties:
        success: {$ref: "#/components/schemas/Success"}
        session_id: {type: string}
        holder_id: {type: string}
        expires_in_ms: {type: integer, format: int64}
    ShownSession:
      type: object
      required: [success, session_id, holder_id, expires_in_ms, locks, held]
      properties:
        success: {$ref: "#/components/schemas/Success"}
        session_id: {type: string}
        holder_id: {type: string}
        principal: {$ref: "#/components/schemas/Principal"}
        expires_in_ms: {type: integer, format: int64}
        locks:
          type: array
          items:
            type: object
            properties:
              lock_id: {type: string}
              resources: {type: array, items: {$ref: "#/components/schemas/Resource"}}
              fencing_token: {type: integer, format: int64}
        held: {type: integer, description: "the number of locks; the first thousand are shown"}
    ClosedSession:
      type: object
      required: [success, session_id, released]
      properties:
        success: {$ref: "#/components/schemas/Success"}
        session_id: {type: string}
        released: {type: integer, description: locks released}
    MessageFields:
      type: object
      properties:
        message: {$ref: "#/components/schemas/Payload"}
        key: {type: string, maxLength: 256, description: in a queue ordered by key, messages of one key are delivered in order}
        name:
          oneOf:
            - {type: string, maxLength: 256, description: "it replaces the message with this name unless that is leased, and can be cancelled by it; not with dedup_id"}
            - {$ref: "#/components/schemas/UniqueName"}
        delay_ms: {type: integer, format: int64, minimum: 0, maximum: 31622400000, default: 0, description: milliseconds until it can be delivered}
        priority: {type: integer, minimum: 0, maximum: 9, default: 4, description: it is delivered before all ready messages of its partition with a lower priority}
        ttl_ms: {type: integer, format: int64, minimum: 0, maximum: 3153600000000, default: 0, description: "milliseconds after which it is no longer delivered, and is removed; 0 for never"}
        traceparent: {$ref: "#/components/schemas/Traceparent"}
        tracestate: {$ref: "#/components/schemas/Tracestate"}
        properties: {$ref: "#/components/schemas/Properties"}
    Message:
      allOf:
        - {$ref: "#/components/schemas/MessageFields"}
        - type: object
          properties:
            dedup_id: {type: string, maxLength: 256, description: "a second message with the same id and key within dedup_window_ms is not stored"}
    QueueMessage:
      allOf:
        - {$ref: "#/components/schemas/Message"}
        - {type: object, properties: {job_id: {$ref: "#/components/schemas/JobId"}}}
    UniqueName:
      type: object
      description: >-
        Makes a job unique. If an open job has this name, nothing is queued, and the response has duplicate and that
        job's IDs. Requires job_id. Not for the parts or the message of a join.
      required: [unique]
      x-rejects-unknown-fields: true # Payara drops the whole document if additionalProperties is a boolean
      properties:
        unique: {type: string, minLength: 1, maxLength: 256, description: the name}
        until: {type: string, enum: [finished, started], default: finished, description: "with started, it only joins a job that has not been delivered"}
        record: {type: boolean, default: false, description: "if it joins a job, its own job_id gets a cancelled record with duplicate_of"}
    DuplicateOf: {type: string, description: "with the reason duplicate: the ID of the job that this unique one has joined"}
    JobId:
      type: string
      minLength: 1
      maxLength: 256
      description: >-
        Makes the message a job. A second one with this id is not stored while the first job's record exists. Not with
        dedup_id, and not for a topic or a temporary queue. The id chooses the partition, so in a queue with several,
        the id of a job with a key or a name has to begin with that in braces, as in {alice}17.
    JobState: {type: string, enum: [waiting, running, succeeded, failed, cancelled, expired], description: the last four never change}
    JobReason: {type: string, description: "why it has not succeeded, such as max_deliveries, requested or part_failed; target_full for a join whose message waits for space"}
    Moved: {type: boolean, default: false, description: "the message was only copied elsewhere, so its job is cancelled. A plain message is acknowledged as usual"}
    Job:
      type: object
      required: [queue, job_id, state, deliveries, created_at]
      properties:
        success: {$ref: "#/components/schemas/Success"}
        queue: {type: string}
        job_id: {type: string}
        state: {$ref: "#/components/schemas/JobState"}
        reason: {$ref: "#/components/schemas/JobReason"}
        duplicate_of: {$ref: "#/components/schemas/DuplicateOf"}
        cancel_requested: {type: boolean, description: "it was cancelled while running, or is a cancelled join whose message waits for space"}
        result: {$ref: "#/components/schemas/Payload"}
        error: {type: string, description: "the cause of the latest failed attempt, or why a join has failed"}
        progress: {description: "the progress of the latest delivery. For a join, an object with the numbers parts, open, succeeded, failed, cancelled and expired"}
        message_id: {type: string, description: "for a join, that of the message which it has sent"}
        deliveries: {type: integer}
        created_at: {type: integer, format: int64, description: milliseconds since 1970 by the Redis clock}
        started_at: {type: integer, format: int64, description: its first delivery}
        ended_at: {type: integer, format: int64}
        rerun_of: {type: string, description: the id of the job that this one reruns}
        rerun_as: {type: string, description: the id of this job's rerun}
        latest_run: {type: string, description: "the id of the newest run, if this job has been rerun"}
        first_run:
          type: object
          description: only for a rerun; the first earlier run that had a message
          properties:
            job_id: {type: string}
            message_id: {type: string}
            created_at: {type: integer}
            part_of: {type: array, items: {type: object, properties: {queue: {type: string}, job_id: {type: string}}}}
        part_of:
          type: array
          description: the joins that wait for it
          items: {type: object, properties: {queue: {type: string}, job_id: {type: string}}}
        join:
          type: object
          description: only for a join
          properties:
            sealed: {type: boolean}
            fail_fast: {type: boolean}
            deadline_at: {type: integer, format: int64}
            changed_at: {type: integer, format: int64, description: "when it was sealed, or a part was last added or has last ended"}
            job_id: {type: string, description: that of its message}
        waited_ms: {type: integer, format: int64, description: "in listings and details: the time until its first delivery"}
        ran_ms: {type: integer, format: int64, description: "in listings and details: the time from its last delivery to its end"}
        worker: {type: string, description: "in details: the consumer that is running it"}
        attempts: {type: array, description: "in details: the last five failed attempts, newest first", items: {$ref: "#/components/schemas/JobAttempt"}}
        input: {$ref: "#/components/schemas/InspectedMessage"}
        input_queue: {type: string, description: "in details: the queue that has the input, which may be a dead-letter queue"}
        input_missing: {type: string, enum: [gone, none, forbidden, unavailable], description: "in details: why there is no input. gone: the message was settled, deleted or has expired; none: the job is a join, or a final step that is not queued yet; forbidden: it is in a dead-letter queue that you may not read; unavailable: it cannot be read now"}
        still_ms: {type: integer, format: int64, description: "only in the list of joins: the time since changed_at"}
    JobAttempt:
      type: object
      required: [attempt, started_at, ended_at, error]
      properties:
        attempt: {type: integer, description: the number of the delivery}
        started_at: {type: integer, format: int64}
        ended_at: {type: integer, format: int64}
        worker: {type: string}
        error: {type: string}
        stack_trace: {type: string}
    ErrorGroup:
      type: object
      required: [queue, error_group, error, job_id, count, rerun_count, first_at, last_at]
      properties:
        queue: {type: string}
        error_group: {type: string, description: selects these jobs in a filter}
        error: {type: string, description: that of the newest job}
        job_id: {type: string, description: the newest job}
        count: {type: integer, format: int64}
        rerun_count: {type: integer, format: int64, description: how many of them have been rerun}
        first_at: {type: integer, format: int64}
        last_at: {type: integer, format: int64}
    Percentiles:
      type: object
      properties: {p50: {type: integer, format: int64}, p95: {type: integer, format: int64}, p99: {type: integer, format: int64}}
    JobChanged:
      type: object
      required: [success, queue, job_id, state]
      properties:
        success: {$ref: "#/components/schemas/Success"}
        queue: {type: string}
        job_id: {type: string}
        state: {$ref: "#/components/schemas/JobState"}
        reason: {$ref: "#/components/schemas/JobReason"}
        duplicate_of: {$ref: "#/components/schemas/DuplicateOf"}
        cancel_requested: {type: boolean}
    Properties:
      type: object
      maxProperties: 128
      description: >-
        The typed properties of a message, by name. A value is a string, true or false, a whole number (long), a
        fraction (double), or an object such as {"type":"int","value":3}. Its type is string, boolean, byte, short,
        int, long, float, double, number (a decimal of any precision, as a string) or binary (Base64), and it may have
        a label. Properties count towards the size of the message.
      additionalProperties: {description: "a bare value, or an object with type and value"}
      example: {country: ID, rush: true, amount: 12}
    Traceparent:
      type: string
      pattern: "^[0-9a-f]{2}-[0-9a-f]{32}-[0-9a-f]{16}-[0-9a-f]{2}$"
      description: "the W3C trace context that the message was produced with. A send drops an invalid one"
    Tracestate: {type: string, maxLength: 512, description: "only with traceparent. A send drops the entries that are invalid or do not fit"}
    Produced:
      type: object
      required: [success, queue]
      properties:
        success: {type: boolean, description: false when one of several was refused}
        queue: {type: string}
        message: {$ref: "#/components/schemas/Payload"}
        message_id: {type: string}
        job_id: {type: string, description: "repeats that of the request, or names the job that a unique one has joined; a 0.6 node leaves it out"}
        duplicate: {type: boolean}
        results: {$ref: "#/components/schemas/Results"}
    Published:
      type: object
      required: [success, topic]
      properties:
        success: {type: boolean, description: false when one of several was refused}
        topic: {type: string}
        message: {$ref: "#/components/schemas/Payload"}
        message_id: {type: string, description: its copies have ids of their own with the same last part}
        duplicate: {type: boolean}
        results: {$ref: "#/components/schemas/Results"}
    TopicChanged:
      type: object
      required: [success, topic]
      properties:
        success: {$ref: "#/components/schemas/Success"}
        topic: {type: string}
        depth_max_bytes: {type: integer, format: int64}
        depth_max: {type: integer}
        limit_warning: {type: string, description: says that a limit of the definition is more than Redis memory can hold}
        queue: {type: string}
        when_full: {type: string, enum: [drop_oldest]}
        filter: {type: string}
        created: {type: boolean, description: false if it existed before}
        removed: {type: boolean, description: false if the queue was not subscribed}
        copied: {type: boolean, description: false if copies are still on their way or the queue is full}
    Topic:
      type: object
      required: [topic, depth, depth_max, published, subscriptions]
      properties:
        success: {$ref: "#/components/schemas/Success"}
        topic: {type: string}
        depth: {type: integer, format: int64, description: messages that some subscription has not received yet}
        depth_max_bytes: {type: integer, format: int64}
        bytes: {type: integer, format: int64, description: "of the stored messages and dead letters, as the limits count them"}
        memory_bytes: {type: integer, format: int64, description: "all that it keeps in Redis, as last measured"}
        limit: {type: integer, format: int64, description: "the limit that is reached first, in messages or bytes"}
        limit_kind: {$ref: "#/components/schemas/LimitKind"}
        limit_setting: {type: string, description: the setting that raises this limit}
        full_percent: {type: number, description: "how much of this limit is used; at 100, messages are refused"}
        limit_warning: {type: string, description: says that a limit of the definition is more than Redis memory can hold}
        depth_max: {type: integer}
        published: {type: integer, format: int64, description: messages since the topic was created}
        discards: {type: array, description: "what it has discarded, by cause; omitted if nothing", items: {$ref: "#/components/schemas/Discard"}}
        subscriptions: {type: array, items: {$ref: "#/components/schemas/Subscribed"}}
        unsubscribed: {type: boolean, description: "present if the topic has no subscriptions, not even ones that the caller may not see; omitted in lists"}
        leaving: {type: array, description: queues that were unsubscribed and are too full for their last messages, items: {$ref: "#/components/schemas/Subscribed"}}
    Subscribed:
      type: object
      required: [queue, state, backlog, oldest_age_ms]
      properties:
        queue: {type: string}
        when_full: {type: string, enum: [drop_oldest]}
        filter: {type: string}
        state: {type: string, enum: [ok, full, failing, no queue]}
        backlog: {type: integer, format: int64, description: messages that wait in the topic for this queue}
        oldest_age_ms: {type: integer, format: int64, description: the time since the first of these was published}
    Temporary:
      type: object
      required: [success, name, ttl_ms]
      properties:
        success: {$ref: "#/components/schemas/Success"}
        name: {type: string}
        ttl_ms: {type: integer}
    TemporariesEnded:
      type: object
      required: [success, ended]
      properties:
        success: {$ref: "#/components/schemas/Success"}
        ended: {type: array, description: those of the names that no longer exist, items: {type: string}}
    NamedSubscriptionChanged:
      type: object
      required: [success, subscription]
      properties:
        success: {$ref: "#/components/schemas/Success"}
        subscription: {type: string}
        queue: {type: string, description: the queue to consume}
        consumer: {type: string, description: the name of the temporary resource that keeps the caller's place}
        ttl_ms: {type: integer}
        created: {type: boolean, description: true if the subscription is new or was replaced}
        removed: {type: boolean, description: false if there was no such subscription}
    NamedSubscriptions:
      type: object
      required: [success, subscriptions]
      properties:
        success: {$ref: "#/components/schemas/Success"}
        subscriptions:
          type: array
          items:
            type: object
            required: [subscription, topic, shared, queue, consumers]
            properties:
              subscription: {type: string}
              topic: {type: string}
              filter: {type: string}
              shared: {type: boolean}
              queue: {type: string}
              consumers: {type: integer}
    Topics:
      type: object
      required: [success, topics]
      properties:
        success: {$ref: "#/components/schemas/Success"}
        unavailable: {$ref: "#/components/schemas/Unavailable"}
        topics: {type: array, items: {$ref: "#/components/schemas/Topic"}}
    Results:
      type: array
      description: "the result of each entry, in the order of the request"
      items:
        type: object
        required: [success]
        properties:
          success: {type: boolean}
          message_id: {type: string}
          duplicate: {type: boolean}
          receipt: {type: string}
          job_id: {type: string}
          cancel_requested: {type: boolean}
          title: {type: string}
          status: {type: integer}
          detail: {type: string}
          limit: {type: integer, format: int64, description: "of a full queue or topic, as in a problem"}
          limit_kind: {$ref: "#/components/schemas/LimitKind"}
          limit_setting: {type: string}
    Priority: {type: integer, minimum: 0, maximum: 9, description: "omitted if it is the default, 4"}
    ExpiresAt: {type: integer, format: int64, description: "when the time to live ends, in milliseconds since 1970 by the Redis clock"}
    Selector: {type: string, maxLength: 131072, description: "a JMS selector on the properties and JMSPriority; missing or blank for all messages"}
    Delivery:
      type: object
      properties:
        message: {$ref: "#/components/schemas/Payload"}
        message_id: {type: string}
        key: {type: string}
        receipt: {type: string}
        checkpoint: {description: what an earlier attempt of this job has saved}
        deliveries: {type: integer}
        traceparent: {$ref: "#/components/schemas/Traceparent"}
        tracestate: {$ref: "#/components/schemas/Tracestate"}
        properties: {$ref: "#/components/schemas/Properties"}
        name: {type: string, description: the name that its producer gave it}
        job_id: {type: string, description: only for a job}
        priority: {$ref: "#/components/schemas/Priority"}
        expires_at: {$ref: "#/components/schemas/ExpiresAt"}
    Consumed:
      type: object
      required: [success, queue, message]
      properties:
        success: {$ref: "#/components/schemas/Success"}
        queue: {type: string}
        message: {$ref: "#/components/schemas/Payload"}
        message_id: {type: string}
        key: {type: string}
        receipt: {type: string, description: acknowledges the message}
        checkpoint: {description: what an earlier attempt of this job has saved}
        deliveries: {type: integer, description: "how often it was delivered, this time included"}
        traceparent: {$ref: "#/components/schemas/Traceparent"}
        tracestate: {$ref: "#/components/schemas/Tracestate"}
        properties: {$ref: "#/components/schemas/Properties"}
        name: {type: string, description: the name that its producer gave it}
        job_id: {type: string, description: only for a job}
        priority: {$ref: "#/components/schemas/Priority"}
        expires_at: {$ref: "#/components/schemas/ExpiresAt"}
        status: {type: string, enum: [empty]}
        time_limit_ms: {type: integer, format: int64, description: "how long a handler may run; omitted without a limit or without messages"}
        heartbeat_ms: {type: integer, description: "for a consumer with a name: the time between its heartbeats while it holds messages"}
        active: {type: boolean, enum: [true], description: it is the single active consumer}
        standby: {type: string, enum: [inactive, unconfirmed], description: "the call has not waited, and is to be repeated after a pause. inactive: another consumer is the active one; unconfirmed: the client that holds messages may be dead"}
        messages: {type: array, description: all of them where max was over 1, items: {$ref: "#/components/schemas/Delivery"}}
    Settled:
      type: object
      required: [success, queue]
      properties:
        success: {type: boolean, description: false when one of several was refused}
        queue: {type: string}
        receipt: {type: string}
        checkpoint_saved: {type: boolean, enum: [true], description: confirms that the checkpoint of an extension was stored}
        returned: {type: integer, description: the number of messages that a nack of a poll_id has returned}
        cancel_requested: {type: boolean, description: "after an extension: the handler should stop"}
        results: {$ref: "#/components/schemas/Results"}
    Discard:
      type: object
      description: Messages that were removed unhandled, without a request to do so. Those that 0.10 nodes removed are not counted.
      required: [cause, count, latest_ago_ms, detail]
      properties:
        queue: {type: string, description: only from /queues/discards}
        topic: {type: string, description: only from /queues/discards}
        cause: {type: string, enum: [ttl, retention, dropped, no_subscription, no_queue]}
        count: {type: integer, format: int64, description: "all messages with this cause; for a topic that does not exist, those since the node started"}
        latest_ago_ms: {type: integer, format: int64}
        detail: {type: string, description: "what has happened, and which setting would keep the messages"}
    QueueStats:
      type: object
      required: [queue, depth, in_flight, delayed, waiting, dead, oldest_age_ms, produced, delivered, acknowledged]
      properties:
        success: {$ref: "#/components/schemas/Success"}
        queue: {type: string}
        depth: {type: integer, format: int64}
        in_flight: {type: integer, format: int64}
        delayed: {type: integer, format: int64}
        waiting: {type: integer, format: int64, description: messages behind another one of their key}
        demand: {type: integer, format: int64, description: "for autoscalers: the leased messages, plus those that ordering, pauses and limits allow to be delivered now; only from /queue/stats"}
        dead: {type: integer, format: int64}
        oldest_age_ms: {type: integer, format: int64, description: "the longest wait of a ready message, since it was produced or its latest delay has ended"}
        produced: {type: integer, format: int64}
        delivered: {type: integer, format: int64}
        acknowledged: {type: integer, format: int64}
        expired: {type: integer, format: int64, description: messages removed at the end of their time to live or their retention}
        dropped: {type: integer, format: int64, description: messages removed to make room for the copies of a topic}
        discards: {type: array, description: "what it has discarded, by cause; omitted if nothing", items: {$ref: "#/components/schemas/Discard"}}
        cancelled: {type: integer, format: int64, description: "messages that were cancelled or replaced; omitted if there are none"}
        paused: {type: boolean, description: omitted unless the queue is paused}
        held_ms: {type: integer, format: int64, description: "for how long the queue is still held; omitted if it is not"}
        oldest_running_ms: {type: integer, format: int64, description: "the age of the oldest running attempt, except for those in prepared transactions; omitted if there are none"}
        ignored_cancellations: {type: integer, format: int64, description: "jobs that still run ten seconds after they were cancelled, up to 1,000 per partition; omitted if there are none"}
        finished_jobs: {type: integer, format: int64, description: "about how many finished jobs can still be read; omitted if there are none"}
        job_history_since: {type: integer, format: int64, description: "how far back they reach, in ms since 1970"}
        job_history_truncated: {type: boolean, description: omitted unless older ones were dropped to free space}
        throttled_keys: {type: integer, format: int64, description: "keys whose messages wait for their rate or the end of a hold; omitted if there are none"}
        produced_per_second: {type: number}
        delivered_per_second: {type: number}
        acknowledged_per_second: {type: number}
        bytes: {type: integer, format: int64, description: "of the stored messages and dead letters, as the limits count them"}
        memory_bytes: {type: integer, format: int64, description: "all that it keeps in Redis, as last measured"}
        limit: {type: integer, format: int64, description: "the limit that is reached first, in messages or bytes"}
        limit_kind: {$ref: "#/components/schemas/LimitKind"}
        limit_setting: {type: string, description: the setting that raises this limit}
        full_percent: {type: number, description: "how much of this limit is used; at 100, messages are refused"}
        full_in_ms: {type: integer, format: int64, description: "when it is reached at the rate of the last 10 to 20 seconds; omitted if the queue is full or does not grow"}
        drops_oldest: {type: boolean, description: "true if a subscription drops old messages at this limit, and nothing was refused for a minute"}
        limit_warning: {type: string, description: says that a limit of the definition is more than Redis or the disks can hold}
    LimitKind:
      type: string
      description: "messages, bytes, memory_share, memory, disk, all_messages or principal_messages; later releases may add kinds"
    Unavailable:
      type: array
      description: the queues and topics that could not be read, because a master or hash slot of a Redis Cluster is unavailable
      items:
        type: object
        required: [detail]
        properties:
          queue: {type: string}
          topic: {type: string}
          detail: {type: string, description: names the master or the hash slot}
    LimitFindings:
      type: object
      required: [success, queues, findings]
      properties:
        success: {$ref: "#/components/schemas/Success"}
        unavailable: {$ref: "#/components/schemas/Unavailable"}
        queues: {type: integer, description: how many queues and topics were examined}
        omitted: {type: integer, description: the number of further findings}
        findings:
          type: array
          items:
            type: object
            required: [state, detail]
            properties:
              state: {type: string, enum: [full, nearly_full, too_high]}
              queue: {type: string, description: "a finding without a queue and a topic is about all of them, or all on its master"}
              topic: {type: string}
              master: {type: string, description: the master of a Redis Cluster whose memory is the limit}
              detail: {type: string, description: what is wrong and what to do}
              limit: {type: integer, format: int64}
              limit_kind: {$ref: "#/components/schemas/LimitKind"}
              limit_setting: {type: string}
              full_percent: {type: number}
              full_in_ms: {type: integer, format: int64}
    Redriven:
      type: object
      required: [success, queue, redriven, dead]
      properties:
        success: {$ref: "#/components/schemas/Success"}
        queue: {type: string}
        redriven: {type: integer}
        until: {type: integer, format: int64, description: "when the redrive began, for its further requests; omitted with message_id"}
        message_id: {type: string, description: the new id of the one that was asked for}
        dead: {type: integer, format: int64, description: dead letters left}
        left: {type: integer, format: int64, description: "with the origin: the messages that this queue still has"}
        reasons: {type: array, items: {type: string}, description: "with the origin: why these have stayed, in words"}
    Purged:
      type: object
      required: [success, queue, purged]
      properties:
        success: {$ref: "#/components/schemas/Success"}
        queue: {type: string}
        purged: {type: integer, format: int64}
        lost: {type: integer, format: int64, description: "only for what lost: the messages in lost pages that are still there, as far as this call has looked"}
        cursor: {type: string, description: "only for what lost, if the time of this call was too short: where the next one continues"}
    Peeked:
      type: object
      required: [success, queue, messages]
      properties:
        success: {$ref: "#/components/schemas/Success"}
        queue: {type: string}
        cursor: {type: string, description: "where the next page begins; omitted on the last page. A page with a cursor can be empty"}
        messages:
          type: array
          items:
            type: object
            properties:
              message: {$ref: "#/components/schemas/Payload"}
              message_id: {type: string}
              key: {type: string}
              deliveries: {type: integer}
              age_ms: {type: integer, format: int64}
              traceparent: {$ref: "#/components/schemas/Traceparent"}
              tracestate: {$ref: "#/components/schemas/Tracestate"}
              properties: {$ref: "#/components/schemas/Properties"}
              name: {type: string, description: the name that its producer gave it}
              job_id: {type: string, description: only for a job}
              priority: {$ref: "#/components/schemas/Priority"}
              expires_at: {$ref: "#/components/schemas/ExpiresAt"}
    Webhook:
      type: object
      required: [success, queue, url, max_in_flight, timeout_ms, owner]
      properties:
        success: {$ref: "#/components/schemas/Success"}
        queue: {type: string}
        url: {type: string, format: uri}
        max_in_flight: {type: integer}
        timeout_ms: {type: integer, format: int64}
        secret: {type: string, description: "only in the response to the call that created it"}
        owner: {type: string, description: 'the node that sends the messages, as this node knows it'}
    Definition:
      type: object
      properties:
        partitions: {type: integer, minimum: 1}
        ordering: {type: string, enum: [fifo, key], default: fifo}
        max_deliveries: {type: integer, minimum: 1}
        visibility_ms: {type: integer, minimum: 1}
        depth_max: {type: integer, minimum: 1}
        in_flight_max: {type: integer, minimum: 1}
        message_max_bytes: {type: integer, minimum: 1}
        dedup_window_ms: {type: integer, minimum: 1}
        retention_ms: {type: integer, minimum: 0, default: 0, description: "the time after which waiting messages are removed, counted from when they were produced or their latest delay ended; 0 for never"}
        retry_immediate: {type: integer, minimum: 0, description: "the number of immediate retries; 0 by default if retry_delay_ms is given"}
        retry_delay_ms: {type: integer, format: int64, minimum: 0, description: the delay before the first delayed retry}
        retry_factor: {type: integer, minimum: 1, maximum: 100, description: the backoff multiplier}
        retry_delay_max_ms: {type: integer, format: int64, minimum: 0, description: the longest delay}
        retry_jitter_percent: {type: integer, minimum: 0, maximum: 100, description: "the maximum random jitter added to a delay"}
        group_order: {type: boolean, description: "whether the messages of a JMSXGroupID stay in order; by default they do unless ordering is given"}
        single_active_consumer: {type: boolean, description: whether all consumers but one stand by}
        dead_letter_expired: {type: boolean, default: false, description: "whether messages become dead letters when their ttl_ms or the retention ends"}
        depth_max_bytes: {type: integer, format: int64, minimum: 0, description: "the approximate maximum size of a partition in bytes; by default its share of queue.memory.percent"}
        dead_letter_queue: {type: string, description: the queue that receives the dead letters}
        job_retention_ms: {type: integer, format: int64, minimum: 5000, maximum: 31622400000, default: 86400000, description: "how long a finished job is kept. Unless it is set, the oldest paged jobs are dropped when space runs out"}
        time_limit_ms: {type: integer, format: int64, minimum: 0, maximum: 31622400000, default: 0, description: "how long one attempt may take: at least 100, or 0 for no limit"}
        result_max_bytes: {type: integer, minimum: 1, default: 65536, description: the maximum size of a job result}
        rate: {$ref: "#/components/schemas/Rate"}
        rate_window_ms: {$ref: "#/components/schemas/RateWindowMs"}
        rate_burst: {$ref: "#/components/schemas/RateBurst"}
        key_rate: {$ref: "#/components/schemas/KeyRate"}
        key_rate_window_ms: {$ref: "#/components/schemas/KeyRateWindowMs"}
        key_rate_burst: {$ref: "#/components/schemas/KeyRateBurst"}
        key_in_flight_max: {$ref: "#/components/schemas/KeyInFlightMax"}
        key_turns: {$ref: "#/components/schemas/KeyTurns"}
        request_id: {$ref: "#/components/schemas/Name"}
    Defined:
      type: object
      required: [success, queue, partitions, ordering]
      properties:
        success: {$ref: "#/components/schemas/Success"}
        queue: {type: string}
        partitions: {type: integer}
        ordering: {type: string, enum: [fifo, key]}
        max_deliveries: {type: integer}
        visibility_ms: {type: integer, format: int64}
        depth_max: {type: integer}
        in_flight_max: {type: integer}
        message_max_bytes: {type: integer}
        dedup_window_ms: {type: integer, format: int64}
        retention_ms: {type: integer, format: int64}
        retry_immediate: {type: integer}
        retry_delay_ms: {type: integer, format: int64}
        retry_factor: {type: integer}
        retry_delay_max_ms: {type: integer, format: int64}
        retry_jitter_percent: {type: integer}
        group_order: {type: boolean}
        single_active_consumer: {type: boolean}
        dead_letter_expired: {type: boolean, description: omitted unless it is true}
        depth_max_bytes: {type: integer, format: int64}
        limit_warning: {type: string, description: says that a limit of the definition is more than Redis or the disks can hold}
        dead_letter_queue: {type: string}
        job_retention_ms: {type: integer, format: int64, description: omitted unless it was set}
        time_limit_ms: {type: integer, format: int64, description: omitted if there is no limit}
        result_max_bytes: {type: integer, description: omitted if it is the default}
        rate: {$ref: "#/components/schemas/Rate"}
        rate_window_ms: {$ref: "#/components/schemas/RateWindowMs"}
        rate_burst: {$ref: "#/components/schemas/RateBurst"}
        key_rate: {$ref: "#/components/schemas/KeyRate"}
        key_rate_window_ms: {$ref: "#/components/schemas/KeyRateWindowMs"}
        key_rate_burst: {$ref: "#/components/schemas/KeyRateBurst"}
        key_in_flight_max: {$ref: "#/components/schemas/KeyInFlightMax"}
        key_turns: {$ref: "#/components/schemas/KeyTurns"}
    Rate: {type: integer, minimum: 1, maximum: 1000000000, description: "deliveries of the whole queue in each window; omitted for no limit"}
    RateWindowMs: {type: integer, format: int64, minimum: 1, maximum: 2678400000, description: "the window of rate; 1000 by default"}
    RateBurst: {type: integer, minimum: 1, description: "the burst size; by default 100 ms worth of deliveries, and at least 1"}
    KeyRate: {type: integer, minimum: 1, maximum: 1000000000, description: "deliveries of each key in each window; omitted for no limit"}
    KeyRateWindowMs: {type: integer, format: int64, minimum: 1, maximum: 2678400000, description: "the window of key_rate; 1000 by default"}
    KeyRateBurst: {type: integer, minimum: 1, description: "like rate_burst, for each key"}
    KeyInFlightMax: {type: integer, minimum: 1, description: "maximum in-flight messages per key; omitted for no limit"}
    KeyTurns: {type: boolean, description: "whether deliveries are scheduled fairly across keys; on by default if keys have a limit"}
    Pace:
      type: object
      properties:
        rate: {$ref: "#/components/schemas/Rate"}
        rate_window_ms: {$ref: "#/components/schemas/RateWindowMs"}
        rate_burst: {$ref: "#/components/schemas/RateBurst"}
        key_rate: {$ref: "#/components/schemas/KeyRate"}
        key_rate_window_ms: {$ref: "#/components/schemas/KeyRateWindowMs"}
        key_rate_burst: {$ref: "#/components/schemas/KeyRateBurst"}
        key_in_flight_max: {$ref: "#/components/schemas/KeyInFlightMax"}
        key_turns: {$ref: "#/components/schemas/KeyTurns"}
    PaceSet:
      type: object
      required: [success, queue]
      properties:
        success: {$ref: "#/components/schemas/Success"}
        queue: {type: string}
        rate: {$ref: "#/components/schemas/Rate"}
        rate_window_ms: {$ref: "#/components/schemas/RateWindowMs"}
        rate_burst: {$ref: "#/components/schemas/RateBurst"}
        key_rate: {$ref: "#/components/schemas/KeyRate"}
        key_rate_window_ms: {$ref: "#/components/schemas/KeyRateWindowMs"}
        key_rate_burst: {$ref: "#/components/schemas/KeyRateBurst"}
        key_in_flight_max: {$ref: "#/components/schemas/KeyInFlightMax"}
        key_turns: {$ref: "#/components/schemas/KeyTurns"}
    QueueControlled:
      type: object
      required: [success, queue]
      properties:
        success: {$ref: "#/components/schemas/Success"}
        queue: {type: string}
        returned: {type: boolean, description: "after a hold with a receipt: false if the receipt was not the latest"}
    Cancelled:
      type: object
      required: [success, queue, cancelled]
      properties:
        success: {$ref: "#/components/schemas/Success"}
        queue: {type: string}
        cancelled: {type: boolean}
        reason: {type: string, enum: [in_flight, not_found], description: why it was not cancelled}
    ScheduleDefinition:
      type: object
      required: [message]
      properties:
        cron: {type: string, maxLength: 256, description: "five fields, or six with the seconds first"}
        zone: {type: string, description: "the time zone of cron, such as Europe/Berlin; UTC by default"}
        every_ms: {type: integer, format: int64, minimum: 1000, maximum: 31622400000, description: "runs occur at multiples of this interval since 1970"}
        queue: {$ref: "#/components/schemas/Name"}
        topic: {$ref: "#/components/schemas/Name"}
        message: {$ref: "#/components/schemas/Payload"}
        key: {$ref: "#/components/schemas/Name"}
        priority: {$ref: "#/components/schemas/Priority"}
        ttl_ms: {type: integer, format: int64, minimum: 0, description: the time to live of each message}
        properties: {$ref: "#/components/schemas/Properties"}
        missed: {type: string, enum: [once, all, skip], default: once, description: "whether consecutive missed runs send one message, one each, or none"}
        missed_after_ms: {type: integer, format: int64, minimum: 1000, default: 60000, description: how late a run must be to count as missed}
        skip_while_open: {type: boolean, default: false, description: whether a run is skipped while the latest message is still in its queue}
        job: {type: boolean, default: false, description: whether each run is a job; needs a queue}
        unique_name: {type: string, maxLength: 256, description: "makes each run a unique job with this name, which is skipped while another job holds the name; needs job"}
        paused: {type: boolean, description: "missing to leave the schedule paused or running, as it is"}
    Schedule:
      type: object
      description: "all that was declared, under the same names, and the state. Times are in milliseconds since 1970"
      required: [schedule, missed, missed_after_ms, skip_while_open, paused, sent, late_ms]
      properties:
        success: {$ref: "#/components/schemas/Success"}
        schedule: {type: string}
        cron: {type: string}
        zone: {type: string}
        every_ms: {type: integer, format: int64}
        queue: {$ref: "#/components/schemas/Name"}
        topic: {$ref: "#/components/schemas/Name"}
        message: {$ref: "#/components/schemas/Payload"}
        key: {$ref: "#/components/schemas/Name"}
        priority: {$ref: "#/components/schemas/Priority"}
        ttl_ms: {type: integer, format: int64}
        properties: {$ref: "#/components/schemas/Properties"}
        missed: {type: string, enum: [once, all, skip]}
        missed_after_ms: {type: integer, format: int64}
        skip_while_open: {type: boolean}
        job: {type: boolean, enum: [true]}
        unique_name: {$ref: "#/components/schemas/Name"}
        paused: {type: boolean}
        next_at: {type: integer, format: int64, description: omitted while it is paused}
        last_at: {type: integer, format: int64, description: the time of the latest message}
        last_message_id: {type: string}
        last_job:
          type: object
          description: "the job of the latest run, even after its record has expired. Requires the look permission on its queue"
          required: [queue, job_id, state]
          properties:
            queue: {type: string}
            job_id: {type: string}
            state: {type: string, enum: [waiting, running, succeeded, failed, cancelled, expired, unknown]}
            reason: {$ref: "#/components/schemas/JobReason"}
            error: {type: string, description: the first 300 characters}
            ended_at: {type: integer, format: int64}
        skipped_at: {type: integer, format: int64, description: "the latest run that sent no message, or the first of several in a row"}
        sent: {type: integer, format: int64, description: the number of its messages}
        late_ms: {type: integer, format: int64, description: for how long the next run has been due or messages have been refused}
        error: {type: string, description: "why the message for that run was refused; the nodes keep trying"}
        warning: {type: string, description: "the cron expression looks like a Quartz expression, where it means other days of the week"}
    ScheduleChanged:
      type: object
      required: [success, schedule]
      properties:
        success: {$ref: "#/components/schemas/Success"}
        schedule: {type: string}
        removed: {type: boolean}
        message_id: {type: string}
        job_id: {type: string, description: the job that a manual run has started}
    Schedules:
      type: object
      required: [success, schedules]
      properties:
        success: {$ref: "#/components/schemas/Success"}
        schedules: {type: array, items: {$ref: "#/components/schemas/Schedule"}}
    InspectedMessage:
      type: object
      description: with the fields of a peeked message
      properties:
        message_id: {type: string}
        state: {type: string, enum: [ready, in_flight, in_transaction, delayed, waiting, dead]}
        holder: {type: string, description: "the name of the client that holds it, or else its address and protocol; omitted if not known"}
        blocked_by: {type: string, enum: [pause, hold, key_hold, key_rate, key_in_flight_max], description: what keeps a ready message from the consumers}
        deliveries: {type: integer}
        error: {type: string, description: the cause of the latest failed attempt}
        age_ms: {type: integer, format: int64}
        last_delivery_ago_ms: {type: integer, format: int64}
        time_left_ms: {type: integer, format: int64, description: until its lease or delay ends}
        reason: {type: string, enum: [max_deliveries, rejected, expired], description: why it is a dead letter}
        dead_for_ms: {type: integer, format: int64}
    TransactedWork:
      type: object
      properties:
        messages:
          type: array
          maxItems: 10000
          items:
            allOf:
              - {$ref: "#/components/schemas/QueueMessage"}
              - type: object
                description: has either a queue or a topic
                properties: {queue: {$ref: "#/components/schemas/Name"}, topic: {$ref: "#/components/schemas/Name"}}
        receipts:
          type: array
          maxItems: 10000
          items:
            type: object
            required: [queue, receipt]
            properties:
              queue: {$ref: "#/components/schemas/Name"}
              receipt: {type: string}
              result: {description: "the result of its job, which takes effect on commit"}
              moved: {$ref: "#/components/schemas/Moved"}
    Transaction:
      type: object
      required: [success, transaction_id]
      properties:
        success: {$ref: "#/components/schemas/Success"}
        transaction_id: {type: string}
        receipts: {type: integer, description: how many receipts were prepared; omitted if none}
        unknown: {type: boolean, description: true if a rollback found no such transaction; otherwise missing}
    Committed:
      type: object
      required: [success, transaction_id, messages]
      properties:
        success: {$ref: "#/components/schemas/Success"}
        transaction_id: {type: string}
        messages: {type: integer, description: how many were sent}
        duplicates: {type: array, items: {type: integer}, description: "the zero-based indexes in messages of the jobs that existed already; omitted if none"}
    Transactions:
      type: object
      required: [success, messages_max, transactions]
      properties:
        success: {$ref: "#/components/schemas/Success"}
        messages_max: {type: integer, description: "maximum number of messages of a transaction, and of its receipts"}
        transactions:
          type: array
          items:
            type: object
            required: [transaction_id, age_ms, messages, queues]
            properties:
              transaction_id: {type: string}
              principal: {type: string, description: its owner; missing where callers have no names}
              state: {type: string, enum: [prepared, decided, committing], description: "decided: it is committed, but its messages are still hidden"}
              age_ms: {type: integer, format: int64, description: "since it was prepared, or since it was decided"}
              messages: {type: integer}
              receipts: {type: integer, description: messages that it acknowledges; omitted if none}
              queues: {type: array, maxItems: 10, items: {type: string}, description: the first ten}
              topics: {type: array, maxItems: 10, items: {type: string}, description: omitted if none}
        heuristic:
          type: array
          description: transactions that were ended without their XA coordinator, which has not learnt of it yet
          items:
            type: object
            required: [transaction_id, outcome, age_ms]
            properties:
              transaction_id: {type: string}
              principal: {type: string}
              outcome: {type: string, enum: [committed, rolled back]}
              age_ms: {type: integer, format: int64, description: since it was ended}
    QueueDeleted:
      type: object
      required: [success, queue]
      properties:
        success: {$ref: "#/components/schemas/Success"}
        queue: {type: string}
    DeadLetters:
      type: object
      required: [success, queue, messages]
      properties:
        success: {$ref: "#/components/schemas/Success"}
        queue: {type: string}
        messages:
          type: array
          items:
            type: object
            properties:
              message: {$ref: "#/components/schemas/Payload"}
              message_id: {type: string}
              key: {type: string}
              reason: {type: string}
              error: {type: string, description: the cause of the latest failed attempt}
              deliveries: {type: integer}
              produced_at: {type: integer, format: int64, description: "when it was produced, in milliseconds since 1970 by the Redis clock"}
              dead_for_ms: {type: integer, format: int64}
              first_delivery_ago_ms: {type: integer, format: int64}
              last_delivery_ago_ms: {type: integer, format: int64}
              traceparent: {$ref: "#/components/schemas/Traceparent"}
              tracestate: {$ref: "#/components/schemas/Tracestate"}
              properties: {$ref: "#/components/schemas/Properties"}
              name: {type: string, description: the name that its producer gave it}
              job_id: {type: string, description: only for a job}
              priority: {$ref: "#/components/schemas/Priority"}
              expires_at: {$ref: "#/components/schemas/ExpiresAt"}
    Queues:
      type: object
      required: [success, queues]
      properties:
        success: {$ref: "#/components/schemas/Success"}
        unavailable: {$ref: "#/components/schemas/Unavailable"}
        queues:
          type: array
          description: a queue that is unavailable has only its name
          items:
            anyOf:
              - {$ref: "#/components/schemas/QueueStats"}
              - type: object
                required: [queue]
                properties:
                  queue: {type: string}
                  no_consumer: {type: boolean, description: "only with order=attention: work is waiting, and nobody consumes it"}
                  awaited: {type: boolean, description: "only with awaited=true: the queue does not exist yet"}
    CacheConsistency: {type: string, enum: [default, strict], default: default, description: "strict: linearizable; a write returns when every other copy is gone"}
    Entries:
      type: object
      required: [success, entries, absent]
      properties:
        success: {$ref: "#/components/schemas/Success"}
        entries:
          type: array
          items:
            type: object
            properties:
              key: {type: string}
              value: {$ref: "#/components/schemas/Payload"}
              source: {type: string, enum: [cache, redis]}
              state: {$ref: "#/components/schemas/Mesi"}
              version: {type: integer, format: int64}
              keep_ms: {type: integer, format: int64, description: "with watch_id: for how long after sending the request the client may keep a copy"}
        absent: {type: array, items: {type: string}}
        absent_versions: {type: object, additionalProperties: {type: integer, format: int64}, description: "by key, what the 404 of each absent one would have as its version"}
        left_out: {type: array, items: {type: string}, description: "keys that were not read, because the values before them are 1048576 characters long (cache.batch.max_chars); ask for them again"}
    Copies:
      type: object
      required: [success, entries]
      properties:
        success: {$ref: "#/components/schemas/Success"}
        entries:
          type: array
          items:
            type: object
            properties:
              key: {type: string}
              state: {$ref: "#/components/schemas/Mesi"}
              version: {type: integer, format: int64}
              absent: {type: boolean}
              served_for_ms: {type: integer, format: int64}
    Mesi: {type: string, enum: [M, E, S, I], description: "M: only this node has a copy, which it wrote; E: only this node has one; S: others may have one too; I: this node has none"}
    Written:
      type: object
      required: [success, key, value, state, version]
      properties:
        success: {$ref: "#/components/schemas/Success"}
        key: {type: string}
        value: {$ref: "#/components/schemas/Payload"}
        state: {$ref: "#/components/schemas/Mesi"}
        version: {type: integer, format: int64}
    Entry:
      type: object
      required: [success, key, value, source, state, version]
      properties:
        success: {$ref: "#/components/schemas/Success"}
        key: {type: string}
        value: {$ref: "#/components/schemas/Payload"}
        source: {type: string, enum: [cache, redis]}
        state: {$ref: "#/components/schemas/Mesi"}
        version: {type: integer, format: int64}
    Deleted:
      type: object
      required: [success, key, version]
      properties:
        success: {$ref: "#/components/schemas/Success"}
        key: {type: string}
        version: {type: integer, format: int64, description: version of the deletion}
    Watch:
      type: object
      required: [success, watch_id]
      properties:
        success: {$ref: "#/components/schemas/Success"}
        watch_id: {type: string}
        silence_ms: {type: integer, format: int64, description: "of a new watch: the greatest age of a hit (cache.silence.max_ms)"}
    CacheStats:
      type: object
      required: [capacity, size, hits, misses, hit_rate, states, connected]
      properties:
        success: {$ref: "#/components/schemas/Success"}
        capacity: {type: integer}
        size: {type: integer}
        hits: {type: integer, format: int64}
        misses: {type: integer, format: int64}
        hit_rate: {type: number}
        evictions: {type: integer, format: int64}
        invalidations_sent: {type: integer, format: int64}
        invalidations_received: {type: integer, format: int64}
        not_kept: {type: integer, format: int64}
        repairs: {type: integer, format: int64, description: partitions of which a message was lost}
        repair_drops: {type: integer, format: int64, description: copies dropped because of lost messages}
        transitions: {type: object, additionalProperties: {type: object, additionalProperties: {type: integer}}}
        strict_waiting: {type: integer, description: strict writes that wait for other nodes}
        proof_age_ms: {type: integer, format: int64, description: how old a copy can be now; -1 while none is served}
        states: {type: object, additionalProperties: {type: integer}}
        connected: {type: boolean, description: "whether messages arrive; if not, every read goes to Redis"}
    Revocations:
      type: object
      required: [success, revoked, enforced, pending_nodes]
      properties:
        success: {$ref: "#/components/schemas/Success"}
        revoked: {type: array, items: {type: string}, description: SHA-256 digests}
        enforced: {type: boolean, description: "false in open mode, which checks no tokens"}
        pending_nodes: {type: array, items: {type: string}, description: the members that have not yet applied all revocations}
        warning: {type: string, description: present if the given `sha256` matches nothing in this node's token file}
    Status:
      type: object
      required: [success, node_id, role, term, commit_index, applied_index, peers, redis, queue, cache, uptime_ms, version]
      properties:
        success: {$ref: "#/components/schemas/Success"}
        node_id: {type: string}
        role: {type: string, enum: [leader, follower, candidate]}
        term: {type: integer, format: int64}
        leader: {type: string}
        waits_for: {type: string, description: "what a node with an empty, damaged or failing disk waits for before it takes part in Raft; omitted otherwise"}
        commit_index: {type: integer, format: int64}
        applied_index: {type: integer, format: int64}
        peers:
          type: array
          items:
            type: object
            properties:
              node_id: {type: string}
              http: {type: string}
              match_index: {type: integer, format: int64, description: -1 where only the leader knows}
              lag: {type: integer, format: int64, description: "entries of the leader's log that the node has not confirmed; -1 where only the leader knows"}
              last_contact_ms: {type: integer, format: int64}
        redis:
          type: object
          properties:
            reachable: {type: boolean}
            form: {type: string, description: "standalone, sentinel, cluster, or raft if the nodes choose the master"}
            failover: {$ref: "#/components/schemas/Failover"}
            servers: {type: array, items: {type: string}}
            sync_overlap:
              type: string
              description: >-
                "on" if this node's server is the master and syncs at the same time as its replicas. Otherwise the reason:
                off, other_master, upgrading, single_server, untested_server or pending.
            masters:
              type: array
              description: the masters that answered the latest check; a figure that Redis does not report is missing
              items:
                type: object
                properties:
                  server: {type: string}
                  used_bytes: {type: integer, format: int64, description: the memory that counts towards maxmemory}
                  max_bytes: {type: integer, format: int64, description: "maxmemory, if it is set"}
                  replicas: {type: integer, description: the replicas that keep up}
            warnings:
              type: array
              description: the settings and states of the masters that break a Selaras guarantee
              items:
                type: object
                properties:
                  setting: {type: string, description: "the name of the setting, such as maxmemory-policy"}
                  server: {type: string, description: "host and port of the master, or for pages the id of the node"}
                  detail: {type: string, description: what is wrong and what to do}
                  stops_calls: {type: boolean, description: whether queues and the cache return 503 because replicas are missing}
        queue: {type: object, properties: {partitions_owned: {type: array, items: {type: string}}}}
        pages:
          type: object
          description: the files with the messages of deep queues; warnings about them are among those of Redis
          properties:
            store: {type: string, enum: [disks, bucket, none], description: where this node writes pages}
            needed: {type: integer, description: the pages that the queues of the cluster need}
            lacking: {type: integer, description: those of which this node has no intact copy}
            room_bytes: {type: integer, format: int64, description: what pages may still take on the disk of this node}
            file_system: {type: string, description: "the type of the file system of pages.dir, such as ext4"}
        cache: {$ref: "#/components/schemas/CacheStats"}
        setup:
          type: object
          description: the settings of this node that decide whether it is fit for production
          properties:
            security_mode: {type: string, enum: [open, optional, token, jwt]}
            https: {type: string, enum: ["off", offered, required]}
            raft_tls: {type: string, enum: ["off", allow, prefer, require]}
            share_percent: {type: integer}
            raft_file_system: {type: string, description: "the type of the file system of raft.dir, such as ext4"}
            overcommit_memory: {type: integer, description: the setting vm.overcommit_memory of Linux}
            certificates_end_in_ms: {type: integer, format: int64, description: until the first of the node's certificates or their CAs expires}
            certificates:
              type: array
              description: the certificates in use, and the CAs that they depend on
              items:
                type: object
                required: [setting, expires_in_ms, lifetime_ms]
                properties:
                  setting: {type: string, description: "its configuration key, or redis.own.address for the one that the node's Redis presents"}
                  expires_in_ms: {type: integer, format: int64, description: negative once it has expired}
                  lifetime_ms: {type: integer, format: int64, description: its total validity period}
                  reload_error: {type: string, description: why changed files are not in use}
        damage:
          type: object
          description: damaged files that were found on this machine
          required: [checked, reports]
          properties:
            checked: {type: boolean, description: "false while the node cannot read its evidence folders, so reports may be missing"}
            reports:
              type: array
              description: the reports that have not been dismissed
              items:
                type: object
                required: [id, kind, severity, cause, found_at_ms]
                properties:
                  id: {type: string}
                  kind: {type: string, enum: [raft-log, redis-files, page, file, rollback]}
                  severity: {type: string, enum: [warning, error], description: error if confirmed data was lost}
                  cause: {type: string}
                  found_at_ms: {type: integer, format: int64, description: "milliseconds since 1970, by this machine's clock"}
                  evidence: {type: string, description: "the folder with the affected files; omitted if there is none"}
        disks:
          type: array
          description: the sync times of the members that have reported them in the last seconds
          items:
            type: object
            required: [node_id, disk, sync_ms, longest_sync_ms, slow]
            properties:
              node_id: {type: string}
              disk: {type: string, enum: [raft, redis]}
              sync_ms: {type: number, description: the median of the last 6 seconds}
              longest_sync_ms: {type: number, description: the maximum of the last 15 seconds}
              slow: {type: boolean, description: whether a majority of the members have much faster disks}
        tokens_differ_from: {type: array, items: {type: string}, description: the members whose tokens or permissions differ from this node's}
        uptime_ms: {type: integer, format: int64}
        version: {type: string}
    Failover:
      type: object
      description: the Redis servers of the nodes and their master, as this node sees them; only in the form raft
      required: [state, epoch, reason, servers]
      properties:
        state:
          type: string
          enum: [serving, changing, waiting]
          description: >-
            serving: a master has a majority; changing: the nodes are choosing one; waiting: queues and the cache return
            503 until a server or a node returns, or an operator recovers Redis
        epoch: {type: integer, format: int64, description: "increases each time a master is chosen; 0 before the first"}
        master: {type: string, description: "host and port of the master; omitted while there is none"}
        reason: {type: string, description: "why the master has changed the last time, or is changing now"}
        servers:
          type: array
          items:
            type: object
            required: [node, address, role, vote, awaited]
            properties:
              node: {type: string, description: the member that the server belongs to}
              address: {type: string}
              role:
                type: string
                enum: [master, replica, filling, sealed, down]
                description: "filling: it receives a full copy; sealed: it follows no master and accepts no writes"
              version: {type: string, description: "its software version, such as Redis 7.0.15; omitted while it is down"}
              position:
                type: object
                description: its replication position; omitted while it is down
                properties:
                  epoch: {type: integer, format: int64}
                  counter: {type: integer, format: int64}
              vote: {type: boolean, description: "whether it counts towards a majority; a server that is down keeps its vote"}
              awaited: {type: boolean, description: whether queues wait for it}
              problem: {type: string, description: why it is down or has no vote}
        detail: {type: string, description: "why queues wait, and for which servers; only in the state waiting"}
        possible_loss: {type: string, description: "what POST /cluster/redis/recover may lose; omitted if that call cannot help"}
    Health:
      type: object
      description: as in MicroProfile Health
      required: [status, checks]
      properties:
        status: {$ref: "#/components/schemas/Up"}
        checks:
          type: array
          items:
            type: object
            required: [name, status]
            properties:
              name: {type: string}
              status: {$ref: "#/components/schemas/Up"}
              data: {type: object, additionalProperties: {type: string}}
    Up: {type: string, enum: [UP, DOWN]}
    Problem:
      type: object
      description: an RFC 9457 problem document with fields that help the caller to act
      required: [success, type, title, status, detail]
      properties:
        success: {type: boolean, enum: [false]}
        type: {type: string}
        title: {type: string}
        status: {type: integer}
        detail: {type: string}
        member: {type: string, description: the invalid field in the request}
        may_have_been_applied: {type: boolean}
        incident: {type: string, description: names the failure in the log of the node}
        principal: {type: string, description: "403: who lacks a permission; 429: whose limit it is, if it is that of one principal"}
        right: {type: string, enum: [look, send, consume, use, manage], description: "403: the permission that a limited principal lacks"}
        kind: {type: string, enum: [queue, topic, schedule, lock, cache key], description: "403: what it lacks the permission for"}
        name: {type: string, description: "403: the name for which it lacks the permission"}
        limit: {type: integer, format: int64, description: "429: how many there may be; for a full queue or topic, in messages or in bytes as limit_kind says"}
        limit_kind: {$ref: "#/components/schemas/LimitKind"}
        limit_setting: {type: string, description: "429: the setting that raises the limit of a full queue or topic"}
        overloaded: {type: boolean, description: "429: the node is overloaded; retry the whole request after a pause"}
        never_fits: {type: boolean, description: "429: the transaction has more messages than even the empty queue or topic takes"}
      additionalProperties: {}
