# There’s enough CPU in total, but arrival order decides whether one node has room for a big pod.
apiVersion: apps/v1
kind: Deployment
metadata: { name: big }
spec:
  replicas: 2
  selector: { matchLabels: { app: big } }
  template:
    metadata: { labels: { app: big } }
    spec:
      containers:
        - { name: app, image: nginx, resources: { requests: { cpu: 1400m, memory: 128Mi } } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: medium }
spec:
  replicas: 3
  selector: { matchLabels: { app: medium } }
  template:
    metadata: { labels: { app: medium } }
    spec:
      containers:
        - { name: app, image: nginx, resources: { requests: { cpu: 700m, memory: 128Mi } } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: small }
spec:
  replicas: 4
  selector: { matchLabels: { app: small } }
  template:
    metadata: { labels: { app: small } }
    spec:
      containers:
        - { name: app, image: nginx, resources: { requests: { cpu: 350m, memory: 128Mi } } }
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
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: DoNotSchedule
          labelSelector: { matchLabels: { app: web } }
      containers:
        - { name: app, image: nginx, resources: { requests: { cpu: 50m, memory: 128Mi } } }
