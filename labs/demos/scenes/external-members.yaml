figure:
  {
    "goal": "Switch off etcd hosts until kubectl fails",
    "draws": {"type":"members","traffic":["api"]},
    "experiment": [{"uses":["etcd-1"],"label":"Switch off etcd-1"},{"uses":["etcd-2"],"label":"Switch off etcd-2"},{"uses":["etcd-1","etcd-2"],"label":"Restore the power"}],
    "panels": [{"id":"external-members","cluster":"external-3-3-2"}],
    "controls": [
      {"id":"etcd-1","label":"Power of etcd-1","isSwitch":true},
      {"id":"etcd-2","label":"Power of etcd-2","isSwitch":true},
      {"id":"etcd-3","label":"Power of etcd-3","isSwitch":true}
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
              "text": "**Some requests may fail** during the failover. 2 of 3 etcd members are up, which is a quorum.",
              "speed": 3,
              "isGoalMet": false,
              "off": ["etcd-1"],
              "panels": [
                {
                  "atUs": 50780000,
                  "text": "**Some requests may fail** during the failover. 2 of 3 etcd members are up, which is a quorum.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"cp-2","role":"control-plane","isOn":true},
                    {"name":"cp-3","role":"control-plane","isOn":true},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":true},
                    {"name":"etcd-1","role":"etcd","isOn":false},
                    {"name":"etcd-2","role":"etcd","isOn":true},
                    {"name":"etcd-3","role":"etcd","isOn":true}
                  ],
                  "components": [
                    {"host":"lb","name":"haproxy","status":"running"},
                    {"host":"cp-1","name":"kube-apiserver","status":"running"},
                    {"host":"cp-2","name":"kube-apiserver","status":"running"},
                    {"host":"cp-3","name":"kube-apiserver","status":"running"},
                    {"host":"etcd-1","name":"etcd","status":"off"},
                    {"host":"etcd-2","name":"etcd","status":"running"},
                    {"host":"etcd-3","name":"etcd","status":"running"}
                  ],
                  "etcd": {"members":3,"available":2,"needed":2,"hasQuorum":true},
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
          {"atMs":833,"patch":{"panels":{"0":{"atUs":53280000,"components":{"2":{"problem":"not ready"}}}}}},
          {"atMs":1167,"patch":{"panels":{"0":{"atUs":54280000,"components":{"3":{"problem":"not ready"}}}}}},
          {"atMs":1333,"patch":{"panels":{"0":{"atUs":54780000,"components":{"2":{"problem":null}}}}}},
          {"atMs":1583,"patch":{"panels":{"0":{"atUs":55530000,"components":{"3":{"problem":null}}}}}},
          {"atMs":2833,"patch":{"panels":{"0":{"atUs":59280000,"components":{"3":{"problem":"not ready"}}}}}},
          {"atMs":2917,"patch":{"panels":{"0":{"atUs":59530000,"components":{"3":{"problem":null}}}}}},
          {"atMs":3500,"patch":{"panels":{"0":{"atUs":61280000,"components":{"1":{"problem":"not ready"}}}}}},
          {"atMs":3750,"patch":{"panels":{"0":{"atUs":62030000,"components":{"1":{"problem":null}}}}}},
          {
            "atMs": 4900,
            "patch": {
              "text": "**The API works.** 2 of 3 etcd members are up, which is a quorum. It can’t lose another.",
              "speed": 1,
              "panels": {"0":{"atUs":62530000,"text":"**The API works.** 2 of 3 etcd members are up, which is a quorum. It can’t lose another.","verdicts":{"api":"works"}}}
            }
          }
        ],
        "requests": [
          {"atMs":0,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","etcd-3/etcd"],"error":"timed out","panel":0},
          {"atMs":333,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","etcd-1/etcd"],"error":"timed out","panel":0},
          {"atMs":667,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-2/etcd"],"panel":0},
          {"atMs":1000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","etcd-3/etcd"],"panel":0},
          {"atMs":1333,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","etcd-3/etcd"],"panel":0},
          {"atMs":1667,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-3/etcd"],"panel":0},
          {"atMs":2000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","etcd-2/etcd"],"panel":0},
          {"atMs":2333,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","etcd-2/etcd"],"panel":0},
          {"atMs":3000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","etcd-1/etcd"],"error":"timed out","panel":0},
          {"atMs":3667,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-3/etcd"],"panel":0}
        ],
        "durationMs": 5150,
        "loop": [
          {"atMs":0,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","etcd-2/etcd"],"panel":0},
          {"atMs":1000,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","etcd-2/etcd"],"panel":0},
          {"atMs":2000,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-2/etcd"],"panel":0},
          {"atMs":3000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","etcd-2/etcd"],"panel":0},
          {"atMs":4000,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","etcd-2/etcd"],"panel":0},
          {"atMs":5000,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-2/etcd"],"panel":0},
          {"atMs":6000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","etcd-3/etcd"],"panel":0},
          {"atMs":7000,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","etcd-3/etcd"],"panel":0},
          {"atMs":8000,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-2/etcd"],"panel":0},
          {"atMs":9000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","etcd-3/etcd"],"panel":0},
          {"atMs":10000,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","etcd-3/etcd"],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [{"id":"etcd-1","atUs":50780000}],
        "runs": [
          {
            "endUs": 74530000,
            "record": [
              {
                "atUs": 27730000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl get nodes\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl get nodes","code":0}]
              },
              {
                "atUs": 50780000,
                "input": {"type":"fault","fault":{"kind":"power-off","machine":"etcd-1"}},
                "isAtPrompt": true,
                "decisions": [["etcd-leader#1","etcd-3"],["lease/kube-scheduler#1","cp-3"],["lease/kube-controller-manager#1","cp-2"]]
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
              "text": "**The API is down.** 1 of 3 etcd members is up, but a quorum needs 2.",
              "speed": 1,
              "isGoalMet": true,
              "off": ["etcd-1","etcd-2"],
              "panels": [
                {
                  "atUs": 74530000,
                  "text": "**The API is down.** 1 of 3 etcd members is up, but a quorum needs 2.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"cp-2","role":"control-plane","isOn":true},
                    {"name":"cp-3","role":"control-plane","isOn":true},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":true},
                    {"name":"etcd-1","role":"etcd","isOn":false},
                    {"name":"etcd-2","role":"etcd","isOn":false},
                    {"name":"etcd-3","role":"etcd","isOn":true}
                  ],
                  "components": [
                    {"host":"lb","name":"haproxy","status":"running"},
                    {"host":"cp-1","name":"kube-apiserver","status":"running"},
                    {"host":"cp-2","name":"kube-apiserver","status":"running"},
                    {"host":"cp-3","name":"kube-apiserver","status":"running"},
                    {"host":"etcd-1","name":"etcd","status":"off"},
                    {"host":"etcd-2","name":"etcd","status":"off"},
                    {"host":"etcd-3","name":"etcd","status":"running"}
                  ],
                  "etcd": {"members":3,"available":1,"needed":2,"hasQuorum":false},
                  "backends": [
                    {"host":"cp-1","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-2","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-3","isUp":true,"checks":0,"fall":3,"rise":2}
                  ],
                  "verdicts": {"api":"fails"}
                }
              ]
            }
          },
          {"atMs":1750,"patch":{"panels":{"0":{"atUs":76280000,"components":{"6":{"problem":"no leader"}}}}}},
          {"atMs":2250,"patch":{"panels":{"0":{"atUs":76780000,"components":{"2":{"problem":"not ready"}},"backends":{"1":{"checks":1}}}}}},
          {"atMs":2750,"patch":{"panels":{"0":{"atUs":77280000,"components":{"3":{"problem":"not ready"}}}}}},
          {"atMs":3500,"patch":{"panels":{"0":{"atUs":78030000,"components":{"1":{"problem":"not ready"}}}}}},
          {"atMs":3750,"patch":{"panels":{"0":{"atUs":78280000,"backends":{"2":{"checks":1}}}}}},
          {"atMs":5750,"patch":{"panels":{"0":{"atUs":80280000,"backends":{"0":{"checks":1}}}}}},
          {"atMs":6250,"patch":{"panels":{"0":{"atUs":80780000,"backends":{"1":{"checks":2}}}}}},
          {"atMs":7750,"patch":{"panels":{"0":{"atUs":82280000,"backends":{"2":{"checks":2}}}}}},
          {"atMs":9750,"patch":{"panels":{"0":{"atUs":84280000,"backends":{"0":{"checks":2}}}}}},
          {"atMs":10250,"patch":{"panels":{"0":{"atUs":84780000,"backends":{"1":{"isUp":false,"checks":0}}}}}},
          {"atMs":11750,"patch":{"panels":{"0":{"atUs":86280000,"backends":{"2":{"isUp":false,"checks":0}}}}}},
          {"atMs":13750,"patch":{"panels":{"0":{"atUs":88280000,"components":{"0":{"problem":"no backends"}},"backends":{"0":{"isUp":false,"checks":0}}}}}}
        ],
        "requests": [
          {"atMs":250,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","etcd-3/etcd"],"error":"timed out","panel":0},
          {"atMs":1250,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","etcd-2/etcd"],"error":"timed out","panel":0},
          {"atMs":2250,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-3/etcd"],"error":"timed out","panel":0},
          {"atMs":3250,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","etcd-3/etcd"],"error":"timed out","panel":0},
          {"atMs":4250,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","etcd-2/etcd"],"error":"timed out","panel":0},
          {"atMs":5250,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-3/etcd"],"error":"timed out","panel":0},
          {"atMs":6250,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","etcd-2/etcd"],"error":"timed out","panel":0},
          {"atMs":7250,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","etcd-3/etcd"],"error":"timed out","panel":0},
          {"atMs":8250,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-3/etcd"],"error":"timed out","panel":0},
          {"atMs":9250,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","etcd-2/etcd"],"error":"timed out","panel":0},
          {"atMs":10250,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-3/etcd"],"error":"timed out","panel":0},
          {"atMs":11250,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-3/etcd"],"error":"timed out","panel":0},
          {"atMs":12250,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","etcd-3/etcd"],"error":"timed out","panel":0},
          {"atMs":13250,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","etcd-3/etcd"],"error":"timed out","panel":0}
        ],
        "durationMs": 14000,
        "loop": [
          {"atMs":250,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":1250,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":2250,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":3250,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":4250,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":5250,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":6250,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":7250,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":8250,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":9250,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":10250,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0}
        ],
        "loopMs": 11000,
        "uses": [{"id":"etcd-1","atUs":50780000},{"id":"etcd-2","atUs":74530000}],
        "runs": [
          {
            "endUs": 100280000,
            "record": [
              {
                "atUs": 27730000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl get nodes\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl get nodes","code":0}]
              },
              {
                "atUs": 50780000,
                "input": {"type":"fault","fault":{"kind":"power-off","machine":"etcd-1"}},
                "isAtPrompt": true,
                "decisions": [["etcd-leader#1","etcd-3"],["lease/kube-scheduler#1","cp-3"],["lease/kube-controller-manager#1","cp-2"]]
              },
              {"atUs":74530000,"input":{"type":"fault","fault":{"kind":"power-off","machine":"etcd-2"}},"isAtPrompt":true}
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
              "speed": 3.49,
              "isGoalMet": false,
              "off": [],
              "panels": [
                {
                  "atUs": 100280000,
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
                    {"host":"lb","name":"haproxy","status":"running","problem":"no backends"},
                    {"host":"cp-1","name":"kube-apiserver","status":"running","problem":"not ready"},
                    {"host":"cp-2","name":"kube-apiserver","status":"running","problem":"not ready"},
                    {"host":"cp-3","name":"kube-apiserver","status":"running","problem":"not ready"},
                    {"host":"etcd-1","name":"etcd","status":"starting"},
                    {"host":"etcd-2","name":"etcd","status":"starting"},
                    {"host":"etcd-3","name":"etcd","status":"running","problem":"no leader"}
                  ],
                  "etcd": {"members":3,"available":1,"needed":2,"hasQuorum":false},
                  "backends": [
                    {"host":"cp-1","isUp":false,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-2","isUp":false,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-3","isUp":false,"checks":0,"fall":3,"rise":2}
                  ],
                  "verdicts": {"api":"fails"}
                }
              ]
            }
          },
          {
            "atMs": 72,
            "patch": {
              "panels": {
                "0": {
                  "atUs": 100530000,
                  "components": {"4":{"status":"running","problem":"no leader"},"5":{"status":"running","problem":"no leader"}},
                  "etcd": {"available":3,"hasQuorum":true}
                }
              }
            }
          },
          {
            "atMs": 286,
            "patch": {
              "panels": {
                "0": {
                  "atUs": 101280000,
                  "components": {"1":{"problem":null},"2":{"problem":null},"3":{"problem":null},"4":{"problem":null},"5":{"problem":null},"6":{"problem":null}},
                  "backends": {"2":{"checks":1}}
                }
              }
            }
          },
          {"atMs":572,"patch":{"panels":{"0":{"atUs":102280000,"backends":{"0":{"checks":1}}}}}},
          {"atMs":716,"patch":{"panels":{"0":{"atUs":102780000,"backends":{"1":{"checks":1}}}}}},
          {
            "atMs": 2616,
            "patch": {"panels":{"0":{"atUs":103280000,"components":{"0":{"problem":null}},"backends":{"2":{"isUp":true,"checks":0}},"verdicts":{"api":"works"}}}}
          },
          {"atMs":2902,"patch":{"panels":{"0":{"atUs":104280000,"backends":{"0":{"isUp":true,"checks":0}}}}}},
          {
            "atMs": 3045,
            "patch": {
              "text": "**All 3 etcd members are up.** A quorum needs 2.",
              "speed": 1,
              "panels": {"0":{"atUs":104780000,"text":"**All 3 etcd members are up.** A quorum needs 2.","backends":{"1":{"isUp":true,"checks":0}}}}
            }
          }
        ],
        "requests": [
          {"atMs":143,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":716,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":2759,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-1/etcd"],"panel":0},
          {"atMs":3045,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","etcd-3/etcd"],"panel":0}
        ],
        "durationMs": 3295,
        "loop": [
          {"atMs":750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","etcd-1/etcd"],"panel":0},
          {"atMs":1750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-3/etcd"],"panel":0},
          {"atMs":2750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","etcd-1/etcd"],"panel":0},
          {"atMs":3750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","etcd-3/etcd"],"panel":0},
          {"atMs":4750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-2/etcd"],"panel":0},
          {"atMs":5750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","etcd-1/etcd"],"panel":0},
          {"atMs":6750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","etcd-2/etcd"],"panel":0},
          {"atMs":7750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-2/etcd"],"panel":0},
          {"atMs":8750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","etcd-2/etcd"],"panel":0},
          {"atMs":9750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","etcd-2/etcd"],"panel":0},
          {"atMs":10750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-1/etcd"],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [{"id":"etcd-1","atUs":50780000},{"id":"etcd-2","atUs":74530000},{"id":"etcd-1","atUs":100280000},{"id":"etcd-2","atUs":100280000}],
        "runs": [
          {
            "endUs": 116780000,
            "record": [
              {
                "atUs": 27730000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl get nodes\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl get nodes","code":0}]
              },
              {
                "atUs": 50780000,
                "input": {"type":"fault","fault":{"kind":"power-off","machine":"etcd-1"}},
                "isAtPrompt": true,
                "decisions": [["etcd-leader#1","etcd-3"],["lease/kube-scheduler#1","cp-3"],["lease/kube-controller-manager#1","cp-2"]]
              },
              {"atUs":74530000,"input":{"type":"fault","fault":{"kind":"power-off","machine":"etcd-2"}},"isAtPrompt":true},
              {"atUs":100280000,"input":{"type":"fault","fault":{"kind":"power-on","machine":"etcd-1"}},"isAtPrompt":true},
              {
                "atUs": 100280000,
                "input": {"type":"fault","fault":{"kind":"power-on","machine":"etcd-2"}},
                "isAtPrompt": true,
                "decisions": [["etcd-leader#2","etcd-2"],["lease/kube-controller-manager#2","cp-3"],["lease/kube-scheduler#2","cp-1"]]
              }
            ],
            "seed": "external-3-3-2;revision=2;generation=9;decisions=[[\"etcd-leader\",\"etcd-1\"],[\"lease/kube-controller-manager\",\"cp-1\"],[\"cidr/cp-2\",\"10.244.0.0/24\"],[\"lease/kube-scheduler\",\"cp-2\"],[\"cidr/cp-3\",\"10.244.1.0/24\"],[\"cidr/worker-1\",\"10.244.2.0/24\"],[\"cidr/worker-2\",\"10.244.3.0/24\"],[\"cidr/cp-1\",\"10.244.4.0/24\"],[\"node/kube-system/coredns-5f666556b4-jhfln\",\"worker-1\"],[\"node/kube-system/coredns-5f666556b4-ktt2f\",\"worker-2\"],[\"backend-picks/cp-2\",\"1/317\"],[\"ip/kube-system/coredns-5f666556b4-jhfln\",\"10.244.2.2\"],[\"backend-picks/worker-2\",\"1/374\"],[\"backend-picks/cp-1\",\"1/341\"],[\"ip/kube-system/coredns-5f666556b4-ktt2f\",\"10.244.3.2\"],[\"backend-picks/cp-3\",\"1/366\"],[\"backend-picks/worker-1\",\"1/438\"]]"
          }
        ]
      }
    ]
  }
