# Hostname anti-affinity says nothing about zones, so neighbors decide whether two of a
# StatefulSet’s three pods share one. Their volumes then keep them there.
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: write }
spec:
  replicas: 3
  selector: { matchLabels: { app: write } }
  serviceName: write
  podManagementPolicy: Parallel
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 1Gi } }
  template:
    metadata: { labels: { app: write } }
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector: { matchLabels: { app: write } }
      containers:
        - { name: app, image: nginx, resources: { requests: { cpu: 300m, memory: 512Mi } } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: read }
spec:
  replicas: 3
  selector: { matchLabels: { app: read } }
  template:
    metadata: { labels: { app: read } }
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector: { matchLabels: { app: read } }
      containers:
        - { name: app, image: nginx, resources: { requests: { cpu: 100m, memory: 128Mi } } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: gateway }
spec:
  replicas: 2
  selector: { matchLabels: { app: gateway } }
  template:
    metadata: { labels: { app: gateway } }
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: topology.kubernetes.io/zone
              labelSelector: { matchLabels: { app: gateway } }
      containers:
        - { name: app, image: nginx, resources: { requests: { cpu: 100m, memory: 128Mi } } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: chunks-cache }
spec:
  replicas: 4
  selector: { matchLabels: { app: chunks-cache } }
  template:
    metadata: { labels: { app: chunks-cache } }
    spec:
      containers:
        - { name: app, image: nginx, resources: { requests: { cpu: '1', memory: 2560Mi } } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: results-cache }
spec:
  replicas: 1
  selector: { matchLabels: { app: results-cache } }
  template:
    metadata: { labels: { app: results-cache } }
    spec:
      containers:
        - { name: app, image: nginx, resources: { requests: { cpu: 100m, memory: 256Mi } } }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: write }
spec:
  maxUnavailable: 1
  selector: { matchLabels: { app: write } }
