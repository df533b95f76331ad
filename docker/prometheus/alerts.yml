# Several clusters may share a Prometheus. The nodes of one cluster have the same labels job, cluster, namespace and env,
# of which only job is needed. The name of the job begins with selaras. alerts.test.yml tests these rules.
groups:
  - name: selaras
    rules:
      - alert: SelarasNodeDown
        expr: up{job=~"selaras.*"} == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} is not reporting metrics"
          description: If it is down and one more of three nodes fails, no lock can be acquired. Start the node again, or remove it from the cluster and from prometheus.yml. If it runs, Prometheus has no valid token for it; see docker/prometheus/prometheus.yml.

      - alert: SelarasNoLeader
        expr: >-
          (sum by (job, cluster, namespace, env) (selaras_raft_is_leader)
          or max by (job, cluster, namespace, env) (up{job=~"selaras.*"}) == 0
          or on () vector(0)) == 0
        for: 15s
        labels: {severity: critical}
        annotations:
          summary: the cluster has no leader
          description: >-
            Lock calls return 503. Are two of three nodes up, and can they reach each other? See
            docs/operating/troubleshooting.md#lock-calls-answer-503.

      - alert: SelarasNodeWithoutLeader
        expr: selaras_raft_has_leader == 0
        for: 30s
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} knows no leader"
          description: >-
            It is cut off from the others, or its disk is full; its lock calls return 503. Look at its network,
            certificates and disk.

      - alert: SelarasManyElections
        expr: max by (job, cluster, namespace, env) (increase(selaras_raft_leader_changes_total[10m])) > 5
        labels: {severity: warning}
        annotations:
          summary: the leader changes often
          description: The machine is busy, the JVM has long pauses, or the network is bad. See docs/operating/troubleshooting.md#the-leader-changes-often.

      - alert: SelarasFollowerLags
        expr: max by (job, cluster, namespace, env, peer) (selaras_raft_peer_lag_entries) > 1000
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.peer }} is {{ $value }} log entries behind"
          description: If another node fails now, lock calls wait until it has caught up. Check its disk and processor.

      - alert: SelarasNoSnapshot
        expr: increase(selaras_raft_snapshot_failures_total[15m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot write a snapshot"
          description: Its Raft log grows until there is one. Is the disk of raft.dir full or read-only? The node's log has the cause.

      - alert: SelarasDiskFull
        expr: selaras_disk_free_bytes / selaras_disk_size_bytes < 0.1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "the disk of {{ $labels.instance }} has {{ $value | humanizePercentage }} left"
          description: >-
            A node whose disk is full takes no part in the cluster. Free up space on the disk of raft.dir. See
            docs/operating/failures.md#a-disk-is-full.

      - alert: SelarasSlowDisk
        expr: selaras_disk_slow == 1 or selaras_disk_sync_seconds > 0.05
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "the {{ $labels.disk }} disk of {{ $labels.instance }} is slow"
          description: >-
            Writes wait for it unless a majority of the machines have faster disks. Check its IOPS limit and its other
            users. See docs/operating/sizing.md#disk-speed.

      - alert: SelarasDamagedFiles
        expr: selaras_damage_reports{kind!="rollback"} > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has found damaged files ({{ $labels.kind }})"
          description: >-
            They are repaired from the other machines, but the disk may be failing. Check it, then run selaras damage
            dismiss. See docs/operating/failures.md#damage-is-reported.

      - alert: SelarasRolledBack
        expr: selaras_damage_reports{kind="rollback"} > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} reports that the cluster has lost confirmed data"
          description: selaras damage list shows where the only copy is saved. See docs/operating/failures.md#a-rollback-is-reported.

      - alert: SelarasDamageUnknown
        expr: selaras_damage_checked == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot read its damage reports"
          description: A disk hangs, or the node may not read a folder. See docs/operating/failures.md#evidence.

      - alert: SelarasCertificateEnds
        # a short-lived certificate is overdue only in the last quarter of its lifetime
        expr: >-
          selaras_certificate_remaining_seconds < 14 * 86400
          unless selaras_certificate_remaining_seconds > selaras_certificate_lifetime_seconds / 4
        labels: {severity: warning}
        annotations:
          summary: "a certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}"
          description: Renew the certificate of {{ $labels.key }}. See docs/operating/security.md#renew-a-certificate.

      - alert: SelarasCertificateRefused
        expr: max without (key) (selaras_certificate_reload_failed) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is not using its changed TLS files"
          description: Correct the files before the node or its Redis restarts. "selaras doctor" shows what is wrong.

      - alert: SelarasTokensRefused
        expr: selaras_access_tokens_outdated == 1
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot use its changed token file"
          description: The previous tokens stay valid, removed ones too. The node's log names the line.

      - alert: SelarasTokensDiffer
        expr: selaras_access_tokens_differ > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "the tokens or permissions of {{ $labels.instance }} differ from another node's"
          description: A token that was removed on one node still works on the others. Give all nodes the same token file.

      - alert: SelarasErrors
        expr: >-
          sum by (job, cluster, namespace, env, operation) (rate(selaras_requests_total{status=~"5.."}[2m]))
          / sum by (job, cluster, namespace, env, operation) (rate(selaras_requests_total[2m])) > 0.01
          and sum by (job, cluster, namespace, env, operation) (increase(selaras_requests_total{status=~"5.."}[2m])) > 5
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: '{{ $value | humanizePercentage }} of "{{ $labels.operation }}" fail'
          description: The logs of the nodes name the cause.

      - alert: SelarasLocksSlow
        expr: >-
          histogram_quantile(0.99, sum by (job, cluster, namespace, env, le)
          (rate(selaras_request_duration_seconds_bucket{operation="POST /lock",waits="false"}[5m]))) > 0.5
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: one lock call in a hundred takes over {{ $value | humanizeDuration }}
          description: Check disk latency (selaras_raft_log_sync_seconds), and CPU load.

      - alert: SelarasLockTableFull
        expr: selaras_lock_table_bytes / selaras_lock_table_limit_bytes > 0.8
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "the lock table of {{ $labels.instance }} has {{ $value | humanizePercentage }} of its memory"
          description: >-
            At 100% new locks, waits and sessions are refused with 429. See
            docs/operating/troubleshooting.md#calls-answer-429.

      - alert: SelarasDeadLetters
        expr: sum by (job, cluster, namespace, env, queue) (selaras_queue_dead) > 0
        for: 1m
        keep_firing_for: 10m    # while Redis is gone nobody counts them
        labels: {severity: warning}
        annotations:
          summary: "{{ or $labels.queue `a queue not shown by itself` }} has {{ $value }} dead letters"
          description: Read them with GET /queue/dead/{queue}, fix the consumer, and redrive them. See docs/programming/queues.md#dead-letters.

      - alert: SelarasQueueFillsUp
        # Nearly full, or full within six hours. A burst that ends within ten minutes does not count.
        expr: >-
          max by (job, cluster, namespace, env, queue) (selaras_queue_full_ratio) < 1
          and (max by (job, cluster, namespace, env, queue) (selaras_queue_full_ratio) > 0.8
          or min by (job, cluster, namespace, env, queue) (selaras_queue_full_in_seconds) < 6 * 3600)
        for: 10m
        keep_firing_for: 10m
        labels: {severity: warning}
        annotations:
          summary: "the queue {{ $labels.queue }} has used {{ $value | humanizePercentage }} of its limit"
          description: The command selaras queue show names the limit, and says when it will be reached. See docs/reference/limits.md#when-a-queue-is-full.

      - alert: SelarasQueueFull
        expr: max by (job, cluster, namespace, env, queue, limit) (selaras_queue_full_ratio) >= 1
        for: 1m
        keep_firing_for: 10m
        labels: {severity: critical}
        annotations:
          summary: "the queue {{ $labels.queue }} refuses messages at its limit ({{ $labels.limit }})"
          description: Consume messages, or raise the setting that selaras status names. See docs/reference/limits.md#when-a-queue-is-full.

      - alert: SelarasTopicFillsUp
        expr: max by (job, cluster, namespace, env, topic) (selaras_topic_full_ratio) > 0.8
        for: 1m
        keep_firing_for: 10m
        labels: {severity: warning}
        annotations:
          summary: "the topic {{ $labels.topic }} has used {{ $value | humanizePercentage }} of its limit"
          description: At 100% it refuses messages. Consume the queue that holds it up. See docs/programming/topics.md#when-a-queue-is-full.

      - alert: SelarasClusterFillsUp
        expr: max by (job, cluster, namespace, env, limit) (selaras_cluster_full_ratio) > 0.8 < 1
        for: 1m
        keep_firing_for: 10m
        labels: {severity: warning}
        annotations:
          summary: "the cluster has used {{ $value | humanizePercentage }} of its limit ({{ $labels.limit }})"
          description: At 100% all queues refuse messages. Run selaras doctor for the cause. See docs/reference/limits.md#when-a-queue-is-full.

      - alert: SelarasClusterFull
        expr: max by (job, cluster, namespace, env, limit) (selaras_cluster_full_ratio) >= 1
        for: 1m
        keep_firing_for: 10m
        labels: {severity: critical}
        annotations:
          summary: "all queues refuse messages at the limit of the cluster ({{ $labels.limit }})"
          description: Run selaras doctor for the cause. See docs/reference/limits.md#when-a-queue-is-full.

      - alert: SelarasMessagesDropped
        # The total moves between nodes with its queue, so increase() of each series would count it anew.
        expr: >-
          delta((sum by (job, cluster, namespace, env, queue) (selaras_queue_dropped_total))[5m:15s]) > 0
        keep_firing_for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ or $labels.queue `a queue not shown by itself` }} is full, and drops its oldest messages"
          description: Consume the queue faster, or raise its depth_max. See docs/programming/topics.md#when-a-queue-is-full.

      - alert: SelarasMessagesExpired
        expr: >-
          min by (job, cluster, namespace, env, queue, cause) (selaras_queue_last_discard_seconds{cause=~"ttl|retention"}) < 300
        keep_firing_for: 10m
        labels: {severity: warning}
        annotations:
          summary: "the queue {{ $labels.queue }} discards expired messages ({{ $labels.cause }})"
          description: Set dead_letter_expired on the queue to keep them. See docs/operating/troubleshooting.md#messages-are-missing.

      - alert: SelarasMessagesUnrouted
        expr: min by (job, cluster, namespace, env, topic, cause) (selaras_topic_last_discard_seconds) < 300
        keep_firing_for: 10m
        labels: {severity: warning}
        annotations:
          summary: "the topic {{ $labels.topic }} discards messages ({{ $labels.cause }})"
          description: Subscribe a queue, or create the subscribed queue again. See docs/operating/troubleshooting.md#messages-are-missing.

      - alert: SelarasSubscriptionBlocked
        expr: max by (job, cluster, namespace, env, topic, queue) (selaras_topic_blocked_seconds) > 60
        for: 1m
        keep_firing_for: 10m
        labels: {severity: warning}
        annotations:
          summary: "messages of the topic {{ $labels.topic }} have waited {{ $value | humanizeDuration }} for the queue {{ $labels.queue }}"
          description: Consume the queue before the topic is full too. See docs/programming/topics.md#when-a-queue-is-full.

      - alert: SelarasScheduleLate
        expr: max by (job, cluster, namespace, env, schedule) (selaras_schedule_late_seconds) > 60
        for: 1m
        keep_firing_for: 10m
        labels: {severity: warning}
        annotations:
          summary: "the schedule {{ $labels.schedule }} is late by {{ $value | humanizeDuration }}"
          description: Read the error of the schedule; its queue may be full. See docs/reference/pace.md#a-schedule-is-late.

      - alert: SelarasJoinStandsStill
        expr: max by (job, cluster, namespace, env, queue) (selaras_joins_standstill_seconds) > 1800
        for: 1m
        keep_firing_for: 10m
        labels: {severity: warning}
        annotations:
          summary: "a join of {{ or $labels.queue `a queue not shown by itself` }} has not changed for {{ $value | humanizeDuration }}"
          description: Run selaras doctor, which says what holds it up. See docs/operating/troubleshooting.md#a-join-stands-still.

      - alert: SelarasQueueNotConsumed
        expr: max by (job, cluster, namespace, env, queue) (selaras_queue_oldest_age_seconds) > 300
        for: 1m
        keep_firing_for: 10m
        labels: {severity: warning}
        annotations:
          summary: "a message of {{ or $labels.queue `a queue not shown by itself` }} has waited for {{ $value | humanizeDuration }}"
          description: Is a consumer running? See docs/operating/troubleshooting.md#a-queue-grows.

      - alert: SelarasHandlerStuck
        expr: max by (job, cluster, namespace, env, queue) (selaras_queue_oldest_running_seconds) > 3600
        for: 1m
        keep_firing_for: 10m
        labels: {severity: warning}
        annotations:
          summary: "a message of {{ or $labels.queue `a queue not shown by itself` }} has been running for {{ $value | humanizeDuration }}"
          description: Raise this threshold if your handlers normally take that long. See docs/operating/troubleshooting.md#a-handler-is-stuck.

      - alert: SelarasCancellationIgnored
        expr: sum by (job, cluster, namespace, env, queue) (selaras_queue_ignored_cancellations) > 0
        for: 5m
        keep_firing_for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} cancelled jobs of {{ or $labels.queue `a queue not shown by itself` }} are still running"
          description: Restart the worker, or give the queue a time limit. See docs/operating/troubleshooting.md#a-handler-is-stuck.

      - alert: SelarasTransactionInDoubt
        expr: max by (job, cluster, namespace, env) (selaras_transactions_oldest_age_seconds) > 300
        for: 1m
        keep_firing_for: 10m
        labels: {severity: warning}
        annotations:
          summary: "a transaction has been prepared for {{ $value | humanizeDuration }} and has not ended"
          description: GET /transactions names it. Start the server that prepared it, which recovers it, or commit or roll it back as the other systems have done. See docs/reference/transactions.md#over-http.

      - alert: SelarasCacheStale
        expr: >-
          (selaras_cache_silence_seconds > 2 or selaras_cache_connected == 0)
          unless on (job, cluster, namespace, env, instance) selaras_redis_up == 0
        for: 15s
        labels: {severity: warning}
        annotations:
          summary: "the cache of {{ $labels.instance }} receives no messages"
          description: It serves no stale values, but every read goes to Redis and takes longer.

      - alert: SelarasRedisDown
        expr: selaras_redis_up == 0
        for: 15s
        labels: {severity: critical}
        annotations:
          summary: "Redis is not responding to {{ $labels.instance }}"
          description: >-
            Queue and cache return 503; locks keep working. See docs/operating/failures.md#redis-is-unreachable.

      - alert: SelarasRedisWaits
        expr: selaras_redis_failover_state{state="serving"} == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} waits for a Redis master with a majority"
          description: >-
            Queue and cache return 503. Start the servers that selaras status calls awaited. See
            docs/operating/failures.md#queues-wait-for-a-redis-server.

      - alert: SelarasRedisServerMissing
        expr: min by (job, cluster, namespace, env, member) (selaras_redis_failover_server_ready) == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "the Redis of {{ $labels.member }} confirms no changes"
          description: >-
            If one more of three servers fails, queue and cache return 503. The command selaras status says why. See
            docs/operating/failures.md#a-redis-server-is-missing.

      - alert: SelarasRedisMasterChangesOften
        expr: >-
          max by (job, cluster, namespace, env) (selaras_redis_failover_epoch)
          - max by (job, cluster, namespace, env) (selaras_redis_failover_epoch offset 10m) > 5
        labels: {severity: warning}
        annotations:
          summary: the nodes have chosen a Redis master {{ $value }} times in ten minutes
          description: The log of the nodes has the reason for each change. See docs/operating/failures.md#the-redis-master-changes-often.

      - alert: SelarasRedisEvicts
        expr: selaras_redis_warnings{setting="maxmemory-policy"} > 0
        labels: {severity: critical}
        annotations:
          summary: "the Redis of {{ $labels.instance }} has a maxmemory-policy that deletes keys"
          description: When Redis is full, stale fencing tokens are accepted, repeated requests take effect twice, and data can be lost. Set maxmemory-policy to noeviction. See docs/reference/redis.md#warnings.

      # Every node shows the losses of all, also after its restart, which resets selaras_redis_lost_round_trips_total.
      - alert: SelarasRedisLostData
        expr: max by (job, cluster, namespace, env) (selaras_redis_warnings{setting="data-loss"}) > 0
        labels: {severity: critical}
        annotations:
          summary: Redis has lost changes that were acknowledged
          description: Messages may be missing or be delivered again. selaras doctor says when and about how much. See docs/operating/failures.md#redis-has-lost-data.

      - alert: SelarasRedisLacksReplicas
        expr: >-
          selaras_redis_lacks_replicas == 1
          unless on (job, cluster, namespace, env, instance) selaras_redis_failover_epoch
        for: 15s
        labels: {severity: critical}
        annotations:
          summary: "the Redis of {{ $labels.instance }} has fewer replicas than redis.wait_replicas or min-replicas-to-write demands"
          description: >-
            Queue and cache return 503; locks keep working. Start the missing replicas. See
            docs/reference/redis.md#fail-over-of-an-external-redis.

      - alert: SelarasRedisDiskTooSmall
        expr: selaras_redis_warnings{setting="disk-space"} > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "the Redis of {{ $labels.instance }} is low on disk space"
          description: >-
            After a restart it may have no space for a copy of its data. Enlarge the disk before you restart a server;
            selaras doctor says by how much. See docs/operating/sizing.md.

      - alert: SelarasPageUnreadable
        expr: max by (job, cluster, namespace, env) (selaras_redis_warnings{setting="unreadable-pages"}) > 0
        for: 1m
        keep_firing_for: 5m     # a node warns only for a while after a consumer has asked
        labels: {severity: critical}
        annotations:
          summary: no copy of a page can be read, so its messages wait
          description: Start the nodes that are down. If the page is lost, restore a backup, or run selaras queue purge --lost. The logs of the nodes name it. See docs/operating/backlogs.md#a-page-cannot-be-read.

      - alert: SelarasPagesUnwritable
        expr: selaras_redis_warnings{setting="unwritable-pages"} > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot write pages"
          description: >-
            Deep queues will refuse messages at their Redis memory quota. Free up space on the disks, or consume
            messages. The node's log has the cause. See docs/operating/backlogs.md#when-the-disks-are-full.

      - alert: SelarasPagesLacking
        expr: selaras_pages_lacking > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} lacks {{ $value }} pages"
          description: >-
            Their messages have one copy fewer. Stop no other node until selaras wait-ready succeeds. See
            docs/operating/backlogs.md#turn-pages-on.

      - alert: SelarasPagesFillDisk
        # Within six hours. A burst that ends within ten minutes does not count.
        expr: predict_linear(selaras_pages_room_bytes[5m], 6 * 3600) <= 0 and selaras_pages > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "the pages of deep queues will soon have no space on the disk of {{ $labels.instance }}"
          description: When a majority of the disks is full, deep queues refuse messages. Consume them, or enlarge the disk of pages.dir. See docs/operating/backlogs.md#when-the-disks-are-full.

      - alert: SelarasRedisAtRisk
        expr: selaras_redis_warnings{setting!~"maxmemory-policy|data-loss|disk-space|unreadable-pages|unwritable-pages"} > 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} warns of {{ $labels.setting }} in Redis"
          description: The node's /status and its log say what is wrong and what to do. See docs/reference/redis.md#warnings.
