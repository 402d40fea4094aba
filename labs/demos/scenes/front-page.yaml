figure:
  {
    "goal": "Switch off two of the three control-plane nodes",
    "draws": {"type":"overview","traffic":["api","app"],"podPlaces":2},
    "experiment": [
      {"uses":["cp-3"],"label":"Switch off a control-plane node"},
      {"uses":["cp-2"],"label":"Switch off a second one"},
      {"uses":["cp-2","cp-3"],"label":"Restore the power"}
    ],
    "panels": [{"id":"front-page","cluster":"stacked-3-2"}],
    "controls": [
      {"id":"cp-1","label":"Power of cp-1","isSwitch":true},
      {"id":"cp-2","label":"Power of cp-2","isSwitch":true},
      {"id":"cp-3","label":"Power of cp-3","isSwitch":true},
      {"id":"worker-1","label":"Power of worker-1","isSwitch":true},
      {"id":"worker-2","label":"Power of worker-2","isSwitch":true},
      {"id":"worker-1/pod-1","label":"Delete the pod on worker-1","isSwitch":false},
      {"id":"worker-1/pod-2","label":"Delete the second pod on worker-1","isSwitch":false},
      {"id":"worker-2/pod-1","label":"Delete the pod on worker-2","isSwitch":false},
      {"id":"worker-2/pod-2","label":"Delete the second pod on worker-2","isSwitch":false}
    ],
    "isCyclic": false,
    "clips": [
      {
        "frames": [
          {
            "atMs": 0,
            "patch": {
              "text": "**The control plane decides, and the workers run the shop.** Each dot is a request.",
              "speed": 1,
              "isGoalMet": false,
              "off": ["worker-1/pod-2","worker-2/pod-2"],
              "panels": [
                {
                  "atUs": 42580000,
                  "text": "**The control plane decides, and the workers run the shop.** Each dot is a request.",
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
                  "verdicts": {"api":"works","app":"works"},
                  "pods": [
                    {"name":"shop","status":"Running","isReady":true,"isRunning":true,"restarts":0,"isNew":false,"node":"worker-2","ip":"10.244.4.3"},
                    {"name":"shop","status":"Running","isReady":true,"isRunning":true,"restarts":0,"isNew":false,"node":"worker-1","ip":"10.244.3.3"}
                  ],
                  "rules": ["10.244.4.3","10.244.3.3"],
                  "wantedPods": 2
                }
              ]
            }
          }
        ],
        "requests": [
          {"atMs":0,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.3"],"panel":0},
          {"atMs":0,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0}
        ],
        "durationMs": 250,
        "loop": [
          {"atMs":750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":1750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.3"],"panel":0},
          {"atMs":1750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":2750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.3"],"panel":0},
          {"atMs":2750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":3750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":3750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":4750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":4750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":5750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":5750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":6750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.3"],"panel":0},
          {"atMs":6750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":7750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.3"],"panel":0},
          {"atMs":7750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":8750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":8750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":9750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":9750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":10750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.3"],"panel":0},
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
              "text": "**Some of your `kubectl` requests fail for a few seconds.** Your users don’t notice.",
              "speed": 3,
              "isGoalMet": false,
              "off": ["cp-3","worker-1/pod-2","worker-2/pod-2"],
              "panels": [
                {
                  "atUs": 54580000,
                  "text": "**Some of your `kubectl` requests fail for a few seconds.** Your users don’t notice.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"cp-2","role":"control-plane","isOn":true},
                    {"name":"cp-3","role":"control-plane","isOn":false},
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
                    {"host":"cp-3","name":"etcd","status":"off"}
                  ],
                  "etcd": {"members":3,"available":2,"needed":2,"hasQuorum":true},
                  "backends": [
                    {"host":"cp-1","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-2","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-3","isUp":true,"checks":0,"fall":3,"rise":2}
                  ],
                  "verdicts": {"api":"unsettled","app":"works"},
                  "pods": [
                    {"name":"shop","status":"Running","isReady":true,"isRunning":true,"restarts":0,"isNew":false,"node":"worker-2","ip":"10.244.4.3"},
                    {"name":"shop","status":"Running","isReady":true,"isRunning":true,"restarts":0,"isNew":false,"node":"worker-1","ip":"10.244.3.3"}
                  ],
                  "rules": ["10.244.4.3","10.244.3.3"],
                  "wantedPods": 2
                }
              ]
            }
          },
          {"atMs":1000,"patch":{"panels":{"0":{"atUs":57580000,"backends":{"2":{"checks":1}}}}}},
          {"atMs":2333,"patch":{"panels":{"0":{"atUs":61580000,"backends":{"2":{"checks":2}}}}}},
          {
            "atMs": 4567,
            "patch": {
              "text": "**Everything still works.** The control plane needs only two of its three nodes.",
              "speed": 1,
              "panels": {
                "0": {
                  "atUs": 65580000,
                  "text": "**Everything still works.** The control plane needs only two of its three nodes.",
                  "backends": {"2":{"isUp":false,"checks":0}},
                  "verdicts": {"api":"works"}
                }
              }
            }
          }
        ],
        "requests": [
          {"atMs":0,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.3"],"panel":0},
          {"atMs":0,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":333,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":333,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":667,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":1333,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.3"],"panel":0},
          {"atMs":1667,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.3"],"panel":0},
          {"atMs":2000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":2000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":2333,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":2667,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.3"],"panel":0},
          {"atMs":2667,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":3000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":3333,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.3"],"panel":0},
          {"atMs":3333,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":4567,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.3"],"panel":0},
          {"atMs":4567,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0}
        ],
        "durationMs": 4817,
        "loop": [
          {"atMs":750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.3"],"panel":0},
          {"atMs":750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":1750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.3"],"panel":0},
          {"atMs":1750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":2750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":2750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":3750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":3750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":4750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":4750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":5750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":5750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":6750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":6750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":7750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":7750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":8750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.3"],"panel":0},
          {"atMs":8750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":9750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":9750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":10750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":10750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [{"id":"cp-3","atUs":54580000}],
        "runs": [
          {
            "endUs": 77580000,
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
              {"atUs":54580000,"input":{"type":"fault","fault":{"kind":"power-off","machine":"cp-3"}},"isAtPrompt":true}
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
              "text": "**You can’t change anything, but the shop still serves.** Your users’ requests never pass through the control plane.",
              "speed": 1,
              "isGoalMet": true,
              "off": ["cp-3","cp-2","worker-1/pod-2","worker-2/pod-2"],
              "panels": [
                {
                  "atUs": 77580000,
                  "text": "**You can’t change anything, but the shop still serves.** Your users’ requests never pass through the control plane.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"cp-2","role":"control-plane","isOn":false},
                    {"name":"cp-3","role":"control-plane","isOn":false},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":true}
                  ],
                  "components": [
                    {"host":"lb","name":"haproxy","status":"running"},
                    {"host":"cp-1","name":"kube-apiserver","status":"running"},
                    {"host":"cp-1","name":"etcd","status":"running"},
                    {"host":"cp-2","name":"kube-apiserver","status":"off"},
                    {"host":"cp-2","name":"etcd","status":"off"},
                    {"host":"cp-3","name":"kube-apiserver","status":"off"},
                    {"host":"cp-3","name":"etcd","status":"off"}
                  ],
                  "etcd": {"members":3,"available":1,"needed":2,"hasQuorum":false},
                  "backends": [
                    {"host":"cp-1","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-2","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-3","isUp":false,"checks":0,"fall":3,"rise":2}
                  ],
                  "verdicts": {"api":"fails","app":"works"},
                  "pods": [
                    {"name":"shop","status":"Running","isReady":true,"isRunning":true,"restarts":0,"isNew":false,"node":"worker-2","ip":"10.244.4.3"},
                    {"name":"shop","status":"Running","isReady":true,"isRunning":true,"restarts":0,"isNew":false,"node":"worker-1","ip":"10.244.3.3"}
                  ],
                  "rules": ["10.244.4.3","10.244.3.3"],
                  "wantedPods": 2
                }
              ]
            }
          },
          {"atMs":1750,"patch":{"panels":{"0":{"atUs":79330000,"components":{"2":{"problem":"no leader"}}}}}},
          {"atMs":2250,"patch":{"panels":{"0":{"atUs":79830000,"components":{"1":{"problem":"not ready"}}}}}},
          {"atMs":3250,"patch":{"panels":{"0":{"atUs":80830000,"backends":{"1":{"checks":1}}}}}},
          {"atMs":4500,"patch":{"panels":{"0":{"atUs":82080000,"backends":{"0":{"checks":1}}}}}},
          {"atMs":7250,"patch":{"panels":{"0":{"atUs":84830000,"backends":{"1":{"checks":2}}}}}},
          {"atMs":8500,"patch":{"panels":{"0":{"atUs":86080000,"backends":{"0":{"checks":2}}}}}},
          {"atMs":10500,"patch":{"panels":{"0":{"atUs":88080000,"backends":{"0":{"isUp":false,"checks":0}}}}}},
          {"atMs":11250,"patch":{"panels":{"0":{"atUs":88830000,"components":{"0":{"problem":"no backends"}},"backends":{"1":{"isUp":false,"checks":0}}}}}}
        ],
        "requests": [
          {"atMs":0,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":0,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"error":"timed out","panel":0},
          {"atMs":1000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":1000,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":2000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.3"],"panel":0},
          {"atMs":2000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"error":"timed out","panel":0},
          {"atMs":3000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":3000,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":4000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.3"],"panel":0},
          {"atMs":4000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"error":"timed out","panel":0},
          {"atMs":5000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.3"],"panel":0},
          {"atMs":5000,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":6000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":6000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"error":"timed out","panel":0},
          {"atMs":7000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.3"],"panel":0},
          {"atMs":7000,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":8000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.3"],"panel":0},
          {"atMs":8000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"error":"timed out","panel":0},
          {"atMs":9000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":9000,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":10000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.3"],"panel":0},
          {"atMs":10000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"error":"timed out","panel":0},
          {"atMs":11000,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.3"],"panel":0},
          {"atMs":11000,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver"],"error":"timed out","panel":0}
        ],
        "durationMs": 11500,
        "loop": [
          {"atMs":500,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":1500,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":1500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":2500,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":2500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":3500,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":3500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.3"],"panel":0},
          {"atMs":4500,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":4500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.3"],"panel":0},
          {"atMs":5500,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":5500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":6500,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":6500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":7500,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":7500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.3"],"panel":0},
          {"atMs":8500,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":8500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.3"],"panel":0},
          {"atMs":9500,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":9500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":10500,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":10500,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [{"id":"cp-3","atUs":54580000},{"id":"cp-2","atUs":77580000}],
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
              {"atUs":54580000,"input":{"type":"fault","fault":{"kind":"power-off","machine":"cp-3"}},"isAtPrompt":true},
              {"atUs":77580000,"input":{"type":"fault","fault":{"kind":"power-off","machine":"cp-2"}},"isAtPrompt":true}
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
              "text": "**The control plane is starting again.** `kubectl` doesn’t work yet, but the shop still serves.",
              "speed": 1.22,
              "isGoalMet": false,
              "off": ["worker-1/pod-2","worker-2/pod-2"],
              "panels": [
                {
                  "atUs": 100830000,
                  "text": "**The control plane is starting again.** `kubectl` doesn’t work yet, but the shop still serves.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"cp-2","role":"control-plane","isOn":true},
                    {"name":"cp-3","role":"control-plane","isOn":true},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":true}
                  ],
                  "components": [
                    {"host":"lb","name":"haproxy","status":"running","problem":"no backends"},
                    {"host":"cp-1","name":"kube-apiserver","status":"running","problem":"not ready"},
                    {"host":"cp-1","name":"etcd","status":"running","problem":"no leader"},
                    {"host":"cp-2","name":"kube-apiserver","status":"stopped"},
                    {"host":"cp-2","name":"etcd","status":"stopped"},
                    {"host":"cp-3","name":"kube-apiserver","status":"stopped"},
                    {"host":"cp-3","name":"etcd","status":"stopped"}
                  ],
                  "etcd": {"members":3,"available":1,"needed":2,"hasQuorum":false},
                  "backends": [
                    {"host":"cp-1","isUp":false,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-2","isUp":false,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-3","isUp":false,"checks":0,"fall":3,"rise":2}
                  ],
                  "verdicts": {"api":"fails","app":"works"},
                  "pods": [
                    {"name":"shop","status":"Running","isReady":true,"isRunning":true,"restarts":0,"isNew":false,"node":"worker-2","ip":"10.244.4.3"},
                    {"name":"shop","status":"Running","isReady":true,"isRunning":true,"restarts":0,"isNew":false,"node":"worker-1","ip":"10.244.3.3"}
                  ],
                  "rules": ["10.244.4.3","10.244.3.3"],
                  "wantedPods": 2
                }
              ]
            }
          },
          {
            "atMs": 205,
            "patch": {"panels":{"0":{"atUs":101080000,"components":{"3":{"status":"starting"},"4":{"status":"starting"},"5":{"status":"starting"},"6":{"status":"starting"}}}}}
          },
          {
            "atMs": 818,
            "patch": {
              "panels": {
                "0": {
                  "atUs": 101830000,
                  "components": {"4":{"status":"running","problem":"no leader"},"6":{"status":"running","problem":"no leader"}},
                  "etcd": {"available":3,"hasQuorum":true}
                }
              }
            }
          },
          {
            "atMs": 1023,
            "patch": {
              "panels": {"0":{"atUs":102080000,"components":{"1":{"problem":null},"2":{"problem":null},"4":{"problem":null},"6":{"problem":null}},"backends":{"0":{"checks":1}}}}
            }
          },
          {"atMs":1432,"patch":{"panels":{"0":{"atUs":102580000,"components":{"5":{"status":"running","problem":"not ready"}}}}}},
          {"atMs":1637,"patch":{"panels":{"0":{"atUs":102830000,"components":{"3":{"status":"running","problem":"not ready"}}}}}},
          {"atMs":2455,"patch":{"panels":{"0":{"atUs":103830000,"components":{"5":{"problem":null}}}}}},
          {
            "atMs": 4151,
            "patch": {
              "text": "**Everything works.** The rest of the control plane is still starting.",
              "speed": 1.79,
              "panels": {
                "0": {
                  "atUs": 104080000,
                  "text": "**Everything works.** The rest of the control plane is still starting.",
                  "components": {"0":{"problem":null},"3":{"problem":null}},
                  "backends": {"0":{"isUp":true,"checks":0}},
                  "verdicts": {"api":"works"}
                }
              }
            }
          },
          {"atMs":4571,"patch":{"panels":{"0":{"atUs":104830000,"backends":{"1":{"checks":1}}}}}},
          {"atMs":4991,"patch":{"panels":{"0":{"atUs":105580000,"backends":{"2":{"checks":1}}}}}},
          {"atMs":5691,"patch":{"panels":{"0":{"atUs":106830000,"backends":{"1":{"isUp":true,"checks":0}}}}}},
          {
            "atMs": 6111,
            "patch": {
              "text": "**Everything works again.** Now try a worker’s switch, or delete one of the shop’s pods.",
              "speed": 1,
              "panels": {
                "0": {"atUs":107580000,"text":"**Everything works again.** Now try a worker’s switch, or delete one of the shop’s pods.","backends":{"2":{"isUp":true,"checks":0}}}
              }
            }
          }
        ],
        "requests": [
          {"atMs":614,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":614,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.3"],"panel":0},
          {"atMs":1432,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":1432,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.3"],"panel":0},
          {"atMs":2251,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":2251,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":4431,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.3"],"panel":0},
          {"atMs":4431,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":4991,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.3"],"panel":0},
          {"atMs":4991,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":5551,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.3"],"panel":0},
          {"atMs":5551,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":6111,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.3"],"panel":0},
          {"atMs":6111,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0}
        ],
        "durationMs": 6361,
        "loop": [
          {"atMs":750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.3"],"panel":0},
          {"atMs":750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":1750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.3"],"panel":0},
          {"atMs":1750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":2750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":2750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":3750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":3750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":4750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":4750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":5750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":5750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":6750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":6750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":7750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.3.3"],"panel":0},
          {"atMs":7750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":8750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":8750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":9750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":9750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":10750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.4.3"],"panel":0},
          {"atMs":10750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [{"id":"cp-3","atUs":54580000},{"id":"cp-2","atUs":77580000},{"id":"cp-2","atUs":100830000},{"id":"cp-3","atUs":100830000}],
        "runs": [
          {
            "endUs": 119580000,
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
              {"atUs":54580000,"input":{"type":"fault","fault":{"kind":"power-off","machine":"cp-3"}},"isAtPrompt":true},
              {"atUs":77580000,"input":{"type":"fault","fault":{"kind":"power-off","machine":"cp-2"}},"isAtPrompt":true},
              {"atUs":100830000,"input":{"type":"fault","fault":{"kind":"power-on","machine":"cp-2"}},"isAtPrompt":true},
              {
                "atUs": 100830000,
                "input": {"type":"fault","fault":{"kind":"power-on","machine":"cp-3"}},
                "isAtPrompt": true,
                "decisions": [["etcd-leader#1","cp-2"],["lease/kube-controller-manager#1","cp-1"],["backend-picks/cp-2#1","2/356"],["backend-picks/cp-3#1","2/429"]]
              }
            ],
            "seed": "stacked-3-2;revision=2;generation=9;decisions=[[\"etcd-leader\",\"cp-2\"],[\"lease/kube-controller-manager\",\"cp-2\"],[\"cidr/cp-1\",\"10.244.0.0/24\"],[\"cidr/cp-2\",\"10.244.1.0/24\"],[\"cidr/cp-3\",\"10.244.2.0/24\"],[\"cidr/worker-1\",\"10.244.3.0/24\"],[\"cidr/worker-2\",\"10.244.4.0/24\"],[\"lease/kube-scheduler\",\"cp-2\"],[\"node/kube-system/coredns-5f666556b4-ccb84\",\"worker-1\"],[\"node/kube-system/coredns-5f666556b4-28zcl\",\"worker-2\"],[\"ip/kube-system/coredns-5f666556b4-ccb84\",\"10.244.3.2\"],[\"backend-picks/worker-2\",\"1/313\"],[\"ip/kube-system/coredns-5f666556b4-28zcl\",\"10.244.4.2\"],[\"backend-picks/cp-1\",\"1/384\"],[\"backend-picks/cp-3\",\"1/406\"],[\"backend-picks/cp-2\",\"1/428\"],[\"backend-picks/worker-1\",\"1/455\"]]"
          }
        ]
      }
    ]
  }
