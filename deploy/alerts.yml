# Prometheus alerting rules. Copy this file and prometheus.yml to /etc/prometheus.
# When an alert fires, check `starling status` and the node's /readyz, then see docs/running/troubleshooting.md.
groups:
  - name: starling
    rules:
      - alert: StarlingAway
        expr: up{job="starling"} == 0
        for: 1m
        annotations:
          summary: '{{ $labels.instance }} is unreachable'
      - alert: StarlingNotReady
        expr: starling_ready == 0
        for: 2m
        annotations:
          summary: '{{ $labels.instance }} is not ready: the event log, PostgreSQL or NATS is unavailable, or a read model has stopped or is lagging'
      - alert: StarlingDamage
        expr: max by (part) (starling_damage) > 0
        annotations:
          summary: 'Stored data is damaged ({{ $labels.part }}): keep your backups, and see `starling status` for the remedy'
      # This also covers the problems that have no rule of their own.
      - alert: StarlingNotWell
        expr: max by (topic) (starling_findings{level=~"problem|degraded"}) > 0
        for: 15m
        annotations:
          summary: '`starling status` and the dashboard report trouble ({{ $labels.topic }}), with its remedy'
      # This also fires if there has never been a backup. Remove it if you back up with other tools.
      - alert: StarlingBackupOld
        expr: time() - max(starling_backup_sound_timestamp_seconds) > 36 * 3600
        for: 1h
        annotations:
          summary: 'There is no sound backup from the last 36 hours: see `starling status` and the output of your backup job'
      - alert: StarlingBackupBehind
        expr: max(starling_backup_lag_seconds) > 300 or max(starling_backup_failing) > 0
        for: 5m
        annotations:
          summary: 'The continuous backup is failing or more than five minutes behind: `starling status` shows the reason'
      # The search index does not affect readiness. The histogram counts only events that were applied within a minute.
      - alert: StarlingSearchBehind
        expr: max(starling_projection_lag_commits{projection="search"}) > 0 unless sum(increase(starling_projection_delay_seconds_count{projection="search"}[2m])) > 0
        for: 3m
        annotations:
          summary: 'Post searches are failing because the search index has stalled or is far behind: `starling status` shows its state'
      - alert: StarlingUsersNotServed
        expr: sum(starling_shards) < 256
        for: 1m
        annotations:
          summary: 'Writes are failing for some users because their shards have no actor node'
      - alert: StarlingLogCopyAway
        expr: max(starling_log_copies_answering) < max(starling_log_copies)
        for: 2m
        annotations:
          summary: 'Only {{ $value }} replicas of the event log are responding: restart the NATS server that `starling status` reports before another one fails'
      - alert: StarlingStorageLow
        expr: starling_storage_low > 0 or predict_linear(starling_storage_free_bytes[1d], 2 * 86400) < 0
        for: 30m
        annotations:
          summary: 'The {{ $labels.store }} store of {{ $labels.instance }} is almost full, or will be within two days: see `starling status`'
      - alert: StarlingRefuses
        expr: sum(rate(starling_graphql_errors_total{code=~"OVERLOADED|TIMEOUT"}[5m])) > 0.1
        for: 5m
        annotations:
          summary: 'Requests are failing: the event log is full or has no leader, PostgreSQL is unavailable, or the site is overloaded'
      - alert: StarlingPicturesRefused
        expr: sum(increase(starling_media_uploads_total{outcome="media-unavailable"}[15m])) > 3
        annotations:
          summary: 'Image uploads are failing: the media store is full or unavailable, or too many uploads are queued'
      - alert: StarlingPicturesSpared
        expr: max(starling_media_spared) > 0
        annotations:
          summary: 'Many images belong to posts that are missing from the read model, which may indicate data loss: see docs/running/media.md'
      - alert: StarlingDependencyFailing
        expr: max by (dependency) (starling_dependency_failing) > 0
        for: 5m
        annotations:
          summary: 'The dependency "{{ $labels.dependency }}" is failing: `starling status` shows the reason'
      - alert: StarlingWebhookBehind
        expr: max(starling_webhook_lag_seconds) > 300
        for: 5m
        annotations:
          summary: 'Webhook delivery is {{ $value | humanizeDuration }} behind: the receiver is failing or too slow, and `starling status` shows the last error'
      - alert: StarlingFederationFailing
        expr: sum(increase(starling_federation_deliveries_total{outcome=~"retry|rejected|unavailable"}[1h])) > 100 unless sum(increase(starling_federation_deliveries_total{outcome="delivered"}[1h])) > 0
        for: 15m
        annotations:
          summary: 'No delivery to another server has succeeded for an hour: run `starling federation check`'
      - alert: StarlingErasureOverdue
        expr: max(starling_erasure_overdue_seconds) > 86400
        for: 1h
        annotations:
          summary: 'Deleted content is not being erased on schedule: `starling status` shows the reason'
      - alert: StarlingMailLost
        expr: sum(increase(starling_mails_total{outcome="expired"}[1h])) > 0
        annotations:
          summary: 'Emails expired before the mail server accepted them: see docs/running/email.md'
      - alert: StarlingBug
        expr: sum by (instance) (increase(starling_graphql_errors_total{code="INTERNAL"}[10m])) > 0
        annotations:
          summary: '{{ $labels.instance }} returned an internal error: see its logs for details'
