apiVersion: batch/v1
kind: Job
metadata:
  name: batch
spec:
  completions: 12
  parallelism: 12
  # One failed pod fails the whole Job.
  backoffLimit: 0
  template:
    spec:
      schedulerName: my-scheduler
      restartPolicy: Never
      containers:
        - name: work
          image: busybox
          command: [sleep, '5']
          resources:
            requests:
              cpu: '1'
