# A DaemonSet in one zone leaves no room there, so a soft zone constraint can’t be met.
# cluster: {controlPlanes: 1, workers: 4, zones: 2}
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: cache
spec:
  selector:
    matchLabels:
      app: cache
  template:
    metadata:
      labels:
        app: cache
    spec:
      containers:
        - name: cache
          image: registry.example/cache:1
          resources:
            requests:
              cpu: 1200m
      priorityClassName: system-node-critical
      nodeSelector:
        topology.kubernetes.io/zone: zone-a
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: api
spec:
  replicas: 2
  selector:
    matchLabels:
      app: api
  template:
    metadata:
      labels:
        app: api
    spec:
      containers:
        - name: api
          image: registry.example/api:1
          resources:
            requests:
              cpu: 900m
      topologySpreadConstraints:
        - maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          topologyKey: topology.kubernetes.io/zone
          labelSelector:
            matchLabels:
              app: api
          matchLabelKeys:
            - pod-template-hash
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 2
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
        - name: web
          image: registry.example/web:1
          resources:
            requests:
              cpu: 50m
      topologySpreadConstraints:
        - maxSkew: 1
          whenUnsatisfiable: DoNotSchedule
          topologyKey: topology.kubernetes.io/zone
          labelSelector:
            matchLabels:
              app: web
          matchLabelKeys:
            - pod-template-hash
        - maxSkew: 1
          whenUnsatisfiable: DoNotSchedule
          topologyKey: kubernetes.io/hostname
          labelSelector:
            matchLabels:
              app: web
          matchLabelKeys:
            - pod-template-hash
