figure:
  {
    "goal": "Stop etcd",
    "draws": {"type":"nodes","components":["kubelet","kube-apiserver","etcd"],"traffic":["api","app"]},
    "experiment": [{"uses":["etcd"],"label":"Stop etcd"},{"uses":["etcd"],"label":"Start etcd"}],
    "panels": [{"id":"etcd-off","cluster":"stacked-1-2"}],
    "controls": [{"id":"etcd","label":"etcd on cp-1","isSwitch":true}],
    "isCyclic": false,
    "clips": [
      {
        "frames": [
          {
            "atMs": 0,
            "patch": {
              "text": "**The API server keeps every object in etcd**, so your requests end there.",
              "speed": 1,
              "isGoalMet": false,
              "off": [],
              "panels": [
                {
                  "atUs": 40630000,
                  "text": "**The API server keeps every object in etcd**, so your requests end there.",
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
              "text": "**etcd is shutting down.**",
              "speed": 6.04,
              "isGoalMet": false,
              "off": ["etcd"],
              "panels": [
                {
                  "atUs": 52630000,
                  "text": "**etcd is shutting down.**",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":true}
                  ],
                  "components": [
                    {"host":"cp-1","name":"kube-apiserver","status":"running"},
                    {"host":"cp-1","name":"etcd","status":"running","problem":"stopping"},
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
          {"atMs":41,"patch":{"panels":{"0":{"atUs":52880000,"verdicts":{"api":"fails"}}}}},
          {"atMs":414,"patch":{"panels":{"0":{"atUs":55130000,"components":{"0":{"problem":"not ready"}}}}}},
          {
            "atMs": 1200,
            "patch": {
              "text": "**`kubectl` fails, but the shop keeps serving.** Without etcd, the API server can’t read or save objects.",
              "speed": 1,
              "isGoalMet": true,
              "panels": {
                "0": {
                  "atUs": 59880000,
                  "text": "**`kubectl` fails, but the shop keeps serving.** Without etcd, the API server can’t read or save objects.",
                  "components": {"1":{"status":"stopped","problem":null}},
                  "etcd": {"available":0,"hasQuorum":false}
                }
              }
            }
          }
        ],
        "requests": [
          {"atMs":0,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":41,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":166,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":662,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":993,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":1159,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver"],"error":"timed out","panel":0}
        ],
        "durationMs": 1450,
        "loop": [
          {"atMs":500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":1500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":1500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":2500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":2500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":3500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":3500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":4500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":4500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":5500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":5500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":6500,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":6500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":7500,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":7500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":8500,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":8500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":9500,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":9500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":10500,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":10500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [{"id":"etcd","atUs":52630000}],
        "runs": [
          {
            "endUs": 71880000,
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
              {"atUs":52630000,"input":{"type":"fault","fault":{"kind":"stop","machine":"cp-1","unit":"etcd"}},"isAtPrompt":true}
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
              "text": "**etcd is starting**, and the API server is waiting for it.",
              "speed": 4,
              "isGoalMet": false,
              "off": [],
              "panels": [
                {
                  "atUs": 71880000,
                  "text": "**etcd is starting**, and the API server is waiting for it.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":true}
                  ],
                  "components": [
                    {"host":"cp-1","name":"kube-apiserver","status":"running","problem":"not ready"},
                    {"host":"cp-1","name":"etcd","status":"starting"},
                    {"host":"cp-1","name":"kubelet","status":"running"},
                    {"host":"worker-1","name":"kubelet","status":"running"},
                    {"host":"worker-2","name":"kubelet","status":"running"}
                  ],
                  "etcd": {"members":1,"available":0,"needed":1,"hasQuorum":false},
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
          {"atMs":125,"patch":{"panels":{"0":{"atUs":72380000,"components":{"1":{"status":"running","problem":"no leader"}},"etcd":{"available":1,"hasQuorum":true}}}}},
          {"atMs":438,"patch":{"panels":{"0":{"atUs":73630000,"components":{"1":{"problem":null}}}}}},
          {"atMs":1375,"patch":{"panels":{"0":{"atUs":77380000,"components":{"0":{"problem":null}}}}}},
          {
            "atMs": 3588,
            "patch": {
              "text": "**etcd is back with every object**, so the API works again.",
              "speed": 1,
              "panels": {"0":{"atUs":79380000,"text":"**etcd is back with every object**, so the API works again.","verdicts":{"api":"works"}}}
            }
          }
        ],
        "requests": [
          {"atMs":188,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":188,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":688,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":688,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":938,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":1188,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":1438,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":1688,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0}
        ],
        "durationMs": 3838,
        "loop": [
          {"atMs":0,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":0,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":1000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":1000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":2000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":2000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":3000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":3000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":4000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":4000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":5000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":5000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":6000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":6000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":7000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":7000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":8000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":8000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":9000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":9000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":10000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":10000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [{"id":"etcd","atUs":52630000},{"id":"etcd","atUs":71880000}],
        "runs": [
          {
            "endUs": 91380000,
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
              {"atUs":52630000,"input":{"type":"fault","fault":{"kind":"stop","machine":"cp-1","unit":"etcd"}},"isAtPrompt":true},
              {"atUs":71880000,"input":{"type":"fault","fault":{"kind":"start","machine":"cp-1","unit":"etcd"}},"isAtPrompt":true,"decisions":[["etcd-leader#1","cp-1"]]}
            ],
            "seed": "stacked-1-2;revision=2;generation=9;decisions=[[\"etcd-leader\",\"cp-1\"],[\"lease/kube-scheduler\",\"cp-1\"],[\"lease/kube-controller-manager\",\"cp-1\"],[\"cidr/cp-1\",\"10.244.0.0/24\"],[\"node/kube-system/coredns-5f666556b4-jcqxw\",\"cp-1\"],[\"node/kube-system/coredns-5f666556b4-bxnx7\",\"cp-1\"],[\"ip/kube-system/coredns-5f666556b4-bxnx7\",\"10.244.0.2\"],[\"ip/kube-system/coredns-5f666556b4-jcqxw\",\"10.244.0.3\"],[\"backend-picks/cp-1\",\"1/351\"],[\"cidr/worker-2\",\"10.244.1.0/24\"],[\"cidr/worker-1\",\"10.244.2.0/24\"],[\"backend-picks/worker-2\",\"1/431\"],[\"backend-picks/worker-1\",\"1/412\"]]"
          }
        ]
      }
    ]
  }
