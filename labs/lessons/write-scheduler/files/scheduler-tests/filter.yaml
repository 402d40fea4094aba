apiVersion: apps/v1
kind: Deployment
metadata:
  name: careful
spec:
  replicas: 3
  selector:
    matchLabels:
      app: careful
  template:
    metadata:
      labels:
        app: careful
    spec:
      schedulerName: my-scheduler
      containers:
        - name: nginx
          image: nginx
