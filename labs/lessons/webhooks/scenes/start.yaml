start:
  {
    "atUs": 53180000,
    "machines": [
      {"name":"workstation","address":"10.0.0.5","role":"workstation","isOn":true,"units":[],"pods":[]},
      {
        "name": "lb",
        "address": "10.0.0.10",
        "role": "balancer",
        "isOn": true,
        "units": [
          {
            "name": "haproxy",
            "state": "active",
            "isFrozen": false,
            "pid": 319,
            "balancer": {"servers":[{"name":"cp-1","isUp":true},{"name":"cp-2","isUp":true},{"name":"cp-3","isUp":true}]}
          }
        ],
        "pods": []
      },
      {
        "name": "cp-1",
        "address": "10.0.0.21",
        "role": "control-plane",
        "isOn": true,
        "units": [{"name":"kubelet","state":"active","isFrozen":false,"pid":459}],
        "pods": [
          {"name":"kube-apiserver","state":"running","hasManifest":true,"isFrozen":false,"pid":471,"apiserver":{"isReady":true,"watches":32}},
          {
            "name": "etcd",
            "state": "running",
            "hasManifest": true,
            "isFrozen": false,
            "pid": 470,
            "etcd": {
              "memberId": "6cbdd801d2c800d9",
              "role": "follower",
              "term": 2,
              "commitIndex": 556,
              "appliedIndex": 556,
              "revision": 516,
              "voters": ["6cbdd801d2c800d9","74538ef5dc383e39","fba3f9d21c819624"],
              "leaderId": "74538ef5dc383e39"
            }
          },
          {"name":"kube-controller-manager","state":"running","hasManifest":true,"isFrozen":false,"pid":469,"manager":{"isLeader":true}},
          {"name":"kube-scheduler","state":"running","hasManifest":true,"isFrozen":false,"pid":468,"scheduler":{"isLeader":false}}
        ]
      },
      {
        "name": "cp-2",
        "address": "10.0.0.22",
        "role": "control-plane",
        "isOn": true,
        "units": [{"name":"kubelet","state":"active","isFrozen":false,"pid":421}],
        "pods": [
          {"name":"kube-apiserver","state":"running","hasManifest":true,"isFrozen":false,"pid":430,"apiserver":{"isReady":true,"watches":22}},
          {
            "name": "etcd",
            "state": "running",
            "hasManifest": true,
            "isFrozen": false,
            "pid": 431,
            "etcd": {
              "memberId": "74538ef5dc383e39",
              "role": "leader",
              "term": 2,
              "commitIndex": 556,
              "appliedIndex": 556,
              "revision": 516,
              "voters": ["6cbdd801d2c800d9","74538ef5dc383e39","fba3f9d21c819624"],
              "leaderId": "74538ef5dc383e39"
            }
          },
          {"name":"kube-controller-manager","state":"running","hasManifest":true,"isFrozen":false,"pid":433,"manager":{"isLeader":false}},
          {"name":"kube-scheduler","state":"running","hasManifest":true,"isFrozen":false,"pid":432,"scheduler":{"isLeader":true}}
        ]
      },
      {
        "name": "cp-3",
        "address": "10.0.0.23",
        "role": "control-plane",
        "isOn": true,
        "units": [{"name":"kubelet","state":"active","isFrozen":false,"pid":435}],
        "pods": [
          {"name":"kube-apiserver","state":"running","hasManifest":true,"isFrozen":false,"pid":445,"apiserver":{"isReady":true,"watches":22}},
          {
            "name": "etcd",
            "state": "running",
            "hasManifest": true,
            "isFrozen": false,
            "pid": 447,
            "etcd": {
              "memberId": "fba3f9d21c819624",
              "role": "follower",
              "term": 2,
              "commitIndex": 556,
              "appliedIndex": 556,
              "revision": 516,
              "voters": ["6cbdd801d2c800d9","74538ef5dc383e39","fba3f9d21c819624"],
              "leaderId": "74538ef5dc383e39"
            }
          },
          {"name":"kube-controller-manager","state":"running","hasManifest":true,"isFrozen":false,"pid":446,"manager":{"isLeader":false}},
          {"name":"kube-scheduler","state":"running","hasManifest":true,"isFrozen":false,"pid":444,"scheduler":{"isLeader":false}}
        ]
      },
      {
        "name": "worker-1",
        "address": "10.0.0.31",
        "role": "worker",
        "isOn": true,
        "units": [{"name":"kubelet","state":"active","isFrozen":false,"pid":429}],
        "pods": [],
        "application": {"isAnswering":true},
        "userPods": [{"name":"policy-webhook","count":1}],
        "guests": [{"name":"policy-webhook","count":1}]
      },
      {
        "name": "worker-2",
        "address": "10.0.0.32",
        "role": "worker",
        "isOn": true,
        "units": [{"name":"kubelet","state":"active","isFrozen":false,"pid":305}],
        "pods": [],
        "application": {"isAnswering":true},
        "userPods": [{"name":"policy-webhook","count":1}],
        "guests": [{"name":"policy-webhook","count":1}]
      }
    ],
    "links": [],
    "cluster": {
      "components": [
        {"host":"lb","name":"haproxy","status":"running"},
        {"host":"cp-1","name":"kube-apiserver","status":"running"},
        {"host":"cp-1","name":"etcd","status":"running","role":"follower"},
        {"host":"cp-1","name":"kube-controller-manager","status":"running","role":"leader"},
        {"host":"cp-1","name":"kube-scheduler","status":"running","role":"standby"},
        {"host":"cp-1","name":"kubelet","status":"running"},
        {"host":"cp-1","name":"containerd","status":"running"},
        {"host":"cp-1","name":"kube-proxy","status":"running"},
        {"host":"cp-2","name":"kube-apiserver","status":"running"},
        {"host":"cp-2","name":"etcd","status":"running","role":"leader"},
        {"host":"cp-2","name":"kube-controller-manager","status":"running","role":"standby"},
        {"host":"cp-2","name":"kube-scheduler","status":"running","role":"leader"},
        {"host":"cp-2","name":"kubelet","status":"running"},
        {"host":"cp-2","name":"containerd","status":"running"},
        {"host":"cp-2","name":"kube-proxy","status":"running"},
        {"host":"cp-3","name":"kube-apiserver","status":"running"},
        {"host":"cp-3","name":"etcd","status":"running","role":"follower"},
        {"host":"cp-3","name":"kube-controller-manager","status":"running","role":"standby"},
        {"host":"cp-3","name":"kube-scheduler","status":"running","role":"standby"},
        {"host":"cp-3","name":"kubelet","status":"running"},
        {"host":"cp-3","name":"containerd","status":"running"},
        {"host":"cp-3","name":"kube-proxy","status":"running"},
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
        {"from":{"host":"lb","name":"haproxy"},"to":{"host":"cp-2","name":"kube-apiserver"},"status":"ok"},
        {"from":{"host":"lb","name":"haproxy"},"to":{"host":"cp-3","name":"kube-apiserver"},"status":"ok"},
        {"from":{"host":"cp-1","name":"kube-apiserver"},"to":{"host":"cp-1","name":"etcd"},"status":"ok"},
        {"from":{"host":"cp-1","name":"kube-controller-manager"},"to":{"host":"cp-1","name":"kube-apiserver"},"status":"ok"},
        {"from":{"host":"cp-1","name":"kube-scheduler"},"to":{"host":"cp-1","name":"kube-apiserver"},"status":"ok"},
        {"from":{"host":"cp-1","name":"kubelet"},"to":{"host":"cp-1","name":"kube-apiserver"},"status":"ok"},
        {"from":{"host":"cp-1","name":"kube-proxy"},"to":{"host":"lb","name":"haproxy"},"status":"ok"},
        {"from":{"host":"cp-2","name":"kube-apiserver"},"to":{"host":"cp-2","name":"etcd"},"status":"ok"},
        {"from":{"host":"cp-2","name":"kube-controller-manager"},"to":{"host":"cp-2","name":"kube-apiserver"},"status":"ok"},
        {"from":{"host":"cp-2","name":"kube-scheduler"},"to":{"host":"cp-2","name":"kube-apiserver"},"status":"ok"},
        {"from":{"host":"cp-2","name":"kubelet"},"to":{"host":"cp-2","name":"kube-apiserver"},"status":"ok"},
        {"from":{"host":"cp-2","name":"kube-proxy"},"to":{"host":"lb","name":"haproxy"},"status":"ok"},
        {"from":{"host":"cp-3","name":"kube-apiserver"},"to":{"host":"cp-3","name":"etcd"},"status":"ok"},
        {"from":{"host":"cp-3","name":"kube-controller-manager"},"to":{"host":"cp-3","name":"kube-apiserver"},"status":"ok"},
        {"from":{"host":"cp-3","name":"kube-scheduler"},"to":{"host":"cp-3","name":"kube-apiserver"},"status":"ok"},
        {"from":{"host":"cp-3","name":"kubelet"},"to":{"host":"cp-3","name":"kube-apiserver"},"status":"ok"},
        {"from":{"host":"cp-3","name":"kube-proxy"},"to":{"host":"lb","name":"haproxy"},"status":"ok"},
        {"from":{"host":"worker-1","name":"kubelet"},"to":{"host":"lb","name":"haproxy"},"status":"ok"},
        {"from":{"host":"worker-1","name":"kube-proxy"},"to":{"host":"lb","name":"haproxy"},"status":"ok"},
        {"from":{"host":"worker-2","name":"kubelet"},"to":{"host":"lb","name":"haproxy"},"status":"ok"},
        {"from":{"host":"worker-2","name":"kube-proxy"},"to":{"host":"lb","name":"haproxy"},"status":"ok"},
        {"from":{"host":"cp-1","name":"kubelet"},"to":{"host":"cp-1","name":"containerd"},"status":"ok"},
        {"from":{"host":"cp-1","name":"kube-apiserver"},"to":{"host":"cp-1","name":"kubelet"},"status":"ok"},
        {"from":{"host":"cp-2","name":"kube-apiserver"},"to":{"host":"cp-1","name":"kubelet"},"status":"ok"},
        {"from":{"host":"cp-3","name":"kube-apiserver"},"to":{"host":"cp-1","name":"kubelet"},"status":"ok"},
        {"from":{"host":"cp-2","name":"kubelet"},"to":{"host":"cp-2","name":"containerd"},"status":"ok"},
        {"from":{"host":"cp-1","name":"kube-apiserver"},"to":{"host":"cp-2","name":"kubelet"},"status":"ok"},
        {"from":{"host":"cp-2","name":"kube-apiserver"},"to":{"host":"cp-2","name":"kubelet"},"status":"ok"},
        {"from":{"host":"cp-3","name":"kube-apiserver"},"to":{"host":"cp-2","name":"kubelet"},"status":"ok"},
        {"from":{"host":"cp-3","name":"kubelet"},"to":{"host":"cp-3","name":"containerd"},"status":"ok"},
        {"from":{"host":"cp-1","name":"kube-apiserver"},"to":{"host":"cp-3","name":"kubelet"},"status":"ok"},
        {"from":{"host":"cp-2","name":"kube-apiserver"},"to":{"host":"cp-3","name":"kubelet"},"status":"ok"},
        {"from":{"host":"cp-3","name":"kube-apiserver"},"to":{"host":"cp-3","name":"kubelet"},"status":"ok"},
        {"from":{"host":"worker-1","name":"kubelet"},"to":{"host":"worker-1","name":"containerd"},"status":"ok"},
        {"from":{"host":"cp-1","name":"kube-apiserver"},"to":{"host":"worker-1","name":"kubelet"},"status":"ok"},
        {"from":{"host":"cp-2","name":"kube-apiserver"},"to":{"host":"worker-1","name":"kubelet"},"status":"ok"},
        {"from":{"host":"cp-3","name":"kube-apiserver"},"to":{"host":"worker-1","name":"kubelet"},"status":"ok"},
        {"from":{"host":"worker-2","name":"kubelet"},"to":{"host":"worker-2","name":"containerd"},"status":"ok"},
        {"from":{"host":"cp-1","name":"kube-apiserver"},"to":{"host":"worker-2","name":"kubelet"},"status":"ok"},
        {"from":{"host":"cp-2","name":"kube-apiserver"},"to":{"host":"worker-2","name":"kubelet"},"status":"ok"},
        {"from":{"host":"cp-3","name":"kube-apiserver"},"to":{"host":"worker-2","name":"kubelet"},"status":"ok"},
        {"from":{"host":"cp-1","name":"etcd"},"to":{"host":"cp-2","name":"etcd"},"status":"ok"},
        {"from":{"host":"cp-1","name":"etcd"},"to":{"host":"cp-3","name":"etcd"},"status":"ok"},
        {"from":{"host":"cp-2","name":"etcd"},"to":{"host":"cp-3","name":"etcd"},"status":"ok"}
      ],
      "etcd": {"members":3,"available":3,"needed":2,"hasQuorum":true},
      "nodes": [
        {
          "name": "cp-1",
          "isReady": true,
          "conditions": [],
          "isCordoned": false,
          "taints": ["node-role.kubernetes.io/control-plane:NoSchedule"],
          "cpu": {"requested":650,"allocatable":2000},
          "memory": {"requested":104857600,"allocatable":4019286016},
          "podCIDR": "10.244.0.0/24"
        },
        {
          "name": "cp-2",
          "isReady": true,
          "conditions": [],
          "isCordoned": false,
          "taints": ["node-role.kubernetes.io/control-plane:NoSchedule"],
          "cpu": {"requested":650,"allocatable":2000},
          "memory": {"requested":104857600,"allocatable":4019286016},
          "podCIDR": "10.244.1.0/24"
        },
        {
          "name": "cp-3",
          "isReady": true,
          "conditions": [],
          "isCordoned": false,
          "taints": ["node-role.kubernetes.io/control-plane:NoSchedule"],
          "cpu": {"requested":650,"allocatable":2000},
          "memory": {"requested":104857600,"allocatable":4019286016},
          "podCIDR": "10.244.2.0/24"
        },
        {
          "name": "worker-1",
          "isReady": true,
          "conditions": [],
          "isCordoned": false,
          "taints": [],
          "cpu": {"requested":100,"allocatable":2000},
          "memory": {"requested":73400320,"allocatable":4019286016},
          "podCIDR": "10.244.3.0/24"
        },
        {
          "name": "worker-2",
          "isReady": true,
          "conditions": [],
          "isCordoned": false,
          "taints": [],
          "cpu": {"requested":100,"allocatable":2000},
          "memory": {"requested":73400320,"allocatable":4019286016},
          "podCIDR": "10.244.4.0/24"
        }
      ],
      "workloads": [
        {
          "kind": "Deployment",
          "namespace": "kube-system",
          "name": "coredns",
          "desired": 2,
          "ready": 2,
          "updated": 2,
          "replicaSets": [{"name":"coredns-5f666556b4","desired":2,"current":2,"ready":2}]
        },
        {
          "kind": "Deployment",
          "namespace": "policy",
          "name": "policy-webhook",
          "desired": 2,
          "ready": 2,
          "updated": 2,
          "replicaSets": [{"name":"policy-webhook-5f88fdbcbb","desired":2,"current":2,"ready":2}]
        },
        {"kind":"DaemonSet","namespace":"kube-system","name":"kube-proxy","desired":5,"ready":5,"replicaSets":[]}
      ],
      "pods": [
        {"namespace":"default","name":"web-1","status":"Running","isReady":true,"restarts":0,"createdUs":8000000,"node":"worker-1","ip":"10.0.0.31","isRunning":true},
        {"namespace":"default","name":"web-2","status":"Running","isReady":true,"restarts":0,"createdUs":8000000,"node":"worker-2","ip":"10.0.0.32","isRunning":true},
        {
          "namespace": "kube-system",
          "name": "coredns-5f666556b4-6p4cs",
          "status": "Running",
          "isReady": true,
          "restarts": 0,
          "createdUs": 8000000,
          "node": "worker-1",
          "ip": "10.244.3.2",
          "replicaSet": "coredns-5f666556b4",
          "isRunning": true,
          "owner": {"kind":"Deployment","name":"coredns"}
        },
        {
          "namespace": "kube-system",
          "name": "coredns-5f666556b4-qp8nx",
          "status": "Running",
          "isReady": true,
          "restarts": 0,
          "createdUs": 8000000,
          "node": "worker-2",
          "ip": "10.244.4.2",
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
          "createdUs": 3000000,
          "node": "cp-1",
          "ip": "10.0.0.21",
          "isRunning": true,
          "owner": {"kind":"Node","name":"cp-1"}
        },
        {
          "namespace": "kube-system",
          "name": "etcd-cp-2",
          "status": "Running",
          "isReady": true,
          "restarts": 0,
          "createdUs": 4000000,
          "node": "cp-2",
          "ip": "10.0.0.22",
          "isRunning": true,
          "owner": {"kind":"Node","name":"cp-2"}
        },
        {
          "namespace": "kube-system",
          "name": "etcd-cp-3",
          "status": "Running",
          "isReady": true,
          "restarts": 0,
          "createdUs": 3000000,
          "node": "cp-3",
          "ip": "10.0.0.23",
          "isRunning": true,
          "owner": {"kind":"Node","name":"cp-3"}
        },
        {
          "namespace": "kube-system",
          "name": "kube-apiserver-cp-1",
          "status": "Running",
          "isReady": true,
          "restarts": 0,
          "createdUs": 3000000,
          "node": "cp-1",
          "ip": "10.0.0.21",
          "isRunning": true,
          "owner": {"kind":"Node","name":"cp-1"}
        },
        {
          "namespace": "kube-system",
          "name": "kube-apiserver-cp-2",
          "status": "Running",
          "isReady": true,
          "restarts": 0,
          "createdUs": 4000000,
          "node": "cp-2",
          "ip": "10.0.0.22",
          "isRunning": true,
          "owner": {"kind":"Node","name":"cp-2"}
        },
        {
          "namespace": "kube-system",
          "name": "kube-apiserver-cp-3",
          "status": "Running",
          "isReady": true,
          "restarts": 0,
          "createdUs": 3000000,
          "node": "cp-3",
          "ip": "10.0.0.23",
          "isRunning": true,
          "owner": {"kind":"Node","name":"cp-3"}
        },
        {
          "namespace": "kube-system",
          "name": "kube-controller-manager-cp-1",
          "status": "Running",
          "isReady": true,
          "restarts": 0,
          "createdUs": 3000000,
          "node": "cp-1",
          "ip": "10.0.0.21",
          "isRunning": true,
          "owner": {"kind":"Node","name":"cp-1"}
        },
        {
          "namespace": "kube-system",
          "name": "kube-controller-manager-cp-2",
          "status": "Running",
          "isReady": true,
          "restarts": 0,
          "createdUs": 4000000,
          "node": "cp-2",
          "ip": "10.0.0.22",
          "isRunning": true,
          "owner": {"kind":"Node","name":"cp-2"}
        },
        {
          "namespace": "kube-system",
          "name": "kube-controller-manager-cp-3",
          "status": "Running",
          "isReady": true,
          "restarts": 0,
          "createdUs": 3000000,
          "node": "cp-3",
          "ip": "10.0.0.23",
          "isRunning": true,
          "owner": {"kind":"Node","name":"cp-3"}
        },
        {
          "namespace": "kube-system",
          "name": "kube-proxy-2qtxh",
          "status": "Running",
          "isReady": true,
          "restarts": 0,
          "createdUs": 8000000,
          "node": "cp-2",
          "ip": "10.0.0.22",
          "isRunning": true,
          "owner": {"kind":"DaemonSet","name":"kube-proxy"}
        },
        {
          "namespace": "kube-system",
          "name": "kube-proxy-bp2kn",
          "status": "Running",
          "isReady": true,
          "restarts": 0,
          "createdUs": 8000000,
          "node": "cp-3",
          "ip": "10.0.0.23",
          "isRunning": true,
          "owner": {"kind":"DaemonSet","name":"kube-proxy"}
        },
        {
          "namespace": "kube-system",
          "name": "kube-proxy-dmjlx",
          "status": "Running",
          "isReady": true,
          "restarts": 0,
          "createdUs": 8000000,
          "node": "worker-1",
          "ip": "10.0.0.31",
          "isRunning": true,
          "owner": {"kind":"DaemonSet","name":"kube-proxy"}
        },
        {
          "namespace": "kube-system",
          "name": "kube-proxy-q4hnp",
          "status": "Running",
          "isReady": true,
          "restarts": 0,
          "createdUs": 8000000,
          "node": "worker-2",
          "ip": "10.0.0.32",
          "isRunning": true,
          "owner": {"kind":"DaemonSet","name":"kube-proxy"}
        },
        {
          "namespace": "kube-system",
          "name": "kube-proxy-xvb7c",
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
          "name": "kube-scheduler-cp-1",
          "status": "Running",
          "isReady": true,
          "restarts": 0,
          "createdUs": 3000000,
          "node": "cp-1",
          "ip": "10.0.0.21",
          "isRunning": true,
          "owner": {"kind":"Node","name":"cp-1"}
        },
        {
          "namespace": "kube-system",
          "name": "kube-scheduler-cp-2",
          "status": "Running",
          "isReady": true,
          "restarts": 0,
          "createdUs": 4000000,
          "node": "cp-2",
          "ip": "10.0.0.22",
          "isRunning": true,
          "owner": {"kind":"Node","name":"cp-2"}
        },
        {
          "namespace": "kube-system",
          "name": "kube-scheduler-cp-3",
          "status": "Running",
          "isReady": true,
          "restarts": 0,
          "createdUs": 3000000,
          "node": "cp-3",
          "ip": "10.0.0.23",
          "isRunning": true,
          "owner": {"kind":"Node","name":"cp-3"}
        },
        {
          "namespace": "policy",
          "name": "policy-webhook-5f88fdbcbb-9h6jv",
          "status": "Running",
          "isReady": true,
          "restarts": 0,
          "createdUs": 28000000,
          "node": "worker-1",
          "ip": "10.244.3.3",
          "replicaSet": "policy-webhook-5f88fdbcbb",
          "isRunning": true,
          "owner": {"kind":"Deployment","name":"policy-webhook"}
        },
        {
          "namespace": "policy",
          "name": "policy-webhook-5f88fdbcbb-lj4dp",
          "status": "Running",
          "isReady": true,
          "restarts": 0,
          "createdUs": 28000000,
          "node": "worker-2",
          "ip": "10.244.4.3",
          "replicaSet": "policy-webhook-5f88fdbcbb",
          "isRunning": true,
          "owner": {"kind":"Deployment","name":"policy-webhook"}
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
          "endpoints": [{"ip":"10.0.0.21","isReady":true},{"ip":"10.0.0.22","isReady":true},{"ip":"10.0.0.23","isReady":true}],
          "rules": {
            "cp-1": ["10.0.0.21","10.0.0.22","10.0.0.23"],
            "cp-2": ["10.0.0.21","10.0.0.22","10.0.0.23"],
            "cp-3": ["10.0.0.21","10.0.0.22","10.0.0.23"],
            "worker-1": ["10.0.0.21","10.0.0.22","10.0.0.23"],
            "worker-2": ["10.0.0.21","10.0.0.22","10.0.0.23"]
          },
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
          "endpoints": [{"ip":"10.244.3.2","isReady":true},{"ip":"10.244.4.2","isReady":true}],
          "rules": {
            "cp-1": ["10.244.3.2","10.244.4.2"],
            "cp-2": ["10.244.3.2","10.244.4.2"],
            "cp-3": ["10.244.3.2","10.244.4.2"],
            "worker-1": ["10.244.3.2","10.244.4.2"],
            "worker-2": ["10.244.3.2","10.244.4.2"]
          },
          "expectedRules": {}
        },
        {
          "namespace": "policy",
          "name": "policy-webhook",
          "type": "ClusterIP",
          "clusterIP": "10.103.112.78",
          "ports": [443],
          "portMappings": ["443/TCP → 8443"],
          "selector": "app=policy-webhook",
          "endpoints": [{"ip":"10.244.3.3","isReady":true},{"ip":"10.244.4.3","isReady":true}],
          "rules": {
            "cp-1": ["10.244.3.3","10.244.4.3"],
            "cp-2": ["10.244.3.3","10.244.4.3"],
            "cp-3": ["10.244.3.3","10.244.4.3"],
            "worker-1": ["10.244.3.3","10.244.4.3"],
            "worker-2": ["10.244.3.3","10.244.4.3"]
          },
          "expectedRules": {}
        }
      ],
      "storage": [],
      "requests": [],
      "programs": [],
      "hasPlaceholders": false
    },
    "health": {"api":{"level":"up"},"app":{"name":"web","isServed":true,"level":"up"},"otherApps":[{"name":"policy-webhook","level":"up"}]}
  }
