import { expect, it } from 'vitest';
import { findPasteProblems } from '../../../../src/lab/terminal/paste-problems.ts';

it.each([
  ['$ kubectl get pods', 'The leading `$`'],
  ['cd\r$ ls', 'The leading `$`'],
  ['etcdctl put a “b c”', 'a smart quote (`“`, U+201C)'],
  ['echo ‘a’', 'a smart quote (`‘`, U+2018)'],
  ['kubectl get pods –A', 'an en dash (`–`, U+2013)'],
  ['kubectl exec web — date', 'an em dash'],
  ['kubectl get\u00a0pods', 'a non-breaking space (U+00A0) after `get`'],
])('explains the paste problem in %j', (command, hint) => {
  expect(findPasteProblems(command)).toEqual([expect.stringContaining(hint)]);
});

it.each(['$EDITOR a', 'echo "it’s 1–2" $ ', 'ls # don’t'])(
  'finds no paste problem in %j',
  (command) => {
    expect(findPasteProblems(command)).toEqual([]);
  },
);
