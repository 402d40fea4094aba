# Required pod affinity puts every replica beside its target, so a single target confines them all.
apiVersion: apps/v1
kind: Deployment
metadata: { name: db }
spec:
  replicas: 1
  selector: { matchLabels: { app: db } }
  template:
    metadata: { labels: { app: db } }
    spec:
      containers:
        - { name: app, image: nginx, resources: { requests: { cpu: 100m, memory: 128Mi } } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: same-node }
spec:
  replicas: 2
  selector: { matchLabels: { app: same-node } }
  template:
    metadata: { labels: { app: same-node } }
    spec:
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector: { matchLabels: { app: db } }
      containers:
        - { name: app, image: nginx, resources: { requests: { cpu: 100m, memory: 128Mi } } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: same-zone }
spec:
  replicas: 2
  selector: { matchLabels: { app: same-zone } }
  template:
    metadata: { labels: { app: same-zone } }
    spec:
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: topology.kubernetes.io/zone
              labelSelector: { matchLabels: { app: db } }
      containers:
        - { name: app, image: nginx, resources: { requests: { cpu: 100m, memory: 128Mi } } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: cache }
spec:
  replicas: 3
  selector: { matchLabels: { app: cache } }
  template:
    metadata: { labels: { app: cache } }
    spec:
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: DoNotSchedule
          labelSelector: { matchLabels: { app: cache } }
      containers:
        - { name: app, image: nginx, resources: { requests: { cpu: 100m, memory: 128Mi } } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 3
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: topology.kubernetes.io/zone
              labelSelector: { matchLabels: { app: cache } }
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: DoNotSchedule
          labelSelector: { matchLabels: { app: web } }
      containers:
        - { name: app, image: nginx, resources: { requests: { cpu: 100m, memory: 128Mi } } }
