start:
  {
    "atUs": 5700000,
    "machines": [
      {"name":"workstation","address":"10.0.0.5","role":"workstation","isOn":true,"units":[],"pods":[]},
      {
        "name": "etcd-1",
        "address": "10.0.0.11",
        "role": "etcd",
        "isOn": true,
        "units": [
          {
            "name": "etcd",
            "state": "active",
            "isFrozen": false,
            "pid": 375,
            "etcd": {
              "memberId": "d914ef9c4f5f8e1",
              "role": "leader",
              "term": 2,
              "commitIndex": 8,
              "appliedIndex": 8,
              "revision": 1,
              "voters": ["d914ef9c4f5f8e1","c9a8272220d6a1cc","f3aa90ebec496bdd"],
              "leaderId": "d914ef9c4f5f8e1"
            }
          }
        ],
        "pods": []
      },
      {
        "name": "etcd-2",
        "address": "10.0.0.12",
        "role": "etcd",
        "isOn": true,
        "units": [
          {
            "name": "etcd",
            "state": "active",
            "isFrozen": false,
            "pid": 445,
            "etcd": {
              "memberId": "c9a8272220d6a1cc",
              "role": "follower",
              "term": 2,
              "commitIndex": 8,
              "appliedIndex": 8,
              "revision": 1,
              "voters": ["d914ef9c4f5f8e1","c9a8272220d6a1cc","f3aa90ebec496bdd"],
              "leaderId": "d914ef9c4f5f8e1"
            }
          }
        ],
        "pods": []
      },
      {
        "name": "etcd-3",
        "address": "10.0.0.13",
        "role": "etcd",
        "isOn": true,
        "units": [
          {
            "name": "etcd",
            "state": "active",
            "isFrozen": false,
            "pid": 387,
            "etcd": {
              "memberId": "f3aa90ebec496bdd",
              "role": "follower",
              "term": 2,
              "commitIndex": 8,
              "appliedIndex": 8,
              "revision": 1,
              "voters": ["d914ef9c4f5f8e1","c9a8272220d6a1cc","f3aa90ebec496bdd"],
              "leaderId": "d914ef9c4f5f8e1"
            }
          }
        ],
        "pods": []
      }
    ],
    "links": [],
    "etcd": {"members":3,"available":3,"needed":2,"hasQuorum":true},
    "health": {"api":{"level":"up"}}
  }
