# Perfect zone spreading still puts half of four members in one zone. Five members are safe.
# cluster: {controlPlanes: 3, workers: 6, zones: 3}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: four
spec:
  replicas: 4
  serviceName: four
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app: four
  template:
    metadata:
      labels:
        app: four
    spec:
      containers:
        - name: four
          image: registry.example/four:1
          resources:
            requests:
              cpu: 100m
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app: four
      topologySpreadConstraints:
        - maxSkew: 1
          whenUnsatisfiable: DoNotSchedule
          topologyKey: topology.kubernetes.io/zone
          labelSelector:
            matchLabels:
              app: four
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: five
spec:
  replicas: 5
  serviceName: five
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app: five
  template:
    metadata:
      labels:
        app: five
    spec:
      containers:
        - name: five
          image: registry.example/five:1
          resources:
            requests:
              cpu: 100m
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app: five
      topologySpreadConstraints:
        - maxSkew: 1
          whenUnsatisfiable: DoNotSchedule
          topologyKey: topology.kubernetes.io/zone
          labelSelector:
            matchLabels:
              app: five
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: operator
spec:
  replicas: 2
  selector:
    matchLabels:
      app: operator
  template:
    metadata:
      labels:
        app: operator
    spec:
      containers:
        - name: operator
          image: registry.example/operator:1
          resources:
            requests:
              cpu: 100m
      nodeSelector:
        node-role.kubernetes.io/control-plane: ''
      tolerations:
        - key: node-role.kubernetes.io/control-plane
          effect: NoSchedule
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app: operator
