figure:
  {
    "cluster": "stacked-1-2",
    "controls": [{"id":"worker-2","label":"Power of worker-2","isOn":true}],
    "draws": {"type":"hosts","components":["kube-controller-manager"],"hasWorkers":true},
    "goal": "Switch off worker-2, with a toleration of 30 seconds",
    "solution": ["worker-2"],
    "first": {
      "scene": {
        "atUs": 60580000,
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
                  "commitIndex": 420,
                  "appliedIndex": 420,
                  "revision": 400,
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
              "replicaSets": [{"name":"shop-69fbc95b5f","desired":2,"current":2,"ready":2}]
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
              "name": "shop-69fbc95b5f-fqmhw",
              "status": "Running",
              "isReady": true,
              "restarts": 0,
              "createdUs": 26000000,
              "node": "worker-1",
              "ip": "10.244.2.2",
              "replicaSet": "shop-69fbc95b5f",
              "isRunning": true,
              "owner": {"kind":"Deployment","name":"shop"}
            },
            {
              "namespace": "default",
              "name": "shop-69fbc95b5f-r75tq",
              "status": "Running",
              "isReady": true,
              "restarts": 0,
              "createdUs": 26000000,
              "node": "worker-2",
              "ip": "10.244.1.2",
              "replicaSet": "shop-69fbc95b5f",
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
              "endpoints": [{"ip":"10.244.2.2","isReady":true},{"ip":"10.244.1.2","isReady":true}],
              "rules": {"cp-1":["10.244.2.2","10.244.1.2"],"worker-1":["10.244.2.2","10.244.1.2"],"worker-2":["10.244.2.2","10.244.1.2"]},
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
            {"id":1,"atUs":29580000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":2,"atUs":30580000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":3,"atUs":31580000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":4,"atUs":32580000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":5,"atUs":33580000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":6,"atUs":34580000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":7,"atUs":35580000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":8,"atUs":36580000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":9,"atUs":37580000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":10,"atUs":38580000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":11,"atUs":39580000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":12,"atUs":40580000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":13,"atUs":41580000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":14,"atUs":42580000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":15,"atUs":43580000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":16,"atUs":44580000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":17,"atUs":45580000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":18,"atUs":46580000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":19,"atUs":47580000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":20,"atUs":48580000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":21,"atUs":49580000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":22,"atUs":50580000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":23,"atUs":51580000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":24,"atUs":52580000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":25,"atUs":53580000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":26,"atUs":54580000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":27,"atUs":55580000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":28,"atUs":56580000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":29,"atUs":57580000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":30,"atUs":58580000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":31,"atUs":59580000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":32,"atUs":60580000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"pending"}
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
      "text": "The kubelet on worker-2 sends a heartbeat every 10 seconds.",
      "isGoalMet": false,
      "monitors": [
        {
          "name": "app",
          "health": "OK",
          "samples": [
            {"atUs":30581856},
            {"atUs":31581844},
            {"atUs":32580914},
            {"atUs":33580963},
            {"atUs":34580986},
            {"atUs":35580895},
            {"atUs":36581841},
            {"atUs":37580913},
            {"atUs":38580928},
            {"atUs":39580952},
            {"atUs":40581843},
            {"atUs":41581761},
            {"atUs":42581788},
            {"atUs":43581991},
            {"atUs":44580926},
            {"atUs":45581836},
            {"atUs":46580858},
            {"atUs":47581788},
            {"atUs":48580914},
            {"atUs":49581787},
            {"atUs":50581862},
            {"atUs":51581780},
            {"atUs":52581832},
            {"atUs":53580896},
            {"atUs":54581811},
            {"atUs":55580929},
            {"atUs":56580956},
            {"atUs":57580869},
            {"atUs":58580884},
            {"atUs":59580911}
          ],
          "changes": [{"atUs":29580000,"level":"up"}]
        }
      ],
      "milestones": [{"label":"Node is NotReady"},{"label":"Pod is evicted"},{"label":"New pod is ready"}],
      "timeline": {"fromUs":59580000,"readyUs":60580000,"marks":[],"pods":[{"atUs":59580000,"level":"running"}]}
    },
    "run": {
      "endUs": 60580000,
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
            "text": "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: shop\nspec:\n  replicas: 2\n  selector:\n    matchLabels:\n      app: shop\n  template:\n    metadata:\n      labels:\n        app: shop\n    spec:\n      containers:\n      - name: nginx\n        image: nginx\n      tolerations:\n      - key: node.kubernetes.io/unreachable\n        operator: Exists\n        effect: NoExecute\n        tolerationSeconds: 30\n"
          },
          "isAtPrompt": true
        },
        {
          "atUs": 26380000,
          "input": {"type":"type","terminal":"workstation","text":"kubectl apply -f shop.yaml\r"},
          "isAtPrompt": true,
          "results": [{"machine":"workstation","line":"kubectl apply -f shop.yaml","code":0}],
          "decisions": [["node/default/shop-69fbc95b5f-fqmhw","worker-1"],["node/default/shop-69fbc95b5f-r75tq","worker-2"]]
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
          "decisions": [["ip/default/shop-69fbc95b5f-fqmhw","10.244.2.2"],["ip/default/shop-69fbc95b5f-r75tq","10.244.1.2"]],
          "results": [{"machine":"workstation","line":"kubectl rollout status deployment/shop","code":0}]
        }
      ],
      "seed": "stacked-1-2;revision=2;generation=7;decisions=[[\"etcd-leader\",\"cp-1\"],[\"lease/kube-scheduler\",\"cp-1\"],[\"lease/kube-controller-manager\",\"cp-1\"],[\"cidr/cp-1\",\"10.244.0.0/24\"],[\"node/kube-system/coredns-5f666556b4-jcqxw\",\"cp-1\"],[\"node/kube-system/coredns-5f666556b4-bxnx7\",\"cp-1\"],[\"ip/kube-system/coredns-5f666556b4-bxnx7\",\"10.244.0.2\"],[\"ip/kube-system/coredns-5f666556b4-jcqxw\",\"10.244.0.3\"],[\"backend-picks/cp-1\",\"1/351\"],[\"cidr/worker-2\",\"10.244.1.0/24\"],[\"cidr/worker-1\",\"10.244.2.0/24\"],[\"backend-picks/worker-2\",\"1/431\"],[\"backend-picks/worker-1\",\"1/412\"]]"
    },
    "outcome": {
      "scene": {
        "atUs": 161330000,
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
                  "commitIndex": 618,
                  "appliedIndex": 618,
                  "revision": 577,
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
            "userPods": [{"name":"shop","count":2}],
            "guests": [{"name":"shop","count":2}]
          },
          {
            "name": "worker-2",
            "address": "10.0.0.32",
            "role": "worker",
            "isOn": false,
            "units": [{"name":"kubelet","state":"inactive","isFrozen":false}],
            "pods": [],
            "lostPowerUs": 60580000,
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
              "taints": ["node.kubernetes.io/unreachable:NoSchedule","node.kubernetes.io/unreachable:NoExecute"],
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
              "replicaSets": [{"name":"shop-69fbc95b5f","desired":2,"current":2,"ready":2}]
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
            {"kind":"DaemonSet","namespace":"kube-system","name":"kube-proxy","desired":3,"ready":2,"replicaSets":[]}
          ],
          "pods": [
            {
              "namespace": "default",
              "name": "shop-69fbc95b5f-7hbf8",
              "status": "Running",
              "isReady": true,
              "restarts": 0,
              "createdUs": 145000000,
              "node": "worker-1",
              "ip": "10.244.2.3",
              "replicaSet": "shop-69fbc95b5f",
              "isRunning": true,
              "owner": {"kind":"Deployment","name":"shop"}
            },
            {
              "namespace": "default",
              "name": "shop-69fbc95b5f-fqmhw",
              "status": "Running",
              "isReady": true,
              "restarts": 0,
              "createdUs": 26000000,
              "node": "worker-1",
              "ip": "10.244.2.2",
              "replicaSet": "shop-69fbc95b5f",
              "isRunning": true,
              "owner": {"kind":"Deployment","name":"shop"}
            },
            {
              "namespace": "default",
              "name": "shop-69fbc95b5f-r75tq",
              "status": "Terminating",
              "isReady": false,
              "isEvicted": true,
              "restarts": 0,
              "createdUs": 26000000,
              "node": "worker-2",
              "ip": "10.244.1.2",
              "replicaSet": "shop-69fbc95b5f",
              "message": "DeletionByTaintManager: Taint manager: deleting due to NoExecute taint",
              "isRunning": false,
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
              "namespace": "default",
              "name": "shop",
              "type": "NodePort",
              "clusterIP": "10.107.7.201",
              "ports": [80],
              "portMappings": ["80/TCP → 80, node port 30080"],
              "selector": "app=shop",
              "endpoints": [{"ip":"10.244.2.3","isReady":true},{"ip":"10.244.2.2","isReady":true},{"ip":"10.244.1.2","isReady":false}],
              "rules": {"cp-1":["10.244.2.3","10.244.2.2"],"worker-1":["10.244.2.3","10.244.2.2"]},
              "expectedRules": {"worker-2":["10.244.2.3","10.244.2.2"]}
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
          "requests": [
            {
              "id": 93,
              "atUs": 121580000,
              "kind": "request",
              "host": "workstation",
              "program": "client",
              "service": "default/shop",
              "via": "worker-1",
              "result": "ok",
              "target": "10.244.2.2"
            },
            {
              "id": 94,
              "atUs": 122580000,
              "kind": "request",
              "host": "workstation",
              "program": "client",
              "service": "default/shop",
              "via": "worker-1",
              "result": "ok",
              "target": "10.244.2.2"
            },
            {
              "id": 95,
              "atUs": 123580000,
              "kind": "request",
              "host": "workstation",
              "program": "client",
              "service": "default/shop",
              "via": "worker-1",
              "result": "ok",
              "target": "10.244.2.2"
            },
            {
              "id": 96,
              "atUs": 124580000,
              "kind": "request",
              "host": "workstation",
              "program": "client",
              "service": "default/shop",
              "via": "worker-1",
              "result": "ok",
              "target": "10.244.2.2"
            },
            {
              "id": 97,
              "atUs": 125580000,
              "kind": "request",
              "host": "workstation",
              "program": "client",
              "service": "default/shop",
              "via": "worker-1",
              "result": "ok",
              "target": "10.244.2.2"
            },
            {
              "id": 98,
              "atUs": 126580000,
              "kind": "request",
              "host": "workstation",
              "program": "client",
              "service": "default/shop",
              "via": "worker-1",
              "result": "ok",
              "target": "10.244.2.2"
            },
            {
              "id": 99,
              "atUs": 127580000,
              "kind": "request",
              "host": "workstation",
              "program": "client",
              "service": "default/shop",
              "via": "worker-1",
              "result": "ok",
              "target": "10.244.2.2"
            },
            {
              "id": 100,
              "atUs": 128580000,
              "kind": "request",
              "host": "workstation",
              "program": "client",
              "service": "default/shop",
              "via": "worker-1",
              "result": "ok",
              "target": "10.244.2.2"
            },
            {
              "id": 101,
              "atUs": 129580000,
              "kind": "request",
              "host": "workstation",
              "program": "client",
              "service": "default/shop",
              "via": "worker-1",
              "result": "ok",
              "target": "10.244.2.2"
            },
            {
              "id": 102,
              "atUs": 130580000,
              "kind": "request",
              "host": "workstation",
              "program": "client",
              "service": "default/shop",
              "via": "worker-1",
              "result": "ok",
              "target": "10.244.2.2"
            },
            {
              "id": 103,
              "atUs": 131580000,
              "kind": "request",
              "host": "workstation",
              "program": "client",
              "service": "default/shop",
              "via": "worker-1",
              "result": "ok",
              "target": "10.244.2.2"
            },
            {
              "id": 104,
              "atUs": 132580000,
              "kind": "request",
              "host": "workstation",
              "program": "client",
              "service": "default/shop",
              "via": "worker-1",
              "result": "ok",
              "target": "10.244.2.2"
            },
            {
              "id": 105,
              "atUs": 133580000,
              "kind": "request",
              "host": "workstation",
              "program": "client",
              "service": "default/shop",
              "via": "worker-1",
              "result": "ok",
              "target": "10.244.2.2"
            },
            {
              "id": 106,
              "atUs": 134580000,
              "kind": "request",
              "host": "workstation",
              "program": "client",
              "service": "default/shop",
              "via": "worker-1",
              "result": "ok",
              "target": "10.244.2.2"
            },
            {
              "id": 107,
              "atUs": 135580000,
              "kind": "request",
              "host": "workstation",
              "program": "client",
              "service": "default/shop",
              "via": "worker-1",
              "result": "ok",
              "target": "10.244.2.2"
            },
            {
              "id": 108,
              "atUs": 136580000,
              "kind": "request",
              "host": "workstation",
              "program": "client",
              "service": "default/shop",
              "via": "worker-1",
              "result": "ok",
              "target": "10.244.2.2"
            },
            {
              "id": 109,
              "atUs": 137580000,
              "kind": "request",
              "host": "workstation",
              "program": "client",
              "service": "default/shop",
              "via": "worker-1",
              "result": "ok",
              "target": "10.244.2.2"
            },
            {
              "id": 110,
              "atUs": 138580000,
              "kind": "request",
              "host": "workstation",
              "program": "client",
              "service": "default/shop",
              "via": "worker-1",
              "result": "ok",
              "target": "10.244.2.2"
            },
            {
              "id": 111,
              "atUs": 139580000,
              "kind": "request",
              "host": "workstation",
              "program": "client",
              "service": "default/shop",
              "via": "worker-1",
              "result": "ok",
              "target": "10.244.2.2"
            },
            {
              "id": 112,
              "atUs": 140580000,
              "kind": "request",
              "host": "workstation",
              "program": "client",
              "service": "default/shop",
              "via": "worker-1",
              "result": "ok",
              "target": "10.244.2.2"
            },
            {
              "id": 113,
              "atUs": 141580000,
              "kind": "request",
              "host": "workstation",
              "program": "client",
              "service": "default/shop",
              "via": "worker-1",
              "result": "ok",
              "target": "10.244.2.2"
            },
            {
              "id": 114,
              "atUs": 142580000,
              "kind": "request",
              "host": "workstation",
              "program": "client",
              "service": "default/shop",
              "via": "worker-1",
              "result": "ok",
              "target": "10.244.2.2"
            },
            {
              "id": 115,
              "atUs": 143580000,
              "kind": "request",
              "host": "workstation",
              "program": "client",
              "service": "default/shop",
              "via": "worker-1",
              "result": "ok",
              "target": "10.244.2.2"
            },
            {
              "id": 116,
              "atUs": 144580000,
              "kind": "request",
              "host": "workstation",
              "program": "client",
              "service": "default/shop",
              "via": "worker-1",
              "result": "ok",
              "target": "10.244.2.2"
            },
            {
              "id": 117,
              "atUs": 145580000,
              "kind": "request",
              "host": "workstation",
              "program": "client",
              "service": "default/shop",
              "via": "worker-1",
              "result": "ok",
              "target": "10.244.2.2"
            },
            {
              "id": 118,
              "atUs": 146580000,
              "kind": "request",
              "host": "workstation",
              "program": "client",
              "service": "default/shop",
              "via": "worker-1",
              "result": "ok",
              "target": "10.244.2.3"
            },
            {
              "id": 119,
              "atUs": 147580000,
              "kind": "request",
              "host": "workstation",
              "program": "client",
              "service": "default/shop",
              "via": "worker-1",
              "result": "ok",
              "target": "10.244.2.2"
            },
            {
              "id": 120,
              "atUs": 148580000,
              "kind": "request",
              "host": "workstation",
              "program": "client",
              "service": "default/shop",
              "via": "worker-1",
              "result": "ok",
              "target": "10.244.2.2"
            },
            {
              "id": 121,
              "atUs": 149580000,
              "kind": "request",
              "host": "workstation",
              "program": "client",
              "service": "default/shop",
              "via": "worker-1",
              "result": "ok",
              "target": "10.244.2.3"
            },
            {
              "id": 122,
              "atUs": 150580000,
              "kind": "request",
              "host": "workstation",
              "program": "client",
              "service": "default/shop",
              "via": "worker-1",
              "result": "ok",
              "target": "10.244.2.3"
            },
            {
              "id": 123,
              "atUs": 151580000,
              "kind": "request",
              "host": "workstation",
              "program": "client",
              "service": "default/shop",
              "via": "worker-1",
              "result": "ok",
              "target": "10.244.2.3"
            },
            {
              "id": 124,
              "atUs": 152580000,
              "kind": "request",
              "host": "workstation",
              "program": "client",
              "service": "default/shop",
              "via": "worker-1",
              "result": "ok",
              "target": "10.244.2.3"
            },
            {
              "id": 125,
              "atUs": 153580000,
              "kind": "request",
              "host": "workstation",
              "program": "client",
              "service": "default/shop",
              "via": "worker-1",
              "result": "ok",
              "target": "10.244.2.2"
            },
            {
              "id": 126,
              "atUs": 154580000,
              "kind": "request",
              "host": "workstation",
              "program": "client",
              "service": "default/shop",
              "via": "worker-1",
              "result": "ok",
              "target": "10.244.2.3"
            },
            {
              "id": 127,
              "atUs": 155580000,
              "kind": "request",
              "host": "workstation",
              "program": "client",
              "service": "default/shop",
              "via": "worker-1",
              "result": "ok",
              "target": "10.244.2.3"
            },
            {
              "id": 128,
              "atUs": 156580000,
              "kind": "request",
              "host": "workstation",
              "program": "client",
              "service": "default/shop",
              "via": "worker-1",
              "result": "ok",
              "target": "10.244.2.3"
            },
            {
              "id": 129,
              "atUs": 157580000,
              "kind": "request",
              "host": "workstation",
              "program": "client",
              "service": "default/shop",
              "via": "worker-1",
              "result": "ok",
              "target": "10.244.2.2"
            },
            {
              "id": 130,
              "atUs": 158580000,
              "kind": "request",
              "host": "workstation",
              "program": "client",
              "service": "default/shop",
              "via": "worker-1",
              "result": "ok",
              "target": "10.244.2.2"
            },
            {
              "id": 131,
              "atUs": 159580000,
              "kind": "request",
              "host": "workstation",
              "program": "client",
              "service": "default/shop",
              "via": "worker-1",
              "result": "ok",
              "target": "10.244.2.2"
            },
            {
              "id": 132,
              "atUs": 160580000,
              "kind": "request",
              "host": "workstation",
              "program": "client",
              "service": "default/shop",
              "via": "worker-1",
              "result": "ok",
              "target": "10.244.2.2"
            }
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
      "seconds": 100,
      "firstStep": 0,
      "speed": 1,
      "uses": 1,
      "disabled": [],
      "text": "A new pod is serving on worker-1. The old one stays Terminating until its node returns.",
      "isGoalMet": true,
      "monitors": [
        {
          "name": "app",
          "health": "OK",
          "samples": [
            {"atUs":131580914},
            {"atUs":132580975},
            {"atUs":133580983},
            {"atUs":134580941},
            {"atUs":135580938},
            {"atUs":136580995},
            {"atUs":137580918},
            {"atUs":138580952},
            {"atUs":139580934},
            {"atUs":140580930},
            {"atUs":141580906},
            {"atUs":142580950},
            {"atUs":143580905},
            {"atUs":144580939},
            {"atUs":145580910},
            {"atUs":146580929},
            {"atUs":147580879},
            {"atUs":148580883},
            {"atUs":149580948},
            {"atUs":150580928},
            {"atUs":151580905},
            {"atUs":152580945},
            {"atUs":153580921},
            {"atUs":154580924},
            {"atUs":155580846},
            {"atUs":156580894},
            {"atUs":157580952},
            {"atUs":158580888},
            {"atUs":159580915},
            {"atUs":160580988}
          ],
          "changes": [{"atUs":29580000,"level":"up"},{"atUs":61580000,"level":"partial"},{"atUs":113580000,"level":"up"}]
        }
      ],
      "milestones": [{"label":"Node is NotReady","seconds":54},{"label":"Pod is evicted","seconds":85},{"label":"New pod is ready","seconds":86}],
      "timeline": {
        "fromUs": 59580000,
        "readyUs": 60580000,
        "marks": [
          {"atUs":60580000,"kind":"fault","label":"worker-2 off","text":"Power of worker-2: off"},
          {"atUs":115330000,"kind":"event","label":"Node is NotReady","text":"Node is NotReady"},
          {"atUs":145580000,"kind":"event","label":"Pod is evicted","text":"Pod is evicted"},
          {"atUs":146580000,"kind":"event","label":"New pod is ready","text":"New pod is ready"}
        ],
        "pods": [{"atUs":59580000,"level":"running"}]
      }
    }
  }
