figure:
  {
    "cluster": "stacked-1-2",
    "controls": [{"id":"health","label":"Health of the pod on worker-2","isOn":true}],
    "draws": {"type":"service"},
    "goal": "Make one pod unhealthy, and watch the rules",
    "solution": ["health"],
    "first": {
      "scene": {
        "atUs": 60730000,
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
                  "commitIndex": 426,
                  "appliedIndex": 426,
                  "revision": 406,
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
            "userPods": [{"name":"shop","count":1}],
            "guests": [{"name":"shop","count":1}]
          },
          {
            "name": "worker-2",
            "address": "10.0.0.32",
            "role": "worker",
            "isOn": true,
            "units": [{"name":"kubelet","state":"active","isFrozen":false,"pid":426}],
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
              "namespace": "default",
              "name": "shop",
              "desired": 2,
              "ready": 2,
              "updated": 2,
              "replicaSets": [{"name":"shop-58c8dbb45f","desired":2,"current":2,"ready":2}]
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
              "name": "shop-58c8dbb45f-2xfsc",
              "status": "Running",
              "isReady": true,
              "restarts": 0,
              "createdUs": 26000000,
              "node": "worker-2",
              "ip": "10.244.1.2",
              "replicaSet": "shop-58c8dbb45f",
              "isRunning": true,
              "owner": {"kind":"Deployment","name":"shop"}
            },
            {
              "namespace": "default",
              "name": "shop-58c8dbb45f-qsdc7",
              "status": "Running",
              "isReady": true,
              "restarts": 0,
              "createdUs": 26000000,
              "node": "worker-1",
              "ip": "10.244.2.2",
              "replicaSet": "shop-58c8dbb45f",
              "isRunning": true,
              "owner": {"kind":"Deployment","name":"shop"}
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
              "namespace": "default",
              "name": "shop",
              "type": "NodePort",
              "clusterIP": "10.107.7.201",
              "ports": [80],
              "portMappings": ["80/TCP → 80, node port 30080"],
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
          "requests": [
            {"id":1,"atUs":29730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":2,"atUs":30730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":3,"atUs":31730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":4,"atUs":32730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":5,"atUs":33730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":6,"atUs":34730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":7,"atUs":35730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":8,"atUs":36730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":9,"atUs":37730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":10,"atUs":38730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":11,"atUs":39730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":12,"atUs":40730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":13,"atUs":41730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":14,"atUs":42730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":15,"atUs":43730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":16,"atUs":44730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":17,"atUs":45730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":18,"atUs":46730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":19,"atUs":47730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":20,"atUs":48730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":21,"atUs":49730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":22,"atUs":50730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":23,"atUs":51730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":24,"atUs":52730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":25,"atUs":53730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":26,"atUs":54730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":27,"atUs":55730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":28,"atUs":56730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":29,"atUs":57730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":30,"atUs":58730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":31,"atUs":59730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":32,"atUs":60730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"pending"}
          ],
          "programs": [],
          "hasPlaceholders": false,
          "apiRequest": {
            "request": "get deployments/shop",
            "status": 200,
            "statusText": "OK",
            "isWaiting": false,
            "stages": [
              {"stage":"authentication","outcome":"passed","detail":"You are kubernetes-admin"},
              {"stage":"authorization","outcome":"passed","detail":"Allowed by role cluster-admin"},
              {"stage":"mutating-admission","outcome":"skipped","detail":"Skipped for reads"},
              {"stage":"validation","outcome":"skipped","detail":"Skipped for reads"},
              {"stage":"validating-admission","outcome":"skipped","detail":"Skipped for reads"},
              {"stage":"etcd","outcome":"passed","detail":"Read /registry/deployments/default/shop"}
            ],
            "credential": "client certificate",
            "atUs": 26480000,
            "earlier": [
              {"request":"create services/shop","status":201,"statusText":"Created","isWaiting":false,"atUs":26431532,"stages":[]},
              {"request":"create deployments/shop","status":201,"statusText":"Created","isWaiting":false,"atUs":26383567,"stages":[]},
              {"request":"delete pods/web-1","status":200,"statusText":"OK","isWaiting":false,"atUs":26281617,"stages":[]}
            ]
          },
          "actions": [
            {"atUs":26284328,"request":"delete pods/web-1","status":200,"kind":"Pod","namespace":"default","name":"web-1","subresource":"","finalizers":[]},
            {"atUs":26386269,"request":"create deployments/shop","status":201,"kind":"Deployment","namespace":"default","name":"shop","subresource":""},
            {"atUs":26434376,"request":"create services/shop","status":201,"kind":"Service","namespace":"default","name":"shop","subresource":""}
          ]
        }
      },
      "seconds": 0,
      "firstStep": 0,
      "speed": 1,
      "uses": 0,
      "disabled": [],
      "text": "Both pods are ready, so each node’s rules list both.",
      "isGoalMet": false,
      "monitors": [
        {
          "name": "app",
          "health": "OK",
          "samples": [
            {"atUs":30730869},
            {"atUs":31730884},
            {"atUs":32731821},
            {"atUs":33731798},
            {"atUs":34731753},
            {"atUs":35731804},
            {"atUs":36730948},
            {"atUs":37731948},
            {"atUs":38731719},
            {"atUs":39731877},
            {"atUs":40730952},
            {"atUs":41730930},
            {"atUs":42730956},
            {"atUs":43730906},
            {"atUs":44731856},
            {"atUs":45730933},
            {"atUs":46731828},
            {"atUs":47730913},
            {"atUs":48731845},
            {"atUs":49730935},
            {"atUs":50730868},
            {"atUs":51730959},
            {"atUs":52730859},
            {"atUs":53731783},
            {"atUs":54730895},
            {"atUs":55731883},
            {"atUs":56731831},
            {"atUs":57731992},
            {"atUs":58731737},
            {"atUs":59731818}
          ],
          "changes": [{"atUs":29730000,"level":"up"}]
        }
      ],
      "milestones": [],
      "timeline": {"fromUs":59730000,"readyUs":60730000,"marks":[],"pods":[{"atUs":59730000,"level":"running"}]}
    },
    "run": {
      "endUs": 60730000,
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
            "path": "/root/shop.yaml",
            "text": "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: shop\nspec:\n  replicas: 2\n  selector:\n    matchLabels:\n      app: shop\n  template:\n    metadata:\n      labels:\n        app: shop\n    spec:\n      containers:\n      - name: nginx\n        image: nginx\n        readinessProbe:\n          httpGet:\n            path: /\n            port: 80\n          periodSeconds: 4\n"
          },
          "isAtPrompt": true
        },
        {
          "atUs": 26380000,
          "input": {"type":"type","terminal":"workstation","text":"kubectl apply -f shop.yaml\r"},
          "isAtPrompt": true,
          "results": [{"machine":"workstation","line":"kubectl apply -f shop.yaml","code":0}],
          "decisions": [["node/default/shop-58c8dbb45f-2xfsc","worker-2"],["node/default/shop-58c8dbb45f-qsdc7","worker-1"]]
        },
        {
          "atUs": 26430000,
          "input": {"type":"type","terminal":"workstation","text":"kubectl create service nodeport shop --tcp=80 --node-port=30080\r"},
          "isAtPrompt": true,
          "results": [{"machine":"workstation","line":"kubectl create service nodeport shop --tcp=80 --node-port=30080","code":0}]
        },
        {
          "atUs": 26480000,
          "input": {"type":"type","terminal":"workstation","text":"kubectl rollout status deployment/shop\r"},
          "isAtPrompt": true,
          "decisions": [["ip/default/shop-58c8dbb45f-2xfsc","10.244.1.2"],["ip/default/shop-58c8dbb45f-qsdc7","10.244.2.2"]],
          "results": [{"machine":"workstation","line":"kubectl rollout status deployment/shop","code":0}]
        }
      ],
      "seed": "stacked-1-2;revision=2;generation=7;decisions=[[\"etcd-leader\",\"cp-1\"],[\"lease/kube-scheduler\",\"cp-1\"],[\"lease/kube-controller-manager\",\"cp-1\"],[\"cidr/cp-1\",\"10.244.0.0/24\"],[\"node/kube-system/coredns-5f666556b4-jcqxw\",\"cp-1\"],[\"node/kube-system/coredns-5f666556b4-bxnx7\",\"cp-1\"],[\"ip/kube-system/coredns-5f666556b4-bxnx7\",\"10.244.0.2\"],[\"ip/kube-system/coredns-5f666556b4-jcqxw\",\"10.244.0.3\"],[\"backend-picks/cp-1\",\"1/351\"],[\"cidr/worker-2\",\"10.244.1.0/24\"],[\"cidr/worker-1\",\"10.244.2.0/24\"],[\"backend-picks/worker-2\",\"1/431\"],[\"backend-picks/worker-1\",\"1/412\"]]"
    },
    "outcome": {
      "scene": {
        "atUs": 86080000,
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
                  "commitIndex": 483,
                  "appliedIndex": 483,
                  "revision": 457,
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
            "userPods": [{"name":"shop","count":1}],
            "guests": [{"name":"shop","count":1}]
          },
          {
            "name": "worker-2",
            "address": "10.0.0.32",
            "role": "worker",
            "isOn": true,
            "units": [{"name":"kubelet","state":"active","isFrozen":false,"pid":426}],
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
              "namespace": "default",
              "name": "shop",
              "desired": 2,
              "ready": 1,
              "updated": 2,
              "replicaSets": [{"name":"shop-58c8dbb45f","desired":2,"current":2,"ready":1}]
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
              "name": "shop-58c8dbb45f-2xfsc",
              "status": "Running",
              "isReady": false,
              "restarts": 0,
              "createdUs": 26000000,
              "node": "worker-2",
              "ip": "10.244.1.2",
              "replicaSet": "shop-58c8dbb45f",
              "message": "ContainersNotReady: containers with unready status: [nginx]",
              "isRunning": true,
              "owner": {"kind":"Deployment","name":"shop"}
            },
            {
              "namespace": "default",
              "name": "shop-58c8dbb45f-qsdc7",
              "status": "Running",
              "isReady": true,
              "restarts": 0,
              "createdUs": 26000000,
              "node": "worker-1",
              "ip": "10.244.2.2",
              "replicaSet": "shop-58c8dbb45f",
              "isRunning": true,
              "owner": {"kind":"Deployment","name":"shop"}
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
              "namespace": "default",
              "name": "shop",
              "type": "NodePort",
              "clusterIP": "10.107.7.201",
              "ports": [80],
              "portMappings": ["80/TCP → 80, node port 30080"],
              "selector": "app=shop",
              "endpoints": [{"ip":"10.244.1.2","isReady":false},{"ip":"10.244.2.2","isReady":true}],
              "rules": {"cp-1":["10.244.2.2"],"worker-1":["10.244.2.2"],"worker-2":["10.244.2.2"]},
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
          "requests": [
            {"id":18,"atUs":46730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":19,"atUs":47730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":20,"atUs":48730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":21,"atUs":49730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":22,"atUs":50730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":23,"atUs":51730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":24,"atUs":52730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":25,"atUs":53730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":26,"atUs":54730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":27,"atUs":55730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":28,"atUs":56730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":29,"atUs":57730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":30,"atUs":58730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":31,"atUs":59730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":32,"atUs":60730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":33,"atUs":61730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":34,"atUs":62730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":35,"atUs":63730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":36,"atUs":64730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":37,"atUs":65730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":38,"atUs":66730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":39,"atUs":67730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":40,"atUs":68730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":41,"atUs":69730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":42,"atUs":70730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":43,"atUs":71730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":44,"atUs":72730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":45,"atUs":73730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":46,"atUs":74730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":47,"atUs":75730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":48,"atUs":76730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":49,"atUs":77730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":50,"atUs":78730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":51,"atUs":79730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":52,"atUs":80730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":53,"atUs":81730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":54,"atUs":82730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":55,"atUs":83730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":56,"atUs":84730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":57,"atUs":85730000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"}
          ],
          "programs": [],
          "hasPlaceholders": false,
          "apiRequest": {
            "request": "get pods/shop-58c8dbb45f-2xfsc/exec",
            "status": 101,
            "statusText": "Switching Protocols",
            "isWaiting": false,
            "stages": [
              {"stage":"authentication","outcome":"passed","detail":"You are kubernetes-admin"},
              {"stage":"authorization","outcome":"passed","detail":"Allowed by role cluster-admin"},
              {"stage":"mutating-admission","outcome":"skipped","detail":"Skipped"},
              {"stage":"validation","outcome":"skipped","detail":"Skipped"},
              {"stage":"validating-admission","outcome":"skipped","detail":"Skipped"},
              {"stage":"etcd","outcome":"skipped","detail":"Skipped"}
            ],
            "credential": "client certificate",
            "atUs": 60730000,
            "earlier": [
              {"request":"get deployments/shop","status":200,"statusText":"OK","isWaiting":false,"atUs":26481619,"stages":[]},
              {"request":"create services/shop","status":201,"statusText":"Created","isWaiting":false,"atUs":26431532,"stages":[]},
              {"request":"create deployments/shop","status":201,"statusText":"Created","isWaiting":false,"atUs":26383567,"stages":[]}
            ]
          },
          "actions": [
            {"atUs":26284328,"request":"delete pods/web-1","status":200,"kind":"Pod","namespace":"default","name":"web-1","subresource":"","finalizers":[]},
            {"atUs":26386269,"request":"create deployments/shop","status":201,"kind":"Deployment","namespace":"default","name":"shop","subresource":""},
            {"atUs":26434376,"request":"create services/shop","status":201,"kind":"Service","namespace":"default","name":"shop","subresource":""}
          ]
        }
      },
      "seconds": 25,
      "firstStep": 0,
      "speed": 1,
      "uses": 1,
      "disabled": [],
      "text": "The pod isn’t ready, so kube-proxy on each node has removed it from the rules.",
      "isGoalMet": true,
      "monitors": [
        {
          "name": "app",
          "health": "OK",
          "samples": [
            {"atUs":56731831},
            {"atUs":57731992},
            {"atUs":58731737},
            {"atUs":59731818},
            {"atUs":60731802},
            {"atUs":61730932},
            {"atUs":62730825},
            {"atUs":63730921},
            {"atUs":64730884},
            {"atUs":65730910},
            {"atUs":66731687,"error":"HTTP 403"},
            {"atUs":67731845,"error":"HTTP 403"},
            {"atUs":68730909},
            {"atUs":69731750,"error":"HTTP 403"},
            {"atUs":70731923,"error":"HTTP 403"},
            {"atUs":71730949},
            {"atUs":72730999},
            {"atUs":73730858},
            {"atUs":74730905},
            {"atUs":75730927},
            {"atUs":76730859},
            {"atUs":77730925},
            {"atUs":78730893},
            {"atUs":79730886},
            {"atUs":80730913},
            {"atUs":81730916},
            {"atUs":82730937},
            {"atUs":83730907},
            {"atUs":84730911},
            {"atUs":85730858}
          ],
          "changes": [{"atUs":29730000,"level":"up"},{"atUs":66730000,"level":"partial"},{"atUs":71730000,"level":"up"}]
        }
      ],
      "milestones": [],
      "timeline": {
        "fromUs": 59730000,
        "readyUs": 60730000,
        "marks": [{"atUs":60730000,"kind":"fault","label":"health off","text":"Health of the pod on worker-2: off"}],
        "pods": [{"atUs":59730000,"level":"running"}]
      }
    }
  }
