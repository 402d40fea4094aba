figure:
  {
    "goal": "Switch off two control-plane nodes again",
    "draws": {"type":"members","traffic":["api"]},
    "experiment": [{"uses":["cp-1"],"label":"Switch off cp-1"},{"uses":["cp-2"],"label":"Switch off cp-2"},{"uses":["cp-1","cp-2"],"label":"Restore the power"}],
    "panels": [{"id":"external","cluster":"external-3-3-2"}],
    "controls": [
      {"id":"cp-1","label":"Power of cp-1","isSwitch":true},
      {"id":"cp-2","label":"Power of cp-2","isSwitch":true},
      {"id":"cp-3","label":"Power of cp-3","isSwitch":true}
    ],
    "isCyclic": true,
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
                  "atUs": 38780000,
                  "text": "**All 3 etcd members are up.** A quorum needs 2.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"cp-2","role":"control-plane","isOn":true},
                    {"name":"cp-3","role":"control-plane","isOn":true},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":true},
                    {"name":"etcd-1","role":"etcd","isOn":true},
                    {"name":"etcd-2","role":"etcd","isOn":true},
                    {"name":"etcd-3","role":"etcd","isOn":true}
                  ],
                  "components": [
                    {"host":"lb","name":"haproxy","status":"running"},
                    {"host":"cp-1","name":"kube-apiserver","status":"running"},
                    {"host":"cp-2","name":"kube-apiserver","status":"running"},
                    {"host":"cp-3","name":"kube-apiserver","status":"running"},
                    {"host":"etcd-1","name":"etcd","status":"running"},
                    {"host":"etcd-2","name":"etcd","status":"running"},
                    {"host":"etcd-3","name":"etcd","status":"running"}
                  ],
                  "etcd": {"members":3,"available":3,"needed":2,"hasQuorum":true},
                  "backends": [
                    {"host":"cp-1","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-2","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-3","isUp":true,"checks":0,"fall":3,"rise":2}
                  ],
                  "verdicts": {"api":"works"}
                }
              ]
            }
          }
        ],
        "requests": [{"atMs":0,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","etcd-3/etcd"],"panel":0}],
        "durationMs": 250,
        "loop": [
          {"atMs":750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","etcd-3/etcd"],"panel":0},
          {"atMs":1750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-2/etcd"],"panel":0},
          {"atMs":2750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","etcd-3/etcd"],"panel":0},
          {"atMs":3750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","etcd-3/etcd"],"panel":0},
          {"atMs":4750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-2/etcd"],"panel":0},
          {"atMs":5750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","etcd-2/etcd"],"panel":0},
          {"atMs":6750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","etcd-3/etcd"],"panel":0},
          {"atMs":7750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-1/etcd"],"panel":0},
          {"atMs":8750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","etcd-3/etcd"],"panel":0},
          {"atMs":9750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","etcd-3/etcd"],"panel":0},
          {"atMs":10750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-1/etcd"],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [],
        "runs": [
          {
            "endUs": 50780000,
            "record": [
              {
                "atUs": 27730000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl get nodes\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl get nodes","code":0}]
              }
            ],
            "seed": "external-3-3-2;revision=2;generation=9;decisions=[[\"etcd-leader\",\"etcd-1\"],[\"lease/kube-controller-manager\",\"cp-1\"],[\"cidr/cp-2\",\"10.244.0.0/24\"],[\"lease/kube-scheduler\",\"cp-2\"],[\"cidr/cp-3\",\"10.244.1.0/24\"],[\"cidr/worker-1\",\"10.244.2.0/24\"],[\"cidr/worker-2\",\"10.244.3.0/24\"],[\"cidr/cp-1\",\"10.244.4.0/24\"],[\"node/kube-system/coredns-5f666556b4-jhfln\",\"worker-1\"],[\"node/kube-system/coredns-5f666556b4-ktt2f\",\"worker-2\"],[\"backend-picks/cp-2\",\"1/317\"],[\"ip/kube-system/coredns-5f666556b4-jhfln\",\"10.244.2.2\"],[\"backend-picks/worker-2\",\"1/374\"],[\"backend-picks/cp-1\",\"1/341\"],[\"ip/kube-system/coredns-5f666556b4-ktt2f\",\"10.244.3.2\"],[\"backend-picks/cp-3\",\"1/366\"],[\"backend-picks/worker-1\",\"1/438\"]]"
          }
        ]
      },
      {
        "frames": [
          {
            "atMs": 0,
            "patch": {
              "text": "**Some requests may fail** during the failover. 3 of 3 etcd members are up, which is a quorum.",
              "speed": 3,
              "isGoalMet": false,
              "off": ["cp-1"],
              "panels": [
                {
                  "atUs": 50780000,
                  "text": "**Some requests may fail** during the failover. 3 of 3 etcd members are up, which is a quorum.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":false},
                    {"name":"cp-2","role":"control-plane","isOn":true},
                    {"name":"cp-3","role":"control-plane","isOn":true},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":true},
                    {"name":"etcd-1","role":"etcd","isOn":true},
                    {"name":"etcd-2","role":"etcd","isOn":true},
                    {"name":"etcd-3","role":"etcd","isOn":true}
                  ],
                  "components": [
                    {"host":"lb","name":"haproxy","status":"running"},
                    {"host":"cp-1","name":"kube-apiserver","status":"off"},
                    {"host":"cp-2","name":"kube-apiserver","status":"running"},
                    {"host":"cp-3","name":"kube-apiserver","status":"running"},
                    {"host":"etcd-1","name":"etcd","status":"running"},
                    {"host":"etcd-2","name":"etcd","status":"running"},
                    {"host":"etcd-3","name":"etcd","status":"running"}
                  ],
                  "etcd": {"members":3,"available":3,"needed":2,"hasQuorum":true},
                  "backends": [
                    {"host":"cp-1","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-2","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-3","isUp":true,"checks":0,"fall":3,"rise":2}
                  ],
                  "verdicts": {"api":"unsettled"}
                }
              ]
            }
          },
          {"atMs":1167,"patch":{"panels":{"0":{"atUs":54280000,"backends":{"0":{"checks":1}}}}}},
          {"atMs":2500,"patch":{"panels":{"0":{"atUs":58280000,"backends":{"0":{"checks":2}}}}}},
          {
            "atMs": 4900,
            "patch": {
              "text": "**The API works with 2 of 3 API servers**, because etcd has lost nothing.",
              "speed": 1,
              "panels": {
                "0": {
                  "atUs": 62280000,
                  "text": "**The API works with 2 of 3 API servers**, because etcd has lost nothing.",
                  "backends": {"0":{"isUp":false,"checks":0}},
                  "verdicts": {"api":"works"}
                }
              }
            }
          }
        ],
        "requests": [
          {"atMs":0,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":333,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","etcd-1/etcd"],"panel":0},
          {"atMs":667,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-2/etcd"],"panel":0},
          {"atMs":1333,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","etcd-3/etcd"],"panel":0},
          {"atMs":2000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":2667,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-3/etcd"],"panel":0},
          {"atMs":3000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":3667,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-2/etcd"],"panel":0}
        ],
        "durationMs": 5150,
        "loop": [
          {"atMs":250,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","etcd-3/etcd"],"panel":0},
          {"atMs":1250,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-1/etcd"],"panel":0},
          {"atMs":2250,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","etcd-2/etcd"],"panel":0},
          {"atMs":3250,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-1/etcd"],"panel":0},
          {"atMs":4250,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","etcd-1/etcd"],"panel":0},
          {"atMs":5250,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-1/etcd"],"panel":0},
          {"atMs":6250,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","etcd-2/etcd"],"panel":0},
          {"atMs":7250,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-2/etcd"],"panel":0},
          {"atMs":8250,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","etcd-2/etcd"],"panel":0},
          {"atMs":9250,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-3/etcd"],"panel":0},
          {"atMs":10250,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","etcd-2/etcd"],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [{"id":"cp-1","atUs":50780000}],
        "runs": [
          {
            "endUs": 74280000,
            "record": [
              {
                "atUs": 27730000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl get nodes\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl get nodes","code":0}]
              },
              {
                "atUs": 50780000,
                "input": {"type":"fault","fault":{"kind":"power-off","machine":"cp-1"}},
                "isAtPrompt": true,
                "decisions": [["lease/kube-controller-manager#1","cp-2"]]
              }
            ],
            "seed": "external-3-3-2;revision=2;generation=9;decisions=[[\"etcd-leader\",\"etcd-1\"],[\"lease/kube-controller-manager\",\"cp-1\"],[\"cidr/cp-2\",\"10.244.0.0/24\"],[\"lease/kube-scheduler\",\"cp-2\"],[\"cidr/cp-3\",\"10.244.1.0/24\"],[\"cidr/worker-1\",\"10.244.2.0/24\"],[\"cidr/worker-2\",\"10.244.3.0/24\"],[\"cidr/cp-1\",\"10.244.4.0/24\"],[\"node/kube-system/coredns-5f666556b4-jhfln\",\"worker-1\"],[\"node/kube-system/coredns-5f666556b4-ktt2f\",\"worker-2\"],[\"backend-picks/cp-2\",\"1/317\"],[\"ip/kube-system/coredns-5f666556b4-jhfln\",\"10.244.2.2\"],[\"backend-picks/worker-2\",\"1/374\"],[\"backend-picks/cp-1\",\"1/341\"],[\"ip/kube-system/coredns-5f666556b4-ktt2f\",\"10.244.3.2\"],[\"backend-picks/cp-3\",\"1/366\"],[\"backend-picks/worker-1\",\"1/438\"]]"
          }
        ]
      },
      {
        "frames": [
          {
            "atMs": 0,
            "patch": {
              "text": "**Some requests may fail** during the failover. 3 of 3 etcd members are up, which is a quorum.",
              "speed": 3,
              "isGoalMet": false,
              "off": ["cp-1","cp-2"],
              "panels": [
                {
                  "atUs": 74280000,
                  "text": "**Some requests may fail** during the failover. 3 of 3 etcd members are up, which is a quorum.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":false},
                    {"name":"cp-2","role":"control-plane","isOn":false},
                    {"name":"cp-3","role":"control-plane","isOn":true},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":true},
                    {"name":"etcd-1","role":"etcd","isOn":true},
                    {"name":"etcd-2","role":"etcd","isOn":true},
                    {"name":"etcd-3","role":"etcd","isOn":true}
                  ],
                  "components": [
                    {"host":"lb","name":"haproxy","status":"running"},
                    {"host":"cp-1","name":"kube-apiserver","status":"off"},
                    {"host":"cp-2","name":"kube-apiserver","status":"off"},
                    {"host":"cp-3","name":"kube-apiserver","status":"running"},
                    {"host":"etcd-1","name":"etcd","status":"running"},
                    {"host":"etcd-2","name":"etcd","status":"running"},
                    {"host":"etcd-3","name":"etcd","status":"running"}
                  ],
                  "etcd": {"members":3,"available":3,"needed":2,"hasQuorum":true},
                  "backends": [
                    {"host":"cp-1","isUp":false,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-2","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-3","isUp":true,"checks":0,"fall":3,"rise":2}
                  ],
                  "verdicts": {"api":"unsettled"}
                }
              ]
            }
          },
          {"atMs":833,"patch":{"panels":{"0":{"atUs":76780000,"backends":{"1":{"checks":1}}}}}},
          {"atMs":2167,"patch":{"panels":{"0":{"atUs":80780000,"backends":{"1":{"checks":2}}}}}},
          {
            "atMs": 4067,
            "patch": {
              "text": "**The API works with 1 of 3 API servers**, because etcd has lost nothing.",
              "speed": 1,
              "isGoalMet": true,
              "panels": {
                "0": {
                  "atUs": 84780000,
                  "text": "**The API works with 1 of 3 API servers**, because etcd has lost nothing.",
                  "backends": {"1":{"isUp":false,"checks":0}},
                  "verdicts": {"api":"works"}
                }
              }
            }
          }
        ],
        "requests": [
          {"atMs":167,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":500,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-1/etcd"],"panel":0},
          {"atMs":1167,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-2/etcd"],"panel":0},
          {"atMs":1500,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":2167,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":2500,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-2/etcd"],"panel":0},
          {"atMs":3167,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-3/etcd"],"panel":0},
          {"atMs":4067,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-1/etcd"],"panel":0}
        ],
        "durationMs": 4317,
        "loop": [
          {"atMs":750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-2/etcd"],"panel":0},
          {"atMs":1750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-3/etcd"],"panel":0},
          {"atMs":2750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-1/etcd"],"panel":0},
          {"atMs":3750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-1/etcd"],"panel":0},
          {"atMs":4750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-2/etcd"],"panel":0},
          {"atMs":5750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-3/etcd"],"panel":0},
          {"atMs":6750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-2/etcd"],"panel":0},
          {"atMs":7750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-1/etcd"],"panel":0},
          {"atMs":8750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-3/etcd"],"panel":0},
          {"atMs":9750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-2/etcd"],"panel":0},
          {"atMs":10750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-3/etcd"],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [{"id":"cp-1","atUs":50780000},{"id":"cp-2","atUs":74280000}],
        "runs": [
          {
            "endUs": 96780000,
            "record": [
              {
                "atUs": 27730000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl get nodes\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl get nodes","code":0}]
              },
              {
                "atUs": 50780000,
                "input": {"type":"fault","fault":{"kind":"power-off","machine":"cp-1"}},
                "isAtPrompt": true,
                "decisions": [["lease/kube-controller-manager#1","cp-2"]]
              },
              {
                "atUs": 74280000,
                "input": {"type":"fault","fault":{"kind":"power-off","machine":"cp-2"}},
                "isAtPrompt": true,
                "decisions": [["lease/kube-scheduler#1","cp-3"],["lease/kube-controller-manager#2","cp-3"]]
              }
            ],
            "seed": "external-3-3-2;revision=2;generation=9;decisions=[[\"etcd-leader\",\"etcd-1\"],[\"lease/kube-controller-manager\",\"cp-1\"],[\"cidr/cp-2\",\"10.244.0.0/24\"],[\"lease/kube-scheduler\",\"cp-2\"],[\"cidr/cp-3\",\"10.244.1.0/24\"],[\"cidr/worker-1\",\"10.244.2.0/24\"],[\"cidr/worker-2\",\"10.244.3.0/24\"],[\"cidr/cp-1\",\"10.244.4.0/24\"],[\"node/kube-system/coredns-5f666556b4-jhfln\",\"worker-1\"],[\"node/kube-system/coredns-5f666556b4-ktt2f\",\"worker-2\"],[\"backend-picks/cp-2\",\"1/317\"],[\"ip/kube-system/coredns-5f666556b4-jhfln\",\"10.244.2.2\"],[\"backend-picks/worker-2\",\"1/374\"],[\"backend-picks/cp-1\",\"1/341\"],[\"ip/kube-system/coredns-5f666556b4-ktt2f\",\"10.244.3.2\"],[\"backend-picks/cp-3\",\"1/366\"],[\"backend-picks/worker-1\",\"1/438\"]]"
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
                  "atUs": 96780000,
                  "text": "**The control plane is recovering** by itself.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"cp-2","role":"control-plane","isOn":true},
                    {"name":"cp-3","role":"control-plane","isOn":true},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":true},
                    {"name":"etcd-1","role":"etcd","isOn":true},
                    {"name":"etcd-2","role":"etcd","isOn":true},
                    {"name":"etcd-3","role":"etcd","isOn":true}
                  ],
                  "components": [
                    {"host":"lb","name":"haproxy","status":"running"},
                    {"host":"cp-1","name":"kube-apiserver","status":"stopped"},
                    {"host":"cp-2","name":"kube-apiserver","status":"stopped"},
                    {"host":"cp-3","name":"kube-apiserver","status":"running"},
                    {"host":"etcd-1","name":"etcd","status":"running"},
                    {"host":"etcd-2","name":"etcd","status":"running"},
                    {"host":"etcd-3","name":"etcd","status":"running"}
                  ],
                  "etcd": {"members":3,"available":3,"needed":2,"hasQuorum":true},
                  "backends": [
                    {"host":"cp-1","isUp":false,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-2","isUp":false,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-3","isUp":true,"checks":0,"fall":3,"rise":2}
                  ],
                  "verdicts": {"api":"works"}
                }
              ]
            }
          },
          {"atMs":63,"patch":{"panels":{"0":{"atUs":97030000,"components":{"1":{"status":"starting"},"2":{"status":"starting"}}}}}},
          {"atMs":438,"patch":{"panels":{"0":{"atUs":98530000,"components":{"2":{"status":"running","problem":"not ready"}}}}}},
          {"atMs":500,"patch":{"panels":{"0":{"atUs":98780000,"components":{"1":{"status":"running","problem":"not ready"}}}}}},
          {"atMs":750,"patch":{"panels":{"0":{"atUs":99780000,"components":{"1":{"problem":null},"2":{"problem":null}}}}}},
          {"atMs":1000,"patch":{"panels":{"0":{"atUs":100780000,"backends":{"1":{"checks":1}}}}}},
          {"atMs":1125,"patch":{"panels":{"0":{"atUs":101280000,"backends":{"0":{"checks":1}}}}}},
          {"atMs":1500,"patch":{"panels":{"0":{"atUs":102780000,"backends":{"1":{"isUp":true,"checks":0}}}}}},
          {
            "atMs": 1625,
            "patch": {
              "text": "**All 3 etcd members are up.** A quorum needs 2.",
              "speed": 1,
              "panels": {"0":{"atUs":103280000,"text":"**All 3 etcd members are up.** A quorum needs 2.","backends":{"0":{"isUp":true,"checks":0}}}}
            }
          }
        ],
        "requests": [
          {"atMs":0,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-3/etcd"],"panel":0},
          {"atMs":250,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-2/etcd"],"panel":0},
          {"atMs":1000,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-2/etcd"],"panel":0},
          {"atMs":1250,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-1/etcd"],"panel":0},
          {"atMs":1500,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","etcd-1/etcd"],"panel":0}
        ],
        "durationMs": 1875,
        "loop": [
          {"atMs":250,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-1/etcd"],"panel":0},
          {"atMs":1250,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","etcd-3/etcd"],"panel":0},
          {"atMs":2250,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","etcd-1/etcd"],"panel":0},
          {"atMs":3250,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-3/etcd"],"panel":0},
          {"atMs":4250,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","etcd-2/etcd"],"panel":0},
          {"atMs":5250,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","etcd-3/etcd"],"panel":0},
          {"atMs":6250,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-1/etcd"],"panel":0},
          {"atMs":7250,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","etcd-1/etcd"],"panel":0},
          {"atMs":8250,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","etcd-3/etcd"],"panel":0},
          {"atMs":9250,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-2/etcd"],"panel":0},
          {"atMs":10250,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","etcd-3/etcd"],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [{"id":"cp-1","atUs":50780000},{"id":"cp-2","atUs":74280000},{"id":"cp-1","atUs":96780000},{"id":"cp-2","atUs":96780000}],
        "runs": [
          {
            "endUs": 115280000,
            "record": [
              {
                "atUs": 27730000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl get nodes\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl get nodes","code":0}]
              },
              {
                "atUs": 50780000,
                "input": {"type":"fault","fault":{"kind":"power-off","machine":"cp-1"}},
                "isAtPrompt": true,
                "decisions": [["lease/kube-controller-manager#1","cp-2"]]
              },
              {
                "atUs": 74280000,
                "input": {"type":"fault","fault":{"kind":"power-off","machine":"cp-2"}},
                "isAtPrompt": true,
                "decisions": [["lease/kube-scheduler#1","cp-3"],["lease/kube-controller-manager#2","cp-3"]]
              },
              {"atUs":96780000,"input":{"type":"fault","fault":{"kind":"power-on","machine":"cp-1"}},"isAtPrompt":true},
              {
                "atUs": 96780000,
                "input": {"type":"fault","fault":{"kind":"power-on","machine":"cp-2"}},
                "isAtPrompt": true,
                "decisions": [["backend-picks/cp-1#1","2/470"],["backend-picks/cp-2#1","2/336"]]
              }
            ],
            "seed": "external-3-3-2;revision=2;generation=9;decisions=[[\"etcd-leader\",\"etcd-1\"],[\"lease/kube-controller-manager\",\"cp-1\"],[\"cidr/cp-2\",\"10.244.0.0/24\"],[\"lease/kube-scheduler\",\"cp-2\"],[\"cidr/cp-3\",\"10.244.1.0/24\"],[\"cidr/worker-1\",\"10.244.2.0/24\"],[\"cidr/worker-2\",\"10.244.3.0/24\"],[\"cidr/cp-1\",\"10.244.4.0/24\"],[\"node/kube-system/coredns-5f666556b4-jhfln\",\"worker-1\"],[\"node/kube-system/coredns-5f666556b4-ktt2f\",\"worker-2\"],[\"backend-picks/cp-2\",\"1/317\"],[\"ip/kube-system/coredns-5f666556b4-jhfln\",\"10.244.2.2\"],[\"backend-picks/worker-2\",\"1/374\"],[\"backend-picks/cp-1\",\"1/341\"],[\"ip/kube-system/coredns-5f666556b4-ktt2f\",\"10.244.3.2\"],[\"backend-picks/cp-3\",\"1/366\"],[\"backend-picks/worker-1\",\"1/438\"]]"
          }
        ]
      }
    ]
  }
