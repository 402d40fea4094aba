apiVersion: apps/v1
kind: Deployment
metadata:
  name: mine
spec:
  replicas: 2
  selector:
    matchLabels:
      app: mine
  template:
    metadata:
      labels:
        app: mine
    spec:
      schedulerName: my-scheduler
      containers:
        - name: nginx
          image: nginx
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: theirs
spec:
  replicas: 1
  selector:
    matchLabels:
      app: theirs
  template:
    metadata:
      labels:
        app: theirs
    spec:
      schedulerName: other-scheduler
      containers:
        - name: nginx
          image: nginx
