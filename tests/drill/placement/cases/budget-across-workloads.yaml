# One budget covers two StatefulSets. The first evicted pod can’t leave its volume, and blocks the second.
# cluster: {controlPlanes: 1, workers: 4, zones: 2}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: hot
spec:
  replicas: 2
  serviceName: hot
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app: hot
  template:
    metadata:
      labels:
        app: hot
        tier: search
    spec:
      containers:
        - name: hot
          image: registry.example/hot:1
          resources:
            requests:
              cpu: 200m
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: topology.kubernetes.io/zone
              labelSelector:
                matchLabels:
                  app: hot
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 1Gi
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: warm
spec:
  replicas: 2
  serviceName: warm
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app: warm
  template:
    metadata:
      labels:
        app: warm
        tier: search
    spec:
      containers:
        - name: warm
          image: registry.example/warm:1
          resources:
            requests:
              cpu: 200m
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: topology.kubernetes.io/zone
              labelSelector:
                matchLabels:
                  app: warm
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 1Gi
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: search
spec:
  selector:
    matchLabels:
      tier: search
  maxUnavailable: 1
