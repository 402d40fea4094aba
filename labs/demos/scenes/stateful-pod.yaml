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
              "text": "**Its heartbeats have stopped**, but the API still lists worker-2 as Ready.",
              "speed": 8,
              "isGoalMet": false,
              "off": ["worker-2","taint"],
              "panels": [
                {
                  "atUs": 50530000,
                  "text": "**Its heartbeats have stopped**, but the API still lists worker-2 as Ready.",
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
          {"atMs":1000,"patch":{"panels":{"0":{"atUs":58530000,"hosts":{"3":{"silentSinceUs":47347655}}}}}},
          {"atMs":1500,"patch":{"panels":{"0":{"atUs":62530000}}}},
          {"atMs":2000,"patch":{"panels":{"0":{"atUs":66530000}}}},
          {"atMs":2500,"patch":{"panels":{"0":{"atUs":70530000}}}},
          {"atMs":3000,"patch":{"panels":{"0":{"atUs":74530000}}}},
          {"atMs":3500,"patch":{"panels":{"0":{"atUs":78530000}}}},
          {"atMs":4000,"patch":{"panels":{"0":{"atUs":82530000}}}},
          {"atMs":4500,"patch":{"panels":{"0":{"atUs":86530000}}}},
          {"atMs":5000,"patch":{"panels":{"0":{"atUs":90530000}}}},
          {"atMs":5500,"patch":{"panels":{"0":{"atUs":94530000}}}},
          {"atMs":6000,"patch":{"panels":{"0":{"atUs":98530000}}}},
          {"atMs":6500,"patch":{"panels":{"0":{"atUs":102530000}}}},
          {
            "atMs": 6844,
            "patch": {
              "text": "**worker-2 is NotReady.** Kubernetes waits 300 seconds in case it returns.",
              "speed": 60,
              "panels": {
                "0": {
                  "atUs": 105280000,
                  "text": "**worker-2 is NotReady.** Kubernetes waits 300 seconds in case it returns.",
                  "hosts": {"3":{"isNotReady":true}},
                  "pods": {"0":{"isReady":false}},
                  "milestones": {"0":{"seconds":54}}
                }
              }
            }
          },
          {"atMs":6848,"patch":{"panels":{"0":{"atUs":105530000,"pods":{"0":{"evictionUs":405351591}}}}}},
          {"atMs":7348,"patch":{"panels":{"0":{"atUs":135530000}}}},
          {"atMs":7848,"patch":{"panels":{"0":{"atUs":165530000}}}},
          {"atMs":8348,"patch":{"panels":{"0":{"atUs":195530000}}}},
          {"atMs":8848,"patch":{"panels":{"0":{"atUs":225530000}}}},
          {"atMs":9348,"patch":{"panels":{"0":{"atUs":255530000}}}},
          {"atMs":9848,"patch":{"panels":{"0":{"atUs":285530000}}}},
          {"atMs":10348,"patch":{"panels":{"0":{"atUs":315530000}}}},
          {"atMs":10848,"patch":{"panels":{"0":{"atUs":345530000}}}},
          {"atMs":11348,"patch":{"panels":{"0":{"atUs":375530000}}}},
          {
            "atMs": 11848,
            "patch": {
              "text": "**db-0 is stuck.** It was evicted, but nothing confirms that it has stopped, so it won’t be replaced.",
              "speed": 1,
              "off": ["worker-2"],
              "panels": {
                "0": {
                  "atUs": 405530000,
                  "text": "**db-0 is stuck.** It was evicted, but nothing confirms that it has stopped, so it won’t be replaced.",
                  "pods": {"0":{"status":"Terminating","evictionUs":null,"isEvicted":true}},
                  "milestones": {"1":{"seconds":355}}
                }
              }
            }
          }
        ],
        "requests": [
          {"atMs":862,"kind":"heartbeat","hops":["worker-1/kubelet","lb/haproxy","cp-1/kube-apiserver"],"panel":0},
          {"atMs":2153,"kind":"heartbeat","hops":["worker-1/kubelet","lb/haproxy","cp-1/kube-apiserver"],"panel":0},
          {"atMs":3426,"kind":"heartbeat","hops":["worker-1/kubelet","lb/haproxy","cp-1/kube-apiserver"],"panel":0},
          {"atMs":4689,"kind":"heartbeat","hops":["worker-1/kubelet","lb/haproxy","cp-1/kube-apiserver"],"panel":0},
          {"atMs":5956,"kind":"heartbeat","hops":["worker-1/kubelet","lb/haproxy","cp-1/kube-apiserver"],"panel":0},
          {"atMs":6894,"kind":"heartbeat","hops":["worker-1/kubelet","lb/haproxy","cp-1/kube-apiserver"],"panel":0},
          {"atMs":7571,"kind":"heartbeat","hops":["worker-1/kubelet","lb/haproxy","cp-1/kube-apiserver"],"panel":0},
          {"atMs":8251,"kind":"heartbeat","hops":["worker-1/kubelet","lb/haproxy","cp-1/kube-apiserver"],"panel":0},
          {"atMs":8926,"kind":"heartbeat","hops":["worker-1/kubelet","lb/haproxy","cp-1/kube-apiserver"],"panel":0},
          {"atMs":9431,"kind":"heartbeat","hops":["worker-1/kubelet","lb/haproxy","cp-1/kube-apiserver"],"panel":0},
          {"atMs":10103,"kind":"heartbeat","hops":["worker-1/kubelet","lb/haproxy","cp-1/kube-apiserver"],"panel":0},
          {"atMs":10789,"kind":"heartbeat","hops":["worker-1/kubelet","lb/haproxy","cp-1/kube-apiserver"],"panel":0},
          {"atMs":11475,"kind":"heartbeat","hops":["worker-1/kubelet","lb/haproxy","cp-1/kube-apiserver"],"panel":0}
        ],
        "durationMs": 12098,
        "loop": [{"atMs":8172,"kind":"heartbeat","hops":["worker-1/kubelet","lb/haproxy","cp-1/kube-apiserver"],"panel":0}],
        "loopMs": 11000,
        "uses": [{"id":"worker-2","atUs":50530000}],
        "runs": [
          {
            "endUs": 417530000,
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
              "text": "**You’ve declared worker-2 dead**, so Kubernetes can delete the old pod.",
              "speed": 4.46,
              "isGoalMet": false,
              "off": ["worker-2","taint"],
              "panels": [
                {
                  "atUs": 417580000,
                  "text": "**You’ve declared worker-2 dead**, so Kubernetes can delete the old pod.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":false,"isNotReady":true,"silentSinceUs":47347655}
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
                  "pods": [{"name":"db-0","status":"Terminating","isReady":false,"isRunning":false,"restarts":0,"isNew":false,"node":"worker-2","ip":"10.244.1.2","isEvicted":true}],
                  "rules": [],
                  "wantedPods": 1,
                  "milestones": [{"label":"Node is NotReady","seconds":54},{"label":"Pod is evicted","seconds":355},{"label":"New pod is ready"}]
                }
              ]
            }
          },
          {"atMs":504,"patch":{"panels":{"0":{"atUs":419830000}}}},
          {"atMs":1008,"patch":{"panels":{"0":{"atUs":422080000}}}},
          {"atMs":1512,"patch":{"panels":{"0":{"atUs":424330000}}}},
          {"atMs":1736,"patch":{"panels":{"0":{"atUs":425330000,"pods":{"0":{"status":"ContainerCreating","isNew":true,"node":"worker-1","ip":null,"isEvicted":null}}}}}},
          {
            "atMs": 2016,
            "patch": {
              "text": "**A new db-0 is running on worker-1**, but only because you stepped in.",
              "speed": 1,
              "isGoalMet": true,
              "panels": {
                "0": {
                  "atUs": 426580000,
                  "text": "**A new db-0 is running on worker-1**, but only because you stepped in.",
                  "pods": {"0":{"status":"Running","isReady":true,"isRunning":true,"ip":"10.244.2.2"}},
                  "milestones": {"2":{"seconds":376}}
                }
              }
            }
          }
        ],
        "requests": [{"atMs":1461,"kind":"heartbeat","hops":["worker-1/kubelet","lb/haproxy","cp-1/kube-apiserver"],"panel":0}],
        "durationMs": 2266,
        "loop": [{"atMs":7519,"kind":"heartbeat","hops":["worker-1/kubelet","lb/haproxy","cp-1/kube-apiserver"],"panel":0}],
        "loopMs": 11000,
        "uses": [{"id":"worker-2","atUs":50530000},{"id":"taint","atUs":417530000}],
        "runs": [
          {
            "endUs": 438580000,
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
              {"atUs":50530000,"input":{"type":"fault","fault":{"kind":"power-off","machine":"worker-2"}},"isAtPrompt":true},
              {
                "atUs": 417530000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl taint node worker-2 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl taint node worker-2 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute","code":0}],
                "decisions": [["node/default/db-0#1","worker-1"],["ip/default/db-0#1","10.244.2.2"]]
              }
            ],
            "seed": "stacked-1-2;revision=2;generation=9;decisions=[[\"etcd-leader\",\"cp-1\"],[\"lease/kube-scheduler\",\"cp-1\"],[\"lease/kube-controller-manager\",\"cp-1\"],[\"cidr/cp-1\",\"10.244.0.0/24\"],[\"node/kube-system/coredns-5f666556b4-jcqxw\",\"cp-1\"],[\"node/kube-system/coredns-5f666556b4-bxnx7\",\"cp-1\"],[\"ip/kube-system/coredns-5f666556b4-bxnx7\",\"10.244.0.2\"],[\"ip/kube-system/coredns-5f666556b4-jcqxw\",\"10.244.0.3\"],[\"backend-picks/cp-1\",\"1/351\"],[\"cidr/worker-2\",\"10.244.1.0/24\"],[\"cidr/worker-1\",\"10.244.2.0/24\"],[\"backend-picks/worker-2\",\"1/431\"],[\"backend-picks/worker-1\",\"1/412\"]]"
          }
        ]
      }
    ]
  }
