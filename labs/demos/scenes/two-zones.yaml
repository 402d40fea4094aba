figure:
  {
    "goal": "Find the zone that the cluster can’t lose",
    "draws": {"type":"zones","traffic":["api","app"]},
    "experiment": [
      {"uses":["zone-b"],"label":"Switch off zone-b"},
      {"uses":["zone-b"],"label":"Switch on zone-b"},
      {"uses":["zone-a"],"label":"Switch off zone-a"},
      {"uses":["zone-a"],"label":"Switch on zone-a"}
    ],
    "panels": [{"id":"two-zones","cluster":"stacked-2-zones"}],
    "controls": [{"id":"zone-a","label":"Power of zone-a","isSwitch":true},{"id":"zone-b","label":"Power of zone-b","isSwitch":true}],
    "isCyclic": false,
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
                  "atUs": 41220000,
                  "text": "**All 3 etcd members are up.** A quorum needs 2.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true,"zone":"zone-a"},
                    {"name":"cp-2","role":"control-plane","isOn":true,"zone":"zone-a"},
                    {"name":"cp-3","role":"control-plane","isOn":true,"zone":"zone-b"},
                    {"name":"worker-1","role":"worker","isOn":true,"zone":"zone-a"},
                    {"name":"worker-2","role":"worker","isOn":true,"zone":"zone-b"}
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
                  "verdicts": {"api":"works","app":"works"},
                  "pods": [
                    {"name":"shop","status":"Running","isReady":true,"isRunning":true,"restarts":0,"isNew":false,"node":"worker-1","ip":"10.244.4.3"},
                    {"name":"shop","status":"Running","isReady":true,"isRunning":true,"restarts":0,"isNew":false,"node":"worker-2","ip":"10.244.3.3"}
                  ],
                  "rules": ["10.244.4.3","10.244.3.3"],
                  "wantedPods": 2
                }
              ]
            }
          }
        ],
        "requests": [
          {"atMs":0,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":0,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0}
        ],
        "durationMs": 250,
        "loop": [
          {"atMs":750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.3"],"panel":0},
          {"atMs":1750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":1750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":2750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.3"],"panel":0},
          {"atMs":2750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":3750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":3750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.3"],"panel":0},
          {"atMs":4750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":4750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":5750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":5750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":6750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":6750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.3"],"panel":0},
          {"atMs":7750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":7750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":8750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":8750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":9750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":9750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.3"],"panel":0},
          {"atMs":10750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.3"],"panel":0},
          {"atMs":10750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [],
        "runs": [
          {
            "endUs": 53220000,
            "record": [
              {
                "atUs": 27020000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl delete -f web.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl delete -f web.yaml","code":0}]
              },
              {
                "atUs": 27120000,
                "input": {
                  "type": "write-file",
                  "machine": "workstation",
                  "path": "/root/shop.yaml",
                  "text": "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: shop\nspec:\n  replicas: 2\n  selector:\n    matchLabels:\n      app: shop\n  template:\n    metadata:\n      labels:\n        app: shop\n    spec:\n      containers:\n      - name: nginx\n        image: nginx\n"
                },
                "isAtPrompt": true
              },
              {
                "atUs": 27120000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl apply -f shop.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl apply -f shop.yaml","code":0}],
                "decisions": [["node/default/shop-679786b6f9-8nmh8","worker-2"],["node/default/shop-679786b6f9-4wdp6","worker-1"]]
              },
              {
                "atUs": 27170000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl create service nodeport shop --tcp=80 --node-port=30080\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl create service nodeport shop --tcp=80 --node-port=30080","code":0}]
              },
              {
                "atUs": 27220000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl rollout status deployment/shop\r"},
                "isAtPrompt": true,
                "decisions": [["ip/default/shop-679786b6f9-8nmh8","10.244.3.3"],["ip/default/shop-679786b6f9-4wdp6","10.244.4.3"]],
                "results": [{"machine":"workstation","line":"kubectl rollout status deployment/shop","code":0}]
              }
            ],
            "seed": "stacked-2-zones;revision=2;generation=9;decisions=[[\"etcd-leader\",\"cp-2\"],[\"lease/kube-controller-manager\",\"cp-2\"],[\"cidr/cp-1\",\"10.244.0.0/24\"],[\"cidr/cp-3\",\"10.244.1.0/24\"],[\"cidr/cp-2\",\"10.244.2.0/24\"],[\"cidr/worker-2\",\"10.244.3.0/24\"],[\"cidr/worker-1\",\"10.244.4.0/24\"],[\"lease/kube-scheduler\",\"cp-3\"],[\"node/kube-system/coredns-5f666556b4-llmqz\",\"worker-1\"],[\"node/kube-system/coredns-5f666556b4-9nnl2\",\"worker-2\"],[\"ip/kube-system/coredns-5f666556b4-llmqz\",\"10.244.4.2\"],[\"backend-picks/worker-1\",\"1/385\"],[\"backend-picks/cp-3\",\"1/364\"],[\"ip/kube-system/coredns-5f666556b4-9nnl2\",\"10.244.3.2\"],[\"backend-picks/cp-2\",\"1/315\"],[\"backend-picks/cp-1\",\"1/460\"],[\"backend-picks/worker-2\",\"1/412\"]]"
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
              "off": ["zone-b"],
              "panels": [
                {
                  "atUs": 53220000,
                  "text": "**Some requests may fail** during the failover. 2 of 3 etcd members are up, which is a quorum.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true,"zone":"zone-a"},
                    {"name":"cp-2","role":"control-plane","isOn":true,"zone":"zone-a"},
                    {"name":"cp-3","role":"control-plane","isOn":false,"zone":"zone-b"},
                    {"name":"worker-1","role":"worker","isOn":true,"zone":"zone-a"},
                    {"name":"worker-2","role":"worker","isOn":false,"zone":"zone-b"}
                  ],
                  "components": [
                    {"host":"lb","name":"haproxy","status":"running"},
                    {"host":"cp-1","name":"kube-apiserver","status":"running"},
                    {"host":"cp-1","name":"etcd","status":"running"},
                    {"host":"cp-2","name":"kube-apiserver","status":"running"},
                    {"host":"cp-2","name":"etcd","status":"running"},
                    {"host":"cp-3","name":"kube-apiserver","status":"off"},
                    {"host":"cp-3","name":"etcd","status":"off"}
                  ],
                  "etcd": {"members":3,"available":2,"needed":2,"hasQuorum":true},
                  "backends": [
                    {"host":"cp-1","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-2","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-3","isUp":true,"checks":0,"fall":3,"rise":2}
                  ],
                  "verdicts": {"api":"unsettled","app":"unsettled"},
                  "pods": [
                    {"name":"shop","status":"Running","isReady":true,"isRunning":true,"restarts":0,"isNew":false,"node":"worker-1","ip":"10.244.4.3"},
                    {"name":"shop","status":"Running","isReady":true,"isRunning":false,"restarts":0,"isNew":false,"node":"worker-2","ip":"10.244.3.3"}
                  ],
                  "rules": ["10.244.4.3","10.244.3.3"],
                  "wantedPods": 2
                }
              ]
            }
          },
          {"atMs":750,"patch":{"panels":{"0":{"atUs":55470000,"backends":{"2":{"checks":1}}}}}},
          {"atMs":2083,"patch":{"panels":{"0":{"atUs":59470000,"backends":{"2":{"checks":2}}}}}},
          {
            "atMs": 4567,
            "patch": {
              "text": "**The API works.** Requests to a lost pod fail until the control plane notices its node.",
              "speed": 10,
              "panels": {
                "0": {
                  "atUs": 63470000,
                  "text": "**The API works.** Requests to a lost pod fail until the control plane notices its node.",
                  "backends": {"2":{"isUp":false,"checks":0}},
                  "verdicts": {"api":"works"}
                }
              }
            }
          },
          {
            "atMs": 9942,
            "patch": {
              "text": "**The API works.** 2 of 3 etcd members are up, which is a quorum. It can’t lose another.",
              "speed": 1,
              "panels": {
                "0": {
                  "atUs": 101970000,
                  "text": "**The API works.** 2 of 3 etcd members are up, which is a quorum. It can’t lose another.",
                  "verdicts": {"app":"works"},
                  "pods": {"1":{"isReady":false,"evictionUs":401926432}},
                  "rules": ["10.244.4.3"]
                }
              }
            }
          }
        ],
        "requests": [
          {"atMs":0,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":0,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":333,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":333,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.3"],"error":"timed out","panel":0},
          {"atMs":667,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":1000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.3"],"error":"timed out","panel":0},
          {"atMs":1667,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.3"],"error":"timed out","panel":0},
          {"atMs":2000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":2333,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":2333,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":2667,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":2667,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":3000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":3333,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":3333,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":4942,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":5242,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.3"],"error":"timed out","panel":0},
          {"atMs":5442,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":5542,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":6042,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":6342,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":6342,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.3"],"error":"timed out","panel":0},
          {"atMs":6642,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":7042,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.3"],"error":"timed out","panel":0},
          {"atMs":7142,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":7342,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":7642,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":8042,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.3"],"error":"timed out","panel":0},
          {"atMs":8242,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":8342,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0}
        ],
        "durationMs": 10192,
        "loop": [
          {"atMs":0,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":0,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":1000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":1000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":2000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":2000,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":3000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":3000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":4000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":4000,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":5000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":5000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":6000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":6000,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":7000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":7000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":8000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":8000,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":9000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":9000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":10000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":10000,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [{"id":"zone-b","atUs":53220000}],
        "runs": [
          {
            "endUs": 113970000,
            "record": [
              {
                "atUs": 27020000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl delete -f web.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl delete -f web.yaml","code":0}]
              },
              {
                "atUs": 27120000,
                "input": {
                  "type": "write-file",
                  "machine": "workstation",
                  "path": "/root/shop.yaml",
                  "text": "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: shop\nspec:\n  replicas: 2\n  selector:\n    matchLabels:\n      app: shop\n  template:\n    metadata:\n      labels:\n        app: shop\n    spec:\n      containers:\n      - name: nginx\n        image: nginx\n"
                },
                "isAtPrompt": true
              },
              {
                "atUs": 27120000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl apply -f shop.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl apply -f shop.yaml","code":0}],
                "decisions": [["node/default/shop-679786b6f9-8nmh8","worker-2"],["node/default/shop-679786b6f9-4wdp6","worker-1"]]
              },
              {
                "atUs": 27170000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl create service nodeport shop --tcp=80 --node-port=30080\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl create service nodeport shop --tcp=80 --node-port=30080","code":0}]
              },
              {
                "atUs": 27220000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl rollout status deployment/shop\r"},
                "isAtPrompt": true,
                "decisions": [["ip/default/shop-679786b6f9-8nmh8","10.244.3.3"],["ip/default/shop-679786b6f9-4wdp6","10.244.4.3"]],
                "results": [{"machine":"workstation","line":"kubectl rollout status deployment/shop","code":0}]
              },
              {"atUs":53220000,"input":{"type":"fault","fault":{"kind":"zone-off","zone":"zone-b"}},"isAtPrompt":true,"decisions":[["lease/kube-scheduler#1","cp-1"]]}
            ],
            "seed": "stacked-2-zones;revision=2;generation=9;decisions=[[\"etcd-leader\",\"cp-2\"],[\"lease/kube-controller-manager\",\"cp-2\"],[\"cidr/cp-1\",\"10.244.0.0/24\"],[\"cidr/cp-3\",\"10.244.1.0/24\"],[\"cidr/cp-2\",\"10.244.2.0/24\"],[\"cidr/worker-2\",\"10.244.3.0/24\"],[\"cidr/worker-1\",\"10.244.4.0/24\"],[\"lease/kube-scheduler\",\"cp-3\"],[\"node/kube-system/coredns-5f666556b4-llmqz\",\"worker-1\"],[\"node/kube-system/coredns-5f666556b4-9nnl2\",\"worker-2\"],[\"ip/kube-system/coredns-5f666556b4-llmqz\",\"10.244.4.2\"],[\"backend-picks/worker-1\",\"1/385\"],[\"backend-picks/cp-3\",\"1/364\"],[\"ip/kube-system/coredns-5f666556b4-9nnl2\",\"10.244.3.2\"],[\"backend-picks/cp-2\",\"1/315\"],[\"backend-picks/cp-1\",\"1/460\"],[\"backend-picks/worker-2\",\"1/412\"]]"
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
                  "atUs": 113970000,
                  "text": "**The control plane is recovering** by itself.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true,"zone":"zone-a"},
                    {"name":"cp-2","role":"control-plane","isOn":true,"zone":"zone-a"},
                    {"name":"cp-3","role":"control-plane","isOn":true,"zone":"zone-b"},
                    {"name":"worker-1","role":"worker","isOn":true,"zone":"zone-a"},
                    {"name":"worker-2","role":"worker","isOn":true,"zone":"zone-b"}
                  ],
                  "components": [
                    {"host":"lb","name":"haproxy","status":"running"},
                    {"host":"cp-1","name":"kube-apiserver","status":"running"},
                    {"host":"cp-1","name":"etcd","status":"running"},
                    {"host":"cp-2","name":"kube-apiserver","status":"running"},
                    {"host":"cp-2","name":"etcd","status":"running"},
                    {"host":"cp-3","name":"kube-apiserver","status":"stopped"},
                    {"host":"cp-3","name":"etcd","status":"stopped"}
                  ],
                  "etcd": {"members":3,"available":2,"needed":2,"hasQuorum":true},
                  "backends": [
                    {"host":"cp-1","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-2","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-3","isUp":false,"checks":0,"fall":3,"rise":2}
                  ],
                  "verdicts": {"api":"works","app":"works"},
                  "pods": [
                    {"name":"shop","status":"Running","isReady":true,"isRunning":true,"restarts":0,"isNew":false,"node":"worker-1","ip":"10.244.4.3"},
                    {"name":"shop","status":"Running","isReady":false,"isRunning":false,"restarts":0,"isNew":false,"node":"worker-2","ip":"10.244.3.3","evictionUs":401926432}
                  ],
                  "rules": ["10.244.4.3"],
                  "wantedPods": 2
                }
              ]
            }
          },
          {"atMs":63,"patch":{"panels":{"0":{"atUs":114220000,"components":{"5":{"status":"starting"},"6":{"status":"starting"}}}}}},
          {"atMs":188,"patch":{"panels":{"0":{"atUs":114720000,"pods":{"1":{"status":"Unknown"}}}}}},
          {"atMs":313,"patch":{"panels":{"0":{"atUs":115220000,"components":{"6":{"status":"running"}},"etcd":{"available":3}}}}},
          {
            "atMs": 438,
            "patch": {
              "panels": {"0":{"atUs":115720000,"pods":{"1":{"status":"Running","isReady":true,"isRunning":true,"restarts":1,"ip":"10.244.3.4"}},"rules":["10.244.4.3","10.244.3.4"]}}
            }
          },
          {"atMs":500,"patch":{"panels":{"0":{"atUs":115970000,"components":{"5":{"status":"running","problem":"not ready"}}}}}},
          {"atMs":750,"patch":{"panels":{"0":{"atUs":116970000,"pods":{"1":{"evictionUs":null}}}}}},
          {"atMs":813,"patch":{"panels":{"0":{"atUs":117220000,"components":{"5":{"problem":null}}}}}},
          {"atMs":1125,"patch":{"panels":{"0":{"atUs":118470000,"backends":{"2":{"checks":1}}}}}},
          {
            "atMs": 1625,
            "patch": {
              "text": "**All 3 etcd members are up.** A quorum needs 2.",
              "speed": 1,
              "panels": {"0":{"atUs":120470000,"text":"**All 3 etcd members are up.** A quorum needs 2.","backends":{"2":{"isUp":true,"checks":0}}}}
            }
          }
        ],
        "requests": [
          {"atMs":63,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":63,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":563,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":563,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":813,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":1063,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":1563,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":1563,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0}
        ],
        "durationMs": 1875,
        "loop": [
          {"atMs":500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.4"],"panel":0},
          {"atMs":500,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":1500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.4"],"panel":0},
          {"atMs":1500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":2500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":2500,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":3500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":3500,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":4500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":4500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":5500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":5500,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":6500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.4"],"panel":0},
          {"atMs":6500,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":7500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.4"],"panel":0},
          {"atMs":7500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":8500,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":8500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.4"],"panel":0},
          {"atMs":9500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":9500,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":10500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.4"],"panel":0},
          {"atMs":10500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [{"id":"zone-b","atUs":53220000},{"id":"zone-b","atUs":113970000}],
        "runs": [
          {
            "endUs": 132470000,
            "record": [
              {
                "atUs": 27020000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl delete -f web.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl delete -f web.yaml","code":0}]
              },
              {
                "atUs": 27120000,
                "input": {
                  "type": "write-file",
                  "machine": "workstation",
                  "path": "/root/shop.yaml",
                  "text": "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: shop\nspec:\n  replicas: 2\n  selector:\n    matchLabels:\n      app: shop\n  template:\n    metadata:\n      labels:\n        app: shop\n    spec:\n      containers:\n      - name: nginx\n        image: nginx\n"
                },
                "isAtPrompt": true
              },
              {
                "atUs": 27120000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl apply -f shop.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl apply -f shop.yaml","code":0}],
                "decisions": [["node/default/shop-679786b6f9-8nmh8","worker-2"],["node/default/shop-679786b6f9-4wdp6","worker-1"]]
              },
              {
                "atUs": 27170000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl create service nodeport shop --tcp=80 --node-port=30080\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl create service nodeport shop --tcp=80 --node-port=30080","code":0}]
              },
              {
                "atUs": 27220000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl rollout status deployment/shop\r"},
                "isAtPrompt": true,
                "decisions": [["ip/default/shop-679786b6f9-8nmh8","10.244.3.3"],["ip/default/shop-679786b6f9-4wdp6","10.244.4.3"]],
                "results": [{"machine":"workstation","line":"kubectl rollout status deployment/shop","code":0}]
              },
              {"atUs":53220000,"input":{"type":"fault","fault":{"kind":"zone-off","zone":"zone-b"}},"isAtPrompt":true,"decisions":[["lease/kube-scheduler#1","cp-1"]]},
              {
                "atUs": 113970000,
                "input": {"type":"fault","fault":{"kind":"zone-on","zone":"zone-b"}},
                "isAtPrompt": true,
                "decisions": [
                  ["ip/default/shop-679786b6f9-8nmh8#1","10.244.3.4"],
                  ["ip/kube-system/coredns-5f666556b4-9nnl2#1","10.244.3.5"],
                  ["backend-picks/worker-2#1","2/369"],
                  ["backend-picks/cp-3#1","2/333"]
                ]
              }
            ],
            "seed": "stacked-2-zones;revision=2;generation=9;decisions=[[\"etcd-leader\",\"cp-2\"],[\"lease/kube-controller-manager\",\"cp-2\"],[\"cidr/cp-1\",\"10.244.0.0/24\"],[\"cidr/cp-3\",\"10.244.1.0/24\"],[\"cidr/cp-2\",\"10.244.2.0/24\"],[\"cidr/worker-2\",\"10.244.3.0/24\"],[\"cidr/worker-1\",\"10.244.4.0/24\"],[\"lease/kube-scheduler\",\"cp-3\"],[\"node/kube-system/coredns-5f666556b4-llmqz\",\"worker-1\"],[\"node/kube-system/coredns-5f666556b4-9nnl2\",\"worker-2\"],[\"ip/kube-system/coredns-5f666556b4-llmqz\",\"10.244.4.2\"],[\"backend-picks/worker-1\",\"1/385\"],[\"backend-picks/cp-3\",\"1/364\"],[\"ip/kube-system/coredns-5f666556b4-9nnl2\",\"10.244.3.2\"],[\"backend-picks/cp-2\",\"1/315\"],[\"backend-picks/cp-1\",\"1/460\"],[\"backend-picks/worker-2\",\"1/412\"]]"
          }
        ]
      },
      {
        "frames": [
          {
            "atMs": 0,
            "patch": {
              "text": "**The API is down**, so nothing stops traffic going to the lost pods. 1 of 3 etcd members is up, but a quorum needs 2.",
              "speed": 1,
              "isGoalMet": true,
              "off": ["zone-a"],
              "panels": [
                {
                  "atUs": 132470000,
                  "text": "**The API is down**, so nothing stops traffic going to the lost pods. 1 of 3 etcd members is up, but a quorum needs 2.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":false,"zone":"zone-a"},
                    {"name":"cp-2","role":"control-plane","isOn":false,"zone":"zone-a"},
                    {"name":"cp-3","role":"control-plane","isOn":true,"zone":"zone-b"},
                    {"name":"worker-1","role":"worker","isOn":false,"zone":"zone-a"},
                    {"name":"worker-2","role":"worker","isOn":true,"zone":"zone-b"}
                  ],
                  "components": [
                    {"host":"lb","name":"haproxy","status":"running"},
                    {"host":"cp-1","name":"kube-apiserver","status":"off"},
                    {"host":"cp-1","name":"etcd","status":"off"},
                    {"host":"cp-2","name":"kube-apiserver","status":"off"},
                    {"host":"cp-2","name":"etcd","status":"off"},
                    {"host":"cp-3","name":"kube-apiserver","status":"running"},
                    {"host":"cp-3","name":"etcd","status":"running"}
                  ],
                  "etcd": {"members":3,"available":1,"needed":2,"hasQuorum":false},
                  "backends": [
                    {"host":"cp-1","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-2","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-3","isUp":true,"checks":0,"fall":3,"rise":2}
                  ],
                  "verdicts": {"api":"fails","app":"unsettled"},
                  "pods": [
                    {"name":"shop","status":"Running","isReady":true,"isRunning":false,"restarts":0,"isNew":false,"node":"worker-1","ip":"10.244.4.3"},
                    {"name":"shop","status":"Running","isReady":true,"isRunning":true,"restarts":1,"isNew":false,"node":"worker-2","ip":"10.244.3.4"}
                  ],
                  "rules": ["10.244.4.3","10.244.3.4"],
                  "wantedPods": 2
                }
              ]
            }
          },
          {"atMs":1500,"patch":{"panels":{"0":{"atUs":133970000,"components":{"6":{"problem":"no leader"}}}}}},
          {"atMs":2500,"patch":{"panels":{"0":{"atUs":134970000,"backends":{"1":{"checks":1}}}}}},
          {"atMs":2750,"patch":{"panels":{"0":{"atUs":135220000,"components":{"5":{"problem":"not ready"}}}}}},
          {"atMs":3750,"patch":{"panels":{"0":{"atUs":136220000,"backends":{"0":{"checks":1}}}}}},
          {"atMs":4000,"patch":{"panels":{"0":{"atUs":136470000,"backends":{"2":{"checks":1}}}}}},
          {"atMs":6500,"patch":{"panels":{"0":{"atUs":138970000,"backends":{"1":{"checks":2}}}}}},
          {"atMs":7750,"patch":{"panels":{"0":{"atUs":140220000,"backends":{"0":{"checks":2}}}}}},
          {"atMs":8000,"patch":{"panels":{"0":{"atUs":140470000,"backends":{"2":{"checks":2}}}}}},
          {"atMs":10500,"patch":{"panels":{"0":{"atUs":142970000,"backends":{"1":{"isUp":false,"checks":0}}}}}},
          {"atMs":11750,"patch":{"panels":{"0":{"atUs":144220000,"backends":{"0":{"isUp":false,"checks":0}}}}}},
          {"atMs":12000,"patch":{"panels":{"0":{"atUs":144470000,"components":{"0":{"problem":"no backends"}},"backends":{"2":{"isUp":false,"checks":0}}}}}}
        ],
        "requests": [
          {"atMs":750,"kind":"app","hops":["users","worker-2/rules","pod/10.244.4.3"],"error":"timed out","panel":0},
          {"atMs":750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"error":"timed out","panel":0},
          {"atMs":1750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":1750,"kind":"app","hops":["users","worker-2/rules","pod/10.244.4.3"],"error":"timed out","panel":0},
          {"atMs":2750,"kind":"app","hops":["users","worker-2/rules","pod/10.244.3.4"],"panel":0},
          {"atMs":2750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":3750,"kind":"app","hops":["users","worker-2/rules","pod/10.244.3.4"],"panel":0},
          {"atMs":3750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"error":"timed out","panel":0},
          {"atMs":4750,"kind":"app","hops":["users","worker-2/rules","pod/10.244.3.4"],"panel":0},
          {"atMs":4750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":5750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":5750,"kind":"app","hops":["users","worker-2/rules","pod/10.244.4.3"],"error":"timed out","panel":0},
          {"atMs":6750,"kind":"app","hops":["users","worker-2/rules","pod/10.244.4.3"],"error":"timed out","panel":0},
          {"atMs":6750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"error":"timed out","panel":0},
          {"atMs":7750,"kind":"app","hops":["users","worker-2/rules","pod/10.244.3.4"],"panel":0},
          {"atMs":7750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":8750,"kind":"app","hops":["users","worker-2/rules","pod/10.244.3.4"],"panel":0},
          {"atMs":8750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":9750,"kind":"app","hops":["users","worker-2/rules","pod/10.244.4.3"],"error":"timed out","panel":0},
          {"atMs":9750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"error":"timed out","panel":0},
          {"atMs":10750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":10750,"kind":"app","hops":["users","worker-2/rules","pod/10.244.4.3"],"error":"timed out","panel":0},
          {"atMs":11750,"kind":"app","hops":["users","worker-2/rules","pod/10.244.4.3"],"error":"timed out","panel":0},
          {"atMs":11750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"error":"timed out","panel":0}
        ],
        "durationMs": 12250,
        "loop": [
          {"atMs":500,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":500,"kind":"app","hops":["users","worker-2/rules","pod/10.244.3.4"],"panel":0},
          {"atMs":1500,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":1500,"kind":"app","hops":["users","worker-2/rules","pod/10.244.4.3"],"error":"timed out","panel":0},
          {"atMs":2500,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":2500,"kind":"app","hops":["users","worker-2/rules","pod/10.244.3.4"],"panel":0},
          {"atMs":3500,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":3500,"kind":"app","hops":["users","worker-2/rules","pod/10.244.3.4"],"panel":0},
          {"atMs":4500,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":4500,"kind":"app","hops":["users","worker-2/rules","pod/10.244.4.3"],"error":"timed out","panel":0},
          {"atMs":5500,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":5500,"kind":"app","hops":["users","worker-2/rules","pod/10.244.3.4"],"panel":0},
          {"atMs":6500,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":6500,"kind":"app","hops":["users","worker-2/rules","pod/10.244.4.3"],"error":"timed out","panel":0},
          {"atMs":7500,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":7500,"kind":"app","hops":["users","worker-2/rules","pod/10.244.4.3"],"error":"timed out","panel":0},
          {"atMs":8500,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":8500,"kind":"app","hops":["users","worker-2/rules","pod/10.244.3.4"],"panel":0},
          {"atMs":9500,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":9500,"kind":"app","hops":["users","worker-2/rules","pod/10.244.3.4"],"panel":0},
          {"atMs":10500,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":10500,"kind":"app","hops":["users","worker-2/rules","pod/10.244.3.4"],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [{"id":"zone-b","atUs":53220000},{"id":"zone-b","atUs":113970000},{"id":"zone-a","atUs":132470000}],
        "runs": [
          {
            "endUs": 156470000,
            "record": [
              {
                "atUs": 27020000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl delete -f web.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl delete -f web.yaml","code":0}]
              },
              {
                "atUs": 27120000,
                "input": {
                  "type": "write-file",
                  "machine": "workstation",
                  "path": "/root/shop.yaml",
                  "text": "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: shop\nspec:\n  replicas: 2\n  selector:\n    matchLabels:\n      app: shop\n  template:\n    metadata:\n      labels:\n        app: shop\n    spec:\n      containers:\n      - name: nginx\n        image: nginx\n"
                },
                "isAtPrompt": true
              },
              {
                "atUs": 27120000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl apply -f shop.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl apply -f shop.yaml","code":0}],
                "decisions": [["node/default/shop-679786b6f9-8nmh8","worker-2"],["node/default/shop-679786b6f9-4wdp6","worker-1"]]
              },
              {
                "atUs": 27170000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl create service nodeport shop --tcp=80 --node-port=30080\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl create service nodeport shop --tcp=80 --node-port=30080","code":0}]
              },
              {
                "atUs": 27220000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl rollout status deployment/shop\r"},
                "isAtPrompt": true,
                "decisions": [["ip/default/shop-679786b6f9-8nmh8","10.244.3.3"],["ip/default/shop-679786b6f9-4wdp6","10.244.4.3"]],
                "results": [{"machine":"workstation","line":"kubectl rollout status deployment/shop","code":0}]
              },
              {"atUs":53220000,"input":{"type":"fault","fault":{"kind":"zone-off","zone":"zone-b"}},"isAtPrompt":true,"decisions":[["lease/kube-scheduler#1","cp-1"]]},
              {
                "atUs": 113970000,
                "input": {"type":"fault","fault":{"kind":"zone-on","zone":"zone-b"}},
                "isAtPrompt": true,
                "decisions": [
                  ["ip/default/shop-679786b6f9-8nmh8#1","10.244.3.4"],
                  ["ip/kube-system/coredns-5f666556b4-9nnl2#1","10.244.3.5"],
                  ["backend-picks/worker-2#1","2/369"],
                  ["backend-picks/cp-3#1","2/333"]
                ]
              },
              {"atUs":132470000,"input":{"type":"fault","fault":{"kind":"zone-off","zone":"zone-a"}},"isAtPrompt":true}
            ],
            "seed": "stacked-2-zones;revision=2;generation=9;decisions=[[\"etcd-leader\",\"cp-2\"],[\"lease/kube-controller-manager\",\"cp-2\"],[\"cidr/cp-1\",\"10.244.0.0/24\"],[\"cidr/cp-3\",\"10.244.1.0/24\"],[\"cidr/cp-2\",\"10.244.2.0/24\"],[\"cidr/worker-2\",\"10.244.3.0/24\"],[\"cidr/worker-1\",\"10.244.4.0/24\"],[\"lease/kube-scheduler\",\"cp-3\"],[\"node/kube-system/coredns-5f666556b4-llmqz\",\"worker-1\"],[\"node/kube-system/coredns-5f666556b4-9nnl2\",\"worker-2\"],[\"ip/kube-system/coredns-5f666556b4-llmqz\",\"10.244.4.2\"],[\"backend-picks/worker-1\",\"1/385\"],[\"backend-picks/cp-3\",\"1/364\"],[\"ip/kube-system/coredns-5f666556b4-9nnl2\",\"10.244.3.2\"],[\"backend-picks/cp-2\",\"1/315\"],[\"backend-picks/cp-1\",\"1/460\"],[\"backend-picks/worker-2\",\"1/412\"]]"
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
                  "atUs": 156470000,
                  "text": "**The control plane is recovering** by itself.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true,"zone":"zone-a"},
                    {"name":"cp-2","role":"control-plane","isOn":true,"zone":"zone-a"},
                    {"name":"cp-3","role":"control-plane","isOn":true,"zone":"zone-b"},
                    {"name":"worker-1","role":"worker","isOn":true,"zone":"zone-a"},
                    {"name":"worker-2","role":"worker","isOn":true,"zone":"zone-b"}
                  ],
                  "components": [
                    {"host":"lb","name":"haproxy","status":"running","problem":"no backends"},
                    {"host":"cp-1","name":"kube-apiserver","status":"stopped"},
                    {"host":"cp-1","name":"etcd","status":"stopped"},
                    {"host":"cp-2","name":"kube-apiserver","status":"stopped"},
                    {"host":"cp-2","name":"etcd","status":"stopped"},
                    {"host":"cp-3","name":"kube-apiserver","status":"running","problem":"not ready"},
                    {"host":"cp-3","name":"etcd","status":"running","problem":"no leader"}
                  ],
                  "etcd": {"members":3,"available":1,"needed":2,"hasQuorum":false},
                  "backends": [
                    {"host":"cp-1","isUp":false,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-2","isUp":false,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-3","isUp":false,"checks":0,"fall":3,"rise":2}
                  ],
                  "verdicts": {"api":"fails","app":"unsettled"},
                  "pods": [
                    {"name":"shop","status":"Running","isReady":true,"isRunning":false,"restarts":0,"isNew":false,"node":"worker-1","ip":"10.244.4.3"},
                    {"name":"shop","status":"Running","isReady":true,"isRunning":true,"restarts":1,"isNew":false,"node":"worker-2","ip":"10.244.3.4"}
                  ],
                  "rules": ["10.244.4.3","10.244.3.4"],
                  "wantedPods": 2
                }
              ]
            }
          },
          {
            "atMs": 63,
            "patch": {"panels":{"0":{"atUs":156720000,"components":{"1":{"status":"starting"},"2":{"status":"starting"},"3":{"status":"starting"},"4":{"status":"starting"}}}}}
          },
          {
            "atMs": 313,
            "patch": {
              "panels": {
                "0": {
                  "atUs": 157720000,
                  "components": {"2":{"status":"running"},"4":{"status":"running"},"5":{"problem":null},"6":{"problem":null}},
                  "etcd": {"available":3,"hasQuorum":true}
                }
              }
            }
          },
          {"atMs":500,"patch":{"panels":{"0":{"atUs":158470000,"components":{"1":{"status":"running","problem":"not ready"}},"backends":{"2":{"checks":1}}}}}},
          {"atMs":563,"patch":{"panels":{"0":{"atUs":158720000,"components":{"3":{"status":"running","problem":"not ready"}}}}}},
          {"atMs":813,"patch":{"panels":{"0":{"atUs":159720000,"components":{"1":{"problem":null}}}}}},
          {"atMs":875,"patch":{"panels":{"0":{"atUs":159970000,"components":{"3":{"problem":null}}}}}},
          {"atMs":938,"patch":{"panels":{"0":{"atUs":160220000,"backends":{"0":{"checks":1}}}}}},
          {
            "atMs": 2588,
            "patch": {"panels":{"0":{"atUs":160470000,"components":{"0":{"problem":null}},"backends":{"2":{"isUp":true,"checks":0}},"verdicts":{"api":"works"}}}}
          },
          {"atMs":2713,"patch":{"panels":{"0":{"atUs":160970000,"backends":{"1":{"checks":1}}}}}},
          {"atMs":3026,"patch":{"panels":{"0":{"atUs":162220000,"backends":{"0":{"isUp":true,"checks":0}}}}}},
          {
            "atMs": 3213,
            "patch": {
              "text": "**The API works.** Requests to a lost pod fail until it has started again.",
              "panels": {"0":{"atUs":162970000,"text":"**The API works.** Requests to a lost pod fail until it has started again.","backends":{"1":{"isUp":true,"checks":0}}}}
            }
          },
          {"atMs":4713,"patch":{"panels":{"0":{"atUs":168970000,"pods":{"0":{"status":"Unknown","isReady":false}}}}}},
          {
            "atMs": 6963,
            "patch": {
              "text": "**All 3 etcd members are up.** A quorum needs 2.",
              "speed": 1,
              "panels": {"0":{"atUs":177970000,"text":"**All 3 etcd members are up.** A quorum needs 2.","verdicts":{"app":"works"},"rules":["10.244.3.4"]}}
            }
          }
        ],
        "requests": [
          {"atMs":188,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":188,"kind":"app","hops":["users","worker-2/rules","pod/10.244.3.4"],"panel":0},
          {"atMs":438,"kind":"app","hops":["users","worker-2/rules","pod/10.244.4.3"],"error":"timed out","panel":0},
          {"atMs":688,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":2776,"kind":"app","hops":["users","worker-2/rules","pod/10.244.3.4"],"panel":0},
          {"atMs":2776,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":3276,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":3276,"kind":"app","hops":["users","worker-2/rules","pod/10.244.4.3"],"error":"timed out","panel":0},
          {"atMs":3526,"kind":"app","hops":["users","worker-2/rules","pod/10.244.3.4"],"panel":0},
          {"atMs":3526,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":3776,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":4026,"kind":"app","hops":["users","worker-2/rules","pod/10.244.4.3"],"error":"timed out","panel":0},
          {"atMs":4526,"kind":"app","hops":["users","worker-2/rules","pod/10.244.4.3"],"error":"timed out","panel":0},
          {"atMs":4776,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":5026,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":5026,"kind":"app","hops":["users","worker-2/rules","pod/10.244.4.3"],"error":"timed out","panel":0},
          {"atMs":5276,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":5526,"kind":"app","hops":["users","worker-2/rules","pod/10.244.3.4"],"panel":0},
          {"atMs":6026,"kind":"app","hops":["users","worker-2/rules","pod/10.244.3.4"],"panel":0},
          {"atMs":6276,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":6526,"kind":"app","hops":["users","worker-2/rules","pod/10.244.3.4"],"panel":0},
          {"atMs":6526,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":6776,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0}
        ],
        "durationMs": 7213,
        "loop": [
          {"atMs":0,"kind":"app","hops":["users","worker-2/rules","pod/10.244.3.4"],"panel":0},
          {"atMs":0,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":1000,"kind":"app","hops":["users","worker-2/rules","pod/10.244.3.4"],"panel":0},
          {"atMs":1000,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":2000,"kind":"app","hops":["users","worker-2/rules","pod/10.244.3.4"],"panel":0},
          {"atMs":2000,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":3000,"kind":"app","hops":["users","worker-2/rules","pod/10.244.3.4"],"panel":0},
          {"atMs":3000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":4000,"kind":"app","hops":["users","worker-2/rules","pod/10.244.3.4"],"panel":0},
          {"atMs":4000,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":5000,"kind":"app","hops":["users","worker-2/rules","pod/10.244.3.4"],"panel":0},
          {"atMs":5000,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":6000,"kind":"app","hops":["users","worker-2/rules","pod/10.244.3.4"],"panel":0},
          {"atMs":6000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":7000,"kind":"app","hops":["users","worker-2/rules","pod/10.244.3.4"],"panel":0},
          {"atMs":7000,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":8000,"kind":"app","hops":["users","worker-2/rules","pod/10.244.3.4"],"panel":0},
          {"atMs":8000,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":9000,"kind":"app","hops":["users","worker-2/rules","pod/10.244.3.4"],"panel":0},
          {"atMs":9000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":10000,"kind":"app","hops":["users","worker-2/rules","pod/10.244.3.4"],"panel":0},
          {"atMs":10000,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [{"id":"zone-b","atUs":53220000},{"id":"zone-b","atUs":113970000},{"id":"zone-a","atUs":132470000},{"id":"zone-a","atUs":156470000}],
        "runs": [
          {
            "endUs": 189970000,
            "record": [
              {
                "atUs": 27020000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl delete -f web.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl delete -f web.yaml","code":0}]
              },
              {
                "atUs": 27120000,
                "input": {
                  "type": "write-file",
                  "machine": "workstation",
                  "path": "/root/shop.yaml",
                  "text": "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: shop\nspec:\n  replicas: 2\n  selector:\n    matchLabels:\n      app: shop\n  template:\n    metadata:\n      labels:\n        app: shop\n    spec:\n      containers:\n      - name: nginx\n        image: nginx\n"
                },
                "isAtPrompt": true
              },
              {
                "atUs": 27120000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl apply -f shop.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl apply -f shop.yaml","code":0}],
                "decisions": [["node/default/shop-679786b6f9-8nmh8","worker-2"],["node/default/shop-679786b6f9-4wdp6","worker-1"]]
              },
              {
                "atUs": 27170000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl create service nodeport shop --tcp=80 --node-port=30080\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl create service nodeport shop --tcp=80 --node-port=30080","code":0}]
              },
              {
                "atUs": 27220000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl rollout status deployment/shop\r"},
                "isAtPrompt": true,
                "decisions": [["ip/default/shop-679786b6f9-8nmh8","10.244.3.3"],["ip/default/shop-679786b6f9-4wdp6","10.244.4.3"]],
                "results": [{"machine":"workstation","line":"kubectl rollout status deployment/shop","code":0}]
              },
              {"atUs":53220000,"input":{"type":"fault","fault":{"kind":"zone-off","zone":"zone-b"}},"isAtPrompt":true,"decisions":[["lease/kube-scheduler#1","cp-1"]]},
              {
                "atUs": 113970000,
                "input": {"type":"fault","fault":{"kind":"zone-on","zone":"zone-b"}},
                "isAtPrompt": true,
                "decisions": [
                  ["ip/default/shop-679786b6f9-8nmh8#1","10.244.3.4"],
                  ["ip/kube-system/coredns-5f666556b4-9nnl2#1","10.244.3.5"],
                  ["backend-picks/worker-2#1","2/369"],
                  ["backend-picks/cp-3#1","2/333"]
                ]
              },
              {"atUs":132470000,"input":{"type":"fault","fault":{"kind":"zone-off","zone":"zone-a"}},"isAtPrompt":true},
              {
                "atUs": 156470000,
                "input": {"type":"fault","fault":{"kind":"zone-on","zone":"zone-a"}},
                "isAtPrompt": true,
                "decisions": [
                  ["etcd-leader#1","cp-3"],
                  ["lease/kube-scheduler#2","cp-3"],
                  ["lease/kube-controller-manager#1","cp-3"],
                  ["backend-picks/cp-2#1","2/345"],
                  ["backend-picks/cp-1#1","2/424"]
                ]
              }
            ],
            "seed": "stacked-2-zones;revision=2;generation=9;decisions=[[\"etcd-leader\",\"cp-2\"],[\"lease/kube-controller-manager\",\"cp-2\"],[\"cidr/cp-1\",\"10.244.0.0/24\"],[\"cidr/cp-3\",\"10.244.1.0/24\"],[\"cidr/cp-2\",\"10.244.2.0/24\"],[\"cidr/worker-2\",\"10.244.3.0/24\"],[\"cidr/worker-1\",\"10.244.4.0/24\"],[\"lease/kube-scheduler\",\"cp-3\"],[\"node/kube-system/coredns-5f666556b4-llmqz\",\"worker-1\"],[\"node/kube-system/coredns-5f666556b4-9nnl2\",\"worker-2\"],[\"ip/kube-system/coredns-5f666556b4-llmqz\",\"10.244.4.2\"],[\"backend-picks/worker-1\",\"1/385\"],[\"backend-picks/cp-3\",\"1/364\"],[\"ip/kube-system/coredns-5f666556b4-9nnl2\",\"10.244.3.2\"],[\"backend-picks/cp-2\",\"1/315\"],[\"backend-picks/cp-1\",\"1/460\"],[\"backend-picks/worker-2\",\"1/412\"]]"
          }
        ]
      }
    ]
  }
