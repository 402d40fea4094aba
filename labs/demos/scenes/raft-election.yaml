figure:
  {
    "goal": "Switch off the leader, and see who takes over",
    "draws": {"type":"inside","query":{"view":"etcd"}},
    "experiment": [{"uses":["leader"],"label":"Switch off the leader"}],
    "panels": [{"id":"raft-election","cluster":"etcd-3"}],
    "controls": [{"id":"leader","label":"Switch off the leader","isSwitch":false}],
    "isCyclic": false,
    "clips": [
      {
        "frames": [
          {
            "atMs": 0,
            "patch": {
              "text": "The leader sends a heartbeat to each follower every 100 ms.",
              "speed": 1,
              "isGoalMet": false,
              "off": [],
              "panels": [],
              "step": {
                "atUs": 3350000,
                "index": 0,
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
                        "available": 3,
                        "needed": 2
                      }
                    ]
                  },
                  "frames": [{"text":"`etcd-3` leads, and a write counts once 2 of 3 members have it on disk.","at":0}]
                }
              }
            }
          }
        ],
        "requests": [],
        "durationMs": 2852,
        "loop": [],
        "loopMs": 0,
        "uses": [],
        "runs": [
          {
            "endUs": 3350000,
            "record": [
              {
                "atUs": 2300000,
                "input": {"type":"type","terminal":"workstation","text":"etcdctl member list\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"etcdctl member list","code":0}]
              }
            ],
            "seed": "etcd-3;revision=1;generation=9;decisions=[[\"etcd-leader\",\"etcd-3\"]]"
          }
        ]
      },
      {
        "frames": [
          {
            "atMs": 0,
            "patch": {
              "text": "`etcd-3` loses power.",
              "speed": 1,
              "isGoalMet": false,
              "off": [],
              "panels": [],
              "step": {
                "atUs": 7350000,
                "index": 0,
                "story": {
                  "view": "etcd",
                  "action": {"atUs":3350000,"fault":{"kind":"power-off","machine":"etcd-3"}},
                  "subjects": [],
                  "diagram": {
                    "moments": [
                      {
                        "columns": [{"from":1,"to":8,"isEntry":false},{"from":9,"to":9,"isEntry":true,"isSubject":false},{"from":10,"to":8,"isEntry":false}],
                        "members": [
                          {
                            "host": "etcd-1",
                            "status": "running",
                            "role": "follower",
                            "term": 2,
                            "committed": 8,
                            "cut": [],
                            "cells": [{"state":"committed"},{"state":"absent"},{"state":"absent"}],
                            "vote": "etcd-3"
                          },
                          {
                            "host": "etcd-2",
                            "status": "running",
                            "role": "follower",
                            "term": 2,
                            "committed": 8,
                            "cut": [],
                            "cells": [{"state":"committed"},{"state":"absent"},{"state":"absent"}],
                            "vote": "etcd-3"
                          },
                          {
                            "host": "etcd-3",
                            "status": "running",
                            "role": "leader",
                            "term": 2,
                            "committed": 8,
                            "cut": [],
                            "cells": [{"state":"committed"},{"state":"absent"},{"state":"absent"}],
                            "vote": "etcd-3"
                          }
                        ],
                        "voters": 3,
                        "available": 3,
                        "needed": 2
                      },
                      {
                        "columns": [{"from":1,"to":8,"isEntry":false},{"from":9,"to":9,"isEntry":true,"isSubject":false},{"from":10,"to":8,"isEntry":false}],
                        "members": [
                          {
                            "host": "etcd-1",
                            "status": "running",
                            "role": "follower",
                            "term": 2,
                            "committed": 8,
                            "cut": [],
                            "cells": [{"state":"committed"},{"state":"absent"},{"state":"absent"}],
                            "vote": "etcd-3"
                          },
                          {
                            "host": "etcd-2",
                            "status": "running",
                            "role": "follower",
                            "term": 2,
                            "committed": 8,
                            "cut": [],
                            "cells": [{"state":"committed"},{"state":"absent"},{"state":"absent"}],
                            "vote": "etcd-3"
                          },
                          {
                            "host": "etcd-3",
                            "status": "off",
                            "role": "leader",
                            "term": 2,
                            "committed": 8,
                            "cut": [],
                            "cells": [{"state":"committed"},{"state":"absent"},{"state":"absent"}],
                            "vote": "etcd-3",
                            "past": "was the leader"
                          }
                        ],
                        "voters": 3,
                        "available": 2,
                        "needed": 2
                      },
                      {
                        "columns": [{"from":1,"to":8,"isEntry":false},{"from":9,"to":9,"isEntry":true,"isSubject":false},{"from":10,"to":8,"isEntry":false}],
                        "members": [
                          {
                            "host": "etcd-1",
                            "status": "running",
                            "role": "pre-candidate",
                            "term": 2,
                            "committed": 8,
                            "cut": [],
                            "cells": [{"state":"committed"},{"state":"absent"},{"state":"absent"}],
                            "vote": "etcd-3"
                          },
                          {
                            "host": "etcd-2",
                            "status": "running",
                            "role": "follower",
                            "term": 2,
                            "committed": 8,
                            "cut": [],
                            "cells": [{"state":"committed"},{"state":"absent"},{"state":"absent"}],
                            "vote": "etcd-3"
                          },
                          {
                            "host": "etcd-3",
                            "status": "off",
                            "role": "leader",
                            "term": 2,
                            "committed": 8,
                            "cut": [],
                            "cells": [{"state":"committed"},{"state":"absent"},{"state":"absent"}],
                            "vote": "etcd-3",
                            "past": "was the leader"
                          }
                        ],
                        "voters": 3,
                        "available": 2,
                        "needed": 2
                      },
                      {
                        "columns": [{"from":1,"to":8,"isEntry":false},{"from":9,"to":9,"isEntry":true,"isSubject":false},{"from":10,"to":8,"isEntry":false}],
                        "members": [
                          {
                            "host": "etcd-1",
                            "status": "running",
                            "role": "pre-candidate",
                            "term": 2,
                            "committed": 8,
                            "cut": [],
                            "cells": [{"state":"committed"},{"state":"absent"},{"state":"absent"}],
                            "vote": "etcd-3"
                          },
                          {
                            "host": "etcd-2",
                            "status": "running",
                            "role": "follower",
                            "term": 2,
                            "committed": 8,
                            "cut": [],
                            "cells": [{"state":"committed"},{"state":"absent"},{"state":"absent"}],
                            "vote": "etcd-3"
                          },
                          {
                            "host": "etcd-3",
                            "status": "off",
                            "role": "leader",
                            "term": 2,
                            "committed": 8,
                            "cut": [],
                            "cells": [{"state":"committed"},{"state":"absent"},{"state":"absent"}],
                            "vote": "etcd-3",
                            "past": "was the leader"
                          }
                        ],
                        "voters": 3,
                        "available": 2,
                        "needed": 2,
                        "message": {"from":"etcd-1","to":"etcd-2","label":"pre-vote?"}
                      },
                      {
                        "columns": [{"from":1,"to":8,"isEntry":false},{"from":9,"to":9,"isEntry":true,"isSubject":false},{"from":10,"to":8,"isEntry":false}],
                        "members": [
                          {
                            "host": "etcd-1",
                            "status": "running",
                            "role": "candidate",
                            "term": 3,
                            "committed": 8,
                            "cut": [],
                            "cells": [{"state":"committed"},{"state":"absent"},{"state":"absent"}],
                            "vote": "etcd-1"
                          },
                          {"host":"etcd-2","status":"running","role":"follower","term":2,"committed":8,"cut":[],"cells":[{"state":"committed"},{"state":"absent"},{"state":"absent"}]},
                          {
                            "host": "etcd-3",
                            "status": "off",
                            "role": "leader",
                            "term": 2,
                            "committed": 8,
                            "cut": [],
                            "cells": [{"state":"committed"},{"state":"absent"},{"state":"absent"}],
                            "past": "was the leader"
                          }
                        ],
                        "voters": 3,
                        "available": 2,
                        "needed": 2,
                        "message": {"from":"etcd-2","to":"etcd-1","label":"yes"}
                      },
                      {
                        "columns": [{"from":1,"to":8,"isEntry":false},{"from":9,"to":9,"isEntry":true,"isSubject":false},{"from":10,"to":8,"isEntry":false}],
                        "members": [
                          {
                            "host": "etcd-1",
                            "status": "running",
                            "role": "candidate",
                            "term": 3,
                            "committed": 8,
                            "cut": [],
                            "cells": [{"state":"committed"},{"state":"absent"},{"state":"absent"}],
                            "vote": "etcd-1"
                          },
                          {
                            "host": "etcd-2",
                            "status": "running",
                            "role": "follower",
                            "term": 3,
                            "committed": 8,
                            "cut": [],
                            "cells": [{"state":"committed"},{"state":"absent"},{"state":"absent"}],
                            "vote": "etcd-1"
                          },
                          {
                            "host": "etcd-3",
                            "status": "off",
                            "role": "leader",
                            "term": 2,
                            "committed": 8,
                            "cut": [],
                            "cells": [{"state":"committed"},{"state":"absent"},{"state":"absent"}],
                            "past": "was the leader"
                          }
                        ],
                        "voters": 3,
                        "available": 2,
                        "needed": 2,
                        "message": {"from":"etcd-1","to":"etcd-2","label":"vote?"}
                      },
                      {
                        "columns": [{"from":1,"to":8,"isEntry":false},{"from":9,"to":9,"isEntry":true,"isSubject":false},{"from":10,"to":9,"isEntry":false}],
                        "members": [
                          {
                            "host": "etcd-1",
                            "status": "running",
                            "role": "leader",
                            "term": 3,
                            "committed": 8,
                            "cut": [],
                            "cells": [{"state":"committed"},{"state":"writing","term":3,"label":"empty (new leader)","isOwn":false},{"state":"absent"}],
                            "vote": "etcd-1"
                          },
                          {
                            "host": "etcd-2",
                            "status": "running",
                            "role": "follower",
                            "term": 3,
                            "committed": 8,
                            "cut": [],
                            "cells": [{"state":"committed"},{"state":"absent"},{"state":"absent"}],
                            "vote": "etcd-1"
                          },
                          {
                            "host": "etcd-3",
                            "status": "off",
                            "role": "leader",
                            "term": 2,
                            "committed": 8,
                            "cut": [],
                            "cells": [{"state":"committed"},{"state":"absent"},{"state":"absent"}],
                            "past": "was the leader"
                          }
                        ],
                        "voters": 3,
                        "available": 2,
                        "needed": 2,
                        "message": {"from":"etcd-2","to":"etcd-1","label":"yes"}
                      },
                      {
                        "columns": [{"from":1,"to":8,"isEntry":false},{"from":9,"to":9,"isEntry":true,"isSubject":false},{"from":10,"to":9,"isEntry":false}],
                        "members": [
                          {
                            "host": "etcd-1",
                            "status": "running",
                            "role": "leader",
                            "term": 3,
                            "committed": 8,
                            "cut": [],
                            "cells": [{"state":"committed"},{"state":"writing","term":3,"label":"empty (new leader)","isOwn":false},{"state":"absent"}],
                            "vote": "etcd-1"
                          },
                          {
                            "host": "etcd-2",
                            "status": "running",
                            "role": "follower",
                            "term": 3,
                            "committed": 8,
                            "cut": [],
                            "cells": [{"state":"committed"},{"state":"writing","term":3,"label":"empty (new leader)","isOwn":false},{"state":"absent"}],
                            "vote": "etcd-1"
                          },
                          {
                            "host": "etcd-3",
                            "status": "off",
                            "role": "leader",
                            "term": 2,
                            "committed": 8,
                            "cut": [],
                            "cells": [{"state":"committed"},{"state":"absent"},{"state":"absent"}],
                            "past": "was the leader"
                          }
                        ],
                        "voters": 3,
                        "available": 2,
                        "needed": 2,
                        "message": {"from":"etcd-1","to":"etcd-2","label":"append"}
                      },
                      {
                        "columns": [{"from":1,"to":8,"isEntry":false},{"from":9,"to":9,"isEntry":true,"isSubject":false},{"from":10,"to":9,"isEntry":false}],
                        "members": [
                          {
                            "host": "etcd-1",
                            "status": "running",
                            "role": "leader",
                            "term": 3,
                            "committed": 8,
                            "cut": [],
                            "cells": [{"state":"committed"},{"state":"stored","term":3,"label":"empty (new leader)","isOwn":false},{"state":"absent"}],
                            "vote": "etcd-1"
                          },
                          {
                            "host": "etcd-2",
                            "status": "running",
                            "role": "follower",
                            "term": 3,
                            "committed": 8,
                            "cut": [],
                            "cells": [{"state":"committed"},{"state":"writing","term":3,"label":"empty (new leader)","isOwn":false},{"state":"absent"}],
                            "vote": "etcd-1"
                          },
                          {
                            "host": "etcd-3",
                            "status": "off",
                            "role": "leader",
                            "term": 2,
                            "committed": 8,
                            "cut": [],
                            "cells": [{"state":"committed"},{"state":"absent"},{"state":"absent"}],
                            "past": "was the leader"
                          }
                        ],
                        "voters": 3,
                        "available": 2,
                        "needed": 2
                      },
                      {
                        "columns": [{"from":1,"to":8,"isEntry":false},{"from":9,"to":9,"isEntry":true,"isSubject":false},{"from":10,"to":9,"isEntry":false}],
                        "members": [
                          {
                            "host": "etcd-1",
                            "status": "running",
                            "role": "leader",
                            "term": 3,
                            "committed": 8,
                            "cut": [],
                            "cells": [{"state":"committed"},{"state":"stored","term":3,"label":"empty (new leader)","isOwn":false},{"state":"absent"}],
                            "vote": "etcd-1"
                          },
                          {
                            "host": "etcd-2",
                            "status": "running",
                            "role": "follower",
                            "term": 3,
                            "committed": 8,
                            "cut": [],
                            "cells": [{"state":"committed"},{"state":"stored","term":3,"label":"empty (new leader)","isOwn":false},{"state":"absent"}],
                            "vote": "etcd-1"
                          },
                          {
                            "host": "etcd-3",
                            "status": "off",
                            "role": "leader",
                            "term": 2,
                            "committed": 8,
                            "cut": [],
                            "cells": [{"state":"committed"},{"state":"absent"},{"state":"absent"}],
                            "past": "was the leader"
                          }
                        ],
                        "voters": 3,
                        "available": 2,
                        "needed": 2
                      },
                      {
                        "columns": [{"from":1,"to":8,"isEntry":false},{"from":9,"to":9,"isEntry":true,"isSubject":false},{"from":10,"to":9,"isEntry":false}],
                        "members": [
                          {
                            "host": "etcd-1",
                            "status": "running",
                            "role": "leader",
                            "term": 3,
                            "committed": 9,
                            "cut": [],
                            "cells": [{"state":"committed"},{"state":"committed","term":3,"label":"empty (new leader)","isOwn":false},{"state":"absent"}],
                            "vote": "etcd-1"
                          },
                          {
                            "host": "etcd-2",
                            "status": "running",
                            "role": "follower",
                            "term": 3,
                            "committed": 8,
                            "cut": [],
                            "cells": [{"state":"committed"},{"state":"stored","term":3,"label":"empty (new leader)","isOwn":false},{"state":"absent"}],
                            "vote": "etcd-1"
                          },
                          {
                            "host": "etcd-3",
                            "status": "off",
                            "role": "leader",
                            "term": 2,
                            "committed": 8,
                            "cut": [],
                            "cells": [{"state":"committed"},{"state":"absent"},{"state":"absent"}],
                            "past": "was the leader"
                          }
                        ],
                        "voters": 3,
                        "available": 2,
                        "needed": 2,
                        "message": {"from":"etcd-2","to":"etcd-1","label":"on disk"}
                      },
                      {
                        "columns": [{"from":1,"to":8,"isEntry":false},{"from":9,"to":9,"isEntry":true,"isSubject":false},{"from":10,"to":9,"isEntry":false}],
                        "members": [
                          {
                            "host": "etcd-1",
                            "status": "running",
                            "role": "leader",
                            "term": 3,
                            "committed": 9,
                            "cut": [],
                            "cells": [{"state":"committed"},{"state":"committed","term":3,"label":"empty (new leader)","isOwn":false},{"state":"absent"}],
                            "vote": "etcd-1"
                          },
                          {
                            "host": "etcd-2",
                            "status": "running",
                            "role": "follower",
                            "term": 3,
                            "committed": 9,
                            "cut": [],
                            "cells": [{"state":"committed"},{"state":"committed","term":3,"label":"empty (new leader)","isOwn":false},{"state":"absent"}],
                            "vote": "etcd-1"
                          },
                          {
                            "host": "etcd-3",
                            "status": "off",
                            "role": "leader",
                            "term": 2,
                            "committed": 8,
                            "cut": [],
                            "cells": [{"state":"committed"},{"state":"absent"},{"state":"absent"}],
                            "past": "was the leader"
                          }
                        ],
                        "voters": 3,
                        "available": 2,
                        "needed": 2,
                        "message": {"from":"etcd-1","to":"etcd-2","label":"commit"}
                      },
                      {
                        "columns": [{"from":1,"to":8,"isEntry":false},{"from":9,"to":9,"isEntry":true,"isSubject":false},{"from":10,"to":9,"isEntry":false}],
                        "members": [
                          {
                            "host": "etcd-1",
                            "status": "running",
                            "role": "leader",
                            "term": 3,
                            "committed": 9,
                            "cut": [],
                            "cells": [{"state":"committed"},{"state":"committed","term":3,"label":"empty (new leader)","isOwn":false},{"state":"absent"}],
                            "vote": "etcd-1"
                          },
                          {
                            "host": "etcd-2",
                            "status": "running",
                            "role": "follower",
                            "term": 3,
                            "committed": 9,
                            "cut": [],
                            "cells": [{"state":"committed"},{"state":"committed","term":3,"label":"empty (new leader)","isOwn":false},{"state":"absent"}],
                            "vote": "etcd-1"
                          },
                          {
                            "host": "etcd-3",
                            "status": "off",
                            "role": "leader",
                            "term": 2,
                            "committed": 8,
                            "cut": [],
                            "cells": [{"state":"committed"},{"state":"absent"},{"state":"absent"}],
                            "past": "was the leader"
                          }
                        ],
                        "voters": 3,
                        "available": 2,
                        "needed": 2
                      }
                    ]
                  },
                  "frames": [
                    {"event":"fault","text":"`etcd-3` loses power.","at":1},
                    {"atUs":4556226,"event":"timeout","text":"`etcd-1` hears from no leader before its election timeout, so it asks for pre-votes.","at":2},
                    {
                      "atUs": 4556634,
                      "event": "campaign",
                      "text": "With `etcd-2`, a majority would vote for `etcd-1`, so `etcd-1` starts term 3, votes for itself and asks for votes.",
                      "at": 4
                    },
                    {"atUs":4561127,"event":"elected","text":"`etcd-2`’s vote makes a majority, so `etcd-1` leads term 3, and appends an empty entry to start it.","at":6},
                    {"text":"`etcd-1` won term 3 with the votes of `etcd-1` and `etcd-2`, so writes continue.","at":12}
                  ]
                }
              }
            }
          },
          {"atMs":1788,"patch":{"text":"`etcd-1` hears from no leader before its election timeout, so it asks for pre-votes.","step":{"index":1}}},
          {
            "atMs": 5340,
            "patch": {"text":"With `etcd-2`, a majority would vote for `etcd-1`, so `etcd-1` starts term 3, votes for itself and asks for votes.","step":{"index":2}}
          },
          {"atMs":9732,"patch":{"text":"`etcd-2`’s vote makes a majority, so `etcd-1` leads term 3, and appends an empty entry to start it.","step":{"index":3}}},
          {"atMs":13704,"patch":{"text":"`etcd-1` won term 3 with the votes of `etcd-1` and `etcd-2`, so writes continue.","isGoalMet":true,"step":{"index":4}}}
        ],
        "requests": [],
        "durationMs": 17144,
        "loop": [],
        "loopMs": 0,
        "uses": [{"id":"leader","atUs":3350000}],
        "runs": [
          {
            "endUs": 7350000,
            "record": [
              {
                "atUs": 2300000,
                "input": {"type":"type","terminal":"workstation","text":"etcdctl member list\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"etcdctl member list","code":0}]
              },
              {"atUs":3350000,"input":{"type":"fault","fault":{"kind":"power-off","machine":"etcd-3"}},"isAtPrompt":true,"decisions":[["etcd-leader#1","etcd-1"]]}
            ],
            "seed": "etcd-3;revision=1;generation=9;decisions=[[\"etcd-leader\",\"etcd-3\"]]"
          }
        ]
      }
    ]
  }
