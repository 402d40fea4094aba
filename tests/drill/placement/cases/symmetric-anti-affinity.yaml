# web has no rules, but the database’s anti-affinity leaves it only one node.
# cluster: {controlPlanes: 1, workers: 4, zones: 3}
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata:
  name: database
value: 1000
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: db
spec:
  replicas: 3
  serviceName: db
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app: db
  template:
    metadata:
      labels:
        app: db
    spec:
      containers:
        - name: db
          image: registry.example/db:1
          resources:
            requests:
              cpu: 300m
      priorityClassName: database
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app: db
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app: web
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
              cpu: 100m
