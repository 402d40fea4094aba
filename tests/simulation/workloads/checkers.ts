import type { Pod } from '../../../labs/cluster/api/index.ts';
import { MINUTE } from '../../../labs/cluster/kernel/index.ts';
import { checkPanics } from '../checkers/panics.ts';
import type { Checker } from '../kubernetes/checkers/checker.ts';

/** The invariants checked during the run. `inspector.ts` checks the final state. */
export function makeCheckers(): Checker[] {
  const { see } = checkPanics();
  return [checkNodes(), checkCounts(), { ...(see && { see }) }];
}

/** Checks that a pod's `nodeName` never changes once it's set. */
function checkNodes(): Checker {
  const nodes = new Map<string, string>();
  return {
    onWrite({ object, what }) {
      const { nodeName } = (object as Partial<Pod>).spec ?? {};
      const uid = object.metadata?.uid ?? '';
      if (object.kind !== 'Pod' || !nodeName) return undefined;
      const known = nodes.get(uid);
      nodes.set(uid, nodeName);
      if (known === undefined || known === nodeName) return undefined;
      return { rule: 'a pod stays on its node', what: `${what}: ${known}, then ${nodeName}` };
    },
  };
}

/**
 * The most writes to one object in a minute. A five-pod Deployment that rolls out every few seconds
 * legitimately has its status written 100 times a minute.
 */
const WRITES_MAX = 240;

/** Detects hot loops: a controller that keeps rewriting an object, or two that fight over one. */
function checkCounts(): Checker {
  const times = new Map<string, number[]>();
  return {
    onWrite({ acceptedUs, object, what }) {
      const uid = object.metadata?.uid;
      if (uid === undefined) return undefined;
      const last = (times.get(uid) ?? []).filter((atUs) => acceptedUs - atUs < MINUTE);
      times.set(uid, [...last, acceptedUs]);
      if (last.length < WRITES_MAX) return undefined;
      const rule = 'no object is updated in a hot loop';
      return { rule, what: `${what}: ${last.length + 1} times within a minute` };
    },
  };
}
