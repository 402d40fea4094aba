figure:
  {
    "goal": "Stop CoreDNS",
    "draws": {"type":"dns","traffic":["name","ip"]},
    "experiment": [{"uses":["coredns"],"label":"Stop CoreDNS"},{"uses":["coredns"],"label":"Start CoreDNS"}],
    "panels": [{"id":"coredns-off","cluster":"stacked-1-2"}],
    "controls": [{"id":"coredns","label":"CoreDNS","isSwitch":true}],
    "isCyclic": true,
    "clips": [
      {
        "frames": [
          {
            "atMs": 0,
            "patch": {
              "text": "**A pod calls the `shop` Service in two ways.** Only a call by name needs CoreDNS.",
              "speed": 1,
              "isGoalMet": false,
              "off": [],
              "panels": [
                {
                  "atUs": 41780000,
                  "text": "**A pod calls the `shop` Service in two ways.** Only a call by name needs CoreDNS.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":true}
                  ],
                  "components": [],
                  "etcd": {"members":1,"available":1,"needed":1,"hasQuorum":true},
                  "backends": [],
                  "verdicts": {"name":"works","ip":"works"},
                  "pods": [
                    {"name":"shop","status":"Running","isReady":true,"isRunning":true,"restarts":0,"isNew":false,"node":"worker-2","ip":"10.244.1.2"},
                    {"name":"client","status":"Running","isReady":true,"isRunning":true,"restarts":0,"isNew":false,"node":"worker-1","ip":"10.244.2.2"}
                  ],
                  "rules": ["10.244.1.2"],
                  "wantedPods": 1,
                  "dnsPods": 2
                }
              ]
            }
          }
        ],
        "requests": [
          {"atMs":0,"kind":"ip","hops":["ip","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":0,"kind":"name","hops":["name","dns"],"followUps":[[{"hops":["name","worker-1/rules","pod/10.244.1.2"]}]],"panel":0}
        ],
        "durationMs": 250,
        "loop": [
          {"atMs":750,"kind":"ip","hops":["ip","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":750,"kind":"name","hops":["name","dns"],"followUps":[[{"hops":["name","worker-1/rules","pod/10.244.1.2"]}]],"panel":0},
          {"atMs":1750,"kind":"ip","hops":["ip","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":1750,"kind":"name","hops":["name","dns"],"followUps":[[{"hops":["name","worker-1/rules","pod/10.244.1.2"]}]],"panel":0},
          {"atMs":2750,"kind":"ip","hops":["ip","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":2750,"kind":"name","hops":["name","dns"],"followUps":[[{"hops":["name","worker-1/rules","pod/10.244.1.2"]}]],"panel":0},
          {"atMs":3750,"kind":"ip","hops":["ip","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":3750,"kind":"name","hops":["name","dns"],"followUps":[[{"hops":["name","worker-1/rules","pod/10.244.1.2"]}]],"panel":0},
          {"atMs":4750,"kind":"ip","hops":["ip","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":4750,"kind":"name","hops":["name","dns"],"followUps":[[{"hops":["name","worker-1/rules","pod/10.244.1.2"]}]],"panel":0},
          {"atMs":5750,"kind":"ip","hops":["ip","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":5750,"kind":"name","hops":["name","dns"],"followUps":[[{"hops":["name","worker-1/rules","pod/10.244.1.2"]}]],"panel":0},
          {"atMs":6750,"kind":"ip","hops":["ip","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":6750,"kind":"name","hops":["name","dns"],"followUps":[[{"hops":["name","worker-1/rules","pod/10.244.1.2"]}]],"panel":0},
          {"atMs":7750,"kind":"ip","hops":["ip","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":7750,"kind":"name","hops":["name","dns"],"followUps":[[{"hops":["name","worker-1/rules","pod/10.244.1.2"]}]],"panel":0},
          {"atMs":8750,"kind":"ip","hops":["ip","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":8750,"kind":"name","hops":["name","dns"],"followUps":[[{"hops":["name","worker-1/rules","pod/10.244.1.2"]}]],"panel":0},
          {"atMs":9750,"kind":"ip","hops":["ip","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":9750,"kind":"name","hops":["name","dns"],"followUps":[[{"hops":["name","worker-1/rules","pod/10.244.1.2"]}]],"panel":0},
          {"atMs":10750,"kind":"ip","hops":["ip","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":10750,"kind":"name","hops":["name","dns"],"followUps":[[{"hops":["name","worker-1/rules","pod/10.244.1.2"]}]],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [],
        "runs": [
          {
            "endUs": 53780000,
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
                  "text": "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: shop\nspec:\n  replicas: 1\n  selector:\n    matchLabels:\n      app: shop\n  template:\n    metadata:\n      labels:\n        app: shop\n    spec:\n      containers:\n      - name: nginx\n        image: nginx\n"
                },
                "isAtPrompt": true
              },
              {
                "atUs": 26380000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl apply -f shop.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl apply -f shop.yaml","code":0}],
                "decisions": [["node/default/shop-679786b6f9-w85lv","worker-2"]]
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
                "decisions": [["ip/default/shop-679786b6f9-w85lv","10.244.1.2"]],
                "results": [{"machine":"workstation","line":"kubectl rollout status deployment/shop","code":0}]
              },
              {
                "atUs": 29430000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl run client --image=busybox -- sleep infinity\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl run client --image=busybox -- sleep infinity","code":0}],
                "decisions": [["node/default/client","worker-1"]]
              },
              {
                "atUs": 29480000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl wait --for=condition=Ready pod/client\r"},
                "isAtPrompt": true,
                "decisions": [["ip/default/client","10.244.2.2"]],
                "results": [{"machine":"workstation","line":"kubectl wait --for=condition=Ready pod/client","code":0}]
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
              "text": "**The CoreDNS pods are shutting down.**",
              "speed": 4,
              "isGoalMet": false,
              "off": ["coredns"],
              "panels": [
                {
                  "atUs": 53830000,
                  "text": "**The CoreDNS pods are shutting down.**",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":true}
                  ],
                  "components": [],
                  "etcd": {"members":1,"available":1,"needed":1,"hasQuorum":true},
                  "backends": [],
                  "verdicts": {"name":"works","ip":"works"},
                  "pods": [
                    {"name":"shop","status":"Running","isReady":true,"isRunning":true,"restarts":0,"isNew":false,"node":"worker-2","ip":"10.244.1.2"},
                    {"name":"client","status":"Running","isReady":true,"isRunning":true,"restarts":0,"isNew":false,"node":"worker-1","ip":"10.244.2.2"}
                  ],
                  "rules": ["10.244.1.2"],
                  "wantedPods": 1,
                  "dnsPods": 0
                }
              ]
            }
          },
          {
            "atMs": 1250,
            "patch": {
              "text": "**The client can’t look up `shop`.** The shop is healthy, and its IP address still works.",
              "speed": 1,
              "isGoalMet": true,
              "panels": {"0":{"atUs":58830000,"text":"**The client can’t look up `shop`.** The shop is healthy, and its IP address still works.","verdicts":{"name":"fails"}}}
            }
          }
        ],
        "requests": [
          {"atMs":238,"kind":"ip","hops":["ip","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":238,"kind":"name","hops":["name","dns"],"followUps":[[{"hops":["name","worker-1/rules","pod/10.244.1.2"]}]],"panel":0},
          {"atMs":1238,"kind":"ip","hops":["ip","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":1238,"kind":"name","hops":["name","dns"],"followUps":[[{"hops":["name","worker-1/rules","pod/10.244.1.2"]}]],"panel":0}
        ],
        "durationMs": 1500,
        "loop": [
          {"atMs":700,"kind":"name","hops":["name","dns"],"error":"Temporary failure in name resolution","panel":0},
          {"atMs":700,"kind":"ip","hops":["ip","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":1700,"kind":"name","hops":["name","dns"],"error":"Temporary failure in name resolution","panel":0},
          {"atMs":1700,"kind":"ip","hops":["ip","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":2700,"kind":"name","hops":["name","dns"],"error":"Temporary failure in name resolution","panel":0},
          {"atMs":2700,"kind":"ip","hops":["ip","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":3700,"kind":"name","hops":["name","dns"],"error":"Temporary failure in name resolution","panel":0},
          {"atMs":3700,"kind":"ip","hops":["ip","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":4700,"kind":"name","hops":["name","dns"],"error":"Temporary failure in name resolution","panel":0},
          {"atMs":4700,"kind":"ip","hops":["ip","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":5700,"kind":"name","hops":["name","dns"],"error":"Temporary failure in name resolution","panel":0},
          {"atMs":5700,"kind":"ip","hops":["ip","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":6700,"kind":"name","hops":["name","dns"],"error":"Temporary failure in name resolution","panel":0},
          {"atMs":6700,"kind":"ip","hops":["ip","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":7700,"kind":"name","hops":["name","dns"],"error":"Temporary failure in name resolution","panel":0},
          {"atMs":7700,"kind":"ip","hops":["ip","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":8700,"kind":"name","hops":["name","dns"],"error":"Temporary failure in name resolution","panel":0},
          {"atMs":8700,"kind":"ip","hops":["ip","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":9700,"kind":"name","hops":["name","dns"],"error":"Temporary failure in name resolution","panel":0},
          {"atMs":9700,"kind":"ip","hops":["ip","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":10700,"kind":"name","hops":["name","dns"],"error":"Temporary failure in name resolution","panel":0},
          {"atMs":10700,"kind":"ip","hops":["ip","worker-1/rules","pod/10.244.1.2"],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [{"id":"coredns","atUs":53780000}],
        "runs": [
          {
            "endUs": 70830000,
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
                  "text": "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: shop\nspec:\n  replicas: 1\n  selector:\n    matchLabels:\n      app: shop\n  template:\n    metadata:\n      labels:\n        app: shop\n    spec:\n      containers:\n      - name: nginx\n        image: nginx\n"
                },
                "isAtPrompt": true
              },
              {
                "atUs": 26380000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl apply -f shop.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl apply -f shop.yaml","code":0}],
                "decisions": [["node/default/shop-679786b6f9-w85lv","worker-2"]]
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
                "decisions": [["ip/default/shop-679786b6f9-w85lv","10.244.1.2"]],
                "results": [{"machine":"workstation","line":"kubectl rollout status deployment/shop","code":0}]
              },
              {
                "atUs": 29430000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl run client --image=busybox -- sleep infinity\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl run client --image=busybox -- sleep infinity","code":0}],
                "decisions": [["node/default/client","worker-1"]]
              },
              {
                "atUs": 29480000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl wait --for=condition=Ready pod/client\r"},
                "isAtPrompt": true,
                "decisions": [["ip/default/client","10.244.2.2"]],
                "results": [{"machine":"workstation","line":"kubectl wait --for=condition=Ready pod/client","code":0}]
              },
              {
                "atUs": 53780000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl -n kube-system scale deployment coredns --replicas=0\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl -n kube-system scale deployment coredns --replicas=0","code":0}]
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
              "text": "**New CoreDNS pods are starting.** Lookups work again once one is ready.",
              "speed": 0.62,
              "isGoalMet": false,
              "off": [],
              "panels": [
                {
                  "atUs": 70880000,
                  "text": "**New CoreDNS pods are starting.** Lookups work again once one is ready.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":true}
                  ],
                  "components": [],
                  "etcd": {"members":1,"available":1,"needed":1,"hasQuorum":true},
                  "backends": [],
                  "verdicts": {"name":"fails","ip":"works"},
                  "pods": [
                    {"name":"shop","status":"Running","isReady":true,"isRunning":true,"restarts":0,"isNew":false,"node":"worker-2","ip":"10.244.1.2"},
                    {"name":"client","status":"Running","isReady":true,"isRunning":true,"restarts":0,"isNew":false,"node":"worker-1","ip":"10.244.2.2"}
                  ],
                  "rules": ["10.244.1.2"],
                  "wantedPods": 1,
                  "dnsPods": 0
                }
              ]
            }
          },
          {
            "atMs": 3349,
            "patch": {
              "text": "**A pod calls the `shop` Service in two ways.** Only a call by name needs CoreDNS.",
              "speed": 1,
              "panels": {"0":{"atUs":72130000,"text":"**A pod calls the `shop` Service in two ways.** Only a call by name needs CoreDNS.","verdicts":{"name":"works"},"dnsPods":1}}
            }
          },
          {"atMs":12349,"patch":{"panels":{"0":{"atUs":81130000,"dnsPods":2}}}}
        ],
        "requests": [
          {"atMs":1449,"kind":"name","hops":["name","dns"],"error":"Temporary failure in name resolution","panel":0},
          {"atMs":1449,"kind":"ip","hops":["ip","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":3999,"kind":"ip","hops":["ip","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":3999,"kind":"name","hops":["name","dns"],"followUps":[[{"hops":["name","worker-1/rules","pod/10.244.1.2"]}]],"panel":0},
          {"atMs":4999,"kind":"ip","hops":["ip","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":4999,"kind":"name","hops":["name","dns"],"followUps":[[{"hops":["name","worker-1/rules","pod/10.244.1.2"]}]],"panel":0},
          {"atMs":5999,"kind":"ip","hops":["ip","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":5999,"kind":"name","hops":["name","dns"],"followUps":[[{"hops":["name","worker-1/rules","pod/10.244.1.2"]}]],"panel":0},
          {"atMs":6999,"kind":"ip","hops":["ip","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":6999,"kind":"name","hops":["name","dns"],"followUps":[[{"hops":["name","worker-1/rules","pod/10.244.1.2"]}]],"panel":0},
          {"atMs":7999,"kind":"ip","hops":["ip","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":7999,"kind":"name","hops":["name","dns"],"followUps":[[{"hops":["name","worker-1/rules","pod/10.244.1.2"]}]],"panel":0},
          {"atMs":8999,"kind":"ip","hops":["ip","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":8999,"kind":"name","hops":["name","dns"],"followUps":[[{"hops":["name","worker-1/rules","pod/10.244.1.2"]}]],"panel":0},
          {"atMs":9999,"kind":"ip","hops":["ip","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":9999,"kind":"name","hops":["name","dns"],"followUps":[[{"hops":["name","worker-1/rules","pod/10.244.1.2"]}]],"panel":0},
          {"atMs":10999,"kind":"ip","hops":["ip","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":10999,"kind":"name","hops":["name","dns"],"followUps":[[{"hops":["name","worker-1/rules","pod/10.244.1.2"]}]],"panel":0},
          {"atMs":11999,"kind":"ip","hops":["ip","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":11999,"kind":"name","hops":["name","dns"],"followUps":[[{"hops":["name","worker-1/rules","pod/10.244.1.2"]}]],"panel":0}
        ],
        "durationMs": 12599,
        "loop": [
          {"atMs":400,"kind":"ip","hops":["ip","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":400,"kind":"name","hops":["name","dns"],"followUps":[[{"hops":["name","worker-1/rules","pod/10.244.1.2"]}]],"panel":0},
          {"atMs":1400,"kind":"ip","hops":["ip","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":1400,"kind":"name","hops":["name","dns"],"followUps":[[{"hops":["name","worker-1/rules","pod/10.244.1.2"]}]],"panel":0},
          {"atMs":2400,"kind":"ip","hops":["ip","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":2400,"kind":"name","hops":["name","dns"],"followUps":[[{"hops":["name","worker-1/rules","pod/10.244.1.2"]}]],"panel":0},
          {"atMs":3400,"kind":"ip","hops":["ip","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":3400,"kind":"name","hops":["name","dns"],"followUps":[[{"hops":["name","worker-1/rules","pod/10.244.1.2"]}]],"panel":0},
          {"atMs":4400,"kind":"ip","hops":["ip","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":4400,"kind":"name","hops":["name","dns"],"followUps":[[{"hops":["name","worker-1/rules","pod/10.244.1.2"]}]],"panel":0},
          {"atMs":5400,"kind":"ip","hops":["ip","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":5400,"kind":"name","hops":["name","dns"],"followUps":[[{"hops":["name","worker-1/rules","pod/10.244.1.2"]}]],"panel":0},
          {"atMs":6400,"kind":"ip","hops":["ip","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":6400,"kind":"name","hops":["name","dns"],"followUps":[[{"hops":["name","worker-1/rules","pod/10.244.1.2"]}]],"panel":0},
          {"atMs":7400,"kind":"ip","hops":["ip","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":7400,"kind":"name","hops":["name","dns"],"followUps":[[{"hops":["name","worker-1/rules","pod/10.244.1.2"]}]],"panel":0},
          {"atMs":8400,"kind":"ip","hops":["ip","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":8400,"kind":"name","hops":["name","dns"],"followUps":[[{"hops":["name","worker-1/rules","pod/10.244.1.2"]}]],"panel":0},
          {"atMs":9400,"kind":"ip","hops":["ip","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":9400,"kind":"name","hops":["name","dns"],"followUps":[[{"hops":["name","worker-1/rules","pod/10.244.1.2"]}]],"panel":0},
          {"atMs":10400,"kind":"ip","hops":["ip","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":10400,"kind":"name","hops":["name","dns"],"followUps":[[{"hops":["name","worker-1/rules","pod/10.244.1.2"]}]],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [{"id":"coredns","atUs":53780000},{"id":"coredns","atUs":70830000}],
        "runs": [
          {
            "endUs": 93130000,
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
                  "text": "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: shop\nspec:\n  replicas: 1\n  selector:\n    matchLabels:\n      app: shop\n  template:\n    metadata:\n      labels:\n        app: shop\n    spec:\n      containers:\n      - name: nginx\n        image: nginx\n"
                },
                "isAtPrompt": true
              },
              {
                "atUs": 26380000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl apply -f shop.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl apply -f shop.yaml","code":0}],
                "decisions": [["node/default/shop-679786b6f9-w85lv","worker-2"]]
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
                "decisions": [["ip/default/shop-679786b6f9-w85lv","10.244.1.2"]],
                "results": [{"machine":"workstation","line":"kubectl rollout status deployment/shop","code":0}]
              },
              {
                "atUs": 29430000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl run client --image=busybox -- sleep infinity\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl run client --image=busybox -- sleep infinity","code":0}],
                "decisions": [["node/default/client","worker-1"]]
              },
              {
                "atUs": 29480000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl wait --for=condition=Ready pod/client\r"},
                "isAtPrompt": true,
                "decisions": [["ip/default/client","10.244.2.2"]],
                "results": [{"machine":"workstation","line":"kubectl wait --for=condition=Ready pod/client","code":0}]
              },
              {
                "atUs": 53780000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl -n kube-system scale deployment coredns --replicas=0\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl -n kube-system scale deployment coredns --replicas=0","code":0}]
              },
              {
                "atUs": 70830000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl -n kube-system scale deployment coredns --replicas=2\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl -n kube-system scale deployment coredns --replicas=2","code":0}],
                "decisions": [
                  ["node/kube-system/coredns-5f666556b4-vjsks","worker-2"],
                  ["node/kube-system/coredns-5f666556b4-vjg2f","worker-1"],
                  ["ip/kube-system/coredns-5f666556b4-vjsks","10.244.1.3"],
                  ["ip/kube-system/coredns-5f666556b4-vjg2f","10.244.2.3"]
                ]
              }
            ],
            "seed": "stacked-1-2;revision=2;generation=9;decisions=[[\"etcd-leader\",\"cp-1\"],[\"lease/kube-scheduler\",\"cp-1\"],[\"lease/kube-controller-manager\",\"cp-1\"],[\"cidr/cp-1\",\"10.244.0.0/24\"],[\"node/kube-system/coredns-5f666556b4-jcqxw\",\"cp-1\"],[\"node/kube-system/coredns-5f666556b4-bxnx7\",\"cp-1\"],[\"ip/kube-system/coredns-5f666556b4-bxnx7\",\"10.244.0.2\"],[\"ip/kube-system/coredns-5f666556b4-jcqxw\",\"10.244.0.3\"],[\"backend-picks/cp-1\",\"1/351\"],[\"cidr/worker-2\",\"10.244.1.0/24\"],[\"cidr/worker-1\",\"10.244.2.0/24\"],[\"backend-picks/worker-2\",\"1/431\"],[\"backend-picks/worker-1\",\"1/412\"]]"
          }
        ]
      }
    ]
  }
