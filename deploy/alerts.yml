# Alerts on what needs a person. prometheus.yml names this file: put both into /etc/prometheus.
# The first look for each of them: `starling status`, and /readyz of the node.
groups:
  - name: starling
    rules:
      - alert: StarlingAway
        expr: up{job="starling"} == 0
        for: 1m
        annotations:
          summary: '{{ $labels.instance }} does not answer'
      - alert: StarlingNotReady
        expr: starling_ready == 0
        for: 2m
        annotations:
          summary: '{{ $labels.instance }} is not ready: its log, database or NATS is away, or a read model is stopped or far behind'
      - alert: StarlingUsersNotServed
        expr: sum(starling_shards) < 256
        for: 1m
        annotations:
          summary: 'Some users can change nothing: too few actor nodes answer'
      - alert: StarlingLogCopyAway
        expr: max(starling_log_copies_answering) < max(starling_log_copies)
        for: 2m
        annotations:
          summary: 'Only {{ $value }} copies of the event log answer: start or restart the NATS server that `starling status` names, before another one fails'
      - alert: StarlingRefuses
        expr: sum(rate(starling_graphql_errors_total{code=~"OVERLOADED|TIMEOUT"}[5m])) > 0.1
        for: 5m
        annotations:
          summary: 'Requests are refused: the log has no room or no leader, the database is away, or there is too much to do'
      - alert: StarlingPicturesRefused
        expr: sum(increase(starling_media_uploads_total{outcome="media-unavailable"}[15m])) > 3
        annotations:
          summary: 'Pictures are refused: their store is full or away, or too many wait'
      - alert: StarlingPicturesSpared
        expr: max(starling_media_spared) > 0
        annotations:
          summary: 'Many pictures are for posts that the read model lacks: see docs/running/media.md'
      - alert: StarlingDependencyFailing
        expr: max by (dependency) (starling_dependency_failing) > 0
        for: 5m
        annotations:
          summary: 'The dependency "{{ $labels.dependency }}" is failing: `starling status` shows the reason'
      - alert: StarlingMailLost
        expr: sum(increase(starling_mails_total{outcome="expired"}[1h])) > 0
        annotations:
          summary: 'Emails expired before the mail server accepted them: see docs/running/email.md'
      - alert: StarlingBug
        expr: sum by (instance) (increase(starling_graphql_errors_total{code="INTERNAL"}[10m])) > 0
        annotations:
          summary: '{{ $labels.instance }} met a bug: its log has the error'
