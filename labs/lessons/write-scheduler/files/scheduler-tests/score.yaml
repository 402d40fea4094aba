apiVersion: apps/v1
kind: Deployment
metadata:
  name: spread
spec:
  replicas: 9
  selector:
    matchLabels:
      app: spread
  template:
    metadata:
      labels:
        app: spread
    spec:
      schedulerName: my-scheduler
      containers:
        - name: nginx
          image: nginx
