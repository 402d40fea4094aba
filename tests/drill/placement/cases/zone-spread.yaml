# maxSkew 2 lets two pods share a zone. A lost zone still counts as a domain, which keeps a hard
# constraint’s replacements Pending unless it honors taints.
apiVersion: apps/v1
kind: Deployment
metadata: { name: soft }
spec:
  replicas: 2
  selector: { matchLabels: { app: soft } }
  template:
    metadata: { labels: { app: soft } }
    spec:
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector: { matchLabels: { app: soft } }
      containers:
        - { name: app, image: nginx, resources: { requests: { cpu: 100m, memory: 128Mi } } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: hard }
spec:
  replicas: 3
  selector: { matchLabels: { app: hard } }
  template:
    metadata: { labels: { app: hard } }
    spec:
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: DoNotSchedule
          labelSelector: { matchLabels: { app: hard } }
      containers:
        - { name: app, image: nginx, resources: { requests: { cpu: 100m, memory: 128Mi } } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: honor }
spec:
  replicas: 3
  selector: { matchLabels: { app: honor } }
  template:
    metadata: { labels: { app: honor } }
    spec:
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: DoNotSchedule
          labelSelector: { matchLabels: { app: honor } }
          nodeTaintsPolicy: Honor
      containers:
        - { name: app, image: nginx, resources: { requests: { cpu: 100m, memory: 128Mi } } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: skew-two }
spec:
  replicas: 2
  selector: { matchLabels: { app: skew-two } }
  template:
    metadata: { labels: { app: skew-two } }
    spec:
      topologySpreadConstraints:
        - maxSkew: 2
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: DoNotSchedule
          labelSelector: { matchLabels: { app: skew-two } }
      containers:
        - { name: app, image: nginx, resources: { requests: { cpu: 100m, memory: 128Mi } } }
