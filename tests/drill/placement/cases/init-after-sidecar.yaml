# An init container’s request adds to those of the sidecars before it, but not after it.
# cluster: {controlPlanes: 1, workers: 3, zones: 3}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: before
spec:
  replicas: 2
  selector:
    matchLabels:
      app: before
  template:
    metadata:
      labels:
        app: before
    spec:
      containers:
        - name: before
          image: registry.example/before:1
          resources:
            requests:
              cpu: 100m
      initContainers:
        - name: proxy
          image: registry.example/proxy:1
          resources:
            requests:
              cpu: 500m
          restartPolicy: Always
        - name: migrate
          image: registry.example/migrate:1
          resources:
            requests:
              cpu: 800m
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: after
spec:
  replicas: 2
  selector:
    matchLabels:
      app: after
  template:
    metadata:
      labels:
        app: after
    spec:
      containers:
        - name: after
          image: registry.example/after:1
          resources:
            requests:
              cpu: 100m
      initContainers:
        - name: migrate
          image: registry.example/migrate:1
          resources:
            requests:
              cpu: 800m
        - name: proxy
          image: registry.example/proxy:1
          resources:
            requests:
              cpu: 500m
          restartPolicy: Always
