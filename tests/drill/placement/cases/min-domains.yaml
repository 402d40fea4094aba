# With fewer zones than minDomains, each zone takes only maxSkew pods.
# cluster: {controlPlanes: 1, workers: 4, zones: 2}
apiVersion: apps/v1
kind: Deployment
metadata: { name: three-zones }
spec:
  replicas: 3
  selector: { matchLabels: { app: three-zones } }
  template:
    metadata: { labels: { app: three-zones } }
    spec:
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: DoNotSchedule
          labelSelector: { matchLabels: { app: three-zones } }
          minDomains: 3
      containers:
        - { name: app, image: nginx, resources: { requests: { cpu: 100m, memory: 128Mi } } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: two-zones }
spec:
  replicas: 4
  selector: { matchLabels: { app: two-zones } }
  template:
    metadata: { labels: { app: two-zones } }
    spec:
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: DoNotSchedule
          labelSelector: { matchLabels: { app: two-zones } }
          minDomains: 2
          nodeTaintsPolicy: Honor
      containers:
        - { name: app, image: nginx, resources: { requests: { cpu: 100m, memory: 128Mi } } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: any-zones }
spec:
  replicas: 4
  selector: { matchLabels: { app: any-zones } }
  template:
    metadata: { labels: { app: any-zones } }
    spec:
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: DoNotSchedule
          labelSelector: { matchLabels: { app: any-zones } }
          nodeTaintsPolicy: Honor
      containers:
        - { name: app, image: nginx, resources: { requests: { cpu: 100m, memory: 128Mi } } }
