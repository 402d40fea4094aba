figure:
  {
    "goal": "Send a request, and follow it",
    "draws": {"type":"inside","query":{"view":"rules"}},
    "experiment": [
      {"uses":["request"],"label":"Send a request"},
      {"uses":["request"],"label":"Send another"},
      {"uses":["request"],"label":"Send a third"},
      {"uses":["request"],"label":"Send a fourth"}
    ],
    "panels": [{"id":"service-rules","cluster":"stacked-1-2"}],
    "controls": [{"id":"request","label":"Send a request","isSwitch":false}],
    "isCyclic": false,
    "clips": [
      {
        "frames": [
          {
            "atMs": 0,
            "patch": {
              "text": "This is the path that the previous request took.",
              "speed": 1,
              "isGoalMet": false,
              "off": [],
              "panels": [],
              "step": {
                "atUs": 30680000,
                "index": 4,
                "story": {
                  "view": "rules",
                  "action": {"atUs":29630000,"host":"workstation","command":"curl worker-1:30080"},
                  "subjects": ["1. to 10.0.0.31:30080","Current rules"],
                  "subject": "1. to 10.0.0.31:30080",
                  "diagram": {
                    "node": "worker-1",
                    "stages": [
                      {"name":"Packet","boxes":[{"title":"to 10.0.0.31:30080","detail":"from 10.0.0.5"}]},
                      {
                        "name": "KUBE-NODEPORTS",
                        "line": "-A KUBE-NODEPORTS -p tcp -m comment --comment \"default/shop:80\" -m tcp --dport 30080 -j KUBE-EXT-MFM37MJQ33CY6TS5",
                        "boxes": [{"title":"Service shop","detail":"node port 30080"}]
                      },
                      {
                        "name": "KUBE-SVC-…",
                        "line": "-A KUBE-SVC-MFM37MJQ33CY6TS5 -m comment --comment \"default/shop:80 -> 10.244.2.2:80\" -j KUBE-SEP-I37YQHLBEVBUA6TV",
                        "boxes": [{"title":"Random, 1 in 2","detail":"2 endpoints"}]
                      },
                      {
                        "name": "KUBE-SEP-… (DNAT)",
                        "line": "-A KUBE-SEP-I37YQHLBEVBUA6TV -p tcp -m comment --comment \"default/shop:80\" -m tcp -j DNAT --to-destination 10.244.2.2:80",
                        "boxes": [{"title":"10.244.2.2:80","isUnused":false,"detail":"worker-1"},{"title":"10.244.1.2:80","isUnused":true,"detail":"worker-2"}]
                      },
                      {"name":"Result","boxes":[{"title":"Connected","detail":"shop-679786b6f9-gvqrl","tone":"good"}]}
                    ],
                    "ageUs": 2044751,
                    "proxy": "running",
                    "missing": []
                  },
                  "frames": [
                    {"atUs":29630220,"text":"A packet for `10.0.0.31:30080` enters the kernel of `worker-1`.","at":1},
                    {"atUs":29630220,"text":"Its port matches the rule for Service `shop`.","at":2},
                    {"atUs":29630220,"text":"The Service’s chain picks one endpoint, which holds for the whole connection.","at":3},
                    {"atUs":29630220,"text":"That endpoint’s chain rewrites the destination to `10.244.2.2:80`.","at":4},
                    {"atUs":29630220,"at":5,"text":"The kernel forwarded the packet to `shop-679786b6f9-gvqrl`, using rules that kube-proxy wrote earlier."}
                  ]
                }
              }
            }
          }
        ],
        "requests": [],
        "durationMs": 2544,
        "loop": [],
        "loopMs": 0,
        "uses": [],
        "runs": [
          {
            "endUs": 30680000,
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
              {
                "atUs": 29630000,
                "input": {"type":"type","terminal":"workstation","text":"curl worker-1:30080\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"curl worker-1:30080","code":0}]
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
              "text": "A packet for `10.0.0.31:30080` enters the kernel of `worker-1`.",
              "speed": 1,
              "isGoalMet": false,
              "off": [],
              "panels": [],
              "step": {
                "atUs": 31730000,
                "index": 0,
                "story": {
                  "view": "rules",
                  "action": {"atUs":30680000,"host":"workstation","command":"curl worker-1:30080"},
                  "subjects": ["1. to 10.0.0.31:30080","2. to 10.0.0.31:30080","Current rules"],
                  "subject": "2. to 10.0.0.31:30080",
                  "diagram": {
                    "node": "worker-1",
                    "stages": [
                      {"name":"Packet","boxes":[{"title":"to 10.0.0.31:30080","detail":"from 10.0.0.5"}]},
                      {
                        "name": "KUBE-NODEPORTS",
                        "line": "-A KUBE-NODEPORTS -p tcp -m comment --comment \"default/shop:80\" -m tcp --dport 30080 -j KUBE-EXT-MFM37MJQ33CY6TS5",
                        "boxes": [{"title":"Service shop","detail":"node port 30080"}]
                      },
                      {
                        "name": "KUBE-SVC-…",
                        "line": "-A KUBE-SVC-MFM37MJQ33CY6TS5 -m comment --comment \"default/shop:80 -> 10.244.1.2:80\" -m statistic --mode random --probability 0.50000000000 -j KUBE-SEP-X73SCWS5U57ZFNLY",
                        "boxes": [{"title":"Random, 1 in 2","detail":"2 endpoints"}]
                      },
                      {
                        "name": "KUBE-SEP-… (DNAT)",
                        "line": "-A KUBE-SEP-X73SCWS5U57ZFNLY -p tcp -m comment --comment \"default/shop:80\" -m tcp -j DNAT --to-destination 10.244.1.2:80",
                        "boxes": [{"title":"10.244.1.2:80","isUnused":false,"detail":"worker-2"},{"title":"10.244.2.2:80","isUnused":true,"detail":"worker-1"}]
                      },
                      {"name":"Result","boxes":[{"title":"Connected","detail":"shop-679786b6f9-w85lv","tone":"good"}]}
                    ],
                    "ageUs": 3094762,
                    "proxy": "running",
                    "missing": []
                  },
                  "frames": [
                    {"atUs":30680231,"text":"A packet for `10.0.0.31:30080` enters the kernel of `worker-1`.","at":1},
                    {"atUs":30680231,"text":"Its port matches the rule for Service `shop`.","at":2},
                    {"atUs":30680231,"text":"The Service’s chain picks one endpoint, which holds for the whole connection.","at":3},
                    {"atUs":30680231,"text":"That endpoint’s chain rewrites the destination to `10.244.1.2:80`.","at":4},
                    {"atUs":30680231,"at":5,"text":"The kernel forwarded the packet to `shop-679786b6f9-w85lv`, using rules that kube-proxy wrote earlier."}
                  ]
                }
              }
            }
          },
          {"atMs":2964,"patch":{"text":"Its port matches the rule for Service `shop`.","step":{"index":1}}},
          {"atMs":5424,"patch":{"text":"The Service’s chain picks one endpoint, which holds for the whole connection.","step":{"index":2}}},
          {"atMs":8780,"patch":{"text":"That endpoint’s chain rewrites the destination to `10.244.1.2:80`.","step":{"index":3}}},
          {
            "atMs": 11828,
            "patch": {"text":"The kernel forwarded the packet to `shop-679786b6f9-w85lv`, using rules that kube-proxy wrote earlier.","isGoalMet":true,"step":{"index":4}}
          }
        ],
        "requests": [],
        "durationMs": 15884,
        "loop": [],
        "loopMs": 0,
        "uses": [{"id":"request","atUs":30680000}],
        "runs": [
          {
            "endUs": 31730000,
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
              {
                "atUs": 29630000,
                "input": {"type":"type","terminal":"workstation","text":"curl worker-1:30080\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"curl worker-1:30080","code":0}]
              },
              {
                "atUs": 30680000,
                "input": {"type":"type","terminal":"workstation","text":"curl worker-1:30080\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"curl worker-1:30080","code":0}]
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
              "text": "A packet for `10.0.0.31:30080` enters the kernel of `worker-1`.",
              "speed": 1,
              "isGoalMet": false,
              "off": [],
              "panels": [],
              "step": {
                "atUs": 32780000,
                "index": 0,
                "story": {
                  "view": "rules",
                  "action": {"atUs":31730000,"host":"workstation","command":"curl worker-1:30080"},
                  "subjects": ["1. to 10.0.0.31:30080","2. to 10.0.0.31:30080","3. to 10.0.0.31:30080","Current rules"],
                  "subject": "3. to 10.0.0.31:30080",
                  "diagram": {
                    "node": "worker-1",
                    "stages": [
                      {"name":"Packet","boxes":[{"title":"to 10.0.0.31:30080","detail":"from 10.0.0.5"}]},
                      {
                        "name": "KUBE-NODEPORTS",
                        "line": "-A KUBE-NODEPORTS -p tcp -m comment --comment \"default/shop:80\" -m tcp --dport 30080 -j KUBE-EXT-MFM37MJQ33CY6TS5",
                        "boxes": [{"title":"Service shop","detail":"node port 30080"}]
                      },
                      {
                        "name": "KUBE-SVC-…",
                        "line": "-A KUBE-SVC-MFM37MJQ33CY6TS5 -m comment --comment \"default/shop:80 -> 10.244.1.2:80\" -m statistic --mode random --probability 0.50000000000 -j KUBE-SEP-X73SCWS5U57ZFNLY",
                        "boxes": [{"title":"Random, 1 in 2","detail":"2 endpoints"}]
                      },
                      {
                        "name": "KUBE-SEP-… (DNAT)",
                        "line": "-A KUBE-SEP-X73SCWS5U57ZFNLY -p tcp -m comment --comment \"default/shop:80\" -m tcp -j DNAT --to-destination 10.244.1.2:80",
                        "boxes": [{"title":"10.244.1.2:80","isUnused":false,"detail":"worker-2"},{"title":"10.244.2.2:80","isUnused":true,"detail":"worker-1"}]
                      },
                      {"name":"Result","boxes":[{"title":"Connected","detail":"shop-679786b6f9-w85lv","tone":"good"}]}
                    ],
                    "ageUs": 4144750,
                    "proxy": "running",
                    "missing": []
                  },
                  "frames": [
                    {"atUs":31730219,"text":"A packet for `10.0.0.31:30080` enters the kernel of `worker-1`.","at":1},
                    {"atUs":31730219,"text":"Its port matches the rule for Service `shop`.","at":2},
                    {"atUs":31730219,"text":"The Service’s chain picks one endpoint, which holds for the whole connection.","at":3},
                    {"atUs":31730219,"text":"That endpoint’s chain rewrites the destination to `10.244.1.2:80`.","at":4},
                    {"atUs":31730219,"at":5,"text":"The kernel forwarded the packet to `shop-679786b6f9-w85lv`, using rules that kube-proxy wrote earlier."}
                  ]
                }
              }
            }
          },
          {"atMs":2964,"patch":{"text":"Its port matches the rule for Service `shop`.","step":{"index":1}}},
          {"atMs":5424,"patch":{"text":"The Service’s chain picks one endpoint, which holds for the whole connection.","step":{"index":2}}},
          {"atMs":8780,"patch":{"text":"That endpoint’s chain rewrites the destination to `10.244.1.2:80`.","step":{"index":3}}},
          {
            "atMs": 11828,
            "patch": {"text":"The kernel forwarded the packet to `shop-679786b6f9-w85lv`, using rules that kube-proxy wrote earlier.","isGoalMet":true,"step":{"index":4}}
          }
        ],
        "requests": [],
        "durationMs": 15884,
        "loop": [],
        "loopMs": 0,
        "uses": [{"id":"request","atUs":30680000},{"id":"request","atUs":31730000}],
        "runs": [
          {
            "endUs": 32780000,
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
              {
                "atUs": 29630000,
                "input": {"type":"type","terminal":"workstation","text":"curl worker-1:30080\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"curl worker-1:30080","code":0}]
              },
              {
                "atUs": 30680000,
                "input": {"type":"type","terminal":"workstation","text":"curl worker-1:30080\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"curl worker-1:30080","code":0}]
              },
              {
                "atUs": 31730000,
                "input": {"type":"type","terminal":"workstation","text":"curl worker-1:30080\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"curl worker-1:30080","code":0}]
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
              "text": "A packet for `10.0.0.31:30080` enters the kernel of `worker-1`.",
              "speed": 1,
              "isGoalMet": false,
              "off": [],
              "panels": [],
              "step": {
                "atUs": 33830000,
                "index": 0,
                "story": {
                  "view": "rules",
                  "action": {"atUs":32780000,"host":"workstation","command":"curl worker-1:30080"},
                  "subjects": ["1. to 10.0.0.31:30080","2. to 10.0.0.31:30080","3. to 10.0.0.31:30080","4. to 10.0.0.31:30080","Current rules"],
                  "subject": "4. to 10.0.0.31:30080",
                  "diagram": {
                    "node": "worker-1",
                    "stages": [
                      {"name":"Packet","boxes":[{"title":"to 10.0.0.31:30080","detail":"from 10.0.0.5"}]},
                      {
                        "name": "KUBE-NODEPORTS",
                        "line": "-A KUBE-NODEPORTS -p tcp -m comment --comment \"default/shop:80\" -m tcp --dport 30080 -j KUBE-EXT-MFM37MJQ33CY6TS5",
                        "boxes": [{"title":"Service shop","detail":"node port 30080"}]
                      },
                      {
                        "name": "KUBE-SVC-…",
                        "line": "-A KUBE-SVC-MFM37MJQ33CY6TS5 -m comment --comment \"default/shop:80 -> 10.244.2.2:80\" -j KUBE-SEP-I37YQHLBEVBUA6TV",
                        "boxes": [{"title":"Random, 1 in 2","detail":"2 endpoints"}]
                      },
                      {
                        "name": "KUBE-SEP-… (DNAT)",
                        "line": "-A KUBE-SEP-I37YQHLBEVBUA6TV -p tcp -m comment --comment \"default/shop:80\" -m tcp -j DNAT --to-destination 10.244.2.2:80",
                        "boxes": [{"title":"10.244.2.2:80","isUnused":false,"detail":"worker-1"},{"title":"10.244.1.2:80","isUnused":true,"detail":"worker-2"}]
                      },
                      {"name":"Result","boxes":[{"title":"Connected","detail":"shop-679786b6f9-gvqrl","tone":"good"}]}
                    ],
                    "ageUs": 5194791,
                    "proxy": "running",
                    "missing": []
                  },
                  "frames": [
                    {"atUs":32780260,"text":"A packet for `10.0.0.31:30080` enters the kernel of `worker-1`.","at":1},
                    {"atUs":32780260,"text":"Its port matches the rule for Service `shop`.","at":2},
                    {"atUs":32780260,"text":"The Service’s chain picks one endpoint, which holds for the whole connection.","at":3},
                    {"atUs":32780260,"text":"That endpoint’s chain rewrites the destination to `10.244.2.2:80`.","at":4},
                    {"atUs":32780260,"at":5,"text":"The kernel forwarded the packet to `shop-679786b6f9-gvqrl`, using rules that kube-proxy wrote earlier."}
                  ]
                }
              }
            }
          },
          {"atMs":2964,"patch":{"text":"Its port matches the rule for Service `shop`.","step":{"index":1}}},
          {"atMs":5424,"patch":{"text":"The Service’s chain picks one endpoint, which holds for the whole connection.","step":{"index":2}}},
          {"atMs":8780,"patch":{"text":"That endpoint’s chain rewrites the destination to `10.244.2.2:80`.","step":{"index":3}}},
          {
            "atMs": 11828,
            "patch": {"text":"The kernel forwarded the packet to `shop-679786b6f9-gvqrl`, using rules that kube-proxy wrote earlier.","isGoalMet":true,"step":{"index":4}}
          }
        ],
        "requests": [],
        "durationMs": 15884,
        "loop": [],
        "loopMs": 0,
        "uses": [{"id":"request","atUs":30680000},{"id":"request","atUs":31730000},{"id":"request","atUs":32780000}],
        "runs": [
          {
            "endUs": 33830000,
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
              {
                "atUs": 29630000,
                "input": {"type":"type","terminal":"workstation","text":"curl worker-1:30080\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"curl worker-1:30080","code":0}]
              },
              {
                "atUs": 30680000,
                "input": {"type":"type","terminal":"workstation","text":"curl worker-1:30080\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"curl worker-1:30080","code":0}]
              },
              {
                "atUs": 31730000,
                "input": {"type":"type","terminal":"workstation","text":"curl worker-1:30080\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"curl worker-1:30080","code":0}]
              },
              {
                "atUs": 32780000,
                "input": {"type":"type","terminal":"workstation","text":"curl worker-1:30080\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"curl worker-1:30080","code":0}]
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
              "text": "A packet for `10.0.0.31:30080` enters the kernel of `worker-1`.",
              "speed": 1,
              "isGoalMet": false,
              "off": [],
              "panels": [],
              "step": {
                "atUs": 34880000,
                "index": 0,
                "story": {
                  "view": "rules",
                  "action": {"atUs":33830000,"host":"workstation","command":"curl worker-1:30080"},
                  "subjects": ["1. to 10.0.0.31:30080","2. to 10.0.0.31:30080","3. to 10.0.0.31:30080","4. to 10.0.0.31:30080","5. to 10.0.0.31:30080","Current rules"],
                  "subject": "5. to 10.0.0.31:30080",
                  "diagram": {
                    "node": "worker-1",
                    "stages": [
                      {"name":"Packet","boxes":[{"title":"to 10.0.0.31:30080","detail":"from 10.0.0.5"}]},
                      {
                        "name": "KUBE-NODEPORTS",
                        "line": "-A KUBE-NODEPORTS -p tcp -m comment --comment \"default/shop:80\" -m tcp --dport 30080 -j KUBE-EXT-MFM37MJQ33CY6TS5",
                        "boxes": [{"title":"Service shop","detail":"node port 30080"}]
                      },
                      {
                        "name": "KUBE-SVC-…",
                        "line": "-A KUBE-SVC-MFM37MJQ33CY6TS5 -m comment --comment \"default/shop:80 -> 10.244.2.2:80\" -j KUBE-SEP-I37YQHLBEVBUA6TV",
                        "boxes": [{"title":"Random, 1 in 2","detail":"2 endpoints"}]
                      },
                      {
                        "name": "KUBE-SEP-… (DNAT)",
                        "line": "-A KUBE-SEP-I37YQHLBEVBUA6TV -p tcp -m comment --comment \"default/shop:80\" -m tcp -j DNAT --to-destination 10.244.2.2:80",
                        "boxes": [{"title":"10.244.2.2:80","isUnused":false,"detail":"worker-1"},{"title":"10.244.1.2:80","isUnused":true,"detail":"worker-2"}]
                      },
                      {"name":"Result","boxes":[{"title":"Connected","detail":"shop-679786b6f9-gvqrl","tone":"good"}]}
                    ],
                    "ageUs": 6244748,
                    "proxy": "running",
                    "missing": []
                  },
                  "frames": [
                    {"atUs":33830217,"text":"A packet for `10.0.0.31:30080` enters the kernel of `worker-1`.","at":1},
                    {"atUs":33830217,"text":"Its port matches the rule for Service `shop`.","at":2},
                    {"atUs":33830217,"text":"The Service’s chain picks one endpoint, which holds for the whole connection.","at":3},
                    {"atUs":33830217,"text":"That endpoint’s chain rewrites the destination to `10.244.2.2:80`.","at":4},
                    {"atUs":33830217,"at":5,"text":"The kernel forwarded the packet to `shop-679786b6f9-gvqrl`, using rules that kube-proxy wrote earlier."}
                  ]
                }
              }
            }
          },
          {"atMs":2964,"patch":{"text":"Its port matches the rule for Service `shop`.","step":{"index":1}}},
          {"atMs":5424,"patch":{"text":"The Service’s chain picks one endpoint, which holds for the whole connection.","step":{"index":2}}},
          {"atMs":8780,"patch":{"text":"That endpoint’s chain rewrites the destination to `10.244.2.2:80`.","step":{"index":3}}},
          {
            "atMs": 11828,
            "patch": {"text":"The kernel forwarded the packet to `shop-679786b6f9-gvqrl`, using rules that kube-proxy wrote earlier.","isGoalMet":true,"step":{"index":4}}
          }
        ],
        "requests": [],
        "durationMs": 15884,
        "loop": [],
        "loopMs": 0,
        "uses": [{"id":"request","atUs":30680000},{"id":"request","atUs":31730000},{"id":"request","atUs":32780000},{"id":"request","atUs":33830000}],
        "runs": [
          {
            "endUs": 34880000,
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
              {
                "atUs": 29630000,
                "input": {"type":"type","terminal":"workstation","text":"curl worker-1:30080\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"curl worker-1:30080","code":0}]
              },
              {
                "atUs": 30680000,
                "input": {"type":"type","terminal":"workstation","text":"curl worker-1:30080\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"curl worker-1:30080","code":0}]
              },
              {
                "atUs": 31730000,
                "input": {"type":"type","terminal":"workstation","text":"curl worker-1:30080\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"curl worker-1:30080","code":0}]
              },
              {
                "atUs": 32780000,
                "input": {"type":"type","terminal":"workstation","text":"curl worker-1:30080\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"curl worker-1:30080","code":0}]
              },
              {
                "atUs": 33830000,
                "input": {"type":"type","terminal":"workstation","text":"curl worker-1:30080\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"curl worker-1:30080","code":0}]
              }
            ],
            "seed": "stacked-1-2;revision=2;generation=9;decisions=[[\"etcd-leader\",\"cp-1\"],[\"lease/kube-scheduler\",\"cp-1\"],[\"lease/kube-controller-manager\",\"cp-1\"],[\"cidr/cp-1\",\"10.244.0.0/24\"],[\"node/kube-system/coredns-5f666556b4-jcqxw\",\"cp-1\"],[\"node/kube-system/coredns-5f666556b4-bxnx7\",\"cp-1\"],[\"ip/kube-system/coredns-5f666556b4-bxnx7\",\"10.244.0.2\"],[\"ip/kube-system/coredns-5f666556b4-jcqxw\",\"10.244.0.3\"],[\"backend-picks/cp-1\",\"1/351\"],[\"cidr/worker-2\",\"10.244.1.0/24\"],[\"cidr/worker-1\",\"10.244.2.0/24\"],[\"backend-picks/worker-2\",\"1/431\"],[\"backend-picks/worker-1\",\"1/412\"]]"
          }
        ]
      }
    ]
  }
