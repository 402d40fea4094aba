figure:
  {
    "cluster": "stacked-1-2",
    "controls": [{"id":"worker-2","label":"Power of worker-2","isOn":true},{"id":"taint","label":"Once db-0 is stuck, mark the node out of service"}],
    "draws": {"type":"hosts","components":["kube-controller-manager"],"hasWorkers":true},
    "goal": "Switch off worker-2, then get db-0 running again",
    "solution": ["worker-2","taint"],
    "first": {
      "scene": {
        "atUs": 28530000,
        "machines": [
          {"name":"workstation","address":"10.0.0.5","role":"workstation","isOn":true,"units":[],"pods":[]},
          {
            "name": "lb",
            "address": "10.0.0.10",
            "role": "balancer",
            "isOn": true,
            "units": [{"name":"haproxy","state":"active","isFrozen":false,"pid":436,"balancer":{"servers":[{"name":"cp-1","isUp":true}]}}],
            "pods": []
          },
          {
            "name": "cp-1",
            "address": "10.0.0.21",
            "role": "control-plane",
            "isOn": true,
            "units": [{"name":"kubelet","state":"active","isFrozen":false,"pid":321}],
            "pods": [
              {"name":"kube-apiserver","state":"running","hasManifest":true,"isFrozen":false,"pid":328,"apiserver":{"isReady":true,"watches":55}},
              {
                "name": "etcd",
                "state": "running",
                "hasManifest": true,
                "isFrozen": false,
                "pid": 333,
                "etcd": {
                  "memberId": "6cbdd801d2c800d9",
                  "role": "leader",
                  "term": 2,
                  "commitIndex": 348,
                  "appliedIndex": 348,
                  "revision": 335,
                  "voters": ["6cbdd801d2c800d9"],
                  "leaderId": "6cbdd801d2c800d9"
                }
              },
              {"name":"kube-controller-manager","state":"running","hasManifest":true,"isFrozen":false,"pid":331,"manager":{"isLeader":true}},
              {"name":"kube-scheduler","state":"running","hasManifest":true,"isFrozen":false,"pid":332,"scheduler":{"isLeader":true}}
            ]
          },
          {
            "name": "worker-1",
            "address": "10.0.0.31",
            "role": "worker",
            "isOn": true,
            "units": [{"name":"kubelet","state":"active","isFrozen":false,"pid":407}],
            "pods": [],
            "application": {"isAnswering":false}
          },
          {
            "name": "worker-2",
            "address": "10.0.0.32",
            "role": "worker",
            "isOn": true,
            "units": [{"name":"kubelet","state":"active","isFrozen":false,"pid":426}],
            "pods": [],
            "application": {"isAnswering":false},
            "userPods": [{"name":"db-0","count":1}],
            "guests": [{"name":"db-0","count":1}]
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
          "etcd": {"members":1,"available":1,"hasQuorum":true},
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
              "namespace": "kube-system",
              "name": "coredns",
              "desired": 2,
              "ready": 2,
              "updated": 2,
              "replicaSets": [{"name":"coredns-5f666556b4","desired":2,"current":2,"ready":2}]
            },
            {"kind":"StatefulSet","namespace":"default","name":"db","desired":1,"ready":1,"replicaSets":[]},
            {"kind":"DaemonSet","namespace":"kube-system","name":"kube-proxy","desired":3,"ready":3,"replicaSets":[]}
          ],
          "pods": [
            {
              "namespace": "default",
              "name": "db-0",
              "status": "Running",
              "isReady": true,
              "restarts": 0,
              "createdUs": 26000000,
              "node": "worker-2",
              "ip": "10.244.1.2",
              "isRunning": true,
              "owner": {"kind":"StatefulSet","name":"db"}
            },
            {
              "namespace": "kube-system",
              "name": "coredns-5f666556b4-bxnx7",
              "status": "Running",
              "isReady": true,
              "restarts": 0,
              "createdUs": 6000000,
              "node": "cp-1",
              "ip": "10.244.0.2",
              "replicaSet": "coredns-5f666556b4",
              "isRunning": true,
              "owner": {"kind":"Deployment","name":"coredns"}
            },
            {
              "namespace": "kube-system",
              "name": "coredns-5f666556b4-jcqxw",
              "status": "Running",
              "isReady": true,
              "restarts": 0,
              "createdUs": 6000000,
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
              "name": "kube-proxy-bdm8l",
              "status": "Running",
              "isReady": true,
              "restarts": 0,
              "createdUs": 6000000,
              "node": "worker-1",
              "ip": "10.0.0.31",
              "isRunning": true,
              "owner": {"kind":"DaemonSet","name":"kube-proxy"}
            },
            {
              "namespace": "kube-system",
              "name": "kube-proxy-c4fxd",
              "status": "Running",
              "isReady": true,
              "restarts": 0,
              "createdUs": 6000000,
              "node": "worker-2",
              "ip": "10.0.0.32",
              "isRunning": true,
              "owner": {"kind":"DaemonSet","name":"kube-proxy"}
            },
            {
              "namespace": "kube-system",
              "name": "kube-proxy-m5xgm",
              "status": "Running",
              "isReady": true,
              "restarts": 0,
              "createdUs": 6000000,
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
          "hasPlaceholders": false,
          "apiRequest": {
            "request": "patch nodes/worker-1",
            "status": 200,
            "statusText": "OK",
            "isWaiting": false,
            "stages": [
              {"stage":"authentication","outcome":"passed","detail":"You are kubernetes-admin"},
              {"stage":"authorization","outcome":"passed","detail":"Allowed by role cluster-admin"},
              {"stage":"mutating-admission","outcome":"passed","detail":"Nothing to change"},
              {"stage":"validation","outcome":"passed","detail":"All fields are valid"},
              {"stage":"validating-admission","outcome":"passed","detail":"The policies allow it"},
              {"stage":"etcd","outcome":"passed","detail":"Updated /registry/minions/worker-1"}
            ],
            "credential": "client certificate",
            "atUs": 27480000,
            "earlier": [
              {"request":"get statefulsets/db","status":200,"statusText":"OK","isWaiting":false,"atUs":26481611,"stages":[]},
              {"request":"create statefulsets/db","status":201,"statusText":"Created","isWaiting":false,"atUs":26433476,"stages":[]},
              {"request":"patch nodes/worker-1","status":200,"statusText":"OK","isWaiting":false,"atUs":26382620,"stages":[]}
            ]
          },
          "actions": [
            {"atUs":26284328,"request":"delete pods/web-1","status":200,"kind":"Pod","namespace":"default","name":"web-1","subresource":"","finalizers":[]},
            {"atUs":26385289,"request":"patch nodes/worker-1","status":200,"kind":"Node","namespace":"","name":"worker-1","subresource":""},
            {"atUs":26438223,"request":"create statefulsets/db","status":201,"kind":"StatefulSet","namespace":"default","name":"db","subresource":""},
            {"atUs":27485215,"request":"patch nodes/worker-1","status":200,"kind":"Node","namespace":"","name":"worker-1","subresource":""}
          ]
        }
      },
      "seconds": 0,
      "firstStep": 0,
      "speed": 1,
      "uses": 0,
      "disabled": ["taint"],
      "text": "The kubelet on worker-2 sends a heartbeat every 10 seconds.",
      "isGoalMet": false,
      "monitors": [],
      "milestones": [{"label":"Node is NotReady"},{"label":"Pod is evicted"},{"label":"New pod is ready"}],
      "timeline": {"fromUs":27530000,"readyUs":28530000,"marks":[],"pods":[{"atUs":27530000,"level":"running"}]}
    },
    "run": {
      "endUs": 28530000,
      "record": [
        {
          "atUs": 26280000,
          "input": {"type":"type","terminal":"workstation","text":"kubectl delete -f web.yaml\r"},
          "isAtPrompt": true,
          "results": [{"machine":"workstation","line":"kubectl delete -f web.yaml","code":0}]
        },
        {
          "atUs": 26380000,
          "input": {
            "type": "write-file",
            "machine": "workstation",
            "path": "/root/db.yaml",
            "text": "apiVersion: apps/v1\nkind: StatefulSet\nmetadata:\n  name: db\nspec:\n  selector:\n    matchLabels:\n      app: db\n  template:\n    metadata:\n      labels:\n        app: db\n    spec:\n      containers:\n      - name: db\n        image: nginx\n"
          },
          "isAtPrompt": true
        },
        {
          "atUs": 26380000,
          "input": {"type":"type","terminal":"workstation","text":"kubectl cordon worker-1\r"},
          "isAtPrompt": true,
          "results": [{"machine":"workstation","line":"kubectl cordon worker-1","code":0}]
        },
        {
          "atUs": 26430000,
          "input": {"type":"type","terminal":"workstation","text":"kubectl apply -f db.yaml\r"},
          "isAtPrompt": true,
          "results": [{"machine":"workstation","line":"kubectl apply -f db.yaml","code":0}],
          "decisions": [["node/default/db-0","worker-2"]]
        },
        {
          "atUs": 26480000,
          "input": {"type":"type","terminal":"workstation","text":"kubectl rollout status statefulset/db\r"},
          "isAtPrompt": true,
          "decisions": [["ip/default/db-0","10.244.1.2"]],
          "results": [{"machine":"workstation","line":"kubectl rollout status statefulset/db","code":0}]
        },
        {
          "atUs": 27480000,
          "input": {"type":"type","terminal":"workstation","text":"kubectl uncordon worker-1\r"},
          "isAtPrompt": true,
          "results": [{"machine":"workstation","line":"kubectl uncordon worker-1","code":0}]
        }
      ],
      "seed": "stacked-1-2;revision=2;generation=7;decisions=[[\"etcd-leader\",\"cp-1\"],[\"lease/kube-scheduler\",\"cp-1\"],[\"lease/kube-controller-manager\",\"cp-1\"],[\"cidr/cp-1\",\"10.244.0.0/24\"],[\"node/kube-system/coredns-5f666556b4-jcqxw\",\"cp-1\"],[\"node/kube-system/coredns-5f666556b4-bxnx7\",\"cp-1\"],[\"ip/kube-system/coredns-5f666556b4-bxnx7\",\"10.244.0.2\"],[\"ip/kube-system/coredns-5f666556b4-jcqxw\",\"10.244.0.3\"],[\"backend-picks/cp-1\",\"1/351\"],[\"cidr/worker-2\",\"10.244.1.0/24\"],[\"cidr/worker-1\",\"10.244.2.0/24\"],[\"backend-picks/worker-2\",\"1/431\"],[\"backend-picks/worker-1\",\"1/412\"]]"
    },
    "outcome": {
      "scene": {
        "atUs": 421330000,
        "machines": [
          {"name":"workstation","address":"10.0.0.5","role":"workstation","isOn":true,"units":[],"pods":[]},
          {
            "name": "lb",
            "address": "10.0.0.10",
            "role": "balancer",
            "isOn": true,
            "units": [{"name":"haproxy","state":"active","isFrozen":false,"pid":436,"balancer":{"servers":[{"name":"cp-1","isUp":true}]}}],
            "pods": []
          },
          {
            "name": "cp-1",
            "address": "10.0.0.21",
            "role": "control-plane",
            "isOn": true,
            "units": [{"name":"kubelet","state":"active","isFrozen":false,"pid":321}],
            "pods": [
              {"name":"kube-apiserver","state":"running","hasManifest":true,"isFrozen":false,"pid":328,"apiserver":{"isReady":true,"watches":54}},
              {
                "name": "etcd",
                "state": "running",
                "hasManifest": true,
                "isFrozen": false,
                "pid": 333,
                "etcd": {
                  "memberId": "6cbdd801d2c800d9",
                  "role": "leader",
                  "term": 2,
                  "commitIndex": 1011,
                  "appliedIndex": 1011,
                  "revision": 917,
                  "voters": ["6cbdd801d2c800d9"],
                  "leaderId": "6cbdd801d2c800d9"
                }
              },
              {"name":"kube-controller-manager","state":"running","hasManifest":true,"isFrozen":false,"pid":331,"manager":{"isLeader":true}},
              {"name":"kube-scheduler","state":"running","hasManifest":true,"isFrozen":false,"pid":332,"scheduler":{"isLeader":true}}
            ]
          },
          {
            "name": "worker-1",
            "address": "10.0.0.31",
            "role": "worker",
            "isOn": true,
            "units": [{"name":"kubelet","state":"active","isFrozen":false,"pid":407}],
            "pods": [],
            "application": {"isAnswering":false},
            "userPods": [{"name":"db-0","count":1}],
            "guests": [{"name":"db-0","count":1}]
          },
          {
            "name": "worker-2",
            "address": "10.0.0.32",
            "role": "worker",
            "isOn": false,
            "units": [{"name":"kubelet","state":"inactive","isFrozen":false}],
            "pods": [],
            "lostPowerUs": 28530000,
            "application": {"isAnswering":false}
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
            {"host":"worker-2","name":"kubelet","status":"off"},
            {"host":"worker-2","name":"containerd","status":"off"},
            {"host":"worker-2","name":"kube-proxy","status":"off"}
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
            {"from":{"host":"worker-2","name":"kubelet"},"to":{"host":"lb","name":"haproxy"},"status":"idle"},
            {"from":{"host":"worker-2","name":"kube-proxy"},"to":{"host":"lb","name":"haproxy"},"status":"idle"},
            {"from":{"host":"cp-1","name":"kubelet"},"to":{"host":"cp-1","name":"containerd"},"status":"ok"},
            {"from":{"host":"cp-1","name":"kube-apiserver"},"to":{"host":"cp-1","name":"kubelet"},"status":"ok"},
            {"from":{"host":"worker-1","name":"kubelet"},"to":{"host":"worker-1","name":"containerd"},"status":"ok"},
            {"from":{"host":"cp-1","name":"kube-apiserver"},"to":{"host":"worker-1","name":"kubelet"},"status":"ok"},
            {"from":{"host":"worker-2","name":"kubelet"},"to":{"host":"worker-2","name":"containerd"},"status":"idle"},
            {"from":{"host":"cp-1","name":"kube-apiserver"},"to":{"host":"worker-2","name":"kubelet"},"status":"failing"}
          ],
          "etcd": {"members":1,"available":1,"hasQuorum":true},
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
              "isReady": false,
              "conditions": [],
              "isCordoned": false,
              "taints": ["node.kubernetes.io/out-of-service=nodeshutdown:NoExecute","node.kubernetes.io/unreachable:NoSchedule","node.kubernetes.io/unreachable:NoExecute"],
              "cpu": {"requested":0,"allocatable":2000},
              "memory": {"requested":0,"allocatable":4019286016},
              "podCIDR": "10.244.1.0/24"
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
            {"kind":"StatefulSet","namespace":"default","name":"db","desired":1,"ready":1,"replicaSets":[]},
            {"kind":"DaemonSet","namespace":"kube-system","name":"kube-proxy","desired":3,"ready":2,"replicaSets":[]}
          ],
          "pods": [
            {
              "namespace": "default",
              "name": "db-0",
              "status": "Running",
              "isReady": true,
              "restarts": 0,
              "createdUs": 405000000,
              "node": "worker-1",
              "ip": "10.244.2.2",
              "isRunning": true,
              "owner": {"kind":"StatefulSet","name":"db"}
            },
            {
              "namespace": "kube-system",
              "name": "coredns-5f666556b4-bxnx7",
              "status": "Running",
              "isReady": true,
              "restarts": 0,
              "createdUs": 6000000,
              "node": "cp-1",
              "ip": "10.244.0.2",
              "replicaSet": "coredns-5f666556b4",
              "isRunning": true,
              "owner": {"kind":"Deployment","name":"coredns"}
            },
            {
              "namespace": "kube-system",
              "name": "coredns-5f666556b4-jcqxw",
              "status": "Running",
              "isReady": true,
              "restarts": 0,
              "createdUs": 6000000,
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
              "name": "kube-proxy-bdm8l",
              "status": "Running",
              "isReady": true,
              "restarts": 0,
              "createdUs": 6000000,
              "node": "worker-1",
              "ip": "10.0.0.31",
              "isRunning": true,
              "owner": {"kind":"DaemonSet","name":"kube-proxy"}
            },
            {
              "namespace": "kube-system",
              "name": "kube-proxy-c4fxd",
              "status": "Running",
              "isReady": false,
              "restarts": 0,
              "createdUs": 6000000,
              "node": "worker-2",
              "ip": "10.0.0.32",
              "isRunning": false,
              "owner": {"kind":"DaemonSet","name":"kube-proxy"}
            },
            {
              "namespace": "kube-system",
              "name": "kube-proxy-m5xgm",
              "status": "Running",
              "isReady": true,
              "restarts": 0,
              "createdUs": 6000000,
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
              "rules": {"cp-1":["10.0.0.21"],"worker-1":["10.0.0.21"]},
              "expectedRules": {"worker-2":["10.0.0.21"]}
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
              "rules": {"cp-1":["10.244.0.2","10.244.0.3"],"worker-1":["10.244.0.2","10.244.0.3"]},
              "expectedRules": {"worker-2":["10.244.0.2","10.244.0.3"]}
            }
          ],
          "storage": [],
          "requests": [],
          "programs": [],
          "hasPlaceholders": false,
          "apiRequest": {
            "request": "patch nodes/worker-2",
            "status": 200,
            "statusText": "OK",
            "isWaiting": false,
            "stages": [
              {"stage":"authentication","outcome":"passed","detail":"You are kubernetes-admin"},
              {"stage":"authorization","outcome":"passed","detail":"Allowed by role cluster-admin"},
              {"stage":"mutating-admission","outcome":"passed","detail":"Nothing to change"},
              {"stage":"validation","outcome":"passed","detail":"All fields are valid"},
              {"stage":"validating-admission","outcome":"passed","detail":"The policies allow it"},
              {"stage":"etcd","outcome":"passed","detail":"Updated /registry/minions/worker-2"}
            ],
            "credential": "client certificate",
            "atUs": 400280000,
            "earlier": [
              {"request":"patch nodes/worker-1","status":200,"statusText":"OK","isWaiting":false,"atUs":27482469,"stages":[]},
              {"request":"get statefulsets/db","status":200,"statusText":"OK","isWaiting":false,"atUs":26481611,"stages":[]},
              {"request":"create statefulsets/db","status":201,"statusText":"Created","isWaiting":false,"atUs":26433476,"stages":[]}
            ]
          },
          "actions": [
            {"atUs":26284328,"request":"delete pods/web-1","status":200,"kind":"Pod","namespace":"default","name":"web-1","subresource":"","finalizers":[]},
            {"atUs":26385289,"request":"patch nodes/worker-1","status":200,"kind":"Node","namespace":"","name":"worker-1","subresource":""},
            {"atUs":26438223,"request":"create statefulsets/db","status":201,"kind":"StatefulSet","namespace":"default","name":"db","subresource":""},
            {"atUs":27485215,"request":"patch nodes/worker-1","status":200,"kind":"Node","namespace":"","name":"worker-1","subresource":""},
            {"atUs":400285203,"request":"patch nodes/worker-2","status":200,"kind":"Node","namespace":"","name":"worker-2","subresource":""}
          ]
        }
      },
      "seconds": 392,
      "firstStep": 0,
      "speed": 1,
      "uses": 2,
      "disabled": ["taint"],
      "text": "A new db-0 is running on worker-1, but only because you stepped in.",
      "isGoalMet": true,
      "monitors": [],
      "milestones": [{"label":"Node is NotReady","seconds":56},{"label":"Pod is evicted","seconds":357},{"label":"New pod is ready","seconds":378}],
      "timeline": {
        "fromUs": 27530000,
        "readyUs": 28530000,
        "marks": [
          {"atUs":28530000,"kind":"fault","label":"worker-2 off","text":"Power of worker-2: off"},
          {"atUs":85280000,"kind":"event","label":"Node is NotReady","text":"Node is NotReady"},
          {"atUs":385530000,"kind":"event","label":"Pod is evicted","text":"Pod is evicted"},
          {"atUs":400280000,"kind":"command","label":"taint","text":"Once db-0 is stuck, mark the node out of service"},
          {"atUs":406580000,"kind":"event","label":"New pod is ready","text":"New pod is ready"}
        ],
        "pods": [{"atUs":27530000,"level":"running"},{"atUs":28530000,"level":"down"},{"atUs":406580000,"level":"running"}]
      }
    }
  }
