figure:
  {
    "cluster": "external-3-3-2",
    "controls": [
      {"id":"etcd-1","label":"Power of etcd-1","isOn":true},
      {"id":"etcd-2","label":"Power of etcd-2","isOn":true},
      {"id":"etcd-3","label":"Power of etcd-3","isOn":true}
    ],
    "draws": {"type":"hosts","components":["etcd","kube-apiserver"]},
    "goal": "Switch off etcd hosts until kubectl fails",
    "solution": ["etcd-1","etcd-2"],
    "first": {
      "scene": {
        "atUs": 58780000,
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
                "pid": 333,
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
            "units": [{"name":"kubelet","state":"active","isFrozen":false,"pid":319}],
            "pods": [
              {"name":"kube-apiserver","state":"running","hasManifest":true,"isFrozen":false,"pid":327,"apiserver":{"isReady":true,"watches":32}},
              {"name":"kube-controller-manager","state":"running","hasManifest":true,"isFrozen":false,"pid":328,"manager":{"isLeader":true}},
              {"name":"kube-scheduler","state":"running","hasManifest":true,"isFrozen":false,"pid":326,"scheduler":{"isLeader":false}}
            ]
          },
          {
            "name": "cp-2",
            "address": "10.0.0.22",
            "role": "control-plane",
            "isOn": true,
            "units": [{"name":"kubelet","state":"active","isFrozen":false,"pid":303}],
            "pods": [
              {"name":"kube-apiserver","state":"running","hasManifest":true,"isFrozen":false,"pid":311,"apiserver":{"isReady":true,"watches":23}},
              {"name":"kube-controller-manager","state":"running","hasManifest":true,"isFrozen":false,"pid":312,"manager":{"isLeader":false}},
              {"name":"kube-scheduler","state":"running","hasManifest":true,"isFrozen":false,"pid":310,"scheduler":{"isLeader":true}}
            ]
          },
          {
            "name": "cp-3",
            "address": "10.0.0.23",
            "role": "control-plane",
            "isOn": true,
            "units": [{"name":"kubelet","state":"active","isFrozen":false,"pid":352}],
            "pods": [
              {"name":"kube-apiserver","state":"running","hasManifest":true,"isFrozen":false,"pid":361,"apiserver":{"isReady":true,"watches":17}},
              {"name":"kube-controller-manager","state":"running","hasManifest":true,"isFrozen":false,"pid":359,"manager":{"isLeader":false}},
              {"name":"kube-scheduler","state":"running","hasManifest":true,"isFrozen":false,"pid":360,"scheduler":{"isLeader":false}}
            ]
          },
          {
            "name": "worker-1",
            "address": "10.0.0.31",
            "role": "worker",
            "isOn": true,
            "units": [{"name":"kubelet","state":"active","isFrozen":false,"pid":431}],
            "pods": [],
            "application": {"isAnswering":true}
          },
          {
            "name": "worker-2",
            "address": "10.0.0.32",
            "role": "worker",
            "isOn": true,
            "units": [{"name":"kubelet","state":"active","isFrozen":false,"pid":369}],
            "pods": [],
            "application": {"isAnswering":true}
          },
          {
            "name": "etcd-1",
            "address": "10.0.0.41",
            "role": "etcd",
            "isOn": true,
            "units": [
              {
                "name": "etcd",
                "state": "active",
                "isFrozen": false,
                "pid": 436,
                "etcd": {
                  "memberId": "d09c9e23bbfaa23e",
                  "role": "leader",
                  "term": 2,
                  "commitIndex": 504,
                  "appliedIndex": 504,
                  "revision": 460,
                  "voters": ["5ecbb761d1efd2bf","6cd1bddf5f42d65f","d09c9e23bbfaa23e"],
                  "leaderId": "d09c9e23bbfaa23e"
                }
              }
            ],
            "pods": []
          },
          {
            "name": "etcd-2",
            "address": "10.0.0.42",
            "role": "etcd",
            "isOn": true,
            "units": [
              {
                "name": "etcd",
                "state": "active",
                "isFrozen": false,
                "pid": 290,
                "etcd": {
                  "memberId": "5ecbb761d1efd2bf",
                  "role": "follower",
                  "term": 2,
                  "commitIndex": 504,
                  "appliedIndex": 504,
                  "revision": 460,
                  "voters": ["5ecbb761d1efd2bf","6cd1bddf5f42d65f","d09c9e23bbfaa23e"],
                  "leaderId": "d09c9e23bbfaa23e"
                }
              }
            ],
            "pods": []
          },
          {
            "name": "etcd-3",
            "address": "10.0.0.43",
            "role": "etcd",
            "isOn": true,
            "units": [
              {
                "name": "etcd",
                "state": "active",
                "isFrozen": false,
                "pid": 361,
                "etcd": {
                  "memberId": "6cd1bddf5f42d65f",
                  "role": "follower",
                  "term": 2,
                  "commitIndex": 504,
                  "appliedIndex": 504,
                  "revision": 460,
                  "voters": ["5ecbb761d1efd2bf","6cd1bddf5f42d65f","d09c9e23bbfaa23e"],
                  "leaderId": "d09c9e23bbfaa23e"
                }
              }
            ],
            "pods": []
          }
        ],
        "links": [],
        "cluster": {
          "components": [
            {"host":"lb","name":"haproxy","status":"running"},
            {"host":"cp-1","name":"kube-apiserver","status":"running"},
            {"host":"cp-1","name":"kube-controller-manager","status":"running","role":"leader"},
            {"host":"cp-1","name":"kube-scheduler","status":"running","role":"standby"},
            {"host":"cp-1","name":"kubelet","status":"running"},
            {"host":"cp-1","name":"containerd","status":"running"},
            {"host":"cp-1","name":"kube-proxy","status":"running"},
            {"host":"cp-2","name":"kube-apiserver","status":"running"},
            {"host":"cp-2","name":"kube-controller-manager","status":"running","role":"standby"},
            {"host":"cp-2","name":"kube-scheduler","status":"running","role":"leader"},
            {"host":"cp-2","name":"kubelet","status":"running"},
            {"host":"cp-2","name":"containerd","status":"running"},
            {"host":"cp-2","name":"kube-proxy","status":"running"},
            {"host":"cp-3","name":"kube-apiserver","status":"running"},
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
            {"host":"worker-2","name":"kube-proxy","status":"running"},
            {"host":"etcd-1","name":"etcd","status":"running","role":"leader"},
            {"host":"etcd-2","name":"etcd","status":"running","role":"follower"},
            {"host":"etcd-3","name":"etcd","status":"running","role":"follower"}
          ],
          "connections": [
            {"from":{"host":"workstation","name":"kubectl"},"to":{"host":"lb","name":"haproxy"},"status":"ok"},
            {"from":{"host":"lb","name":"haproxy"},"to":{"host":"cp-1","name":"kube-apiserver"},"status":"ok"},
            {"from":{"host":"lb","name":"haproxy"},"to":{"host":"cp-2","name":"kube-apiserver"},"status":"ok"},
            {"from":{"host":"lb","name":"haproxy"},"to":{"host":"cp-3","name":"kube-apiserver"},"status":"ok"},
            {"from":{"host":"cp-1","name":"kube-apiserver"},"to":{"host":"etcd-1","name":"etcd"},"status":"ok"},
            {"from":{"host":"cp-1","name":"kube-apiserver"},"to":{"host":"etcd-2","name":"etcd"},"status":"ok"},
            {"from":{"host":"cp-1","name":"kube-apiserver"},"to":{"host":"etcd-3","name":"etcd"},"status":"ok"},
            {"from":{"host":"cp-1","name":"kube-controller-manager"},"to":{"host":"cp-1","name":"kube-apiserver"},"status":"ok"},
            {"from":{"host":"cp-1","name":"kube-scheduler"},"to":{"host":"cp-1","name":"kube-apiserver"},"status":"ok"},
            {"from":{"host":"cp-1","name":"kubelet"},"to":{"host":"cp-1","name":"kube-apiserver"},"status":"ok"},
            {"from":{"host":"cp-1","name":"kube-proxy"},"to":{"host":"lb","name":"haproxy"},"status":"ok"},
            {"from":{"host":"cp-2","name":"kube-apiserver"},"to":{"host":"etcd-1","name":"etcd"},"status":"ok"},
            {"from":{"host":"cp-2","name":"kube-apiserver"},"to":{"host":"etcd-2","name":"etcd"},"status":"ok"},
            {"from":{"host":"cp-2","name":"kube-apiserver"},"to":{"host":"etcd-3","name":"etcd"},"status":"ok"},
            {"from":{"host":"cp-2","name":"kube-controller-manager"},"to":{"host":"cp-2","name":"kube-apiserver"},"status":"ok"},
            {"from":{"host":"cp-2","name":"kube-scheduler"},"to":{"host":"cp-2","name":"kube-apiserver"},"status":"ok"},
            {"from":{"host":"cp-2","name":"kubelet"},"to":{"host":"cp-2","name":"kube-apiserver"},"status":"ok"},
            {"from":{"host":"cp-2","name":"kube-proxy"},"to":{"host":"lb","name":"haproxy"},"status":"ok"},
            {"from":{"host":"cp-3","name":"kube-apiserver"},"to":{"host":"etcd-1","name":"etcd"},"status":"ok"},
            {"from":{"host":"cp-3","name":"kube-apiserver"},"to":{"host":"etcd-2","name":"etcd"},"status":"ok"},
            {"from":{"host":"cp-3","name":"kube-apiserver"},"to":{"host":"etcd-3","name":"etcd"},"status":"ok"},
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
            {"from":{"host":"etcd-1","name":"etcd"},"to":{"host":"etcd-2","name":"etcd"},"status":"ok"},
            {"from":{"host":"etcd-1","name":"etcd"},"to":{"host":"etcd-3","name":"etcd"},"status":"ok"},
            {"from":{"host":"etcd-2","name":"etcd"},"to":{"host":"etcd-3","name":"etcd"},"status":"ok"}
          ],
          "etcd": {"members":3,"available":3,"hasQuorum":true},
          "nodes": [
            {
              "name": "cp-1",
              "isReady": true,
              "conditions": [],
              "isCordoned": false,
              "taints": ["node-role.kubernetes.io/control-plane:NoSchedule"],
              "cpu": {"requested":550,"allocatable":2000},
              "memory": {"requested":0,"allocatable":4019286016},
              "podCIDR": "10.244.4.0/24"
            },
            {
              "name": "cp-2",
              "isReady": true,
              "conditions": [],
              "isCordoned": false,
              "taints": ["node-role.kubernetes.io/control-plane:NoSchedule"],
              "cpu": {"requested":550,"allocatable":2000},
              "memory": {"requested":0,"allocatable":4019286016},
              "podCIDR": "10.244.0.0/24"
            },
            {
              "name": "cp-3",
              "isReady": true,
              "conditions": [],
              "isCordoned": false,
              "taints": ["node-role.kubernetes.io/control-plane:NoSchedule"],
              "cpu": {"requested":550,"allocatable":2000},
              "memory": {"requested":0,"allocatable":4019286016},
              "podCIDR": "10.244.1.0/24"
            },
            {
              "name": "worker-1",
              "isReady": true,
              "conditions": [],
              "isCordoned": false,
              "taints": [],
              "cpu": {"requested":100,"allocatable":2000},
              "memory": {"requested":73400320,"allocatable":4019286016},
              "podCIDR": "10.244.2.0/24"
            },
            {
              "name": "worker-2",
              "isReady": true,
              "conditions": [],
              "isCordoned": false,
              "taints": [],
              "cpu": {"requested":100,"allocatable":2000},
              "memory": {"requested":73400320,"allocatable":4019286016},
              "podCIDR": "10.244.3.0/24"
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
            {"namespace":"default","name":"web-1","status":"Running","isReady":true,"restarts":0,"createdUs":7000000,"node":"worker-1","ip":"10.0.0.31","isRunning":true},
            {"namespace":"default","name":"web-2","status":"Running","isReady":true,"restarts":0,"createdUs":7000000,"node":"worker-2","ip":"10.0.0.32","isRunning":true},
            {
              "namespace": "kube-system",
              "name": "coredns-5f666556b4-jhfln",
              "status": "Running",
              "isReady": true,
              "restarts": 0,
              "createdUs": 7000000,
              "node": "worker-1",
              "ip": "10.244.2.2",
              "replicaSet": "coredns-5f666556b4",
              "isRunning": true,
              "owner": {"kind":"Deployment","name":"coredns"}
            },
            {
              "namespace": "kube-system",
              "name": "coredns-5f666556b4-ktt2f",
              "status": "Running",
              "isReady": true,
              "restarts": 0,
              "createdUs": 7000000,
              "node": "worker-2",
              "ip": "10.244.3.2",
              "replicaSet": "coredns-5f666556b4",
              "isRunning": true,
              "owner": {"kind":"Deployment","name":"coredns"}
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
              "name": "kube-proxy-69sns",
              "status": "Running",
              "isReady": true,
              "restarts": 0,
              "createdUs": 7000000,
              "node": "cp-2",
              "ip": "10.0.0.22",
              "isRunning": true,
              "owner": {"kind":"DaemonSet","name":"kube-proxy"}
            },
            {
              "namespace": "kube-system",
              "name": "kube-proxy-bddhm",
              "status": "Running",
              "isReady": true,
              "restarts": 0,
              "createdUs": 7000000,
              "node": "cp-3",
              "ip": "10.0.0.23",
              "isRunning": true,
              "owner": {"kind":"DaemonSet","name":"kube-proxy"}
            },
            {
              "namespace": "kube-system",
              "name": "kube-proxy-bsjdj",
              "status": "Running",
              "isReady": true,
              "restarts": 0,
              "createdUs": 7000000,
              "node": "worker-1",
              "ip": "10.0.0.31",
              "isRunning": true,
              "owner": {"kind":"DaemonSet","name":"kube-proxy"}
            },
            {
              "namespace": "kube-system",
              "name": "kube-proxy-sf6nx",
              "status": "Running",
              "isReady": true,
              "restarts": 0,
              "createdUs": 7000000,
              "node": "cp-1",
              "ip": "10.0.0.21",
              "isRunning": true,
              "owner": {"kind":"DaemonSet","name":"kube-proxy"}
            },
            {
              "namespace": "kube-system",
              "name": "kube-proxy-vgqjh",
              "status": "Running",
              "isReady": true,
              "restarts": 0,
              "createdUs": 7000000,
              "node": "worker-2",
              "ip": "10.0.0.32",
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
              "endpoints": [{"ip":"10.244.2.2","isReady":true},{"ip":"10.244.3.2","isReady":true}],
              "rules": {
                "cp-1": ["10.244.2.2","10.244.3.2"],
                "cp-2": ["10.244.2.2","10.244.3.2"],
                "cp-3": ["10.244.2.2","10.244.3.2"],
                "worker-1": ["10.244.2.2","10.244.3.2"],
                "worker-2": ["10.244.2.2","10.244.3.2"]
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
            "atUs": 27730000,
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
            {"atUs":28783441},
            {"atUs":29783856},
            {"atUs":30783818},
            {"atUs":31783443},
            {"atUs":32783844},
            {"atUs":33783762},
            {"atUs":34783918},
            {"atUs":35783814},
            {"atUs":36783893},
            {"atUs":37784005},
            {"atUs":38783903},
            {"atUs":39783900},
            {"atUs":40783880},
            {"atUs":41783959},
            {"atUs":42783801},
            {"atUs":43783824},
            {"atUs":44783944},
            {"atUs":45783926},
            {"atUs":46783320},
            {"atUs":47783871},
            {"atUs":48783859},
            {"atUs":49783435},
            {"atUs":50783870},
            {"atUs":51783373},
            {"atUs":52783851},
            {"atUs":53783374},
            {"atUs":54783804},
            {"atUs":55784035},
            {"atUs":56783849},
            {"atUs":57783333}
          ],
          "changes": [{"atUs":27780000,"level":"up"}]
        }
      ],
      "milestones": [],
      "timeline": {"fromUs":57780000,"readyUs":58780000,"marks":[],"pods":[{"atUs":57780000,"level":"running"}]}
    },
    "run": {
      "endUs": 58780000,
      "record": [
        {
          "atUs": 27730000,
          "input": {"type":"type","terminal":"workstation","text":"kubectl get nodes\r"},
          "isAtPrompt": true,
          "results": [{"machine":"workstation","line":"kubectl get nodes","code":0}]
        }
      ],
      "seed": "external-3-3-2;revision=2;generation=7;decisions=[[\"etcd-leader\",\"etcd-1\"],[\"lease/kube-controller-manager\",\"cp-1\"],[\"cidr/cp-2\",\"10.244.0.0/24\"],[\"lease/kube-scheduler\",\"cp-2\"],[\"cidr/cp-3\",\"10.244.1.0/24\"],[\"cidr/worker-1\",\"10.244.2.0/24\"],[\"cidr/worker-2\",\"10.244.3.0/24\"],[\"cidr/cp-1\",\"10.244.4.0/24\"],[\"node/kube-system/coredns-5f666556b4-jhfln\",\"worker-1\"],[\"node/kube-system/coredns-5f666556b4-ktt2f\",\"worker-2\"],[\"backend-picks/cp-2\",\"1/317\"],[\"ip/kube-system/coredns-5f666556b4-jhfln\",\"10.244.2.2\"],[\"backend-picks/worker-2\",\"1/374\"],[\"backend-picks/cp-1\",\"1/341\"],[\"ip/kube-system/coredns-5f666556b4-ktt2f\",\"10.244.3.2\"],[\"backend-picks/cp-3\",\"1/366\"],[\"backend-picks/worker-1\",\"1/438\"]]"
    },
    "outcome": {
      "scene": {
        "atUs": 108530000,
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
                "pid": 333,
                "balancer": {"servers":[{"name":"cp-1","isUp":false},{"name":"cp-2","isUp":false},{"name":"cp-3","isUp":false}]}
              }
            ],
            "pods": []
          },
          {
            "name": "cp-1",
            "address": "10.0.0.21",
            "role": "control-plane",
            "isOn": true,
            "units": [{"name":"kubelet","state":"active","isFrozen":false,"pid":319}],
            "pods": [
              {"name":"kube-apiserver","state":"running","hasManifest":true,"isFrozen":false,"pid":327,"apiserver":{"isReady":false,"watches":9}},
              {"name":"kube-controller-manager","state":"running","hasManifest":true,"isFrozen":false,"pid":342,"manager":{"isLeader":false}},
              {"name":"kube-scheduler","state":"running","hasManifest":true,"isFrozen":false,"pid":326,"scheduler":{"isLeader":false}}
            ]
          },
          {
            "name": "cp-2",
            "address": "10.0.0.22",
            "role": "control-plane",
            "isOn": true,
            "units": [{"name":"kubelet","state":"active","isFrozen":false,"pid":303}],
            "pods": [
              {"name":"kube-apiserver","state":"running","hasManifest":true,"isFrozen":false,"pid":311,"apiserver":{"isReady":false,"watches":23}},
              {"name":"kube-controller-manager","state":"running","hasManifest":true,"isFrozen":false,"pid":312,"manager":{"isLeader":false}},
              {"name":"kube-scheduler","state":"running","hasManifest":true,"isFrozen":false,"pid":318,"scheduler":{"isLeader":false}}
            ]
          },
          {
            "name": "cp-3",
            "address": "10.0.0.23",
            "role": "control-plane",
            "isOn": true,
            "units": [{"name":"kubelet","state":"active","isFrozen":false,"pid":352}],
            "pods": [
              {"name":"kube-apiserver","state":"running","hasManifest":true,"isFrozen":false,"pid":361,"apiserver":{"isReady":false,"watches":13}},
              {"name":"kube-controller-manager","state":"running","hasManifest":true,"isFrozen":false,"pid":359,"manager":{"isLeader":false}},
              {"name":"kube-scheduler","state":"running","hasManifest":true,"isFrozen":false,"pid":367,"scheduler":{"isLeader":false}}
            ]
          },
          {
            "name": "worker-1",
            "address": "10.0.0.31",
            "role": "worker",
            "isOn": true,
            "units": [{"name":"kubelet","state":"active","isFrozen":false,"pid":431}],
            "pods": [],
            "application": {"isAnswering":true}
          },
          {
            "name": "worker-2",
            "address": "10.0.0.32",
            "role": "worker",
            "isOn": true,
            "units": [{"name":"kubelet","state":"active","isFrozen":false,"pid":369}],
            "pods": [],
            "application": {"isAnswering":true}
          },
          {
            "name": "etcd-1",
            "address": "10.0.0.41",
            "role": "etcd",
            "isOn": false,
            "units": [{"name":"etcd","state":"inactive","isFrozen":false}],
            "pods": [],
            "lostPowerUs": 58780000
          },
          {
            "name": "etcd-2",
            "address": "10.0.0.42",
            "role": "etcd",
            "isOn": false,
            "units": [{"name":"etcd","state":"inactive","isFrozen":false}],
            "pods": [],
            "lostPowerUs": 88780000
          },
          {
            "name": "etcd-3",
            "address": "10.0.0.43",
            "role": "etcd",
            "isOn": true,
            "units": [
              {
                "name": "etcd",
                "state": "active",
                "isFrozen": false,
                "pid": 361,
                "etcd": {
                  "memberId": "6cd1bddf5f42d65f",
                  "role": "pre-candidate",
                  "term": 3,
                  "commitIndex": 587,
                  "appliedIndex": 587,
                  "revision": 523,
                  "voters": ["5ecbb761d1efd2bf","6cd1bddf5f42d65f","d09c9e23bbfaa23e"]
                }
              }
            ],
            "pods": []
          }
        ],
        "links": [],
        "cluster": {
          "components": [
            {"host":"lb","name":"haproxy","status":"running","problem":"no backends"},
            {"host":"cp-1","name":"kube-apiserver","status":"running","problem":"not ready"},
            {"host":"cp-1","name":"kube-controller-manager","status":"running","role":"standby"},
            {"host":"cp-1","name":"kube-scheduler","status":"running","role":"standby","leaseExpiryUs":103618199},
            {"host":"cp-1","name":"kubelet","status":"running"},
            {"host":"cp-1","name":"containerd","status":"running"},
            {"host":"cp-1","name":"kube-proxy","status":"running"},
            {"host":"cp-2","name":"kube-apiserver","status":"running","problem":"not ready"},
            {"host":"cp-2","name":"kube-controller-manager","status":"running","role":"standby","leaseExpiryUs":101337099},
            {"host":"cp-2","name":"kube-scheduler","status":"running","role":"standby","leaseExpiryUs":102866367},
            {"host":"cp-2","name":"kubelet","status":"running"},
            {"host":"cp-2","name":"containerd","status":"running"},
            {"host":"cp-2","name":"kube-proxy","status":"running"},
            {"host":"cp-3","name":"kube-apiserver","status":"running","problem":"not ready"},
            {"host":"cp-3","name":"kube-controller-manager","status":"running","role":"standby","leaseExpiryUs":101620168},
            {"host":"cp-3","name":"kube-scheduler","status":"starting"},
            {"host":"cp-3","name":"kubelet","status":"running"},
            {"host":"cp-3","name":"containerd","status":"running"},
            {"host":"cp-3","name":"kube-proxy","status":"running"},
            {"host":"worker-1","name":"kubelet","status":"running"},
            {"host":"worker-1","name":"containerd","status":"running"},
            {"host":"worker-1","name":"kube-proxy","status":"running"},
            {"host":"worker-2","name":"kubelet","status":"running"},
            {"host":"worker-2","name":"containerd","status":"running"},
            {"host":"worker-2","name":"kube-proxy","status":"running"},
            {"host":"etcd-1","name":"etcd","status":"off"},
            {"host":"etcd-2","name":"etcd","status":"off"},
            {"host":"etcd-3","name":"etcd","status":"running","problem":"no leader"}
          ],
          "connections": [
            {"from":{"host":"workstation","name":"kubectl"},"to":{"host":"lb","name":"haproxy"},"status":"failing"},
            {"from":{"host":"lb","name":"haproxy"},"to":{"host":"cp-1","name":"kube-apiserver"},"status":"failing"},
            {"from":{"host":"lb","name":"haproxy"},"to":{"host":"cp-2","name":"kube-apiserver"},"status":"failing"},
            {"from":{"host":"lb","name":"haproxy"},"to":{"host":"cp-3","name":"kube-apiserver"},"status":"failing"},
            {"from":{"host":"cp-1","name":"kube-apiserver"},"to":{"host":"etcd-1","name":"etcd"},"status":"failing"},
            {"from":{"host":"cp-1","name":"kube-apiserver"},"to":{"host":"etcd-2","name":"etcd"},"status":"failing"},
            {"from":{"host":"cp-1","name":"kube-apiserver"},"to":{"host":"etcd-3","name":"etcd"},"status":"failing"},
            {"from":{"host":"cp-1","name":"kube-controller-manager"},"to":{"host":"cp-1","name":"kube-apiserver"},"status":"failing"},
            {"from":{"host":"cp-1","name":"kube-scheduler"},"to":{"host":"cp-1","name":"kube-apiserver"},"status":"failing"},
            {"from":{"host":"cp-1","name":"kubelet"},"to":{"host":"cp-1","name":"kube-apiserver"},"status":"failing"},
            {"from":{"host":"cp-1","name":"kube-proxy"},"to":{"host":"lb","name":"haproxy"},"status":"failing"},
            {"from":{"host":"cp-2","name":"kube-apiserver"},"to":{"host":"etcd-1","name":"etcd"},"status":"failing"},
            {"from":{"host":"cp-2","name":"kube-apiserver"},"to":{"host":"etcd-2","name":"etcd"},"status":"failing"},
            {"from":{"host":"cp-2","name":"kube-apiserver"},"to":{"host":"etcd-3","name":"etcd"},"status":"failing"},
            {"from":{"host":"cp-2","name":"kube-controller-manager"},"to":{"host":"cp-2","name":"kube-apiserver"},"status":"failing"},
            {"from":{"host":"cp-2","name":"kube-scheduler"},"to":{"host":"cp-2","name":"kube-apiserver"},"status":"failing"},
            {"from":{"host":"cp-2","name":"kubelet"},"to":{"host":"cp-2","name":"kube-apiserver"},"status":"failing"},
            {"from":{"host":"cp-2","name":"kube-proxy"},"to":{"host":"lb","name":"haproxy"},"status":"failing"},
            {"from":{"host":"cp-3","name":"kube-apiserver"},"to":{"host":"etcd-1","name":"etcd"},"status":"failing"},
            {"from":{"host":"cp-3","name":"kube-apiserver"},"to":{"host":"etcd-2","name":"etcd"},"status":"failing"},
            {"from":{"host":"cp-3","name":"kube-apiserver"},"to":{"host":"etcd-3","name":"etcd"},"status":"failing"},
            {"from":{"host":"cp-3","name":"kube-controller-manager"},"to":{"host":"cp-3","name":"kube-apiserver"},"status":"failing"},
            {"from":{"host":"cp-3","name":"kube-scheduler"},"to":{"host":"cp-3","name":"kube-apiserver"},"status":"failing"},
            {"from":{"host":"cp-3","name":"kubelet"},"to":{"host":"cp-3","name":"kube-apiserver"},"status":"failing"},
            {"from":{"host":"cp-3","name":"kube-proxy"},"to":{"host":"lb","name":"haproxy"},"status":"failing"},
            {"from":{"host":"worker-1","name":"kubelet"},"to":{"host":"lb","name":"haproxy"},"status":"failing"},
            {"from":{"host":"worker-1","name":"kube-proxy"},"to":{"host":"lb","name":"haproxy"},"status":"failing"},
            {"from":{"host":"worker-2","name":"kubelet"},"to":{"host":"lb","name":"haproxy"},"status":"failing"},
            {"from":{"host":"worker-2","name":"kube-proxy"},"to":{"host":"lb","name":"haproxy"},"status":"failing"},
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
            {"from":{"host":"etcd-1","name":"etcd"},"to":{"host":"etcd-2","name":"etcd"},"status":"idle"},
            {"from":{"host":"etcd-1","name":"etcd"},"to":{"host":"etcd-3","name":"etcd"},"status":"failing"},
            {"from":{"host":"etcd-2","name":"etcd"},"to":{"host":"etcd-3","name":"etcd"},"status":"failing"}
          ],
          "etcd": {"members":3,"available":1,"hasQuorum":false},
          "nodes": [
            {
              "name": "cp-1",
              "isReady": true,
              "conditions": [],
              "isCordoned": false,
              "taints": ["node-role.kubernetes.io/control-plane:NoSchedule"],
              "cpu": {"requested":550,"allocatable":2000},
              "memory": {"requested":0,"allocatable":4019286016},
              "podCIDR": "10.244.4.0/24"
            },
            {
              "name": "cp-2",
              "isReady": true,
              "conditions": [],
              "isCordoned": false,
              "taints": ["node-role.kubernetes.io/control-plane:NoSchedule"],
              "cpu": {"requested":550,"allocatable":2000},
              "memory": {"requested":0,"allocatable":4019286016},
              "podCIDR": "10.244.0.0/24"
            },
            {
              "name": "cp-3",
              "isReady": true,
              "conditions": [],
              "isCordoned": false,
              "taints": ["node-role.kubernetes.io/control-plane:NoSchedule"],
              "cpu": {"requested":550,"allocatable":2000},
              "memory": {"requested":0,"allocatable":4019286016},
              "podCIDR": "10.244.1.0/24"
            },
            {
              "name": "worker-1",
              "isReady": true,
              "conditions": [],
              "isCordoned": false,
              "taints": [],
              "cpu": {"requested":100,"allocatable":2000},
              "memory": {"requested":73400320,"allocatable":4019286016},
              "podCIDR": "10.244.2.0/24"
            },
            {
              "name": "worker-2",
              "isReady": true,
              "conditions": [],
              "isCordoned": false,
              "taints": [],
              "cpu": {"requested":100,"allocatable":2000},
              "memory": {"requested":73400320,"allocatable":4019286016},
              "podCIDR": "10.244.3.0/24"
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
            {"namespace":"default","name":"web-1","status":"Running","isReady":true,"restarts":0,"createdUs":7000000,"node":"worker-1","ip":"10.0.0.31","isRunning":true},
            {"namespace":"default","name":"web-2","status":"Running","isReady":true,"restarts":0,"createdUs":7000000,"node":"worker-2","ip":"10.0.0.32","isRunning":true},
            {
              "namespace": "kube-system",
              "name": "coredns-5f666556b4-jhfln",
              "status": "Running",
              "isReady": true,
              "restarts": 0,
              "createdUs": 7000000,
              "node": "worker-1",
              "ip": "10.244.2.2",
              "replicaSet": "coredns-5f666556b4",
              "isRunning": true,
              "owner": {"kind":"Deployment","name":"coredns"}
            },
            {
              "namespace": "kube-system",
              "name": "coredns-5f666556b4-ktt2f",
              "status": "Running",
              "isReady": true,
              "restarts": 0,
              "createdUs": 7000000,
              "node": "worker-2",
              "ip": "10.244.3.2",
              "replicaSet": "coredns-5f666556b4",
              "isRunning": true,
              "owner": {"kind":"Deployment","name":"coredns"}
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
              "name": "kube-proxy-69sns",
              "status": "Running",
              "isReady": true,
              "restarts": 0,
              "createdUs": 7000000,
              "node": "cp-2",
              "ip": "10.0.0.22",
              "isRunning": true,
              "owner": {"kind":"DaemonSet","name":"kube-proxy"}
            },
            {
              "namespace": "kube-system",
              "name": "kube-proxy-bddhm",
              "status": "Running",
              "isReady": true,
              "restarts": 0,
              "createdUs": 7000000,
              "node": "cp-3",
              "ip": "10.0.0.23",
              "isRunning": true,
              "owner": {"kind":"DaemonSet","name":"kube-proxy"}
            },
            {
              "namespace": "kube-system",
              "name": "kube-proxy-bsjdj",
              "status": "Running",
              "isReady": true,
              "restarts": 0,
              "createdUs": 7000000,
              "node": "worker-1",
              "ip": "10.0.0.31",
              "isRunning": true,
              "owner": {"kind":"DaemonSet","name":"kube-proxy"}
            },
            {
              "namespace": "kube-system",
              "name": "kube-proxy-sf6nx",
              "status": "Running",
              "isReady": true,
              "restarts": 0,
              "createdUs": 7000000,
              "node": "cp-1",
              "ip": "10.0.0.21",
              "isRunning": true,
              "owner": {"kind":"DaemonSet","name":"kube-proxy"}
            },
            {
              "namespace": "kube-system",
              "name": "kube-proxy-vgqjh",
              "status": "Running",
              "isReady": true,
              "restarts": 0,
              "createdUs": 7000000,
              "node": "worker-2",
              "ip": "10.0.0.32",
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
              "restarts": 1,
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
              "endpoints": [{"ip":"10.244.2.2","isReady":true},{"ip":"10.244.3.2","isReady":true}],
              "rules": {
                "cp-1": ["10.244.2.2","10.244.3.2"],
                "cp-2": ["10.244.2.2","10.244.3.2"],
                "cp-3": ["10.244.2.2","10.244.3.2"],
                "worker-1": ["10.244.2.2","10.244.3.2"],
                "worker-2": ["10.244.2.2","10.244.3.2"]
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
            "atUs": 27730000,
            "earlier": []
          }
        }
      },
      "seconds": 19,
      "firstStep": 0,
      "speed": 1,
      "uses": 2,
      "disabled": [],
      "text": "1 of 3 etcd members is up, but a quorum needs 2. The API is down until the quorum is restored.",
      "isGoalMet": true,
      "monitors": [
        {
          "name": "api",
          "health": "Down",
          "samples": [
            {"atUs":78784016},
            {"atUs":79783401},
            {"atUs":80783384},
            {"atUs":81783440},
            {"atUs":82783403},
            {"atUs":83783897},
            {"atUs":84783994},
            {"atUs":85783433},
            {"atUs":86783513},
            {"atUs":87783545},
            {"atUs":89681625,"error":"timed out"},
            {"atUs":90681577,"error":"timed out"},
            {"atUs":91681579,"error":"timed out"},
            {"atUs":92681619,"error":"timed out"},
            {"atUs":93681595,"error":"timed out"},
            {"atUs":94681603,"error":"timed out"},
            {"atUs":95681675,"error":"timed out"},
            {"atUs":96681602,"error":"timed out"},
            {"atUs":97681634,"error":"timed out"},
            {"atUs":98681605,"error":"timed out"},
            {"atUs":99681534,"error":"timed out"},
            {"atUs":100681667,"error":"timed out"},
            {"atUs":100780720,"error":"connection closed"},
            {"atUs":101780677,"error":"connection closed"},
            {"atUs":102780693,"error":"connection closed"},
            {"atUs":103780710,"error":"connection closed"},
            {"atUs":104780641,"error":"connection closed"},
            {"atUs":105780657,"error":"connection closed"},
            {"atUs":106780671,"error":"connection closed"},
            {"atUs":107780669,"error":"connection closed"}
          ],
          "changes": [
            {"atUs":27780000,"level":"up"},
            {"atUs":58780000,"level":"partial"},
            {"atUs":59780000,"level":"up"},
            {"atUs":64780000,"level":"partial"},
            {"atUs":70780000,"level":"up"},
            {"atUs":88780000,"level":"down"}
          ]
        }
      ],
      "milestones": [],
      "timeline": {
        "fromUs": 57780000,
        "readyUs": 58780000,
        "marks": [
          {"atUs":58780000,"kind":"fault","label":"etcd-1 off","text":"Power of etcd-1: off"},
          {"atUs":88780000,"kind":"fault","label":"etcd-2 off","text":"Power of etcd-2: off"}
        ],
        "pods": [{"atUs":57780000,"level":"running"}]
      }
    }
  }
