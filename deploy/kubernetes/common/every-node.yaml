apiVersion: apps/v1
kind: Deployment
metadata: { name: any }
spec:
  template:
    spec:
      # A node stops within STARLING_STOP_DELAY plus 20 seconds.
      terminationGracePeriodSeconds: 35
      containers:
        - name: starling
          # A node does not listen until it has migrated the database, which can take long on a large site. This allows an hour.
          startupProbe:
            httpGet: { path: /healthz, port: http }
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 1800
          readinessProbe:
            httpGet: { path: /readyz, port: http }
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 3
          # /healthz does not depend on NATS or PostgreSQL, so their outages restart no pod.
          livenessProbe:
            httpGet: { path: /healthz, port: http }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
