figure:
  {
    "goal": "Ask the API server for a pod",
    "draws": {"type":"nodes","components":["kubelet","kube-apiserver"],"traffic":["pods"],"note":"record"},
    "experiment": [{"uses":["create"],"label":"Create a pod on worker-2"}],
    "panels": [{"id":"pod-on-node","cluster":"stacked-1-2"}],
    "controls": [{"id":"create","label":"Create a pod on worker-2","isSwitch":false}],
    "isCyclic": false,
    "clips": [
      {
        "frames": [
          {
            "atMs": 0,
            "patch": {
              "text": "**This cluster has no pods yet.** Each kubelet is watching the API server.",
              "speed": 1,
              "isGoalMet": false,
              "off": [],
              "panels": [
                {
                  "atUs": 42380000,
                  "text": "**This cluster has no pods yet.** Each kubelet is watching the API server.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":true}
                  ],
                  "components": [
                    {"host":"cp-1","name":"kube-apiserver","status":"running"},
                    {"host":"cp-1","name":"kubelet","status":"running"},
                    {"host":"worker-1","name":"kubelet","status":"running"},
                    {"host":"worker-2","name":"kubelet","status":"running"}
                  ],
                  "etcd": {"members":1,"available":1,"needed":1,"hasQuorum":true},
                  "backends": [],
                  "verdicts": {},
                  "pods": [],
                  "rules": [],
                  "wantedPods": 0
                }
              ]
            }
          }
        ],
        "requests": [],
        "durationMs": 250,
        "loop": [],
        "loopMs": 11000,
        "uses": [],
        "runs": [
          {
            "endUs": 54380000,
            "record": [
              {
                "atUs": 26280000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl delete -f web.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl delete -f web.yaml","code":0}]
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
              "text": "**This cluster has no pods yet.** Each kubelet is watching the API server.",
              "speed": 1,
              "isGoalMet": false,
              "off": ["create"],
              "panels": [
                {
                  "atUs": 54381917,
                  "text": "**This cluster has no pods yet.** Each kubelet is watching the API server.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":true}
                  ],
                  "components": [
                    {"host":"cp-1","name":"kube-apiserver","status":"running"},
                    {"host":"cp-1","name":"kubelet","status":"running"},
                    {"host":"worker-1","name":"kubelet","status":"running"},
                    {"host":"worker-2","name":"kubelet","status":"running"}
                  ],
                  "etcd": {"members":1,"available":1,"needed":1,"hasQuorum":true},
                  "backends": [],
                  "verdicts": {},
                  "pods": [],
                  "rules": [],
                  "wantedPods": 0,
                  "deed": "created a pod"
                }
              ]
            }
          },
          {
            "atMs": 1300,
            "patch": {
              "text": "**The API server records the pod.** The kubelet on worker-2 is watching, and starts it.",
              "panels": {"0":{"atUs":54384465,"pods":[{"name":"shop","status":"Pending","isReady":false,"isRunning":false,"restarts":0,"isNew":true,"node":"worker-2"}]}}
            }
          },
          {
            "atMs": 2600,
            "patch": {
              "speed": 0.5,
              "panels": {
                "0": {"atUs":54430000,"text":"**The API server records the pod.** The kubelet on worker-2 is watching, and starts it.","pods":{"0":{"status":"ContainerCreating"}}}
              }
            }
          },
          {
            "atMs": 4600,
            "patch": {
              "text": "**The pod is running**, and you never logged in to worker-2.",
              "speed": 1,
              "isGoalMet": true,
              "panels": {
                "0": {
                  "atUs": 55430000,
                  "text": "**The pod is running**, and you never logged in to worker-2.",
                  "pods": {"0":{"status":"Running","isReady":true,"isRunning":true,"ip":"10.244.1.2"}}
                }
              }
            }
          }
        ],
        "requests": [
          {"atMs":0,"kind":"pods","hops":["you","lb/haproxy","cp-1/kube-apiserver"],"panel":0},
          {"atMs":1300,"kind":"pods","hops":["cp-1/kube-apiserver","lb/haproxy","worker-2/kubelet"],"panel":0}
        ],
        "durationMs": 4850,
        "loop": [],
        "loopMs": 11000,
        "uses": [{"id":"create","atUs":54380000}],
        "runs": [
          {
            "endUs": 67430000,
            "record": [
              {
                "atUs": 26280000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl delete -f web.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl delete -f web.yaml","code":0}]
              },
              {
                "atUs": 54380000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl run shop --image=nginx --overrides='{\"spec\":{\"nodeName\":\"worker-2\"}}'\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl run shop --image=nginx --overrides='{\"spec\":{\"nodeName\":\"worker-2\"}}'","code":0}],
                "decisions": [["ip/default/shop","10.244.1.2"]]
              }
            ],
            "seed": "stacked-1-2;revision=2;generation=9;decisions=[[\"etcd-leader\",\"cp-1\"],[\"lease/kube-scheduler\",\"cp-1\"],[\"lease/kube-controller-manager\",\"cp-1\"],[\"cidr/cp-1\",\"10.244.0.0/24\"],[\"node/kube-system/coredns-5f666556b4-jcqxw\",\"cp-1\"],[\"node/kube-system/coredns-5f666556b4-bxnx7\",\"cp-1\"],[\"ip/kube-system/coredns-5f666556b4-bxnx7\",\"10.244.0.2\"],[\"ip/kube-system/coredns-5f666556b4-jcqxw\",\"10.244.0.3\"],[\"backend-picks/cp-1\",\"1/351\"],[\"cidr/worker-2\",\"10.244.1.0/24\"],[\"cidr/worker-1\",\"10.244.2.0/24\"],[\"backend-picks/worker-2\",\"1/431\"],[\"backend-picks/worker-1\",\"1/412\"]]"
          }
        ]
      }
    ]
  }
