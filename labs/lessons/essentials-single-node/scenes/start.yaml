start:
  {
    "atUs": 51360000,
    "machines": [
      {"name":"workstation","address":"10.0.0.5","role":"workstation","isOn":true,"units":[],"pods":[]},
      {
        "name": "lb",
        "address": "10.0.0.10",
        "role": "balancer",
        "isOn": true,
        "units": [{"name":"haproxy","state":"active","isFrozen":false,"pid":446,"balancer":{"servers":[{"name":"cp-1","isUp":true}]}}],
        "pods": []
      },
      {
        "name": "cp-1",
        "address": "10.0.0.21",
        "role": "control-plane",
        "isOn": true,
        "units": [{"name":"kubelet","state":"active","isFrozen":false,"pid":457}],
        "pods": [
          {"name":"kube-apiserver","state":"running","hasManifest":true,"isFrozen":false,"pid":469,"apiserver":{"isReady":true,"watches":54}},
          {
            "name": "etcd",
            "state": "running",
            "hasManifest": true,
            "isFrozen": false,
            "pid": 468,
            "etcd": {
              "memberId": "6cbdd801d2c800d9",
              "role": "leader",
              "term": 2,
              "commitIndex": 409,
              "appliedIndex": 409,
              "revision": 391,
              "voters": ["6cbdd801d2c800d9"],
              "leaderId": "6cbdd801d2c800d9"
            }
          },
          {"name":"kube-controller-manager","state":"running","hasManifest":true,"isFrozen":false,"pid":466,"manager":{"isLeader":true}},
          {"name":"kube-scheduler","state":"running","hasManifest":true,"isFrozen":false,"pid":467,"scheduler":{"isLeader":true}}
        ]
      },
      {
        "name": "worker-1",
        "address": "10.0.0.31",
        "role": "worker",
        "isOn": true,
        "units": [{"name":"kubelet","state":"active","isFrozen":false,"pid":394}],
        "pods": [],
        "application": {"isAnswering":false},
        "userPods": [{"name":"shop","count":1}],
        "guests": [{"name":"shop","count":1}]
      },
      {
        "name": "worker-2",
        "address": "10.0.0.32",
        "role": "worker",
        "isOn": true,
        "units": [{"name":"kubelet","state":"active","isFrozen":false,"pid":315}],
        "pods": [],
        "application": {"isAnswering":false},
        "userPods": [{"name":"shop","count":1}],
        "guests": [{"name":"shop","count":1}]
      }
    ],
    "links": [],
    "cluster": {
      "components": [
        {"host":"lb","name":"haproxy","status":"running"},
        {"host":"cp-1","name":"kube-apiserver","status":"running"},
        {"host":"cp-1","name":"etcd","status":"running","role":"leader"},
        {"host":"cp-1","name":"kube-controller-manager","status":"running","role":"leader"},
        {"host":"cp-1","name":"kube-scheduler","status":"running","role":"leader"},
        {"host":"cp-1","name":"kubelet","status":"running"},
        {"host":"cp-1","name":"containerd","status":"running"},
        {"host":"cp-1","name":"kube-proxy","status":"running"},
        {"host":"worker-1","name":"kubelet","status":"running"},
        {"host":"worker-1","name":"containerd","status":"running"},
        {"host":"worker-1","name":"kube-proxy","status":"running"},
        {"host":"worker-2","name":"kubelet","status":"running"},
        {"host":"worker-2","name":"containerd","status":"running"},
        {"host":"worker-2","name":"kube-proxy","status":"running"}
      ],
      "connections": [
        {"from":{"host":"workstation","name":"kubectl"},"to":{"host":"lb","name":"haproxy"},"status":"ok"},
        {"from":{"host":"lb","name":"haproxy"},"to":{"host":"cp-1","name":"kube-apiserver"},"status":"ok"},
        {"from":{"host":"cp-1","name":"kube-apiserver"},"to":{"host":"cp-1","name":"etcd"},"status":"ok"},
        {"from":{"host":"cp-1","name":"kube-controller-manager"},"to":{"host":"cp-1","name":"kube-apiserver"},"status":"ok"},
        {"from":{"host":"cp-1","name":"kube-scheduler"},"to":{"host":"cp-1","name":"kube-apiserver"},"status":"ok"},
        {"from":{"host":"cp-1","name":"kubelet"},"to":{"host":"cp-1","name":"kube-apiserver"},"status":"ok"},
        {"from":{"host":"cp-1","name":"kube-proxy"},"to":{"host":"lb","name":"haproxy"},"status":"ok"},
        {"from":{"host":"worker-1","name":"kubelet"},"to":{"host":"lb","name":"haproxy"},"status":"ok"},
        {"from":{"host":"worker-1","name":"kube-proxy"},"to":{"host":"lb","name":"haproxy"},"status":"ok"},
        {"from":{"host":"worker-2","name":"kubelet"},"to":{"host":"lb","name":"haproxy"},"status":"ok"},
        {"from":{"host":"worker-2","name":"kube-proxy"},"to":{"host":"lb","name":"haproxy"},"status":"ok"},
        {"from":{"host":"cp-1","name":"kubelet"},"to":{"host":"cp-1","name":"containerd"},"status":"ok"},
        {"from":{"host":"cp-1","name":"kube-apiserver"},"to":{"host":"cp-1","name":"kubelet"},"status":"ok"},
        {"from":{"host":"worker-1","name":"kubelet"},"to":{"host":"worker-1","name":"containerd"},"status":"ok"},
        {"from":{"host":"cp-1","name":"kube-apiserver"},"to":{"host":"worker-1","name":"kubelet"},"status":"ok"},
        {"from":{"host":"worker-2","name":"kubelet"},"to":{"host":"worker-2","name":"containerd"},"status":"ok"},
        {"from":{"host":"cp-1","name":"kube-apiserver"},"to":{"host":"worker-2","name":"kubelet"},"status":"ok"}
      ],
      "etcd": {"members":1,"available":1,"needed":1,"hasQuorum":true},
      "nodes": [
        {
          "name": "cp-1",
          "isReady": true,
          "conditions": [],
          "isCordoned": false,
          "taints": ["node-role.kubernetes.io/control-plane:NoSchedule"],
          "cpu": {"requested":850,"allocatable":2000},
          "memory": {"requested":251658240,"allocatable":4019286016},
          "podCIDR": "10.244.0.0/24"
        },
        {
          "name": "worker-1",
          "isReady": true,
          "conditions": [],
          "isCordoned": false,
          "taints": [],
          "cpu": {"requested":0,"allocatable":2000},
          "memory": {"requested":0,"allocatable":4019286016},
          "podCIDR": "10.244.2.0/24"
        },
        {
          "name": "worker-2",
          "isReady": true,
          "conditions": [],
          "isCordoned": false,
          "taints": [],
          "cpu": {"requested":0,"allocatable":2000},
          "memory": {"requested":0,"allocatable":4019286016},
          "podCIDR": "10.244.1.0/24"
        }
      ],
      "workloads": [
        {
          "kind": "Deployment",
          "namespace": "default",
          "name": "shop",
          "desired": 2,
          "ready": 2,
          "updated": 2,
          "replicaSets": [{"name":"shop-66c84df45b","desired":2,"current":2,"ready":2}]
        },
        {
          "kind": "Deployment",
          "namespace": "kube-system",
          "name": "coredns",
          "desired": 2,
          "ready": 2,
          "updated": 2,
          "replicaSets": [{"name":"coredns-5f666556b4","desired":2,"current":2,"ready":2}]
        },
        {"kind":"DaemonSet","namespace":"kube-system","name":"kube-proxy","desired":3,"ready":3,"replicaSets":[]}
      ],
      "pods": [
        {
          "namespace": "default",
          "name": "shop-66c84df45b-glmp7",
          "status": "Running",
          "isReady": true,
          "restarts": 0,
          "createdUs": 28000000,
          "node": "worker-2",
          "ip": "10.244.1.2",
          "replicaSet": "shop-66c84df45b",
          "isRunning": true,
          "owner": {"kind":"Deployment","name":"shop"}
        },
        {
          "namespace": "default",
          "name": "shop-66c84df45b-l25kc",
          "status": "Running",
          "isReady": true,
          "restarts": 0,
          "createdUs": 28000000,
          "node": "worker-1",
          "ip": "10.244.2.2",
          "replicaSet": "shop-66c84df45b",
          "isRunning": true,
          "owner": {"kind":"Deployment","name":"shop"}
        },
        {
          "namespace": "kube-system",
          "name": "coredns-5f666556b4-77d6t",
          "status": "Running",
          "isReady": true,
          "restarts": 0,
          "createdUs": 8000000,
          "node": "cp-1",
          "ip": "10.244.0.2",
          "replicaSet": "coredns-5f666556b4",
          "isRunning": true,
          "owner": {"kind":"Deployment","name":"coredns"}
        },
        {
          "namespace": "kube-system",
          "name": "coredns-5f666556b4-g55pj",
          "status": "Running",
          "isReady": true,
          "restarts": 0,
          "createdUs": 8000000,
          "node": "cp-1",
          "ip": "10.244.0.3",
          "replicaSet": "coredns-5f666556b4",
          "isRunning": true,
          "owner": {"kind":"Deployment","name":"coredns"}
        },
        {
          "namespace": "kube-system",
          "name": "etcd-cp-1",
          "status": "Running",
          "isReady": true,
          "restarts": 0,
          "createdUs": 4000000,
          "node": "cp-1",
          "ip": "10.0.0.21",
          "isRunning": true,
          "owner": {"kind":"Node","name":"cp-1"}
        },
        {
          "namespace": "kube-system",
          "name": "kube-apiserver-cp-1",
          "status": "Running",
          "isReady": true,
          "restarts": 0,
          "createdUs": 4000000,
          "node": "cp-1",
          "ip": "10.0.0.21",
          "isRunning": true,
          "owner": {"kind":"Node","name":"cp-1"}
        },
        {
          "namespace": "kube-system",
          "name": "kube-controller-manager-cp-1",
          "status": "Running",
          "isReady": true,
          "restarts": 0,
          "createdUs": 4000000,
          "node": "cp-1",
          "ip": "10.0.0.21",
          "isRunning": true,
          "owner": {"kind":"Node","name":"cp-1"}
        },
        {
          "namespace": "kube-system",
          "name": "kube-proxy-6mm4v",
          "status": "Running",
          "isReady": true,
          "restarts": 0,
          "createdUs": 8000000,
          "node": "cp-1",
          "ip": "10.0.0.21",
          "isRunning": true,
          "owner": {"kind":"DaemonSet","name":"kube-proxy"}
        },
        {
          "namespace": "kube-system",
          "name": "kube-proxy-88s9m",
          "status": "Running",
          "isReady": true,
          "restarts": 0,
          "createdUs": 13000000,
          "node": "worker-2",
          "ip": "10.0.0.32",
          "isRunning": true,
          "owner": {"kind":"DaemonSet","name":"kube-proxy"}
        },
        {
          "namespace": "kube-system",
          "name": "kube-proxy-js9zd",
          "status": "Running",
          "isReady": true,
          "restarts": 0,
          "createdUs": 13000000,
          "node": "worker-1",
          "ip": "10.0.0.31",
          "isRunning": true,
          "owner": {"kind":"DaemonSet","name":"kube-proxy"}
        },
        {
          "namespace": "kube-system",
          "name": "kube-scheduler-cp-1",
          "status": "Running",
          "isReady": true,
          "restarts": 0,
          "createdUs": 4000000,
          "node": "cp-1",
          "ip": "10.0.0.21",
          "isRunning": true,
          "owner": {"kind":"Node","name":"cp-1"}
        }
      ],
      "services": [
        {
          "namespace": "default",
          "name": "kubernetes",
          "type": "ClusterIP",
          "clusterIP": "10.96.0.1",
          "ports": [443],
          "portMappings": ["443/TCP → 6443"],
          "selector": "",
          "endpoints": [{"ip":"10.0.0.21","isReady":true}],
          "rules": {"cp-1":["10.0.0.21"],"worker-1":["10.0.0.21"],"worker-2":["10.0.0.21"]},
          "expectedRules": {}
        },
        {
          "namespace": "default",
          "name": "shop",
          "type": "NodePort",
          "clusterIP": "10.99.160.8",
          "ports": [80],
          "portMappings": ["80/TCP → 5678, node port 30080"],
          "selector": "app=shop",
          "endpoints": [{"ip":"10.244.1.2","isReady":true},{"ip":"10.244.2.2","isReady":true}],
          "rules": {"cp-1":["10.244.1.2","10.244.2.2"],"worker-1":["10.244.1.2","10.244.2.2"],"worker-2":["10.244.1.2","10.244.2.2"]},
          "expectedRules": {}
        },
        {
          "namespace": "kube-system",
          "name": "kube-dns",
          "type": "ClusterIP",
          "clusterIP": "10.96.0.10",
          "ports": [53,9153],
          "portMappings": ["53/UDP → 53","53/TCP → 53","9153/TCP → 9153"],
          "selector": "k8s-app=kube-dns",
          "endpoints": [{"ip":"10.244.0.2","isReady":true},{"ip":"10.244.0.3","isReady":true}],
          "rules": {"cp-1":["10.244.0.2","10.244.0.3"],"worker-1":["10.244.0.2","10.244.0.3"],"worker-2":["10.244.0.2","10.244.0.3"]},
          "expectedRules": {}
        }
      ],
      "storage": [],
      "requests": [],
      "programs": [],
      "hasPlaceholders": false
    },
    "health": {"api":{"level":"up"},"app":{"name":"shop","isServed":true,"level":"up"}}
  }
