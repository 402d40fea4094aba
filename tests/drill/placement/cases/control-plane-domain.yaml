# The tainted control plane node is an empty domain, which caps a hard hostname constraint at one
# pod per worker unless it honors taints.
# cluster: {controlPlanes: 1, workers: 3, zones: 3}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: capped
spec:
  replicas: 3
  selector:
    matchLabels:
      app: capped
  template:
    metadata:
      labels:
        app: capped
    spec:
      containers:
        - name: capped
          image: registry.example/capped:1
          resources:
            requests:
              cpu: 100m
      topologySpreadConstraints:
        - maxSkew: 1
          whenUnsatisfiable: DoNotSchedule
          topologyKey: kubernetes.io/hostname
          labelSelector:
            matchLabels:
              app: capped
          matchLabelKeys:
            - pod-template-hash
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: honoring
spec:
  replicas: 4
  selector:
    matchLabels:
      app: honoring
  template:
    metadata:
      labels:
        app: honoring
    spec:
      containers:
        - name: honoring
          image: registry.example/honoring:1
          resources:
            requests:
              cpu: 100m
      topologySpreadConstraints:
        - maxSkew: 1
          whenUnsatisfiable: DoNotSchedule
          topologyKey: kubernetes.io/hostname
          labelSelector:
            matchLabels:
              app: honoring
          matchLabelKeys:
            - pod-template-hash
          nodeTaintsPolicy: Honor
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: capped
spec:
  selector:
    matchLabels:
      app: capped
  maxUnavailable: 1
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: honoring
spec:
  selector:
    matchLabels:
      app: honoring
  maxUnavailable: 1
