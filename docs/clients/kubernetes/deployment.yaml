apiVersion: apps/v1
kind: Deployment
metadata:
  name: app
  namespace: app
  annotations:
    # Reloader starts a rollout when the data of this Secret changes. It must run with --reload-strategy=annotations.
    secret.reloader.stakater.com/reload: sessions-endpoint
spec:
  replicas: 2
  # All new pods start at once, and an old pod stops only when a new one is ready. That needs room for twice the pods.
  strategy:
    type: RollingUpdate
    rollingUpdate: { maxSurge: 100%, maxUnavailable: 0 }
  selector:
    matchLabels: { app: app }
  template:
    metadata:
      labels: { app: app }
    spec:
      containers:
        - name: app
          image: registry.example.com/app:1.4.2 # Never a tag that moves, such as latest: a failover would release it.
          # Keep the variables that your application reads, in place of its own entries of these names.
          # With envFrom, such an entry would override the Secret, and keep the old host.
          env:
            - name: REDIS_HOST
              valueFrom:
                secretKeyRef: { name: sessions-endpoint, key: REDIS_HOST }
            - name: REDIS_PORT
              valueFrom:
                secretKeyRef: { name: sessions-endpoint, key: REDIS_PORT }
            - name: REDIS_URL
              valueFrom:
                secretKeyRef: { name: sessions-endpoint, key: REDIS_URL }
            - name: REDIS_CLUSTER_ID
              valueFrom:
                secretKeyRef: { name: sessions-endpoint, key: REDIS_CLUSTER_ID }
            - name: REDIS_REGION
              valueFrom:
                secretKeyRef: { name: sessions-endpoint, key: REDIS_REGION }
          readinessProbe:
            httpGet: { path: /ready, port: 8080 }
            periodSeconds: 2
