figure:
  {
    "goal": "Switch off either zone",
    "draws": {"type":"zones","traffic":["api","app"]},
    "experiment": [{"uses":["zone-b"],"label":"Switch off zone-b"},{"uses":["zone-b"],"label":"Switch on zone-b"}],
    "panels": [{"id":"two-even-zones","cluster":"stacked-4-2-2-zones"}],
    "controls": [{"id":"zone-a","label":"Power of zone-a","isSwitch":true},{"id":"zone-b","label":"Power of zone-b","isSwitch":true}],
    "isCyclic": false,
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
                  "atUs": 44310000,
                  "text": "**All 4 etcd members are up.** A quorum needs 3.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true,"zone":"zone-a"},
                    {"name":"cp-2","role":"control-plane","isOn":true,"zone":"zone-a"},
                    {"name":"cp-3","role":"control-plane","isOn":true,"zone":"zone-b"},
                    {"name":"cp-4","role":"control-plane","isOn":true,"zone":"zone-b"},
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
                  "verdicts": {"api":"works","app":"works"},
                  "pods": [
                    {"name":"shop","status":"Running","isReady":true,"isRunning":true,"restarts":0,"isNew":false,"node":"worker-1","ip":"10.244.4.2"},
                    {"name":"shop","status":"Running","isReady":true,"isRunning":true,"restarts":0,"isNew":false,"node":"worker-2","ip":"10.244.5.2"}
                  ],
                  "rules": ["10.244.4.2","10.244.5.2"],
                  "wantedPods": 2
                }
              ]
            }
          }
        ],
        "requests": [
          {"atMs":0,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.2"],"panel":0},
          {"atMs":0,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0}
        ],
        "durationMs": 250,
        "loop": [
          {"atMs":750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.2"],"panel":0},
          {"atMs":750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":1750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.5.2"],"panel":0},
          {"atMs":1750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":2750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.5.2"],"panel":0},
          {"atMs":2750,"kind":"api","hops":["you","lb/haproxy","cp-4/kube-apiserver","cp-4/etcd"],"panel":0},
          {"atMs":3750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.5.2"],"panel":0},
          {"atMs":3750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":4750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.2"],"panel":0},
          {"atMs":4750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":5750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.5.2"],"panel":0},
          {"atMs":5750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":6750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.5.2"],"panel":0},
          {"atMs":6750,"kind":"api","hops":["you","lb/haproxy","cp-4/kube-apiserver","cp-4/etcd"],"panel":0},
          {"atMs":7750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.5.2"],"panel":0},
          {"atMs":7750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":8750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.5.2"],"panel":0},
          {"atMs":8750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":9750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.2"],"panel":0},
          {"atMs":9750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":10750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.2"],"panel":0},
          {"atMs":10750,"kind":"api","hops":["you","lb/haproxy","cp-4/kube-apiserver","cp-4/etcd"],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [],
        "runs": [
          {
            "endUs": 56310000,
            "record": [
              {
                "atUs": 29960000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl delete -f web.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl delete -f web.yaml","code":0}]
              },
              {
                "atUs": 30060000,
                "input": {
                  "type": "write-file",
                  "machine": "workstation",
                  "path": "/root/shop.yaml",
                  "text": "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: shop\nspec:\n  replicas: 2\n  selector:\n    matchLabels:\n      app: shop\n  template:\n    metadata:\n      labels:\n        app: shop\n    spec:\n      containers:\n      - name: nginx\n        image: nginx\n"
                },
                "isAtPrompt": true
              },
              {
                "atUs": 30060000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl apply -f shop.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl apply -f shop.yaml","code":0}],
                "decisions": [["node/default/shop-679786b6f9-vrx85","worker-2"],["node/default/shop-679786b6f9-87ptm","worker-1"]]
              },
              {
                "atUs": 30110000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl create service nodeport shop --tcp=80 --node-port=30080\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl create service nodeport shop --tcp=80 --node-port=30080","code":0}]
              },
              {
                "atUs": 30160000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl rollout status deployment/shop\r"},
                "isAtPrompt": true,
                "decisions": [["ip/default/shop-679786b6f9-vrx85","10.244.5.2"],["ip/default/shop-679786b6f9-87ptm","10.244.4.2"]],
                "results": [{"machine":"workstation","line":"kubectl rollout status deployment/shop","code":0}]
              }
            ],
            "seed": "stacked-4-2-2-zones;revision=1;generation=9;decisions=[[\"etcd-leader\",\"cp-1\"],[\"lease/kube-controller-manager\",\"cp-3\"],[\"lease/kube-scheduler\",\"cp-3\"],[\"cidr/cp-3\",\"10.244.0.0/24\"],[\"cidr/cp-1\",\"10.244.1.0/24\"],[\"cidr/cp-4\",\"10.244.2.0/24\"],[\"cidr/cp-2\",\"10.244.3.0/24\"],[\"cidr/worker-1\",\"10.244.4.0/24\"],[\"cidr/worker-2\",\"10.244.5.0/24\"],[\"node/kube-system/coredns-5f666556b4-74kqt\",\"cp-2\"],[\"node/kube-system/coredns-5f666556b4-ln7t6\",\"cp-3\"],[\"ip/kube-system/coredns-5f666556b4-ln7t6\",\"10.244.0.2\"],[\"ip/kube-system/coredns-5f666556b4-74kqt\",\"10.244.3.2\"],[\"backend-picks/cp-1\",\"1/353\"],[\"backend-picks/cp-3\",\"1/325\"],[\"backend-picks/cp-2\",\"1/454\"],[\"backend-picks/cp-4\",\"1/368\"],[\"backend-picks/worker-2\",\"1/366\"],[\"backend-picks/worker-1\",\"1/401\"]]"
          }
        ]
      },
      {
        "frames": [
          {
            "atMs": 0,
            "patch": {
              "text": "**The API is down**, so nothing stops traffic going to the lost pods. 2 of 4 etcd members are up, but a quorum needs 3.",
              "speed": 1,
              "isGoalMet": true,
              "off": ["zone-b"],
              "panels": [
                {
                  "atUs": 56310000,
                  "text": "**The API is down**, so nothing stops traffic going to the lost pods. 2 of 4 etcd members are up, but a quorum needs 3.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true,"zone":"zone-a"},
                    {"name":"cp-2","role":"control-plane","isOn":true,"zone":"zone-a"},
                    {"name":"cp-3","role":"control-plane","isOn":false,"zone":"zone-b"},
                    {"name":"cp-4","role":"control-plane","isOn":false,"zone":"zone-b"},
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
                    {"host":"cp-3","name":"etcd","status":"off"},
                    {"host":"cp-4","name":"kube-apiserver","status":"off"},
                    {"host":"cp-4","name":"etcd","status":"off"}
                  ],
                  "etcd": {"members":4,"available":2,"needed":3,"hasQuorum":false},
                  "backends": [
                    {"host":"cp-1","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-2","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-3","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-4","isUp":true,"checks":0,"fall":3,"rise":2}
                  ],
                  "verdicts": {"api":"fails","app":"unsettled"},
                  "pods": [
                    {"name":"shop","status":"Running","isReady":true,"isRunning":true,"restarts":0,"isNew":false,"node":"worker-1","ip":"10.244.4.2"},
                    {"name":"shop","status":"Running","isReady":true,"isRunning":false,"restarts":0,"isNew":false,"node":"worker-2","ip":"10.244.5.2"}
                  ],
                  "rules": ["10.244.4.2","10.244.5.2"],
                  "wantedPods": 2
                }
              ]
            }
          },
          {"atMs":1750,"patch":{"panels":{"0":{"atUs":58060000,"components":{"2":{"problem":"no leader"}}}}}},
          {"atMs":2250,"patch":{"panels":{"0":{"atUs":58560000,"components":{"3":{"problem":"not ready"}}}}}},
          {"atMs":3000,"patch":{"panels":{"0":{"atUs":59310000,"components":{"1":{"problem":"not ready"}},"backends":{"2":{"checks":1}}}}}},
          {"atMs":3250,"patch":{"panels":{"0":{"atUs":59560000,"components":{"4":{"problem":"no leader"}}}}}},
          {"atMs":3500,"patch":{"panels":{"0":{"atUs":59810000,"backends":{"3":{"checks":1}}}}}},
          {"atMs":4250,"patch":{"panels":{"0":{"atUs":60560000,"backends":{"1":{"checks":1}}}}}},
          {"atMs":5750,"patch":{"panels":{"0":{"atUs":62060000,"backends":{"0":{"checks":1}}}}}},
          {"atMs":6250,"patch":{"panels":{"0":{"atUs":62560000,"backends":{"1":{"checks":2}}}}}},
          {"atMs":7000,"patch":{"panels":{"0":{"atUs":63310000,"backends":{"2":{"checks":2}}}}}},
          {"atMs":7500,"patch":{"panels":{"0":{"atUs":63810000,"backends":{"3":{"checks":2}}}}}},
          {"atMs":8250,"patch":{"panels":{"0":{"atUs":64560000,"backends":{"1":{"isUp":false,"checks":0}}}}}},
          {"atMs":9750,"patch":{"panels":{"0":{"atUs":66060000,"backends":{"0":{"checks":2}}}}}},
          {"atMs":11000,"patch":{"panels":{"0":{"atUs":67310000,"backends":{"2":{"isUp":false,"checks":0}}}}}},
          {"atMs":11500,"patch":{"panels":{"0":{"atUs":67810000,"backends":{"3":{"isUp":false,"checks":0}}}}}},
          {"atMs":13750,"patch":{"panels":{"0":{"atUs":70060000,"components":{"0":{"problem":"no backends"}},"backends":{"0":{"isUp":false,"checks":0}}}}}}
        ],
        "requests": [
          {"atMs":0,"kind":"app","hops":["users","worker-1/rules","pod/10.244.5.2"],"error":"timed out","panel":0},
          {"atMs":0,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"error":"timed out","panel":0},
          {"atMs":1000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.2"],"panel":0},
          {"atMs":1000,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":2000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.5.2"],"error":"timed out","panel":0},
          {"atMs":2000,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"error":"timed out","panel":0},
          {"atMs":3000,"kind":"api","hops":["you","lb/haproxy","cp-4/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":3000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.5.2"],"error":"timed out","panel":0},
          {"atMs":4000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.2"],"panel":0},
          {"atMs":4000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"error":"timed out","panel":0},
          {"atMs":5000,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":5000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.5.2"],"error":"timed out","panel":0},
          {"atMs":6000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.2"],"panel":0},
          {"atMs":6000,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"error":"timed out","panel":0},
          {"atMs":7000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.2"],"panel":0},
          {"atMs":7000,"kind":"api","hops":["you","lb/haproxy","cp-4/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":8000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.5.2"],"error":"timed out","panel":0},
          {"atMs":8000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"error":"timed out","panel":0},
          {"atMs":9000,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":9000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.5.2"],"error":"timed out","panel":0},
          {"atMs":10000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.2"],"panel":0},
          {"atMs":10000,"kind":"api","hops":["you","lb/haproxy","cp-4/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":11000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.5.2"],"error":"timed out","panel":0},
          {"atMs":11000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"error":"timed out","panel":0},
          {"atMs":12000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.5.2"],"error":"timed out","panel":0},
          {"atMs":12000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"error":"timed out","panel":0},
          {"atMs":13000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.2"],"panel":0},
          {"atMs":13000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"error":"timed out","panel":0}
        ],
        "durationMs": 14000,
        "loop": [
          {"atMs":0,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":0,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.2"],"panel":0},
          {"atMs":1000,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":1000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.5.2"],"error":"timed out","panel":0},
          {"atMs":2000,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":2000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.2"],"panel":0},
          {"atMs":3000,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":3000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.2"],"panel":0},
          {"atMs":4000,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":4000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.5.2"],"error":"timed out","panel":0},
          {"atMs":5000,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":5000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.5.2"],"error":"timed out","panel":0},
          {"atMs":6000,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":6000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.2"],"panel":0},
          {"atMs":7000,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":7000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.5.2"],"error":"timed out","panel":0},
          {"atMs":8000,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":8000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.5.2"],"error":"timed out","panel":0},
          {"atMs":9000,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":9000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.2"],"panel":0},
          {"atMs":10000,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":10000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.2"],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [{"id":"zone-b","atUs":56310000}],
        "runs": [
          {
            "endUs": 82060000,
            "record": [
              {
                "atUs": 29960000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl delete -f web.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl delete -f web.yaml","code":0}]
              },
              {
                "atUs": 30060000,
                "input": {
                  "type": "write-file",
                  "machine": "workstation",
                  "path": "/root/shop.yaml",
                  "text": "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: shop\nspec:\n  replicas: 2\n  selector:\n    matchLabels:\n      app: shop\n  template:\n    metadata:\n      labels:\n        app: shop\n    spec:\n      containers:\n      - name: nginx\n        image: nginx\n"
                },
                "isAtPrompt": true
              },
              {
                "atUs": 30060000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl apply -f shop.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl apply -f shop.yaml","code":0}],
                "decisions": [["node/default/shop-679786b6f9-vrx85","worker-2"],["node/default/shop-679786b6f9-87ptm","worker-1"]]
              },
              {
                "atUs": 30110000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl create service nodeport shop --tcp=80 --node-port=30080\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl create service nodeport shop --tcp=80 --node-port=30080","code":0}]
              },
              {
                "atUs": 30160000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl rollout status deployment/shop\r"},
                "isAtPrompt": true,
                "decisions": [["ip/default/shop-679786b6f9-vrx85","10.244.5.2"],["ip/default/shop-679786b6f9-87ptm","10.244.4.2"]],
                "results": [{"machine":"workstation","line":"kubectl rollout status deployment/shop","code":0}]
              },
              {"atUs":56310000,"input":{"type":"fault","fault":{"kind":"zone-off","zone":"zone-b"}},"isAtPrompt":true}
            ],
            "seed": "stacked-4-2-2-zones;revision=1;generation=9;decisions=[[\"etcd-leader\",\"cp-1\"],[\"lease/kube-controller-manager\",\"cp-3\"],[\"lease/kube-scheduler\",\"cp-3\"],[\"cidr/cp-3\",\"10.244.0.0/24\"],[\"cidr/cp-1\",\"10.244.1.0/24\"],[\"cidr/cp-4\",\"10.244.2.0/24\"],[\"cidr/cp-2\",\"10.244.3.0/24\"],[\"cidr/worker-1\",\"10.244.4.0/24\"],[\"cidr/worker-2\",\"10.244.5.0/24\"],[\"node/kube-system/coredns-5f666556b4-74kqt\",\"cp-2\"],[\"node/kube-system/coredns-5f666556b4-ln7t6\",\"cp-3\"],[\"ip/kube-system/coredns-5f666556b4-ln7t6\",\"10.244.0.2\"],[\"ip/kube-system/coredns-5f666556b4-74kqt\",\"10.244.3.2\"],[\"backend-picks/cp-1\",\"1/353\"],[\"backend-picks/cp-3\",\"1/325\"],[\"backend-picks/cp-2\",\"1/454\"],[\"backend-picks/cp-4\",\"1/368\"],[\"backend-picks/worker-2\",\"1/366\"],[\"backend-picks/worker-1\",\"1/401\"]]"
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
                  "atUs": 82060000,
                  "text": "**The control plane is recovering** by itself.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true,"zone":"zone-a"},
                    {"name":"cp-2","role":"control-plane","isOn":true,"zone":"zone-a"},
                    {"name":"cp-3","role":"control-plane","isOn":true,"zone":"zone-b"},
                    {"name":"cp-4","role":"control-plane","isOn":true,"zone":"zone-b"},
                    {"name":"worker-1","role":"worker","isOn":true,"zone":"zone-a"},
                    {"name":"worker-2","role":"worker","isOn":true,"zone":"zone-b"}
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
                  "verdicts": {"api":"fails","app":"unsettled"},
                  "pods": [
                    {"name":"shop","status":"Running","isReady":true,"isRunning":true,"restarts":0,"isNew":false,"node":"worker-1","ip":"10.244.4.2"},
                    {"name":"shop","status":"Running","isReady":true,"isRunning":false,"restarts":0,"isNew":false,"node":"worker-2","ip":"10.244.5.2"}
                  ],
                  "rules": ["10.244.4.2","10.244.5.2"],
                  "wantedPods": 2
                }
              ]
            }
          },
          {
            "atMs": 63,
            "patch": {"panels":{"0":{"atUs":82310000,"components":{"5":{"status":"starting"},"6":{"status":"starting"},"7":{"status":"starting"},"8":{"status":"starting"}}}}}
          },
          {
            "atMs": 313,
            "patch": {
              "panels": {
                "0": {
                  "atUs": 83310000,
                  "components": {"6":{"status":"running","problem":"no leader"},"8":{"status":"running","problem":"no leader"}},
                  "etcd": {"available":4,"hasQuorum":true}
                }
              }
            }
          },
          {
            "atMs": 375,
            "patch": {
              "panels": {
                "0": {"atUs":83560000,"components":{"1":{"problem":null},"2":{"problem":null},"3":{"problem":null},"4":{"problem":null},"6":{"problem":null},"8":{"problem":null}}}
              }
            }
          },
          {
            "atMs": 500,
            "patch": {
              "panels": {
                "0": {"atUs":84060000,"components":{"5":{"status":"running","problem":"not ready"},"7":{"status":"running","problem":"not ready"}},"backends":{"0":{"checks":1}}}
              }
            }
          },
          {"atMs":688,"patch":{"panels":{"0":{"atUs":84810000,"backends":{"1":{"checks":1}}}}}},
          {"atMs":813,"patch":{"panels":{"0":{"atUs":85310000,"components":{"5":{"problem":null}}}}}},
          {"atMs":875,"patch":{"panels":{"0":{"atUs":85560000,"components":{"7":{"problem":null}}}}}},
          {
            "atMs": 2463,
            "patch": {"panels":{"0":{"atUs":86310000,"components":{"0":{"problem":null}},"backends":{"0":{"isUp":true,"checks":0},"2":{"checks":1}},"verdicts":{"api":"works"}}}}
          },
          {"atMs":2588,"patch":{"panels":{"0":{"atUs":86810000,"backends":{"1":{"isUp":true,"checks":0},"3":{"checks":1}}}}}},
          {"atMs":2963,"patch":{"panels":{"0":{"atUs":88310000,"backends":{"2":{"isUp":true,"checks":0}}}}}},
          {
            "atMs": 3088,
            "patch": {
              "text": "**The API works.** Requests to a lost pod fail until it has started again.",
              "panels": {"0":{"atUs":88810000,"text":"**The API works.** Requests to a lost pod fail until it has started again.","backends":{"3":{"isUp":true,"checks":0}}}}
            }
          },
          {"atMs":4713,"patch":{"panels":{"0":{"atUs":95310000,"pods":{"1":{"status":"Unknown","isReady":false}}}}}},
          {"atMs":5150,"patch":{"panels":{"0":{"atUs":97060000,"pods":{"1":{"status":"CreateContainerConfigError"}}}}}},
          {
            "atMs": 7113,
            "patch": {
              "text": "**All 4 etcd members are up.** A quorum needs 3.",
              "speed": 1,
              "panels": {
                "0": {
                  "atUs": 98560000,
                  "text": "**All 4 etcd members are up.** A quorum needs 3.",
                  "verdicts": {"app":"works"},
                  "pods": {"1":{"status":"Running","isReady":true,"isRunning":true,"restarts":1}}
                }
              }
            }
          }
        ],
        "requests": [
          {"atMs":63,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":63,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.2"],"panel":0},
          {"atMs":563,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":563,"kind":"app","hops":["users","worker-1/rules","pod/10.244.5.2"],"error":"timed out","panel":0},
          {"atMs":813,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.2"],"panel":0},
          {"atMs":2463,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":2713,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.2"],"panel":0},
          {"atMs":2713,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":3213,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":3463,"kind":"api","hops":["you","lb/haproxy","cp-4/kube-apiserver","cp-4/etcd"],"panel":0},
          {"atMs":3463,"kind":"app","hops":["users","worker-1/rules","pod/10.244.5.2"],"error":"timed out","panel":0},
          {"atMs":3713,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":3963,"kind":"app","hops":["users","worker-1/rules","pod/10.244.5.2"],"error":"timed out","panel":0},
          {"atMs":4463,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.2"],"panel":0},
          {"atMs":4713,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":4963,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.2"],"panel":0},
          {"atMs":4963,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":5213,"kind":"app","hops":["users","worker-1/rules","pod/10.244.5.2"],"error":"connection refused","panel":0},
          {"atMs":5213,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0}
        ],
        "durationMs": 7363,
        "loop": [
          {"atMs":500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.5.2"],"panel":0},
          {"atMs":500,"kind":"api","hops":["you","lb/haproxy","cp-4/kube-apiserver","cp-4/etcd"],"panel":0},
          {"atMs":1500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.5.2"],"panel":0},
          {"atMs":1500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":2500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.2"],"panel":0},
          {"atMs":2500,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":3500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.5.2"],"panel":0},
          {"atMs":3500,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":4500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.5.2"],"panel":0},
          {"atMs":4500,"kind":"api","hops":["you","lb/haproxy","cp-4/kube-apiserver","cp-4/etcd"],"panel":0},
          {"atMs":5500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.2"],"panel":0},
          {"atMs":5500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":6500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.5.2"],"panel":0},
          {"atMs":6500,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":7500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.5.2"],"panel":0},
          {"atMs":7500,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":8500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.2"],"panel":0},
          {"atMs":8500,"kind":"api","hops":["you","lb/haproxy","cp-4/kube-apiserver","cp-4/etcd"],"panel":0},
          {"atMs":9500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.5.2"],"panel":0},
          {"atMs":9500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":10500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.5.2"],"panel":0},
          {"atMs":10500,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [{"id":"zone-b","atUs":56310000},{"id":"zone-b","atUs":82060000}],
        "runs": [
          {
            "endUs": 110560000,
            "record": [
              {
                "atUs": 29960000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl delete -f web.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl delete -f web.yaml","code":0}]
              },
              {
                "atUs": 30060000,
                "input": {
                  "type": "write-file",
                  "machine": "workstation",
                  "path": "/root/shop.yaml",
                  "text": "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: shop\nspec:\n  replicas: 2\n  selector:\n    matchLabels:\n      app: shop\n  template:\n    metadata:\n      labels:\n        app: shop\n    spec:\n      containers:\n      - name: nginx\n        image: nginx\n"
                },
                "isAtPrompt": true
              },
              {
                "atUs": 30060000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl apply -f shop.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl apply -f shop.yaml","code":0}],
                "decisions": [["node/default/shop-679786b6f9-vrx85","worker-2"],["node/default/shop-679786b6f9-87ptm","worker-1"]]
              },
              {
                "atUs": 30110000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl create service nodeport shop --tcp=80 --node-port=30080\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl create service nodeport shop --tcp=80 --node-port=30080","code":0}]
              },
              {
                "atUs": 30160000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl rollout status deployment/shop\r"},
                "isAtPrompt": true,
                "decisions": [["ip/default/shop-679786b6f9-vrx85","10.244.5.2"],["ip/default/shop-679786b6f9-87ptm","10.244.4.2"]],
                "results": [{"machine":"workstation","line":"kubectl rollout status deployment/shop","code":0}]
              },
              {"atUs":56310000,"input":{"type":"fault","fault":{"kind":"zone-off","zone":"zone-b"}},"isAtPrompt":true},
              {
                "atUs": 82060000,
                "input": {"type":"fault","fault":{"kind":"zone-on","zone":"zone-b"}},
                "isAtPrompt": true,
                "decisions": [
                  ["etcd-leader#1","cp-2"],
                  ["lease/kube-controller-manager#1","cp-2"],
                  ["ip/kube-system/coredns-5f666556b4-ln7t6#1","10.244.0.3"],
                  ["ip/default/shop-679786b6f9-vrx85#1","10.244.5.2"],
                  ["backend-picks/worker-2#1","2/364"],
                  ["backend-picks/cp-4#1","2/404"],
                  ["backend-picks/cp-3#1","2/359"],
                  ["lease/kube-scheduler#1","cp-3"]
                ]
              }
            ],
            "seed": "stacked-4-2-2-zones;revision=1;generation=9;decisions=[[\"etcd-leader\",\"cp-1\"],[\"lease/kube-controller-manager\",\"cp-3\"],[\"lease/kube-scheduler\",\"cp-3\"],[\"cidr/cp-3\",\"10.244.0.0/24\"],[\"cidr/cp-1\",\"10.244.1.0/24\"],[\"cidr/cp-4\",\"10.244.2.0/24\"],[\"cidr/cp-2\",\"10.244.3.0/24\"],[\"cidr/worker-1\",\"10.244.4.0/24\"],[\"cidr/worker-2\",\"10.244.5.0/24\"],[\"node/kube-system/coredns-5f666556b4-74kqt\",\"cp-2\"],[\"node/kube-system/coredns-5f666556b4-ln7t6\",\"cp-3\"],[\"ip/kube-system/coredns-5f666556b4-ln7t6\",\"10.244.0.2\"],[\"ip/kube-system/coredns-5f666556b4-74kqt\",\"10.244.3.2\"],[\"backend-picks/cp-1\",\"1/353\"],[\"backend-picks/cp-3\",\"1/325\"],[\"backend-picks/cp-2\",\"1/454\"],[\"backend-picks/cp-4\",\"1/368\"],[\"backend-picks/worker-2\",\"1/366\"],[\"backend-picks/worker-1\",\"1/401\"]]"
          }
        ]
      }
    ]
  }
