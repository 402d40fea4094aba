/* Failure drills for external etcd, where each API server connects to every member. */
import { testDrillRow } from './check-row.ts';

/** The error for a write that the killed member was handling. */
const inFlight = '500 rpc error: code = Unavailable desc = error reading from server: EOF';
const leaderLost = [
  inFlight,
  '500 etcdserver: request timed out',
  '500 etcdserver: request timed out, possibly due to previous leader failure',
];

// Only requests in flight on the killed member fail.
testDrillRow('external: etcd follower', {
  fails: { must: [], may: [inFlight] },
  worksAfterwards: true,
  servesAgainWithinS: 0,
});

testDrillRow('external: etcd leader', {
  fails: { must: [], may: leaderLost },
  worksAfterwards: true,
  servesAgainWithinS: 0,
});

testDrillRow('external: an apiserver and a member', {
  fails: { must: ['EOF'], may: leaderLost },
  worksAfterwards: true,
  servesAgainWithinS: 0,
});

testDrillRow('external: etcd quorum lost', {
  fails: { must: ['timeout', 'EOF'], may: leaderLost },
  slowestFailureS: 15,
  worksAfterwards: false,
  servesAgainWithinS: 6,
});

testDrillRow('external: 1 apiserver, redispatch', {
  fails: { must: [], may: ['refused', 'EOF'] },
  worksAfterwards: true,
  servesAgainWithinS: 0,
});
