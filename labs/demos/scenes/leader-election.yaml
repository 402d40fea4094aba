figure:
  {
    "goal": "Switch off cp-2, which has the active scheduler",
    "draws": {"type":"lease","traffic":["lease"]},
    "experiment": [{"uses":["cp-2"],"label":"Switch off cp-2"},{"uses":["cp-2"],"label":"Switch on cp-2"}],
    "panels": [{"id":"leader-election","cluster":"stacked-3-2"}],
    "controls": [{"id":"cp-2","label":"Power of cp-2","isSwitch":true}],
    "isCyclic": false,
    "clips": [
      {
        "frames": [
          {
            "atMs": 0,
            "patch": {
              "text": "**The scheduler on cp-2 holds the Lease**, and keeps renewing it. The other two are standbys.",
              "speed": 1,
              "isGoalMet": false,
              "off": [],
              "panels": [
                {
                  "atUs": 39430000,
                  "text": "**The scheduler on cp-2 holds the Lease**, and keeps renewing it. The other two are standbys.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"cp-2","role":"control-plane","isOn":true},
                    {"name":"cp-3","role":"control-plane","isOn":true},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":true}
                  ],
                  "components": [
                    {"host":"cp-1","name":"kube-scheduler","status":"running","role":"standby"},
                    {"host":"cp-2","name":"kube-scheduler","status":"running","role":"leader"},
                    {"host":"cp-3","name":"kube-scheduler","status":"running","role":"standby"}
                  ],
                  "etcd": {"members":3,"available":3,"needed":2,"hasQuorum":true},
                  "backends": [],
                  "verdicts": {},
                  "lease": {"holder":"cp-2"}
                }
              ]
            }
          }
        ],
        "requests": [],
        "durationMs": 250,
        "loop": [
          {"atMs":663,"kind":"lease","hops":["cp-2/kube-scheduler","cp-2/kube-apiserver"],"panel":0},
          {"atMs":2665,"kind":"lease","hops":["cp-2/kube-scheduler","cp-2/kube-apiserver"],"panel":0},
          {"atMs":4668,"kind":"lease","hops":["cp-2/kube-scheduler","cp-2/kube-apiserver"],"panel":0},
          {"atMs":6670,"kind":"lease","hops":["cp-2/kube-scheduler","cp-2/kube-apiserver"],"panel":0},
          {"atMs":8673,"kind":"lease","hops":["cp-2/kube-scheduler","cp-2/kube-apiserver"],"panel":0},
          {"atMs":10675,"kind":"lease","hops":["cp-2/kube-scheduler","cp-2/kube-apiserver"],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [],
        "runs": [
          {
            "endUs": 51430000,
            "record": [
              {
                "atUs": 28380000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl get nodes\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl get nodes","code":0}]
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
              "text": "**The Lease is running out**, because its holder has stopped renewing it.",
              "speed": 3,
              "isGoalMet": false,
              "off": ["cp-2"],
              "panels": [
                {
                  "atUs": 51430000,
                  "text": "**The Lease is running out**, because its holder has stopped renewing it.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"cp-2","role":"control-plane","isOn":false},
                    {"name":"cp-3","role":"control-plane","isOn":true},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":true}
                  ],
                  "components": [
                    {"host":"cp-1","name":"kube-scheduler","status":"running","role":"standby","isLeaseUnread":true},
                    {"host":"cp-2","name":"kube-scheduler","status":"off"},
                    {"host":"cp-3","name":"kube-scheduler","status":"running","role":"standby","leaseExpiryUs":65670784}
                  ],
                  "etcd": {"members":3,"available":2,"needed":2,"hasQuorum":true},
                  "backends": [],
                  "verdicts": {},
                  "lease": {"holder":"cp-2","expiryUs":65355993}
                }
              ]
            }
          },
          {"atMs":500,"patch":{"panels":{"0":{"atUs":52930000}}}},
          {"atMs":583,"patch":{"panels":{"0":{"atUs":53180000,"components":{"0":{"isLeaseUnread":null,"leaseExpiryUs":68175759}}}}}},
          {"atMs":1083,"patch":{"panels":{"0":{"atUs":54680000}}}},
          {"atMs":1583,"patch":{"panels":{"0":{"atUs":56180000}}}},
          {"atMs":2083,"patch":{"panels":{"0":{"atUs":57680000}}}},
          {"atMs":2583,"patch":{"panels":{"0":{"atUs":59180000}}}},
          {"atMs":3083,"patch":{"panels":{"0":{"atUs":60680000}}}},
          {"atMs":3583,"patch":{"panels":{"0":{"atUs":62180000}}}},
          {"atMs":4083,"patch":{"panels":{"0":{"atUs":63680000}}}},
          {"atMs":4583,"patch":{"panels":{"0":{"atUs":65180000}}}},
          {
            "atMs": 5000,
            "patch": {
              "text": "**The scheduler on cp-3 took the Lease** once it had expired, and now leads.",
              "speed": 1,
              "isGoalMet": true,
              "panels": {
                "0": {
                  "atUs": 66430000,
                  "text": "**The scheduler on cp-3 took the Lease** once it had expired, and now leads.",
                  "components": {"0":{"leaseExpiryUs":null},"2":{"role":"leader","leaseExpiryUs":null}},
                  "lease": {"holder":"cp-3","expiryUs":null}
                }
              }
            }
          }
        ],
        "requests": [{"atMs":4931,"kind":"lease","hops":["cp-3/kube-scheduler","cp-3/kube-apiserver"],"panel":0}],
        "durationMs": 5250,
        "loop": [
          {"atMs":1544,"kind":"lease","hops":["cp-3/kube-scheduler","cp-3/kube-apiserver"],"panel":0},
          {"atMs":3547,"kind":"lease","hops":["cp-3/kube-scheduler","cp-3/kube-apiserver"],"panel":0},
          {"atMs":5549,"kind":"lease","hops":["cp-3/kube-scheduler","cp-3/kube-apiserver"],"panel":0},
          {"atMs":7552,"kind":"lease","hops":["cp-3/kube-scheduler","cp-3/kube-apiserver"],"panel":0},
          {"atMs":9554,"kind":"lease","hops":["cp-3/kube-scheduler","cp-3/kube-apiserver"],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [{"id":"cp-2","atUs":51430000}],
        "runs": [
          {
            "endUs": 78430000,
            "record": [
              {
                "atUs": 28380000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl get nodes\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl get nodes","code":0}]
              },
              {
                "atUs": 51430000,
                "input": {"type":"fault","fault":{"kind":"power-off","machine":"cp-2"}},
                "isAtPrompt": true,
                "decisions": [["etcd-leader#1","cp-3"],["lease/kube-scheduler#1","cp-3"],["lease/kube-controller-manager#1","cp-3"]]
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
              "text": "**cp-2’s scheduler comes back as a standby.** The one on cp-3 keeps the Lease.",
              "speed": 1,
              "isGoalMet": false,
              "off": [],
              "panels": [
                {
                  "atUs": 78430000,
                  "text": "**cp-2’s scheduler comes back as a standby.** The one on cp-3 keeps the Lease.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"cp-2","role":"control-plane","isOn":true},
                    {"name":"cp-3","role":"control-plane","isOn":true},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":true}
                  ],
                  "components": [
                    {"host":"cp-1","name":"kube-scheduler","status":"running","role":"standby"},
                    {"host":"cp-2","name":"kube-scheduler","status":"stopped"},
                    {"host":"cp-3","name":"kube-scheduler","status":"running","role":"leader"}
                  ],
                  "etcd": {"members":3,"available":2,"needed":2,"hasQuorum":true},
                  "backends": [],
                  "verdicts": {},
                  "lease": {"holder":"cp-3"}
                }
              ]
            }
          },
          {"atMs":250,"patch":{"panels":{"0":{"atUs":78680000,"components":{"1":{"status":"starting"}}}}}},
          {"atMs":1000,"patch":{"panels":{"0":{"atUs":79430000,"etcd":{"available":3}}}}},
          {"atMs":1250,"patch":{"panels":{"0":{"atUs":79680000,"components":{"1":{"status":"running","role":"standby"}}}}}}
        ],
        "requests": [],
        "durationMs": 1500,
        "loop": [
          {"atMs":309,"kind":"lease","hops":["cp-3/kube-scheduler","cp-3/kube-apiserver"],"panel":0},
          {"atMs":2312,"kind":"lease","hops":["cp-3/kube-scheduler","cp-3/kube-apiserver"],"panel":0},
          {"atMs":4314,"kind":"lease","hops":["cp-3/kube-scheduler","cp-3/kube-apiserver"],"panel":0},
          {"atMs":6317,"kind":"lease","hops":["cp-3/kube-scheduler","cp-3/kube-apiserver"],"panel":0},
          {"atMs":8319,"kind":"lease","hops":["cp-3/kube-scheduler","cp-3/kube-apiserver"],"panel":0},
          {"atMs":10322,"kind":"lease","hops":["cp-3/kube-scheduler","cp-3/kube-apiserver"],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [{"id":"cp-2","atUs":51430000},{"id":"cp-2","atUs":78430000}],
        "runs": [
          {
            "endUs": 91680000,
            "record": [
              {
                "atUs": 28380000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl get nodes\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl get nodes","code":0}]
              },
              {
                "atUs": 51430000,
                "input": {"type":"fault","fault":{"kind":"power-off","machine":"cp-2"}},
                "isAtPrompt": true,
                "decisions": [["etcd-leader#1","cp-3"],["lease/kube-scheduler#1","cp-3"],["lease/kube-controller-manager#1","cp-3"]]
              },
              {"atUs":78430000,"input":{"type":"fault","fault":{"kind":"power-on","machine":"cp-2"}},"isAtPrompt":true,"decisions":[["backend-picks/cp-2#1","2/356"]]}
            ],
            "seed": "stacked-3-2;revision=2;generation=9;decisions=[[\"etcd-leader\",\"cp-2\"],[\"lease/kube-controller-manager\",\"cp-2\"],[\"cidr/cp-1\",\"10.244.0.0/24\"],[\"cidr/cp-2\",\"10.244.1.0/24\"],[\"cidr/cp-3\",\"10.244.2.0/24\"],[\"cidr/worker-1\",\"10.244.3.0/24\"],[\"cidr/worker-2\",\"10.244.4.0/24\"],[\"lease/kube-scheduler\",\"cp-2\"],[\"node/kube-system/coredns-5f666556b4-ccb84\",\"worker-1\"],[\"node/kube-system/coredns-5f666556b4-28zcl\",\"worker-2\"],[\"ip/kube-system/coredns-5f666556b4-ccb84\",\"10.244.3.2\"],[\"backend-picks/worker-2\",\"1/313\"],[\"ip/kube-system/coredns-5f666556b4-28zcl\",\"10.244.4.2\"],[\"backend-picks/cp-1\",\"1/384\"],[\"backend-picks/cp-3\",\"1/406\"],[\"backend-picks/cp-2\",\"1/428\"],[\"backend-picks/worker-1\",\"1/455\"]]"
          }
        ]
      }
    ]
  }
