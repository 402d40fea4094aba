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
                  "etcd": {"members":3,"available":3,"hasQuorum":true},
                  "backends": [
                    {"host":"cp-1","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-2","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-3","isUp":true,"checks":0,"fall":3,"rise":2}
                  ],
                  "health": {"api":"OK"}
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
                  "etcd": {"members":3,"available":2,"hasQuorum":true},
                  "backends": [
                    {"host":"cp-1","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-2","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-3","isUp":true,"checks":0,"fall":3,"rise":2}
                  ],
                  "health": {"api":"Degraded"}
                }
              ]
            }
          },
          {"atMs":833,"patch":{"panels":{"0":{"atUs":53280000,"components":{"2":{"problem":"not ready"}}}}}},
          {"atMs":1167,"patch":{"panels":{"0":{"atUs":54280000,"components":{"3":{"problem":"not ready"}}}}}},
          {"atMs":1333,"patch":{"panels":{"0":{"atUs":54780000,"components":{"2":{"problem":null}}}}}},
          {"atMs":1583,"patch":{"panels":{"0":{"atUs":55530000,"components":{"3":{"problem":null}}}}}},
          {"atMs":2250,"patch":{"panels":{"0":{"atUs":57530000,"health":{"api":"OK"}}}}},
          {"atMs":2833,"patch":{"panels":{"0":{"atUs":59280000,"components":{"3":{"problem":"not ready"}}}}}},
          {"atMs":2917,"patch":{"panels":{"0":{"atUs":59530000,"components":{"3":{"problem":null}}}}}},
          {"atMs":3000,"patch":{"panels":{"0":{"atUs":59780000,"health":{"api":"Degraded"}}}}},
          {"atMs":3500,"patch":{"panels":{"0":{"atUs":61280000,"components":{"1":{"problem":"not ready"}}}}}},
          {"atMs":3750,"patch":{"panels":{"0":{"atUs":62030000,"components":{"1":{"problem":null}}}}}},
          {"atMs":4917,"patch":{"panels":{"0":{"atUs":65530000,"health":{"api":"OK"}}}}},
          {
            "atMs": 5417,
            "patch": {
              "text": "**The API works.** 2 of 3 etcd members are up, which is a quorum. It can’t lose another.",
              "speed": 1,
              "panels": {"0":{"atUs":67030000,"text":"**The API works.** 2 of 3 etcd members are up, which is a quorum. It can’t lose another."}}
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
          {"atMs":3667,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-3/etcd"],"panel":0},
          {"atMs":5000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","etcd-2/etcd"],"panel":0},
          {"atMs":5333,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","etcd-2/etcd"],"panel":0}
        ],
        "durationMs": 5667,
        "loop": [
          {"atMs":500,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-2/etcd"],"panel":0},
          {"atMs":1500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","etcd-3/etcd"],"panel":0},
          {"atMs":2500,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","etcd-3/etcd"],"panel":0},
          {"atMs":3500,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-2/etcd"],"panel":0},
          {"atMs":4500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","etcd-3/etcd"],"panel":0},
          {"atMs":5500,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","etcd-3/etcd"],"panel":0},
          {"atMs":6500,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-2/etcd"],"panel":0},
          {"atMs":7500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","etcd-3/etcd"],"panel":0},
          {"atMs":8500,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","etcd-2/etcd"],"panel":0},
          {"atMs":9500,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-3/etcd"],"panel":0},
          {"atMs":10500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","etcd-3/etcd"],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [{"id":"etcd-1","atUs":50780000}],
        "runs": [
          {
            "endUs": 79030000,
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
                  "atUs": 79030000,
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
                  "etcd": {"members":3,"available":1,"hasQuorum":false},
                  "backends": [
                    {"host":"cp-1","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-2","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-3","isUp":true,"checks":0,"fall":3,"rise":2}
                  ],
                  "health": {"api":"Down"}
                }
              ]
            }
          },
          {"atMs":1250,"patch":{"panels":{"0":{"atUs":80280000,"components":{"6":{"problem":"no leader"}}}}}},
          {"atMs":2250,"patch":{"panels":{"0":{"atUs":81280000,"components":{"3":{"problem":"not ready"}}}}}},
          {"atMs":3000,"patch":{"panels":{"0":{"atUs":82030000,"components":{"1":{"problem":"not ready"}}}}}},
          {"atMs":3250,"patch":{"panels":{"0":{"atUs":82280000,"components":{"2":{"problem":"not ready"}},"backends":{"0":{"checks":1},"2":{"checks":1}}}}}},
          {"atMs":5750,"patch":{"panels":{"0":{"atUs":84780000,"backends":{"1":{"checks":1}}}}}},
          {"atMs":7250,"patch":{"panels":{"0":{"atUs":86280000,"backends":{"0":{"checks":2},"2":{"checks":2}}}}}},
          {"atMs":9250,"patch":{"panels":{"0":{"atUs":88280000,"backends":{"2":{"isUp":false,"checks":0}}}}}},
          {"atMs":9750,"patch":{"panels":{"0":{"atUs":88780000,"backends":{"1":{"checks":2}}}}}},
          {"atMs":11250,"patch":{"panels":{"0":{"atUs":90280000,"backends":{"0":{"isUp":false,"checks":0}}}}}},
          {"atMs":13750,"patch":{"panels":{"0":{"atUs":92780000,"components":{"0":{"problem":"no backends"}},"backends":{"1":{"isUp":false,"checks":0}}}}}}
        ],
        "requests": [
          {"atMs":750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-2/etcd"],"error":"timed out","panel":0},
          {"atMs":1750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","etcd-2/etcd"],"error":"timed out","panel":0},
          {"atMs":2750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","etcd-2/etcd"],"error":"timed out","panel":0},
          {"atMs":3750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-3/etcd"],"error":"timed out","panel":0},
          {"atMs":4750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","etcd-2/etcd"],"error":"timed out","panel":0},
          {"atMs":5750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","etcd-3/etcd"],"error":"timed out","panel":0},
          {"atMs":6750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-3/etcd"],"error":"timed out","panel":0},
          {"atMs":7750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","etcd-2/etcd"],"error":"timed out","panel":0},
          {"atMs":8750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","etcd-2/etcd"],"error":"timed out","panel":0},
          {"atMs":9750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","etcd-3/etcd"],"error":"timed out","panel":0},
          {"atMs":10750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","etcd-2/etcd"],"error":"timed out","panel":0},
          {"atMs":11750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","etcd-3/etcd"],"error":"timed out","panel":0},
          {"atMs":12750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","etcd-3/etcd"],"error":"timed out","panel":0},
          {"atMs":13750,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0}
        ],
        "durationMs": 14000,
        "loop": [
          {"atMs":750,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":1750,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":2750,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":3750,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":4750,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":5750,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":6750,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":7750,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":8750,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":9750,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":10750,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0}
        ],
        "loopMs": 11000,
        "uses": [{"id":"etcd-1","atUs":50780000},{"id":"etcd-2","atUs":79030000}],
        "runs": [
          {
            "endUs": 104780000,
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
              {"atUs":79030000,"input":{"type":"fault","fault":{"kind":"power-off","machine":"etcd-2"}},"isAtPrompt":true}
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
                  "atUs": 104780000,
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
                  "etcd": {"members":3,"available":1,"hasQuorum":false},
                  "backends": [
                    {"host":"cp-1","isUp":false,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-2","isUp":false,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-3","isUp":false,"checks":0,"fall":3,"rise":2}
                  ],
                  "health": {"api":"Down"}
                }
              ]
            }
          },
          {
            "atMs": 63,
            "patch": {
              "panels": {
                "0": {
                  "atUs": 105030000,
                  "components": {"4":{"status":"running","problem":"no leader"},"5":{"status":"running","problem":"no leader"}},
                  "etcd": {"available":3,"hasQuorum":true}
                }
              }
            }
          },
          {
            "atMs": 250,
            "patch": {
              "panels": {
                "0": {
                  "atUs": 105780000,
                  "components": {"1":{"problem":null},"2":{"problem":null},"3":{"problem":null},"4":{"problem":null},"5":{"problem":null},"6":{"problem":null}},
                  "backends": {"0":{"checks":1},"2":{"checks":1}}
                }
              }
            }
          },
          {"atMs":500,"patch":{"panels":{"0":{"atUs":106780000,"backends":{"1":{"checks":1}}}}}},
          {
            "atMs": 750,
            "patch": {
              "panels": {"0":{"atUs":107780000,"components":{"0":{"problem":null}},"backends":{"0":{"isUp":true,"checks":0},"2":{"isUp":true,"checks":0}},"health":{"api":"Degraded"}}}
            }
          },
          {"atMs":1000,"patch":{"panels":{"0":{"atUs":108780000,"backends":{"1":{"isUp":true,"checks":0}}}}}},
          {
            "atMs": 2063,
            "patch": {
              "text": "**All 3 etcd members are up.** A quorum needs 2.",
              "speed": 1,
              "panels": {"0":{"atUs":113030000,"text":"**All 3 etcd members are up.** A quorum needs 2.","health":{"api":"OK"}}}
            }
          }
        ],
        "requests": [
          {"atMs":0,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":500,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-2/etcd"],"panel":0},
          {"atMs":1000,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-3/etcd"],"panel":0},
          {"atMs":1250,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","etcd-1/etcd"],"panel":0},
          {"atMs":1500,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","etcd-3/etcd"],"panel":0},
          {"atMs":1750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-1/etcd"],"panel":0}
        ],
        "durationMs": 2313,
        "loop": [
          {"atMs":500,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","etcd-2/etcd"],"panel":0},
          {"atMs":1500,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-1/etcd"],"panel":0},
          {"atMs":2500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","etcd-1/etcd"],"panel":0},
          {"atMs":3500,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","etcd-3/etcd"],"panel":0},
          {"atMs":4500,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-2/etcd"],"panel":0},
          {"atMs":5500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","etcd-1/etcd"],"panel":0},
          {"atMs":6500,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","etcd-3/etcd"],"panel":0},
          {"atMs":7500,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-3/etcd"],"panel":0},
          {"atMs":8500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","etcd-2/etcd"],"panel":0},
          {"atMs":9500,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","etcd-1/etcd"],"panel":0},
          {"atMs":10500,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-3/etcd"],"panel":0}
        ],
        "loopMs": 11000,
        "uses": [{"id":"etcd-1","atUs":50780000},{"id":"etcd-2","atUs":79030000},{"id":"etcd-1","atUs":104780000},{"id":"etcd-2","atUs":104780000}],
        "runs": [
          {
            "endUs": 125030000,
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
              {"atUs":79030000,"input":{"type":"fault","fault":{"kind":"power-off","machine":"etcd-2"}},"isAtPrompt":true},
              {"atUs":104780000,"input":{"type":"fault","fault":{"kind":"power-on","machine":"etcd-1"}},"isAtPrompt":true},
              {
                "atUs": 104780000,
                "input": {"type":"fault","fault":{"kind":"power-on","machine":"etcd-2"}},
                "isAtPrompt": true,
                "decisions": [["etcd-leader#2","etcd-2"],["lease/kube-controller-manager#2","cp-1"],["lease/kube-scheduler#2","cp-1"]]
              }
            ],
            "seed": "external-3-3-2;revision=2;generation=9;decisions=[[\"etcd-leader\",\"etcd-1\"],[\"lease/kube-controller-manager\",\"cp-1\"],[\"cidr/cp-2\",\"10.244.0.0/24\"],[\"lease/kube-scheduler\",\"cp-2\"],[\"cidr/cp-3\",\"10.244.1.0/24\"],[\"cidr/worker-1\",\"10.244.2.0/24\"],[\"cidr/worker-2\",\"10.244.3.0/24\"],[\"cidr/cp-1\",\"10.244.4.0/24\"],[\"node/kube-system/coredns-5f666556b4-jhfln\",\"worker-1\"],[\"node/kube-system/coredns-5f666556b4-ktt2f\",\"worker-2\"],[\"backend-picks/cp-2\",\"1/317\"],[\"ip/kube-system/coredns-5f666556b4-jhfln\",\"10.244.2.2\"],[\"backend-picks/worker-2\",\"1/374\"],[\"backend-picks/cp-1\",\"1/341\"],[\"ip/kube-system/coredns-5f666556b4-ktt2f\",\"10.244.3.2\"],[\"backend-picks/cp-3\",\"1/366\"],[\"backend-picks/worker-1\",\"1/438\"]]"
          }
        ]
      }
    ]
  }
