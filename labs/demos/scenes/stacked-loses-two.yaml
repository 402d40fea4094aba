figure:
  {
    "cluster": "stacked-3-2",
    "controls": [{"id":"both","label":"Power of cp-1 and cp-2","isOn":true}],
    "draws": {"type":"hosts","components":["etcd","kube-apiserver"]},
    "goal": "Stacked etcd: lose cp-1 and cp-2",
    "solution": ["both"],
    "first": {
      "scene": {
        "atUs": 59430000,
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
                "pid": 438,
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
            "units": [{"name":"kubelet","state":"active","isFrozen":false,"pid":359}],
            "pods": [
              {"name":"kube-apiserver","state":"running","hasManifest":true,"isFrozen":false,"pid":368,"apiserver":{"isReady":true,"watches":12}},
              {
                "name": "etcd",
                "state": "running",
                "hasManifest": true,
                "isFrozen": false,
                "pid": 371,
                "etcd": {
                  "memberId": "6cbdd801d2c800d9",
                  "role": "follower",
                  "term": 2,
                  "commitIndex": 528,
                  "appliedIndex": 528,
                  "revision": 481,
                  "voters": ["6cbdd801d2c800d9","74538ef5dc383e39","fba3f9d21c819624"],
                  "leaderId": "74538ef5dc383e39"
                }
              },
              {"name":"kube-controller-manager","state":"running","hasManifest":true,"isFrozen":false,"pid":370,"manager":{"isLeader":false}},
              {"name":"kube-scheduler","state":"running","hasManifest":true,"isFrozen":false,"pid":369,"scheduler":{"isLeader":false}}
            ]
          },
          {
            "name": "cp-2",
            "address": "10.0.0.22",
            "role": "control-plane",
            "isOn": true,
            "units": [{"name":"kubelet","state":"active","isFrozen":false,"pid":411}],
            "pods": [
              {"name":"kube-apiserver","state":"running","hasManifest":true,"isFrozen":false,"pid":423,"apiserver":{"isReady":true,"watches":37}},
              {
                "name": "etcd",
                "state": "running",
                "hasManifest": true,
                "isFrozen": false,
                "pid": 416,
                "etcd": {
                  "memberId": "74538ef5dc383e39",
                  "role": "leader",
                  "term": 2,
                  "commitIndex": 528,
                  "appliedIndex": 528,
                  "revision": 481,
                  "voters": ["6cbdd801d2c800d9","74538ef5dc383e39","fba3f9d21c819624"],
                  "leaderId": "74538ef5dc383e39"
                }
              },
              {"name":"kube-controller-manager","state":"running","hasManifest":true,"isFrozen":false,"pid":421,"manager":{"isLeader":true}},
              {"name":"kube-scheduler","state":"running","hasManifest":true,"isFrozen":false,"pid":422,"scheduler":{"isLeader":true}}
            ]
          },
          {
            "name": "cp-3",
            "address": "10.0.0.23",
            "role": "control-plane",
            "isOn": true,
            "units": [{"name":"kubelet","state":"active","isFrozen":false,"pid":389}],
            "pods": [
              {"name":"kube-apiserver","state":"running","hasManifest":true,"isFrozen":false,"pid":398,"apiserver":{"isReady":true,"watches":23}},
              {
                "name": "etcd",
                "state": "running",
                "hasManifest": true,
                "isFrozen": false,
                "pid": 399,
                "etcd": {
                  "memberId": "fba3f9d21c819624",
                  "role": "follower",
                  "term": 2,
                  "commitIndex": 528,
                  "appliedIndex": 528,
                  "revision": 481,
                  "voters": ["6cbdd801d2c800d9","74538ef5dc383e39","fba3f9d21c819624"],
                  "leaderId": "74538ef5dc383e39"
                }
              },
              {"name":"kube-controller-manager","state":"running","hasManifest":true,"isFrozen":false,"pid":401,"manager":{"isLeader":false}},
              {"name":"kube-scheduler","state":"running","hasManifest":true,"isFrozen":false,"pid":400,"scheduler":{"isLeader":false}}
            ]
          },
          {
            "name": "worker-1",
            "address": "10.0.0.31",
            "role": "worker",
            "isOn": true,
            "units": [{"name":"kubelet","state":"active","isFrozen":false,"pid":448}],
            "pods": [],
            "application": {"isAnswering":true}
          },
          {
            "name": "worker-2",
            "address": "10.0.0.32",
            "role": "worker",
            "isOn": true,
            "units": [{"name":"kubelet","state":"active","isFrozen":false,"pid":310}],
            "pods": [],
            "application": {"isAnswering":true}
          }
        ],
        "links": [],
        "cluster": {
          "components": [
            {"host":"lb","name":"haproxy","status":"running"},
            {"host":"cp-1","name":"kube-apiserver","status":"running"},
            {"host":"cp-1","name":"etcd","status":"running","role":"follower"},
            {"host":"cp-1","name":"kube-controller-manager","status":"running","role":"standby"},
            {"host":"cp-1","name":"kube-scheduler","status":"running","role":"standby"},
            {"host":"cp-1","name":"kubelet","status":"running"},
            {"host":"cp-1","name":"containerd","status":"running"},
            {"host":"cp-1","name":"kube-proxy","status":"running"},
            {"host":"cp-2","name":"kube-apiserver","status":"running"},
            {"host":"cp-2","name":"etcd","status":"running","role":"leader"},
            {"host":"cp-2","name":"kube-controller-manager","status":"running","role":"leader"},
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
          "etcd": {"members":3,"available":3,"hasQuorum":true},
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
            {"kind":"DaemonSet","namespace":"kube-system","name":"kube-proxy","desired":5,"ready":5,"replicaSets":[]}
          ],
          "pods": [
            {"namespace":"default","name":"web-1","status":"Running","isReady":true,"restarts":0,"createdUs":8000000,"node":"worker-1","ip":"10.0.0.31","isRunning":true},
            {"namespace":"default","name":"web-2","status":"Running","isReady":true,"restarts":0,"createdUs":8000000,"node":"worker-2","ip":"10.0.0.32","isRunning":true},
            {
              "namespace": "kube-system",
              "name": "coredns-5f666556b4-28zcl",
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
              "name": "coredns-5f666556b4-ccb84",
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
              "name": "etcd-cp-2",
              "status": "Running",
              "isReady": true,
              "restarts": 0,
              "createdUs": 3000000,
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
              "createdUs": 4000000,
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
              "createdUs": 3000000,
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
              "createdUs": 4000000,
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
              "createdUs": 3000000,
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
              "name": "kube-proxy-czm6x",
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
              "name": "kube-proxy-l6rxs",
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
              "name": "kube-proxy-mns2p",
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
              "name": "kube-proxy-qnqgk",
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
              "name": "kube-proxy-tzmqv",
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
              "name": "kube-scheduler-cp-1",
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
              "name": "kube-scheduler-cp-2",
              "status": "Running",
              "isReady": true,
              "restarts": 0,
              "createdUs": 3000000,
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
              "endpoints": [{"ip":"10.244.4.2","isReady":true},{"ip":"10.244.3.2","isReady":true}],
              "rules": {
                "cp-1": ["10.244.4.2","10.244.3.2"],
                "cp-2": ["10.244.4.2","10.244.3.2"],
                "cp-3": ["10.244.4.2","10.244.3.2"],
                "worker-1": ["10.244.4.2","10.244.3.2"],
                "worker-2": ["10.244.4.2","10.244.3.2"]
              },
              "expectedRules": {}
            }
          ],
          "storage": [],
          "requests": [],
          "programs": [],
          "hasPlaceholders": false,
          "apiRequest": {
            "request": "list nodes",
            "status": 200,
            "statusText": "OK",
            "isWaiting": false,
            "stages": [
              {"stage":"authentication","outcome":"passed","detail":"You are kubernetes-admin"},
              {"stage":"authorization","outcome":"passed","detail":"Allowed by role cluster-admin"},
              {"stage":"mutating-admission","outcome":"skipped","detail":"Skipped for reads"},
              {"stage":"validation","outcome":"skipped","detail":"Skipped for reads"},
              {"stage":"validating-admission","outcome":"skipped","detail":"Skipped for reads"},
              {"stage":"etcd","outcome":"passed","detail":"Watch cache, in sync with etcd"}
            ],
            "credential": "client certificate",
            "atUs": 28380000,
            "earlier": []
          }
        }
      },
      "seconds": 0,
      "firstStep": 0,
      "speed": 1,
      "uses": 0,
      "disabled": [],
      "text": "All 3 etcd members are up. A quorum needs 2.",
      "isGoalMet": false,
      "monitors": [
        {
          "name": "api",
          "health": "OK",
          "samples": [
            {"atUs":29433435},
            {"atUs":30433444},
            {"atUs":31433081},
            {"atUs":32433510},
            {"atUs":33433425},
            {"atUs":34433008},
            {"atUs":35433550},
            {"atUs":36433512},
            {"atUs":37432982},
            {"atUs":38433493},
            {"atUs":39433499},
            {"atUs":40432967},
            {"atUs":41433451},
            {"atUs":42433473},
            {"atUs":43433003},
            {"atUs":44433465},
            {"atUs":45433421},
            {"atUs":46433045},
            {"atUs":47433601},
            {"atUs":48433539},
            {"atUs":49432992},
            {"atUs":50433376},
            {"atUs":51433434},
            {"atUs":52433027},
            {"atUs":53433432},
            {"atUs":54433420},
            {"atUs":55432891},
            {"atUs":56433404},
            {"atUs":57433480},
            {"atUs":58433104}
          ],
          "changes": [{"atUs":28430000,"level":"up"}]
        }
      ],
      "milestones": [],
      "timeline": {"fromUs":58430000,"readyUs":59430000,"marks":[],"pods":[{"atUs":58430000,"level":"running"}]}
    },
    "run": {
      "endUs": 59430000,
      "record": [
        {
          "atUs": 28380000,
          "input": {"type":"type","terminal":"workstation","text":"kubectl get nodes\r"},
          "isAtPrompt": true,
          "results": [{"machine":"workstation","line":"kubectl get nodes","code":0}]
        }
      ],
      "seed": "stacked-3-2;revision=2;generation=7;decisions=[[\"etcd-leader\",\"cp-2\"],[\"lease/kube-controller-manager\",\"cp-2\"],[\"cidr/cp-1\",\"10.244.0.0/24\"],[\"cidr/cp-2\",\"10.244.1.0/24\"],[\"cidr/cp-3\",\"10.244.2.0/24\"],[\"cidr/worker-1\",\"10.244.3.0/24\"],[\"cidr/worker-2\",\"10.244.4.0/24\"],[\"lease/kube-scheduler\",\"cp-2\"],[\"node/kube-system/coredns-5f666556b4-ccb84\",\"worker-1\"],[\"node/kube-system/coredns-5f666556b4-28zcl\",\"worker-2\"],[\"ip/kube-system/coredns-5f666556b4-ccb84\",\"10.244.3.2\"],[\"backend-picks/worker-2\",\"1/313\"],[\"ip/kube-system/coredns-5f666556b4-28zcl\",\"10.244.4.2\"],[\"backend-picks/cp-1\",\"1/384\"],[\"backend-picks/cp-3\",\"1/406\"],[\"backend-picks/cp-2\",\"1/428\"],[\"backend-picks/worker-1\",\"1/455\"]]"
    },
    "outcome": {
      "scene": {
        "atUs": 79180000,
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
                "pid": 438,
                "balancer": {"servers":[{"name":"cp-1","isUp":false},{"name":"cp-2","isUp":false},{"name":"cp-3","isUp":false}]}
              }
            ],
            "pods": []
          },
          {
            "name": "cp-1",
            "address": "10.0.0.21",
            "role": "control-plane",
            "isOn": false,
            "units": [{"name":"kubelet","state":"inactive","isFrozen":false}],
            "pods": [
              {"name":"kube-apiserver","state":"absent","hasManifest":true,"isFrozen":false},
              {"name":"etcd","state":"absent","hasManifest":true,"isFrozen":false},
              {"name":"kube-controller-manager","state":"absent","hasManifest":true,"isFrozen":false},
              {"name":"kube-scheduler","state":"absent","hasManifest":true,"isFrozen":false}
            ],
            "lostPowerUs": 59430000
          },
          {
            "name": "cp-2",
            "address": "10.0.0.22",
            "role": "control-plane",
            "isOn": false,
            "units": [{"name":"kubelet","state":"inactive","isFrozen":false}],
            "pods": [
              {"name":"kube-apiserver","state":"absent","hasManifest":true,"isFrozen":false},
              {"name":"etcd","state":"absent","hasManifest":true,"isFrozen":false},
              {"name":"kube-controller-manager","state":"absent","hasManifest":true,"isFrozen":false},
              {"name":"kube-scheduler","state":"absent","hasManifest":true,"isFrozen":false}
            ],
            "lostPowerUs": 59430000
          },
          {
            "name": "cp-3",
            "address": "10.0.0.23",
            "role": "control-plane",
            "isOn": true,
            "units": [{"name":"kubelet","state":"active","isFrozen":false,"pid":389}],
            "pods": [
              {"name":"kube-apiserver","state":"running","hasManifest":true,"isFrozen":false,"pid":398,"apiserver":{"isReady":false,"watches":23}},
              {
                "name": "etcd",
                "state": "running",
                "hasManifest": true,
                "isFrozen": false,
                "pid": 399,
                "etcd": {
                  "memberId": "fba3f9d21c819624",
                  "role": "pre-candidate",
                  "term": 2,
                  "commitIndex": 528,
                  "appliedIndex": 528,
                  "revision": 481,
                  "voters": ["6cbdd801d2c800d9","74538ef5dc383e39","fba3f9d21c819624"]
                }
              },
              {"name":"kube-controller-manager","state":"running","hasManifest":true,"isFrozen":false,"pid":401,"manager":{"isLeader":false}},
              {"name":"kube-scheduler","state":"running","hasManifest":true,"isFrozen":false,"pid":400,"scheduler":{"isLeader":false}}
            ]
          },
          {
            "name": "worker-1",
            "address": "10.0.0.31",
            "role": "worker",
            "isOn": true,
            "units": [{"name":"kubelet","state":"active","isFrozen":false,"pid":448}],
            "pods": [],
            "application": {"isAnswering":true}
          },
          {
            "name": "worker-2",
            "address": "10.0.0.32",
            "role": "worker",
            "isOn": true,
            "units": [{"name":"kubelet","state":"active","isFrozen":false,"pid":310}],
            "pods": [],
            "application": {"isAnswering":true}
          }
        ],
        "links": [],
        "cluster": {
          "components": [
            {"host":"lb","name":"haproxy","status":"running","problem":"no backends"},
            {"host":"cp-1","name":"kube-apiserver","status":"off"},
            {"host":"cp-1","name":"etcd","status":"off"},
            {"host":"cp-1","name":"kube-controller-manager","status":"off"},
            {"host":"cp-1","name":"kube-scheduler","status":"off"},
            {"host":"cp-1","name":"kubelet","status":"off"},
            {"host":"cp-1","name":"containerd","status":"off"},
            {"host":"cp-1","name":"kube-proxy","status":"off"},
            {"host":"cp-2","name":"kube-apiserver","status":"off"},
            {"host":"cp-2","name":"etcd","status":"off"},
            {"host":"cp-2","name":"kube-controller-manager","status":"off"},
            {"host":"cp-2","name":"kube-scheduler","status":"off"},
            {"host":"cp-2","name":"kubelet","status":"off"},
            {"host":"cp-2","name":"containerd","status":"off"},
            {"host":"cp-2","name":"kube-proxy","status":"off"},
            {"host":"cp-3","name":"kube-apiserver","status":"running","problem":"not ready"},
            {"host":"cp-3","name":"etcd","status":"running","problem":"no leader"},
            {"host":"cp-3","name":"kube-controller-manager","status":"running","role":"standby","leaseExpiryUs":73651525},
            {"host":"cp-3","name":"kube-scheduler","status":"running","role":"standby","leaseExpiryUs":71795903},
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
            {"from":{"host":"workstation","name":"kubectl"},"to":{"host":"lb","name":"haproxy"},"status":"failing"},
            {"from":{"host":"lb","name":"haproxy"},"to":{"host":"cp-1","name":"kube-apiserver"},"status":"failing"},
            {"from":{"host":"lb","name":"haproxy"},"to":{"host":"cp-2","name":"kube-apiserver"},"status":"failing"},
            {"from":{"host":"lb","name":"haproxy"},"to":{"host":"cp-3","name":"kube-apiserver"},"status":"failing"},
            {"from":{"host":"cp-1","name":"kube-apiserver"},"to":{"host":"cp-1","name":"etcd"},"status":"idle"},
            {"from":{"host":"cp-1","name":"kube-controller-manager"},"to":{"host":"cp-1","name":"kube-apiserver"},"status":"idle"},
            {"from":{"host":"cp-1","name":"kube-scheduler"},"to":{"host":"cp-1","name":"kube-apiserver"},"status":"idle"},
            {"from":{"host":"cp-1","name":"kubelet"},"to":{"host":"cp-1","name":"kube-apiserver"},"status":"idle"},
            {"from":{"host":"cp-1","name":"kube-proxy"},"to":{"host":"lb","name":"haproxy"},"status":"idle"},
            {"from":{"host":"cp-2","name":"kube-apiserver"},"to":{"host":"cp-2","name":"etcd"},"status":"idle"},
            {"from":{"host":"cp-2","name":"kube-controller-manager"},"to":{"host":"cp-2","name":"kube-apiserver"},"status":"idle"},
            {"from":{"host":"cp-2","name":"kube-scheduler"},"to":{"host":"cp-2","name":"kube-apiserver"},"status":"idle"},
            {"from":{"host":"cp-2","name":"kubelet"},"to":{"host":"cp-2","name":"kube-apiserver"},"status":"idle"},
            {"from":{"host":"cp-2","name":"kube-proxy"},"to":{"host":"lb","name":"haproxy"},"status":"idle"},
            {"from":{"host":"cp-3","name":"kube-apiserver"},"to":{"host":"cp-3","name":"etcd"},"status":"failing"},
            {"from":{"host":"cp-3","name":"kube-controller-manager"},"to":{"host":"cp-3","name":"kube-apiserver"},"status":"failing"},
            {"from":{"host":"cp-3","name":"kube-scheduler"},"to":{"host":"cp-3","name":"kube-apiserver"},"status":"failing"},
            {"from":{"host":"cp-3","name":"kubelet"},"to":{"host":"cp-3","name":"kube-apiserver"},"status":"failing"},
            {"from":{"host":"cp-3","name":"kube-proxy"},"to":{"host":"lb","name":"haproxy"},"status":"failing"},
            {"from":{"host":"worker-1","name":"kubelet"},"to":{"host":"lb","name":"haproxy"},"status":"failing"},
            {"from":{"host":"worker-1","name":"kube-proxy"},"to":{"host":"lb","name":"haproxy"},"status":"failing"},
            {"from":{"host":"worker-2","name":"kubelet"},"to":{"host":"lb","name":"haproxy"},"status":"failing"},
            {"from":{"host":"worker-2","name":"kube-proxy"},"to":{"host":"lb","name":"haproxy"},"status":"failing"},
            {"from":{"host":"cp-1","name":"kubelet"},"to":{"host":"cp-1","name":"containerd"},"status":"idle"},
            {"from":{"host":"cp-1","name":"kube-apiserver"},"to":{"host":"cp-1","name":"kubelet"},"status":"idle"},
            {"from":{"host":"cp-2","name":"kube-apiserver"},"to":{"host":"cp-1","name":"kubelet"},"status":"idle"},
            {"from":{"host":"cp-3","name":"kube-apiserver"},"to":{"host":"cp-1","name":"kubelet"},"status":"failing"},
            {"from":{"host":"cp-2","name":"kubelet"},"to":{"host":"cp-2","name":"containerd"},"status":"idle"},
            {"from":{"host":"cp-1","name":"kube-apiserver"},"to":{"host":"cp-2","name":"kubelet"},"status":"idle"},
            {"from":{"host":"cp-2","name":"kube-apiserver"},"to":{"host":"cp-2","name":"kubelet"},"status":"idle"},
            {"from":{"host":"cp-3","name":"kube-apiserver"},"to":{"host":"cp-2","name":"kubelet"},"status":"failing"},
            {"from":{"host":"cp-3","name":"kubelet"},"to":{"host":"cp-3","name":"containerd"},"status":"ok"},
            {"from":{"host":"cp-1","name":"kube-apiserver"},"to":{"host":"cp-3","name":"kubelet"},"status":"idle"},
            {"from":{"host":"cp-2","name":"kube-apiserver"},"to":{"host":"cp-3","name":"kubelet"},"status":"idle"},
            {"from":{"host":"cp-3","name":"kube-apiserver"},"to":{"host":"cp-3","name":"kubelet"},"status":"ok"},
            {"from":{"host":"worker-1","name":"kubelet"},"to":{"host":"worker-1","name":"containerd"},"status":"ok"},
            {"from":{"host":"cp-1","name":"kube-apiserver"},"to":{"host":"worker-1","name":"kubelet"},"status":"idle"},
            {"from":{"host":"cp-2","name":"kube-apiserver"},"to":{"host":"worker-1","name":"kubelet"},"status":"idle"},
            {"from":{"host":"cp-3","name":"kube-apiserver"},"to":{"host":"worker-1","name":"kubelet"},"status":"ok"},
            {"from":{"host":"worker-2","name":"kubelet"},"to":{"host":"worker-2","name":"containerd"},"status":"ok"},
            {"from":{"host":"cp-1","name":"kube-apiserver"},"to":{"host":"worker-2","name":"kubelet"},"status":"idle"},
            {"from":{"host":"cp-2","name":"kube-apiserver"},"to":{"host":"worker-2","name":"kubelet"},"status":"idle"},
            {"from":{"host":"cp-3","name":"kube-apiserver"},"to":{"host":"worker-2","name":"kubelet"},"status":"ok"},
            {"from":{"host":"cp-1","name":"etcd"},"to":{"host":"cp-2","name":"etcd"},"status":"idle"},
            {"from":{"host":"cp-1","name":"etcd"},"to":{"host":"cp-3","name":"etcd"},"status":"failing"},
            {"from":{"host":"cp-2","name":"etcd"},"to":{"host":"cp-3","name":"etcd"},"status":"failing"}
          ],
          "etcd": {"members":3,"available":1,"hasQuorum":false},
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
            {"kind":"DaemonSet","namespace":"kube-system","name":"kube-proxy","desired":5,"ready":5,"replicaSets":[]}
          ],
          "pods": [
            {"namespace":"default","name":"web-1","status":"Running","isReady":true,"restarts":0,"createdUs":8000000,"node":"worker-1","ip":"10.0.0.31","isRunning":true},
            {"namespace":"default","name":"web-2","status":"Running","isReady":true,"restarts":0,"createdUs":8000000,"node":"worker-2","ip":"10.0.0.32","isRunning":true},
            {
              "namespace": "kube-system",
              "name": "coredns-5f666556b4-28zcl",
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
              "name": "coredns-5f666556b4-ccb84",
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
              "name": "etcd-cp-1",
              "status": "Running",
              "isReady": true,
              "restarts": 0,
              "createdUs": 4000000,
              "node": "cp-1",
              "ip": "10.0.0.21",
              "isRunning": false,
              "owner": {"kind":"Node","name":"cp-1"}
            },
            {
              "namespace": "kube-system",
              "name": "etcd-cp-2",
              "status": "Running",
              "isReady": true,
              "restarts": 0,
              "createdUs": 3000000,
              "node": "cp-2",
              "ip": "10.0.0.22",
              "isRunning": false,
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
              "createdUs": 4000000,
              "node": "cp-1",
              "ip": "10.0.0.21",
              "isRunning": false,
              "owner": {"kind":"Node","name":"cp-1"}
            },
            {
              "namespace": "kube-system",
              "name": "kube-apiserver-cp-2",
              "status": "Running",
              "isReady": true,
              "restarts": 0,
              "createdUs": 3000000,
              "node": "cp-2",
              "ip": "10.0.0.22",
              "isRunning": false,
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
              "createdUs": 4000000,
              "node": "cp-1",
              "ip": "10.0.0.21",
              "isRunning": false,
              "owner": {"kind":"Node","name":"cp-1"}
            },
            {
              "namespace": "kube-system",
              "name": "kube-controller-manager-cp-2",
              "status": "Running",
              "isReady": true,
              "restarts": 0,
              "createdUs": 3000000,
              "node": "cp-2",
              "ip": "10.0.0.22",
              "isRunning": false,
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
              "name": "kube-proxy-czm6x",
              "status": "Running",
              "isReady": true,
              "restarts": 0,
              "createdUs": 8000000,
              "node": "cp-1",
              "ip": "10.0.0.21",
              "isRunning": false,
              "owner": {"kind":"DaemonSet","name":"kube-proxy"}
            },
            {
              "namespace": "kube-system",
              "name": "kube-proxy-l6rxs",
              "status": "Running",
              "isReady": true,
              "restarts": 0,
              "createdUs": 8000000,
              "node": "cp-2",
              "ip": "10.0.0.22",
              "isRunning": false,
              "owner": {"kind":"DaemonSet","name":"kube-proxy"}
            },
            {
              "namespace": "kube-system",
              "name": "kube-proxy-mns2p",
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
              "name": "kube-proxy-qnqgk",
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
              "name": "kube-proxy-tzmqv",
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
              "name": "kube-scheduler-cp-1",
              "status": "Running",
              "isReady": true,
              "restarts": 0,
              "createdUs": 4000000,
              "node": "cp-1",
              "ip": "10.0.0.21",
              "isRunning": false,
              "owner": {"kind":"Node","name":"cp-1"}
            },
            {
              "namespace": "kube-system",
              "name": "kube-scheduler-cp-2",
              "status": "Running",
              "isReady": true,
              "restarts": 0,
              "createdUs": 3000000,
              "node": "cp-2",
              "ip": "10.0.0.22",
              "isRunning": false,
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
              "rules": {"cp-3":["10.0.0.21","10.0.0.22","10.0.0.23"],"worker-1":["10.0.0.21","10.0.0.22","10.0.0.23"],"worker-2":["10.0.0.21","10.0.0.22","10.0.0.23"]},
              "expectedRules": {"cp-1":["10.0.0.21","10.0.0.22","10.0.0.23"],"cp-2":["10.0.0.21","10.0.0.22","10.0.0.23"]}
            },
            {
              "namespace": "kube-system",
              "name": "kube-dns",
              "type": "ClusterIP",
              "clusterIP": "10.96.0.10",
              "ports": [53,9153],
              "portMappings": ["53/UDP → 53","53/TCP → 53","9153/TCP → 9153"],
              "selector": "k8s-app=kube-dns",
              "endpoints": [{"ip":"10.244.4.2","isReady":true},{"ip":"10.244.3.2","isReady":true}],
              "rules": {"cp-3":["10.244.4.2","10.244.3.2"],"worker-1":["10.244.4.2","10.244.3.2"],"worker-2":["10.244.4.2","10.244.3.2"]},
              "expectedRules": {"cp-1":["10.244.4.2","10.244.3.2"],"cp-2":["10.244.4.2","10.244.3.2"]}
            }
          ],
          "storage": [],
          "requests": [],
          "programs": [],
          "hasPlaceholders": false,
          "apiRequest": {
            "request": "list nodes",
            "status": 200,
            "statusText": "OK",
            "isWaiting": false,
            "stages": [
              {"stage":"authentication","outcome":"passed","detail":"You are kubernetes-admin"},
              {"stage":"authorization","outcome":"passed","detail":"Allowed by role cluster-admin"},
              {"stage":"mutating-admission","outcome":"skipped","detail":"Skipped for reads"},
              {"stage":"validation","outcome":"skipped","detail":"Skipped for reads"},
              {"stage":"validating-admission","outcome":"skipped","detail":"Skipped for reads"},
              {"stage":"etcd","outcome":"passed","detail":"Watch cache, in sync with etcd"}
            ],
            "credential": "client certificate",
            "atUs": 28380000,
            "earlier": []
          }
        }
      },
      "seconds": 19,
      "firstStep": 0,
      "speed": 1,
      "uses": 1,
      "disabled": [],
      "text": "1 of 3 etcd members is up, but a quorum needs 2. The API is down until the quorum is restored.",
      "isGoalMet": true,
      "monitors": [
        {
          "name": "api",
          "health": "Down",
          "samples": [
            {"atUs":49432992},
            {"atUs":50433376},
            {"atUs":51433434},
            {"atUs":52433027},
            {"atUs":53433432},
            {"atUs":54433420},
            {"atUs":55432891},
            {"atUs":56433404},
            {"atUs":57433480},
            {"atUs":58433104},
            {"atUs":60331593,"error":"timed out"},
            {"atUs":61330000,"error":"timed out"},
            {"atUs":62330000,"error":"timed out"},
            {"atUs":63331565,"error":"timed out"},
            {"atUs":64330000,"error":"timed out"},
            {"atUs":65330000,"error":"timed out"},
            {"atUs":66331600,"error":"timed out"},
            {"atUs":67330000,"error":"timed out"},
            {"atUs":68330000,"error":"timed out"},
            {"atUs":69331560,"error":"timed out"},
            {"atUs":70330000,"error":"timed out"},
            {"atUs":71330000,"error":"timed out"},
            {"atUs":71430689,"error":"connection closed"},
            {"atUs":72430708,"error":"connection closed"},
            {"atUs":73430682,"error":"connection closed"},
            {"atUs":74430706,"error":"connection closed"},
            {"atUs":75430701,"error":"connection closed"},
            {"atUs":76430705,"error":"connection closed"},
            {"atUs":77430665,"error":"connection closed"},
            {"atUs":78430638,"error":"connection closed"}
          ],
          "changes": [{"atUs":28430000,"level":"up"},{"atUs":59430000,"level":"down"}]
        }
      ],
      "milestones": [],
      "timeline": {
        "fromUs": 58430000,
        "readyUs": 59430000,
        "marks": [{"atUs":59430000,"kind":"fault","label":"both off","text":"Power of cp-1 and cp-2: off"}],
        "pods": [{"atUs":58430000,"level":"running"}]
      }
    }
  }
