apiVersion: v1
kind: Pod
metadata:
  name: shop
  labels:
    app: shop
spec:
  initContainers:
    - name: download
      image: busybox
      command:
        - sh
        - -c
        - until wget -O /site/index.html http://catalog; do sleep 5; done
      volumeMounts:
        - name: site
          mountPath: /site
  containers:
    - name: nginx
      image: nginx
      volumeMounts:
        - name: site
          mountPath: /usr/share/nginx/html
      readinessProbe:
        httpGet:
          path: /index.html
          port: 80
        periodSeconds: 5
      lifecycle:
        preStop:
          sleep:
            seconds: 60
  terminationGracePeriodSeconds: 90
  volumes:
    - name: site
      emptyDir: {}
---
apiVersion: v1
kind: Service
metadata:
  name: shop
spec:
  selector:
    app: shop
  ports:
    - port: 80
