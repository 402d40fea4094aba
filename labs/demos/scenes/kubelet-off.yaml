figure:
  {
    "goal": "Stop the kubelet on worker-2, and watch the clock",
    "draws": {"type":"nodes","components":["kube-apiserver","kubelet"],"traffic":["heartbeat","app"],"note":"heartbeat"},
    "experiment": [{"uses":["kubelet"],"label":"Stop worker-2’s kubelet"},{"uses":["kubelet"],"label":"Start worker-2’s kubelet"}],
    "panels": [{"id":"kubelet-off","cluster":"stacked-1-2"}],
    "controls": [{"id":"kubelet","label":"kubelet on worker-2","isSwitch":true}],
    "isCyclic": false,
    "clips": [
      {
        "frames": [
          {
            "atMs": 0,
            "patch": {
              "text": "**Each kubelet sends a heartbeat every 10 seconds.**",
              "speed": 1,
              "isGoalMet": false,
              "off": [],
              "panels": [
                {
                  "atUs": 40630000,
                  "text": "**Each kubelet sends a heartbeat every 10 seconds.**",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":true}
                  ],
                  "components": [
                    {"host":"cp-1","name":"kube-apiserver","status":"running"},
                    {"host":"cp-1","name":"kubelet","status":"running"},
                    {"host":"worker-1","name":"kubelet","status":"running"},
                    {"host":"worker-2","name":"kubelet","status":"running"}
                  ],
                  "etcd": {"members":1,"available":1,"needed":1,"hasQuorum":true},
                  "backends": [],
                  "verdicts": {"app":"works"},
                  "pods": [
                    {"name":"shop","status":"Running","isReady":true,"isRunning":true,"restarts":0,"isNew":false,"node":"worker-1","ip":"10.244.2.2"},
                    {"name":"shop","status":"Running","isReady":true,"isRunning":true,"restarts":0,"isNew":false,"node":"worker-2","ip":"10.244.1.2"}
                  ],
                  "rules": ["10.244.2.2","10.244.1.2"],
                  "wantedPods": 2
                }
              ]
            }
          }
        ],
        "requests": [{"atMs":0,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0}],
        "durationMs": 250,
        "loop": [
          {"atMs":750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":1750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":2750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":3750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":4750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":5750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":6264,"kind":"heartbeat","hops":["worker-1/kubelet","lb/haproxy","cp-1/kube-apiserver"],"panel":0},
          {"atMs":6467,"kind":"heartbeat","hops":["worker-2/kubelet","lb/haproxy","cp-1/kube-apiserver"],"panel":0},
          {"atMs":6750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":7750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":8750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":9750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":10750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [],
        "runs": [
          {
            "endUs": 52630000,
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
            "seed": "stacked-1-2;revision=2;generation=9;decisions=[[\"etcd-leader\",\"cp-1\"],[\"lease/kube-scheduler\",\"cp-1\"],[\"lease/kube-controller-manager\",\"cp-1\"],[\"cidr/cp-1\",\"10.244.0.0/24\"],[\"node/kube-system/coredns-5f666556b4-jcqxw\",\"cp-1\"],[\"node/kube-system/coredns-5f666556b4-bxnx7\",\"cp-1\"],[\"ip/kube-system/coredns-5f666556b4-bxnx7\",\"10.244.0.2\"],[\"ip/kube-system/coredns-5f666556b4-jcqxw\",\"10.244.0.3\"],[\"backend-picks/cp-1\",\"1/351\"],[\"cidr/worker-2\",\"10.244.1.0/24\"],[\"cidr/worker-1\",\"10.244.2.0/24\"],[\"backend-picks/worker-2\",\"1/431\"],[\"backend-picks/worker-1\",\"1/412\"]]"
          }
        ]
      },
      {
        "frames": [
          {
            "atMs": 0,
            "patch": {
              "text": "**Its heartbeats have stopped**, but the API still lists worker-2 as Ready.",
              "speed": 8,
              "isGoalMet": false,
              "off": ["kubelet"],
              "panels": [
                {
                  "atUs": 52630000,
                  "text": "**Its heartbeats have stopped**, but the API still lists worker-2 as Ready.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":true}
                  ],
                  "components": [
                    {"host":"cp-1","name":"kube-apiserver","status":"running"},
                    {"host":"cp-1","name":"kubelet","status":"running"},
                    {"host":"worker-1","name":"kubelet","status":"running"},
                    {"host":"worker-2","name":"kubelet","status":"stopped"}
                  ],
                  "etcd": {"members":1,"available":1,"needed":1,"hasQuorum":true},
                  "backends": [],
                  "verdicts": {"app":"works"},
                  "pods": [
                    {"name":"shop","status":"Running","isReady":true,"isRunning":true,"restarts":0,"isNew":false,"node":"worker-1","ip":"10.244.2.2"},
                    {"name":"shop","status":"Running","isReady":true,"isRunning":true,"restarts":0,"isNew":false,"node":"worker-2","ip":"10.244.1.2"}
                  ],
                  "rules": ["10.244.2.2","10.244.1.2"],
                  "wantedPods": 2
                }
              ]
            }
          },
          {"atMs":719,"patch":{"panels":{"0":{"atUs":58380000,"hosts":{"3":{"silentSinceUs":47347669}}}}}},
          {"atMs":1219,"patch":{"panels":{"0":{"atUs":62380000}}}},
          {"atMs":1719,"patch":{"panels":{"0":{"atUs":66380000}}}},
          {"atMs":2219,"patch":{"panels":{"0":{"atUs":70380000}}}},
          {"atMs":2719,"patch":{"panels":{"0":{"atUs":74380000}}}},
          {"atMs":3219,"patch":{"panels":{"0":{"atUs":78380000}}}},
          {"atMs":3719,"patch":{"panels":{"0":{"atUs":82380000}}}},
          {"atMs":4219,"patch":{"panels":{"0":{"atUs":86380000}}}},
          {"atMs":4719,"patch":{"panels":{"0":{"atUs":90380000}}}},
          {"atMs":5219,"patch":{"panels":{"0":{"atUs":94380000}}}},
          {"atMs":5719,"patch":{"panels":{"0":{"atUs":98380000}}}},
          {"atMs":6219,"patch":{"panels":{"0":{"atUs":102380000}}}},
          {
            "atMs": 6594,
            "patch": {
              "text": "**worker-2 is NotReady**, so the Service stops using its pod. The container is still running.",
              "speed": 1,
              "isGoalMet": true,
              "panels": {
                "0": {
                  "atUs": 105380000,
                  "text": "**worker-2 is NotReady**, so the Service stops using its pod. The container is still running.",
                  "hosts": {"3":{"isNotReady":true}},
                  "pods": {"1":{"isReady":false,"evictionUs":405351595}},
                  "rules": ["10.244.2.2"]
                }
              }
            }
          }
        ],
        "requests": [
          {"atMs":0,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":125,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":585,"kind":"heartbeat","hops":["worker-1/kubelet","lb/haproxy","cp-1/kube-apiserver"],"panel":0},
          {"atMs":750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":1375,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":1847,"kind":"heartbeat","hops":["worker-1/kubelet","lb/haproxy","cp-1/kube-apiserver"],"panel":0},
          {"atMs":1875,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":2375,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":2625,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":3114,"kind":"heartbeat","hops":["worker-1/kubelet","lb/haproxy","cp-1/kube-apiserver"],"panel":0},
          {"atMs":3375,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":4000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":4375,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":4397,"kind":"heartbeat","hops":["worker-1/kubelet","lb/haproxy","cp-1/kube-apiserver"],"panel":0},
          {"atMs":4875,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":5125,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":5684,"kind":"heartbeat","hops":["worker-1/kubelet","lb/haproxy","cp-1/kube-apiserver"],"panel":0},
          {"atMs":5875,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":6125,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0}
        ],
        "durationMs": 6844,
        "loop": [
          {"atMs":0,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":1000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":2000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":2790,"kind":"heartbeat","hops":["worker-1/kubelet","lb/haproxy","cp-1/kube-apiserver"],"panel":0},
          {"atMs":3000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":4000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":5000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":6000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":7000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":8000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":9000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":10000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [{"id":"kubelet","atUs":52630000}],
        "runs": [
          {
            "endUs": 117380000,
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
              },
              {"atUs":52630000,"input":{"type":"fault","fault":{"kind":"stop","machine":"worker-2","unit":"kubelet"}},"isAtPrompt":true}
            ],
            "seed": "stacked-1-2;revision=2;generation=9;decisions=[[\"etcd-leader\",\"cp-1\"],[\"lease/kube-scheduler\",\"cp-1\"],[\"lease/kube-controller-manager\",\"cp-1\"],[\"cidr/cp-1\",\"10.244.0.0/24\"],[\"node/kube-system/coredns-5f666556b4-jcqxw\",\"cp-1\"],[\"node/kube-system/coredns-5f666556b4-bxnx7\",\"cp-1\"],[\"ip/kube-system/coredns-5f666556b4-bxnx7\",\"10.244.0.2\"],[\"ip/kube-system/coredns-5f666556b4-jcqxw\",\"10.244.0.3\"],[\"backend-picks/cp-1\",\"1/351\"],[\"cidr/worker-2\",\"10.244.1.0/24\"],[\"cidr/worker-1\",\"10.244.2.0/24\"],[\"backend-picks/worker-2\",\"1/431\"],[\"backend-picks/worker-1\",\"1/412\"]]"
          }
        ]
      },
      {
        "frames": [
          {
            "atMs": 0,
            "patch": {
              "text": "**The kubelet is starting**, and will report what it finds running.",
              "speed": 0.4,
              "isGoalMet": false,
              "off": [],
              "panels": [
                {
                  "atUs": 117380000,
                  "text": "**The kubelet is starting**, and will report what it finds running.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":true,"isNotReady":true,"silentSinceUs":47347669}
                  ],
                  "components": [
                    {"host":"cp-1","name":"kube-apiserver","status":"running"},
                    {"host":"cp-1","name":"kubelet","status":"running"},
                    {"host":"worker-1","name":"kubelet","status":"running"},
                    {"host":"worker-2","name":"kubelet","status":"running"}
                  ],
                  "etcd": {"members":1,"available":1,"needed":1,"hasQuorum":true},
                  "backends": [],
                  "verdicts": {"app":"works"},
                  "pods": [
                    {"name":"shop","status":"Running","isReady":true,"isRunning":true,"restarts":0,"isNew":false,"node":"worker-1","ip":"10.244.2.2"},
                    {"name":"shop","status":"Running","isReady":false,"isRunning":true,"restarts":0,"isNew":false,"node":"worker-2","ip":"10.244.1.2","evictionUs":405351595}
                  ],
                  "rules": ["10.244.2.2"],
                  "wantedPods": 2
                }
              ]
            }
          },
          {"atMs":625,"patch":{"panels":{"0":{"atUs":117630000}}}},
          {"atMs":1251,"patch":{"panels":{"0":{"atUs":117880000}}}},
          {
            "atMs": 1876,
            "patch": {
              "text": "**The kubelet found its container still running**, and didn’t restart it.",
              "speed": 1,
              "panels": {
                "0": {
                  "atUs": 118130000,
                  "text": "**The kubelet found its container still running**, and didn’t restart it.",
                  "hosts": {"3":{"isNotReady":null,"silentSinceUs":null}},
                  "pods": {"1":{"isReady":true}},
                  "rules": ["10.244.2.2","10.244.1.2"]
                }
              }
            }
          },
          {"atMs":4126,"patch":{"panels":{"0":{"atUs":120380000,"pods":{"1":{"evictionUs":null}}}}}}
        ],
        "requests": [
          {"atMs":625,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":1444,"kind":"heartbeat","hops":["worker-2/kubelet","lb/haproxy","cp-1/kube-apiserver"],"panel":0},
          {"atMs":2376,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":2455,"kind":"heartbeat","hops":["worker-1/kubelet","lb/haproxy","cp-1/kube-apiserver"],"panel":0},
          {"atMs":3376,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0}
        ],
        "durationMs": 4376,
        "loop": [
          {"atMs":0,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":1000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":2000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":3000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":4000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":5000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":6000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":7000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":7666,"kind":"heartbeat","hops":["worker-2/kubelet","lb/haproxy","cp-1/kube-apiserver"],"panel":0},
          {"atMs":8000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":8294,"kind":"heartbeat","hops":["worker-1/kubelet","lb/haproxy","cp-1/kube-apiserver"],"panel":0},
          {"atMs":9000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":10000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [{"id":"kubelet","atUs":52630000},{"id":"kubelet","atUs":117380000}],
        "runs": [
          {
            "endUs": 132380000,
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
              },
              {"atUs":52630000,"input":{"type":"fault","fault":{"kind":"stop","machine":"worker-2","unit":"kubelet"}},"isAtPrompt":true},
              {"atUs":117380000,"input":{"type":"fault","fault":{"kind":"start","machine":"worker-2","unit":"kubelet"}},"isAtPrompt":true}
            ],
            "seed": "stacked-1-2;revision=2;generation=9;decisions=[[\"etcd-leader\",\"cp-1\"],[\"lease/kube-scheduler\",\"cp-1\"],[\"lease/kube-controller-manager\",\"cp-1\"],[\"cidr/cp-1\",\"10.244.0.0/24\"],[\"node/kube-system/coredns-5f666556b4-jcqxw\",\"cp-1\"],[\"node/kube-system/coredns-5f666556b4-bxnx7\",\"cp-1\"],[\"ip/kube-system/coredns-5f666556b4-bxnx7\",\"10.244.0.2\"],[\"ip/kube-system/coredns-5f666556b4-jcqxw\",\"10.244.0.3\"],[\"backend-picks/cp-1\",\"1/351\"],[\"cidr/worker-2\",\"10.244.1.0/24\"],[\"cidr/worker-1\",\"10.244.2.0/24\"],[\"backend-picks/worker-2\",\"1/431\"],[\"backend-picks/worker-1\",\"1/412\"]]"
          }
        ]
      }
    ]
  }
