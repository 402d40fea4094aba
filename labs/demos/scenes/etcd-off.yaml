figure:
  {
    "cluster": "stacked-1-2",
    "controls": [{"id":"etcd","label":"etcd on cp-1","isOn":true}],
    "draws": {"type":"hosts","components":["kubelet","kube-apiserver","etcd"],"hasWorkers":true,"hasClients":true,"highlight":["etcd"]},
    "goal": "Stop etcd",
    "solution": ["etcd"],
    "first": {
      "scene": {
        "atUs": 60630000,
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
              "replicaSets": [{"name":"shop-679786b6f9","desired":2,"current":2,"ready":2}]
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
              "name": "shop-679786b6f9-gvqrl",
              "status": "Running",
              "isReady": true,
              "restarts": 0,
              "createdUs": 26000000,
              "node": "worker-1",
              "ip": "10.244.2.2",
              "replicaSet": "shop-679786b6f9",
              "isRunning": true,
              "owner": {"kind":"Deployment","name":"shop"}
            },
            {
              "namespace": "default",
              "name": "shop-679786b6f9-w85lv",
              "status": "Running",
              "isReady": true,
              "restarts": 0,
              "createdUs": 26000000,
              "node": "worker-2",
              "ip": "10.244.1.2",
              "replicaSet": "shop-679786b6f9",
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
            {"id":1,"atUs":29630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":2,"atUs":30630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":3,"atUs":31630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":4,"atUs":32630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":5,"atUs":33630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":6,"atUs":34630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":7,"atUs":35630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":8,"atUs":36630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":9,"atUs":37630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":10,"atUs":38630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":11,"atUs":39630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":12,"atUs":40630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":13,"atUs":41630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":14,"atUs":42630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":15,"atUs":43630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":16,"atUs":44630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":17,"atUs":45630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":18,"atUs":46630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":19,"atUs":47630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":20,"atUs":48630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":21,"atUs":49630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":22,"atUs":50630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":23,"atUs":51630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":24,"atUs":52630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":25,"atUs":53630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":26,"atUs":54630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":27,"atUs":55630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":28,"atUs":56630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":29,"atUs":57630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":30,"atUs":58630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":31,"atUs":59630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":32,"atUs":60630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"pending"}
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
      "text": "The API server keeps every object in etcd.",
      "isGoalMet": false,
      "monitors": [
        {
          "name": "api",
          "health": "OK",
          "samples": [
            {"atUs":30632556},
            {"atUs":31632590},
            {"atUs":32632539},
            {"atUs":33632626},
            {"atUs":34632471},
            {"atUs":35632564},
            {"atUs":36632554},
            {"atUs":37632666},
            {"atUs":38632601},
            {"atUs":39632538},
            {"atUs":40632566},
            {"atUs":41632501},
            {"atUs":42632630},
            {"atUs":43632564},
            {"atUs":44632587},
            {"atUs":45632550},
            {"atUs":46632596},
            {"atUs":47632591},
            {"atUs":48632490},
            {"atUs":49632469},
            {"atUs":50632546},
            {"atUs":51632746},
            {"atUs":52632465},
            {"atUs":53632539},
            {"atUs":54632587},
            {"atUs":55632528},
            {"atUs":56632624},
            {"atUs":57632621},
            {"atUs":58632529},
            {"atUs":59632512}
          ],
          "changes": [{"atUs":29630000,"level":"up"}]
        },
        {
          "name": "app",
          "health": "OK",
          "samples": [
            {"atUs":30631777},
            {"atUs":31631855},
            {"atUs":32630952},
            {"atUs":33630969},
            {"atUs":34630937},
            {"atUs":35630859},
            {"atUs":36631919},
            {"atUs":37630904},
            {"atUs":38630903},
            {"atUs":39630934},
            {"atUs":40631862},
            {"atUs":41631774},
            {"atUs":42631755},
            {"atUs":43631790},
            {"atUs":44630921},
            {"atUs":45631851},
            {"atUs":46630903},
            {"atUs":47631937},
            {"atUs":48630946},
            {"atUs":49631920},
            {"atUs":50631864},
            {"atUs":51631868},
            {"atUs":52631871},
            {"atUs":53630891},
            {"atUs":54631776},
            {"atUs":55630902},
            {"atUs":56630922},
            {"atUs":57630945},
            {"atUs":58630901},
            {"atUs":59630994}
          ],
          "changes": [{"atUs":29630000,"level":"up"}]
        }
      ],
      "milestones": [],
      "timeline": {"fromUs":59630000,"readyUs":60630000,"marks":[],"pods":[{"atUs":59630000,"level":"running"}]}
    },
    "run": {
      "endUs": 60630000,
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
            "text": "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: shop\nspec:\n  replicas: 2\n  selector:\n    matchLabels:\n      app: shop\n  template:\n    metadata:\n      labels:\n        app: shop\n    spec:\n      containers:\n      - name: nginx\n        image: nginx\n"
          },
          "isAtPrompt": true
        },
        {
          "atUs": 26380000,
          "input": {"type":"type","terminal":"workstation","text":"kubectl apply -f shop.yaml\r"},
          "isAtPrompt": true,
          "results": [{"machine":"workstation","line":"kubectl apply -f shop.yaml","code":0}],
          "decisions": [["node/default/shop-679786b6f9-w85lv","worker-2"],["node/default/shop-679786b6f9-gvqrl","worker-1"]]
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
          "decisions": [["ip/default/shop-679786b6f9-gvqrl","10.244.2.2"],["ip/default/shop-679786b6f9-w85lv","10.244.1.2"]],
          "results": [{"machine":"workstation","line":"kubectl rollout status deployment/shop","code":0}]
        }
      ],
      "seed": "stacked-1-2;revision=2;generation=7;decisions=[[\"etcd-leader\",\"cp-1\"],[\"lease/kube-scheduler\",\"cp-1\"],[\"lease/kube-controller-manager\",\"cp-1\"],[\"cidr/cp-1\",\"10.244.0.0/24\"],[\"node/kube-system/coredns-5f666556b4-jcqxw\",\"cp-1\"],[\"node/kube-system/coredns-5f666556b4-bxnx7\",\"cp-1\"],[\"ip/kube-system/coredns-5f666556b4-bxnx7\",\"10.244.0.2\"],[\"ip/kube-system/coredns-5f666556b4-jcqxw\",\"10.244.0.3\"],[\"backend-picks/cp-1\",\"1/351\"],[\"cidr/worker-2\",\"10.244.1.0/24\"],[\"cidr/worker-1\",\"10.244.2.0/24\"],[\"backend-picks/worker-2\",\"1/431\"],[\"backend-picks/worker-1\",\"1/412\"]]"
    },
    "outcome": {
      "scene": {
        "atUs": 82630000,
        "machines": [
          {"name":"workstation","address":"10.0.0.5","role":"workstation","isOn":true,"units":[],"pods":[]},
          {
            "name": "lb",
            "address": "10.0.0.10",
            "role": "balancer",
            "isOn": true,
            "units": [{"name":"haproxy","state":"active","isFrozen":false,"pid":436,"balancer":{"servers":[{"name":"cp-1","isUp":false}]}}],
            "pods": []
          },
          {
            "name": "cp-1",
            "address": "10.0.0.21",
            "role": "control-plane",
            "isOn": true,
            "units": [{"name":"kubelet","state":"active","isFrozen":false,"pid":321}],
            "pods": [
              {"name":"kube-apiserver","state":"running","hasManifest":true,"isFrozen":false,"pid":328,"apiserver":{"isReady":false,"watches":27}},
              {"name":"etcd","state":"absent","hasManifest":false,"isFrozen":false},
              {"name":"kube-controller-manager","state":"running","hasManifest":true,"isFrozen":false,"pid":354,"manager":{"isLeader":false}},
              {"name":"kube-scheduler","state":"running","hasManifest":true,"isFrozen":false,"pid":353,"scheduler":{"isLeader":false}}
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
            {"host":"lb","name":"haproxy","status":"running","problem":"no backends"},
            {"host":"cp-1","name":"kube-apiserver","status":"running","problem":"not ready"},
            {"host":"cp-1","name":"etcd","status":"stopped"},
            {"host":"cp-1","name":"kube-controller-manager","status":"running","role":"standby"},
            {"host":"cp-1","name":"kube-scheduler","status":"running","role":"standby"},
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
            {"from":{"host":"workstation","name":"kubectl"},"to":{"host":"lb","name":"haproxy"},"status":"failing"},
            {"from":{"host":"lb","name":"haproxy"},"to":{"host":"cp-1","name":"kube-apiserver"},"status":"failing"},
            {"from":{"host":"cp-1","name":"kube-apiserver"},"to":{"host":"cp-1","name":"etcd"},"status":"failing"},
            {"from":{"host":"cp-1","name":"kube-controller-manager"},"to":{"host":"cp-1","name":"kube-apiserver"},"status":"failing"},
            {"from":{"host":"cp-1","name":"kube-scheduler"},"to":{"host":"cp-1","name":"kube-apiserver"},"status":"failing"},
            {"from":{"host":"cp-1","name":"kubelet"},"to":{"host":"cp-1","name":"kube-apiserver"},"status":"failing"},
            {"from":{"host":"cp-1","name":"kube-proxy"},"to":{"host":"lb","name":"haproxy"},"status":"failing"},
            {"from":{"host":"worker-1","name":"kubelet"},"to":{"host":"lb","name":"haproxy"},"status":"failing"},
            {"from":{"host":"worker-1","name":"kube-proxy"},"to":{"host":"lb","name":"haproxy"},"status":"failing"},
            {"from":{"host":"worker-2","name":"kubelet"},"to":{"host":"lb","name":"haproxy"},"status":"failing"},
            {"from":{"host":"worker-2","name":"kube-proxy"},"to":{"host":"lb","name":"haproxy"},"status":"failing"},
            {"from":{"host":"cp-1","name":"kubelet"},"to":{"host":"cp-1","name":"containerd"},"status":"ok"},
            {"from":{"host":"cp-1","name":"kube-apiserver"},"to":{"host":"cp-1","name":"kubelet"},"status":"ok"},
            {"from":{"host":"worker-1","name":"kubelet"},"to":{"host":"worker-1","name":"containerd"},"status":"ok"},
            {"from":{"host":"cp-1","name":"kube-apiserver"},"to":{"host":"worker-1","name":"kubelet"},"status":"ok"},
            {"from":{"host":"worker-2","name":"kubelet"},"to":{"host":"worker-2","name":"containerd"},"status":"ok"},
            {"from":{"host":"cp-1","name":"kube-apiserver"},"to":{"host":"worker-2","name":"kubelet"},"status":"ok"}
          ],
          "etcd": {"members":1,"available":0,"hasQuorum":false},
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
              "replicaSets": [{"name":"shop-679786b6f9","desired":2,"current":2,"ready":2}]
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
              "name": "shop-679786b6f9-gvqrl",
              "status": "Running",
              "isReady": true,
              "restarts": 0,
              "createdUs": 26000000,
              "node": "worker-1",
              "ip": "10.244.2.2",
              "replicaSet": "shop-679786b6f9",
              "isRunning": true,
              "owner": {"kind":"Deployment","name":"shop"}
            },
            {
              "namespace": "default",
              "name": "shop-679786b6f9-w85lv",
              "status": "Running",
              "isReady": true,
              "restarts": 0,
              "createdUs": 26000000,
              "node": "worker-2",
              "ip": "10.244.1.2",
              "replicaSet": "shop-679786b6f9",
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
              "isRunning": false,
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
            {"id":15,"atUs":43630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":16,"atUs":44630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":17,"atUs":45630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":18,"atUs":46630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":19,"atUs":47630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":20,"atUs":48630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":21,"atUs":49630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":22,"atUs":50630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":23,"atUs":51630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":24,"atUs":52630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":25,"atUs":53630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":26,"atUs":54630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":27,"atUs":55630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":28,"atUs":56630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":29,"atUs":57630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":30,"atUs":58630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":31,"atUs":59630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":32,"atUs":60630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":33,"atUs":61630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":34,"atUs":62630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":35,"atUs":63630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":36,"atUs":64630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":37,"atUs":65630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":38,"atUs":66630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":39,"atUs":67630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":40,"atUs":68630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":41,"atUs":69630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":42,"atUs":70630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":43,"atUs":71630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":44,"atUs":72630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":45,"atUs":73630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":46,"atUs":74630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":47,"atUs":75630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":48,"atUs":76630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":49,"atUs":77630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":50,"atUs":78630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":51,"atUs":79630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":52,"atUs":80630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.1.2"},
            {"id":53,"atUs":81630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"ok","target":"10.244.2.2"},
            {"id":54,"atUs":82630000,"kind":"request","host":"workstation","program":"client","service":"default/shop","via":"worker-1","result":"pending"}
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
      "seconds": 22,
      "firstStep": 0,
      "speed": 1,
      "uses": 1,
      "disabled": [],
      "text": "Without etcd, the API server can’t read or save objects. The pods keep serving.",
      "isGoalMet": true,
      "monitors": [
        {
          "name": "api",
          "health": "Down",
          "samples": [
            {"atUs":52632465},
            {"atUs":53632539},
            {"atUs":54632587},
            {"atUs":55632528},
            {"atUs":56632624},
            {"atUs":57632621},
            {"atUs":58632529},
            {"atUs":59632512},
            {"atUs":61531653,"error":"timed out"},
            {"atUs":62531665,"error":"timed out"},
            {"atUs":63531635,"error":"timed out"},
            {"atUs":64531601,"error":"timed out"},
            {"atUs":65531732,"error":"timed out"},
            {"atUs":66531667,"error":"timed out"},
            {"atUs":67531579,"error":"timed out"},
            {"atUs":68531624,"error":"timed out"},
            {"atUs":69531519,"error":"timed out"},
            {"atUs":70531586,"error":"timed out"},
            {"atUs":71531615,"error":"timed out"},
            {"atUs":72531605,"error":"timed out"},
            {"atUs":73531530,"error":"timed out"},
            {"atUs":74531591,"error":"timed out"},
            {"atUs":74630677,"error":"connection closed"},
            {"atUs":75630659,"error":"connection closed"},
            {"atUs":76630745,"error":"connection closed"},
            {"atUs":77630730,"error":"connection closed"},
            {"atUs":78630687,"error":"connection closed"},
            {"atUs":79630680,"error":"connection closed"},
            {"atUs":80630697,"error":"connection closed"},
            {"atUs":81630648,"error":"connection closed"}
          ],
          "changes": [{"atUs":29630000,"level":"up"},{"atUs":60630000,"level":"down"}]
        },
        {
          "name": "app",
          "health": "OK",
          "samples": [
            {"atUs":52631871},
            {"atUs":53630891},
            {"atUs":54631776},
            {"atUs":55630902},
            {"atUs":56630922},
            {"atUs":57630945},
            {"atUs":58630901},
            {"atUs":59630994},
            {"atUs":60630825},
            {"atUs":61631879},
            {"atUs":62631843},
            {"atUs":63631744},
            {"atUs":64631788},
            {"atUs":65631822},
            {"atUs":66630864},
            {"atUs":67630949},
            {"atUs":68631870},
            {"atUs":69630887},
            {"atUs":70630968},
            {"atUs":71631833},
            {"atUs":72630933},
            {"atUs":73630918},
            {"atUs":74631785},
            {"atUs":75630879},
            {"atUs":76631865},
            {"atUs":77631791},
            {"atUs":78630978},
            {"atUs":79631887},
            {"atUs":80631808},
            {"atUs":81630954}
          ],
          "changes": [{"atUs":29630000,"level":"up"}]
        }
      ],
      "milestones": [],
      "timeline": {
        "fromUs": 59630000,
        "readyUs": 60630000,
        "marks": [{"atUs":60630000,"kind":"fault","label":"etcd off","text":"etcd on cp-1: off"}],
        "pods": [{"atUs":59630000,"level":"running"}]
      }
    }
  }
