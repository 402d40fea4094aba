figure:
  {
    "goal": "Switch off worker-2, then get db-0 running again",
    "draws": {"type":"nodes","components":["kube-apiserver","kube-controller-manager","kubelet"],"traffic":["heartbeat"],"podPlaces":1,"note":"eviction"},
    "experiment": [{"uses":["worker-2"],"label":"Switch off worker-2"},{"uses":["taint"],"label":"Mark the node out of service"}],
    "panels": [{"id":"stateful-pod","cluster":"stacked-1-2"}],
    "controls": [{"id":"worker-2","label":"Power of worker-2","isSwitch":true},{"id":"taint","label":"Mark the node out of service","isSwitch":false}],
    "isCyclic": false,
    "clips": [
      {
        "frames": [
          {
            "atMs": 0,
            "patch": {
              "text": "**Each kubelet sends a heartbeat every 10 seconds.**",
              "speed": 1,
              "isGoalMet": false,
              "off": ["taint"],
              "panels": [
                {
                  "atUs": 38530000,
                  "text": "**Each kubelet sends a heartbeat every 10 seconds.**",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":true}
                  ],
                  "components": [
                    {"host":"cp-1","name":"kube-apiserver","status":"running"},
                    {"host":"cp-1","name":"kube-controller-manager","status":"running","role":"leader"},
                    {"host":"cp-1","name":"kubelet","status":"running"},
                    {"host":"worker-1","name":"kubelet","status":"running"},
                    {"host":"worker-2","name":"kubelet","status":"running"}
                  ],
                  "etcd": {"members":1,"available":1,"needed":1,"hasQuorum":true},
                  "backends": [],
                  "verdicts": {},
                  "pods": [{"name":"db-0","status":"Running","isReady":true,"isRunning":true,"restarts":0,"isNew":false,"node":"worker-2","ip":"10.244.1.2"}],
                  "rules": [],
                  "wantedPods": 1,
                  "milestones": [{"label":"Node is NotReady"},{"label":"Pod is evicted"},{"label":"New pod is ready"}]
                }
              ]
            }
          }
        ],
        "requests": [],
        "durationMs": 250,
        "loop": [
          {"atMs":8409,"kind":"heartbeat","hops":["worker-1/kubelet","lb/haproxy","cp-1/kube-apiserver"],"panel":0},
          {"atMs":8567,"kind":"heartbeat","hops":["worker-2/kubelet","lb/haproxy","cp-1/kube-apiserver"],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [],
        "runs": [
          {
            "endUs": 50530000,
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
                  "path": "/root/db.yaml",
                  "text": "apiVersion: apps/v1\nkind: StatefulSet\nmetadata:\n  name: db\nspec:\n  selector:\n    matchLabels:\n      app: db\n  template:\n    metadata:\n      labels:\n        app: db\n    spec:\n      containers:\n      - name: db\n        image: nginx\n"
                },
                "isAtPrompt": true
              },
              {
                "atUs": 26380000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl cordon worker-1\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl cordon worker-1","code":0}]
              },
              {
                "atUs": 26430000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl apply -f db.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl apply -f db.yaml","code":0}],
                "decisions": [["node/default/db-0","worker-2"]]
              },
              {
                "atUs": 26480000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl rollout status statefulset/db\r"},
                "isAtPrompt": true,
                "decisions": [["ip/default/db-0","10.244.1.2"]],
                "results": [{"machine":"workstation","line":"kubectl rollout status statefulset/db","code":0}]
              },
              {
                "atUs": 27480000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl uncordon worker-1\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl uncordon worker-1","code":0}]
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
              "text": "**`kubectl` works.** worker-2 is off.",
              "speed": 1,
              "isGoalMet": false,
              "off": ["worker-2","taint"],
              "panels": [
                {
                  "atUs": 50530000,
                  "text": "**`kubectl` works.** worker-2 is off.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":false}
                  ],
                  "components": [
                    {"host":"cp-1","name":"kube-apiserver","status":"running"},
                    {"host":"cp-1","name":"kube-controller-manager","status":"running","role":"leader"},
                    {"host":"cp-1","name":"kubelet","status":"running"},
                    {"host":"worker-1","name":"kubelet","status":"running"},
                    {"host":"worker-2","name":"kubelet","status":"off"}
                  ],
                  "etcd": {"members":1,"available":1,"needed":1,"hasQuorum":true},
                  "backends": [],
                  "verdicts": {},
                  "pods": [{"name":"db-0","status":"Running","isReady":true,"isRunning":false,"restarts":0,"isNew":false,"node":"worker-2","ip":"10.244.1.2"}],
                  "rules": [],
                  "wantedPods": 1,
                  "milestones": [{"label":"Node is NotReady"},{"label":"Pod is evicted"},{"label":"New pod is ready"}]
                }
              ]
            }
          },
          {"atMs":8000,"patch":{"panels":{"0":{"atUs":58530000,"hosts":{"3":{"silentSinceUs":47347655}}}}}}
        ],
        "requests": [{"atMs":6895,"kind":"heartbeat","hops":["worker-1/kubelet","lb/haproxy","cp-1/kube-apiserver"],"panel":0}],
        "durationMs": 8250,
        "loop": [{"atMs":8979,"kind":"heartbeat","hops":["worker-1/kubelet","lb/haproxy","cp-1/kube-apiserver"],"panel":0}],
        "loopMs": 11000,
        "uses": [{"id":"worker-2","atUs":50530000}],
        "runs": [
          {
            "endUs": 70530000,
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
                  "path": "/root/db.yaml",
                  "text": "apiVersion: apps/v1\nkind: StatefulSet\nmetadata:\n  name: db\nspec:\n  selector:\n    matchLabels:\n      app: db\n  template:\n    metadata:\n      labels:\n        app: db\n    spec:\n      containers:\n      - name: db\n        image: nginx\n"
                },
                "isAtPrompt": true
              },
              {
                "atUs": 26380000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl cordon worker-1\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl cordon worker-1","code":0}]
              },
              {
                "atUs": 26430000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl apply -f db.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl apply -f db.yaml","code":0}],
                "decisions": [["node/default/db-0","worker-2"]]
              },
              {
                "atUs": 26480000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl rollout status statefulset/db\r"},
                "isAtPrompt": true,
                "decisions": [["ip/default/db-0","10.244.1.2"]],
                "results": [{"machine":"workstation","line":"kubectl rollout status statefulset/db","code":0}]
              },
              {
                "atUs": 27480000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl uncordon worker-1\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl uncordon worker-1","code":0}]
              },
              {"atUs":50530000,"input":{"type":"fault","fault":{"kind":"power-off","machine":"worker-2"}},"isAtPrompt":true}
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
              "text": "**`kubectl` works.** worker-2 is off.",
              "speed": 1,
              "isGoalMet": false,
              "off": ["worker-2","taint"],
              "panels": [
                {
                  "atUs": 70530000,
                  "text": "**`kubectl` works.** worker-2 is off.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":false,"silentSinceUs":47347655}
                  ],
                  "components": [
                    {"host":"cp-1","name":"kube-apiserver","status":"running"},
                    {"host":"cp-1","name":"kube-controller-manager","status":"running","role":"leader"},
                    {"host":"cp-1","name":"kubelet","status":"running"},
                    {"host":"worker-1","name":"kubelet","status":"running"},
                    {"host":"worker-2","name":"kubelet","status":"off"}
                  ],
                  "etcd": {"members":1,"available":1,"needed":1,"hasQuorum":true},
                  "backends": [],
                  "verdicts": {},
                  "pods": [{"name":"db-0","status":"Running","isReady":true,"isRunning":false,"restarts":0,"isNew":false,"node":"worker-2","ip":"10.244.1.2"}],
                  "rules": [],
                  "wantedPods": 1,
                  "milestones": [{"label":"Node is NotReady"},{"label":"Pod is evicted"},{"label":"New pod is ready"}]
                }
              ]
            }
          }
        ],
        "requests": [],
        "durationMs": 250,
        "loop": [{"atMs":7162,"kind":"heartbeat","hops":["worker-1/kubelet","lb/haproxy","cp-1/kube-apiserver"],"panel":0}],
        "loopMs": 11000,
        "uses": [{"id":"worker-2","atUs":50530000}],
        "runs": [
          {
            "endUs": 82530000,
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
                  "path": "/root/db.yaml",
                  "text": "apiVersion: apps/v1\nkind: StatefulSet\nmetadata:\n  name: db\nspec:\n  selector:\n    matchLabels:\n      app: db\n  template:\n    metadata:\n      labels:\n        app: db\n    spec:\n      containers:\n      - name: db\n        image: nginx\n"
                },
                "isAtPrompt": true
              },
              {
                "atUs": 26380000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl cordon worker-1\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl cordon worker-1","code":0}]
              },
              {
                "atUs": 26430000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl apply -f db.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl apply -f db.yaml","code":0}],
                "decisions": [["node/default/db-0","worker-2"]]
              },
              {
                "atUs": 26480000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl rollout status statefulset/db\r"},
                "isAtPrompt": true,
                "decisions": [["ip/default/db-0","10.244.1.2"]],
                "results": [{"machine":"workstation","line":"kubectl rollout status statefulset/db","code":0}]
              },
              {
                "atUs": 27480000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl uncordon worker-1\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl uncordon worker-1","code":0}]
              },
              {"atUs":50530000,"input":{"type":"fault","fault":{"kind":"power-off","machine":"worker-2"}},"isAtPrompt":true}
            ],
            "seed": "stacked-1-2;revision=2;generation=9;decisions=[[\"etcd-leader\",\"cp-1\"],[\"lease/kube-scheduler\",\"cp-1\"],[\"lease/kube-controller-manager\",\"cp-1\"],[\"cidr/cp-1\",\"10.244.0.0/24\"],[\"node/kube-system/coredns-5f666556b4-jcqxw\",\"cp-1\"],[\"node/kube-system/coredns-5f666556b4-bxnx7\",\"cp-1\"],[\"ip/kube-system/coredns-5f666556b4-bxnx7\",\"10.244.0.2\"],[\"ip/kube-system/coredns-5f666556b4-jcqxw\",\"10.244.0.3\"],[\"backend-picks/cp-1\",\"1/351\"],[\"cidr/worker-2\",\"10.244.1.0/24\"],[\"cidr/worker-1\",\"10.244.2.0/24\"],[\"backend-picks/worker-2\",\"1/431\"],[\"backend-picks/worker-1\",\"1/412\"]]"
          }
        ]
      }
    ]
  }
