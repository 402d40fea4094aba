figure:
  {
    "goal": "Make one pod unhealthy, and watch the rules",
    "draws": {"type":"service","traffic":["app"],"podPlaces":2},
    "experiment": [{"uses":["health"],"label":"Make a pod unhealthy"},{"uses":["health"],"label":"Fix the pod"}],
    "panels": [{"id":"unready-pod","cluster":"stacked-1-2"}],
    "controls": [{"id":"health","label":"Health of the pod on worker-2","isSwitch":true}],
    "isCyclic": true,
    "clips": [
      {
        "frames": [
          {
            "atMs": 0,
            "patch": {
              "text": "**Both pods are ready**, so kube-proxy has written a rule for each.",
              "speed": 1,
              "isGoalMet": false,
              "off": [],
              "panels": [
                {
                  "atUs": 40730000,
                  "text": "**Both pods are ready**, so kube-proxy has written a rule for each.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":true}
                  ],
                  "components": [
                    {"host":"cp-1","name":"kube-proxy","status":"running"},
                    {"host":"worker-1","name":"kube-proxy","status":"running"},
                    {"host":"worker-2","name":"kube-proxy","status":"running"}
                  ],
                  "etcd": {"members":1,"available":1,"needed":1,"hasQuorum":true},
                  "backends": [],
                  "verdicts": {"app":"works"},
                  "pods": [
                    {"name":"shop","status":"Running","isReady":true,"isRunning":true,"restarts":0,"isNew":false,"node":"worker-2","ip":"10.244.1.2"},
                    {"name":"shop","status":"Running","isReady":true,"isRunning":true,"restarts":0,"isNew":false,"node":"worker-1","ip":"10.244.2.2"}
                  ],
                  "rules": ["10.244.1.2","10.244.2.2"],
                  "wantedPods": 2
                }
              ]
            }
          }
        ],
        "requests": [{"atMs":0,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0}],
        "durationMs": 250,
        "loop": [
          {"atMs":750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":1750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":2750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":3750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":4750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":5750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":6750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":7750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":8750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":9750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":10750,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [],
        "runs": [
          {
            "endUs": 52730000,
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
                  "text": "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: shop\nspec:\n  replicas: 2\n  selector:\n    matchLabels:\n      app: shop\n  template:\n    metadata:\n      labels:\n        app: shop\n    spec:\n      containers:\n      - name: nginx\n        image: nginx\n        readinessProbe:\n          httpGet:\n            path: /\n            port: 80\n          periodSeconds: 4\n"
                },
                "isAtPrompt": true
              },
              {
                "atUs": 26380000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl apply -f shop.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl apply -f shop.yaml","code":0}],
                "decisions": [["node/default/shop-58c8dbb45f-2xfsc","worker-2"],["node/default/shop-58c8dbb45f-qsdc7","worker-1"]]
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
                "decisions": [["ip/default/shop-58c8dbb45f-2xfsc","10.244.1.2"],["ip/default/shop-58c8dbb45f-qsdc7","10.244.2.2"]],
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
              "text": "**The pod returns errors**, but gets traffic until its probe has failed three times.",
              "speed": 2,
              "isGoalMet": false,
              "off": ["health"],
              "panels": [
                {
                  "atUs": 52830000,
                  "text": "**The pod returns errors**, but gets traffic until its probe has failed three times.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":true}
                  ],
                  "components": [
                    {"host":"cp-1","name":"kube-proxy","status":"running"},
                    {"host":"worker-1","name":"kube-proxy","status":"running"},
                    {"host":"worker-2","name":"kube-proxy","status":"running"}
                  ],
                  "etcd": {"members":1,"available":1,"needed":1,"hasQuorum":true},
                  "backends": [],
                  "verdicts": {"app":"unsettled"},
                  "pods": [
                    {"name":"shop","status":"Running","isReady":true,"isRunning":true,"restarts":0,"isNew":false,"node":"worker-2","ip":"10.244.1.2"},
                    {"name":"shop","status":"Running","isReady":true,"isRunning":true,"restarts":0,"isNew":false,"node":"worker-1","ip":"10.244.2.2"}
                  ],
                  "rules": ["10.244.1.2","10.244.2.2"],
                  "wantedPods": 2
                }
              ]
            }
          },
          {
            "atMs": 5850,
            "patch": {
              "text": "**The pod isn’t ready**, so kube-proxy on each node has removed it from the rules.",
              "speed": 1,
              "isGoalMet": true,
              "panels": {
                "0": {
                  "atUs": 63330000,
                  "text": "**The pod isn’t ready**, so kube-proxy on each node has removed it from the rules.",
                  "verdicts": {"app":"works"},
                  "pods": {"0":{"isReady":false}},
                  "rules": ["10.244.2.2"]
                }
              }
            }
          }
        ],
        "requests": [
          {"atMs":450,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"error":"HTTP 403","panel":0},
          {"atMs":950,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":1450,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"error":"HTTP 403","panel":0},
          {"atMs":1950,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"error":"HTTP 403","panel":0},
          {"atMs":2450,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"error":"HTTP 403","panel":0},
          {"atMs":2950,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"error":"HTTP 403","panel":0},
          {"atMs":3450,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"error":"HTTP 403","panel":0},
          {"atMs":3950,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"error":"HTTP 403","panel":0},
          {"atMs":4450,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":4950,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0}
        ],
        "durationMs": 6100,
        "loop": [
          {"atMs":150,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":1150,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":2150,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":3150,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":4150,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":5150,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":6150,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":7150,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":8150,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":9150,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":10150,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [{"id":"health","atUs":52730000}],
        "runs": [
          {
            "endUs": 75330000,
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
                  "text": "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: shop\nspec:\n  replicas: 2\n  selector:\n    matchLabels:\n      app: shop\n  template:\n    metadata:\n      labels:\n        app: shop\n    spec:\n      containers:\n      - name: nginx\n        image: nginx\n        readinessProbe:\n          httpGet:\n            path: /\n            port: 80\n          periodSeconds: 4\n"
                },
                "isAtPrompt": true
              },
              {
                "atUs": 26380000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl apply -f shop.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl apply -f shop.yaml","code":0}],
                "decisions": [["node/default/shop-58c8dbb45f-2xfsc","worker-2"],["node/default/shop-58c8dbb45f-qsdc7","worker-1"]]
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
                "decisions": [["ip/default/shop-58c8dbb45f-2xfsc","10.244.1.2"],["ip/default/shop-58c8dbb45f-qsdc7","10.244.2.2"]],
                "results": [{"machine":"workstation","line":"kubectl rollout status deployment/shop","code":0}]
              },
              {
                "atUs": 52730000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl exec shop-58c8dbb45f-2xfsc -- mv /usr/share/nginx/html/index.html /tmp/\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl exec shop-58c8dbb45f-2xfsc -- mv /usr/share/nginx/html/index.html /tmp/","code":0}]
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
              "text": "**The pod is waiting for its next probe.**",
              "speed": 1,
              "isGoalMet": false,
              "off": [],
              "panels": [
                {
                  "atUs": 75380000,
                  "text": "**The pod is waiting for its next probe.**",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":true}
                  ],
                  "components": [
                    {"host":"cp-1","name":"kube-proxy","status":"running"},
                    {"host":"worker-1","name":"kube-proxy","status":"running"},
                    {"host":"worker-2","name":"kube-proxy","status":"running"}
                  ],
                  "etcd": {"members":1,"available":1,"needed":1,"hasQuorum":true},
                  "backends": [],
                  "verdicts": {"app":"works"},
                  "pods": [
                    {"name":"shop","status":"Running","isReady":false,"isRunning":true,"restarts":0,"isNew":false,"node":"worker-2","ip":"10.244.1.2"},
                    {"name":"shop","status":"Running","isReady":true,"isRunning":true,"restarts":0,"isNew":false,"node":"worker-1","ip":"10.244.2.2"}
                  ],
                  "rules": ["10.244.2.2"],
                  "wantedPods": 2
                }
              ]
            }
          },
          {
            "atMs": 4000,
            "patch": {
              "text": "**Both pods are ready**, so kube-proxy has written a rule for each.",
              "panels": {
                "0": {"atUs":79380000,"text":"**Both pods are ready**, so kube-proxy has written a rule for each.","pods":{"0":{"isReady":true}},"rules":["10.244.1.2","10.244.2.2"]}
              }
            }
          }
        ],
        "requests": [
          {"atMs":350,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":1350,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":2350,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":3350,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0}
        ],
        "durationMs": 4250,
        "loop": [
          {"atMs":100,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":1100,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":2100,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":3100,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":4100,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":5100,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":6100,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":7100,"kind":"app","hops":["users","worker-1/rules","pod/10.244.2.2"],"panel":0},
          {"atMs":8100,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":9100,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0},
          {"atMs":10100,"kind":"app","hops":["users","worker-1/rules","pod/10.244.1.2"],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [{"id":"health","atUs":52730000},{"id":"health","atUs":75330000}],
        "runs": [
          {
            "endUs": 91380000,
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
                  "text": "apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: shop\nspec:\n  replicas: 2\n  selector:\n    matchLabels:\n      app: shop\n  template:\n    metadata:\n      labels:\n        app: shop\n    spec:\n      containers:\n      - name: nginx\n        image: nginx\n        readinessProbe:\n          httpGet:\n            path: /\n            port: 80\n          periodSeconds: 4\n"
                },
                "isAtPrompt": true
              },
              {
                "atUs": 26380000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl apply -f shop.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl apply -f shop.yaml","code":0}],
                "decisions": [["node/default/shop-58c8dbb45f-2xfsc","worker-2"],["node/default/shop-58c8dbb45f-qsdc7","worker-1"]]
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
                "decisions": [["ip/default/shop-58c8dbb45f-2xfsc","10.244.1.2"],["ip/default/shop-58c8dbb45f-qsdc7","10.244.2.2"]],
                "results": [{"machine":"workstation","line":"kubectl rollout status deployment/shop","code":0}]
              },
              {
                "atUs": 52730000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl exec shop-58c8dbb45f-2xfsc -- mv /usr/share/nginx/html/index.html /tmp/\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl exec shop-58c8dbb45f-2xfsc -- mv /usr/share/nginx/html/index.html /tmp/","code":0}]
              },
              {
                "atUs": 75330000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl exec shop-58c8dbb45f-2xfsc -- mv /tmp/index.html /usr/share/nginx/html/index.html\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl exec shop-58c8dbb45f-2xfsc -- mv /tmp/index.html /usr/share/nginx/html/index.html","code":0}]
              }
            ],
            "seed": "stacked-1-2;revision=2;generation=9;decisions=[[\"etcd-leader\",\"cp-1\"],[\"lease/kube-scheduler\",\"cp-1\"],[\"lease/kube-controller-manager\",\"cp-1\"],[\"cidr/cp-1\",\"10.244.0.0/24\"],[\"node/kube-system/coredns-5f666556b4-jcqxw\",\"cp-1\"],[\"node/kube-system/coredns-5f666556b4-bxnx7\",\"cp-1\"],[\"ip/kube-system/coredns-5f666556b4-bxnx7\",\"10.244.0.2\"],[\"ip/kube-system/coredns-5f666556b4-jcqxw\",\"10.244.0.3\"],[\"backend-picks/cp-1\",\"1/351\"],[\"cidr/worker-2\",\"10.244.1.0/24\"],[\"cidr/worker-1\",\"10.244.2.0/24\"],[\"backend-picks/worker-2\",\"1/431\"],[\"backend-picks/worker-1\",\"1/412\"]]"
          }
        ]
      }
    ]
  }
