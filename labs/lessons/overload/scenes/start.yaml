start:
  {
    "atUs": 30170000,
    "machines": [
      {"name":"workstation","address":"10.0.0.5","role":"workstation","isOn":true,"units":[],"pods":[]},
      {
        "name": "lb",
        "address": "10.0.0.10",
        "role": "balancer",
        "isOn": true,
        "units": [
          {
            "name": "haproxy",
            "state": "active",
            "isFrozen": false,
            "pid": 318,
            "balancer": {"servers":[{"name":"cp-1","isUp":true},{"name":"cp-2","isUp":true},{"name":"cp-3","isUp":true}]}
          }
        ],
        "pods": []
      },
      {
        "name": "cp-1",
        "address": "10.0.0.21",
        "role": "control-plane",
        "isOn": true,
        "units": [{"name":"kubelet","state":"active","isFrozen":false,"pid":457}],
        "pods": [
          {"name":"kube-apiserver","state":"running","hasManifest":true,"isFrozen":false,"pid":466,"apiserver":{"isReady":true,"watches":12}},
          {
            "name": "etcd",
            "state": "running",
            "hasManifest": true,
            "isFrozen": false,
            "pid": 468,
            "etcd": {
              "memberId": "6cbdd801d2c800d9",
              "role": "follower",
              "term": 2,
              "commitIndex": 476,
              "appliedIndex": 476,
              "revision": 442,
              "voters": ["6cbdd801d2c800d9","74538ef5dc383e39","fba3f9d21c819624"],
              "leaderId": "74538ef5dc383e39"
            }
          },
          {"name":"kube-controller-manager","state":"running","hasManifest":true,"isFrozen":false,"pid":467,"manager":{"isLeader":false}},
          {"name":"kube-scheduler","state":"running","hasManifest":true,"isFrozen":false,"pid":469,"scheduler":{"isLeader":false}}
        ]
      },
      {
        "name": "cp-2",
        "address": "10.0.0.22",
        "role": "control-plane",
        "isOn": true,
        "units": [{"name":"kubelet","state":"active","isFrozen":false,"pid":404}],
        "pods": [
          {"name":"kube-apiserver","state":"running","hasManifest":true,"isFrozen":false,"pid":416,"apiserver":{"isReady":true,"watches":14}},
          {
            "name": "etcd",
            "state": "running",
            "hasManifest": true,
            "isFrozen": false,
            "pid": 413,
            "etcd": {
              "memberId": "74538ef5dc383e39",
              "role": "leader",
              "term": 2,
              "commitIndex": 476,
              "appliedIndex": 476,
              "revision": 442,
              "voters": ["6cbdd801d2c800d9","74538ef5dc383e39","fba3f9d21c819624"],
              "leaderId": "74538ef5dc383e39"
            }
          },
          {"name":"kube-controller-manager","state":"running","hasManifest":true,"isFrozen":false,"pid":414,"manager":{"isLeader":false}},
          {"name":"kube-scheduler","state":"running","hasManifest":true,"isFrozen":false,"pid":415,"scheduler":{"isLeader":false}}
        ]
      },
      {
        "name": "cp-3",
        "address": "10.0.0.23",
        "role": "control-plane",
        "isOn": true,
        "units": [{"name":"kubelet","state":"active","isFrozen":false,"pid":377}],
        "pods": [
          {"name":"kube-apiserver","state":"running","hasManifest":true,"isFrozen":false,"pid":387,"apiserver":{"isReady":true,"watches":47}},
          {
            "name": "etcd",
            "state": "running",
            "hasManifest": true,
            "isFrozen": false,
            "pid": 388,
            "etcd": {
              "memberId": "fba3f9d21c819624",
              "role": "follower",
              "term": 2,
              "commitIndex": 476,
              "appliedIndex": 476,
              "revision": 442,
              "voters": ["6cbdd801d2c800d9","74538ef5dc383e39","fba3f9d21c819624"],
              "leaderId": "74538ef5dc383e39"
            }
          },
          {"name":"kube-controller-manager","state":"running","hasManifest":true,"isFrozen":false,"pid":389,"manager":{"isLeader":true}},
          {"name":"kube-scheduler","state":"running","hasManifest":true,"isFrozen":false,"pid":384,"scheduler":{"isLeader":true}}
        ]
      },
      {
        "name": "worker-1",
        "address": "10.0.0.31",
        "role": "worker",
        "isOn": true,
        "units": [{"name":"kubelet","state":"active","isFrozen":false,"pid":379}],
        "pods": [],
        "application": {"isAnswering":true}
      },
      {
        "name": "worker-2",
        "address": "10.0.0.32",
        "role": "worker",
        "isOn": true,
        "units": [{"name":"kubelet","state":"active","isFrozen":false,"pid":316}],
        "pods": [],
        "application": {"isAnswering":true}
      }
    ],
    "links": [],
    "cluster": {
      "apiServers": [
        {
          "host": "cp-1",
          "priorityLevels": [
            {"name":"catch-all","seatLimit":30,"seatsInUse":0,"queued":0,"rejected":0},
            {"name":"exempt","seatsInUse":0,"queued":0,"rejected":0},
            {"name":"global-default","seatLimit":56,"seatsInUse":0,"queued":0,"rejected":0},
            {"name":"leader-election","seatLimit":58,"seatsInUse":0,"queued":0,"rejected":0},
            {"name":"node-high","seatLimit":170,"seatsInUse":0,"queued":0,"rejected":0},
            {"name":"system","seatLimit":117,"seatsInUse":0,"queued":0,"rejected":0},
            {"name":"workload-high","seatLimit":114,"seatsInUse":0,"queued":0,"rejected":0},
            {"name":"workload-low","seatLimit":56,"seatsInUse":0,"queued":0,"rejected":0}
          ],
          "load": {"cpu":0,"memoryBytes":251658240,"memoryLimitBytes":3645992960}
        },
        {
          "host": "cp-2",
          "priorityLevels": [
            {"name":"catch-all","seatLimit":30,"seatsInUse":0,"queued":0,"rejected":0},
            {"name":"exempt","seatsInUse":0,"queued":0,"rejected":0},
            {"name":"global-default","seatLimit":56,"seatsInUse":0,"queued":0,"rejected":0},
            {"name":"leader-election","seatLimit":58,"seatsInUse":0,"queued":0,"rejected":0},
            {"name":"node-high","seatLimit":170,"seatsInUse":0,"queued":0,"rejected":0},
            {"name":"system","seatLimit":117,"seatsInUse":0,"queued":0,"rejected":0},
            {"name":"workload-high","seatLimit":114,"seatsInUse":0,"queued":0,"rejected":0},
            {"name":"workload-low","seatLimit":56,"seatsInUse":0,"queued":0,"rejected":0}
          ],
          "load": {"cpu":0,"memoryBytes":251658240,"memoryLimitBytes":3645992960}
        },
        {
          "host": "cp-3",
          "priorityLevels": [
            {"name":"catch-all","seatLimit":30,"seatsInUse":0,"queued":0,"rejected":0},
            {"name":"exempt","seatsInUse":0,"queued":0,"rejected":0},
            {"name":"global-default","seatLimit":56,"seatsInUse":0,"queued":0,"rejected":0},
            {"name":"leader-election","seatLimit":58,"seatsInUse":0,"queued":0,"rejected":0},
            {"name":"node-high","seatLimit":170,"seatsInUse":0,"queued":0,"rejected":0},
            {"name":"system","seatLimit":117,"seatsInUse":0,"queued":0,"rejected":0},
            {"name":"workload-high","seatLimit":114,"seatsInUse":0,"queued":0,"rejected":0},
            {"name":"workload-low","seatLimit":56,"seatsInUse":0,"queued":0,"rejected":0}
          ],
          "load": {"cpu":0,"memoryBytes":251658240,"memoryLimitBytes":3645992960}
        }
      ],
      "listLoad": {"user":"","lists":[],"isRepeating":false},
      "apiHistory": {
        "startUs": -265000000,
        "endUs": 35000000,
        "sampleUs": 5000000,
        "servers": [
          {
            "host": "cp-1",
            "samples": [
              {"endUs":5000000,"requests":17,"rejected":0,"medianMs":5.912,"slowestMs":5.982},
              {"endUs":10000000,"requests":57,"rejected":0,"medianMs":2.487,"slowestMs":12.426},
              {"endUs":15000000,"requests":44,"rejected":0,"medianMs":5.943,"slowestMs":12.524},
              {"endUs":20000000,"requests":13,"rejected":0,"medianMs":2.382,"slowestMs":5.999},
              {"endUs":25000000,"requests":16,"rejected":0,"medianMs":1.5,"slowestMs":5.963},
              {"endUs":30000000,"requests":11,"rejected":0,"medianMs":2.302,"slowestMs":2.462}
            ],
            "outages": []
          },
          {
            "host": "cp-2",
            "samples": [
              {"endUs":5000000,"requests":27,"rejected":0,"medianMs":5.461,"slowestMs":9.034},
              {"endUs":10000000,"requests":26,"rejected":0,"medianMs":2.081,"slowestMs":9.034},
              {"endUs":15000000,"requests":46,"rejected":0,"medianMs":5.479,"slowestMs":9.516},
              {"endUs":20000000,"requests":14,"rejected":0,"medianMs":1.974,"slowestMs":5.487},
              {"endUs":25000000,"requests":17,"rejected":0,"medianMs":1.5,"slowestMs":5.514},
              {"endUs":30000000,"requests":12,"rejected":0,"medianMs":1.45,"slowestMs":2.025}
            ],
            "outages": []
          },
          {
            "host": "cp-3",
            "samples": [
              {"endUs":5000000,"requests":101,"rejected":0,"medianMs":5.96,"slowestMs":67.503},
              {"endUs":10000000,"requests":130,"rejected":0,"medianMs":7.336,"slowestMs":47.155},
              {"endUs":15000000,"requests":43,"rejected":0,"medianMs":5.947,"slowestMs":8.369},
              {"endUs":20000000,"requests":25,"rejected":0,"medianMs":5.917,"slowestMs":9.444},
              {"endUs":25000000,"requests":15,"rejected":0,"medianMs":2.415,"slowestMs":6.001},
              {"endUs":30000000,"requests":15,"rejected":0,"medianMs":2.415,"slowestMs":6.001}
            ],
            "outages": []
          }
        ]
      },
      "components": [
        {"host":"lb","name":"haproxy","status":"running"},
        {"host":"cp-1","name":"kube-apiserver","status":"running"},
        {"host":"cp-1","name":"etcd","status":"running","role":"follower"},
        {"host":"cp-1","name":"kube-controller-manager","status":"running","role":"standby"},
        {"host":"cp-1","name":"kube-scheduler","status":"running","role":"standby"},
        {"host":"cp-1","name":"kubelet","status":"running"},
        {"host":"cp-1","name":"containerd","status":"running"},
        {"host":"cp-1","name":"kube-proxy","status":"running"},
        {"host":"cp-2","name":"kube-apiserver","status":"running"},
        {"host":"cp-2","name":"etcd","status":"running","role":"leader"},
        {"host":"cp-2","name":"kube-controller-manager","status":"running","role":"standby"},
        {"host":"cp-2","name":"kube-scheduler","status":"running","role":"standby"},
        {"host":"cp-2","name":"kubelet","status":"running"},
        {"host":"cp-2","name":"containerd","status":"running"},
        {"host":"cp-2","name":"kube-proxy","status":"running"},
        {"host":"cp-3","name":"kube-apiserver","status":"running"},
        {"host":"cp-3","name":"etcd","status":"running","role":"follower"},
        {"host":"cp-3","name":"kube-controller-manager","status":"running","role":"leader"},
        {"host":"cp-3","name":"kube-scheduler","status":"running","role":"leader"},
        {"host":"cp-3","name":"kubelet","status":"running"},
        {"host":"cp-3","name":"containerd","status":"running"},
        {"host":"cp-3","name":"kube-proxy","status":"running"},
        {"host":"worker-1","name":"kubelet","status":"running"},
        {"host":"worker-1","name":"containerd","status":"running"},
        {"host":"worker-1","name":"kube-proxy","status":"running"},
        {"host":"worker-2","name":"kubelet","status":"running"},
        {"host":"worker-2","name":"containerd","status":"running"},
        {"host":"worker-2","name":"kube-proxy","status":"running"}
      ],
      "connections": [
        {"from":{"host":"workstation","name":"kubectl"},"to":{"host":"lb","name":"haproxy"},"status":"ok"},
        {"from":{"host":"lb","name":"haproxy"},"to":{"host":"cp-1","name":"kube-apiserver"},"status":"ok"},
        {"from":{"host":"lb","name":"haproxy"},"to":{"host":"cp-2","name":"kube-apiserver"},"status":"ok"},
        {"from":{"host":"lb","name":"haproxy"},"to":{"host":"cp-3","name":"kube-apiserver"},"status":"ok"},
        {"from":{"host":"cp-1","name":"kube-apiserver"},"to":{"host":"cp-1","name":"etcd"},"status":"ok"},
        {"from":{"host":"cp-1","name":"kube-controller-manager"},"to":{"host":"cp-1","name":"kube-apiserver"},"status":"ok"},
        {"from":{"host":"cp-1","name":"kube-scheduler"},"to":{"host":"cp-1","name":"kube-apiserver"},"status":"ok"},
        {"from":{"host":"cp-1","name":"kubelet"},"to":{"host":"cp-1","name":"kube-apiserver"},"status":"ok"},
        {"from":{"host":"cp-1","name":"kube-proxy"},"to":{"host":"lb","name":"haproxy"},"status":"ok"},
        {"from":{"host":"cp-2","name":"kube-apiserver"},"to":{"host":"cp-2","name":"etcd"},"status":"ok"},
        {"from":{"host":"cp-2","name":"kube-controller-manager"},"to":{"host":"cp-2","name":"kube-apiserver"},"status":"ok"},
        {"from":{"host":"cp-2","name":"kube-scheduler"},"to":{"host":"cp-2","name":"kube-apiserver"},"status":"ok"},
        {"from":{"host":"cp-2","name":"kubelet"},"to":{"host":"cp-2","name":"kube-apiserver"},"status":"ok"},
        {"from":{"host":"cp-2","name":"kube-proxy"},"to":{"host":"lb","name":"haproxy"},"status":"ok"},
        {"from":{"host":"cp-3","name":"kube-apiserver"},"to":{"host":"cp-3","name":"etcd"},"status":"ok"},
        {"from":{"host":"cp-3","name":"kube-controller-manager"},"to":{"host":"cp-3","name":"kube-apiserver"},"status":"ok"},
        {"from":{"host":"cp-3","name":"kube-scheduler"},"to":{"host":"cp-3","name":"kube-apiserver"},"status":"ok"},
        {"from":{"host":"cp-3","name":"kubelet"},"to":{"host":"cp-3","name":"kube-apiserver"},"status":"ok"},
        {"from":{"host":"cp-3","name":"kube-proxy"},"to":{"host":"lb","name":"haproxy"},"status":"ok"},
        {"from":{"host":"worker-1","name":"kubelet"},"to":{"host":"lb","name":"haproxy"},"status":"ok"},
        {"from":{"host":"worker-1","name":"kube-proxy"},"to":{"host":"lb","name":"haproxy"},"status":"ok"},
        {"from":{"host":"worker-2","name":"kubelet"},"to":{"host":"lb","name":"haproxy"},"status":"ok"},
        {"from":{"host":"worker-2","name":"kube-proxy"},"to":{"host":"lb","name":"haproxy"},"status":"ok"},
        {"from":{"host":"cp-1","name":"kubelet"},"to":{"host":"cp-1","name":"containerd"},"status":"ok"},
        {"from":{"host":"cp-1","name":"kube-apiserver"},"to":{"host":"cp-1","name":"kubelet"},"status":"ok"},
        {"from":{"host":"cp-2","name":"kube-apiserver"},"to":{"host":"cp-1","name":"kubelet"},"status":"ok"},
        {"from":{"host":"cp-3","name":"kube-apiserver"},"to":{"host":"cp-1","name":"kubelet"},"status":"ok"},
        {"from":{"host":"cp-2","name":"kubelet"},"to":{"host":"cp-2","name":"containerd"},"status":"ok"},
        {"from":{"host":"cp-1","name":"kube-apiserver"},"to":{"host":"cp-2","name":"kubelet"},"status":"ok"},
        {"from":{"host":"cp-2","name":"kube-apiserver"},"to":{"host":"cp-2","name":"kubelet"},"status":"ok"},
        {"from":{"host":"cp-3","name":"kube-apiserver"},"to":{"host":"cp-2","name":"kubelet"},"status":"ok"},
        {"from":{"host":"cp-3","name":"kubelet"},"to":{"host":"cp-3","name":"containerd"},"status":"ok"},
        {"from":{"host":"cp-1","name":"kube-apiserver"},"to":{"host":"cp-3","name":"kubelet"},"status":"ok"},
        {"from":{"host":"cp-2","name":"kube-apiserver"},"to":{"host":"cp-3","name":"kubelet"},"status":"ok"},
        {"from":{"host":"cp-3","name":"kube-apiserver"},"to":{"host":"cp-3","name":"kubelet"},"status":"ok"},
        {"from":{"host":"worker-1","name":"kubelet"},"to":{"host":"worker-1","name":"containerd"},"status":"ok"},
        {"from":{"host":"cp-1","name":"kube-apiserver"},"to":{"host":"worker-1","name":"kubelet"},"status":"ok"},
        {"from":{"host":"cp-2","name":"kube-apiserver"},"to":{"host":"worker-1","name":"kubelet"},"status":"ok"},
        {"from":{"host":"cp-3","name":"kube-apiserver"},"to":{"host":"worker-1","name":"kubelet"},"status":"ok"},
        {"from":{"host":"worker-2","name":"kubelet"},"to":{"host":"worker-2","name":"containerd"},"status":"ok"},
        {"from":{"host":"cp-1","name":"kube-apiserver"},"to":{"host":"worker-2","name":"kubelet"},"status":"ok"},
        {"from":{"host":"cp-2","name":"kube-apiserver"},"to":{"host":"worker-2","name":"kubelet"},"status":"ok"},
        {"from":{"host":"cp-3","name":"kube-apiserver"},"to":{"host":"worker-2","name":"kubelet"},"status":"ok"},
        {"from":{"host":"cp-1","name":"etcd"},"to":{"host":"cp-2","name":"etcd"},"status":"ok"},
        {"from":{"host":"cp-1","name":"etcd"},"to":{"host":"cp-3","name":"etcd"},"status":"ok"},
        {"from":{"host":"cp-2","name":"etcd"},"to":{"host":"cp-3","name":"etcd"},"status":"ok"}
      ],
      "etcd": {"members":3,"available":3,"needed":2,"hasQuorum":true},
      "nodes": [
        {
          "name": "cp-1",
          "isReady": true,
          "conditions": [],
          "isCordoned": false,
          "taints": ["node-role.kubernetes.io/control-plane:NoSchedule"],
          "cpu": {"requested":650,"allocatable":2000},
          "memory": {"requested":104857600,"allocatable":4019286016},
          "podCIDR": "10.244.0.0/24"
        },
        {
          "name": "cp-2",
          "isReady": true,
          "conditions": [],
          "isCordoned": false,
          "taints": ["node-role.kubernetes.io/control-plane:NoSchedule"],
          "cpu": {"requested":650,"allocatable":2000},
          "memory": {"requested":104857600,"allocatable":4019286016},
          "podCIDR": "10.244.1.0/24"
        },
        {
          "name": "cp-3",
          "isReady": true,
          "conditions": [],
          "isCordoned": false,
          "taints": ["node-role.kubernetes.io/control-plane:NoSchedule"],
          "cpu": {"requested":650,"allocatable":2000},
          "memory": {"requested":104857600,"allocatable":4019286016},
          "podCIDR": "10.244.2.0/24"
        },
        {
          "name": "worker-1",
          "isReady": true,
          "conditions": [],
          "isCordoned": false,
          "taints": [],
          "cpu": {"requested":100,"allocatable":2000},
          "memory": {"requested":73400320,"allocatable":4019286016},
          "podCIDR": "10.244.3.0/24"
        },
        {
          "name": "worker-2",
          "isReady": true,
          "conditions": [],
          "isCordoned": false,
          "taints": [],
          "cpu": {"requested":100,"allocatable":2000},
          "memory": {"requested":73400320,"allocatable":4019286016},
          "podCIDR": "10.244.4.0/24"
        }
      ],
      "workloads": [
        {
          "kind": "Deployment",
          "namespace": "kube-system",
          "name": "coredns",
          "desired": 2,
          "ready": 2,
          "updated": 2,
          "replicaSets": [{"name":"coredns-5f666556b4","desired":2,"current":2,"ready":2}]
        },
        {"kind":"DaemonSet","namespace":"kube-system","name":"kube-proxy","desired":5,"ready":5,"replicaSets":[]}
      ],
      "pods": [
        {"namespace":"default","name":"web-1","status":"Running","isReady":true,"restarts":0,"createdUs":6000000,"node":"worker-1","ip":"10.0.0.31","isRunning":true},
        {"namespace":"default","name":"web-2","status":"Running","isReady":true,"restarts":0,"createdUs":6000000,"node":"worker-2","ip":"10.0.0.32","isRunning":true},
        {
          "namespace": "kube-system",
          "name": "coredns-5f666556b4-gknlq",
          "status": "Running",
          "isReady": true,
          "restarts": 0,
          "createdUs": 6000000,
          "node": "worker-2",
          "ip": "10.244.4.2",
          "replicaSet": "coredns-5f666556b4",
          "isRunning": true,
          "owner": {"kind":"Deployment","name":"coredns"}
        },
        {
          "namespace": "kube-system",
          "name": "coredns-5f666556b4-pn6cq",
          "status": "Running",
          "isReady": true,
          "restarts": 0,
          "createdUs": 6000000,
          "node": "worker-1",
          "ip": "10.244.3.2",
          "replicaSet": "coredns-5f666556b4",
          "isRunning": true,
          "owner": {"kind":"Deployment","name":"coredns"}
        },
        {
          "namespace": "kube-system",
          "name": "etcd-cp-1",
          "status": "Running",
          "isReady": true,
          "restarts": 0,
          "createdUs": 2000000,
          "node": "cp-1",
          "ip": "10.0.0.21",
          "isRunning": true,
          "owner": {"kind":"Node","name":"cp-1"}
        },
        {
          "namespace": "kube-system",
          "name": "etcd-cp-2",
          "status": "Running",
          "isReady": true,
          "restarts": 0,
          "createdUs": 2000000,
          "node": "cp-2",
          "ip": "10.0.0.22",
          "isRunning": true,
          "owner": {"kind":"Node","name":"cp-2"}
        },
        {
          "namespace": "kube-system",
          "name": "etcd-cp-3",
          "status": "Running",
          "isReady": true,
          "restarts": 0,
          "createdUs": 2000000,
          "node": "cp-3",
          "ip": "10.0.0.23",
          "isRunning": true,
          "owner": {"kind":"Node","name":"cp-3"}
        },
        {
          "namespace": "kube-system",
          "name": "kube-apiserver-cp-1",
          "status": "Running",
          "isReady": true,
          "restarts": 0,
          "createdUs": 3000000,
          "node": "cp-1",
          "ip": "10.0.0.21",
          "isRunning": true,
          "owner": {"kind":"Node","name":"cp-1"}
        },
        {
          "namespace": "kube-system",
          "name": "kube-apiserver-cp-2",
          "status": "Running",
          "isReady": true,
          "restarts": 0,
          "createdUs": 2000000,
          "node": "cp-2",
          "ip": "10.0.0.22",
          "isRunning": true,
          "owner": {"kind":"Node","name":"cp-2"}
        },
        {
          "namespace": "kube-system",
          "name": "kube-apiserver-cp-3",
          "status": "Running",
          "isReady": true,
          "restarts": 0,
          "createdUs": 2000000,
          "node": "cp-3",
          "ip": "10.0.0.23",
          "isRunning": true,
          "owner": {"kind":"Node","name":"cp-3"}
        },
        {
          "namespace": "kube-system",
          "name": "kube-controller-manager-cp-1",
          "status": "Running",
          "isReady": true,
          "restarts": 0,
          "createdUs": 3000000,
          "node": "cp-1",
          "ip": "10.0.0.21",
          "isRunning": true,
          "owner": {"kind":"Node","name":"cp-1"}
        },
        {
          "namespace": "kube-system",
          "name": "kube-controller-manager-cp-2",
          "status": "Running",
          "isReady": true,
          "restarts": 0,
          "createdUs": 2000000,
          "node": "cp-2",
          "ip": "10.0.0.22",
          "isRunning": true,
          "owner": {"kind":"Node","name":"cp-2"}
        },
        {
          "namespace": "kube-system",
          "name": "kube-controller-manager-cp-3",
          "status": "Running",
          "isReady": true,
          "restarts": 0,
          "createdUs": 2000000,
          "node": "cp-3",
          "ip": "10.0.0.23",
          "isRunning": true,
          "owner": {"kind":"Node","name":"cp-3"}
        },
        {
          "namespace": "kube-system",
          "name": "kube-proxy-bq992",
          "status": "Running",
          "isReady": true,
          "restarts": 0,
          "createdUs": 6000000,
          "node": "cp-3",
          "ip": "10.0.0.23",
          "isRunning": true,
          "owner": {"kind":"DaemonSet","name":"kube-proxy"}
        },
        {
          "namespace": "kube-system",
          "name": "kube-proxy-dlz9h",
          "status": "Running",
          "isReady": true,
          "restarts": 0,
          "createdUs": 6000000,
          "node": "worker-2",
          "ip": "10.0.0.32",
          "isRunning": true,
          "owner": {"kind":"DaemonSet","name":"kube-proxy"}
        },
        {
          "namespace": "kube-system",
          "name": "kube-proxy-hc8sg",
          "status": "Running",
          "isReady": true,
          "restarts": 0,
          "createdUs": 6000000,
          "node": "cp-1",
          "ip": "10.0.0.21",
          "isRunning": true,
          "owner": {"kind":"DaemonSet","name":"kube-proxy"}
        },
        {
          "namespace": "kube-system",
          "name": "kube-proxy-pvkk2",
          "status": "Running",
          "isReady": true,
          "restarts": 0,
          "createdUs": 6000000,
          "node": "cp-2",
          "ip": "10.0.0.22",
          "isRunning": true,
          "owner": {"kind":"DaemonSet","name":"kube-proxy"}
        },
        {
          "namespace": "kube-system",
          "name": "kube-proxy-rs5fn",
          "status": "Running",
          "isReady": true,
          "restarts": 0,
          "createdUs": 6000000,
          "node": "worker-1",
          "ip": "10.0.0.31",
          "isRunning": true,
          "owner": {"kind":"DaemonSet","name":"kube-proxy"}
        },
        {
          "namespace": "kube-system",
          "name": "kube-scheduler-cp-1",
          "status": "Running",
          "isReady": true,
          "restarts": 0,
          "createdUs": 3000000,
          "node": "cp-1",
          "ip": "10.0.0.21",
          "isRunning": true,
          "owner": {"kind":"Node","name":"cp-1"}
        },
        {
          "namespace": "kube-system",
          "name": "kube-scheduler-cp-2",
          "status": "Running",
          "isReady": true,
          "restarts": 0,
          "createdUs": 2000000,
          "node": "cp-2",
          "ip": "10.0.0.22",
          "isRunning": true,
          "owner": {"kind":"Node","name":"cp-2"}
        },
        {
          "namespace": "kube-system",
          "name": "kube-scheduler-cp-3",
          "status": "Running",
          "isReady": true,
          "restarts": 0,
          "createdUs": 2000000,
          "node": "cp-3",
          "ip": "10.0.0.23",
          "isRunning": true,
          "owner": {"kind":"Node","name":"cp-3"}
        }
      ],
      "services": [
        {
          "namespace": "default",
          "name": "kubernetes",
          "type": "ClusterIP",
          "clusterIP": "10.96.0.1",
          "ports": [443],
          "portMappings": ["443/TCP → 6443"],
          "selector": "",
          "endpoints": [{"ip":"10.0.0.21","isReady":true},{"ip":"10.0.0.22","isReady":true},{"ip":"10.0.0.23","isReady":true}],
          "rules": {
            "cp-1": ["10.0.0.21","10.0.0.22","10.0.0.23"],
            "cp-2": ["10.0.0.21","10.0.0.22","10.0.0.23"],
            "cp-3": ["10.0.0.21","10.0.0.22","10.0.0.23"],
            "worker-1": ["10.0.0.21","10.0.0.22","10.0.0.23"],
            "worker-2": ["10.0.0.21","10.0.0.22","10.0.0.23"]
          },
          "expectedRules": {}
        },
        {
          "namespace": "kube-system",
          "name": "kube-dns",
          "type": "ClusterIP",
          "clusterIP": "10.96.0.10",
          "ports": [53,9153],
          "portMappings": ["53/UDP → 53","53/TCP → 53","9153/TCP → 9153"],
          "selector": "k8s-app=kube-dns",
          "endpoints": [{"ip":"10.244.4.2","isReady":true},{"ip":"10.244.3.2","isReady":true}],
          "rules": {
            "cp-1": ["10.244.4.2","10.244.3.2"],
            "cp-2": ["10.244.4.2","10.244.3.2"],
            "cp-3": ["10.244.4.2","10.244.3.2"],
            "worker-1": ["10.244.4.2","10.244.3.2"],
            "worker-2": ["10.244.4.2","10.244.3.2"]
          },
          "expectedRules": {}
        }
      ],
      "storage": [],
      "requests": [],
      "programs": [],
      "hasPlaceholders": false
    },
    "health": {"api":{"level":"up"},"app":{"name":"web","isServed":true,"level":"up"}}
  }
