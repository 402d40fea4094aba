# strict’s 51% rounds up to both pods. packed’s budget looks fine, but it blocks a node’s second
# eviction, because the first pod’s replacement has no room.
# cluster: {controlPlanes: 1, workers: 3, zones: 3}
apiVersion: apps/v1
kind: Deployment
metadata: { name: strict }
spec:
  replicas: 2
  selector: { matchLabels: { app: strict } }
  template:
    metadata: { labels: { app: strict } }
    spec:
      containers:
        - { name: app, image: nginx, resources: { requests: { cpu: 50m, memory: 128Mi } } }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: strict }
spec:
  minAvailable: 51%
  selector: { matchLabels: { app: strict } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: packed }
spec:
  replicas: 6
  selector: { matchLabels: { app: packed } }
  template:
    metadata: { labels: { app: packed } }
    spec:
      containers:
        - { name: app, image: nginx, resources: { requests: { cpu: 750m, memory: 128Mi } } }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: packed }
spec:
  maxUnavailable: 1
  selector: { matchLabels: { app: packed } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 4
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers:
        - { name: app, image: nginx, resources: { requests: { cpu: 50m, memory: 128Mi } } }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: web }
spec:
  maxUnavailable: 1
  selector: { matchLabels: { app: web } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: api }
spec:
  replicas: 2
  selector: { matchLabels: { app: api } }
  template:
    metadata: { labels: { app: api } }
    spec:
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: DoNotSchedule
          labelSelector: { matchLabels: { app: api } }
      containers:
        - { name: app, image: nginx, resources: { requests: { cpu: 50m, memory: 128Mi } } }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: api }
spec:
  minAvailable: 1
  selector: { matchLabels: { app: api } }
