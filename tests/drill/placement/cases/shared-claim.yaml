# Replicas that share a ReadWriteOnce claim all follow it to one node. ReadWriteMany frees them.
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: uploads }
spec:
  accessModes: [ReadWriteOnce]
  resources: { requests: { storage: 1Gi } }
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: assets }
spec:
  accessModes: [ReadWriteMany]
  resources: { requests: { storage: 1Gi } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: cms }
spec:
  replicas: 3
  selector: { matchLabels: { app: cms } }
  template:
    metadata: { labels: { app: cms } }
    spec:
      volumes:
        - name: data
          persistentVolumeClaim: { claimName: uploads }
      containers:
        - { name: app, image: nginx, resources: { requests: { cpu: 100m, memory: 128Mi } } }
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: static }
spec:
  replicas: 3
  selector: { matchLabels: { app: static } }
  template:
    metadata: { labels: { app: static } }
    spec:
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: DoNotSchedule
          labelSelector: { matchLabels: { app: static } }
      volumes:
        - name: data
          persistentVolumeClaim: { claimName: assets }
      containers:
        - { name: app, image: nginx, resources: { requests: { cpu: 100m, memory: 128Mi } } }
