figure:
  {
    "goal": "Switch off two control-plane nodes",
    "draws": {"type":"members","traffic":["write"]},
    "experiment": [{"uses":["cp-1"],"label":"Switch off cp-1"},{"uses":["cp-2"],"label":"Switch off cp-2"},{"uses":["cp-1","cp-2"],"label":"Restore the power"}],
    "panels": [{"id":"stacked","cluster":"stacked-3-2"}],
    "controls": [
      {"id":"cp-1","label":"Power of cp-1","isSwitch":true},
      {"id":"cp-2","label":"Power of cp-2","isSwitch":true},
      {"id":"cp-3","label":"Power of cp-3","isSwitch":true}
    ],
    "isCyclic": false,
    "clips": [
      {
        "frames": [
          {
            "atMs": 0,
            "patch": {
              "text": "**A write succeeds once 2 of the 3 members have it.** The leader sends it to the others.",
              "speed": 1,
              "isGoalMet": false,
              "off": [],
              "panels": [
                {
                  "atUs": 39430000,
                  "text": "**A write succeeds once 2 of the 3 members have it.** The leader sends it to the others.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"cp-2","role":"control-plane","isOn":true},
                    {"name":"cp-3","role":"control-plane","isOn":true},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":true}
                  ],
                  "components": [
                    {"host":"lb","name":"haproxy","status":"running"},
                    {"host":"cp-1","name":"kube-apiserver","status":"running"},
                    {"host":"cp-1","name":"etcd","status":"running","role":"follower"},
                    {"host":"cp-2","name":"kube-apiserver","status":"running"},
                    {"host":"cp-2","name":"etcd","status":"running","role":"leader"},
                    {"host":"cp-3","name":"kube-apiserver","status":"running"},
                    {"host":"cp-3","name":"etcd","status":"running","role":"follower"}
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
        "requests": [
          {
            "atMs": 0,
            "kind": "write",
            "hops": ["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],
            "followUps": [
              [{"hops":["cp-2/etcd","cp-1/etcd"]},{"hops":["cp-2/etcd","cp-3/etcd"]}],
              [{"hops":["cp-3/etcd","cp-2/etcd"]},{"hops":["cp-1/etcd","cp-2/etcd"]}],
              [{"hops":["cp-2/etcd","cp-2/kube-apiserver","lb/haproxy","you"]}]
            ],
            "panel": 0
          }
        ],
        "durationMs": 250,
        "loop": [
          {
            "atMs": 3416,
            "kind": "write",
            "hops": ["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd","cp-2/etcd"],
            "followUps": [
              [{"hops":["cp-2/etcd","cp-1/etcd"]},{"hops":["cp-2/etcd","cp-3/etcd"]}],
              [{"hops":["cp-3/etcd","cp-2/etcd"]},{"hops":["cp-1/etcd","cp-2/etcd"]}],
              [{"hops":["cp-3/etcd","cp-3/kube-apiserver","lb/haproxy","you"]}]
            ],
            "panel": 0
          },
          {
            "atMs": 7083,
            "kind": "write",
            "hops": ["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],
            "followUps": [
              [{"hops":["cp-2/etcd","cp-1/etcd"]},{"hops":["cp-2/etcd","cp-3/etcd"]}],
              [{"hops":["cp-3/etcd","cp-2/etcd"]},{"hops":["cp-1/etcd","cp-2/etcd"]}],
              [{"hops":["cp-2/etcd","cp-2/kube-apiserver","lb/haproxy","you"]}]
            ],
            "panel": 0
          },
          {
            "atMs": 10750,
            "kind": "write",
            "hops": ["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd","cp-2/etcd"],
            "followUps": [
              [{"hops":["cp-2/etcd","cp-1/etcd"]},{"hops":["cp-2/etcd","cp-3/etcd"]}],
              [{"hops":["cp-1/etcd","cp-2/etcd"]},{"hops":["cp-3/etcd","cp-2/etcd"]}],
              [{"hops":["cp-3/etcd","cp-3/kube-apiserver","lb/haproxy","you"]}]
            ],
            "panel": 0
          }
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
              "text": "**Some requests may fail** during the failover. 2 of 3 etcd members are up, which is a quorum.",
              "speed": 3,
              "isGoalMet": false,
              "off": ["cp-1"],
              "panels": [
                {
                  "atUs": 51430000,
                  "text": "**Some requests may fail** during the failover. 2 of 3 etcd members are up, which is a quorum.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":false},
                    {"name":"cp-2","role":"control-plane","isOn":true},
                    {"name":"cp-3","role":"control-plane","isOn":true},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":true}
                  ],
                  "components": [
                    {"host":"lb","name":"haproxy","status":"running"},
                    {"host":"cp-1","name":"kube-apiserver","status":"off"},
                    {"host":"cp-1","name":"etcd","status":"off"},
                    {"host":"cp-2","name":"kube-apiserver","status":"running"},
                    {"host":"cp-2","name":"etcd","status":"running","role":"leader"},
                    {"host":"cp-3","name":"kube-apiserver","status":"running"},
                    {"host":"cp-3","name":"etcd","status":"running","role":"follower"}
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
          {"atMs":917,"patch":{"panels":{"0":{"atUs":54180000,"backends":{"0":{"checks":1}}}}}},
          {"atMs":2250,"patch":{"panels":{"0":{"atUs":58180000,"backends":{"0":{"checks":2}}}}}},
          {
            "atMs": 4010,
            "patch": {
              "text": "**The API works.** 2 of 3 etcd members are up, which is a quorum. It can’t lose another.",
              "speed": 1,
              "panels": {
                "0": {
                  "atUs": 62180000,
                  "text": "**The API works.** 2 of 3 etcd members are up, which is a quorum. It can’t lose another.",
                  "backends": {"0":{"isUp":false,"checks":0}},
                  "verdicts": {"api":"works"}
                }
              }
            }
          }
        ],
        "requests": [
          {
            "atMs": 888,
            "kind": "write",
            "hops": ["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],
            "followUps": [
              [{"hops":["cp-2/etcd","cp-1/etcd"],"error":"never arrived"},{"hops":["cp-2/etcd","cp-3/etcd"]}],
              [{"hops":["cp-3/etcd","cp-2/etcd"]}],
              [{"hops":["cp-2/etcd","cp-2/kube-apiserver","lb/haproxy","you"]}]
            ],
            "panel": 0
          },
          {"atMs":2110,"kind":"write","hops":["you","lb/haproxy","cp-1/kube-apiserver"],"followUps":[],"error":"timed out","panel":0},
          {
            "atMs": 3333,
            "kind": "write",
            "hops": ["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd","cp-2/etcd"],
            "followUps": [[{"hops":["cp-2/etcd","cp-3/etcd"]}],[{"hops":["cp-3/etcd","cp-2/etcd"]}],[{"hops":["cp-3/etcd","cp-3/kube-apiserver","lb/haproxy","you"]}]],
            "panel": 0
          }
        ],
        "durationMs": 4260,
        "loop": [
          {
            "atMs": 2666,
            "kind": "write",
            "hops": ["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd","cp-2/etcd"],
            "followUps": [[{"hops":["cp-2/etcd","cp-3/etcd"]}],[{"hops":["cp-3/etcd","cp-2/etcd"]}],[{"hops":["cp-3/etcd","cp-3/kube-apiserver","lb/haproxy","you"]}]],
            "panel": 0
          },
          {
            "atMs": 6333,
            "kind": "write",
            "hops": ["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],
            "followUps": [[{"hops":["cp-2/etcd","cp-3/etcd"]}],[{"hops":["cp-3/etcd","cp-2/etcd"]}],[{"hops":["cp-2/etcd","cp-2/kube-apiserver","lb/haproxy","you"]}]],
            "panel": 0
          },
          {
            "atMs": 10000,
            "kind": "write",
            "hops": ["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd","cp-2/etcd"],
            "followUps": [[{"hops":["cp-2/etcd","cp-3/etcd"]}],[{"hops":["cp-3/etcd","cp-2/etcd"]}],[{"hops":["cp-3/etcd","cp-3/kube-apiserver","lb/haproxy","you"]}]],
            "panel": 0
          }
        ],
        "loopMs": 11000,
        "uses": [{"id":"cp-1","atUs":51430000}],
        "runs": [
          {
            "endUs": 74180000,
            "record": [
              {
                "atUs": 28380000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl get nodes\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl get nodes","code":0}]
              },
              {"atUs":51430000,"input":{"type":"fault","fault":{"kind":"power-off","machine":"cp-1"}},"isAtPrompt":true}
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
              "text": "**The API is down.** 1 of 3 etcd members is up, but a quorum needs 2.",
              "speed": 1,
              "isGoalMet": true,
              "off": ["cp-1","cp-2"],
              "panels": [
                {
                  "atUs": 74180000,
                  "text": "**The API is down.** 1 of 3 etcd members is up, but a quorum needs 2.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":false},
                    {"name":"cp-2","role":"control-plane","isOn":false},
                    {"name":"cp-3","role":"control-plane","isOn":true},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":true}
                  ],
                  "components": [
                    {"host":"lb","name":"haproxy","status":"running"},
                    {"host":"cp-1","name":"kube-apiserver","status":"off"},
                    {"host":"cp-1","name":"etcd","status":"off"},
                    {"host":"cp-2","name":"kube-apiserver","status":"off"},
                    {"host":"cp-2","name":"etcd","status":"off"},
                    {"host":"cp-3","name":"kube-apiserver","status":"running"},
                    {"host":"cp-3","name":"etcd","status":"running","role":"follower"}
                  ],
                  "etcd": {"members":3,"available":1,"needed":2,"hasQuorum":false},
                  "backends": [
                    {"host":"cp-1","isUp":false,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-2","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-3","isUp":true,"checks":0,"fall":3,"rise":2}
                  ],
                  "verdicts": {"api":"fails"}
                }
              ]
            }
          },
          {"atMs":1750,"patch":{"panels":{"0":{"atUs":75930000,"components":{"6":{"role":null,"problem":"no leader"}}}}}},
          {"atMs":2750,"patch":{"panels":{"0":{"atUs":76930000,"components":{"5":{"problem":"not ready"}},"backends":{"1":{"checks":1}}}}}},
          {"atMs":5250,"patch":{"panels":{"0":{"atUs":79430000,"backends":{"2":{"checks":1}}}}}},
          {"atMs":6750,"patch":{"panels":{"0":{"atUs":80930000,"backends":{"1":{"checks":2}}}}}},
          {"atMs":9250,"patch":{"panels":{"0":{"atUs":83430000,"backends":{"2":{"checks":2}}}}}},
          {"atMs":10750,"patch":{"panels":{"0":{"atUs":84930000,"backends":{"1":{"isUp":false,"checks":0}}}}}},
          {"atMs":13250,"patch":{"panels":{"0":{"atUs":87430000,"components":{"0":{"problem":"no backends"}},"backends":{"2":{"isUp":false,"checks":0}}}}}}
        ],
        "requests": [
          {"atMs":1916,"kind":"write","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"followUps":[],"error":"timed out","panel":0},
          {"atMs":5583,"kind":"write","hops":["you","lb/haproxy","cp-2/kube-apiserver"],"followUps":[],"error":"timed out","panel":0},
          {"atMs":9250,"kind":"write","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"followUps":[],"error":"timed out","panel":0},
          {"atMs":12916,"kind":"write","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"followUps":[],"error":"timed out","panel":0}
        ],
        "durationMs": 13500,
        "loop": [
          {"atMs":3083,"kind":"write","hops":["you","lb/haproxy"],"followUps":[],"error":"connection closed","panel":0},
          {"atMs":6750,"kind":"write","hops":["you","lb/haproxy"],"followUps":[],"error":"connection closed","panel":0},
          {"atMs":10416,"kind":"write","hops":["you","lb/haproxy"],"followUps":[],"error":"connection closed","panel":0}
        ],
        "loopMs": 11000,
        "uses": [{"id":"cp-1","atUs":51430000},{"id":"cp-2","atUs":74180000}],
        "runs": [
          {
            "endUs": 99430000,
            "record": [
              {
                "atUs": 28380000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl get nodes\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl get nodes","code":0}]
              },
              {"atUs":51430000,"input":{"type":"fault","fault":{"kind":"power-off","machine":"cp-1"}},"isAtPrompt":true},
              {"atUs":74180000,"input":{"type":"fault","fault":{"kind":"power-off","machine":"cp-2"}},"isAtPrompt":true}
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
              "text": "**The control plane is recovering** by itself.",
              "speed": 4,
              "isGoalMet": false,
              "off": [],
              "panels": [
                {
                  "atUs": 99430000,
                  "text": "**The control plane is recovering** by itself.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"cp-2","role":"control-plane","isOn":true},
                    {"name":"cp-3","role":"control-plane","isOn":true},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":true}
                  ],
                  "components": [
                    {"host":"lb","name":"haproxy","status":"running","problem":"no backends"},
                    {"host":"cp-1","name":"kube-apiserver","status":"stopped"},
                    {"host":"cp-1","name":"etcd","status":"stopped"},
                    {"host":"cp-2","name":"kube-apiserver","status":"stopped"},
                    {"host":"cp-2","name":"etcd","status":"stopped"},
                    {"host":"cp-3","name":"kube-apiserver","status":"running","problem":"not ready"},
                    {"host":"cp-3","name":"etcd","status":"running","problem":"no leader"}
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
            "atMs": 63,
            "patch": {"panels":{"0":{"atUs":99680000,"components":{"1":{"status":"starting"},"2":{"status":"starting"},"3":{"status":"starting"},"4":{"status":"starting"}}}}}
          },
          {"atMs":188,"patch":{"panels":{"0":{"atUs":100180000,"components":{"2":{"status":"running","problem":"no leader"}},"etcd":{"available":2,"hasQuorum":true}}}}},
          {"atMs":250,"patch":{"panels":{"0":{"atUs":100430000,"components":{"4":{"status":"running","problem":"no leader"}},"etcd":{"available":3}}}}},
          {
            "atMs": 313,
            "patch": {
              "panels": {
                "0": {
                  "atUs": 100680000,
                  "components": {"2":{"problem":null,"role":"follower"},"4":{"problem":null,"role":"leader"},"5":{"problem":null},"6":{"problem":null,"role":"follower"}}
                }
              }
            }
          },
          {
            "atMs": 500,
            "patch": {
              "panels": {
                "0": {"atUs":101430000,"components":{"1":{"status":"running","problem":"not ready"},"3":{"status":"running","problem":"not ready"}},"backends":{"2":{"checks":1}}}
              }
            }
          },
          {"atMs":750,"patch":{"panels":{"0":{"atUs":102430000,"components":{"1":{"problem":null}}}}}},
          {"atMs":813,"patch":{"panels":{"0":{"atUs":102680000,"components":{"3":{"problem":null}}}}}},
          {
            "atMs": 2483,
            "patch": {"panels":{"0":{"atUs":103430000,"components":{"0":{"problem":null}},"backends":{"2":{"isUp":true,"checks":0}},"verdicts":{"api":"works"}}}}
          },
          {"atMs":2608,"patch":{"panels":{"0":{"atUs":103930000,"backends":{"1":{"checks":1}}}}}},
          {"atMs":2671,"patch":{"panels":{"0":{"atUs":104180000,"backends":{"0":{"checks":1}}}}}},
          {"atMs":3108,"patch":{"panels":{"0":{"atUs":105930000,"backends":{"1":{"isUp":true,"checks":0}}}}}},
          {
            "atMs": 3171,
            "patch": {
              "text": "**Writes succeed again.** The members elect a new leader whenever they lose theirs.",
              "speed": 1,
              "panels": {"0":{"atUs":106180000,"text":"**Writes succeed again.** The members elect a new leader whenever they lose theirs.","backends":{"0":{"isUp":true,"checks":0}}}}
            }
          }
        ],
        "requests": [
          {"atMs":583,"kind":"write","hops":["you","lb/haproxy"],"followUps":[],"error":"connection closed","panel":0},
          {
            "atMs": 2983,
            "kind": "write",
            "hops": ["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd","cp-2/etcd"],
            "followUps": [
              [{"hops":["cp-2/etcd","cp-1/etcd"]},{"hops":["cp-2/etcd","cp-3/etcd"]}],
              [{"hops":["cp-3/etcd","cp-2/etcd"]},{"hops":["cp-1/etcd","cp-2/etcd"]}],
              [{"hops":["cp-3/etcd","cp-3/kube-apiserver","lb/haproxy","you"]}]
            ],
            "panel": 0
          }
        ],
        "durationMs": 3421,
        "loop": [
          {
            "atMs": 2666,
            "kind": "write",
            "hops": ["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd","cp-2/etcd"],
            "followUps": [
              [{"hops":["cp-2/etcd","cp-1/etcd"]},{"hops":["cp-2/etcd","cp-3/etcd"]}],
              [{"hops":["cp-3/etcd","cp-2/etcd"]},{"hops":["cp-1/etcd","cp-2/etcd"]}],
              [{"hops":["cp-1/etcd","cp-1/kube-apiserver","lb/haproxy","you"]}]
            ],
            "panel": 0
          },
          {
            "atMs": 6333,
            "kind": "write",
            "hops": ["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd","cp-2/etcd"],
            "followUps": [
              [{"hops":["cp-2/etcd","cp-1/etcd"]},{"hops":["cp-2/etcd","cp-3/etcd"]}],
              [{"hops":["cp-1/etcd","cp-2/etcd"]},{"hops":["cp-3/etcd","cp-2/etcd"]}],
              [{"hops":["cp-3/etcd","cp-3/kube-apiserver","lb/haproxy","you"]}]
            ],
            "panel": 0
          },
          {
            "atMs": 10000,
            "kind": "write",
            "hops": ["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd","cp-2/etcd"],
            "followUps": [
              [{"hops":["cp-2/etcd","cp-1/etcd"]},{"hops":["cp-2/etcd","cp-3/etcd"]}],
              [{"hops":["cp-1/etcd","cp-2/etcd"]},{"hops":["cp-3/etcd","cp-2/etcd"]}],
              [{"hops":["cp-1/etcd","cp-1/kube-apiserver","lb/haproxy","you"]}]
            ],
            "panel": 0
          }
        ],
        "loopMs": 11000,
        "uses": [{"id":"cp-1","atUs":51430000},{"id":"cp-2","atUs":74180000},{"id":"cp-1","atUs":99430000},{"id":"cp-2","atUs":99430000}],
        "runs": [
          {
            "endUs": 118180000,
            "record": [
              {
                "atUs": 28380000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl get nodes\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl get nodes","code":0}]
              },
              {"atUs":51430000,"input":{"type":"fault","fault":{"kind":"power-off","machine":"cp-1"}},"isAtPrompt":true},
              {"atUs":74180000,"input":{"type":"fault","fault":{"kind":"power-off","machine":"cp-2"}},"isAtPrompt":true},
              {"atUs":99430000,"input":{"type":"fault","fault":{"kind":"power-on","machine":"cp-1"}},"isAtPrompt":true},
              {
                "atUs": 99430000,
                "input": {"type":"fault","fault":{"kind":"power-on","machine":"cp-2"}},
                "isAtPrompt": true,
                "decisions": [
                  ["etcd-leader#1","cp-2"],
                  ["backend-picks/cp-1#1","2/425"],
                  ["lease/kube-scheduler#1","cp-3"],
                  ["backend-picks/cp-2#1","2/356"],
                  ["lease/kube-controller-manager#1","cp-3"]
                ]
              }
            ],
            "seed": "stacked-3-2;revision=2;generation=9;decisions=[[\"etcd-leader\",\"cp-2\"],[\"lease/kube-controller-manager\",\"cp-2\"],[\"cidr/cp-1\",\"10.244.0.0/24\"],[\"cidr/cp-2\",\"10.244.1.0/24\"],[\"cidr/cp-3\",\"10.244.2.0/24\"],[\"cidr/worker-1\",\"10.244.3.0/24\"],[\"cidr/worker-2\",\"10.244.4.0/24\"],[\"lease/kube-scheduler\",\"cp-2\"],[\"node/kube-system/coredns-5f666556b4-ccb84\",\"worker-1\"],[\"node/kube-system/coredns-5f666556b4-28zcl\",\"worker-2\"],[\"ip/kube-system/coredns-5f666556b4-ccb84\",\"10.244.3.2\"],[\"backend-picks/worker-2\",\"1/313\"],[\"ip/kube-system/coredns-5f666556b4-28zcl\",\"10.244.4.2\"],[\"backend-picks/cp-1\",\"1/384\"],[\"backend-picks/cp-3\",\"1/406\"],[\"backend-picks/cp-2\",\"1/428\"],[\"backend-picks/worker-1\",\"1/455\"]]"
          }
        ]
      }
    ]
  }
