const claim = `\
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: cache-data
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 1Gi
`;

const redis = `\
      containers:
      - name: redis
        image: redis:8
        args: [--appendonly, "yes"] # save every write to /data
        volumeMounts:
        - name: data
          mountPath: /data`;

const cache = `\
apiVersion: apps/v1
kind: Deployment
metadata:
  name: cache
spec:
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app: cache
  template:
    metadata:
      labels:
        app: cache
    spec:
${redis}
      volumes:
      - name: data
        persistentVolumeClaim:
          claimName: cache-data
`;

const db = `\
apiVersion: v1
kind: Service
metadata:
  name: db
spec:
  clusterIP: None
  selector:
    app: db
  ports:
  - port: 6379
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: db
spec:
  serviceName: db
  replicas: 2
  selector:
    matchLabels:
      app: db
  template:
    metadata:
      labels:
        app: db
    spec:
${redis}
  volumeClaimTemplates:
  - metadata:
      name: data
    spec:
      storageClassName: nfs
      accessModes: [ReadWriteOnce]
      resources:
        requests:
          storage: 1Gi
`;

export const manifests = { 'claim.yaml': claim, 'cache.yaml': cache, 'db.yaml': db };
