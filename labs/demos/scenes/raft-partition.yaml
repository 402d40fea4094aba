figure:
  {
    "cluster": "etcd-3",
    "controls": [{"id":"red","label":"1. Cut off the leader, and write `color=red`"},{"id":"green","label":"2. Write `color=green`"},{"id":"restore","label":"3. Reconnect"}],
    "draws": {"type":"inside","query":{"view":"etcd"}},
    "goal": "Try to cause a split brain",
    "solution": ["red","green","restore"],
    "first": {
      "scene": {
        "atUs": 3350000,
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
                "pid": 360,
                "etcd": {
                  "memberId": "d914ef9c4f5f8e1",
                  "role": "follower",
                  "term": 2,
                  "commitIndex": 8,
                  "appliedIndex": 8,
                  "revision": 1,
                  "voters": ["d914ef9c4f5f8e1","c9a8272220d6a1cc","f3aa90ebec496bdd"],
                  "leaderId": "f3aa90ebec496bdd"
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
                "pid": 449,
                "etcd": {
                  "memberId": "c9a8272220d6a1cc",
                  "role": "follower",
                  "term": 2,
                  "commitIndex": 8,
                  "appliedIndex": 8,
                  "revision": 1,
                  "voters": ["d914ef9c4f5f8e1","c9a8272220d6a1cc","f3aa90ebec496bdd"],
                  "leaderId": "f3aa90ebec496bdd"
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
                "pid": 417,
                "etcd": {
                  "memberId": "f3aa90ebec496bdd",
                  "role": "leader",
                  "term": 2,
                  "commitIndex": 8,
                  "appliedIndex": 8,
                  "revision": 1,
                  "voters": ["d914ef9c4f5f8e1","c9a8272220d6a1cc","f3aa90ebec496bdd"],
                  "leaderId": "f3aa90ebec496bdd"
                }
              }
            ],
            "pods": []
          }
        ],
        "links": []
      },
      "seconds": 0,
      "firstStep": 0,
      "speed": 0,
      "uses": 0,
      "disabled": ["green","restore"],
      "text": "All three members have the same log.",
      "isGoalMet": false,
      "monitors": [],
      "milestones": [],
      "story": {
        "view": "etcd",
        "subjects": [],
        "diagram": {
          "moments": [
            {
              "columns": [{"from":1,"to":8,"isEntry":false}],
              "members": [
                {"host":"etcd-1","status":"running","role":"follower","term":2,"committed":8,"cut":[],"cells":[{"state":"committed"}]},
                {"host":"etcd-2","status":"running","role":"follower","term":2,"committed":8,"cut":[],"cells":[{"state":"committed"}]},
                {"host":"etcd-3","status":"running","role":"leader","term":2,"committed":8,"cut":[],"cells":[{"state":"committed"}]}
              ],
              "voters": 3,
              "available": 3
            }
          ]
        },
        "frames": [{"text":"`etcd-3` leads, and a write counts once 2 of 3 members have it on disk.","at":0}]
      }
    },
    "run": {
      "endUs": 3350000,
      "record": [
        {
          "atUs": 2300000,
          "input": {"type":"type","terminal":"workstation","text":"etcdctl member list\r"},
          "isAtPrompt": true,
          "results": [{"machine":"workstation","line":"etcdctl member list","code":0}]
        }
      ],
      "seed": "etcd-3;revision=1;generation=7;decisions=[[\"etcd-leader\",\"etcd-3\"]]"
    },
    "outcome": {
      "scene": {
        "atUs": 14400000,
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
                "pid": 360,
                "etcd": {
                  "memberId": "d914ef9c4f5f8e1",
                  "role": "leader",
                  "term": 3,
                  "commitIndex": 10,
                  "appliedIndex": 10,
                  "revision": 2,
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
                "pid": 449,
                "etcd": {
                  "memberId": "c9a8272220d6a1cc",
                  "role": "follower",
                  "term": 3,
                  "commitIndex": 10,
                  "appliedIndex": 10,
                  "revision": 2,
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
                "pid": 417,
                "etcd": {
                  "memberId": "f3aa90ebec496bdd",
                  "role": "follower",
                  "term": 3,
                  "commitIndex": 10,
                  "appliedIndex": 10,
                  "revision": 2,
                  "voters": ["d914ef9c4f5f8e1","c9a8272220d6a1cc","f3aa90ebec496bdd"],
                  "leaderId": "d914ef9c4f5f8e1"
                }
              }
            ],
            "pods": []
          }
        ],
        "links": []
      },
      "seconds": 11,
      "firstStep": 0,
      "speed": 0,
      "uses": 3,
      "disabled": ["red","green","restore"],
      "text": "",
      "isGoalMet": true,
      "monitors": [],
      "milestones": [],
      "story": {
        "view": "etcd",
        "action": {"atUs":10400000,"fault":{"kind":"mend","from":"etcd-3","to":"etcd-2"}},
        "subjects": [],
        "diagram": {
          "moments": [
            {
              "columns": [
                {"from":1,"to":8,"isEntry":false},
                {"from":9,"to":9,"isEntry":true,"isSubject":false},
                {"from":10,"to":10,"isEntry":true,"isSubject":false},
                {"from":11,"to":10,"isEntry":false}
              ],
              "members": [
                {
                  "host": "etcd-1",
                  "status": "running",
                  "role": "leader",
                  "term": 3,
                  "committed": 10,
                  "cut": [],
                  "cells": [
                    {"state":"committed"},
                    {"state":"committed","term":3,"label":"empty (new leader)","isOwn":false},
                    {"state":"committed","term":3,"label":"color=green","isOwn":false},
                    {"state":"absent"}
                  ]
                },
                {
                  "host": "etcd-2",
                  "status": "running",
                  "role": "follower",
                  "term": 3,
                  "committed": 10,
                  "cut": ["etcd-3"],
                  "cells": [
                    {"state":"committed"},
                    {"state":"committed","term":3,"label":"empty (new leader)","isOwn":false},
                    {"state":"committed","term":3,"label":"color=green","isOwn":false},
                    {"state":"absent"}
                  ]
                },
                {
                  "host": "etcd-3",
                  "status": "running",
                  "role": "pre-candidate",
                  "term": 2,
                  "committed": 8,
                  "cut": ["etcd-2"],
                  "cells": [{"state":"committed"},{"state":"stored","term":2,"label":"color=red","isOwn":false},{"state":"absent"},{"state":"absent"}]
                }
              ],
              "voters": 3,
              "available": 3
            },
            {
              "columns": [
                {"from":1,"to":8,"isEntry":false},
                {"from":9,"to":9,"isEntry":true,"isSubject":false},
                {"from":10,"to":10,"isEntry":true,"isSubject":false},
                {"from":11,"to":10,"isEntry":false}
              ],
              "members": [
                {
                  "host": "etcd-1",
                  "status": "running",
                  "role": "leader",
                  "term": 3,
                  "committed": 10,
                  "cut": [],
                  "cells": [
                    {"state":"committed"},
                    {"state":"committed","term":3,"label":"empty (new leader)","isOwn":false},
                    {"state":"committed","term":3,"label":"color=green","isOwn":false},
                    {"state":"absent"}
                  ]
                },
                {
                  "host": "etcd-2",
                  "status": "running",
                  "role": "follower",
                  "term": 3,
                  "committed": 10,
                  "cut": [],
                  "cells": [
                    {"state":"committed"},
                    {"state":"committed","term":3,"label":"empty (new leader)","isOwn":false},
                    {"state":"committed","term":3,"label":"color=green","isOwn":false},
                    {"state":"absent"}
                  ]
                },
                {
                  "host": "etcd-3",
                  "status": "running",
                  "role": "pre-candidate",
                  "term": 2,
                  "committed": 8,
                  "cut": [],
                  "cells": [{"state":"committed"},{"state":"stored","term":2,"label":"color=red","isOwn":false},{"state":"absent"},{"state":"absent"}]
                }
              ],
              "voters": 3,
              "available": 3
            },
            {
              "columns": [
                {"from":1,"to":8,"isEntry":false},
                {"from":9,"to":9,"isEntry":true,"isSubject":false},
                {"from":10,"to":10,"isEntry":true,"isSubject":false},
                {"from":11,"to":10,"isEntry":false}
              ],
              "members": [
                {
                  "host": "etcd-1",
                  "status": "running",
                  "role": "leader",
                  "term": 3,
                  "committed": 10,
                  "cut": [],
                  "cells": [
                    {"state":"committed"},
                    {"state":"committed","term":3,"label":"empty (new leader)","isOwn":false},
                    {"state":"committed","term":3,"label":"color=green","isOwn":false},
                    {"state":"absent"}
                  ]
                },
                {
                  "host": "etcd-2",
                  "status": "running",
                  "role": "follower",
                  "term": 3,
                  "committed": 10,
                  "cut": [],
                  "cells": [
                    {"state":"committed"},
                    {"state":"committed","term":3,"label":"empty (new leader)","isOwn":false},
                    {"state":"committed","term":3,"label":"color=green","isOwn":false},
                    {"state":"absent"}
                  ]
                },
                {
                  "host": "etcd-3",
                  "status": "running",
                  "role": "follower",
                  "term": 3,
                  "committed": 8,
                  "cut": [],
                  "cells": [{"state":"committed"},{"state":"stored","term":2,"label":"color=red","isOwn":false},{"state":"absent"},{"state":"absent"}],
                  "past": "was partitioned"
                }
              ],
              "voters": 3,
              "available": 3,
              "message": {"from":"etcd-1","to":"etcd-3","label":"heartbeat"}
            },
            {
              "columns": [
                {"from":1,"to":8,"isEntry":false},
                {"from":9,"to":9,"isEntry":true,"isSubject":false},
                {"from":10,"to":10,"isEntry":true,"isSubject":false},
                {"from":11,"to":10,"isEntry":false}
              ],
              "members": [
                {
                  "host": "etcd-1",
                  "status": "running",
                  "role": "leader",
                  "term": 3,
                  "committed": 10,
                  "cut": [],
                  "cells": [
                    {"state":"committed"},
                    {"state":"committed","term":3,"label":"empty (new leader)","isOwn":false},
                    {"state":"committed","term":3,"label":"color=green","isOwn":false},
                    {"state":"absent"}
                  ]
                },
                {
                  "host": "etcd-2",
                  "status": "running",
                  "role": "follower",
                  "term": 3,
                  "committed": 10,
                  "cut": [],
                  "cells": [
                    {"state":"committed"},
                    {"state":"committed","term":3,"label":"empty (new leader)","isOwn":false},
                    {"state":"committed","term":3,"label":"color=green","isOwn":false},
                    {"state":"absent"}
                  ]
                },
                {
                  "host": "etcd-3",
                  "status": "running",
                  "role": "follower",
                  "term": 3,
                  "committed": 10,
                  "cut": [],
                  "cells": [
                    {"state":"committed"},
                    {"state":"writing","term":3,"label":"empty (new leader)","isOwn":false,"replaced":{"label":"color=red","term":2}},
                    {"state":"writing","term":3,"label":"color=green","isOwn":false},
                    {"state":"absent"}
                  ],
                  "past": "was partitioned"
                }
              ],
              "voters": 3,
              "available": 3,
              "message": {"from":"etcd-1","to":"etcd-3","label":"append"}
            },
            {
              "columns": [
                {"from":1,"to":8,"isEntry":false},
                {"from":9,"to":9,"isEntry":true,"isSubject":false},
                {"from":10,"to":10,"isEntry":true,"isSubject":false},
                {"from":11,"to":10,"isEntry":false}
              ],
              "members": [
                {
                  "host": "etcd-1",
                  "status": "running",
                  "role": "leader",
                  "term": 3,
                  "committed": 10,
                  "cut": [],
                  "cells": [
                    {"state":"committed"},
                    {"state":"committed","term":3,"label":"empty (new leader)","isOwn":false},
                    {"state":"committed","term":3,"label":"color=green","isOwn":false},
                    {"state":"absent"}
                  ]
                },
                {
                  "host": "etcd-2",
                  "status": "running",
                  "role": "follower",
                  "term": 3,
                  "committed": 10,
                  "cut": [],
                  "cells": [
                    {"state":"committed"},
                    {"state":"committed","term":3,"label":"empty (new leader)","isOwn":false},
                    {"state":"committed","term":3,"label":"color=green","isOwn":false},
                    {"state":"absent"}
                  ]
                },
                {
                  "host": "etcd-3",
                  "status": "running",
                  "role": "follower",
                  "term": 3,
                  "committed": 10,
                  "cut": [],
                  "cells": [
                    {"state":"committed"},
                    {"state":"committed","term":3,"label":"empty (new leader)","isOwn":false,"replaced":{"label":"color=red","term":2}},
                    {"state":"committed","term":3,"label":"color=green","isOwn":false},
                    {"state":"absent"}
                  ],
                  "past": "was partitioned"
                }
              ],
              "voters": 3,
              "available": 3
            },
            {
              "columns": [
                {"from":1,"to":8,"isEntry":false},
                {"from":9,"to":9,"isEntry":true,"isSubject":false},
                {"from":10,"to":10,"isEntry":true,"isSubject":false},
                {"from":11,"to":10,"isEntry":false}
              ],
              "members": [
                {
                  "host": "etcd-1",
                  "status": "running",
                  "role": "leader",
                  "term": 3,
                  "committed": 10,
                  "cut": [],
                  "cells": [
                    {"state":"committed"},
                    {"state":"committed","term":3,"label":"empty (new leader)","isOwn":false},
                    {"state":"committed","term":3,"label":"color=green","isOwn":false},
                    {"state":"absent"}
                  ]
                },
                {
                  "host": "etcd-2",
                  "status": "running",
                  "role": "follower",
                  "term": 3,
                  "committed": 10,
                  "cut": [],
                  "cells": [
                    {"state":"committed"},
                    {"state":"committed","term":3,"label":"empty (new leader)","isOwn":false},
                    {"state":"committed","term":3,"label":"color=green","isOwn":false},
                    {"state":"absent"}
                  ]
                },
                {
                  "host": "etcd-3",
                  "status": "running",
                  "role": "follower",
                  "term": 3,
                  "committed": 10,
                  "cut": [],
                  "cells": [
                    {"state":"committed"},
                    {"state":"committed","term":3,"label":"empty (new leader)","isOwn":false,"replaced":{"label":"color=red","term":2}},
                    {"state":"committed","term":3,"label":"color=green","isOwn":false},
                    {"state":"absent"}
                  ],
                  "past": "was partitioned"
                }
              ],
              "voters": 3,
              "available": 3,
              "message": {"from":"etcd-3","to":"etcd-1","label":"on disk"}
            },
            {
              "columns": [
                {"from":1,"to":8,"isEntry":false},
                {"from":9,"to":9,"isEntry":true,"isSubject":false},
                {"from":10,"to":10,"isEntry":true,"isSubject":false},
                {"from":11,"to":10,"isEntry":false}
              ],
              "members": [
                {
                  "host": "etcd-1",
                  "status": "running",
                  "role": "leader",
                  "term": 3,
                  "committed": 10,
                  "cut": [],
                  "cells": [
                    {"state":"committed"},
                    {"state":"committed","term":3,"label":"empty (new leader)","isOwn":false},
                    {"state":"committed","term":3,"label":"color=green","isOwn":false},
                    {"state":"absent"}
                  ]
                },
                {
                  "host": "etcd-2",
                  "status": "running",
                  "role": "follower",
                  "term": 3,
                  "committed": 10,
                  "cut": [],
                  "cells": [
                    {"state":"committed"},
                    {"state":"committed","term":3,"label":"empty (new leader)","isOwn":false},
                    {"state":"committed","term":3,"label":"color=green","isOwn":false},
                    {"state":"absent"}
                  ]
                },
                {
                  "host": "etcd-3",
                  "status": "running",
                  "role": "follower",
                  "term": 3,
                  "committed": 10,
                  "cut": [],
                  "cells": [
                    {"state":"committed"},
                    {"state":"committed","term":3,"label":"empty (new leader)","isOwn":false,"replaced":{"label":"color=red","term":2}},
                    {"state":"committed","term":3,"label":"color=green","isOwn":false},
                    {"state":"absent"}
                  ],
                  "past": "was partitioned"
                }
              ],
              "voters": 3,
              "available": 3
            }
          ]
        },
        "frames": [
          {"atUs":11456442,"text":"`etcd-3` hears from `etcd-1`, the leader of term 3, and follows it.","at":2},
          {"text":"`etcd-3` stored `color=red` in term 2 without reaching a majority, so the new leader’s log overwrote it.","isBad":true,"at":6}
        ]
      }
    }
  }
