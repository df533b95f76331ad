# Run by AlertsIT; by hand: promtool test rules docker/prometheus/alerts.test.yml
# A good cluster, one without a node or a leader, one with every other fault at once, one of which no
# node leads, and one that is just good enough.
rule_files: [alerts.yml]
evaluation_interval: 15s

tests:
  - name: nothing is wrong
    interval: 15s
    input_series:
      - {series: 'up{job="selaras",instance="node-1:8001"}', values: 1x60}
      - {series: 'selaras_raft_is_leader{instance="node-1:8001"}', values: 1x60}
      - {series: 'selaras_raft_is_leader{instance="node-2:8001"}', values: 0x60}
      - {series: 'selaras_raft_has_leader{instance="node-1:8001"}', values: 1x60}
      - {series: 'selaras_raft_leader_changes_total{instance="node-1:8001"}', values: 1x60}
      - {series: 'selaras_raft_peer_lag_entries{peer="node-2"}', values: 3x60}
      - {series: 'selaras_raft_snapshot_failures_total{instance="node-1:8001"}', values: 2x60}
      - {series: 'selaras_requests_total{operation="POST /lock",status="200"}', values: 0+100x60}
      - {series: 'selaras_requests_total{operation="POST /lock",status="409"}', values: 0+100x60}
      - {series: 'selaras_request_duration_seconds_bucket{operation="POST /lock",waits="false",le="0.25"}', values: 0+100x60}
      - {series: 'selaras_request_duration_seconds_bucket{operation="POST /lock",waits="false",le="+Inf"}', values: 0+100x60}
      - {series: 'selaras_lock_table_bytes{instance="node-1:8001"}', values: 70x60}
      - {series: 'selaras_lock_table_limit_bytes{instance="node-1:8001"}', values: 100x60}
      - {series: 'selaras_queue_dead{queue="orders"}', values: 0x60}
      - {series: 'selaras_queue_dropped_total{queue="orders"}', values: 7x60}
      - {series: 'selaras_queue_oldest_age_seconds{queue="orders"}', values: 4x60}
      - {series: 'selaras_queue_oldest_running_seconds{queue="orders"}', values: 3500x60}
      - {series: 'selaras_queue_ignored_cancellations{queue="orders"}', values: 0x60}
      - {series: 'selaras_topic_blocked_seconds{topic="events",queue="orders"}', values: 4x60}
      - {series: 'selaras_schedule_late_seconds{schedule="nightly"}', values: 4x60}
      - {series: 'selaras_joins_standstill_seconds{queue="reports"}', values: 1700x60}
      - {series: 'selaras_transactions_oldest_age_seconds{instance="node-1:8001"}', values: 2x60}
      - {series: 'selaras_cache_silence_seconds{instance="node-1:8001"}', values: 0.4x60}
      - {series: 'selaras_cache_connected{instance="node-1:8001"}', values: 1x60}
      - {series: 'selaras_redis_up{instance="node-1:8001"}', values: 1x60}
      - {series: 'selaras_redis_warnings{instance="node-1:8001",setting="maxmemory-policy"}', values: 0x60}
      - {series: 'selaras_redis_warnings{instance="node-1:8001",setting="appendonly"}', values: 0x60}
      - {series: 'selaras_redis_warnings{instance="node-1:8001",setting="data-loss"}', values: 0x60}
      - {series: 'selaras_redis_lacks_replicas{instance="node-1:8001"}', values: 0x60}
      - {series: 'selaras_disk_free_bytes{instance="node-1:8001"}', values: 50x60}
      - {series: 'selaras_disk_size_bytes{instance="node-1:8001"}', values: 100x60}
      - {series: 'selaras_certificate_remaining_seconds{key="api.tls.certificate"}', values: 8000000x60}
      - {series: 'selaras_certificate_remaining_seconds{key="raft.tls.certificate"}', values: 28000x60}
      - {series: 'selaras_certificate_lifetime_seconds{key="raft.tls.certificate"}', values: 86400x60}
      - {series: 'selaras_certificate_reload_failed{key="raft.tls.certificate"}', values: 0x60}
      - {series: 'selaras_access_tokens_outdated{instance="node-1:8001"}', values: 0x60}
      - {series: 'selaras_damage_reports{instance="node-1:8001",kind="page"}', values: 0x60}
      - {series: 'selaras_damage_reports{instance="node-1:8001",kind="rollback"}', values: 0x60}
      - {series: 'selaras_damage_checked{instance="node-1:8001"}', values: 1x60}
      - {series: 'selaras_access_tokens_differ{instance="node-1:8001"}', values: 0x60}
    promql_expr_test:
      - {expr: 'count(ALERTS) or vector(0)', eval_time: 15m, exp_samples: [{value: 0}]}

  - name: a node down, and no leader, since nobody tells of one
    interval: 15s
    input_series:
      - {series: 'up{job="selaras",instance="node-1:8001"}', values: 1x4 0x60}
    alert_rule_test:
      - alertname: SelarasNodeDown
        eval_time: 5m
        exp_alerts:
          - exp_labels: {severity: critical, job: selaras, instance: "node-1:8001"}
            exp_annotations:
              summary: "node-1:8001 is not reporting metrics"
              description: If it is down and one more of three nodes fails, no lock can be acquired. Start the node again, or remove it from the cluster and from prometheus.yml. If it runs, Prometheus has no valid token for it; see docker/prometheus/prometheus.yml.
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing",severity="critical"})
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="SelarasNodeDown"}', value: 1}
          - {labels: '{alertname="SelarasNoLeader"}', value: 1}

  - name: every other fault
    interval: 15s
    input_series:
      - {series: 'selaras_raft_is_leader{instance="node-1:8001"}', values: 1x60}
      - {series: 'selaras_raft_has_leader{instance="node-2:8001"}', values: 0x60}
      - {series: 'selaras_raft_leader_changes_total{instance="node-2:8001"}', values: 0+1x60}
      - {series: 'selaras_raft_peer_lag_entries{peer="node-2"}', values: 5000x60}
      - {series: 'selaras_raft_snapshot_failures_total{instance="node-2:8001"}', values: 0x20 1x20 2x20}
      - {series: 'selaras_requests_total{operation="POST /lock",status="200"}', values: 0+100x60}
      - {series: 'selaras_requests_total{operation="POST /lock",status="503"}', values: 0+5x60}
      - {series: 'selaras_request_duration_seconds_bucket{operation="POST /lock",waits="false",le="0.5"}', values: 0+50x60}
      - {series: 'selaras_request_duration_seconds_bucket{operation="POST /lock",waits="false",le="1"}', values: 0+100x60}
      - {series: 'selaras_request_duration_seconds_bucket{operation="POST /lock",waits="false",le="+Inf"}', values: 0+100x60}
      - {series: 'selaras_lock_table_bytes{instance="node-1:8001"}', values: 90x60}
      - {series: 'selaras_lock_table_limit_bytes{instance="node-1:8001"}', values: 100x60}
      - {series: 'selaras_queue_dead{queue="orders"}', values: 2x60}
      - {series: 'selaras_queue_dropped_total{queue="orders"}', values: 0+1x60}
      - {series: 'selaras_queue_oldest_age_seconds{queue="orders"}', values: 400x60}
      - {series: 'selaras_queue_oldest_running_seconds{queue="orders"}', values: 3700x60}
      - {series: 'selaras_queue_ignored_cancellations{queue="orders"}', values: 1x60}
      - {series: 'selaras_topic_blocked_seconds{topic="events",queue="orders"}', values: 400x60}
      - {series: 'selaras_schedule_late_seconds{schedule="nightly"}', values: 400x60}
      - {series: 'selaras_joins_standstill_seconds{queue="reports"}', values: 1700+15x60}
      - {series: 'selaras_transactions_oldest_age_seconds{instance="node-1:8001"}', values: 400x60}
      - {series: 'selaras_cache_silence_seconds{instance="node-2:8001"}', values: 30x60}
      - {series: 'selaras_redis_up{instance="node-1:8001"}', values: 0x60}
      - {series: 'selaras_redis_warnings{instance="node-1:8001",setting="maxmemory-policy"}', values: 1x60}
      - {series: 'selaras_redis_warnings{instance="node-1:8001",setting="appendonly"}', values: 1x60}
      - {series: 'selaras_redis_lacks_replicas{instance="node-1:8001"}', values: 1x60}
      - {series: 'selaras_disk_free_bytes{instance="node-1:8001"}', values: 9x60}
      - {series: 'selaras_disk_size_bytes{instance="node-1:8001"}', values: 100x60}
      - {series: 'selaras_certificate_remaining_seconds{key="api.tls.certificate"}', values: 1200000x60}
      - {series: 'selaras_certificate_lifetime_seconds{key="api.tls.certificate"}', values: 7776000x60}
      - {series: 'selaras_certificate_reload_failed{key="api.tls.certificate"}', values: 1x60}
      - {series: 'selaras_access_tokens_outdated{instance="node-1:8001"}', values: 1x60}
      - {series: 'selaras_access_tokens_differ{instance="node-1:8001"}', values: 1x60}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="SelarasNodeWithoutLeader"}', value: 1}
          - {labels: '{alertname="SelarasManyElections"}', value: 1}
          - {labels: '{alertname="SelarasFollowerLags"}', value: 1}
          - {labels: '{alertname="SelarasNoSnapshot"}', value: 1}
          - {labels: '{alertname="SelarasDiskFull"}', value: 1}
          - {labels: '{alertname="SelarasCertificateEnds"}', value: 1}
          - {labels: '{alertname="SelarasCertificateRefused"}', value: 1}
          - {labels: '{alertname="SelarasTokensRefused"}', value: 1}
          - {labels: '{alertname="SelarasTokensDiffer"}', value: 1}
          - {labels: '{alertname="SelarasErrors"}', value: 1}
          - {labels: '{alertname="SelarasLocksSlow"}', value: 1}
          - {labels: '{alertname="SelarasLockTableFull"}', value: 1}
          - {labels: '{alertname="SelarasDeadLetters"}', value: 1}
          - {labels: '{alertname="SelarasMessagesDropped"}', value: 1}
          - {labels: '{alertname="SelarasSubscriptionBlocked"}', value: 1}
          - {labels: '{alertname="SelarasScheduleLate"}', value: 1}
          - {labels: '{alertname="SelarasJoinStandsStill"}', value: 1}
          - {labels: '{alertname="SelarasHandlerStuck"}', value: 1}
          - {labels: '{alertname="SelarasCancellationIgnored"}', value: 1}
          - {labels: '{alertname="SelarasQueueNotConsumed"}', value: 1}
          - {labels: '{alertname="SelarasTransactionInDoubt"}', value: 1}
          - {labels: '{alertname="SelarasCacheStale"}', value: 1}
          - {labels: '{alertname="SelarasRedisDown"}', value: 1}
          - {labels: '{alertname="SelarasRedisEvicts"}', value: 1}
          - {labels: '{alertname="SelarasRedisLacksReplicas"}', value: 1}
          - {labels: '{alertname="SelarasRedisAtRisk"}', value: 1}

  - name: recent discards alert from their first sample, and old ones do not
    interval: 15s
    input_series:
      - {series: 'selaras_queue_last_discard_seconds{queue="events",cause="ttl"}', values: 5+15x8}
      - {series: 'selaras_queue_last_discard_seconds{queue="old",cause="retention"}', values: 900+15x8}
      - {series: 'selaras_queue_last_discard_seconds{queue="prices",cause="dropped"}', values: 5+15x8}
      - {series: 'selaras_topic_last_discard_seconds{topic="orders",cause="no_subscription"}', values: 5+15x8}
    promql_expr_test:
      - expr: count by (alertname, queue, topic) (ALERTS{alertstate="firing",alertname=~"SelarasMessages.*"})
        eval_time: 1m
        exp_samples:
          - {labels: '{alertname="SelarasMessagesExpired",queue="events"}', value: 1}
          - {labels: '{alertname="SelarasMessagesUnrouted",topic="orders"}', value: 1}

  - name: a small disk of Redis is one alert
    interval: 15s
    input_series:
      - {series: 'selaras_raft_is_leader{instance="node-1:8001"}', values: 1x60}
      - {series: 'selaras_redis_warnings{instance="node-1:8001",setting="disk-space"}', values: 1x60}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 2m
        exp_samples:
          - {labels: '{alertname="SelarasRedisDiskTooSmall"}', value: 1}

  - name: damage is a warning and a rollback is critical, at once and until they are dismissed
    interval: 15s
    input_series:
      - {series: 'selaras_raft_is_leader{instance="node-1:8001"}', values: 1x60}
      - {series: 'selaras_damage_reports{instance="node-1:8001",kind="raft-log"}', values: 0x3 1x30 0x30}
      - {series: 'selaras_damage_reports{instance="node-2:8001",kind="rollback"}', values: 0x3 1x30 0x30}
      - {series: 'selaras_damage_checked{instance="node-3:8001"}', values: 0x60}
    promql_expr_test:
      - expr: count by (alertname, severity) (ALERTS{alertstate="firing"})
        eval_time: 1m
        exp_samples:
          - {labels: '{alertname="SelarasDamagedFiles",severity="warning"}', value: 1}
          - {labels: '{alertname="SelarasRolledBack",severity="critical"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="SelarasDamageUnknown"}', value: 1}

  - name: a loss in Redis that all nodes show is one alert, at once and until the warning ends
    interval: 15s
    input_series:
      - {series: 'selaras_raft_is_leader{instance="node-1:8001"}', values: 1x60}
      - {series: 'selaras_redis_warnings{instance="node-1:8001",setting="data-loss"}', values: 0x3 1x30 0x30}
      - {series: 'selaras_redis_warnings{instance="node-2:8001",setting="data-loss"}', values: 0x3 1x30 0x30}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 1m
        exp_samples:
          - {labels: '{alertname="SelarasRedisLostData"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="SelarasRedisLostData"}', value: 1}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 12m
        exp_samples: []

  - name: nodes that are there and of which none leads, and a cache that is cut off
    interval: 15s
    input_series:
      - {series: 'selaras_raft_is_leader{instance="node-1:8001"}', values: 0x60}
      - {series: 'selaras_raft_is_leader{instance="node-2:8001"}', values: 0x60}
      - {series: 'selaras_cache_silence_seconds{instance="node-1:8001"}', values: 0x60}
      - {series: 'selaras_cache_connected{instance="node-1:8001"}', values: 0x60}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="SelarasNoLeader"}', value: 1}
          - {labels: '{alertname="SelarasCacheStale"}', value: 1}

  - name: what is just not too much, and what is over soon
    interval: 15s
    input_series:
      - {series: 'up{job="selaras",instance="node-1:8001"}', values: 1x4 0 1x60}
      - {series: 'selaras_raft_is_leader{instance="node-1:8001"}', values: 1x60}
      - {series: 'selaras_raft_has_leader{instance="node-1:8001"}', values: 1x4 0 1x60}
      - {series: 'selaras_raft_peer_lag_entries{peer="node-2"}', values: 1000x60}
      - {series: 'selaras_raft_peer_lag_entries{peer="node-3"}', values: 0x4 5000x3 0x60}
      - {series: 'selaras_queue_dead{queue="orders"}', values: 0x4 2x3 0x60}
      - {series: 'selaras_queue_oldest_age_seconds{queue="orders"}', values: 300x60}
      - {series: 'selaras_transactions_oldest_age_seconds{instance="node-1:8001"}', values: 300x60}
      - {series: 'selaras_cache_silence_seconds{instance="node-1:8001"}', values: 2x60}
      - {series: 'selaras_cache_connected{instance="node-1:8001"}', values: 1x60}
      - {series: 'selaras_redis_up{instance="node-1:8001"}', values: 1x60}
    promql_expr_test:
      - {expr: 'count(ALERTS{alertstate="firing"}) or vector(0)', eval_time: 1m30s, exp_samples: [{value: 0}]}
      - {expr: 'count(ALERTS{alertstate="firing"}) or vector(0)', eval_time: 2m, exp_samples: [{value: 0}]}
      - {expr: 'count(ALERTS) or vector(0)', eval_time: 15m, exp_samples: [{value: 0}]}

  - name: own Redis servers, of which prod waits for two, staging changes its master often, and test had a rolling restart
    interval: 15s
    input_series:
      - {series: 'selaras_raft_is_leader{cluster="prod",instance="node-1:8001"}', values: 1x60}
      - {series: 'selaras_redis_lacks_replicas{cluster="prod",instance="node-1:8001"}', values: 1x60}
      - {series: 'selaras_redis_failover_epoch{cluster="prod",instance="node-1:8001"}', values: 90x60}
      - {series: 'selaras_redis_failover_state{cluster="prod",instance="node-1:8001",state="serving"}', values: 0x60}
      - {series: 'selaras_redis_failover_state{cluster="prod",instance="node-1:8001",state="waiting"}', values: 1x60}
      - {series: 'selaras_redis_failover_server_ready{cluster="prod",instance="node-1:8001",member="node-1"}', values: 1x60}
      - {series: 'selaras_redis_failover_server_ready{cluster="prod",instance="node-1:8001",member="node-2"}', values: 0x60}
      - {series: 'selaras_redis_failover_server_ready{cluster="prod",instance="node-2:8001",member="node-2"}', values: 0x60}
      - {series: 'selaras_redis_failover_server_ready{cluster="prod",instance="node-1:8001",member="node-3"}', values: 0x60}
      - {series: 'selaras_redis_failover_epoch{cluster="staging",instance="node-1:8001"}', values: 1x20 2+1x5 7x40}
      - {series: 'selaras_redis_failover_epoch{cluster="test",instance="node-1:8001"}', values: 40x20 41+1x4 45x40}
      # a node that has just started has not read its log yet
      - {series: 'selaras_redis_failover_epoch{cluster="test",instance="node-2:8001"}', values: 0x10 40x9 41+1x4 45x40}
      - {series: 'selaras_redis_failover_state{cluster="test",instance="node-1:8001",state="serving"}', values: 1x46 0 0 1x20}
      - {series: 'selaras_redis_failover_state{cluster="test",instance="node-1:8001",state="waiting"}', values: 0x60}
      - {series: 'selaras_redis_failover_server_ready{cluster="test",instance="node-1:8001",member="node-2"}', values: 1x30 0x18 1x20}
    promql_expr_test:
      - expr: count by (alertname, cluster, member) (ALERTS{alertstate="firing"})
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="SelarasRedisWaits",cluster="prod"}', value: 1}
          - {labels: '{alertname="SelarasRedisServerMissing",cluster="prod",member="node-2"}', value: 1}
          - {labels: '{alertname="SelarasRedisServerMissing",cluster="prod",member="node-3"}', value: 1}
          - {labels: '{alertname="SelarasRedisMasterChangesOften",cluster="staging"}', value: 1}

  - name: two clusters with the same names of nodes and queues, of which only prod has faults
    interval: 15s
    input_series:
      - {series: 'selaras_raft_is_leader{job="selaras",cluster="prod",instance="node-1:8001"}', values: 0x60}
      - {series: 'selaras_raft_is_leader{job="selaras",cluster="staging",instance="node-1:8001"}', values: 1x60}
      - {series: 'selaras_raft_leader_changes_total{job="selaras",cluster="prod",instance="node-1:8001"}', values: 0+1x60}
      - {series: 'selaras_raft_leader_changes_total{job="selaras",cluster="staging",instance="node-1:8001"}', values: 1x60}
      - {series: 'selaras_raft_peer_lag_entries{job="selaras",cluster="prod",instance="node-1:8001",peer="node-2"}', values: 5000x60}
      - {series: 'selaras_raft_peer_lag_entries{job="selaras",cluster="staging",instance="node-1:8001",peer="node-2"}', values: 0x60}
      - {series: 'selaras_requests_total{job="selaras",cluster="prod",instance="node-1:8001",operation="POST /lock",status="200"}', values: 0+100x60}
      - {series: 'selaras_requests_total{job="selaras",cluster="staging",instance="node-1:8001",operation="POST /lock",status="200"}', values: 0+100000x60}
      - {series: 'selaras_requests_total{job="selaras",cluster="prod",instance="node-1:8001",operation="POST /lock",status="503"}', values: 0+5x60}
      - {series: 'selaras_requests_total{job="selaras",cluster="staging",instance="node-1:8001",operation="POST /lock",status="503"}', values: 0x60}
      - {series: 'selaras_request_duration_seconds_bucket{job="selaras",cluster="prod",instance="node-1:8001",operation="POST /lock",waits="false",le="0.5"}', values: 0+50x60}
      - {series: 'selaras_request_duration_seconds_bucket{job="selaras",cluster="staging",instance="node-1:8001",operation="POST /lock",waits="false",le="0.5"}', values: 0+100000x60}
      - {series: 'selaras_request_duration_seconds_bucket{job="selaras",cluster="prod",instance="node-1:8001",operation="POST /lock",waits="false",le="1"}', values: 0+100x60}
      - {series: 'selaras_request_duration_seconds_bucket{job="selaras",cluster="staging",instance="node-1:8001",operation="POST /lock",waits="false",le="1"}', values: 0+100000x60}
      - {series: 'selaras_request_duration_seconds_bucket{job="selaras",cluster="prod",instance="node-1:8001",operation="POST /lock",waits="false",le="+Inf"}', values: 0+100x60}
      - {series: 'selaras_request_duration_seconds_bucket{job="selaras",cluster="staging",instance="node-1:8001",operation="POST /lock",waits="false",le="+Inf"}', values: 0+100000x60}
      - {series: 'selaras_queue_dead{job="selaras",cluster="prod",instance="node-1:8001",queue="orders"}', values: 2x60}
      - {series: 'selaras_queue_dead{job="selaras",cluster="staging",instance="node-1:8001",queue="orders"}', values: 0x60}
      - {series: 'selaras_queue_oldest_age_seconds{job="selaras",cluster="prod",instance="node-1:8001",queue="orders"}', values: 400x60}
      - {series: 'selaras_queue_oldest_age_seconds{job="selaras",cluster="staging",instance="node-1:8001",queue="orders"}', values: 0x60}
      - {series: 'selaras_transactions_oldest_age_seconds{job="selaras",cluster="prod",instance="node-1:8001"}', values: 400x60}
      - {series: 'selaras_transactions_oldest_age_seconds{job="selaras",cluster="staging",instance="node-1:8001"}', values: 0x60}
    promql_expr_test:
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing"})
        eval_time: 12m
        exp_samples:
          - {labels: '{alertname="SelarasNoLeader",cluster="prod"}', value: 1}
          - {labels: '{alertname="SelarasManyElections",cluster="prod"}', value: 1}
          - {labels: '{alertname="SelarasFollowerLags",cluster="prod"}', value: 1}
          - {labels: '{alertname="SelarasErrors",cluster="prod"}', value: 1}
          - {labels: '{alertname="SelarasLocksSlow",cluster="prod"}', value: 1}
          - {labels: '{alertname="SelarasDeadLetters",cluster="prod"}', value: 1}
          - {labels: '{alertname="SelarasQueueNotConsumed",cluster="prod"}', value: 1}
          - {labels: '{alertname="SelarasTransactionInDoubt",cluster="prod"}', value: 1}

  - name: clusters in several jobs, one of which is down, and in several namespaces, one of which has lost its Redis
    interval: 15s
    input_series:
      - {series: 'up{job="selaras-prod",instance="node-1:8001"}', values: 0x60}
      - {series: 'selaras_raft_is_leader{job="selaras",namespace="a",instance="node-1:8001"}', values: 1x60}
      - {series: 'selaras_cache_connected{job="selaras",namespace="a",instance="node-1:8001"}', values: 0x60}
      - {series: 'selaras_redis_up{job="selaras",namespace="b",instance="node-1:8001"}', values: 0x60}
    promql_expr_test:
      - expr: count by (alertname, job, namespace) (ALERTS{alertstate="firing"})
        eval_time: 5m
        exp_samples:
          - {labels: '{alertname="SelarasNodeDown",job="selaras-prod"}', value: 1}
          - {labels: '{alertname="SelarasNoLeader",job="selaras-prod"}', value: 1}
          - {labels: '{alertname="SelarasCacheStale",job="selaras",namespace="a"}', value: 1}
          - {labels: '{alertname="SelarasRedisDown",job="selaras",namespace="b"}', value: 1}

  - name: limits of queues, topics and the cluster
    interval: 15s
    input_series:
      - {series: 'selaras_raft_is_leader{instance="node-1:8001"}', values: 1x80}
      - {series: 'selaras_queue_full_ratio{queue="calm",limit="messages"}', values: 0.79x80}
      - {series: 'selaras_queue_full_in_seconds{queue="calm",limit="messages"}', values: 30000x80}
      - {series: 'selaras_queue_full_ratio{queue="burst",limit="messages"}', values: 0.1x80}
      - {series: 'selaras_queue_full_in_seconds{queue="burst",limit="messages"}', values: 600x20 stale}
      - {series: 'selaras_queue_full_ratio{queue="deep",limit="bytes"}', values: 0.85x80}
      - {series: 'selaras_queue_full_ratio{queue="fast",limit="memory_share"}', values: 0.1x80}
      - {series: 'selaras_queue_full_in_seconds{queue="fast",limit="memory_share"}', values: 7200x80}
      - {series: 'selaras_queue_full_ratio{instance="node-1:8001",queue="full",limit="messages"}', values: 1x80}
      - {series: 'selaras_queue_full_ratio{instance="node-2:8001",queue="full",limit="messages"}', values: 0.9x80}
      - {series: 'selaras_topic_full_ratio{topic="calm",limit="messages"}', values: 0.5x80}
      - {series: 'selaras_topic_full_ratio{topic="stuck",limit="messages"}', values: 0.9x80}
      - {series: 'selaras_cluster_full_ratio{limit="memory"}', values: 0.9x80}
      - {series: 'selaras_cluster_full_ratio{limit="all_messages"}', values: 1x80}
    promql_expr_test:
      - expr: count without (alertstate, severity) (ALERTS{alertstate="firing"})
        eval_time: 15m
        exp_samples:
          - {labels: '{alertname="SelarasQueueFillsUp",queue="deep"}', value: 1}
          - {labels: '{alertname="SelarasQueueFillsUp",queue="fast"}', value: 1}
          - {labels: '{alertname="SelarasQueueFull",queue="full",limit="messages"}', value: 1}
          - {labels: '{alertname="SelarasTopicFillsUp",topic="stuck"}', value: 1}
          - {labels: '{alertname="SelarasClusterFillsUp",limit="memory"}', value: 1}
          - {labels: '{alertname="SelarasClusterFull",limit="all_messages"}', value: 1}

  - name: pages, with a page that all nodes warn of, a short repair, a burst, and a full disk that no page needs
    interval: 15s
    input_series:
      - {series: 'selaras_raft_is_leader{instance="calm"}', values: 1x100}
      - {series: 'selaras_redis_warnings{instance="calm",setting="unreadable-pages"}', values: 1x100}
      - {series: 'selaras_redis_warnings{instance="full",setting="unreadable-pages"}', values: 1x100}
      - {series: 'selaras_redis_warnings{instance="full",setting="unwritable-pages"}', values: 1x100}
      - {series: 'selaras_pages_lacking{instance="calm"}', values: 0x30 900x40 0x30}
      - {series: 'selaras_pages_lacking{instance="full"}', values: 7x100}
      - {series: 'selaras_pages{instance="calm"}', values: 900x100}
      - {series: 'selaras_pages{instance="burst"}', values: 900x100}
      - {series: 'selaras_pages{instance="fast"}', values: 900x100}
      - {series: 'selaras_pages{instance="full"}', values: 900x100}
      - {series: 'selaras_pages{instance="unused"}', values: 0x100}
      - {series: 'selaras_pages_room_bytes{instance="calm"}', values: 100000-10x100}
      - {series: 'selaras_pages_room_bytes{instance="burst"}', values: 100000-1000x36 64000x64}
      - {series: 'selaras_pages_room_bytes{instance="fast"}', values: 100000-100x100}
      - {series: 'selaras_pages_room_bytes{instance="full"}', values: 0x100}
      - {series: 'selaras_pages_room_bytes{instance="unused"}', values: 0x100}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 17m
        exp_samples:
          - {labels: '{alertname="SelarasPageUnreadable"}', value: 1}
          - {labels: '{alertname="SelarasPagesUnwritable",instance="full"}', value: 1}
          - {labels: '{alertname="SelarasPagesLacking",instance="full"}', value: 1}
          - {labels: '{alertname="SelarasPagesFillDisk",instance="fast"}', value: 1}
          - {labels: '{alertname="SelarasPagesFillDisk",instance="full"}', value: 1}

  - name: a disk that stalls, one that is slow like all others, and a short slowdown
    interval: 15s
    input_series:
      - {series: 'selaras_disk_slow{instance="stalls",disk="redis"}', values: 1x20}
      - {series: 'selaras_disk_slow{instance="steady",disk="raft"}', values: 0x20}
      - {series: 'selaras_disk_sync_seconds{instance="steady",disk="raft"}', values: 0.08x20}
      - {series: 'selaras_disk_slow{instance="brief",disk="raft"}', values: 0x13 1x3 0x3}
      - {series: 'selaras_disk_sync_seconds{instance="brief",disk="raft"}', values: 0.002x20}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing",disk!=""})
        eval_time: 4m
        exp_samples:
          - {labels: '{alertname="SelarasSlowDisk",instance="stalls"}', value: 1}
          - {labels: '{alertname="SelarasSlowDisk",instance="steady"}', value: 1}
