start:
  {
    "atUs": 25360000,
    "machines": [
      {"name":"workstation","address":"10.0.0.5","role":"workstation","isOn":true,"units":[],"pods":[]},
      {
        "name": "lb",
        "address": "10.0.0.10",
        "role": "balancer",
        "isOn": true,
        "units": [{"name":"haproxy","state":"active","isFrozen":false,"pid":433,"balancer":{"servers":[{"name":"cp-1","isUp":false},{"name":"cp-2","isUp":false}]}}],
        "pods": []
      },
      {
        "name": "cp-1",
        "address": "10.0.0.21",
        "role": "control-plane",
        "isOn": true,
        "units": [{"name":"kubelet","state":"activating","isFrozen":false}],
        "pods": [
          {"name":"kube-apiserver","state":"absent","hasManifest":false,"isFrozen":false},
          {"name":"kube-controller-manager","state":"absent","hasManifest":false,"isFrozen":false},
          {"name":"kube-scheduler","state":"absent","hasManifest":false,"isFrozen":false}
        ],
        "isEmpty": true
      },
      {
        "name": "cp-2",
        "address": "10.0.0.22",
        "role": "control-plane",
        "isOn": true,
        "units": [{"name":"kubelet","state":"activating","isFrozen":false}],
        "pods": [
          {"name":"kube-apiserver","state":"absent","hasManifest":false,"isFrozen":false},
          {"name":"kube-controller-manager","state":"absent","hasManifest":false,"isFrozen":false},
          {"name":"kube-scheduler","state":"absent","hasManifest":false,"isFrozen":false}
        ],
        "isEmpty": true
      },
      {
        "name": "worker-1",
        "address": "10.0.0.31",
        "role": "worker",
        "isOn": true,
        "units": [{"name":"kubelet","state":"activating","isFrozen":false}],
        "pods": [],
        "isEmpty": true,
        "application": {"isAnswering":false}
      },
      {
        "name": "etcd-1",
        "address": "10.0.0.41",
        "role": "etcd",
        "isOn": true,
        "units": [{"name":"kubelet","state":"activating","isFrozen":false}],
        "pods": [{"name":"etcd","state":"absent","hasManifest":false,"isFrozen":false}],
        "isEmpty": true
      },
      {
        "name": "etcd-2",
        "address": "10.0.0.42",
        "role": "etcd",
        "isOn": true,
        "units": [{"name":"kubelet","state":"activating","isFrozen":false}],
        "pods": [{"name":"etcd","state":"absent","hasManifest":false,"isFrozen":false}],
        "isEmpty": true
      },
      {
        "name": "etcd-3",
        "address": "10.0.0.43",
        "role": "etcd",
        "isOn": true,
        "units": [{"name":"kubelet","state":"activating","isFrozen":false}],
        "pods": [{"name":"etcd","state":"absent","hasManifest":false,"isFrozen":false}],
        "isEmpty": true
      }
    ],
    "links": [],
    "cluster": {
      "components": [
        {"host":"lb","name":"haproxy","status":"running","problem":"no backends"},
        {"host":"cp-1","name":"kube-apiserver","status":"absent"},
        {"host":"cp-1","name":"kube-controller-manager","status":"absent"},
        {"host":"cp-1","name":"kube-scheduler","status":"absent"},
        {"host":"cp-1","name":"kubelet","status":"absent"},
        {"host":"cp-1","name":"containerd","status":"running"},
        {"host":"cp-1","name":"kube-proxy","status":"absent"},
        {"host":"cp-2","name":"kube-apiserver","status":"absent"},
        {"host":"cp-2","name":"kube-controller-manager","status":"absent"},
        {"host":"cp-2","name":"kube-scheduler","status":"absent"},
        {"host":"cp-2","name":"kubelet","status":"absent"},
        {"host":"cp-2","name":"containerd","status":"running"},
        {"host":"cp-2","name":"kube-proxy","status":"absent"},
        {"host":"worker-1","name":"kubelet","status":"absent"},
        {"host":"worker-1","name":"containerd","status":"running"},
        {"host":"worker-1","name":"kube-proxy","status":"absent"},
        {"host":"etcd-1","name":"etcd","status":"absent"},
        {"host":"etcd-1","name":"kubelet","status":"absent"},
        {"host":"etcd-1","name":"containerd","status":"running"},
        {"host":"etcd-2","name":"etcd","status":"absent"},
        {"host":"etcd-2","name":"kubelet","status":"absent"},
        {"host":"etcd-2","name":"containerd","status":"running"},
        {"host":"etcd-3","name":"etcd","status":"absent"},
        {"host":"etcd-3","name":"kubelet","status":"absent"},
        {"host":"etcd-3","name":"containerd","status":"running"}
      ],
      "connections": [
        {"from":{"host":"lb","name":"haproxy"},"to":{"host":"cp-1","name":"kube-apiserver"},"status":"idle"},
        {"from":{"host":"lb","name":"haproxy"},"to":{"host":"cp-2","name":"kube-apiserver"},"status":"idle"}
      ],
      "etcd": {"members":0,"available":0,"needed":1,"hasQuorum":false},
      "nodes": [],
      "workloads": [],
      "pods": [],
      "services": [],
      "storage": [],
      "requests": [],
      "programs": [],
      "hasPlaceholders": false
    },
    "health": {}
  }
