# A ReadWriteOnce claim ties two workloads to one node. An ephemeral claim ties nothing.
# cluster: {controlPlanes: 1, workers: 3, zones: 3}
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: uploads
spec:
  accessModes:
    - ReadWriteOnce
  resources:
    requests:
      storage: 1Gi
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: cms
spec:
  replicas: 1
  selector:
    matchLabels:
      app: cms
  template:
    metadata:
      labels:
        app: cms
    spec:
      containers:
        - name: cms
          image: registry.example/cms:1
          resources:
            requests:
              cpu: 100m
      volumes:
        - name: uploads
          persistentVolumeClaim:
            claimName: uploads
            readOnly: false
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: thumbnails
spec:
  replicas: 2
  selector:
    matchLabels:
      app: thumbnails
  template:
    metadata:
      labels:
        app: thumbnails
    spec:
      containers:
        - name: thumbnails
          image: registry.example/thumbnails:1
          resources:
            requests:
              cpu: 100m
      volumes:
        - name: uploads
          persistentVolumeClaim:
            claimName: uploads
            readOnly: true
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: render
spec:
  replicas: 2
  selector:
    matchLabels:
      app: render
  template:
    metadata:
      labels:
        app: render
    spec:
      containers:
        - name: render
          image: registry.example/render:1
          resources:
            requests:
              cpu: 100m
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app: render
      volumes:
        - name: scratch
          ephemeral:
            volumeClaimTemplate:
              spec:
                accessModes:
                  - ReadWriteOnce
                resources:
                  requests:
                    storage: 1Gi
