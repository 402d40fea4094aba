# zone-a has two workers and the others have one, so spreading over nodes favors it, and a drain
# can leave a zone without a schedulable node.
# cluster: {controlPlanes: 3, workers: 4, zones: 3}
apiVersion: apps/v1
kind: Deployment
metadata: { name: by-node }
spec:
  replicas: 2
  selector: { matchLabels: { app: by-node } }
  template:
    metadata: { labels: { app: by-node } }
    spec:
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          labelSelector: { matchLabels: { app: by-node } }
      containers:
        - { name: app, image: nginx, resources: { requests: { cpu: 100m, memory: 128Mi } } }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: members }
spec:
  replicas: 3
  selector: { matchLabels: { app: members } }
  serviceName: members
  template:
    metadata: { labels: { app: members } }
    spec:
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          labelSelector: { matchLabels: { app: members } }
      containers:
        - { name: app, image: nginx, resources: { requests: { cpu: 100m, memory: 128Mi } } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: by-zone }
spec:
  replicas: 3
  selector: { matchLabels: { app: by-zone } }
  template:
    metadata: { labels: { app: by-zone } }
    spec:
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: DoNotSchedule
          labelSelector: { matchLabels: { app: by-zone } }
      containers:
        - { name: app, image: nginx, resources: { requests: { cpu: 100m, memory: 128Mi } } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: plain }
spec:
  replicas: 3
  selector: { matchLabels: { app: plain } }
  template:
    metadata: { labels: { app: plain } }
    spec:
      containers:
        - { name: app, image: nginx, resources: { requests: { cpu: 100m, memory: 128Mi } } }
