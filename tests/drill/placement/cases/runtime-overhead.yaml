# By their requests, three sandboxed pods fit on a node. With the overhead only one does, so a
# zone’s pods can’t all be replaced.
apiVersion: node.k8s.io/v1
kind: RuntimeClass
metadata: { name: kata }
handler: kata
overhead: { podFixed: { cpu: 500m, memory: 256Mi } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: sandboxed }
spec:
  replicas: 5
  selector: { matchLabels: { app: sandboxed } }
  template:
    metadata: { labels: { app: sandboxed } }
    spec:
      runtimeClassName: kata
      containers:
        - { name: app, image: nginx, resources: { requests: { cpu: 600m, memory: 128Mi } } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 2
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: DoNotSchedule
          labelSelector: { matchLabels: { app: web } }
      containers:
        - { name: app, image: nginx, resources: { requests: { cpu: 100m, memory: 128Mi } } }
