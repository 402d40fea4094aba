figure:
  {
    "goal": "Switch off any two of five nodes",
    "draws": {"type":"members","traffic":["api"]},
    "experiment": [{"uses":["cp-4"],"label":"Switch off cp-4"},{"uses":["cp-5"],"label":"Switch off cp-5"},{"uses":["cp-4","cp-5"],"label":"Restore the power"}],
    "panels": [{"id":"five-stacked","cluster":"stacked-5-2"}],
    "controls": [
      {"id":"cp-1","label":"Power of cp-1","isSwitch":true},
      {"id":"cp-2","label":"Power of cp-2","isSwitch":true},
      {"id":"cp-3","label":"Power of cp-3","isSwitch":true},
      {"id":"cp-4","label":"Power of cp-4","isSwitch":true},
      {"id":"cp-5","label":"Power of cp-5","isSwitch":true}
    ],
    "isCyclic": true,
    "clips": [
      {
        "frames": [
          {
            "atMs": 0,
            "patch": {
              "text": "**All 5 etcd members are up.** A quorum needs 3.",
              "speed": 1,
              "isGoalMet": false,
              "off": [],
              "panels": [
                {
                  "atUs": 38670000,
                  "text": "**All 5 etcd members are up.** A quorum needs 3.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"cp-2","role":"control-plane","isOn":true},
                    {"name":"cp-3","role":"control-plane","isOn":true},
                    {"name":"cp-4","role":"control-plane","isOn":true},
                    {"name":"cp-5","role":"control-plane","isOn":true},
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
                    {"host":"cp-3","name":"etcd","status":"running"},
                    {"host":"cp-4","name":"kube-apiserver","status":"running"},
                    {"host":"cp-4","name":"etcd","status":"running"},
                    {"host":"cp-5","name":"kube-apiserver","status":"running"},
                    {"host":"cp-5","name":"etcd","status":"running"}
                  ],
                  "etcd": {"members":5,"available":5,"needed":3,"hasQuorum":true},
                  "backends": [
                    {"host":"cp-1","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-2","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-3","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-4","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-5","isUp":true,"checks":0,"fall":3,"rise":2}
                  ],
                  "verdicts": {"api":"works"}
                }
              ]
            }
          }
        ],
        "requests": [{"atMs":0,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0}],
        "durationMs": 250,
        "loop": [
          {"atMs":750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":1750,"kind":"api","hops":["you","lb/haproxy","cp-4/kube-apiserver","cp-4/etcd"],"panel":0},
          {"atMs":2750,"kind":"api","hops":["you","lb/haproxy","cp-5/kube-apiserver","cp-5/etcd"],"panel":0},
          {"atMs":3750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":4750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":5750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":6750,"kind":"api","hops":["you","lb/haproxy","cp-4/kube-apiserver","cp-4/etcd"],"panel":0},
          {"atMs":7750,"kind":"api","hops":["you","lb/haproxy","cp-5/kube-apiserver","cp-5/etcd"],"panel":0},
          {"atMs":8750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":9750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":10750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [],
        "runs": [
          {
            "endUs": 50670000,
            "record": [
              {
                "atUs": 27620000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl get nodes\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl get nodes","code":0}]
              }
            ],
            "seed": "stacked-5-2;revision=2;generation=9;decisions=[[\"etcd-leader\",\"cp-4\"],[\"lease/kube-scheduler\",\"cp-2\"],[\"lease/kube-controller-manager\",\"cp-2\"],[\"cidr/cp-2\",\"10.244.0.0/24\"],[\"cidr/cp-4\",\"10.244.1.0/24\"],[\"cidr/cp-5\",\"10.244.2.0/24\"],[\"cidr/worker-1\",\"10.244.3.0/24\"],[\"cidr/worker-2\",\"10.244.4.0/24\"],[\"cidr/cp-1\",\"10.244.5.0/24\"],[\"cidr/cp-3\",\"10.244.6.0/24\"],[\"node/kube-system/coredns-5f666556b4-4jzvv\",\"worker-2\"],[\"node/kube-system/coredns-5f666556b4-2jwc5\",\"worker-1\"],[\"backend-picks/cp-3\",\"1/351\"],[\"backend-picks/cp-1\",\"1/317\"],[\"ip/kube-system/coredns-5f666556b4-4jzvv\",\"10.244.4.2\"],[\"backend-picks/cp-4\",\"1/355\"],[\"ip/kube-system/coredns-5f666556b4-2jwc5\",\"10.244.3.2\"],[\"backend-picks/worker-1\",\"1/385\"],[\"backend-picks/cp-2\",\"1/422\"],[\"backend-picks/cp-5\",\"1/375\"],[\"backend-picks/worker-2\",\"1/386\"]]"
          }
        ]
      },
      {
        "frames": [
          {
            "atMs": 0,
            "patch": {
              "text": "**Some requests may fail** during the failover. 4 of 5 etcd members are up, which is a quorum.",
              "speed": 3,
              "isGoalMet": false,
              "off": ["cp-4"],
              "panels": [
                {
                  "atUs": 50670000,
                  "text": "**Some requests may fail** during the failover. 4 of 5 etcd members are up, which is a quorum.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"cp-2","role":"control-plane","isOn":true},
                    {"name":"cp-3","role":"control-plane","isOn":true},
                    {"name":"cp-4","role":"control-plane","isOn":false},
                    {"name":"cp-5","role":"control-plane","isOn":true},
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
                    {"host":"cp-3","name":"etcd","status":"running"},
                    {"host":"cp-4","name":"kube-apiserver","status":"off"},
                    {"host":"cp-4","name":"etcd","status":"off"},
                    {"host":"cp-5","name":"kube-apiserver","status":"running"},
                    {"host":"cp-5","name":"etcd","status":"running"}
                  ],
                  "etcd": {"members":5,"available":4,"needed":3,"hasQuorum":true},
                  "backends": [
                    {"host":"cp-1","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-2","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-3","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-4","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-5","isUp":true,"checks":0,"fall":3,"rise":2}
                  ],
                  "verdicts": {"api":"unsettled"}
                }
              ]
            }
          },
          {"atMs":917,"patch":{"panels":{"0":{"atUs":53420000,"backends":{"3":{"checks":1}}}}}},
          {"atMs":2250,"patch":{"panels":{"0":{"atUs":57420000,"backends":{"3":{"checks":2}}}}}},
          {
            "atMs": 5233,
            "patch": {
              "text": "**The API works.** 4 of 5 etcd members are up, which is a quorum.",
              "speed": 1,
              "panels": {
                "0": {
                  "atUs": 61420000,
                  "text": "**The API works.** 4 of 5 etcd members are up, which is a quorum.",
                  "backends": {"3":{"isUp":false,"checks":0}},
                  "verdicts": {"api":"works"}
                }
              }
            }
          }
        ],
        "requests": [
          {"atMs":0,"kind":"api","hops":["you","lb/haproxy","cp-4/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":333,"kind":"api","hops":["you","lb/haproxy","cp-5/kube-apiserver","cp-5/etcd"],"panel":0},
          {"atMs":667,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":1000,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":1333,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":3333,"kind":"api","hops":["you","lb/haproxy","cp-4/kube-apiserver"],"error":"timed out","panel":0}
        ],
        "durationMs": 5483,
        "loop": [
          {"atMs":0,"kind":"api","hops":["you","lb/haproxy","cp-5/kube-apiserver","cp-5/etcd"],"panel":0},
          {"atMs":1000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":2000,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":3000,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":4000,"kind":"api","hops":["you","lb/haproxy","cp-5/kube-apiserver","cp-5/etcd"],"panel":0},
          {"atMs":5000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":6000,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":7000,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":8000,"kind":"api","hops":["you","lb/haproxy","cp-5/kube-apiserver","cp-5/etcd"],"panel":0},
          {"atMs":9000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":10000,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [{"id":"cp-4","atUs":50670000}],
        "runs": [
          {
            "endUs": 73420000,
            "record": [
              {
                "atUs": 27620000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl get nodes\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl get nodes","code":0}]
              },
              {"atUs":50670000,"input":{"type":"fault","fault":{"kind":"power-off","machine":"cp-4"}},"isAtPrompt":true,"decisions":[["etcd-leader#1","cp-3"]]}
            ],
            "seed": "stacked-5-2;revision=2;generation=9;decisions=[[\"etcd-leader\",\"cp-4\"],[\"lease/kube-scheduler\",\"cp-2\"],[\"lease/kube-controller-manager\",\"cp-2\"],[\"cidr/cp-2\",\"10.244.0.0/24\"],[\"cidr/cp-4\",\"10.244.1.0/24\"],[\"cidr/cp-5\",\"10.244.2.0/24\"],[\"cidr/worker-1\",\"10.244.3.0/24\"],[\"cidr/worker-2\",\"10.244.4.0/24\"],[\"cidr/cp-1\",\"10.244.5.0/24\"],[\"cidr/cp-3\",\"10.244.6.0/24\"],[\"node/kube-system/coredns-5f666556b4-4jzvv\",\"worker-2\"],[\"node/kube-system/coredns-5f666556b4-2jwc5\",\"worker-1\"],[\"backend-picks/cp-3\",\"1/351\"],[\"backend-picks/cp-1\",\"1/317\"],[\"ip/kube-system/coredns-5f666556b4-4jzvv\",\"10.244.4.2\"],[\"backend-picks/cp-4\",\"1/355\"],[\"ip/kube-system/coredns-5f666556b4-2jwc5\",\"10.244.3.2\"],[\"backend-picks/worker-1\",\"1/385\"],[\"backend-picks/cp-2\",\"1/422\"],[\"backend-picks/cp-5\",\"1/375\"],[\"backend-picks/worker-2\",\"1/386\"]]"
          }
        ]
      },
      {
        "frames": [
          {
            "atMs": 0,
            "patch": {
              "text": "**Some requests may fail** during the failover. 3 of 5 etcd members are up, which is a quorum.",
              "speed": 3,
              "isGoalMet": false,
              "off": ["cp-4","cp-5"],
              "panels": [
                {
                  "atUs": 73420000,
                  "text": "**Some requests may fail** during the failover. 3 of 5 etcd members are up, which is a quorum.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"cp-2","role":"control-plane","isOn":true},
                    {"name":"cp-3","role":"control-plane","isOn":true},
                    {"name":"cp-4","role":"control-plane","isOn":false},
                    {"name":"cp-5","role":"control-plane","isOn":false},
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
                    {"host":"cp-3","name":"etcd","status":"running"},
                    {"host":"cp-4","name":"kube-apiserver","status":"off"},
                    {"host":"cp-4","name":"etcd","status":"off"},
                    {"host":"cp-5","name":"kube-apiserver","status":"off"},
                    {"host":"cp-5","name":"etcd","status":"off"}
                  ],
                  "etcd": {"members":5,"available":3,"needed":3,"hasQuorum":true},
                  "backends": [
                    {"host":"cp-1","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-2","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-3","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-4","isUp":false,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-5","isUp":true,"checks":0,"fall":3,"rise":2}
                  ],
                  "verdicts": {"api":"unsettled"}
                }
              ]
            }
          },
          {"atMs":750,"patch":{"panels":{"0":{"atUs":75670000,"backends":{"4":{"checks":1}}}}}},
          {"atMs":2083,"patch":{"panels":{"0":{"atUs":79670000,"backends":{"4":{"checks":2}}}}}},
          {
            "atMs": 4650,
            "patch": {
              "text": "**The API works.** 3 of 5 etcd members are up, which is a quorum. It can’t lose another.",
              "speed": 1,
              "isGoalMet": true,
              "panels": {
                "0": {
                  "atUs": 83670000,
                  "text": "**The API works.** 3 of 5 etcd members are up, which is a quorum. It can’t lose another.",
                  "backends": {"4":{"isUp":false,"checks":0}},
                  "verdicts": {"api":"works"}
                }
              }
            }
          }
        ],
        "requests": [
          {"atMs":83,"kind":"api","hops":["you","lb/haproxy","cp-5/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":417,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":1083,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":2750,"kind":"api","hops":["you","lb/haproxy","cp-5/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":3083,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":4650,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0}
        ],
        "durationMs": 4900,
        "loop": [
          {"atMs":750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":1750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":2750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":3750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":4750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":5750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":6750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":7750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":8750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":9750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":10750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [{"id":"cp-4","atUs":50670000},{"id":"cp-5","atUs":73420000}],
        "runs": [
          {
            "endUs": 95670000,
            "record": [
              {
                "atUs": 27620000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl get nodes\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl get nodes","code":0}]
              },
              {"atUs":50670000,"input":{"type":"fault","fault":{"kind":"power-off","machine":"cp-4"}},"isAtPrompt":true,"decisions":[["etcd-leader#1","cp-3"]]},
              {"atUs":73420000,"input":{"type":"fault","fault":{"kind":"power-off","machine":"cp-5"}},"isAtPrompt":true}
            ],
            "seed": "stacked-5-2;revision=2;generation=9;decisions=[[\"etcd-leader\",\"cp-4\"],[\"lease/kube-scheduler\",\"cp-2\"],[\"lease/kube-controller-manager\",\"cp-2\"],[\"cidr/cp-2\",\"10.244.0.0/24\"],[\"cidr/cp-4\",\"10.244.1.0/24\"],[\"cidr/cp-5\",\"10.244.2.0/24\"],[\"cidr/worker-1\",\"10.244.3.0/24\"],[\"cidr/worker-2\",\"10.244.4.0/24\"],[\"cidr/cp-1\",\"10.244.5.0/24\"],[\"cidr/cp-3\",\"10.244.6.0/24\"],[\"node/kube-system/coredns-5f666556b4-4jzvv\",\"worker-2\"],[\"node/kube-system/coredns-5f666556b4-2jwc5\",\"worker-1\"],[\"backend-picks/cp-3\",\"1/351\"],[\"backend-picks/cp-1\",\"1/317\"],[\"ip/kube-system/coredns-5f666556b4-4jzvv\",\"10.244.4.2\"],[\"backend-picks/cp-4\",\"1/355\"],[\"ip/kube-system/coredns-5f666556b4-2jwc5\",\"10.244.3.2\"],[\"backend-picks/worker-1\",\"1/385\"],[\"backend-picks/cp-2\",\"1/422\"],[\"backend-picks/cp-5\",\"1/375\"],[\"backend-picks/worker-2\",\"1/386\"]]"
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
                  "atUs": 95670000,
                  "text": "**The control plane is recovering** by itself.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"cp-2","role":"control-plane","isOn":true},
                    {"name":"cp-3","role":"control-plane","isOn":true},
                    {"name":"cp-4","role":"control-plane","isOn":true},
                    {"name":"cp-5","role":"control-plane","isOn":true},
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
                    {"host":"cp-3","name":"etcd","status":"running"},
                    {"host":"cp-4","name":"kube-apiserver","status":"stopped"},
                    {"host":"cp-4","name":"etcd","status":"stopped"},
                    {"host":"cp-5","name":"kube-apiserver","status":"stopped"},
                    {"host":"cp-5","name":"etcd","status":"stopped"}
                  ],
                  "etcd": {"members":5,"available":3,"needed":3,"hasQuorum":true},
                  "backends": [
                    {"host":"cp-1","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-2","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-3","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-4","isUp":false,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-5","isUp":false,"checks":0,"fall":3,"rise":2}
                  ],
                  "verdicts": {"api":"works"}
                }
              ]
            }
          },
          {
            "atMs": 63,
            "patch": {"panels":{"0":{"atUs":95920000,"components":{"7":{"status":"starting"},"8":{"status":"starting"},"9":{"status":"starting"},"10":{"status":"starting"}}}}}
          },
          {"atMs":188,"patch":{"panels":{"0":{"atUs":96420000,"components":{"8":{"status":"running"}},"etcd":{"available":4}}}}},
          {"atMs":250,"patch":{"panels":{"0":{"atUs":96670000,"components":{"10":{"status":"running"}},"etcd":{"available":5}}}}},
          {
            "atMs": 438,
            "patch": {"panels":{"0":{"atUs":97420000,"components":{"7":{"status":"running","problem":"not ready"},"9":{"status":"running","problem":"not ready"}}}}}
          },
          {"atMs":750,"patch":{"panels":{"0":{"atUs":98670000,"components":{"7":{"problem":null},"9":{"problem":null}}}}}},
          {"atMs":1000,"patch":{"panels":{"0":{"atUs":99670000,"backends":{"4":{"checks":1}}}}}},
          {"atMs":1188,"patch":{"panels":{"0":{"atUs":100420000,"backends":{"3":{"checks":1}}}}}},
          {"atMs":1500,"patch":{"panels":{"0":{"atUs":101670000,"backends":{"4":{"isUp":true,"checks":0}}}}}},
          {
            "atMs": 1688,
            "patch": {
              "text": "**All 5 etcd members are up.** A quorum needs 3.",
              "speed": 1,
              "panels": {"0":{"atUs":102420000,"text":"**All 5 etcd members are up.** A quorum needs 3.","backends":{"3":{"isUp":true,"checks":0}}}}
            }
          }
        ],
        "requests": [
          {"atMs":0,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":250,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":500,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":1250,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":1500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0}
        ],
        "durationMs": 1938,
        "loop": [
          {"atMs":0,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":1000,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":2000,"kind":"api","hops":["you","lb/haproxy","cp-5/kube-apiserver","cp-5/etcd"],"panel":0},
          {"atMs":3000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":4000,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":5000,"kind":"api","hops":["you","lb/haproxy","cp-4/kube-apiserver","cp-4/etcd"],"panel":0},
          {"atMs":6000,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":7000,"kind":"api","hops":["you","lb/haproxy","cp-5/kube-apiserver","cp-5/etcd"],"panel":0},
          {"atMs":8000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":9000,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":10000,"kind":"api","hops":["you","lb/haproxy","cp-4/kube-apiserver","cp-4/etcd"],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [{"id":"cp-4","atUs":50670000},{"id":"cp-5","atUs":73420000},{"id":"cp-4","atUs":95670000},{"id":"cp-5","atUs":95670000}],
        "runs": [
          {
            "endUs": 114420000,
            "record": [
              {
                "atUs": 27620000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl get nodes\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl get nodes","code":0}]
              },
              {"atUs":50670000,"input":{"type":"fault","fault":{"kind":"power-off","machine":"cp-4"}},"isAtPrompt":true,"decisions":[["etcd-leader#1","cp-3"]]},
              {"atUs":73420000,"input":{"type":"fault","fault":{"kind":"power-off","machine":"cp-5"}},"isAtPrompt":true},
              {"atUs":95670000,"input":{"type":"fault","fault":{"kind":"power-on","machine":"cp-4"}},"isAtPrompt":true},
              {
                "atUs": 95670000,
                "input": {"type":"fault","fault":{"kind":"power-on","machine":"cp-5"}},
                "isAtPrompt": true,
                "decisions": [["backend-picks/cp-5#1","2/442"],["backend-picks/cp-4#1","2/354"]]
              }
            ],
            "seed": "stacked-5-2;revision=2;generation=9;decisions=[[\"etcd-leader\",\"cp-4\"],[\"lease/kube-scheduler\",\"cp-2\"],[\"lease/kube-controller-manager\",\"cp-2\"],[\"cidr/cp-2\",\"10.244.0.0/24\"],[\"cidr/cp-4\",\"10.244.1.0/24\"],[\"cidr/cp-5\",\"10.244.2.0/24\"],[\"cidr/worker-1\",\"10.244.3.0/24\"],[\"cidr/worker-2\",\"10.244.4.0/24\"],[\"cidr/cp-1\",\"10.244.5.0/24\"],[\"cidr/cp-3\",\"10.244.6.0/24\"],[\"node/kube-system/coredns-5f666556b4-4jzvv\",\"worker-2\"],[\"node/kube-system/coredns-5f666556b4-2jwc5\",\"worker-1\"],[\"backend-picks/cp-3\",\"1/351\"],[\"backend-picks/cp-1\",\"1/317\"],[\"ip/kube-system/coredns-5f666556b4-4jzvv\",\"10.244.4.2\"],[\"backend-picks/cp-4\",\"1/355\"],[\"ip/kube-system/coredns-5f666556b4-2jwc5\",\"10.244.3.2\"],[\"backend-picks/worker-1\",\"1/385\"],[\"backend-picks/cp-2\",\"1/422\"],[\"backend-picks/cp-5\",\"1/375\"],[\"backend-picks/worker-2\",\"1/386\"]]"
          }
        ]
      }
    ]
  }
