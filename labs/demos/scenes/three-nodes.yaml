figure:
  {
    "goal": "Switch off any one of three nodes",
    "draws": {"type":"members","traffic":["api"]},
    "experiment": [{"uses":["cp-2"],"label":"Switch off cp-2"},{"uses":["cp-2"],"label":"Switch on cp-2"}],
    "panels": [{"id":"three-nodes","cluster":"stacked-3-2"}],
    "controls": [
      {"id":"cp-1","label":"Power of cp-1","isSwitch":true},
      {"id":"cp-2","label":"Power of cp-2","isSwitch":true},
      {"id":"cp-3","label":"Power of cp-3","isSwitch":true}
    ],
    "isCyclic": true,
    "clips": [
      {
        "frames": [
          {
            "atMs": 0,
            "patch": {
              "text": "**All 3 etcd members are up.** A quorum needs 2.",
              "speed": 1,
              "isGoalMet": false,
              "off": [],
              "panels": [
                {
                  "atUs": 42580000,
                  "text": "**All 3 etcd members are up.** A quorum needs 2.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"cp-2","role":"control-plane","isOn":true},
                    {"name":"cp-3","role":"control-plane","isOn":true},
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
                    {"host":"cp-3","name":"etcd","status":"running"}
                  ],
                  "etcd": {"members":3,"available":3,"needed":2,"hasQuorum":true},
                  "backends": [
                    {"host":"cp-1","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-2","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-3","isUp":true,"checks":0,"fall":3,"rise":2}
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
          {"atMs":750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":1750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":2750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":3750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":4750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":5750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":6750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":7750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":8750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":9750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":10750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [],
        "runs": [
          {
            "endUs": 54580000,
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
                "decisions": [["node/default/shop-679786b6f9-7lh2l","worker-2"],["node/default/shop-679786b6f9-f4pvq","worker-1"]]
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
                "decisions": [["ip/default/shop-679786b6f9-7lh2l","10.244.4.3"],["ip/default/shop-679786b6f9-f4pvq","10.244.3.3"]],
                "results": [{"machine":"workstation","line":"kubectl rollout status deployment/shop","code":0}]
              }
            ],
            "seed": "stacked-3-2;revision=2;generation=9;decisions=[[\"etcd-leader\",\"cp-2\"],[\"lease/kube-controller-manager\",\"cp-2\"],[\"cidr/cp-1\",\"10.244.0.0/24\"],[\"cidr/cp-2\",\"10.244.1.0/24\"],[\"cidr/cp-3\",\"10.244.2.0/24\"],[\"cidr/worker-1\",\"10.244.3.0/24\"],[\"cidr/worker-2\",\"10.244.4.0/24\"],[\"lease/kube-scheduler\",\"cp-2\"],[\"node/kube-system/coredns-5f666556b4-ccb84\",\"worker-1\"],[\"node/kube-system/coredns-5f666556b4-28zcl\",\"worker-2\"],[\"ip/kube-system/coredns-5f666556b4-ccb84\",\"10.244.3.2\"],[\"backend-picks/worker-2\",\"1/313\"],[\"ip/kube-system/coredns-5f666556b4-28zcl\",\"10.244.4.2\"],[\"backend-picks/cp-1\",\"1/384\"],[\"backend-picks/cp-3\",\"1/406\"],[\"backend-picks/cp-2\",\"1/428\"],[\"backend-picks/worker-1\",\"1/455\"]]"
          }
        ]
      },
      {
        "frames": [
          {
            "atMs": 0,
            "patch": {
              "text": "**Some requests may fail** during the failover. 2 of 3 etcd members are up, which is a quorum.",
              "speed": 3,
              "isGoalMet": false,
              "off": ["cp-2"],
              "panels": [
                {
                  "atUs": 54580000,
                  "text": "**Some requests may fail** during the failover. 2 of 3 etcd members are up, which is a quorum.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"cp-2","role":"control-plane","isOn":false},
                    {"name":"cp-3","role":"control-plane","isOn":true},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":true}
                  ],
                  "components": [
                    {"host":"lb","name":"haproxy","status":"running"},
                    {"host":"cp-1","name":"kube-apiserver","status":"running"},
                    {"host":"cp-1","name":"etcd","status":"running"},
                    {"host":"cp-2","name":"kube-apiserver","status":"off"},
                    {"host":"cp-2","name":"etcd","status":"off"},
                    {"host":"cp-3","name":"kube-apiserver","status":"running"},
                    {"host":"cp-3","name":"etcd","status":"running"}
                  ],
                  "etcd": {"members":3,"available":2,"needed":2,"hasQuorum":true},
                  "backends": [
                    {"host":"cp-1","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-2","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-3","isUp":true,"checks":0,"fall":3,"rise":2}
                  ],
                  "verdicts": {"api":"unsettled","app":"works"}
                }
              ]
            }
          },
          {"atMs":750,"patch":{"panels":{"0":{"atUs":56830000,"backends":{"1":{"checks":1}}}}}},
          {"atMs":2083,"patch":{"panels":{"0":{"atUs":60830000,"backends":{"1":{"checks":2}}}}}},
          {
            "atMs": 5233,
            "patch": {
              "text": "**The API works.** 2 of 3 etcd members are up, which is a quorum. It can’t lose another.",
              "speed": 1,
              "isGoalMet": true,
              "panels": {
                "0": {
                  "atUs": 64830000,
                  "text": "**The API works.** 2 of 3 etcd members are up, which is a quorum. It can’t lose another.",
                  "backends": {"1":{"isUp":false,"checks":0}},
                  "verdicts": {"api":"works"}
                }
              }
            }
          }
        ],
        "requests": [
          {"atMs":0,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"error":"timed out","panel":0},
          {"atMs":333,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":667,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":1000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":2333,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":2667,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":3000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":3333,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver"],"error":"timed out","panel":0}
        ],
        "durationMs": 5483,
        "loop": [
          {"atMs":500,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":1500,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":2500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":3500,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":4500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":5500,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":6500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":7500,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":8500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":9500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":10500,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [{"id":"cp-2","atUs":54580000}],
        "runs": [
          {
            "endUs": 76830000,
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
                "decisions": [["node/default/shop-679786b6f9-7lh2l","worker-2"],["node/default/shop-679786b6f9-f4pvq","worker-1"]]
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
                "decisions": [["ip/default/shop-679786b6f9-7lh2l","10.244.4.3"],["ip/default/shop-679786b6f9-f4pvq","10.244.3.3"]],
                "results": [{"machine":"workstation","line":"kubectl rollout status deployment/shop","code":0}]
              },
              {
                "atUs": 54580000,
                "input": {"type":"fault","fault":{"kind":"power-off","machine":"cp-2"}},
                "isAtPrompt": true,
                "decisions": [["etcd-leader#1","cp-3"],["lease/kube-controller-manager#1","cp-1"],["lease/kube-scheduler#1","cp-1"]]
              }
            ],
            "seed": "stacked-3-2;revision=2;generation=9;decisions=[[\"etcd-leader\",\"cp-2\"],[\"lease/kube-controller-manager\",\"cp-2\"],[\"cidr/cp-1\",\"10.244.0.0/24\"],[\"cidr/cp-2\",\"10.244.1.0/24\"],[\"cidr/cp-3\",\"10.244.2.0/24\"],[\"cidr/worker-1\",\"10.244.3.0/24\"],[\"cidr/worker-2\",\"10.244.4.0/24\"],[\"lease/kube-scheduler\",\"cp-2\"],[\"node/kube-system/coredns-5f666556b4-ccb84\",\"worker-1\"],[\"node/kube-system/coredns-5f666556b4-28zcl\",\"worker-2\"],[\"ip/kube-system/coredns-5f666556b4-ccb84\",\"10.244.3.2\"],[\"backend-picks/worker-2\",\"1/313\"],[\"ip/kube-system/coredns-5f666556b4-28zcl\",\"10.244.4.2\"],[\"backend-picks/cp-1\",\"1/384\"],[\"backend-picks/cp-3\",\"1/406\"],[\"backend-picks/cp-2\",\"1/428\"],[\"backend-picks/worker-1\",\"1/455\"]]"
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
                  "atUs": 76830000,
                  "text": "**The control plane is recovering** by itself.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"cp-2","role":"control-plane","isOn":true},
                    {"name":"cp-3","role":"control-plane","isOn":true},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":true}
                  ],
                  "components": [
                    {"host":"lb","name":"haproxy","status":"running"},
                    {"host":"cp-1","name":"kube-apiserver","status":"running"},
                    {"host":"cp-1","name":"etcd","status":"running"},
                    {"host":"cp-2","name":"kube-apiserver","status":"stopped"},
                    {"host":"cp-2","name":"etcd","status":"stopped"},
                    {"host":"cp-3","name":"kube-apiserver","status":"running"},
                    {"host":"cp-3","name":"etcd","status":"running"}
                  ],
                  "etcd": {"members":3,"available":2,"needed":2,"hasQuorum":true},
                  "backends": [
                    {"host":"cp-1","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-2","isUp":false,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-3","isUp":true,"checks":0,"fall":3,"rise":2}
                  ],
                  "verdicts": {"api":"works","app":"works"}
                }
              ]
            }
          },
          {"atMs":63,"patch":{"panels":{"0":{"atUs":77080000,"components":{"3":{"status":"starting"},"4":{"status":"starting"}}}}}},
          {"atMs":250,"patch":{"panels":{"0":{"atUs":77830000,"components":{"4":{"status":"running"}},"etcd":{"available":3}}}}},
          {"atMs":375,"patch":{"panels":{"0":{"atUs":78330000,"components":{"3":{"status":"running","problem":"not ready"}}}}}},
          {"atMs":750,"patch":{"panels":{"0":{"atUs":79830000,"components":{"3":{"problem":null}}}}}},
          {"atMs":1000,"patch":{"panels":{"0":{"atUs":80830000,"backends":{"1":{"checks":1}}}}}},
          {
            "atMs": 1500,
            "patch": {
              "text": "**All 3 etcd members are up.** A quorum needs 2.",
              "speed": 1,
              "panels": {"0":{"atUs":82830000,"text":"**All 3 etcd members are up.** A quorum needs 2.","backends":{"1":{"isUp":true,"checks":0}}}}
            }
          }
        ],
        "requests": [
          {"atMs":188,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":438,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":1188,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":1438,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0}
        ],
        "durationMs": 1750,
        "loop": [
          {"atMs":500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":1500,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":2500,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":3500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":4500,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":5500,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":6500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":7500,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":8500,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":9500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":10500,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [{"id":"cp-2","atUs":54580000},{"id":"cp-2","atUs":76830000}],
        "runs": [
          {
            "endUs": 94830000,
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
                "decisions": [["node/default/shop-679786b6f9-7lh2l","worker-2"],["node/default/shop-679786b6f9-f4pvq","worker-1"]]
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
                "decisions": [["ip/default/shop-679786b6f9-7lh2l","10.244.4.3"],["ip/default/shop-679786b6f9-f4pvq","10.244.3.3"]],
                "results": [{"machine":"workstation","line":"kubectl rollout status deployment/shop","code":0}]
              },
              {
                "atUs": 54580000,
                "input": {"type":"fault","fault":{"kind":"power-off","machine":"cp-2"}},
                "isAtPrompt": true,
                "decisions": [["etcd-leader#1","cp-3"],["lease/kube-controller-manager#1","cp-1"],["lease/kube-scheduler#1","cp-1"]]
              },
              {"atUs":76830000,"input":{"type":"fault","fault":{"kind":"power-on","machine":"cp-2"}},"isAtPrompt":true,"decisions":[["backend-picks/cp-2#1","2/356"]]}
            ],
            "seed": "stacked-3-2;revision=2;generation=9;decisions=[[\"etcd-leader\",\"cp-2\"],[\"lease/kube-controller-manager\",\"cp-2\"],[\"cidr/cp-1\",\"10.244.0.0/24\"],[\"cidr/cp-2\",\"10.244.1.0/24\"],[\"cidr/cp-3\",\"10.244.2.0/24\"],[\"cidr/worker-1\",\"10.244.3.0/24\"],[\"cidr/worker-2\",\"10.244.4.0/24\"],[\"lease/kube-scheduler\",\"cp-2\"],[\"node/kube-system/coredns-5f666556b4-ccb84\",\"worker-1\"],[\"node/kube-system/coredns-5f666556b4-28zcl\",\"worker-2\"],[\"ip/kube-system/coredns-5f666556b4-ccb84\",\"10.244.3.2\"],[\"backend-picks/worker-2\",\"1/313\"],[\"ip/kube-system/coredns-5f666556b4-28zcl\",\"10.244.4.2\"],[\"backend-picks/cp-1\",\"1/384\"],[\"backend-picks/cp-3\",\"1/406\"],[\"backend-picks/cp-2\",\"1/428\"],[\"backend-picks/worker-1\",\"1/455\"]]"
          }
        ]
      }
    ]
  }
