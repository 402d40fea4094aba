# Volumes make the first placement permanent, and only zookeeper requires different zones.
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: kafka }
spec:
  replicas: 3
  selector: { matchLabels: { app: kafka } }
  serviceName: kafka
  podManagementPolicy: Parallel
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 1Gi } }
  template:
    metadata: { labels: { app: kafka } }
    spec:
      containers:
        - { name: app, image: nginx, resources: { requests: { cpu: 900m, memory: 2Gi } } }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: postgres }
spec:
  replicas: 3
  selector: { matchLabels: { app: postgres } }
  serviceName: postgres
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 1Gi } }
  template:
    metadata: { labels: { app: postgres } }
    spec:
      containers:
        - { name: app, image: nginx, resources: { requests: { cpu: 500m, memory: 1Gi } } }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: zookeeper }
spec:
  replicas: 3
  selector: { matchLabels: { app: zookeeper } }
  serviceName: zookeeper
  podManagementPolicy: Parallel
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 1Gi } }
  template:
    metadata: { labels: { app: zookeeper } }
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: topology.kubernetes.io/zone
              labelSelector: { matchLabels: { app: zookeeper } }
      containers:
        - { name: app, image: nginx, resources: { requests: { cpu: 100m, memory: 128Mi } } }
