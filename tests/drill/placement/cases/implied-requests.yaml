# Nothing has requests. They come from a limit, a LimitRange’s max and a pod-level limit.
# cluster: {controlPlanes: 1, workers: 4, zones: 2}
apiVersion: v1
kind: LimitRange
metadata:
  name: cap
  namespace: team
spec:
  limits:
    - type: Container
      max:
        memory: 2.5Gi
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: ranged
  namespace: team
spec:
  replicas: 1
  selector:
    matchLabels:
      app: ranged
  template:
    metadata:
      labels:
        app: ranged
    spec:
      containers:
        - name: ranged
          image: registry.example/ranged:1
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: limited
spec:
  replicas: 2
  selector:
    matchLabels:
      app: limited
  template:
    metadata:
      labels:
        app: limited
    spec:
      containers:
        - name: limited
          image: registry.example/limited:1
          resources:
            limits:
              memory: 2500M
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: pod-level
spec:
  replicas: 1
  selector:
    matchLabels:
      app: pod-level
  template:
    metadata:
      labels:
        app: pod-level
    spec:
      containers:
        - name: pod-level
          image: registry.example/pod-level:1
      resources:
        limits:
          memory: 2500Mi
