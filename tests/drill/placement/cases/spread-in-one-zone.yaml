# A hard zone constraint counts only the zones that node affinity allows. Its terms are alternatives.
# cluster: {controlPlanes: 1, workers: 6, zones: 3}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: pinned
spec:
  replicas: 2
  selector:
    matchLabels:
      app: pinned
  template:
    metadata:
      labels:
        app: pinned
    spec:
      containers:
        - name: pinned
          image: registry.example/pinned:1
          resources:
            requests:
              cpu: 100m
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
              - matchExpressions:
                  - key: topology.kubernetes.io/zone
                    operator: NotIn
                    values:
                      - zone-a
                      - zone-c
      topologySpreadConstraints:
        - maxSkew: 1
          whenUnsatisfiable: DoNotSchedule
          topologyKey: topology.kubernetes.io/zone
          labelSelector:
            matchLabels:
              app: pinned
          matchLabelKeys:
            - pod-template-hash
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: either
spec:
  replicas: 2
  selector:
    matchLabels:
      app: either
  template:
    metadata:
      labels:
        app: either
    spec:
      containers:
        - name: either
          image: registry.example/either:1
          resources:
            requests:
              cpu: 100m
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
              - matchExpressions:
                  - key: topology.kubernetes.io/zone
                    operator: In
                    values:
                      - zone-b
              - matchExpressions:
                  - key: topology.kubernetes.io/zone
                    operator: In
                    values:
                      - zone-c
      topologySpreadConstraints:
        - maxSkew: 1
          whenUnsatisfiable: DoNotSchedule
          topologyKey: topology.kubernetes.io/zone
          labelSelector:
            matchLabels:
              app: either
          matchLabelKeys:
            - pod-template-hash
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: ignoring
spec:
  replicas: 2
  selector:
    matchLabels:
      app: ignoring
  template:
    metadata:
      labels:
        app: ignoring
    spec:
      containers:
        - name: ignoring
          image: registry.example/ignoring:1
          resources:
            requests:
              cpu: 100m
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
              - matchExpressions:
                  - key: topology.kubernetes.io/zone
                    operator: NotIn
                    values:
                      - zone-a
      topologySpreadConstraints:
        - maxSkew: 1
          whenUnsatisfiable: DoNotSchedule
          topologyKey: topology.kubernetes.io/zone
          labelSelector:
            matchLabels:
              app: ignoring
          matchLabelKeys:
            - pod-template-hash
          nodeAffinityPolicy: Ignore
