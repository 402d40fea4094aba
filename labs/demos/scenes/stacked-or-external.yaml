figure:
  {
    "goal": "Switch off cp-1 and cp-2, with stacked and with external etcd",
    "draws": {"type":"members","traffic":["api"]},
    "experiment": [{"uses":["both"],"label":"Switch off cp-1 and cp-2"},{"uses":["both"],"label":"Switch on cp-1 and cp-2"}],
    "panels": [{"id":"stacked-loses-two","cluster":"stacked-3-2","title":"Stacked"},{"id":"external-loses-two","cluster":"external-3-3-2","title":"External"}],
    "controls": [{"id":"both","label":"Power of cp-1 and cp-2","isSwitch":true}],
    "isCyclic": true,
    "clips": [
      {
        "frames": [
          {
            "atMs": 0,
            "patch": {
              "text": "**Everything works.** Each dot is a request from `kubectl`.",
              "speed": 1,
              "isGoalMet": false,
              "off": [],
              "panels": [
                {
                  "atUs": 39430000,
                  "text": "**Everything works.** Each dot is a request from `kubectl`.",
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
                    {"host":"cp-1","name":"etcd","status":"running"},
                    {"host":"cp-2","name":"kube-apiserver","status":"running"},
                    {"host":"cp-2","name":"etcd","status":"running"},
                    {"host":"cp-3","name":"kube-apiserver","status":"running"},
                    {"host":"cp-3","name":"etcd","status":"running"}
                  ],
                  "etcd": {"members":3,"available":3,"needed":2,"hasQuorum":true},
                  "backends": [
                    {"host":"cp-1","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-2","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-3","isUp":true,"checks":0,"fall":3,"rise":2}
                  ],
                  "verdicts": {"api":"works"}
                },
                {
                  "atUs": 38780000,
                  "text": "**Everything works.** Each dot is a request from `kubectl`.",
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
        "requests": [
          {"atMs":0,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":0,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","etcd-3/etcd"],"panel":1}
        ],
        "durationMs": 250,
        "loop": [
          {"atMs":750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","etcd-3/etcd"],"panel":1},
          {"atMs":1750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":1750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-2/etcd"],"panel":1},
          {"atMs":2750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":2750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","etcd-3/etcd"],"panel":1},
          {"atMs":3750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":3750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","etcd-3/etcd"],"panel":1},
          {"atMs":4750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":4750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-2/etcd"],"panel":1},
          {"atMs":5750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":5750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","etcd-2/etcd"],"panel":1},
          {"atMs":6750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":6750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","etcd-3/etcd"],"panel":1},
          {"atMs":7750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":7750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-1/etcd"],"panel":1},
          {"atMs":8750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":8750,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","etcd-3/etcd"],"panel":1},
          {"atMs":9750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":9750,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","etcd-3/etcd"],"panel":1},
          {"atMs":10750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":10750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-1/etcd"],"panel":1}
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
          },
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
              "text": "**Stacked etcd has lost its quorum.** External etcd hasn’t, but some requests fail until the load balancer notices.",
              "speed": 2,
              "isGoalMet": false,
              "off": ["both"],
              "panels": [
                {
                  "atUs": 51430000,
                  "text": "**The API is down.** Two of the three etcd members were on those nodes, so etcd has lost its quorum.",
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
                    {"host":"cp-3","name":"etcd","status":"running"}
                  ],
                  "etcd": {"members":3,"available":1,"needed":2,"hasQuorum":false},
                  "backends": [
                    {"host":"cp-1","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-2","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-3","isUp":true,"checks":0,"fall":3,"rise":2}
                  ],
                  "verdicts": {"api":"fails"}
                },
                {
                  "atUs": 50780000,
                  "text": "**Some requests fail** until the load balancer notices that two API servers are gone.",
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
                    {"host":"cp-1","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-2","isUp":true,"checks":0,"fall":3,"rise":2},
                    {"host":"cp-3","isUp":true,"checks":0,"fall":3,"rise":2}
                  ],
                  "verdicts": {"api":"unsettled"}
                }
              ]
            }
          },
          {"atMs":875,"patch":{"panels":{"0":{"atUs":53180000,"components":{"6":{"problem":"no leader"}}},"1":{"atUs":52530000}}}},
          {"atMs":1250,"patch":{"panels":{"0":{"atUs":53930000,"components":{"5":{"problem":"not ready"}}},"1":{"atUs":53280000}}}},
          {"atMs":1375,"patch":{"panels":{"0":{"atUs":54180000,"backends":{"0":{"checks":1}}},"1":{"atUs":53530000}}}},
          {"atMs":1750,"patch":{"panels":{"0":{"atUs":54930000,"backends":{"1":{"checks":1}}},"1":{"atUs":54280000,"backends":{"0":{"checks":1}}}}}},
          {"atMs":2000,"patch":{"panels":{"0":{"atUs":55430000},"1":{"atUs":54780000,"backends":{"1":{"checks":1}}}}}},
          {"atMs":3000,"patch":{"panels":{"0":{"atUs":57430000,"backends":{"2":{"checks":1}}},"1":{"atUs":56780000}}}},
          {"atMs":3375,"patch":{"panels":{"0":{"atUs":58180000,"backends":{"0":{"checks":2}}},"1":{"atUs":57530000}}}},
          {"atMs":3750,"patch":{"panels":{"0":{"atUs":58930000,"backends":{"1":{"checks":2}}},"1":{"atUs":58280000,"backends":{"0":{"checks":2}}}}}},
          {"atMs":4000,"patch":{"panels":{"0":{"atUs":59430000},"1":{"atUs":58780000,"backends":{"1":{"checks":2}}}}}},
          {"atMs":5000,"patch":{"panels":{"0":{"atUs":61430000,"backends":{"2":{"checks":2}}},"1":{"atUs":60780000}}}},
          {"atMs":5375,"patch":{"panels":{"0":{"atUs":62180000,"backends":{"0":{"isUp":false,"checks":0}}},"1":{"atUs":61530000}}}},
          {
            "atMs": 5750,
            "patch": {"panels":{"0":{"atUs":62930000,"backends":{"1":{"isUp":false,"checks":0}}},"1":{"atUs":62280000,"backends":{"0":{"isUp":false,"checks":0}}}}}
          },
          {
            "atMs": 6900,
            "patch": {
              "text": "**Only the external cluster’s API survives**, because its etcd members weren’t on those nodes.",
              "speed": 1,
              "isGoalMet": true,
              "panels": {
                "0": {"atUs":63430000,"components":{"0":{"problem":"no backends"}},"backends":{"2":{"isUp":false,"checks":0}}},
                "1": {
                  "atUs": 62780000,
                  "text": "**The API still works.** etcd has all three members, and one API server is enough.",
                  "backends": {"1":{"isUp":false,"checks":0}},
                  "verdicts": {"api":"works"}
                }
              }
            }
          }
        ],
        "requests": [
          {"atMs":0,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":0,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver"],"error":"timed out","panel":1},
          {"atMs":500,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":500,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver"],"error":"timed out","panel":1},
          {"atMs":1000,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-2/etcd"],"panel":1},
          {"atMs":1000,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"error":"timed out","panel":0},
          {"atMs":1500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":1500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver"],"error":"timed out","panel":1},
          {"atMs":2000,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":2000,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver"],"error":"timed out","panel":1},
          {"atMs":2500,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-2/etcd"],"panel":1},
          {"atMs":2500,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"error":"timed out","panel":0},
          {"atMs":3000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":3000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver"],"error":"timed out","panel":1},
          {"atMs":3500,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":3500,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver"],"error":"timed out","panel":1},
          {"atMs":4000,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-3/etcd"],"panel":1},
          {"atMs":4000,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"error":"timed out","panel":0},
          {"atMs":4500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":4500,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver"],"error":"timed out","panel":1},
          {"atMs":5000,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver"],"error":"timed out","panel":0},
          {"atMs":5000,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver"],"error":"timed out","panel":1},
          {"atMs":5500,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-2/etcd"],"panel":1},
          {"atMs":5500,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"error":"timed out","panel":0},
          {"atMs":6900,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":6900,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-1/etcd"],"panel":1}
        ],
        "durationMs": 7150,
        "loop": [
          {"atMs":750,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-2/etcd"],"panel":1},
          {"atMs":1750,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":1750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-3/etcd"],"panel":1},
          {"atMs":2750,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":2750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-2/etcd"],"panel":1},
          {"atMs":3750,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":3750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-3/etcd"],"panel":1},
          {"atMs":4750,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":4750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-3/etcd"],"panel":1},
          {"atMs":5750,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":5750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-1/etcd"],"panel":1},
          {"atMs":6750,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":6750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-1/etcd"],"panel":1},
          {"atMs":7750,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":7750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-2/etcd"],"panel":1},
          {"atMs":8750,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":8750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-2/etcd"],"panel":1},
          {"atMs":9750,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":9750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-3/etcd"],"panel":1},
          {"atMs":10750,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":10750,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-3/etcd"],"panel":1}
        ],
        "loopMs": 11000,
        "uses": [{"id":"both","atUs":51430000}],
        "runs": [
          {
            "endUs": 75430000,
            "record": [
              {
                "atUs": 28380000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl get nodes\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl get nodes","code":0}]
              },
              {"atUs":51430000,"input":{"type":"fault","fault":{"kind":"power-off","machine":"cp-1"}},"isAtPrompt":true},
              {"atUs":51430000,"input":{"type":"fault","fault":{"kind":"power-off","machine":"cp-2"}},"isAtPrompt":true}
            ],
            "seed": "stacked-3-2;revision=2;generation=9;decisions=[[\"etcd-leader\",\"cp-2\"],[\"lease/kube-controller-manager\",\"cp-2\"],[\"cidr/cp-1\",\"10.244.0.0/24\"],[\"cidr/cp-2\",\"10.244.1.0/24\"],[\"cidr/cp-3\",\"10.244.2.0/24\"],[\"cidr/worker-1\",\"10.244.3.0/24\"],[\"cidr/worker-2\",\"10.244.4.0/24\"],[\"lease/kube-scheduler\",\"cp-2\"],[\"node/kube-system/coredns-5f666556b4-ccb84\",\"worker-1\"],[\"node/kube-system/coredns-5f666556b4-28zcl\",\"worker-2\"],[\"ip/kube-system/coredns-5f666556b4-ccb84\",\"10.244.3.2\"],[\"backend-picks/worker-2\",\"1/313\"],[\"ip/kube-system/coredns-5f666556b4-28zcl\",\"10.244.4.2\"],[\"backend-picks/cp-1\",\"1/384\"],[\"backend-picks/cp-3\",\"1/406\"],[\"backend-picks/cp-2\",\"1/428\"],[\"backend-picks/worker-1\",\"1/455\"]]"
          },
          {
            "endUs": 74780000,
            "record": [
              {
                "atUs": 27730000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl get nodes\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl get nodes","code":0}]
              },
              {"atUs":50780000,"input":{"type":"fault","fault":{"kind":"power-off","machine":"cp-1"}},"isAtPrompt":true},
              {
                "atUs": 50780000,
                "input": {"type":"fault","fault":{"kind":"power-off","machine":"cp-2"}},
                "isAtPrompt": true,
                "decisions": [["lease/kube-scheduler#1","cp-3"],["lease/kube-controller-manager#1","cp-3"]]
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
              "text": "**cp-1 and cp-2 are starting.** The stacked API returns once etcd has a quorum and the health checks pass.",
              "speed": 2,
              "isGoalMet": false,
              "off": [],
              "panels": [
                {
                  "atUs": 75430000,
                  "text": "**cp-1 and cp-2 are starting.** They get no requests until they pass their health checks.",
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
                },
                {
                  "atUs": 74780000,
                  "text": "**cp-1 and cp-2 are starting.** They get no requests until they pass their health checks.",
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
          {
            "atMs": 125,
            "patch": {
              "panels": {
                "0": {"atUs":75680000,"components":{"1":{"status":"starting"},"2":{"status":"starting"},"3":{"status":"starting"},"4":{"status":"starting"}}},
                "1": {"atUs":75030000,"components":{"1":{"status":"starting"},"2":{"status":"starting"}}}
              }
            }
          },
          {
            "atMs": 375,
            "patch": {"panels":{"0":{"atUs":76180000,"components":{"2":{"status":"running","problem":"no leader"}},"etcd":{"available":2,"hasQuorum":true}},"1":{"atUs":75530000}}}
          },
          {
            "atMs": 500,
            "patch": {"panels":{"0":{"atUs":76430000,"components":{"4":{"status":"running","problem":"no leader"}},"etcd":{"available":3}},"1":{"atUs":75780000}}}
          },
          {
            "atMs": 625,
            "patch": {
              "panels": {
                "0": {"atUs":76680000,"components":{"2":{"problem":null},"4":{"problem":null},"5":{"problem":null},"6":{"problem":null}},"backends":{"2":{"checks":1}}},
                "1": {"atUs":76030000}
              }
            }
          },
          {
            "atMs": 875,
            "patch": {
              "panels": {
                "0": {"atUs":77180000,"components":{"1":{"status":"running","problem":"not ready"}}},
                "1": {"atUs":76530000,"components":{"2":{"status":"running","problem":"not ready"}}}
              }
            }
          },
          {
            "atMs": 1000,
            "patch": {
              "panels": {
                "0": {"atUs":77430000,"components":{"3":{"status":"running","problem":"not ready"}}},
                "1": {"atUs":76780000,"components":{"1":{"status":"running","problem":"not ready"}}}
              }
            }
          },
          {
            "atMs": 1500,
            "patch": {
              "panels": {"0":{"atUs":78430000,"components":{"1":{"problem":null},"3":{"problem":null}}},"1":{"atUs":77780000,"components":{"1":{"problem":null},"2":{"problem":null}}}}
            }
          },
          {
            "atMs": 3400,
            "patch": {
              "panels": {"0":{"atUs":78680000,"components":{"0":{"problem":null}},"backends":{"2":{"isUp":true,"checks":0}},"verdicts":{"api":"works"}},"1":{"atUs":78030000}}
            }
          },
          {"atMs":3525,"patch":{"panels":{"0":{"atUs":78930000,"backends":{"1":{"checks":1}}},"1":{"atUs":78280000,"backends":{"0":{"checks":1}}}}}},
          {"atMs":3775,"patch":{"panels":{"0":{"atUs":79430000},"1":{"atUs":78780000,"backends":{"1":{"checks":1}}}}}},
          {"atMs":4150,"patch":{"panels":{"0":{"atUs":80180000,"backends":{"0":{"checks":1}}},"1":{"atUs":79530000}}}},
          {
            "atMs": 4525,
            "patch": {"panels":{"0":{"atUs":80930000,"backends":{"1":{"isUp":true,"checks":0}}},"1":{"atUs":80280000,"backends":{"0":{"isUp":true,"checks":0}}}}}
          },
          {
            "atMs": 4775,
            "patch": {
              "panels": {"0":{"atUs":81430000},"1":{"atUs":80780000,"text":"**Everything works.** Each dot is a request from `kubectl`.","backends":{"1":{"isUp":true,"checks":0}}}}
            }
          },
          {
            "atMs": 5150,
            "patch": {
              "text": "**Everything works.** Each dot is a request from `kubectl`.",
              "speed": 1,
              "panels": {"0":{"atUs":82180000,"text":"**Everything works.** Each dot is a request from `kubectl`.","backends":{"0":{"isUp":true,"checks":0}}},"1":{"atUs":81530000}}
            }
          }
        ],
        "requests": [
          {"atMs":0,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":0,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-3/etcd"],"panel":1},
          {"atMs":500,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":500,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-2/etcd"],"panel":1},
          {"atMs":1000,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":1000,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-2/etcd"],"panel":1},
          {"atMs":1500,"kind":"api","hops":["you","lb/haproxy"],"error":"connection closed","panel":0},
          {"atMs":1500,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-2/etcd"],"panel":1},
          {"atMs":3775,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":3775,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-1/etcd"],"panel":1},
          {"atMs":4275,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":4275,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-1/etcd"],"panel":1},
          {"atMs":4775,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":4775,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","etcd-2/etcd"],"panel":1}
        ],
        "durationMs": 5400,
        "loop": [
          {"atMs":0,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":0,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","etcd-3/etcd"],"panel":1},
          {"atMs":1000,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":1000,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-1/etcd"],"panel":1},
          {"atMs":2000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":2000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","etcd-3/etcd"],"panel":1},
          {"atMs":3000,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":3000,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","etcd-3/etcd"],"panel":1},
          {"atMs":4000,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":4000,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-1/etcd"],"panel":1},
          {"atMs":5000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":5000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","etcd-1/etcd"],"panel":1},
          {"atMs":6000,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":6000,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","etcd-1/etcd"],"panel":1},
          {"atMs":7000,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":7000,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-1/etcd"],"panel":1},
          {"atMs":8000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","cp-1/etcd"],"panel":0},
          {"atMs":8000,"kind":"api","hops":["you","lb/haproxy","cp-1/kube-apiserver","etcd-3/etcd"],"panel":1},
          {"atMs":9000,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","cp-3/etcd"],"panel":0},
          {"atMs":9000,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","etcd-2/etcd"],"panel":1},
          {"atMs":10000,"kind":"api","hops":["you","lb/haproxy","cp-2/kube-apiserver","cp-2/etcd"],"panel":0},
          {"atMs":10000,"kind":"api","hops":["you","lb/haproxy","cp-3/kube-apiserver","etcd-3/etcd"],"panel":1}
        ],
        "loopMs": 11000,
        "uses": [{"id":"both","atUs":51430000},{"id":"both","atUs":75430000}],
        "runs": [
          {
            "endUs": 94180000,
            "record": [
              {
                "atUs": 28380000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl get nodes\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl get nodes","code":0}]
              },
              {"atUs":51430000,"input":{"type":"fault","fault":{"kind":"power-off","machine":"cp-1"}},"isAtPrompt":true},
              {"atUs":51430000,"input":{"type":"fault","fault":{"kind":"power-off","machine":"cp-2"}},"isAtPrompt":true},
              {"atUs":75430000,"input":{"type":"fault","fault":{"kind":"power-on","machine":"cp-1"}},"isAtPrompt":true},
              {
                "atUs": 75430000,
                "input": {"type":"fault","fault":{"kind":"power-on","machine":"cp-2"}},
                "isAtPrompt": true,
                "decisions": [["etcd-leader#1","cp-1"],["lease/kube-controller-manager#1","cp-3"],["lease/kube-scheduler#1","cp-3"]]
              }
            ],
            "seed": "stacked-3-2;revision=2;generation=9;decisions=[[\"etcd-leader\",\"cp-2\"],[\"lease/kube-controller-manager\",\"cp-2\"],[\"cidr/cp-1\",\"10.244.0.0/24\"],[\"cidr/cp-2\",\"10.244.1.0/24\"],[\"cidr/cp-3\",\"10.244.2.0/24\"],[\"cidr/worker-1\",\"10.244.3.0/24\"],[\"cidr/worker-2\",\"10.244.4.0/24\"],[\"lease/kube-scheduler\",\"cp-2\"],[\"node/kube-system/coredns-5f666556b4-ccb84\",\"worker-1\"],[\"node/kube-system/coredns-5f666556b4-28zcl\",\"worker-2\"],[\"ip/kube-system/coredns-5f666556b4-ccb84\",\"10.244.3.2\"],[\"backend-picks/worker-2\",\"1/313\"],[\"ip/kube-system/coredns-5f666556b4-28zcl\",\"10.244.4.2\"],[\"backend-picks/cp-1\",\"1/384\"],[\"backend-picks/cp-3\",\"1/406\"],[\"backend-picks/cp-2\",\"1/428\"],[\"backend-picks/worker-1\",\"1/455\"]]"
          },
          {
            "endUs": 93530000,
            "record": [
              {
                "atUs": 27730000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl get nodes\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl get nodes","code":0}]
              },
              {"atUs":50780000,"input":{"type":"fault","fault":{"kind":"power-off","machine":"cp-1"}},"isAtPrompt":true},
              {
                "atUs": 50780000,
                "input": {"type":"fault","fault":{"kind":"power-off","machine":"cp-2"}},
                "isAtPrompt": true,
                "decisions": [["lease/kube-scheduler#1","cp-3"],["lease/kube-controller-manager#1","cp-3"]]
              },
              {"atUs":74780000,"input":{"type":"fault","fault":{"kind":"power-on","machine":"cp-1"}},"isAtPrompt":true},
              {
                "atUs": 74780000,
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
