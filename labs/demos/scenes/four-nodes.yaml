figure:
  {
    "goal": "Switch off nodes until kubectl fails",
    "draws": {"type":"members","traffic":["api"]},
    "experiment": [{"uses":["cp-4"],"label":"Switch off cp-4"},{"uses":["cp-3"],"label":"Switch off cp-3"},{"uses":["cp-4","cp-3"],"label":"Restore the power"}],
    "panels": [{"id":"four-nodes","cluster":"stacked-4-2"}],
    "controls": [
      {"id":"cp-1","label":"Power of cp-1","isSwitch":true},
      {"id":"cp-2","label":"Power of cp-2","isSwitch":true},
      {"id":"cp-3","label":"Power of cp-3","isSwitch":true},
      {"id":"cp-4","label":"Power of cp-4","isSwitch":true}
    ],
    "isCyclic": true,
    "clips": [
      {
        "frames": [
          {
            "atMs": 0,
            "patch": {
              "text": "**All 4 etcd members are up.** A quorum needs 3.",
              "speed": 1,
              "isGoalMet": false,
              "off": [],
              "panels": [
                {
                  "atUs": 41540000,
                  "text": "**All 4 etcd members are up.** A quorum needs 3.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"cp-2","role":"control-plane","isOn":true},
                    {"name":"cp-3","role":"control-plane","isOn":true},
                    {"name":"cp-4","role":"control-plane","isOn":true},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":true}
                  ],
                  "components": [
                    {"host":"lb","name":"haproxy","status":"running"},
                    {"host":"cp-1","name":"kube-apiserver","status":"running"},
                    {"host":"cp-1","name":"etcd","status":"running"},
                    {"host":"cp-2","name":"kube-apiserver","status":"running"},
                    {"host":"cp-2","name":"etcd","status":"running"},
                    {"host":"cp-3","name":"kube-apiserver","status":"running"},
                    {"host":"cp-3","name":"etcd","status":"running"},
                    {"host":"cp-4","name":"kube-apiserver","status":"running"},
                    {"host":"cp-4","name":"etcd","status":"running"}
                  ],
                  "etcd": {"members":4,"available":4,"needed":3,"hasQuorum":true},
                  "backends": [
                    {"host":"cp-1","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-2","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-3","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-4","isUp":true,"checks":0,"fall":3,"rise":2}
                  ],
                  "verdicts": {"api":"works","app":"works"}
                }
              ]
            }
          }
        ],
        "requests": [{"atMs":0,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0}],
        "durationMs": 250,
        "loop": [
          {"atMs":750,"kind":"api","hops":["you","lb/haproxy","cp-4/kube-apiserver","cp-4/etcd"],"panel":0},
          {"atMs":1750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":2750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":3750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":4750,"kind":"api","hops":["you","lb/haproxy","cp-4/kube-apiserver","cp-4/etcd"],"panel":0},
          {"atMs":5750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":6750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":7750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":8750,"kind":"api","hops":["you","lb/haproxy","cp-4/kube-apiserver","cp-4/etcd"],"panel":0},
          {"atMs":9750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":10750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [],
        "runs": [
          {
            "endUs": 53540000,
            "record": [
              {
                "atUs": 27390000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl delete -f web.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl delete -f web.yaml","code":0}]
              },
              {
                "atUs": 27490000,
                "input": {
                  "type": "write-file",
                  "machine": "workstation",
                  "path": "/root/shop.yaml",
                  "text": "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: shop\nspec:\n  replicas: 2\n  selector:\n    matchLabels:\n      app: shop\n  template:\n    metadata:\n      labels:\n        app: shop\n    spec:\n      containers:\n      - name: nginx\n        image: nginx\n"
                },
                "isAtPrompt": true
              },
              {
                "atUs": 27490000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl apply -f shop.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl apply -f shop.yaml","code":0}],
                "decisions": [["node/default/shop-679786b6f9-cr2t6","worker-1"],["node/default/shop-679786b6f9-52flg","worker-2"]]
              },
              {
                "atUs": 27540000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl create service nodeport shop --tcp=80 --node-port=30080\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl create service nodeport shop --tcp=80 --node-port=30080","code":0}]
              },
              {
                "atUs": 27590000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl rollout status deployment/shop\r"},
                "isAtPrompt": true,
                "decisions": [["ip/default/shop-679786b6f9-52flg","10.244.5.3"],["ip/default/shop-679786b6f9-cr2t6","10.244.4.3"]],
                "results": [{"machine":"workstation","line":"kubectl rollout status deployment/shop","code":0}]
              }
            ],
            "seed": "stacked-4-2;revision=1;generation=9;decisions=[[\"etcd-leader\",\"cp-1\"],[\"lease/kube-controller-manager\",\"cp-2\"],[\"cidr/cp-1\",\"10.244.0.0/24\"],[\"cidr/cp-2\",\"10.244.1.0/24\"],[\"cidr/cp-3\",\"10.244.2.0/24\"],[\"cidr/cp-4\",\"10.244.3.0/24\"],[\"cidr/worker-1\",\"10.244.4.0/24\"],[\"cidr/worker-2\",\"10.244.5.0/24\"],[\"lease/kube-scheduler\",\"cp-2\"],[\"node/kube-system/coredns-5f666556b4-4wnqd\",\"worker-2\"],[\"node/kube-system/coredns-5f666556b4-5hdfl\",\"worker-1\"],[\"ip/kube-system/coredns-5f666556b4-5hdfl\",\"10.244.4.2\"],[\"ip/kube-system/coredns-5f666556b4-4wnqd\",\"10.244.5.2\"],[\"backend-picks/cp-4\",\"1/474\"],[\"backend-picks/cp-1\",\"1/330\"],[\"backend-picks/cp-3\",\"1/305\"],[\"backend-picks/cp-2\",\"1/369\"],[\"backend-picks/worker-1\",\"1/380\"],[\"backend-picks/worker-2\",\"1/377\"]]"
          }
        ]
      },
      {
        "frames": [
          {
            "atMs": 0,
            "patch": {
              "text": "**Some requests may fail** during the failover. 3 of 4 etcd members are up, which is a quorum.",
              "speed": 3,
              "isGoalMet": false,
              "off": ["cp-4"],
              "panels": [
                {
                  "atUs": 53540000,
                  "text": "**Some requests may fail** during the failover. 3 of 4 etcd members are up, which is a quorum.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"cp-2","role":"control-plane","isOn":true},
                    {"name":"cp-3","role":"control-plane","isOn":true},
                    {"name":"cp-4","role":"control-plane","isOn":false},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":true}
                  ],
                  "components": [
                    {"host":"lb","name":"haproxy","status":"running"},
                    {"host":"cp-1","name":"kube-apiserver","status":"running"},
                    {"host":"cp-1","name":"etcd","status":"running"},
                    {"host":"cp-2","name":"kube-apiserver","status":"running"},
                    {"host":"cp-2","name":"etcd","status":"running"},
                    {"host":"cp-3","name":"kube-apiserver","status":"running"},
                    {"host":"cp-3","name":"etcd","status":"running"},
                    {"host":"cp-4","name":"kube-apiserver","status":"off"},
                    {"host":"cp-4","name":"etcd","status":"off"}
                  ],
                  "etcd": {"members":4,"available":3,"needed":3,"hasQuorum":true},
                  "backends": [
                    {"host":"cp-1","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-2","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-3","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-4","isUp":true,"checks":0,"fall":3,"rise":2}
                  ],
                  "verdicts": {"api":"unsettled","app":"works"}
                }
              ]
            }
          },
          {"atMs":750,"patch":{"panels":{"0":{"atUs":55790000,"backends":{"3":{"checks":1}}}}}},
          {"atMs":2083,"patch":{"panels":{"0":{"atUs":59790000,"backends":{"3":{"checks":2}}}}}},
          {
            "atMs": 4900,
            "patch": {
              "text": "**The API works.** 3 of 4 etcd members are up, which is a quorum. It can’t lose another.",
              "speed": 1,
              "panels": {
                "0": {
                  "atUs": 63790000,
                  "text": "**The API works.** 3 of 4 etcd members are up, which is a quorum. It can’t lose another.",
                  "backends": {"3":{"isUp":false,"checks":0}},
                  "verdicts": {"api":"works"}
                }
              }
            }
          }
        ],
        "requests": [
          {"atMs":0,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":333,"kind":"api","hops":["you","lb/haproxy","cp-4/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":667,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":1000,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":2667,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":3000,"kind":"api","hops":["you","lb/haproxy","cp-4/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":3333,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0}
        ],
        "durationMs": 5150,
        "loop": [
          {"atMs":500,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":1500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":2500,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":3500,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":4500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":5500,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":6500,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":7500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":8500,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":9500,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":10500,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [{"id":"cp-4","atUs":53540000}],
        "runs": [
          {
            "endUs": 75790000,
            "record": [
              {
                "atUs": 27390000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl delete -f web.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl delete -f web.yaml","code":0}]
              },
              {
                "atUs": 27490000,
                "input": {
                  "type": "write-file",
                  "machine": "workstation",
                  "path": "/root/shop.yaml",
                  "text": "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: shop\nspec:\n  replicas: 2\n  selector:\n    matchLabels:\n      app: shop\n  template:\n    metadata:\n      labels:\n        app: shop\n    spec:\n      containers:\n      - name: nginx\n        image: nginx\n"
                },
                "isAtPrompt": true
              },
              {
                "atUs": 27490000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl apply -f shop.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl apply -f shop.yaml","code":0}],
                "decisions": [["node/default/shop-679786b6f9-cr2t6","worker-1"],["node/default/shop-679786b6f9-52flg","worker-2"]]
              },
              {
                "atUs": 27540000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl create service nodeport shop --tcp=80 --node-port=30080\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl create service nodeport shop --tcp=80 --node-port=30080","code":0}]
              },
              {
                "atUs": 27590000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl rollout status deployment/shop\r"},
                "isAtPrompt": true,
                "decisions": [["ip/default/shop-679786b6f9-52flg","10.244.5.3"],["ip/default/shop-679786b6f9-cr2t6","10.244.4.3"]],
                "results": [{"machine":"workstation","line":"kubectl rollout status deployment/shop","code":0}]
              },
              {"atUs":53540000,"input":{"type":"fault","fault":{"kind":"power-off","machine":"cp-4"}},"isAtPrompt":true}
            ],
            "seed": "stacked-4-2;revision=1;generation=9;decisions=[[\"etcd-leader\",\"cp-1\"],[\"lease/kube-controller-manager\",\"cp-2\"],[\"cidr/cp-1\",\"10.244.0.0/24\"],[\"cidr/cp-2\",\"10.244.1.0/24\"],[\"cidr/cp-3\",\"10.244.2.0/24\"],[\"cidr/cp-4\",\"10.244.3.0/24\"],[\"cidr/worker-1\",\"10.244.4.0/24\"],[\"cidr/worker-2\",\"10.244.5.0/24\"],[\"lease/kube-scheduler\",\"cp-2\"],[\"node/kube-system/coredns-5f666556b4-4wnqd\",\"worker-2\"],[\"node/kube-system/coredns-5f666556b4-5hdfl\",\"worker-1\"],[\"ip/kube-system/coredns-5f666556b4-5hdfl\",\"10.244.4.2\"],[\"ip/kube-system/coredns-5f666556b4-4wnqd\",\"10.244.5.2\"],[\"backend-picks/cp-4\",\"1/474\"],[\"backend-picks/cp-1\",\"1/330\"],[\"backend-picks/cp-3\",\"1/305\"],[\"backend-picks/cp-2\",\"1/369\"],[\"backend-picks/worker-1\",\"1/380\"],[\"backend-picks/worker-2\",\"1/377\"]]"
          }
        ]
      },
      {
        "frames": [
          {
            "atMs": 0,
            "patch": {
              "text": "**The API is down.** 2 of 4 etcd members are up, but a quorum needs 3.",
              "speed": 1,
              "isGoalMet": true,
              "off": ["cp-4","cp-3"],
              "panels": [
                {
                  "atUs": 75790000,
                  "text": "**The API is down.** 2 of 4 etcd members are up, but a quorum needs 3.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"cp-2","role":"control-plane","isOn":true},
                    {"name":"cp-3","role":"control-plane","isOn":false},
                    {"name":"cp-4","role":"control-plane","isOn":false},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":true}
                  ],
                  "components": [
                    {"host":"lb","name":"haproxy","status":"running"},
                    {"host":"cp-1","name":"kube-apiserver","status":"running"},
                    {"host":"cp-1","name":"etcd","status":"running"},
                    {"host":"cp-2","name":"kube-apiserver","status":"running"},
                    {"host":"cp-2","name":"etcd","status":"running"},
                    {"host":"cp-3","name":"kube-apiserver","status":"off"},
                    {"host":"cp-3","name":"etcd","status":"off"},
                    {"host":"cp-4","name":"kube-apiserver","status":"off"},
                    {"host":"cp-4","name":"etcd","status":"off"}
                  ],
                  "etcd": {"members":4,"available":2,"needed":3,"hasQuorum":false},
                  "backends": [
                    {"host":"cp-1","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-2","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-3","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-4","isUp":false,"checks":0,"fall":3,"rise":2}
                  ],
                  "verdicts": {"api":"fails","app":"works"}
                }
              ]
            }
          },
          {"atMs":1500,"patch":{"panels":{"0":{"atUs":77290000,"components":{"2":{"problem":"no leader"}}}}}},
          {"atMs":2500,"patch":{"panels":{"0":{"atUs":78290000,"components":{"1":{"problem":"not ready"},"3":{"problem":"not ready"}},"backends":{"0":{"checks":1}}}}}},
          {"atMs":3250,"patch":{"panels":{"0":{"atUs":79040000,"components":{"4":{"problem":"no leader"}}}}}},
          {"atMs":3500,"patch":{"panels":{"0":{"atUs":79290000,"backends":{"2":{"checks":1}}}}}},
          {"atMs":5000,"patch":{"panels":{"0":{"atUs":80790000,"backends":{"1":{"checks":1}}}}}},
          {"atMs":6500,"patch":{"panels":{"0":{"atUs":82290000,"backends":{"0":{"checks":2}}}}}},
          {"atMs":7500,"patch":{"panels":{"0":{"atUs":83290000,"backends":{"2":{"checks":2}}}}}},
          {"atMs":9000,"patch":{"panels":{"0":{"atUs":84790000,"backends":{"1":{"checks":2}}}}}},
          {"atMs":10500,"patch":{"panels":{"0":{"atUs":86290000,"backends":{"0":{"isUp":false,"checks":0}}}}}},
          {"atMs":11500,"patch":{"panels":{"0":{"atUs":87290000,"backends":{"2":{"isUp":false,"checks":0}}}}}},
          {"atMs":13000,"patch":{"panels":{"0":{"atUs":88790000,"components":{"0":{"problem":"no backends"}},"backends":{"1":{"isUp":false,"checks":0}}}}}}
        ],
        "requests": [
          {"atMs":750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":1750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"error":"timed out","panel":0},
          {"atMs":2750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"error":"timed out","panel":0},
          {"atMs":3750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":4750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"error":"timed out","panel":0},
          {"atMs":5750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"error":"timed out","panel":0},
          {"atMs":6750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":7750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"error":"timed out","panel":0},
          {"atMs":8750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"error":"timed out","panel":0},
          {"atMs":9750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":10750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"error":"timed out","panel":0},
          {"atMs":11750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"error":"timed out","panel":0},
          {"atMs":12750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"error":"timed out","panel":0}
        ],
        "durationMs": 13250,
        "loop": [
          {"atMs":500,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":1500,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":2500,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":3500,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":4500,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":5500,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":6500,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":7500,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":8500,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":9500,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":10500,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0}
        ],
        "loopMs": 11000,
        "uses": [{"id":"cp-4","atUs":53540000},{"id":"cp-3","atUs":75790000}],
        "runs": [
          {
            "endUs": 100790000,
            "record": [
              {
                "atUs": 27390000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl delete -f web.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl delete -f web.yaml","code":0}]
              },
              {
                "atUs": 27490000,
                "input": {
                  "type": "write-file",
                  "machine": "workstation",
                  "path": "/root/shop.yaml",
                  "text": "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: shop\nspec:\n  replicas: 2\n  selector:\n    matchLabels:\n      app: shop\n  template:\n    metadata:\n      labels:\n        app: shop\n    spec:\n      containers:\n      - name: nginx\n        image: nginx\n"
                },
                "isAtPrompt": true
              },
              {
                "atUs": 27490000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl apply -f shop.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl apply -f shop.yaml","code":0}],
                "decisions": [["node/default/shop-679786b6f9-cr2t6","worker-1"],["node/default/shop-679786b6f9-52flg","worker-2"]]
              },
              {
                "atUs": 27540000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl create service nodeport shop --tcp=80 --node-port=30080\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl create service nodeport shop --tcp=80 --node-port=30080","code":0}]
              },
              {
                "atUs": 27590000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl rollout status deployment/shop\r"},
                "isAtPrompt": true,
                "decisions": [["ip/default/shop-679786b6f9-52flg","10.244.5.3"],["ip/default/shop-679786b6f9-cr2t6","10.244.4.3"]],
                "results": [{"machine":"workstation","line":"kubectl rollout status deployment/shop","code":0}]
              },
              {"atUs":53540000,"input":{"type":"fault","fault":{"kind":"power-off","machine":"cp-4"}},"isAtPrompt":true},
              {"atUs":75790000,"input":{"type":"fault","fault":{"kind":"power-off","machine":"cp-3"}},"isAtPrompt":true}
            ],
            "seed": "stacked-4-2;revision=1;generation=9;decisions=[[\"etcd-leader\",\"cp-1\"],[\"lease/kube-controller-manager\",\"cp-2\"],[\"cidr/cp-1\",\"10.244.0.0/24\"],[\"cidr/cp-2\",\"10.244.1.0/24\"],[\"cidr/cp-3\",\"10.244.2.0/24\"],[\"cidr/cp-4\",\"10.244.3.0/24\"],[\"cidr/worker-1\",\"10.244.4.0/24\"],[\"cidr/worker-2\",\"10.244.5.0/24\"],[\"lease/kube-scheduler\",\"cp-2\"],[\"node/kube-system/coredns-5f666556b4-4wnqd\",\"worker-2\"],[\"node/kube-system/coredns-5f666556b4-5hdfl\",\"worker-1\"],[\"ip/kube-system/coredns-5f666556b4-5hdfl\",\"10.244.4.2\"],[\"ip/kube-system/coredns-5f666556b4-4wnqd\",\"10.244.5.2\"],[\"backend-picks/cp-4\",\"1/474\"],[\"backend-picks/cp-1\",\"1/330\"],[\"backend-picks/cp-3\",\"1/305\"],[\"backend-picks/cp-2\",\"1/369\"],[\"backend-picks/worker-1\",\"1/380\"],[\"backend-picks/worker-2\",\"1/377\"]]"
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
                  "atUs": 100790000,
                  "text": "**The control plane is recovering** by itself.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"cp-2","role":"control-plane","isOn":true},
                    {"name":"cp-3","role":"control-plane","isOn":true},
                    {"name":"cp-4","role":"control-plane","isOn":true},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":true}
                  ],
                  "components": [
                    {"host":"lb","name":"haproxy","status":"running","problem":"no backends"},
                    {"host":"cp-1","name":"kube-apiserver","status":"running","problem":"not ready"},
                    {"host":"cp-1","name":"etcd","status":"running","problem":"no leader"},
                    {"host":"cp-2","name":"kube-apiserver","status":"running","problem":"not ready"},
                    {"host":"cp-2","name":"etcd","status":"running","problem":"no leader"},
                    {"host":"cp-3","name":"kube-apiserver","status":"stopped"},
                    {"host":"cp-3","name":"etcd","status":"stopped"},
                    {"host":"cp-4","name":"kube-apiserver","status":"stopped"},
                    {"host":"cp-4","name":"etcd","status":"stopped"}
                  ],
                  "etcd": {"members":4,"available":2,"needed":3,"hasQuorum":false},
                  "backends": [
                    {"host":"cp-1","isUp":false,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-2","isUp":false,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-3","isUp":false,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-4","isUp":false,"checks":0,"fall":3,"rise":2}
                  ],
                  "verdicts": {"api":"fails","app":"works"}
                }
              ]
            }
          },
          {
            "atMs": 63,
            "patch": {"panels":{"0":{"atUs":101040000,"components":{"5":{"status":"starting"},"6":{"status":"starting"},"7":{"status":"starting"},"8":{"status":"starting"}}}}}
          },
          {
            "atMs": 250,
            "patch": {
              "panels": {
                "0": {
                  "atUs": 101790000,
                  "components": {"1":{"problem":null},"2":{"problem":null},"3":{"problem":null},"4":{"problem":null},"6":{"status":"running"}},
                  "etcd": {"available":3,"hasQuorum":true},
                  "backends": {"0":{"checks":1}}
                }
              }
            }
          },
          {"atMs":313,"patch":{"panels":{"0":{"atUs":102040000,"components":{"8":{"status":"running"}},"etcd":{"available":4}}}}},
          {
            "atMs": 438,
            "patch": {"panels":{"0":{"atUs":102540000,"components":{"5":{"status":"running","problem":"not ready"},"7":{"status":"running","problem":"not ready"}}}}}
          },
          {"atMs":500,"patch":{"panels":{"0":{"atUs":102790000,"backends":{"1":{"checks":1}}}}}},
          {"atMs":688,"patch":{"panels":{"0":{"atUs":103540000,"components":{"5":{"problem":null}}}}}},
          {
            "atMs": 2588,
            "patch": {
              "panels": {"0":{"atUs":103790000,"components":{"0":{"problem":null},"7":{"problem":null}},"backends":{"0":{"isUp":true,"checks":0}},"verdicts":{"api":"works"}}}
            }
          },
          {"atMs":2838,"patch":{"panels":{"0":{"atUs":104790000,"backends":{"1":{"isUp":true,"checks":0}}}}}},
          {"atMs":2963,"patch":{"panels":{"0":{"atUs":105290000,"backends":{"2":{"checks":1}}}}}},
          {"atMs":3088,"patch":{"panels":{"0":{"atUs":105790000,"backends":{"3":{"checks":1}}}}}},
          {"atMs":3463,"patch":{"panels":{"0":{"atUs":107290000,"backends":{"2":{"isUp":true,"checks":0}}}}}},
          {
            "atMs": 3588,
            "patch": {
              "text": "**All 4 etcd members are up.** A quorum needs 3.",
              "speed": 1,
              "panels": {"0":{"atUs":107790000,"text":"**All 4 etcd members are up.** A quorum needs 3.","backends":{"3":{"isUp":true,"checks":0}}}}
            }
          }
        ],
        "requests": [
          {"atMs":188,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":688,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":2776,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":3276,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":3526,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0}
        ],
        "durationMs": 3838,
        "loop": [
          {"atMs":500,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":1500,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":2500,"kind":"api","hops":["you","lb/haproxy","cp-4/kube-apiserver","cp-4/etcd"],"panel":0},
          {"atMs":3500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":4500,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":5500,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":6500,"kind":"api","hops":["you","lb/haproxy","cp-4/kube-apiserver","cp-4/etcd"],"panel":0},
          {"atMs":7500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":8500,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":9500,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":10500,"kind":"api","hops":["you","lb/haproxy","cp-4/kube-apiserver","cp-4/etcd"],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [{"id":"cp-4","atUs":53540000},{"id":"cp-3","atUs":75790000},{"id":"cp-4","atUs":100790000},{"id":"cp-3","atUs":100790000}],
        "runs": [
          {
            "endUs": 119790000,
            "record": [
              {
                "atUs": 27390000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl delete -f web.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl delete -f web.yaml","code":0}]
              },
              {
                "atUs": 27490000,
                "input": {
                  "type": "write-file",
                  "machine": "workstation",
                  "path": "/root/shop.yaml",
                  "text": "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: shop\nspec:\n  replicas: 2\n  selector:\n    matchLabels:\n      app: shop\n  template:\n    metadata:\n      labels:\n        app: shop\n    spec:\n      containers:\n      - name: nginx\n        image: nginx\n"
                },
                "isAtPrompt": true
              },
              {
                "atUs": 27490000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl apply -f shop.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl apply -f shop.yaml","code":0}],
                "decisions": [["node/default/shop-679786b6f9-cr2t6","worker-1"],["node/default/shop-679786b6f9-52flg","worker-2"]]
              },
              {
                "atUs": 27540000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl create service nodeport shop --tcp=80 --node-port=30080\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl create service nodeport shop --tcp=80 --node-port=30080","code":0}]
              },
              {
                "atUs": 27590000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl rollout status deployment/shop\r"},
                "isAtPrompt": true,
                "decisions": [["ip/default/shop-679786b6f9-52flg","10.244.5.3"],["ip/default/shop-679786b6f9-cr2t6","10.244.4.3"]],
                "results": [{"machine":"workstation","line":"kubectl rollout status deployment/shop","code":0}]
              },
              {"atUs":53540000,"input":{"type":"fault","fault":{"kind":"power-off","machine":"cp-4"}},"isAtPrompt":true},
              {"atUs":75790000,"input":{"type":"fault","fault":{"kind":"power-off","machine":"cp-3"}},"isAtPrompt":true},
              {"atUs":100790000,"input":{"type":"fault","fault":{"kind":"power-on","machine":"cp-4"}},"isAtPrompt":true},
              {
                "atUs": 100790000,
                "input": {"type":"fault","fault":{"kind":"power-on","machine":"cp-3"}},
                "isAtPrompt": true,
                "decisions": [["etcd-leader#1","cp-2"],["lease/kube-controller-manager#1","cp-1"],["lease/kube-scheduler#1","cp-1"]]
              }
            ],
            "seed": "stacked-4-2;revision=1;generation=9;decisions=[[\"etcd-leader\",\"cp-1\"],[\"lease/kube-controller-manager\",\"cp-2\"],[\"cidr/cp-1\",\"10.244.0.0/24\"],[\"cidr/cp-2\",\"10.244.1.0/24\"],[\"cidr/cp-3\",\"10.244.2.0/24\"],[\"cidr/cp-4\",\"10.244.3.0/24\"],[\"cidr/worker-1\",\"10.244.4.0/24\"],[\"cidr/worker-2\",\"10.244.5.0/24\"],[\"lease/kube-scheduler\",\"cp-2\"],[\"node/kube-system/coredns-5f666556b4-4wnqd\",\"worker-2\"],[\"node/kube-system/coredns-5f666556b4-5hdfl\",\"worker-1\"],[\"ip/kube-system/coredns-5f666556b4-5hdfl\",\"10.244.4.2\"],[\"ip/kube-system/coredns-5f666556b4-4wnqd\",\"10.244.5.2\"],[\"backend-picks/cp-4\",\"1/474\"],[\"backend-picks/cp-1\",\"1/330\"],[\"backend-picks/cp-3\",\"1/305\"],[\"backend-picks/cp-2\",\"1/369\"],[\"backend-picks/worker-1\",\"1/380\"],[\"backend-picks/worker-2\",\"1/377\"]]"
          }
        ]
      }
    ]
  }
