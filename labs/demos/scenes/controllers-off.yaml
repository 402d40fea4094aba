figure:
  {
    "goal": "Stop the controller manager, then delete a pod",
    "draws": {
      "type": "nodes",
      "components": ["kubelet","kube-apiserver","etcd","kube-scheduler","kube-controller-manager"],
      "traffic": ["pods","app"],
      "note": "replicas",
      "podPlaces": 2
    },
    "experiment": [
      {"uses":["controllers"],"label":"Stop the controller manager"},
      {"uses":["delete"],"label":"Delete a pod"},
      {"uses":["controllers"],"label":"Start the controller manager"}
    ],
    "panels": [{"id":"controllers-off","cluster":"stacked-1-2"}],
    "controls": [{"id":"controllers","label":"Controller manager","isSwitch":true},{"id":"delete","label":"Delete a pod","isSwitch":false}],
    "isCyclic": false,
    "clips": [
      {
        "frames": [
          {
            "atMs": 0,
            "patch": {
              "text": "**The Deployment wants 2 pods, and has 2.**",
              "speed": 1,
              "isGoalMet": false,
              "off": [],
              "panels": [
                {
                  "atUs": 40630000,
                  "text": "**The Deployment wants 2 pods, and has 2.**",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":true}
                  ],
                  "components": [
                    {"host":"cp-1","name":"kube-apiserver","status":"running"},
                    {"host":"cp-1","name":"etcd","status":"running"},
                    {"host":"cp-1","name":"kube-controller-manager","status":"running","role":"leader"},
                    {"host":"cp-1","name":"kube-scheduler","status":"running","role":"leader"},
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
              "text": "**The shop keeps serving.** Running pods don’t need the controller manager.",
              "speed": 1,
              "isGoalMet": false,
              "off": ["controllers"],
              "panels": [
                {
                  "atUs": 52630000,
                  "text": "**The shop keeps serving.** Running pods don’t need the controller manager.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":true}
                  ],
                  "components": [
                    {"host":"cp-1","name":"kube-apiserver","status":"running"},
                    {"host":"cp-1","name":"etcd","status":"running"},
                    {"host":"cp-1","name":"kube-controller-manager","status":"stopped"},
                    {"host":"cp-1","name":"kube-scheduler","status":"running","role":"leader"},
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
          {"atMs":750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":1750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":2750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":3750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":4750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":5750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":6750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":7750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":8750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":9750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":10750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [{"id":"controllers","atUs":52630000}],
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
              {"atUs":52630000,"input":{"type":"fault","fault":{"kind":"stop","machine":"cp-1","unit":"kube-controller-manager"}},"isAtPrompt":true}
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
              "text": "**The shop keeps serving.** Running pods don’t need the controller manager.",
              "speed": 1,
              "isGoalMet": false,
              "off": ["controllers"],
              "panels": [
                {
                  "atUs": 64631825,
                  "text": "**The shop keeps serving.** Running pods don’t need the controller manager.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":true}
                  ],
                  "components": [
                    {"host":"cp-1","name":"kube-apiserver","status":"running"},
                    {"host":"cp-1","name":"etcd","status":"running"},
                    {"host":"cp-1","name":"kube-controller-manager","status":"stopped"},
                    {"host":"cp-1","name":"kube-scheduler","status":"running","role":"leader"},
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
                  "wantedPods": 2,
                  "deed": "deleted a pod"
                }
              ]
            }
          },
          {
            "atMs": 1300,
            "patch": {
              "text": "**Nothing replaces the pod**, or stops traffic going to it. The Deployment wants 2 and has 1, but no controller is running to notice.",
              "isGoalMet": true,
              "off": ["controllers","delete"],
              "panels": {
                "0": {
                  "atUs": 64680000,
                  "text": "**Nothing replaces the pod**, or stops traffic going to it. The Deployment wants 2 and has 1, but no controller is running to notice.",
                  "verdicts": {"app":"unsettled"},
                  "pods": {"0":{"status":"Terminating","isReady":false,"isRunning":false}}
                }
              }
            }
          },
          {
            "atMs": 1550,
            "patch": {
              "off": ["controllers"],
              "panels": {
                "0": {
                  "atUs": 64930000,
                  "pods": {
                    "0": {"status":"Running","isReady":true,"isRunning":true,"node":"worker-2","ip":"10.244.1.2"},
                    "1": {"status":"Deleted","isReady":false,"isRunning":false,"node":"worker-1","ip":"10.244.2.2"}
                  }
                }
              }
            }
          }
        ],
        "requests": [{"atMs":0,"kind":"pods","hops":["you","lb/haproxy","cp-1/kube-apiserver"],"panel":0}],
        "durationMs": 1800,
        "loop": [
          {"atMs":450,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":1450,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"error":"timed out","panel":0},
          {"atMs":2450,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"error":"timed out","panel":0},
          {"atMs":3450,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":4450,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"error":"timed out","panel":0},
          {"atMs":5450,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"error":"timed out","panel":0},
          {"atMs":6450,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":7450,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"error":"timed out","panel":0},
          {"atMs":8450,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"error":"timed out","panel":0},
          {"atMs":9450,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":10450,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"error":"timed out","panel":0}
        ],
        "loopMs": 11000,
        "uses": [{"id":"controllers","atUs":52630000},{"id":"delete","atUs":64630000}],
        "runs": [
          {
            "endUs": 76930000,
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
              {"atUs":52630000,"input":{"type":"fault","fault":{"kind":"stop","machine":"cp-1","unit":"kube-controller-manager"}},"isAtPrompt":true},
              {
                "atUs": 64630000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl delete pod shop-679786b6f9-gvqrl --wait=false\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl delete pod shop-679786b6f9-gvqrl --wait=false","code":0}]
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
              "text": "**The controller manager is starting.**",
              "speed": 8,
              "isGoalMet": false,
              "off": [],
              "panels": [
                {
                  "atUs": 76930000,
                  "text": "**The controller manager is starting.**",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":true}
                  ],
                  "components": [
                    {"host":"cp-1","name":"kube-apiserver","status":"running"},
                    {"host":"cp-1","name":"etcd","status":"running"},
                    {"host":"cp-1","name":"kube-controller-manager","status":"starting"},
                    {"host":"cp-1","name":"kube-scheduler","status":"running","role":"leader"},
                    {"host":"cp-1","name":"kubelet","status":"running"},
                    {"host":"worker-1","name":"kubelet","status":"running"},
                    {"host":"worker-2","name":"kubelet","status":"running"}
                  ],
                  "etcd": {"members":1,"available":1,"needed":1,"hasQuorum":true},
                  "backends": [],
                  "verdicts": {"app":"unsettled"},
                  "pods": [
                    {"name":"shop","status":"Running","isReady":true,"isRunning":true,"restarts":0,"isNew":false,"node":"worker-2","ip":"10.244.1.2"},
                    {"name":"shop","status":"Deleted","isReady":false,"isRunning":false,"isNew":false,"restarts":0,"ip":"10.244.2.2","node":"worker-1"}
                  ],
                  "rules": ["10.244.2.2","10.244.1.2"],
                  "wantedPods": 2,
                  "deed": "deleted a pod"
                }
              ]
            }
          },
          {"atMs":125,"patch":{"panels":{"0":{"atUs":77930000,"components":{"2":{"status":"running","role":"standby","leaseExpiryUs":92887809}}}}}},
          {
            "atMs": 2250,
            "patch": {
              "text": "**A controller counts too few pods**, and creates what’s missing.",
              "speed": 1,
              "panels": {"0":{"atUs":94692073,"components":{"2":{"role":"leader","leaseExpiryUs":null}}}}
            }
          },
          {
            "atMs": 3550,
            "patch": {"off":["delete"],"panels":{"0":{"atUs":94697152,"pods":{"1":{"status":"Pending","isNew":true,"ip":null,"node":null}},"rules":["10.244.1.2"]}}}
          },
          {"atMs":4850,"patch":{"panels":{"0":{"atUs":94700422,"pods":{"1":{"node":"worker-1"}}}}}},
          {
            "atMs": 6150,
            "patch": {
              "panels": {
                "0": {
                  "atUs": 94930000,
                  "text": "**A controller counts too few pods**, and creates what’s missing.",
                  "verdicts": {"app":"works"},
                  "pods": {"1":{"status":"ContainerCreating"}}
                }
              }
            }
          },
          {
            "atMs": 6900,
            "patch": {
              "text": "**The Deployment has 2 pods again.** A replacement is a new pod, with a new IP address.",
              "off": [],
              "panels": {
                "0": {
                  "atUs": 95680000,
                  "text": "**The Deployment has 2 pods again.** A replacement is a new pod, with a new IP address.",
                  "pods": {"1":{"status":"Running","isReady":true,"isRunning":true,"ip":"10.244.2.3"}},
                  "rules": ["10.244.1.2","10.244.2.3"]
                }
              }
            }
          }
        ],
        "requests": [
          {"atMs":88,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":213,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"error":"timed out","panel":0},
          {"atMs":838,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":1588,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"error":"timed out","panel":0},
          {"atMs":1713,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":2250,"kind":"pods","hops":["cp-1/kube-controller-manager","cp-1/kube-apiserver"],"panel":0},
          {"atMs":3550,"kind":"pods","hops":["cp-1/kube-scheduler","cp-1/kube-apiserver"],"panel":0},
          {"atMs":4850,"kind":"pods","hops":["cp-1/kube-apiserver","lb/haproxy","worker-1/kubelet"],"panel":0},
          {"atMs":6850,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0}
        ],
        "durationMs": 7150,
        "loop": [
          {"atMs":700,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.3"],"panel":0},
          {"atMs":1700,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.3"],"panel":0},
          {"atMs":2700,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":3700,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":4700,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":5700,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":6700,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.3"],"panel":0},
          {"atMs":7700,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":8700,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":9700,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":10700,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.3"],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [{"id":"controllers","atUs":52630000},{"id":"delete","atUs":64630000},{"id":"controllers","atUs":76930000}],
        "runs": [
          {
            "endUs": 107680000,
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
              {"atUs":52630000,"input":{"type":"fault","fault":{"kind":"stop","machine":"cp-1","unit":"kube-controller-manager"}},"isAtPrompt":true},
              {
                "atUs": 64630000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl delete pod shop-679786b6f9-gvqrl --wait=false\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl delete pod shop-679786b6f9-gvqrl --wait=false","code":0}]
              },
              {
                "atUs": 76930000,
                "input": {"type":"fault","fault":{"kind":"start","machine":"cp-1","unit":"kube-controller-manager"}},
                "isAtPrompt": true,
                "decisions": [["lease/kube-controller-manager#1","cp-1"],["node/default/shop-679786b6f9-xhtp2","worker-1"],["ip/default/shop-679786b6f9-xhtp2","10.244.2.3"]]
              }
            ],
            "seed": "stacked-1-2;revision=2;generation=9;decisions=[[\"etcd-leader\",\"cp-1\"],[\"lease/kube-scheduler\",\"cp-1\"],[\"lease/kube-controller-manager\",\"cp-1\"],[\"cidr/cp-1\",\"10.244.0.0/24\"],[\"node/kube-system/coredns-5f666556b4-jcqxw\",\"cp-1\"],[\"node/kube-system/coredns-5f666556b4-bxnx7\",\"cp-1\"],[\"ip/kube-system/coredns-5f666556b4-bxnx7\",\"10.244.0.2\"],[\"ip/kube-system/coredns-5f666556b4-jcqxw\",\"10.244.0.3\"],[\"backend-picks/cp-1\",\"1/351\"],[\"cidr/worker-2\",\"10.244.1.0/24\"],[\"cidr/worker-1\",\"10.244.2.0/24\"],[\"backend-picks/worker-2\",\"1/431\"],[\"backend-picks/worker-1\",\"1/412\"]]"
          }
        ]
      }
    ]
  }
