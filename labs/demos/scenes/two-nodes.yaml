figure:
  {
    "goal": "Switch off either node",
    "draws": {"type":"members","traffic":["api"]},
    "experiment": [{"uses":["cp-2"],"label":"Switch off cp-2"},{"uses":["cp-2"],"label":"Switch on cp-2"}],
    "panels": [{"id":"two-nodes","cluster":"stacked-2-2"}],
    "controls": [{"id":"cp-1","label":"Power of cp-1","isSwitch":true},{"id":"cp-2","label":"Power of cp-2","isSwitch":true}],
    "isCyclic": true,
    "clips": [
      {
        "frames": [
          {
            "atMs": 0,
            "patch": {
              "text": "**Both etcd members are up.** A quorum needs 2.",
              "speed": 1,
              "isGoalMet": false,
              "off": [],
              "panels": [
                {
                  "atUs": 42780000,
                  "text": "**Both etcd members are up.** A quorum needs 2.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"cp-2","role":"control-plane","isOn":true},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":true}
                  ],
                  "components": [
                    {"host":"lb","name":"haproxy","status":"running"},
                    {"host":"cp-1","name":"kube-apiserver","status":"running"},
                    {"host":"cp-1","name":"etcd","status":"running"},
                    {"host":"cp-2","name":"kube-apiserver","status":"running"},
                    {"host":"cp-2","name":"etcd","status":"running"}
                  ],
                  "etcd": {"members":2,"available":2,"needed":2,"hasQuorum":true},
                  "backends": [{"host":"cp-1","isUp":true,"checks":0,"fall":3,"rise":2},{"host":"cp-2","isUp":true,"checks":0,"fall":3,"rise":2}],
                  "verdicts": {"api":"works","app":"works"}
                }
              ]
            }
          }
        ],
        "requests": [{"atMs":0,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0}],
        "durationMs": 250,
        "loop": [
          {"atMs":750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":1750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":2750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":3750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":4750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":5750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":6750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":7750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":8750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":9750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":10750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [],
        "runs": [
          {
            "endUs": 54780000,
            "record": [
              {
                "atUs": 28380000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl delete -f web.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl delete -f web.yaml","code":0}]
              },
              {
                "atUs": 28480000,
                "input": {
                  "type": "write-file",
                  "machine": "workstation",
                  "path": "/root/shop.yaml",
                  "text": "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: shop\nspec:\n  replicas: 2\n  selector:\n    matchLabels:\n      app: shop\n  template:\n    metadata:\n      labels:\n        app: shop\n    spec:\n      containers:\n      - name: nginx\n        image: nginx\n"
                },
                "isAtPrompt": true
              },
              {
                "atUs": 28480000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl apply -f shop.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl apply -f shop.yaml","code":0}],
                "decisions": [["node/default/shop-679786b6f9-bllfh","worker-1"],["node/default/shop-679786b6f9-n8bgl","worker-2"]]
              },
              {
                "atUs": 28530000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl create service nodeport shop --tcp=80 --node-port=30080\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl create service nodeport shop --tcp=80 --node-port=30080","code":0}]
              },
              {
                "atUs": 28580000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl rollout status deployment/shop\r"},
                "isAtPrompt": true,
                "decisions": [["ip/default/shop-679786b6f9-n8bgl","10.244.1.3"],["ip/default/shop-679786b6f9-bllfh","10.244.2.3"]],
                "results": [{"machine":"workstation","line":"kubectl rollout status deployment/shop","code":0}]
              }
            ],
            "seed": "stacked-2-2;revision=2;generation=9;decisions=[[\"etcd-leader\",\"cp-1\"],[\"lease/kube-controller-manager\",\"cp-2\"],[\"cidr/cp-2\",\"10.244.0.0/24\"],[\"cidr/worker-2\",\"10.244.1.0/24\"],[\"cidr/worker-1\",\"10.244.2.0/24\"],[\"cidr/cp-1\",\"10.244.3.0/24\"],[\"lease/kube-scheduler\",\"cp-2\"],[\"node/kube-system/coredns-5f666556b4-5bl96\",\"worker-2\"],[\"node/kube-system/coredns-5f666556b4-vmp94\",\"worker-1\"],[\"ip/kube-system/coredns-5f666556b4-5bl96\",\"10.244.1.2\"],[\"ip/kube-system/coredns-5f666556b4-vmp94\",\"10.244.2.2\"],[\"backend-picks/cp-1\",\"1/470\"],[\"backend-picks/worker-1\",\"1/373\"],[\"backend-picks/cp-2\",\"1/382\"],[\"backend-picks/worker-2\",\"1/312\"]]"
          }
        ]
      },
      {
        "frames": [
          {
            "atMs": 0,
            "patch": {
              "text": "**The API is down.** 1 of 2 etcd members is up, but a quorum needs 2.",
              "speed": 1,
              "isGoalMet": true,
              "off": ["cp-2"],
              "panels": [
                {
                  "atUs": 54780000,
                  "text": "**The API is down.** 1 of 2 etcd members is up, but a quorum needs 2.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"cp-2","role":"control-plane","isOn":false},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":true}
                  ],
                  "components": [
                    {"host":"lb","name":"haproxy","status":"running"},
                    {"host":"cp-1","name":"kube-apiserver","status":"running"},
                    {"host":"cp-1","name":"etcd","status":"running"},
                    {"host":"cp-2","name":"kube-apiserver","status":"off"},
                    {"host":"cp-2","name":"etcd","status":"off"}
                  ],
                  "etcd": {"members":2,"available":1,"needed":2,"hasQuorum":false},
                  "backends": [{"host":"cp-1","isUp":true,"checks":0,"fall":3,"rise":2},{"host":"cp-2","isUp":true,"checks":0,"fall":3,"rise":2}],
                  "verdicts": {"api":"fails","app":"works"}
                }
              ]
            }
          },
          {"atMs":1500,"patch":{"panels":{"0":{"atUs":56280000,"components":{"2":{"problem":"no leader"}}}}}},
          {"atMs":2500,"patch":{"panels":{"0":{"atUs":57280000,"components":{"1":{"problem":"not ready"}},"backends":{"1":{"checks":1}}}}}},
          {"atMs":5500,"patch":{"panels":{"0":{"atUs":60280000,"backends":{"0":{"checks":1}}}}}},
          {"atMs":6500,"patch":{"panels":{"0":{"atUs":61280000,"backends":{"1":{"checks":2}}}}}},
          {"atMs":9500,"patch":{"panels":{"0":{"atUs":64280000,"backends":{"0":{"checks":2}}}}}},
          {"atMs":10500,"patch":{"panels":{"0":{"atUs":65280000,"backends":{"1":{"isUp":false,"checks":0}}}}}},
          {"atMs":13500,"patch":{"panels":{"0":{"atUs":68280000,"components":{"0":{"problem":"no backends"}},"backends":{"0":{"isUp":false,"checks":0}}}}}}
        ],
        "requests": [
          {"atMs":0,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":1000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"error":"timed out","panel":0},
          {"atMs":2000,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":3000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"error":"timed out","panel":0},
          {"atMs":4000,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":5000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"error":"timed out","panel":0},
          {"atMs":6000,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":7000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"error":"timed out","panel":0},
          {"atMs":8000,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":9000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"error":"timed out","panel":0},
          {"atMs":10000,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":11000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"error":"timed out","panel":0},
          {"atMs":12000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"error":"timed out","panel":0},
          {"atMs":13000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"error":"timed out","panel":0}
        ],
        "durationMs": 13750,
        "loop": [
          {"atMs":250,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":1250,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":2250,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":3250,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":4250,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":5250,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":6250,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":7250,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":8250,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":9250,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":10250,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0}
        ],
        "loopMs": 11000,
        "uses": [{"id":"cp-2","atUs":54780000}],
        "runs": [
          {
            "endUs": 80280000,
            "record": [
              {
                "atUs": 28380000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl delete -f web.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl delete -f web.yaml","code":0}]
              },
              {
                "atUs": 28480000,
                "input": {
                  "type": "write-file",
                  "machine": "workstation",
                  "path": "/root/shop.yaml",
                  "text": "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: shop\nspec:\n  replicas: 2\n  selector:\n    matchLabels:\n      app: shop\n  template:\n    metadata:\n      labels:\n        app: shop\n    spec:\n      containers:\n      - name: nginx\n        image: nginx\n"
                },
                "isAtPrompt": true
              },
              {
                "atUs": 28480000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl apply -f shop.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl apply -f shop.yaml","code":0}],
                "decisions": [["node/default/shop-679786b6f9-bllfh","worker-1"],["node/default/shop-679786b6f9-n8bgl","worker-2"]]
              },
              {
                "atUs": 28530000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl create service nodeport shop --tcp=80 --node-port=30080\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl create service nodeport shop --tcp=80 --node-port=30080","code":0}]
              },
              {
                "atUs": 28580000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl rollout status deployment/shop\r"},
                "isAtPrompt": true,
                "decisions": [["ip/default/shop-679786b6f9-n8bgl","10.244.1.3"],["ip/default/shop-679786b6f9-bllfh","10.244.2.3"]],
                "results": [{"machine":"workstation","line":"kubectl rollout status deployment/shop","code":0}]
              },
              {"atUs":54780000,"input":{"type":"fault","fault":{"kind":"power-off","machine":"cp-2"}},"isAtPrompt":true}
            ],
            "seed": "stacked-2-2;revision=2;generation=9;decisions=[[\"etcd-leader\",\"cp-1\"],[\"lease/kube-controller-manager\",\"cp-2\"],[\"cidr/cp-2\",\"10.244.0.0/24\"],[\"cidr/worker-2\",\"10.244.1.0/24\"],[\"cidr/worker-1\",\"10.244.2.0/24\"],[\"cidr/cp-1\",\"10.244.3.0/24\"],[\"lease/kube-scheduler\",\"cp-2\"],[\"node/kube-system/coredns-5f666556b4-5bl96\",\"worker-2\"],[\"node/kube-system/coredns-5f666556b4-vmp94\",\"worker-1\"],[\"ip/kube-system/coredns-5f666556b4-5bl96\",\"10.244.1.2\"],[\"ip/kube-system/coredns-5f666556b4-vmp94\",\"10.244.2.2\"],[\"backend-picks/cp-1\",\"1/470\"],[\"backend-picks/worker-1\",\"1/373\"],[\"backend-picks/cp-2\",\"1/382\"],[\"backend-picks/worker-2\",\"1/312\"]]"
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
              "off": [],
              "panels": [
                {
                  "atUs": 80280000,
                  "text": "**The control plane is recovering** by itself.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"cp-2","role":"control-plane","isOn":true},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":true}
                  ],
                  "components": [
                    {"host":"lb","name":"haproxy","status":"running","problem":"no backends"},
                    {"host":"cp-1","name":"kube-apiserver","status":"running","problem":"not ready"},
                    {"host":"cp-1","name":"etcd","status":"running","problem":"no leader"},
                    {"host":"cp-2","name":"kube-apiserver","status":"stopped"},
                    {"host":"cp-2","name":"etcd","status":"stopped"}
                  ],
                  "etcd": {"members":2,"available":1,"needed":2,"hasQuorum":false},
                  "backends": [{"host":"cp-1","isUp":false,"checks":0,"fall":3,"rise":2},{"host":"cp-2","isUp":false,"checks":0,"fall":3,"rise":2}],
                  "verdicts": {"api":"fails","app":"works"}
                }
              ]
            }
          },
          {"atMs":63,"patch":{"panels":{"0":{"atUs":80530000,"components":{"3":{"status":"starting"},"4":{"status":"starting"}}}}}},
          {
            "atMs": 250,
            "patch": {"panels":{"0":{"atUs":81280000,"components":{"1":{"problem":null},"2":{"problem":null},"4":{"status":"running"}},"etcd":{"available":2,"hasQuorum":true}}}}
          },
          {"atMs":438,"patch":{"panels":{"0":{"atUs":82030000,"components":{"3":{"status":"running","problem":"not ready"}}}}}},
          {"atMs":500,"patch":{"panels":{"0":{"atUs":82280000,"backends":{"0":{"checks":1}}}}}},
          {"atMs":750,"patch":{"panels":{"0":{"atUs":83280000,"components":{"3":{"problem":null}}}}}},
          {
            "atMs": 2525,
            "patch": {"panels":{"0":{"atUs":84280000,"components":{"0":{"problem":null}},"backends":{"0":{"isUp":true,"checks":0}},"verdicts":{"api":"works"}}}}
          },
          {"atMs":2775,"patch":{"panels":{"0":{"atUs":85280000,"backends":{"1":{"checks":1}}}}}},
          {
            "atMs": 3275,
            "patch": {
              "text": "**Both etcd members are up.** A quorum needs 2.",
              "speed": 1,
              "panels": {"0":{"atUs":87280000,"text":"**Both etcd members are up.** A quorum needs 2.","backends":{"1":{"isUp":true,"checks":0}}}}
            }
          }
        ],
        "requests": [
          {"atMs":125,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":625,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":2650,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":3150,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0}
        ],
        "durationMs": 3525,
        "loop": [
          {"atMs":250,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":1250,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":2250,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":3250,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":4250,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":5250,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":6250,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":7250,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":8250,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":9250,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":10250,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [{"id":"cp-2","atUs":54780000},{"id":"cp-2","atUs":80280000}],
        "runs": [
          {
            "endUs": 99280000,
            "record": [
              {
                "atUs": 28380000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl delete -f web.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl delete -f web.yaml","code":0}]
              },
              {
                "atUs": 28480000,
                "input": {
                  "type": "write-file",
                  "machine": "workstation",
                  "path": "/root/shop.yaml",
                  "text": "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: shop\nspec:\n  replicas: 2\n  selector:\n    matchLabels:\n      app: shop\n  template:\n    metadata:\n      labels:\n        app: shop\n    spec:\n      containers:\n      - name: nginx\n        image: nginx\n"
                },
                "isAtPrompt": true
              },
              {
                "atUs": 28480000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl apply -f shop.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl apply -f shop.yaml","code":0}],
                "decisions": [["node/default/shop-679786b6f9-bllfh","worker-1"],["node/default/shop-679786b6f9-n8bgl","worker-2"]]
              },
              {
                "atUs": 28530000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl create service nodeport shop --tcp=80 --node-port=30080\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl create service nodeport shop --tcp=80 --node-port=30080","code":0}]
              },
              {
                "atUs": 28580000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl rollout status deployment/shop\r"},
                "isAtPrompt": true,
                "decisions": [["ip/default/shop-679786b6f9-n8bgl","10.244.1.3"],["ip/default/shop-679786b6f9-bllfh","10.244.2.3"]],
                "results": [{"machine":"workstation","line":"kubectl rollout status deployment/shop","code":0}]
              },
              {"atUs":54780000,"input":{"type":"fault","fault":{"kind":"power-off","machine":"cp-2"}},"isAtPrompt":true},
              {
                "atUs": 80280000,
                "input": {"type":"fault","fault":{"kind":"power-on","machine":"cp-2"}},
                "isAtPrompt": true,
                "decisions": [["etcd-leader#1","cp-1"],["lease/kube-scheduler#1","cp-1"],["backend-picks/cp-2#1","2/373"]]
              }
            ],
            "seed": "stacked-2-2;revision=2;generation=9;decisions=[[\"etcd-leader\",\"cp-1\"],[\"lease/kube-controller-manager\",\"cp-2\"],[\"cidr/cp-2\",\"10.244.0.0/24\"],[\"cidr/worker-2\",\"10.244.1.0/24\"],[\"cidr/worker-1\",\"10.244.2.0/24\"],[\"cidr/cp-1\",\"10.244.3.0/24\"],[\"lease/kube-scheduler\",\"cp-2\"],[\"node/kube-system/coredns-5f666556b4-5bl96\",\"worker-2\"],[\"node/kube-system/coredns-5f666556b4-vmp94\",\"worker-1\"],[\"ip/kube-system/coredns-5f666556b4-5bl96\",\"10.244.1.2\"],[\"ip/kube-system/coredns-5f666556b4-vmp94\",\"10.244.2.2\"],[\"backend-picks/cp-1\",\"1/470\"],[\"backend-picks/worker-1\",\"1/373\"],[\"backend-picks/cp-2\",\"1/382\"],[\"backend-picks/worker-2\",\"1/312\"]]"
          }
        ]
      }
    ]
  }
