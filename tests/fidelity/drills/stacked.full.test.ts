/* Failure drills for stacked etcd: losing a member, a node or quorum. */
import { testDrillRow } from './check-row.ts';

/** The error for a write that the killed member was handling. */
const inFlight = '500 rpc error: code = Unavailable desc = error reading from server: EOF';
const leaderLost = [
  '500 etcdserver: request timed out',
  '500 etcdserver: request timed out, possibly due to previous leader failure',
];

testDrillRow('stacked: etcd follower', {
  fails: { must: ['timeout'], may: [inFlight] },
  slowestFailureS: 15,
  worksAfterwards: true,
  servesAgainWithinS: 0,
});

testDrillRow('stacked: etcd leader', {
  fails: { must: ['timeout'], may: [inFlight, ...leaderLost] },
  slowestFailureS: 15,
  worksAfterwards: true,
  servesAgainWithinS: 0,
});

testDrillRow('stacked: a whole node', {
  fails: { must: ['EOF'], may: [] },
  slowestFailureS: 3,
  worksAfterwards: true,
  servesAgainWithinS: 0,
});

testDrillRow('stacked: etcd quorum lost', {
  fails: { must: ['timeout', 'EOF'], may: [inFlight, ...leaderLost] },
  slowestFailureS: 15,
  worksAfterwards: false,
  servesAgainWithinS: 6,
});
