apiVersion: v1
kind: Pod
metadata:
  name: db
spec:
  containers:
    - name: mysql
      image: mysql:8.4
      env:
        - name: MYSQL_ROOT_PASSWORD
          value: lab-only
      livenessProbe:
        tcpSocket:
          port: 3306
        periodSeconds: 2
      startupProbe:
        tcpSocket:
          port: 3306
        periodSeconds: 2
        failureThreshold: 60
