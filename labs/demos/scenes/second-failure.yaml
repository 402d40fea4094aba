figure:
  {
    "goal": "Switch off worker-2 as well",
    "draws": {"type":"nodes","components":["kube-apiserver","etcd","kube-scheduler","kube-controller-manager"],"traffic":["api","app"]},
    "experiment": [{"uses":["worker-2"],"label":"Switch off worker-2"},{"uses":["cp-1"],"label":"Switch on cp-1"}],
    "panels": [{"id":"second-failure","cluster":"stacked-1-2"}],
    "controls": [{"id":"cp-1","label":"Power of cp-1","isSwitch":true},{"id":"worker-2","label":"Power of worker-2","isSwitch":true}],
    "isCyclic": false,
    "clips": [
      {
        "frames": [
          {
            "atMs": 0,
            "patch": {
              "text": "**The control plane is off**, and the shop is serving.",
              "speed": 1,
              "isGoalMet": false,
              "off": ["cp-1"],
              "panels": [
                {
                  "atUs": 40630000,
                  "text": "**The control plane is off**, and the shop is serving.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":false},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":true}
                  ],
                  "components": [
                    {"host":"cp-1","name":"kube-apiserver","status":"off"},
                    {"host":"cp-1","name":"etcd","status":"off"},
                    {"host":"cp-1","name":"kube-controller-manager","status":"off"},
                    {"host":"cp-1","name":"kube-scheduler","status":"off"}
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
          }
        ],
        "requests": [
          {"atMs":0,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":0,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0}
        ],
        "durationMs": 250,
        "loop": [
          {"atMs":750,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":1750,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":1750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":2750,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":2750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":3750,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":3750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":4750,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":4750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":5750,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":5750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":6750,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":6750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":7750,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":7750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":8750,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":8750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":9750,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":9750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":10750,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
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
              },
              {"atUs":29630000,"input":{"type":"fault","fault":{"kind":"power-off","machine":"cp-1"}},"isAtPrompt":true}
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
              "text": "**About half of the requests go to the dead pod.** They keep failing until cp-1 is back.",
              "speed": 1,
              "isGoalMet": true,
              "off": ["cp-1","worker-2"],
              "panels": [
                {
                  "atUs": 52630000,
                  "text": "**About half of the requests go to the dead pod.** They keep failing until cp-1 is back.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":false},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":false}
                  ],
                  "components": [
                    {"host":"cp-1","name":"kube-apiserver","status":"off"},
                    {"host":"cp-1","name":"etcd","status":"off"},
                    {"host":"cp-1","name":"kube-controller-manager","status":"off"},
                    {"host":"cp-1","name":"kube-scheduler","status":"off"}
                  ],
                  "etcd": {"members":1,"available":0,"needed":1,"hasQuorum":false},
                  "backends": [],
                  "verdicts": {"api":"fails","app":"unsettled"},
                  "pods": [
                    {"name":"shop","status":"Running","isReady":true,"isRunning":true,"restarts":0,"isNew":false,"node":"worker-1","ip":"10.244.2.2"},
                    {"name":"shop","status":"Running","isReady":true,"isRunning":false,"restarts":0,"isNew":false,"node":"worker-2","ip":"10.244.1.2"}
                  ],
                  "rules": ["10.244.2.2","10.244.1.2"],
                  "wantedPods": 2
                }
              ]
            }
          }
        ],
        "requests": [
          {"atMs":0,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":0,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"error":"timed out","panel":0}
        ],
        "durationMs": 250,
        "loop": [
          {"atMs":750,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":1750,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":1750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"error":"timed out","panel":0},
          {"atMs":2750,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":2750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":3750,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":3750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":4750,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":4750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":5750,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":5750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":6750,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":6750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":7750,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":7750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":8750,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":8750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"error":"timed out","panel":0},
          {"atMs":9750,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":9750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"error":"timed out","panel":0},
          {"atMs":10750,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":10750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"error":"timed out","panel":0}
        ],
        "loopMs": 11000,
        "uses": [{"id":"worker-2","atUs":52630000}],
        "runs": [
          {
            "endUs": 64630000,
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
              {"atUs":29630000,"input":{"type":"fault","fault":{"kind":"power-off","machine":"cp-1"}},"isAtPrompt":true},
              {"atUs":52630000,"input":{"type":"fault","fault":{"kind":"power-off","machine":"worker-2"}},"isAtPrompt":true}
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
              "text": "**The control plane is recovering** by itself.",
              "speed": 4,
              "isGoalMet": false,
              "off": ["worker-2"],
              "panels": [
                {
                  "atUs": 64630000,
                  "text": "**The control plane is recovering** by itself.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":false}
                  ],
                  "components": [
                    {"host":"cp-1","name":"kube-apiserver","status":"stopped"},
                    {"host":"cp-1","name":"etcd","status":"stopped"},
                    {"host":"cp-1","name":"kube-controller-manager","status":"stopped"},
                    {"host":"cp-1","name":"kube-scheduler","status":"stopped"}
                  ],
                  "etcd": {"members":1,"available":0,"needed":1,"hasQuorum":false},
                  "backends": [],
                  "verdicts": {"api":"fails","app":"unsettled"},
                  "pods": [
                    {"name":"shop","status":"Running","isReady":true,"isRunning":true,"restarts":0,"isNew":false,"node":"worker-1","ip":"10.244.2.2"},
                    {"name":"shop","status":"Running","isReady":true,"isRunning":false,"restarts":0,"isNew":false,"node":"worker-2","ip":"10.244.1.2"}
                  ],
                  "rules": ["10.244.2.2","10.244.1.2"],
                  "wantedPods": 2
                }
              ]
            }
          },
          {
            "atMs": 63,
            "patch": {"panels":{"0":{"atUs":64880000,"components":{"0":{"status":"starting"},"1":{"status":"starting"},"2":{"status":"starting"},"3":{"status":"starting"}}}}}
          },
          {"atMs":250,"patch":{"panels":{"0":{"atUs":65630000,"components":{"1":{"status":"running","problem":"no leader"}},"etcd":{"available":1,"hasQuorum":true}}}}},
          {"atMs":375,"patch":{"panels":{"0":{"atUs":66130000,"components":{"2":{"status":"running","role":"standby"},"3":{"status":"running","role":"standby"}}}}}},
          {"atMs":563,"patch":{"panels":{"0":{"atUs":66880000,"components":{"1":{"problem":null}}}}}},
          {"atMs":813,"patch":{"panels":{"0":{"atUs":67880000,"components":{"0":{"status":"running","problem":"not ready"}}}}}},
          {"atMs":938,"patch":{"panels":{"0":{"atUs":68380000,"components":{"2":{"leaseExpiryUs":83235431}}}}}},
          {"atMs":1063,"patch":{"panels":{"0":{"atUs":68880000,"components":{"3":{"leaseExpiryUs":83670809}}}}}},
          {"atMs":1125,"patch":{"panels":{"0":{"atUs":69130000,"components":{"0":{"problem":null}}}}}},
          {
            "atMs": 3400,
            "patch": {
              "text": "**The control plane is up**, and needs up to a minute to catch up with worker-2.",
              "speed": 10,
              "panels": {"0":{"atUs":72130000,"text":"**The control plane is up**, and needs up to a minute to catch up with worker-2.","verdicts":{"api":"works"}}}
            }
          },
          {"atMs":4650,"patch":{"panels":{"0":{"atUs":84630000,"components":{"2":{"role":"leader","leaseExpiryUs":null}}}}}},
          {"atMs":4700,"patch":{"panels":{"0":{"atUs":85130000,"components":{"3":{"role":"leader","leaseExpiryUs":null}}}}}},
          {
            "atMs": 11550,
            "patch": {
              "text": "**The control plane noticed the dead node**, and took its pod out of rotation.",
              "speed": 1,
              "panels": {
                "0": {
                  "atUs": 139630000,
                  "text": "**The control plane noticed the dead node**, and took its pod out of rotation.",
                  "verdicts": {"app":"works"},
                  "pods": {"1":{"isReady":false}},
                  "rules": ["10.244.2.2"]
                }
              }
            }
          },
          {"atMs":11800,"patch":{"panels":{"0":{"atUs":139880000,"pods":{"1":{"evictionUs":439688150}}}}}}
        ],
        "requests": [
          {"atMs":0,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":0,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"error":"timed out","panel":0},
          {"atMs":500,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":1000,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":1000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"error":"timed out","panel":0},
          {"atMs":1250,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":1500,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":3450,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":3750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":3950,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":3950,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"error":"timed out","panel":0},
          {"atMs":4450,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":4650,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"error":"timed out","panel":0},
          {"atMs":4950,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":5150,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":5450,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":5850,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"error":"timed out","panel":0},
          {"atMs":5950,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":6050,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":6450,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":6550,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"error":"timed out","panel":0},
          {"atMs":6950,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":7050,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"error":"timed out","panel":0},
          {"atMs":7450,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":7850,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"error":"timed out","panel":0},
          {"atMs":7950,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":7950,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":8450,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":8450,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"error":"timed out","panel":0},
          {"atMs":8950,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":9150,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":9450,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":9650,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"error":"timed out","panel":0},
          {"atMs":9950,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":10050,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":11550,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":11550,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0}
        ],
        "durationMs": 12050,
        "loop": [
          {"atMs":500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":1500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":1500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":2500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":2500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":3500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":3500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":4500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":4500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":5500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":5500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":6500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":6500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":7500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":7500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":8500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":8500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":9500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":9500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":10500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":10500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [{"id":"worker-2","atUs":52630000},{"id":"cp-1","atUs":64630000}],
        "runs": [
          {
            "endUs": 151880000,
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
              {"atUs":29630000,"input":{"type":"fault","fault":{"kind":"power-off","machine":"cp-1"}},"isAtPrompt":true},
              {"atUs":52630000,"input":{"type":"fault","fault":{"kind":"power-off","machine":"worker-2"}},"isAtPrompt":true},
              {
                "atUs": 64630000,
                "input": {"type":"fault","fault":{"kind":"power-on","machine":"cp-1"}},
                "isAtPrompt": true,
                "decisions": [
                  ["etcd-leader#1","cp-1"],
                  ["ip/kube-system/coredns-5f666556b4-bxnx7#1","10.244.0.2"],
                  ["ip/kube-system/coredns-5f666556b4-jcqxw#1","10.244.0.3"],
                  ["backend-picks/cp-1#1","2/330"],
                  ["lease/kube-controller-manager#1","cp-1"],
                  ["lease/kube-scheduler#1","cp-1"]
                ]
              }
            ],
            "seed": "stacked-1-2;revision=2;generation=9;decisions=[[\"etcd-leader\",\"cp-1\"],[\"lease/kube-scheduler\",\"cp-1\"],[\"lease/kube-controller-manager\",\"cp-1\"],[\"cidr/cp-1\",\"10.244.0.0/24\"],[\"node/kube-system/coredns-5f666556b4-jcqxw\",\"cp-1\"],[\"node/kube-system/coredns-5f666556b4-bxnx7\",\"cp-1\"],[\"ip/kube-system/coredns-5f666556b4-bxnx7\",\"10.244.0.2\"],[\"ip/kube-system/coredns-5f666556b4-jcqxw\",\"10.244.0.3\"],[\"backend-picks/cp-1\",\"1/351\"],[\"cidr/worker-2\",\"10.244.1.0/24\"],[\"cidr/worker-1\",\"10.244.2.0/24\"],[\"backend-picks/worker-2\",\"1/431\"],[\"backend-picks/worker-1\",\"1/412\"]]"
          }
        ]
      }
    ]
  }
