figure:
  {
    "goal": "Switch off cp-1, behind a load balancer",
    "layout": "balancer",
    "experiment": [{"control":"cp-1","label":"Switch off cp-1"},{"control":"cp-1","label":"Switch on cp-1"}],
    "panels": [{"id":"load-balancer","cluster":"stacked-3-2"}],
    "switches": {"cp-1":"Power of cp-1"},
    "clips": [
      {
        "frames": [
          {
            "atMs": 0,
            "patch": {
              "text": "**All three API servers share the work.** Each dot is a request from `kubectl`.",
              "speed": 1,
              "isGoalMet": false,
              "panels": [
                {
                  "atUs": 62580000,
                  "text": "**All three API servers share the work.** Each dot is a request from `kubectl`.",
                  "components": [
                    {"host":"lb","name":"haproxy","status":"running"},
                    {"host":"cp-1","name":"kube-apiserver","status":"running"},
                    {"host":"cp-1","name":"etcd","status":"running","role":"follower"},
                    {"host":"cp-2","name":"kube-apiserver","status":"running"},
                    {"host":"cp-2","name":"etcd","status":"running","role":"leader"},
                    {"host":"cp-3","name":"kube-apiserver","status":"running"},
                    {"host":"cp-3","name":"etcd","status":"running","role":"follower"}
                  ],
                  "etcd": {"members":3,"available":3,"hasQuorum":true},
                  "backends": [
                    {"host":"cp-1","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-2","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-3","isUp":true,"checks":0,"fall":3,"rise":2}
                  ],
                  "health": "OK",
                  "strip": {"fromUs":61580000,"marks":[],"changes":[{"atUs":31580000,"level":"up"}]}
                }
              ]
            }
          }
        ],
        "requests": [],
        "durationMs": 250,
        "loop": [
          {"atMs":750,"hops":["lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":1750,"hops":["lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":2750,"hops":["lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":3750,"hops":["lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":4750,"hops":["lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":5750,"hops":["lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0}
        ],
        "loopMs": 6000,
        "runs": [
          {
            "endUs": 74580000,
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
            "seed": "stacked-3-2;revision=2;generation=7;decisions=[[\"etcd-leader\",\"cp-2\"],[\"lease/kube-controller-manager\",\"cp-2\"],[\"cidr/cp-1\",\"10.244.0.0/24\"],[\"cidr/cp-2\",\"10.244.1.0/24\"],[\"cidr/cp-3\",\"10.244.2.0/24\"],[\"cidr/worker-1\",\"10.244.3.0/24\"],[\"cidr/worker-2\",\"10.244.4.0/24\"],[\"lease/kube-scheduler\",\"cp-2\"],[\"node/kube-system/coredns-5f666556b4-ccb84\",\"worker-1\"],[\"node/kube-system/coredns-5f666556b4-28zcl\",\"worker-2\"],[\"ip/kube-system/coredns-5f666556b4-ccb84\",\"10.244.3.2\"],[\"backend-picks/worker-2\",\"1/313\"],[\"ip/kube-system/coredns-5f666556b4-28zcl\",\"10.244.4.2\"],[\"backend-picks/cp-1\",\"1/384\"],[\"backend-picks/cp-3\",\"1/406\"],[\"backend-picks/cp-2\",\"1/428\"],[\"backend-picks/worker-1\",\"1/455\"]]"
          }
        ]
      },
      {
        "frames": [
          {
            "atMs": 0,
            "patch": {
              "text": "**Some requests fail** until the load balancer notices that cp-1 is gone.",
              "speed": 2,
              "isGoalMet": false,
              "panels": [
                {
                  "atUs": 74580000,
                  "text": "**Some requests fail** until the load balancer notices that cp-1 is gone.",
                  "components": [
                    {"host":"lb","name":"haproxy","status":"running"},
                    {"host":"cp-1","name":"kube-apiserver","status":"off"},
                    {"host":"cp-1","name":"etcd","status":"off"},
                    {"host":"cp-2","name":"kube-apiserver","status":"running"},
                    {"host":"cp-2","name":"etcd","status":"running","role":"leader"},
                    {"host":"cp-3","name":"kube-apiserver","status":"running"},
                    {"host":"cp-3","name":"etcd","status":"running","role":"follower"}
                  ],
                  "etcd": {"members":3,"available":2,"hasQuorum":true},
                  "backends": [
                    {"host":"cp-1","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-2","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-3","isUp":true,"checks":0,"fall":3,"rise":2}
                  ],
                  "health": "OK",
                  "strip": {"fromUs":61580000,"marks":[{"atUs":74580000,"kind":"fault","label":"cp-1 off","text":"Power of cp-1: off"}],"changes":[{"atUs":31580000,"level":"up"}]}
                }
              ]
            }
          },
          {
            "atMs": 500,
            "patch": {"panels":{"0":{"atUs":75580000,"health":"Degraded","strip":{"changes":[{"atUs":31580000,"level":"up"},{"atUs":75580000,"level":"partial"}]}}}}
          },
          {"atMs":1000,"patch":{"panels":{"0":{"atUs":76580000}}}},
          {"atMs":1500,"patch":{"panels":{"0":{"atUs":77580000}}}},
          {"atMs":1750,"patch":{"panels":{"0":{"atUs":78080000,"backends":{"0":{"checks":1}}}}}},
          {"atMs":2000,"patch":{"panels":{"0":{"atUs":78580000}}}},
          {"atMs":2500,"patch":{"panels":{"0":{"atUs":79580000}}}},
          {"atMs":3000,"patch":{"panels":{"0":{"atUs":80580000}}}},
          {"atMs":3500,"patch":{"panels":{"0":{"atUs":81580000}}}},
          {"atMs":3750,"patch":{"panels":{"0":{"atUs":82080000,"backends":{"0":{"checks":2}}}}}},
          {"atMs":4000,"patch":{"panels":{"0":{"atUs":82580000}}}},
          {"atMs":4500,"patch":{"panels":{"0":{"atUs":83580000}}}},
          {"atMs":5000,"patch":{"panels":{"0":{"atUs":84580000}}}},
          {
            "atMs": 5500,
            "patch": {
              "panels": {"0":{"atUs":85580000,"health":"OK","strip":{"changes":[{"atUs":31580000,"level":"up"},{"atUs":75580000,"level":"partial"},{"atUs":85580000,"level":"up"}]}}}
            }
          },
          {
            "atMs": 5750,
            "patch": {
              "text": "**The other two API servers take over.** After three failed health checks, the load balancer stops using cp-1.",
              "speed": 1,
              "isGoalMet": true,
              "panels": {
                "0": {
                  "atUs": 86080000,
                  "text": "**The other two API servers take over.** After three failed health checks, the load balancer stops using cp-1.",
                  "backends": {"0":{"isUp":false,"checks":0}}
                }
              }
            }
          },
          {"atMs":6250,"patch":{"panels":{"0":{"atUs":86580000}}}},
          {"atMs":7250,"patch":{"panels":{"0":{"atUs":87580000}}}},
          {"atMs":8250,"patch":{"panels":{"0":{"atUs":88580000}}}}
        ],
        "requests": [
          {"atMs":500,"hops":["lb/haproxy","cp-1/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":1000,"hops":["lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":1500,"hops":["lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":2000,"hops":["lb/haproxy","cp-1/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":2500,"hops":["lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":3000,"hops":["lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":3500,"hops":["lb/haproxy","cp-1/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":4000,"hops":["lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":4500,"hops":["lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":5000,"hops":["lb/haproxy","cp-1/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":5500,"hops":["lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":6250,"hops":["lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":7250,"hops":["lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":8250,"hops":["lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0}
        ],
        "durationMs": 8750,
        "loop": [
          {"atMs":500,"hops":["lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":1500,"hops":["lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":2500,"hops":["lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":3500,"hops":["lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":4500,"hops":["lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":5500,"hops":["lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0}
        ],
        "loopMs": 6000,
        "runs": [
          {
            "endUs": 100830000,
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
              {"atUs":74580000,"input":{"type":"fault","fault":{"kind":"power-off","machine":"cp-1"}},"isAtPrompt":true}
            ],
            "seed": "stacked-3-2;revision=2;generation=7;decisions=[[\"etcd-leader\",\"cp-2\"],[\"lease/kube-controller-manager\",\"cp-2\"],[\"cidr/cp-1\",\"10.244.0.0/24\"],[\"cidr/cp-2\",\"10.244.1.0/24\"],[\"cidr/cp-3\",\"10.244.2.0/24\"],[\"cidr/worker-1\",\"10.244.3.0/24\"],[\"cidr/worker-2\",\"10.244.4.0/24\"],[\"lease/kube-scheduler\",\"cp-2\"],[\"node/kube-system/coredns-5f666556b4-ccb84\",\"worker-1\"],[\"node/kube-system/coredns-5f666556b4-28zcl\",\"worker-2\"],[\"ip/kube-system/coredns-5f666556b4-ccb84\",\"10.244.3.2\"],[\"backend-picks/worker-2\",\"1/313\"],[\"ip/kube-system/coredns-5f666556b4-28zcl\",\"10.244.4.2\"],[\"backend-picks/cp-1\",\"1/384\"],[\"backend-picks/cp-3\",\"1/406\"],[\"backend-picks/cp-2\",\"1/428\"],[\"backend-picks/worker-1\",\"1/455\"]]"
          }
        ]
      },
      {
        "frames": [
          {
            "atMs": 0,
            "patch": {
              "text": "**cp-1 is starting.** It gets no requests until it passes its health checks.",
              "speed": 2,
              "isGoalMet": false,
              "panels": [
                {
                  "atUs": 100830000,
                  "text": "**cp-1 is starting.** It gets no requests until it passes its health checks.",
                  "components": [
                    {"host":"lb","name":"haproxy","status":"running"},
                    {"host":"cp-1","name":"kube-apiserver","status":"stopped"},
                    {"host":"cp-1","name":"etcd","status":"stopped"},
                    {"host":"cp-2","name":"kube-apiserver","status":"running"},
                    {"host":"cp-2","name":"etcd","status":"running","role":"leader"},
                    {"host":"cp-3","name":"kube-apiserver","status":"running"},
                    {"host":"cp-3","name":"etcd","status":"running","role":"follower"}
                  ],
                  "etcd": {"members":3,"available":2,"hasQuorum":true},
                  "backends": [
                    {"host":"cp-1","isUp":false,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-2","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-3","isUp":true,"checks":0,"fall":3,"rise":2}
                  ],
                  "health": "OK",
                  "strip": {
                    "fromUs": 61580000,
                    "marks": [{"atUs":74580000,"kind":"fault","label":"cp-1 off","text":"Power of cp-1: off"},{"atUs":100830000,"kind":"fault","label":"cp-1 on","text":"Power of cp-1: on"}],
                    "changes": [{"atUs":31580000,"level":"up"},{"atUs":75580000,"level":"partial"},{"atUs":85580000,"level":"up"}]
                  }
                }
              ]
            }
          },
          {"atMs":125,"patch":{"panels":{"0":{"atUs":101080000,"components":{"1":{"status":"starting"},"2":{"status":"starting"}}}}}},
          {"atMs":375,"patch":{"panels":{"0":{"atUs":101580000,"components":{"2":{"status":"running","problem":"no leader"}},"etcd":{"available":3}}}}},
          {"atMs":500,"patch":{"panels":{"0":{"atUs":101830000,"components":{"2":{"problem":null,"role":"follower"}}}}}},
          {"atMs":750,"patch":{"panels":{"0":{"atUs":102330000,"components":{"1":{"status":"running","problem":"not ready"}}}}}},
          {"atMs":1000,"patch":{"panels":{"0":{"atUs":102830000}}}},
          {"atMs":1250,"patch":{"panels":{"0":{"atUs":103330000,"components":{"1":{"problem":null}}}}}},
          {"atMs":1500,"patch":{"panels":{"0":{"atUs":103830000}}}},
          {"atMs":2000,"patch":{"panels":{"0":{"atUs":104830000}}}},
          {"atMs":2125,"patch":{"panels":{"0":{"atUs":105080000,"backends":{"0":{"checks":1}}}}}},
          {"atMs":2500,"patch":{"panels":{"0":{"atUs":105830000}}}},
          {"atMs":3000,"patch":{"panels":{"0":{"atUs":106830000}}}},
          {
            "atMs": 3125,
            "patch": {
              "text": "**All three API servers share the work.** Each dot is a request from `kubectl`.",
              "speed": 1,
              "panels": {"0":{"atUs":107080000,"text":"**All three API servers share the work.** Each dot is a request from `kubectl`.","backends":{"0":{"isUp":true,"checks":0}}}}
            }
          }
        ],
        "requests": [
          {"atMs":375,"hops":["lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":875,"hops":["lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":1375,"hops":["lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":1875,"hops":["lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":2375,"hops":["lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":2875,"hops":["lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0}
        ],
        "durationMs": 3375,
        "loop": [
          {"atMs":250,"hops":["lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":1250,"hops":["lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":2250,"hops":["lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":3250,"hops":["lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":4250,"hops":["lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":5250,"hops":["lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0}
        ],
        "loopMs": 6000,
        "runs": [
          {
            "endUs": 119080000,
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
              {"atUs":74580000,"input":{"type":"fault","fault":{"kind":"power-off","machine":"cp-1"}},"isAtPrompt":true},
              {"atUs":100830000,"input":{"type":"fault","fault":{"kind":"power-on","machine":"cp-1"}},"isAtPrompt":true,"decisions":[["backend-picks/cp-1#1","2/425"]]}
            ],
            "seed": "stacked-3-2;revision=2;generation=7;decisions=[[\"etcd-leader\",\"cp-2\"],[\"lease/kube-controller-manager\",\"cp-2\"],[\"cidr/cp-1\",\"10.244.0.0/24\"],[\"cidr/cp-2\",\"10.244.1.0/24\"],[\"cidr/cp-3\",\"10.244.2.0/24\"],[\"cidr/worker-1\",\"10.244.3.0/24\"],[\"cidr/worker-2\",\"10.244.4.0/24\"],[\"lease/kube-scheduler\",\"cp-2\"],[\"node/kube-system/coredns-5f666556b4-ccb84\",\"worker-1\"],[\"node/kube-system/coredns-5f666556b4-28zcl\",\"worker-2\"],[\"ip/kube-system/coredns-5f666556b4-ccb84\",\"10.244.3.2\"],[\"backend-picks/worker-2\",\"1/313\"],[\"ip/kube-system/coredns-5f666556b4-28zcl\",\"10.244.4.2\"],[\"backend-picks/cp-1\",\"1/384\"],[\"backend-picks/cp-3\",\"1/406\"],[\"backend-picks/cp-2\",\"1/428\"],[\"backend-picks/worker-1\",\"1/455\"]]"
          }
        ]
      }
    ]
  }
