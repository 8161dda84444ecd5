apiVersion: external-secrets.io/v1
kind: SecretStore
metadata:
  name: cache-endpoint
  namespace: app
spec:
  provider:
    aws:
      service: ParameterStore
      region: us-west-2 # The Region of this Kubernetes cluster, so that it needs nothing of a lost one.
      auth:
        jwt:
          serviceAccountRef:
            name: cache-endpoint
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: sessions-endpoint
  namespace: app
spec:
  refreshPolicy: Periodic
  refreshInterval: 15s # The default is one hour.
  secretStoreRef:
    kind: SecretStore
    name: cache-endpoint
  # One read of one parameter, so all values belong to the same host.
  dataFrom:
    - extract:
        key: /failover/sessions/endpoint
  target:
    name: sessions-endpoint
    # The Secret outlives this ExternalSecret. A Secret that is created again would restart no pod.
    creationPolicy: Orphan
    deletionPolicy: Retain # If somebody deletes the parameter, the pods keep their host.
    template:
      engineVersion: v2
      # The Secret gets only these keys. With the epoch in it, a new epoch of the same host would restart the pods.
      mergePolicy: Replace
      # In cluster mode and for a serverless cache, the member of the host is .configuration, not .primary.
      data:
        REDIS_HOST: "{{ .primary }}"
        REDIS_PORT: "{{ .port }}"
        REDIS_URL: '{{ if eq .tls "true" }}rediss{{ else }}redis{{ end }}://{{ .primary }}:{{ .port }}'
        # Only an IAM login needs these two. It also needs TLS, and the second label of a host with TLS is the id.
        # For a serverless cache, put this between the braces: regexReplaceAll "-[^-.]+[.].*" .configuration ""
        REDIS_CLUSTER_ID: '{{ index (splitList "." .primary) 1 }}'
        REDIS_REGION: "{{ .primaryRegion }}"
