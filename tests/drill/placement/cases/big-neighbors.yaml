# Big neighbors fill whole zones, and the resource scores can then outweigh default spreading.
apiVersion: apps/v1
kind: Deployment
metadata: { name: big-b }
spec:
  replicas: 2
  selector: { matchLabels: { app: big-b } }
  template:
    metadata: { labels: { app: big-b } }
    spec:
      nodeSelector: { topology.kubernetes.io/zone: zone-b }
      containers:
        - { name: app, image: nginx, resources: { requests: { cpu: 1600m, memory: 3Gi } } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: big-c }
spec:
  replicas: 2
  selector: { matchLabels: { app: big-c } }
  template:
    metadata: { labels: { app: big-c } }
    spec:
      nodeSelector: { topology.kubernetes.io/zone: zone-c }
      containers:
        - { name: app, image: nginx, resources: { requests: { cpu: 1600m, memory: 3Gi } } }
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
      containers:
        - { name: app, image: nginx, resources: { requests: { cpu: 100m, memory: 128Mi } } }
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
        - { name: app, image: nginx, resources: { requests: { cpu: 100m, memory: 128Mi } } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: cache }
spec:
  replicas: 2
  selector: { matchLabels: { app: cache } }
  template:
    metadata: { labels: { app: cache } }
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: topology.kubernetes.io/zone
              labelSelector: { matchLabels: { app: cache } }
      containers:
        - { name: app, image: nginx, resources: { requests: { cpu: 100m, memory: 128Mi } } }
