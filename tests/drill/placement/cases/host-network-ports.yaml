# hostNetwork turns container ports into host ports, so two ingresses exclude each other. UDP doesn’t
# conflict with TCP.
# cluster: {controlPlanes: 1, workers: 4, zones: 2}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: public
spec:
  replicas: 2
  selector:
    matchLabels:
      app: public
  template:
    metadata:
      labels:
        app: public
    spec:
      containers:
        - name: public
          image: registry.example/public:1
          resources:
            requests:
              cpu: 100m
          ports:
            - containerPort: 443
      hostNetwork: true
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: internal
spec:
  replicas: 2
  selector:
    matchLabels:
      app: internal
  template:
    metadata:
      labels:
        app: internal
    spec:
      containers:
        - name: internal
          image: registry.example/internal:1
          resources:
            requests:
              cpu: 100m
          ports:
            - containerPort: 443
      hostNetwork: true
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: quic
spec:
  replicas: 2
  selector:
    matchLabels:
      app: quic
  template:
    metadata:
      labels:
        app: quic
    spec:
      containers:
        - name: quic
          image: registry.example/quic:1
          resources:
            requests:
              cpu: 100m
          ports:
            - containerPort: 443
              hostPort: 443
              protocol: UDP
