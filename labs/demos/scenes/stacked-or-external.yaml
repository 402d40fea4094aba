figure:
  {
    "goal": "Switch off cp-1 and cp-2, with stacked and with external etcd",
    "layout": "etcd",
    "experiment": [{"control":"both","label":"Switch off cp-1 and cp-2"},{"control":"both","label":"Switch on cp-1 and cp-2"}],
    "panels": [{"id":"stacked-loses-two","cluster":"stacked-3-2","title":"Stacked"},{"id":"external-loses-two","cluster":"external-3-3-2","title":"External"}],
    "switches": {"both":"Power of cp-1 and cp-2"},
    "clips": [
      {
        "frames": [
          {
            "atMs": 0,
            "patch": {
              "text": "**Everything works.** Each dot is a request from `kubectl`.",
              "speed": 1,
              "isGoalMet": false,
              "panels": [
                {
                  "atUs": 59430000,
                  "text": "**Everything works.** Each dot is a request from `kubectl`.",
                  "components": [
                    {"host":"lb","name":"haproxy","status":"running"},
                    {"host":"cp-1","name":"kube-apiserver","status":"running"},
                    {"host":"cp-1","name":"etcd","status":"running","role":"follower"},
                    {"host":"cp-2","name":"kube-apiserver","status":"running"},
                    {"host":"cp-2","name":"etcd","status":"running","role":"leader"},
                    {"host":"cp-3","name":"kube-apiserver","status":"running"},
                    {"host":"cp-3","name":"etcd","status":"running","role":"follower"}
                  ],
                  "etcd": {"members":3,"available":3,"hasQuorum":true},
                  "backends": [
                    {"host":"cp-1","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-2","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-3","isUp":true,"checks":0,"fall":3,"rise":2}
                  ],
                  "health": "OK"
                },
                {
                  "atUs": 58780000,
                  "text": "**Everything works.** Each dot is a request from `kubectl`.",
                  "components": [
                    {"host":"lb","name":"haproxy","status":"running"},
                    {"host":"cp-1","name":"kube-apiserver","status":"running"},
                    {"host":"cp-2","name":"kube-apiserver","status":"running"},
                    {"host":"cp-3","name":"kube-apiserver","status":"running"},
                    {"host":"etcd-1","name":"etcd","status":"running","role":"leader"},
                    {"host":"etcd-2","name":"etcd","status":"running","role":"follower"},
                    {"host":"etcd-3","name":"etcd","status":"running","role":"follower"}
                  ],
                  "etcd": {"members":3,"available":3,"hasQuorum":true},
                  "backends": [
                    {"host":"cp-1","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-2","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-3","isUp":true,"checks":0,"fall":3,"rise":2}
                  ],
                  "health": "OK"
                }
              ]
            }
          }
        ],
        "requests": [],
        "durationMs": 250,
        "loop": [
          {"atMs":750,"hops":["lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":750,"hops":["lb/haproxy","cp-1/kube-apiserver","etcd-3/etcd"],"panel":1},
          {"atMs":1750,"hops":["lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":1750,"hops":["lb/haproxy","cp-2/kube-apiserver","etcd-3/etcd"],"panel":1},
          {"atMs":2750,"hops":["lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":2750,"hops":["lb/haproxy","cp-3/kube-apiserver","etcd-2/etcd"],"panel":1},
          {"atMs":3750,"hops":["lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":3750,"hops":["lb/haproxy","cp-1/kube-apiserver","etcd-3/etcd"],"panel":1},
          {"atMs":4750,"hops":["lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":4750,"hops":["lb/haproxy","cp-2/kube-apiserver","etcd-2/etcd"],"panel":1},
          {"atMs":5750,"hops":["lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":5750,"hops":["lb/haproxy","cp-3/kube-apiserver","etcd-2/etcd"],"panel":1}
        ],
        "loopMs": 6000,
        "runs": [
          {
            "endUs": 71430000,
            "record": [
              {
                "atUs": 28380000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl get nodes\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl get nodes","code":0}]
              }
            ],
            "seed": "stacked-3-2;revision=2;generation=7;decisions=[[\"etcd-leader\",\"cp-2\"],[\"lease/kube-controller-manager\",\"cp-2\"],[\"cidr/cp-1\",\"10.244.0.0/24\"],[\"cidr/cp-2\",\"10.244.1.0/24\"],[\"cidr/cp-3\",\"10.244.2.0/24\"],[\"cidr/worker-1\",\"10.244.3.0/24\"],[\"cidr/worker-2\",\"10.244.4.0/24\"],[\"lease/kube-scheduler\",\"cp-2\"],[\"node/kube-system/coredns-5f666556b4-ccb84\",\"worker-1\"],[\"node/kube-system/coredns-5f666556b4-28zcl\",\"worker-2\"],[\"ip/kube-system/coredns-5f666556b4-ccb84\",\"10.244.3.2\"],[\"backend-picks/worker-2\",\"1/313\"],[\"ip/kube-system/coredns-5f666556b4-28zcl\",\"10.244.4.2\"],[\"backend-picks/cp-1\",\"1/384\"],[\"backend-picks/cp-3\",\"1/406\"],[\"backend-picks/cp-2\",\"1/428\"],[\"backend-picks/worker-1\",\"1/455\"]]"
          },
          {
            "endUs": 70780000,
            "record": [
              {
                "atUs": 27730000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl get nodes\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl get nodes","code":0}]
              }
            ],
            "seed": "external-3-3-2;revision=2;generation=7;decisions=[[\"etcd-leader\",\"etcd-1\"],[\"lease/kube-controller-manager\",\"cp-1\"],[\"cidr/cp-2\",\"10.244.0.0/24\"],[\"lease/kube-scheduler\",\"cp-2\"],[\"cidr/cp-3\",\"10.244.1.0/24\"],[\"cidr/worker-1\",\"10.244.2.0/24\"],[\"cidr/worker-2\",\"10.244.3.0/24\"],[\"cidr/cp-1\",\"10.244.4.0/24\"],[\"node/kube-system/coredns-5f666556b4-jhfln\",\"worker-1\"],[\"node/kube-system/coredns-5f666556b4-ktt2f\",\"worker-2\"],[\"backend-picks/cp-2\",\"1/317\"],[\"ip/kube-system/coredns-5f666556b4-jhfln\",\"10.244.2.2\"],[\"backend-picks/worker-2\",\"1/374\"],[\"backend-picks/cp-1\",\"1/341\"],[\"ip/kube-system/coredns-5f666556b4-ktt2f\",\"10.244.3.2\"],[\"backend-picks/cp-3\",\"1/366\"],[\"backend-picks/worker-1\",\"1/438\"]]"
          }
        ]
      },
      {
        "frames": [
          {
            "atMs": 0,
            "patch": {
              "text": "**Stacked etcd has lost its quorum.** External etcd hasn’t, but some requests fail until the load balancer notices.",
              "speed": 2,
              "isGoalMet": false,
              "panels": [
                {
                  "atUs": 71430000,
                  "text": "**The API is down.** Two of the three etcd members were on those nodes, so etcd has lost its quorum.",
                  "components": [
                    {"host":"lb","name":"haproxy","status":"running"},
                    {"host":"cp-1","name":"kube-apiserver","status":"off"},
                    {"host":"cp-1","name":"etcd","status":"off"},
                    {"host":"cp-2","name":"kube-apiserver","status":"off"},
                    {"host":"cp-2","name":"etcd","status":"off"},
                    {"host":"cp-3","name":"kube-apiserver","status":"running"},
                    {"host":"cp-3","name":"etcd","status":"running","role":"follower"}
                  ],
                  "etcd": {"members":3,"available":1,"hasQuorum":false},
                  "backends": [
                    {"host":"cp-1","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-2","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-3","isUp":true,"checks":0,"fall":3,"rise":2}
                  ],
                  "health": "Down"
                },
                {
                  "atUs": 70780000,
                  "text": "**Some requests fail** until the load balancer notices that two API servers are gone.",
                  "components": [
                    {"host":"lb","name":"haproxy","status":"running"},
                    {"host":"cp-1","name":"kube-apiserver","status":"off"},
                    {"host":"cp-2","name":"kube-apiserver","status":"off"},
                    {"host":"cp-3","name":"kube-apiserver","status":"running"},
                    {"host":"etcd-1","name":"etcd","status":"running","role":"leader"},
                    {"host":"etcd-2","name":"etcd","status":"running","role":"follower"},
                    {"host":"etcd-3","name":"etcd","status":"running","role":"follower"}
                  ],
                  "etcd": {"members":3,"available":3,"hasQuorum":true},
                  "backends": [
                    {"host":"cp-1","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-2","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-3","isUp":true,"checks":0,"fall":3,"rise":2}
                  ],
                  "health": "OK"
                }
              ]
            }
          },
          {"atMs":500,"patch":{"panels":{"0":{"atUs":72430000},"1":{"atUs":71780000,"health":"Degraded"}}}},
          {"atMs":875,"patch":{"panels":{"0":{"atUs":73180000,"components":{"6":{"role":null,"problem":"no leader"}}},"1":{"atUs":72530000}}}},
          {"atMs":1250,"patch":{"panels":{"0":{"atUs":73930000,"components":{"5":{"problem":"not ready"}}},"1":{"atUs":73280000}}}},
          {"atMs":1375,"patch":{"panels":{"0":{"atUs":74180000,"backends":{"0":{"checks":1}}},"1":{"atUs":73530000}}}},
          {"atMs":1750,"patch":{"panels":{"0":{"atUs":74930000,"backends":{"1":{"checks":1}}},"1":{"atUs":74280000,"backends":{"0":{"checks":1}}}}}},
          {"atMs":2000,"patch":{"panels":{"0":{"atUs":75430000},"1":{"atUs":74780000,"backends":{"1":{"checks":1}}}}}},
          {"atMs":3000,"patch":{"panels":{"0":{"atUs":77430000,"backends":{"2":{"checks":1}}},"1":{"atUs":76780000}}}},
          {"atMs":3375,"patch":{"panels":{"0":{"atUs":78180000,"backends":{"0":{"checks":2}}},"1":{"atUs":77530000}}}},
          {"atMs":3750,"patch":{"panels":{"0":{"atUs":78930000,"backends":{"1":{"checks":2}}},"1":{"atUs":78280000,"backends":{"0":{"checks":2}}}}}},
          {"atMs":4000,"patch":{"panels":{"0":{"atUs":79430000},"1":{"atUs":78780000,"backends":{"1":{"checks":2}}}}}},
          {"atMs":5000,"patch":{"panels":{"0":{"atUs":81430000,"backends":{"2":{"checks":2}}},"1":{"atUs":80780000}}}},
          {"atMs":5375,"patch":{"panels":{"0":{"atUs":82180000,"backends":{"0":{"isUp":false,"checks":0}}},"1":{"atUs":81530000}}}},
          {
            "atMs": 5750,
            "patch": {"panels":{"0":{"atUs":82930000,"backends":{"1":{"isUp":false,"checks":0}}},"1":{"atUs":82280000,"backends":{"0":{"isUp":false,"checks":0}}}}}
          },
          {
            "atMs": 6000,
            "patch": {
              "text": "**Only the external cluster’s API survives**, because its etcd members weren’t on those nodes.",
              "speed": 1,
              "isGoalMet": true,
              "panels": {
                "0": {"atUs":83430000,"components":{"0":{"problem":"no backends"}},"backends":{"2":{"isUp":false,"checks":0}}},
                "1": {
                  "atUs": 82780000,
                  "text": "**The API still works.** etcd has all three members, and one API server is enough.",
                  "backends": {"1":{"isUp":false,"checks":0}},
                  "health": "OK"
                }
              }
            }
          }
        ],
        "requests": [
          {"atMs":500,"hops":["lb/haproxy","cp-1/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":500,"hops":["lb/haproxy","cp-1/kube-apiserver"],"error":"timed out","panel":1},
          {"atMs":1000,"hops":["lb/haproxy","cp-2/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":1000,"hops":["lb/haproxy","cp-2/kube-apiserver"],"error":"timed out","panel":1},
          {"atMs":1500,"hops":["lb/haproxy","cp-3/kube-apiserver","etcd-2/etcd"],"panel":1},
          {"atMs":1500,"hops":["lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"error":"timed out","panel":0},
          {"atMs":2000,"hops":["lb/haproxy","cp-1/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":2000,"hops":["lb/haproxy","cp-1/kube-apiserver"],"error":"timed out","panel":1},
          {"atMs":2500,"hops":["lb/haproxy","cp-2/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":2500,"hops":["lb/haproxy","cp-2/kube-apiserver"],"error":"timed out","panel":1},
          {"atMs":3000,"hops":["lb/haproxy","cp-3/kube-apiserver","etcd-3/etcd"],"panel":1},
          {"atMs":3000,"hops":["lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"error":"timed out","panel":0},
          {"atMs":3500,"hops":["lb/haproxy","cp-1/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":3500,"hops":["lb/haproxy","cp-1/kube-apiserver"],"error":"timed out","panel":1},
          {"atMs":4000,"hops":["lb/haproxy","cp-2/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":4000,"hops":["lb/haproxy","cp-2/kube-apiserver"],"error":"timed out","panel":1},
          {"atMs":4500,"hops":["lb/haproxy","cp-3/kube-apiserver","etcd-3/etcd"],"panel":1},
          {"atMs":4500,"hops":["lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"error":"timed out","panel":0},
          {"atMs":5000,"hops":["lb/haproxy","cp-1/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":5000,"hops":["lb/haproxy","cp-1/kube-apiserver"],"error":"timed out","panel":1},
          {"atMs":5500,"hops":["lb/haproxy","cp-2/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":5500,"hops":["lb/haproxy","cp-2/kube-apiserver"],"error":"timed out","panel":1},
          {"atMs":6000,"hops":["lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":6000,"hops":["lb/haproxy","cp-3/kube-apiserver","etcd-3/etcd"],"panel":1},
          {"atMs":7000,"hops":["lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":7000,"hops":["lb/haproxy","cp-3/kube-apiserver","etcd-1/etcd"],"panel":1},
          {"atMs":8000,"hops":["lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":8000,"hops":["lb/haproxy","cp-3/kube-apiserver","etcd-1/etcd"],"panel":1},
          {"atMs":9000,"hops":["lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":9000,"hops":["lb/haproxy","cp-3/kube-apiserver","etcd-2/etcd"],"panel":1}
        ],
        "durationMs": 9500,
        "loop": [
          {"atMs":500,"hops":["lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":500,"hops":["lb/haproxy","cp-3/kube-apiserver","etcd-3/etcd"],"panel":1},
          {"atMs":1500,"hops":["lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":1500,"hops":["lb/haproxy","cp-3/kube-apiserver","etcd-1/etcd"],"panel":1},
          {"atMs":2500,"hops":["lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":2500,"hops":["lb/haproxy","cp-3/kube-apiserver","etcd-1/etcd"],"panel":1},
          {"atMs":3500,"hops":["lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":3500,"hops":["lb/haproxy","cp-3/kube-apiserver","etcd-2/etcd"],"panel":1},
          {"atMs":4500,"hops":["lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":4500,"hops":["lb/haproxy","cp-3/kube-apiserver","etcd-2/etcd"],"panel":1},
          {"atMs":5500,"hops":["lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":5500,"hops":["lb/haproxy","cp-3/kube-apiserver","etcd-3/etcd"],"panel":1}
        ],
        "loopMs": 6000,
        "runs": [
          {
            "endUs": 98680000,
            "record": [
              {
                "atUs": 28380000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl get nodes\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl get nodes","code":0}]
              },
              {"atUs":71430000,"input":{"type":"fault","fault":{"kind":"power-off","machine":"cp-1"}},"isAtPrompt":true},
              {"atUs":71430000,"input":{"type":"fault","fault":{"kind":"power-off","machine":"cp-2"}},"isAtPrompt":true}
            ],
            "seed": "stacked-3-2;revision=2;generation=7;decisions=[[\"etcd-leader\",\"cp-2\"],[\"lease/kube-controller-manager\",\"cp-2\"],[\"cidr/cp-1\",\"10.244.0.0/24\"],[\"cidr/cp-2\",\"10.244.1.0/24\"],[\"cidr/cp-3\",\"10.244.2.0/24\"],[\"cidr/worker-1\",\"10.244.3.0/24\"],[\"cidr/worker-2\",\"10.244.4.0/24\"],[\"lease/kube-scheduler\",\"cp-2\"],[\"node/kube-system/coredns-5f666556b4-ccb84\",\"worker-1\"],[\"node/kube-system/coredns-5f666556b4-28zcl\",\"worker-2\"],[\"ip/kube-system/coredns-5f666556b4-ccb84\",\"10.244.3.2\"],[\"backend-picks/worker-2\",\"1/313\"],[\"ip/kube-system/coredns-5f666556b4-28zcl\",\"10.244.4.2\"],[\"backend-picks/cp-1\",\"1/384\"],[\"backend-picks/cp-3\",\"1/406\"],[\"backend-picks/cp-2\",\"1/428\"],[\"backend-picks/worker-1\",\"1/455\"]]"
          },
          {
            "endUs": 98030000,
            "record": [
              {
                "atUs": 27730000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl get nodes\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl get nodes","code":0}]
              },
              {"atUs":70780000,"input":{"type":"fault","fault":{"kind":"power-off","machine":"cp-1"}},"isAtPrompt":true},
              {
                "atUs": 70780000,
                "input": {"type":"fault","fault":{"kind":"power-off","machine":"cp-2"}},
                "isAtPrompt": true,
                "decisions": [["lease/kube-controller-manager#1","cp-3"],["lease/kube-scheduler#1","cp-3"]]
              }
            ],
            "seed": "external-3-3-2;revision=2;generation=7;decisions=[[\"etcd-leader\",\"etcd-1\"],[\"lease/kube-controller-manager\",\"cp-1\"],[\"cidr/cp-2\",\"10.244.0.0/24\"],[\"lease/kube-scheduler\",\"cp-2\"],[\"cidr/cp-3\",\"10.244.1.0/24\"],[\"cidr/worker-1\",\"10.244.2.0/24\"],[\"cidr/worker-2\",\"10.244.3.0/24\"],[\"cidr/cp-1\",\"10.244.4.0/24\"],[\"node/kube-system/coredns-5f666556b4-jhfln\",\"worker-1\"],[\"node/kube-system/coredns-5f666556b4-ktt2f\",\"worker-2\"],[\"backend-picks/cp-2\",\"1/317\"],[\"ip/kube-system/coredns-5f666556b4-jhfln\",\"10.244.2.2\"],[\"backend-picks/worker-2\",\"1/374\"],[\"backend-picks/cp-1\",\"1/341\"],[\"ip/kube-system/coredns-5f666556b4-ktt2f\",\"10.244.3.2\"],[\"backend-picks/cp-3\",\"1/366\"],[\"backend-picks/worker-1\",\"1/438\"]]"
          }
        ]
      },
      {
        "frames": [
          {
            "atMs": 0,
            "patch": {
              "text": "**cp-1 and cp-2 are starting.** The stacked API returns once etcd has a quorum and the health checks pass.",
              "speed": 2,
              "isGoalMet": false,
              "panels": [
                {
                  "atUs": 98680000,
                  "text": "**cp-1 and cp-2 are starting.** They get no requests until they pass their health checks.",
                  "components": [
                    {"host":"lb","name":"haproxy","status":"running","problem":"no backends"},
                    {"host":"cp-1","name":"kube-apiserver","status":"stopped"},
                    {"host":"cp-1","name":"etcd","status":"stopped"},
                    {"host":"cp-2","name":"kube-apiserver","status":"stopped"},
                    {"host":"cp-2","name":"etcd","status":"stopped"},
                    {"host":"cp-3","name":"kube-apiserver","status":"running","problem":"not ready"},
                    {"host":"cp-3","name":"etcd","status":"running","problem":"no leader"}
                  ],
                  "etcd": {"members":3,"available":1,"hasQuorum":false},
                  "backends": [
                    {"host":"cp-1","isUp":false,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-2","isUp":false,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-3","isUp":false,"checks":0,"fall":3,"rise":2}
                  ],
                  "health": "Down"
                },
                {
                  "atUs": 98030000,
                  "text": "**cp-1 and cp-2 are starting.** They get no requests until they pass their health checks.",
                  "components": [
                    {"host":"lb","name":"haproxy","status":"running"},
                    {"host":"cp-1","name":"kube-apiserver","status":"stopped"},
                    {"host":"cp-2","name":"kube-apiserver","status":"stopped"},
                    {"host":"cp-3","name":"kube-apiserver","status":"running"},
                    {"host":"etcd-1","name":"etcd","status":"running","role":"leader"},
                    {"host":"etcd-2","name":"etcd","status":"running","role":"follower"},
                    {"host":"etcd-3","name":"etcd","status":"running","role":"follower"}
                  ],
                  "etcd": {"members":3,"available":3,"hasQuorum":true},
                  "backends": [
                    {"host":"cp-1","isUp":false,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-2","isUp":false,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-3","isUp":true,"checks":0,"fall":3,"rise":2}
                  ],
                  "health": "OK"
                }
              ]
            }
          },
          {
            "atMs": 125,
            "patch": {
              "panels": {
                "0": {"atUs":98930000,"components":{"1":{"status":"starting"},"2":{"status":"starting"},"3":{"status":"starting"},"4":{"status":"starting"}}},
                "1": {"atUs":98280000,"components":{"1":{"status":"starting"},"2":{"status":"starting"}}}
              }
            }
          },
          {
            "atMs": 375,
            "patch": {"panels":{"0":{"atUs":99430000,"components":{"2":{"status":"running","problem":"no leader"}},"etcd":{"available":2,"hasQuorum":true}},"1":{"atUs":98780000}}}
          },
          {
            "atMs": 500,
            "patch": {"panels":{"0":{"atUs":99680000,"components":{"4":{"status":"running","problem":"no leader"}},"etcd":{"available":3}},"1":{"atUs":99030000}}}
          },
          {
            "atMs": 625,
            "patch": {
              "panels": {
                "0": {
                  "atUs": 99930000,
                  "components": {"2":{"problem":null,"role":"leader"},"4":{"problem":null,"role":"follower"},"5":{"problem":null},"6":{"problem":null,"role":"follower"}},
                  "backends": {"2":{"checks":1}}
                },
                "1": {"atUs":99280000}
              }
            }
          },
          {
            "atMs": 875,
            "patch": {
              "panels": {
                "0": {"atUs":100430000,"components":{"1":{"status":"running","problem":"not ready"}}},
                "1": {"atUs":99780000,"components":{"2":{"status":"running","problem":"not ready"}}}
              }
            }
          },
          {
            "atMs": 1000,
            "patch": {
              "panels": {
                "0": {"atUs":100680000,"components":{"3":{"status":"running","problem":"not ready"}}},
                "1": {"atUs":100030000,"components":{"1":{"status":"running","problem":"not ready"}}}
              }
            }
          },
          {
            "atMs": 1500,
            "patch": {
              "panels": {
                "0": {"atUs":101680000,"components":{"1":{"problem":null},"3":{"problem":null}}},
                "1": {"atUs":101030000,"components":{"1":{"problem":null},"2":{"problem":null}}}
              }
            }
          },
          {"atMs":1625,"patch":{"panels":{"0":{"atUs":101930000,"components":{"0":{"problem":null}},"backends":{"2":{"isUp":true,"checks":0}}},"1":{"atUs":101280000}}}},
          {"atMs":1750,"patch":{"panels":{"0":{"atUs":102180000,"backends":{"0":{"checks":1}}},"1":{"atUs":101530000}}}},
          {"atMs":1875,"patch":{"panels":{"0":{"atUs":102430000,"health":"OK"},"1":{"atUs":101780000}}}},
          {"atMs":2125,"patch":{"panels":{"0":{"atUs":102930000,"backends":{"1":{"checks":1}}},"1":{"atUs":102280000,"backends":{"0":{"checks":1}}}}}},
          {"atMs":2375,"patch":{"panels":{"0":{"atUs":103430000},"1":{"atUs":102780000,"backends":{"1":{"checks":1}}}}}},
          {"atMs":2750,"patch":{"panels":{"0":{"atUs":104180000,"backends":{"0":{"isUp":true,"checks":0}}},"1":{"atUs":103530000}}}},
          {
            "atMs": 3125,
            "patch": {
              "panels": {
                "0": {"atUs":104930000,"text":"**Everything works.** Each dot is a request from `kubectl`.","backends":{"1":{"isUp":true,"checks":0}}},
                "1": {"atUs":104280000,"backends":{"0":{"isUp":true,"checks":0}}}
              }
            }
          },
          {
            "atMs": 3375,
            "patch": {
              "text": "**Everything works.** Each dot is a request from `kubectl`.",
              "speed": 1,
              "panels": {"0":{"atUs":105430000},"1":{"atUs":104780000,"text":"**Everything works.** Each dot is a request from `kubectl`.","backends":{"1":{"isUp":true,"checks":0}}}}
            }
          }
        ],
        "requests": [
          {"atMs":375,"hops":["lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":375,"hops":["lb/haproxy","cp-3/kube-apiserver","etcd-1/etcd"],"panel":1},
          {"atMs":875,"hops":["lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":875,"hops":["lb/haproxy","cp-3/kube-apiserver","etcd-2/etcd"],"panel":1},
          {"atMs":1375,"hops":["lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":1375,"hops":["lb/haproxy","cp-3/kube-apiserver","etcd-1/etcd"],"panel":1},
          {"atMs":1875,"hops":["lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":1875,"hops":["lb/haproxy","cp-3/kube-apiserver","etcd-3/etcd"],"panel":1},
          {"atMs":2375,"hops":["lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":2375,"hops":["lb/haproxy","cp-3/kube-apiserver","etcd-3/etcd"],"panel":1},
          {"atMs":2875,"hops":["lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":2875,"hops":["lb/haproxy","cp-3/kube-apiserver","etcd-1/etcd"],"panel":1},
          {"atMs":3375,"hops":["lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":3375,"hops":["lb/haproxy","cp-3/kube-apiserver","etcd-2/etcd"],"panel":1}
        ],
        "durationMs": 3875,
        "loop": [
          {"atMs":500,"hops":["lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":500,"hops":["lb/haproxy","cp-1/kube-apiserver","etcd-2/etcd"],"panel":1},
          {"atMs":1500,"hops":["lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":1500,"hops":["lb/haproxy","cp-2/kube-apiserver","etcd-3/etcd"],"panel":1},
          {"atMs":2500,"hops":["lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":2500,"hops":["lb/haproxy","cp-3/kube-apiserver","etcd-2/etcd"],"panel":1},
          {"atMs":3500,"hops":["lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":3500,"hops":["lb/haproxy","cp-1/kube-apiserver","etcd-3/etcd"],"panel":1},
          {"atMs":4500,"hops":["lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":4500,"hops":["lb/haproxy","cp-2/kube-apiserver","etcd-1/etcd"],"panel":1},
          {"atMs":5500,"hops":["lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":5500,"hops":["lb/haproxy","cp-3/kube-apiserver","etcd-1/etcd"],"panel":1}
        ],
        "loopMs": 6000,
        "runs": [
          {
            "endUs": 117680000,
            "record": [
              {
                "atUs": 28380000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl get nodes\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl get nodes","code":0}]
              },
              {"atUs":71430000,"input":{"type":"fault","fault":{"kind":"power-off","machine":"cp-1"}},"isAtPrompt":true},
              {"atUs":71430000,"input":{"type":"fault","fault":{"kind":"power-off","machine":"cp-2"}},"isAtPrompt":true},
              {"atUs":98680000,"input":{"type":"fault","fault":{"kind":"power-on","machine":"cp-1"}},"isAtPrompt":true},
              {
                "atUs": 98680000,
                "input": {"type":"fault","fault":{"kind":"power-on","machine":"cp-2"}},
                "isAtPrompt": true,
                "decisions": [["etcd-leader#1","cp-1"],["lease/kube-controller-manager#1","cp-3"],["lease/kube-scheduler#1","cp-3"]]
              }
            ],
            "seed": "stacked-3-2;revision=2;generation=7;decisions=[[\"etcd-leader\",\"cp-2\"],[\"lease/kube-controller-manager\",\"cp-2\"],[\"cidr/cp-1\",\"10.244.0.0/24\"],[\"cidr/cp-2\",\"10.244.1.0/24\"],[\"cidr/cp-3\",\"10.244.2.0/24\"],[\"cidr/worker-1\",\"10.244.3.0/24\"],[\"cidr/worker-2\",\"10.244.4.0/24\"],[\"lease/kube-scheduler\",\"cp-2\"],[\"node/kube-system/coredns-5f666556b4-ccb84\",\"worker-1\"],[\"node/kube-system/coredns-5f666556b4-28zcl\",\"worker-2\"],[\"ip/kube-system/coredns-5f666556b4-ccb84\",\"10.244.3.2\"],[\"backend-picks/worker-2\",\"1/313\"],[\"ip/kube-system/coredns-5f666556b4-28zcl\",\"10.244.4.2\"],[\"backend-picks/cp-1\",\"1/384\"],[\"backend-picks/cp-3\",\"1/406\"],[\"backend-picks/cp-2\",\"1/428\"],[\"backend-picks/worker-1\",\"1/455\"]]"
          },
          {
            "endUs": 117030000,
            "record": [
              {
                "atUs": 27730000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl get nodes\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl get nodes","code":0}]
              },
              {"atUs":70780000,"input":{"type":"fault","fault":{"kind":"power-off","machine":"cp-1"}},"isAtPrompt":true},
              {
                "atUs": 70780000,
                "input": {"type":"fault","fault":{"kind":"power-off","machine":"cp-2"}},
                "isAtPrompt": true,
                "decisions": [["lease/kube-controller-manager#1","cp-3"],["lease/kube-scheduler#1","cp-3"]]
              },
              {"atUs":98030000,"input":{"type":"fault","fault":{"kind":"power-on","machine":"cp-1"}},"isAtPrompt":true},
              {
                "atUs": 98030000,
                "input": {"type":"fault","fault":{"kind":"power-on","machine":"cp-2"}},
                "isAtPrompt": true,
                "decisions": [["backend-picks/cp-1#1","2/470"],["backend-picks/cp-2#1","2/336"]]
              }
            ],
            "seed": "external-3-3-2;revision=2;generation=7;decisions=[[\"etcd-leader\",\"etcd-1\"],[\"lease/kube-controller-manager\",\"cp-1\"],[\"cidr/cp-2\",\"10.244.0.0/24\"],[\"lease/kube-scheduler\",\"cp-2\"],[\"cidr/cp-3\",\"10.244.1.0/24\"],[\"cidr/worker-1\",\"10.244.2.0/24\"],[\"cidr/worker-2\",\"10.244.3.0/24\"],[\"cidr/cp-1\",\"10.244.4.0/24\"],[\"node/kube-system/coredns-5f666556b4-jhfln\",\"worker-1\"],[\"node/kube-system/coredns-5f666556b4-ktt2f\",\"worker-2\"],[\"backend-picks/cp-2\",\"1/317\"],[\"ip/kube-system/coredns-5f666556b4-jhfln\",\"10.244.2.2\"],[\"backend-picks/worker-2\",\"1/374\"],[\"backend-picks/cp-1\",\"1/341\"],[\"ip/kube-system/coredns-5f666556b4-ktt2f\",\"10.244.3.2\"],[\"backend-picks/cp-3\",\"1/366\"],[\"backend-picks/worker-1\",\"1/438\"]]"
          }
        ]
      }
    ]
  }
