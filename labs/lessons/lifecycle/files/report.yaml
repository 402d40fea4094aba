apiVersion: apps/v1
kind: Deployment
metadata:
  name: report
spec:
  selector:
    matchLabels:
      app: report
  template:
    metadata:
      labels:
        app: report
    spec:
      containers:
        - name: report
          image: polinux/stress
          command: [stress, --vm, '1', --vm-bytes, 250M, --vm-hang, '1']
          resources:
            limits:
              memory: 100Mi
