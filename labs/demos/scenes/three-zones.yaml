figure:
  {
    "goal": "Switch off any one of three zones",
    "draws": {"type":"zones","traffic":["api","app"]},
    "experiment": [{"uses":["zone-a"],"label":"Switch off zone-a"},{"uses":["zone-a"],"label":"Switch on zone-a"}],
    "panels": [{"id":"three-zones","cluster":"stacked-3-3-3-zones"}],
    "controls": [
      {"id":"zone-a","label":"Power of zone-a","isSwitch":true},
      {"id":"zone-b","label":"Power of zone-b","isSwitch":true},
      {"id":"zone-c","label":"Power of zone-c","isSwitch":true}
    ],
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
                  "atUs": 42000000,
                  "text": "**All 3 etcd members are up.** A quorum needs 2.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true,"zone":"zone-a"},
                    {"name":"cp-2","role":"control-plane","isOn":true,"zone":"zone-b"},
                    {"name":"cp-3","role":"control-plane","isOn":true,"zone":"zone-c"},
                    {"name":"worker-1","role":"worker","isOn":true,"zone":"zone-a"},
                    {"name":"worker-2","role":"worker","isOn":true,"zone":"zone-b"},
                    {"name":"worker-3","role":"worker","isOn":true,"zone":"zone-c"}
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
                    {"name":"shop","status":"Running","isReady":true,"isRunning":true,"restarts":0,"isNew":false,"node":"worker-3","ip":"10.244.5.3"},
                    {"name":"shop","status":"Running","isReady":true,"isRunning":true,"restarts":0,"isNew":false,"node":"worker-2","ip":"10.244.4.2"},
                    {"name":"shop","status":"Running","isReady":true,"isRunning":true,"restarts":0,"isNew":false,"node":"worker-1","ip":"10.244.3.3"}
                  ],
                  "rules": ["10.244.5.3","10.244.4.2","10.244.3.3"],
                  "wantedPods": 3
                }
              ]
            }
          }
        ],
        "requests": [
          {"atMs":0,"kind":"app","hops":["users","worker-1/rules","pod/10.244.5.3"],"panel":0},
          {"atMs":0,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0}
        ],
        "durationMs": 250,
        "loop": [
          {"atMs":750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.3"],"panel":0},
          {"atMs":750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":1750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.3"],"panel":0},
          {"atMs":1750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":2750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.5.3"],"panel":0},
          {"atMs":2750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":3750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.2"],"panel":0},
          {"atMs":3750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":4750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.5.3"],"panel":0},
          {"atMs":4750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":5750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.5.3"],"panel":0},
          {"atMs":5750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":6750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.3"],"panel":0},
          {"atMs":6750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":7750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.2"],"panel":0},
          {"atMs":7750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":8750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.2"],"panel":0},
          {"atMs":8750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":9750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.5.3"],"panel":0},
          {"atMs":9750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":10750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.5.3"],"panel":0},
          {"atMs":10750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [],
        "runs": [
          {
            "endUs": 54000000,
            "record": [
              {
                "atUs": 27800000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl delete -f web.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl delete -f web.yaml","code":0}]
              },
              {
                "atUs": 27900000,
                "input": {
                  "type": "write-file",
                  "machine": "workstation",
                  "path": "/root/shop.yaml",
                  "text": "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: shop\nspec:\n  replicas: 3\n  selector:\n    matchLabels:\n      app: shop\n  template:\n    metadata:\n      labels:\n        app: shop\n    spec:\n      containers:\n      - name: nginx\n        image: nginx\n"
                },
                "isAtPrompt": true
              },
              {
                "atUs": 27900000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl apply -f shop.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl apply -f shop.yaml","code":0}],
                "decisions": [["node/default/shop-679786b6f9-kcnzj","worker-2"],["node/default/shop-679786b6f9-2bjsm","worker-3"],["node/default/shop-679786b6f9-pcr5m","worker-1"]]
              },
              {
                "atUs": 27950000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl create service nodeport shop --tcp=80 --node-port=30080\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl create service nodeport shop --tcp=80 --node-port=30080","code":0}]
              },
              {
                "atUs": 28000000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl rollout status deployment/shop\r"},
                "isAtPrompt": true,
                "decisions": [["ip/default/shop-679786b6f9-2bjsm","10.244.5.3"],["ip/default/shop-679786b6f9-kcnzj","10.244.4.2"],["ip/default/shop-679786b6f9-pcr5m","10.244.3.3"]],
                "results": [{"machine":"workstation","line":"kubectl rollout status deployment/shop","code":0}]
              }
            ],
            "seed": "stacked-3-3-3-zones;revision=1;generation=9;decisions=[[\"etcd-leader\",\"cp-3\"],[\"lease/kube-scheduler\",\"cp-2\"],[\"lease/kube-controller-manager\",\"cp-1\"],[\"cidr/cp-1\",\"10.244.0.0/24\"],[\"cidr/cp-2\",\"10.244.1.0/24\"],[\"cidr/cp-3\",\"10.244.2.0/24\"],[\"cidr/worker-1\",\"10.244.3.0/24\"],[\"cidr/worker-2\",\"10.244.4.0/24\"],[\"cidr/worker-3\",\"10.244.5.0/24\"],[\"node/kube-system/coredns-5f666556b4-mtrw9\",\"worker-3\"],[\"node/kube-system/coredns-5f666556b4-5c2lr\",\"worker-1\"],[\"ip/kube-system/coredns-5f666556b4-mtrw9\",\"10.244.5.2\"],[\"backend-picks/cp-1\",\"1/468\"],[\"backend-picks/worker-3\",\"1/427\"],[\"backend-picks/cp-3\",\"1/474\"],[\"ip/kube-system/coredns-5f666556b4-5c2lr\",\"10.244.3.2\"],[\"backend-picks/worker-1\",\"1/429\"],[\"backend-picks/worker-2\",\"1/418\"],[\"backend-picks/cp-2\",\"1/413\"]]"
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
              "off": ["zone-a"],
              "panels": [
                {
                  "atUs": 54000000,
                  "text": "**Some requests may fail** during the failover. 2 of 3 etcd members are up, which is a quorum.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":false,"zone":"zone-a"},
                    {"name":"cp-2","role":"control-plane","isOn":true,"zone":"zone-b"},
                    {"name":"cp-3","role":"control-plane","isOn":true,"zone":"zone-c"},
                    {"name":"worker-1","role":"worker","isOn":false,"zone":"zone-a"},
                    {"name":"worker-2","role":"worker","isOn":true,"zone":"zone-b"},
                    {"name":"worker-3","role":"worker","isOn":true,"zone":"zone-c"}
                  ],
                  "components": [
                    {"host":"lb","name":"haproxy","status":"running"},
                    {"host":"cp-1","name":"kube-apiserver","status":"off"},
                    {"host":"cp-1","name":"etcd","status":"off"},
                    {"host":"cp-2","name":"kube-apiserver","status":"running"},
                    {"host":"cp-2","name":"etcd","status":"running"},
                    {"host":"cp-3","name":"kube-apiserver","status":"running"},
                    {"host":"cp-3","name":"etcd","status":"running"}
                  ],
                  "etcd": {"members":3,"available":2,"needed":2,"hasQuorum":true},
                  "backends": [
                    {"host":"cp-1","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-2","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-3","isUp":true,"checks":0,"fall":3,"rise":2}
                  ],
                  "verdicts": {"api":"unsettled","app":"unsettled"},
                  "pods": [
                    {"name":"shop","status":"Running","isReady":true,"isRunning":true,"restarts":0,"isNew":false,"node":"worker-3","ip":"10.244.5.3"},
                    {"name":"shop","status":"Running","isReady":true,"isRunning":true,"restarts":0,"isNew":false,"node":"worker-2","ip":"10.244.4.2"},
                    {"name":"shop","status":"Running","isReady":true,"isRunning":false,"restarts":0,"isNew":false,"node":"worker-1","ip":"10.244.3.3"}
                  ],
                  "rules": ["10.244.5.3","10.244.4.2","10.244.3.3"],
                  "wantedPods": 3
                }
              ]
            }
          },
          {"atMs":750,"patch":{"panels":{"0":{"atUs":56250000,"backends":{"0":{"checks":1}}}}}},
          {"atMs":2083,"patch":{"panels":{"0":{"atUs":60250000,"backends":{"0":{"checks":2}}}}}},
          {
            "atMs": 4567,
            "patch": {
              "text": "**The API works.** Requests to a lost pod fail until the control plane notices its node.",
              "speed": 10,
              "panels": {
                "0": {
                  "atUs": 64250000,
                  "text": "**The API works.** Requests to a lost pod fail until the control plane notices its node.",
                  "backends": {"0":{"isUp":false,"checks":0}},
                  "verdicts": {"api":"works"}
                }
              }
            }
          },
          {
            "atMs": 11942,
            "patch": {
              "text": "**The API works.** 2 of 3 etcd members are up, which is a quorum. It can’t lose another.",
              "speed": 1,
              "isGoalMet": true,
              "panels": {
                "0": {
                  "atUs": 127500000,
                  "text": "**The API works.** 2 of 3 etcd members are up, which is a quorum. It can’t lose another.",
                  "verdicts": {"app":"works"},
                  "pods": {"2":{"isReady":false}},
                  "rules": ["10.244.5.3","10.244.4.2"]
                }
              }
            }
          },
          {"atMs":22192,"patch":{"panels":{"0":{"atUs":137750000,"pods":{"2":{"evictionUs":437563232}}}}}}
        ],
        "requests": [
          {"atMs":0,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":0,"kind":"app","hops":["users","worker-1/rules"],"error":"timed out","panel":0},
          {"atMs":333,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":333,"kind":"app","hops":["users","worker-2/rules","pod/10.244.3.3"],"error":"timed out","panel":0},
          {"atMs":667,"kind":"app","hops":["users","worker-2/rules","pod/10.244.5.3"],"panel":0},
          {"atMs":667,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":1333,"kind":"app","hops":["users","worker-2/rules","pod/10.244.4.2"],"panel":0},
          {"atMs":2000,"kind":"app","hops":["users","worker-2/rules","pod/10.244.5.3"],"panel":0},
          {"atMs":2000,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":2333,"kind":"app","hops":["users","worker-2/rules","pod/10.244.5.3"],"panel":0},
          {"atMs":2333,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":2667,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":3000,"kind":"app","hops":["users","worker-2/rules","pod/10.244.4.2"],"panel":0},
          {"atMs":3000,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":3333,"kind":"app","hops":["users","worker-2/rules","pod/10.244.4.2"],"panel":0},
          {"atMs":3333,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":4742,"kind":"app","hops":["users","worker-2/rules","pod/10.244.3.3"],"error":"timed out","panel":0},
          {"atMs":5442,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":5542,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":5542,"kind":"app","hops":["users","worker-2/rules","pod/10.244.3.3"],"error":"timed out","panel":0},
          {"atMs":6142,"kind":"app","hops":["users","worker-2/rules","pod/10.244.5.3"],"panel":0},
          {"atMs":6442,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":6542,"kind":"app","hops":["users","worker-2/rules","pod/10.244.4.2"],"panel":0},
          {"atMs":6542,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":6842,"kind":"app","hops":["users","worker-2/rules","pod/10.244.3.3"],"error":"timed out","panel":0},
          {"atMs":7442,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":7542,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":7742,"kind":"app","hops":["users","worker-2/rules","pod/10.244.5.3"],"panel":0},
          {"atMs":8342,"kind":"app","hops":["users","worker-2/rules","pod/10.244.3.3"],"error":"timed out","panel":0},
          {"atMs":8442,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":8542,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":9042,"kind":"app","hops":["users","worker-2/rules","pod/10.244.3.3"],"error":"timed out","panel":0},
          {"atMs":9242,"kind":"app","hops":["users","worker-2/rules","pod/10.244.5.3"],"panel":0},
          {"atMs":9442,"kind":"app","hops":["users","worker-2/rules","pod/10.244.4.2"],"panel":0},
          {"atMs":9442,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":9542,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":10042,"kind":"app","hops":["users","worker-2/rules","pod/10.244.3.3"],"error":"timed out","panel":0},
          {"atMs":10442,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":10542,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":10642,"kind":"app","hops":["users","worker-2/rules","pod/10.244.5.3"],"panel":0},
          {"atMs":12442,"kind":"app","hops":["users","worker-2/rules","pod/10.244.4.2"],"panel":0},
          {"atMs":12442,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":13442,"kind":"app","hops":["users","worker-2/rules","pod/10.244.5.3"],"panel":0},
          {"atMs":13442,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":14442,"kind":"app","hops":["users","worker-2/rules","pod/10.244.5.3"],"panel":0},
          {"atMs":14442,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":15442,"kind":"app","hops":["users","worker-2/rules","pod/10.244.5.3"],"panel":0},
          {"atMs":15442,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":16442,"kind":"app","hops":["users","worker-2/rules","pod/10.244.4.2"],"panel":0},
          {"atMs":16442,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":17442,"kind":"app","hops":["users","worker-2/rules","pod/10.244.5.3"],"panel":0},
          {"atMs":17442,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":18442,"kind":"app","hops":["users","worker-2/rules","pod/10.244.5.3"],"panel":0},
          {"atMs":18442,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":19442,"kind":"app","hops":["users","worker-2/rules","pod/10.244.5.3"],"panel":0},
          {"atMs":19442,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":20442,"kind":"app","hops":["users","worker-2/rules","pod/10.244.4.2"],"panel":0},
          {"atMs":20442,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":21442,"kind":"app","hops":["users","worker-2/rules","pod/10.244.4.2"],"panel":0},
          {"atMs":21442,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0}
        ],
        "durationMs": 22442,
        "loop": [
          {"atMs":0,"kind":"app","hops":["users","worker-2/rules","pod/10.244.4.2"],"panel":0},
          {"atMs":0,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":1000,"kind":"app","hops":["users","worker-2/rules","pod/10.244.4.2"],"panel":0},
          {"atMs":1000,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":2000,"kind":"app","hops":["users","worker-2/rules","pod/10.244.4.2"],"panel":0},
          {"atMs":2000,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":3000,"kind":"app","hops":["users","worker-2/rules","pod/10.244.5.3"],"panel":0},
          {"atMs":3000,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":4000,"kind":"app","hops":["users","worker-2/rules","pod/10.244.4.2"],"panel":0},
          {"atMs":4000,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":5000,"kind":"app","hops":["users","worker-2/rules","pod/10.244.4.2"],"panel":0},
          {"atMs":5000,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":6000,"kind":"app","hops":["users","worker-2/rules","pod/10.244.4.2"],"panel":0},
          {"atMs":6000,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":7000,"kind":"app","hops":["users","worker-2/rules","pod/10.244.4.2"],"panel":0},
          {"atMs":7000,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":8000,"kind":"app","hops":["users","worker-2/rules","pod/10.244.5.3"],"panel":0},
          {"atMs":8000,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":9000,"kind":"app","hops":["users","worker-2/rules","pod/10.244.4.2"],"panel":0},
          {"atMs":9000,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":10000,"kind":"app","hops":["users","worker-2/rules","pod/10.244.5.3"],"panel":0},
          {"atMs":10000,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [{"id":"zone-a","atUs":54000000}],
        "runs": [
          {
            "endUs": 149750000,
            "record": [
              {
                "atUs": 27800000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl delete -f web.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl delete -f web.yaml","code":0}]
              },
              {
                "atUs": 27900000,
                "input": {
                  "type": "write-file",
                  "machine": "workstation",
                  "path": "/root/shop.yaml",
                  "text": "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: shop\nspec:\n  replicas: 3\n  selector:\n    matchLabels:\n      app: shop\n  template:\n    metadata:\n      labels:\n        app: shop\n    spec:\n      containers:\n      - name: nginx\n        image: nginx\n"
                },
                "isAtPrompt": true
              },
              {
                "atUs": 27900000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl apply -f shop.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl apply -f shop.yaml","code":0}],
                "decisions": [["node/default/shop-679786b6f9-kcnzj","worker-2"],["node/default/shop-679786b6f9-2bjsm","worker-3"],["node/default/shop-679786b6f9-pcr5m","worker-1"]]
              },
              {
                "atUs": 27950000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl create service nodeport shop --tcp=80 --node-port=30080\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl create service nodeport shop --tcp=80 --node-port=30080","code":0}]
              },
              {
                "atUs": 28000000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl rollout status deployment/shop\r"},
                "isAtPrompt": true,
                "decisions": [["ip/default/shop-679786b6f9-2bjsm","10.244.5.3"],["ip/default/shop-679786b6f9-kcnzj","10.244.4.2"],["ip/default/shop-679786b6f9-pcr5m","10.244.3.3"]],
                "results": [{"machine":"workstation","line":"kubectl rollout status deployment/shop","code":0}]
              },
              {
                "atUs": 54000000,
                "input": {"type":"fault","fault":{"kind":"zone-off","zone":"zone-a"}},
                "isAtPrompt": true,
                "decisions": [["lease/kube-controller-manager#1","cp-3"]]
              }
            ],
            "seed": "stacked-3-3-3-zones;revision=1;generation=9;decisions=[[\"etcd-leader\",\"cp-3\"],[\"lease/kube-scheduler\",\"cp-2\"],[\"lease/kube-controller-manager\",\"cp-1\"],[\"cidr/cp-1\",\"10.244.0.0/24\"],[\"cidr/cp-2\",\"10.244.1.0/24\"],[\"cidr/cp-3\",\"10.244.2.0/24\"],[\"cidr/worker-1\",\"10.244.3.0/24\"],[\"cidr/worker-2\",\"10.244.4.0/24\"],[\"cidr/worker-3\",\"10.244.5.0/24\"],[\"node/kube-system/coredns-5f666556b4-mtrw9\",\"worker-3\"],[\"node/kube-system/coredns-5f666556b4-5c2lr\",\"worker-1\"],[\"ip/kube-system/coredns-5f666556b4-mtrw9\",\"10.244.5.2\"],[\"backend-picks/cp-1\",\"1/468\"],[\"backend-picks/worker-3\",\"1/427\"],[\"backend-picks/cp-3\",\"1/474\"],[\"ip/kube-system/coredns-5f666556b4-5c2lr\",\"10.244.3.2\"],[\"backend-picks/worker-1\",\"1/429\"],[\"backend-picks/worker-2\",\"1/418\"],[\"backend-picks/cp-2\",\"1/413\"]]"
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
                  "atUs": 149750000,
                  "text": "**The control plane is recovering** by itself.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true,"zone":"zone-a"},
                    {"name":"cp-2","role":"control-plane","isOn":true,"zone":"zone-b"},
                    {"name":"cp-3","role":"control-plane","isOn":true,"zone":"zone-c"},
                    {"name":"worker-1","role":"worker","isOn":true,"zone":"zone-a"},
                    {"name":"worker-2","role":"worker","isOn":true,"zone":"zone-b"},
                    {"name":"worker-3","role":"worker","isOn":true,"zone":"zone-c"}
                  ],
                  "components": [
                    {"host":"lb","name":"haproxy","status":"running"},
                    {"host":"cp-1","name":"kube-apiserver","status":"stopped"},
                    {"host":"cp-1","name":"etcd","status":"stopped"},
                    {"host":"cp-2","name":"kube-apiserver","status":"running"},
                    {"host":"cp-2","name":"etcd","status":"running"},
                    {"host":"cp-3","name":"kube-apiserver","status":"running"},
                    {"host":"cp-3","name":"etcd","status":"running"}
                  ],
                  "etcd": {"members":3,"available":2,"needed":2,"hasQuorum":true},
                  "backends": [
                    {"host":"cp-1","isUp":false,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-2","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-3","isUp":true,"checks":0,"fall":3,"rise":2}
                  ],
                  "verdicts": {"api":"works","app":"works"},
                  "pods": [
                    {"name":"shop","status":"Running","isReady":true,"isRunning":true,"restarts":0,"isNew":false,"node":"worker-3","ip":"10.244.5.3"},
                    {"name":"shop","status":"Running","isReady":true,"isRunning":true,"restarts":0,"isNew":false,"node":"worker-2","ip":"10.244.4.2"},
                    {"name":"shop","status":"Running","isReady":false,"isRunning":false,"restarts":0,"isNew":false,"node":"worker-1","ip":"10.244.3.3","evictionUs":437563232}
                  ],
                  "rules": ["10.244.5.3","10.244.4.2"],
                  "wantedPods": 3
                }
              ]
            }
          },
          {"atMs":63,"patch":{"panels":{"0":{"atUs":150000000,"components":{"1":{"status":"starting"},"2":{"status":"starting"}}}}}},
          {"atMs":188,"patch":{"panels":{"0":{"atUs":150500000,"components":{"2":{"status":"running"}},"etcd":{"available":3},"pods":{"2":{"status":"Unknown"}}}}}},
          {
            "atMs": 375,
            "patch": {
              "panels": {
                "0": {
                  "atUs": 151250000,
                  "components": {"1":{"status":"running","problem":"not ready"}},
                  "pods": {"2":{"status":"Running","isReady":true,"isRunning":true,"restarts":1,"ip":"10.244.3.4"}}
                }
              }
            }
          },
          {"atMs":500,"patch":{"panels":{"0":{"atUs":151750000,"rules":["10.244.5.3","10.244.4.2","10.244.3.4"]}}}},
          {"atMs":688,"patch":{"panels":{"0":{"atUs":152500000,"components":{"1":{"problem":null}}}}}},
          {"atMs":750,"patch":{"panels":{"0":{"atUs":152750000,"pods":{"2":{"evictionUs":null}}}}}},
          {"atMs":1125,"patch":{"panels":{"0":{"atUs":154250000,"backends":{"0":{"checks":1}}}}}},
          {
            "atMs": 1625,
            "patch": {
              "text": "**All 3 etcd members are up.** A quorum needs 2.",
              "speed": 1,
              "panels": {"0":{"atUs":156250000,"text":"**All 3 etcd members are up.** A quorum needs 2.","backends":{"0":{"isUp":true,"checks":0}}}}
            }
          }
        ],
        "requests": [
          {"atMs":63,"kind":"app","hops":["users","worker-2/rules","pod/10.244.5.3"],"panel":0},
          {"atMs":63,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":313,"kind":"app","hops":["users","worker-1/rules","pod/10.244.5.3"],"panel":0},
          {"atMs":563,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.4"],"panel":0},
          {"atMs":563,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":813,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":1313,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.4"],"panel":0},
          {"atMs":1563,"kind":"app","hops":["users","worker-1/rules","pod/10.244.5.3"],"panel":0},
          {"atMs":1563,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0}
        ],
        "durationMs": 1875,
        "loop": [
          {"atMs":500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.5.3"],"panel":0},
          {"atMs":500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":1500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.5.3"],"panel":0},
          {"atMs":1500,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":2500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.2"],"panel":0},
          {"atMs":2500,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":3500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.4"],"panel":0},
          {"atMs":3500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":4500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.5.3"],"panel":0},
          {"atMs":4500,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":5500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.4"],"panel":0},
          {"atMs":5500,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":6500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.5.3"],"panel":0},
          {"atMs":6500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":7500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.5.3"],"panel":0},
          {"atMs":7500,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":8500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.5.3"],"panel":0},
          {"atMs":8500,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":9500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.2"],"panel":0},
          {"atMs":9500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":10500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.5.3"],"panel":0},
          {"atMs":10500,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [{"id":"zone-a","atUs":54000000},{"id":"zone-a","atUs":149750000}],
        "runs": [
          {
            "endUs": 168250000,
            "record": [
              {
                "atUs": 27800000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl delete -f web.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl delete -f web.yaml","code":0}]
              },
              {
                "atUs": 27900000,
                "input": {
                  "type": "write-file",
                  "machine": "workstation",
                  "path": "/root/shop.yaml",
                  "text": "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: shop\nspec:\n  replicas: 3\n  selector:\n    matchLabels:\n      app: shop\n  template:\n    metadata:\n      labels:\n        app: shop\n    spec:\n      containers:\n      - name: nginx\n        image: nginx\n"
                },
                "isAtPrompt": true
              },
              {
                "atUs": 27900000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl apply -f shop.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl apply -f shop.yaml","code":0}],
                "decisions": [["node/default/shop-679786b6f9-kcnzj","worker-2"],["node/default/shop-679786b6f9-2bjsm","worker-3"],["node/default/shop-679786b6f9-pcr5m","worker-1"]]
              },
              {
                "atUs": 27950000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl create service nodeport shop --tcp=80 --node-port=30080\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl create service nodeport shop --tcp=80 --node-port=30080","code":0}]
              },
              {
                "atUs": 28000000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl rollout status deployment/shop\r"},
                "isAtPrompt": true,
                "decisions": [["ip/default/shop-679786b6f9-2bjsm","10.244.5.3"],["ip/default/shop-679786b6f9-kcnzj","10.244.4.2"],["ip/default/shop-679786b6f9-pcr5m","10.244.3.3"]],
                "results": [{"machine":"workstation","line":"kubectl rollout status deployment/shop","code":0}]
              },
              {
                "atUs": 54000000,
                "input": {"type":"fault","fault":{"kind":"zone-off","zone":"zone-a"}},
                "isAtPrompt": true,
                "decisions": [["lease/kube-controller-manager#1","cp-3"]]
              },
              {
                "atUs": 149750000,
                "input": {"type":"fault","fault":{"kind":"zone-on","zone":"zone-a"}},
                "isAtPrompt": true,
                "decisions": [
                  ["ip/default/shop-679786b6f9-pcr5m#1","10.244.3.4"],
                  ["ip/kube-system/coredns-5f666556b4-5c2lr#1","10.244.3.5"],
                  ["backend-picks/worker-1#1","2/341"],
                  ["backend-picks/cp-1#1","2/310"]
                ]
              }
            ],
            "seed": "stacked-3-3-3-zones;revision=1;generation=9;decisions=[[\"etcd-leader\",\"cp-3\"],[\"lease/kube-scheduler\",\"cp-2\"],[\"lease/kube-controller-manager\",\"cp-1\"],[\"cidr/cp-1\",\"10.244.0.0/24\"],[\"cidr/cp-2\",\"10.244.1.0/24\"],[\"cidr/cp-3\",\"10.244.2.0/24\"],[\"cidr/worker-1\",\"10.244.3.0/24\"],[\"cidr/worker-2\",\"10.244.4.0/24\"],[\"cidr/worker-3\",\"10.244.5.0/24\"],[\"node/kube-system/coredns-5f666556b4-mtrw9\",\"worker-3\"],[\"node/kube-system/coredns-5f666556b4-5c2lr\",\"worker-1\"],[\"ip/kube-system/coredns-5f666556b4-mtrw9\",\"10.244.5.2\"],[\"backend-picks/cp-1\",\"1/468\"],[\"backend-picks/worker-3\",\"1/427\"],[\"backend-picks/cp-3\",\"1/474\"],[\"ip/kube-system/coredns-5f666556b4-5c2lr\",\"10.244.3.2\"],[\"backend-picks/worker-1\",\"1/429\"],[\"backend-picks/worker-2\",\"1/418\"],[\"backend-picks/cp-2\",\"1/413\"]]"
          }
        ]
      }
    ]
  }
