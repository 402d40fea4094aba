/* Failure drills for both etcd topologies: losing API servers, two nodes or the load balancer. */
import { testDrillRow } from './check-row.ts';

testDrillRow('both: 1 apiserver', {
  fails: { must: ['EOF'], may: [] },
  slowestFailureS: 3,
  worksAfterwards: true,
  servesAgainWithinS: 0,
});

testDrillRow('both: all apiservers', {
  fails: { must: ['EOF'], may: [] },
  slowestFailureS: 3,
  worksAfterwards: false,
  servesAgainWithinS: 8,
});

testDrillRow('both: 2 nodes', {
  fails: {
    must: ['EOF', 'timeout'],
    may: [
      '500 etcdserver: request timed out',
      '500 rpc error: code = Unavailable desc = error reading from server: EOF',
    ],
  },
  slowestFailureS: 15,
  worksAfterwards: false,
  servesAgainWithinS: 10,
});

testDrillRow('both: 2 apiservers', {
  fails: { must: ['EOF'], may: [] },
  slowestFailureS: 3,
  worksAfterwards: true,
  servesAgainWithinS: 0,
});

testDrillRow('both: apiserver frozen', {
  fails: { must: ['timeout'], may: [] },
  slowestFailureS: 15,
  worksAfterwards: true,
  servesAgainWithinS: 0,
});

testDrillRow('both: apiserver SIGTERM', {
  fails: { must: ['EOF'], may: [] },
  slowestFailureS: 3,
  worksAfterwards: true,
  servesAgainWithinS: 0,
});

// Requests in flight through the load balancer fail with EOF.
testDrillRow('both: balancer killed', {
  fails: { must: ['refused'], may: ['EOF'] },
  slowestFailureS: 0,
  worksAfterwards: false,
  servesAgainWithinS: 0,
});
