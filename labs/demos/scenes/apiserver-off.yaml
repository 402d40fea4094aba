figure:
  {
    "goal": "Stop the API server",
    "draws": {"type":"nodes","components":["kube-apiserver","etcd","kubelet"],"traffic":["api","app"]},
    "experiment": [{"uses":["apiserver"],"label":"Stop the API server"},{"uses":["apiserver"],"label":"Start the API server"}],
    "panels": [{"id":"apiserver-off","cluster":"stacked-1-2"}],
    "controls": [{"id":"apiserver","label":"API server","isSwitch":true}],
    "isCyclic": false,
    "clips": [
      {
        "frames": [
          {
            "atMs": 0,
            "patch": {
              "text": "**Everything reaches etcd’s data through the API server**, but your users don’t need it.",
              "speed": 1,
              "isGoalMet": false,
              "off": [],
              "panels": [
                {
                  "atUs": 40630000,
                  "text": "**Everything reaches etcd’s data through the API server**, but your users don’t need it.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":true}
                  ],
                  "components": [
                    {"host":"cp-1","name":"kube-apiserver","status":"running"},
                    {"host":"cp-1","name":"etcd","status":"running"},
                    {"host":"cp-1","name":"kubelet","status":"running"},
                    {"host":"worker-1","name":"kubelet","status":"running"},
                    {"host":"worker-2","name":"kubelet","status":"running"}
                  ],
                  "etcd": {"members":1,"available":1,"needed":1,"hasQuorum":true},
                  "backends": [],
                  "verdicts": {"api":"works","app":"works"},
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
        "requests": [
          {"atMs":0,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":0,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0}
        ],
        "durationMs": 250,
        "loop": [
          {"atMs":750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":1750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":1750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":2750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":2750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":3750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":3750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":4750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":4750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":5750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":5750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":6750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":6750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":7750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":7750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":8750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":8750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":9750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":9750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":10750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":10750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0}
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
              "text": "**The API server is shutting down.**",
              "speed": 0.21,
              "isGoalMet": false,
              "off": ["apiserver"],
              "panels": [
                {
                  "atUs": 52630000,
                  "text": "**The API server is shutting down.**",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":true}
                  ],
                  "components": [
                    {"host":"cp-1","name":"kube-apiserver","status":"running","problem":"stopping"},
                    {"host":"cp-1","name":"etcd","status":"running"},
                    {"host":"cp-1","name":"kubelet","status":"running"},
                    {"host":"worker-1","name":"kubelet","status":"running"},
                    {"host":"worker-2","name":"kubelet","status":"running"}
                  ],
                  "etcd": {"members":1,"available":1,"needed":1,"hasQuorum":true},
                  "backends": [],
                  "verdicts": {"api":"works","app":"works"},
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
          {
            "atMs": 1210,
            "patch": {
              "text": "**`kubectl` fails, but the shop keeps serving.** etcd still has every object, but nothing can reach them.",
              "speed": 1,
              "isGoalMet": true,
              "panels": {
                "0": {
                  "atUs": 52880000,
                  "text": "**`kubectl` fails, but the shop keeps serving.** etcd still has every object, but nothing can reach them.",
                  "components": {"0":{"status":"stopped","problem":"shutting down"}},
                  "verdicts": {"api":"fails"}
                }
              }
            }
          }
        ],
        "requests": [
          {"atMs":0,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":0,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0}
        ],
        "durationMs": 1460,
        "loop": [
          {"atMs":500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":1500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":1500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":2500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":2500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":3500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":3500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":4500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":4500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":5500,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":5500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":6500,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":6500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":7500,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":7500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":8500,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":8500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":9500,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":9500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":10500,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":10500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [{"id":"apiserver","atUs":52630000}],
        "runs": [
          {
            "endUs": 64880000,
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
              {"atUs":52630000,"input":{"type":"fault","fault":{"kind":"stop","machine":"cp-1","unit":"kube-apiserver"}},"isAtPrompt":true}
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
              "text": "**The API server is starting.**",
              "speed": 4,
              "isGoalMet": false,
              "off": [],
              "panels": [
                {
                  "atUs": 64880000,
                  "text": "**The API server is starting.**",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":true}
                  ],
                  "components": [
                    {"host":"cp-1","name":"kube-apiserver","status":"stopped","problem":"shutting down"},
                    {"host":"cp-1","name":"etcd","status":"running"},
                    {"host":"cp-1","name":"kubelet","status":"running"},
                    {"host":"worker-1","name":"kubelet","status":"running"},
                    {"host":"worker-2","name":"kubelet","status":"running"}
                  ],
                  "etcd": {"members":1,"available":1,"needed":1,"hasQuorum":true},
                  "backends": [],
                  "verdicts": {"api":"fails","app":"works"},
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
          {"atMs":4438,"patch":{"panels":{"0":{"atUs":82630000,"components":{"0":{"status":"starting","problem":null}}}}}},
          {"atMs":4813,"patch":{"panels":{"0":{"atUs":84130000,"components":{"0":{"status":"running","problem":"not ready"}}}}}},
          {"atMs":5125,"patch":{"panels":{"0":{"atUs":85380000,"components":{"0":{"problem":null}}}}}},
          {
            "atMs": 7588,
            "patch": {
              "text": "**The API server is back.** It had no state of its own to lose.",
              "speed": 1,
              "panels": {"0":{"atUs":88130000,"text":"**The API server is back.** It had no state of its own to lose.","verdicts":{"api":"works"}}}
            }
          }
        ],
        "requests": [
          {"atMs":188,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":188,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":688,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":688,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":938,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":1188,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":1688,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":1688,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":1938,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":2188,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":2438,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":2688,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":2938,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":3188,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":3688,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":3688,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":4188,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":4188,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":4688,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":4688,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":5188,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":5188,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":5688,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":5688,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0}
        ],
        "durationMs": 7838,
        "loop": [
          {"atMs":250,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":250,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":1250,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":1250,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":2250,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":2250,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":3250,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":3250,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":4250,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":4250,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":5250,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":5250,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":6250,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":6250,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":7250,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":7250,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":8250,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":8250,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":9250,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":9250,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":10250,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":10250,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [{"id":"apiserver","atUs":52630000},{"id":"apiserver","atUs":64880000}],
        "runs": [
          {
            "endUs": 100130000,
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
              {"atUs":52630000,"input":{"type":"fault","fault":{"kind":"stop","machine":"cp-1","unit":"kube-apiserver"}},"isAtPrompt":true},
              {"atUs":64880000,"input":{"type":"fault","fault":{"kind":"start","machine":"cp-1","unit":"kube-apiserver"}},"isAtPrompt":true}
            ],
            "seed": "stacked-1-2;revision=2;generation=9;decisions=[[\"etcd-leader\",\"cp-1\"],[\"lease/kube-scheduler\",\"cp-1\"],[\"lease/kube-controller-manager\",\"cp-1\"],[\"cidr/cp-1\",\"10.244.0.0/24\"],[\"node/kube-system/coredns-5f666556b4-jcqxw\",\"cp-1\"],[\"node/kube-system/coredns-5f666556b4-bxnx7\",\"cp-1\"],[\"ip/kube-system/coredns-5f666556b4-bxnx7\",\"10.244.0.2\"],[\"ip/kube-system/coredns-5f666556b4-jcqxw\",\"10.244.0.3\"],[\"backend-picks/cp-1\",\"1/351\"],[\"cidr/worker-2\",\"10.244.1.0/24\"],[\"cidr/worker-1\",\"10.244.2.0/24\"],[\"backend-picks/worker-2\",\"1/431\"],[\"backend-picks/worker-1\",\"1/412\"]]"
          }
        ]
      }
    ]
  }
