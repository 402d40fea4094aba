# Only the StorageClass says that a StatefulSet is confined to one or two zones.
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: { name: one-zone }
provisioner: disk.example.com
volumeBindingMode: WaitForFirstConsumer
allowedTopologies:
  - matchLabelExpressions:
      - key: topology.kubernetes.io/zone
        values: [zone-b]
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: { name: two-zones }
provisioner: disk.example.com
volumeBindingMode: WaitForFirstConsumer
allowedTopologies:
  - matchLabelExpressions:
      - key: topology.kubernetes.io/zone
        values: [zone-b, zone-c]
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: { name: all-zones }
provisioner: disk.example.com
volumeBindingMode: WaitForFirstConsumer
allowedTopologies:
  - matchLabelExpressions:
      - key: topology.kubernetes.io/zone
        values: [zone-a, zone-b, zone-c]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: one }
spec:
  replicas: 3
  selector: { matchLabels: { app: one } }
  serviceName: one
  podManagementPolicy: Parallel
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        storageClassName: one-zone
        resources: { requests: { storage: 1Gi } }
  template:
    metadata: { labels: { app: one } }
    spec:
      containers:
        - { name: app, image: nginx, resources: { requests: { cpu: 100m, memory: 128Mi } } }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: two }
spec:
  replicas: 3
  selector: { matchLabels: { app: two } }
  serviceName: two
  podManagementPolicy: Parallel
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        storageClassName: two-zones
        resources: { requests: { storage: 1Gi } }
  template:
    metadata: { labels: { app: two } }
    spec:
      containers:
        - { name: app, image: nginx, resources: { requests: { cpu: 100m, memory: 128Mi } } }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: all }
spec:
  replicas: 3
  selector: { matchLabels: { app: all } }
  serviceName: all
  podManagementPolicy: Parallel
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        storageClassName: all-zones
        resources: { requests: { storage: 1Gi } }
  template:
    metadata: { labels: { app: all } }
    spec:
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: DoNotSchedule
          labelSelector: { matchLabels: { app: all } }
      containers:
        - { name: app, image: nginx, resources: { requests: { cpu: 100m, memory: 128Mi } } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 2
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: DoNotSchedule
          labelSelector: { matchLabels: { app: web } }
      containers:
        - { name: app, image: nginx, resources: { requests: { cpu: 100m, memory: 128Mi } } }
