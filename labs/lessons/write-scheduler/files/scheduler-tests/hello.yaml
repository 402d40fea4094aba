apiVersion: v1
kind: Pod
metadata:
  name: hello
spec:
  schedulerName: my-scheduler
  containers:
    - name: nginx
      image: nginx
