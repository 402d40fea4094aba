/*
 * Replays shell lines that were run against kube-apiserver 1.34 with kubectl 1.34, in order. The
 * second group ran after a restart with other flags.
 */
import { beforeAll, describe, expect, test } from 'vitest';
import { editManifest } from '../../labs/incidents/lines/static-pods.ts';
import { openObservedCluster, type ObservedLab } from '../observers/observed-lab.ts';
import recorded from './apiserver/flow-control.json' with { type: 'json' };

/** For each case that differs, the part of the output that is left out of the comparison. */
const knownDifferences: Readonly<Record<string, RegExp>> = {
  // A real server prints an empty status, and the lab none.
  'default priority levels': /(?:{}|null)]$/gm,
  // The lab updates the status. A real server uses server-side apply.
  'field managers': /"\w+"(?=,"status")/,
  // A real server prints the rejected spec with Go's field names.
  'changing a mandatory level': /{.*}/,
  'changing a mandatory FlowSchema': /{.*}/,
  // At -v=8, the real kubectl also logs the response's text as the error's cause.
  '429 response': /\n +"message": "Too many.*/,
};

let lab: ObservedLab;
beforeAll(async () => void (lab = await openObservedCluster('stacked-1-2')));

describe.each(recorded)('with the flags $flags', ({ flags, cases }) => {
  beforeAll(() => {
    if (flags.length === 0) return;
    const lines = flags.map((flag) => `\\n\\1${flag}`).join('');
    lab.sh(editManifest('cp-1', 'kube-apiserver', `s,\\(.*\\)--secure-port.*,&${lines},`));
    lab.sh('sleep 90');
  });

  test.each(cases)('$name', ({ name, line, output }) => {
    const mask = (lines: readonly string[]): string =>
      lines.join('\n').replace(knownDifferences[name] ?? /$^/, '');
    expect(mask(lab.sh(`{ ${line}\n} 2>&1`))).toBe(mask(output));
  });
});
