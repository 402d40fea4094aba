# Pods on a lost node count against a full count/pods quota for as long as they exist.
# cluster: {controlPlanes: 1, workers: 3, zones: 3}
apiVersion: v1
kind: ResourceQuota
metadata:
  name: pods
  namespace: team
spec:
  hard:
    count/pods: '3'
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  namespace: team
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
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app: web
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: admin
  namespace: team
spec:
  replicas: 1
  selector:
    matchLabels:
      app: admin
  template:
    metadata:
      labels:
        app: admin
    spec:
      containers:
        - name: admin
          image: registry.example/admin:1
          resources:
            requests:
              cpu: 100m
