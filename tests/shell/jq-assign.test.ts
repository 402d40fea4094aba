import { expect, test } from 'vitest';
import { toolbox } from '../../labs/shell/kubernetes-programs.ts';
import { makeMachine, runBash } from './run.ts';

/** The expected output is from jq 1.6. */
const cases: readonly (readonly [filter: string, input: string, output: string])[] = [
  ['.spec.finalizers=[]', '{"spec":{"finalizers":["kubernetes"]}}', '{"spec":{"finalizers":[]}}'],
  ['.a.b = .c', '{"c":1}', '{"c":1,"a":{"b":1}}'],
  ['.a[1] |= . + 1', '{"a":[1,2]}', '{"a":[1,3]}'],
  ['.[].n += 2', '[{"n":1},{"n":2}]', '[{"n":3},{"n":4}]'],
  ['(.[] | select(.x == 1) | .y) = 5', '[{"x":1},{"x":2}]', '[{"x":1,"y":5},{"x":2}]'],
  ['.a //= 3', '{"a":null}', '{"a":3}'],
  [
    'del(.metadata.uid, .status)',
    '{"metadata":{"uid":1,"n":2},"status":{}}',
    '{"metadata":{"n":2}}',
  ],
  ['del(.[0,2])', '[1,2,3]', '[2]'],
  ['del(.[] | select(. > 1))', '[1,2,3]', '[1]'],
  ['[any(.[]; . > 2), all(.[]; . > 2), all(.[]; . > 0)]', '[1,2,3]', '[true,false,true]'],
  ['[.[].a[]?.b], [(.[].a[])?]', '[{},{"a":[{"b":1}]}]', '[1]\n[]'],
  ['[.[].a?]', '[1,{"a":2}]', '[2]'],
];

test.each(cases)('the filter %j gives the same output as jq 1.6', (filter, input, output) => {
  const machine = makeMachine();
  machine.addPrograms(toolbox.programs);
  expect(runBash(`echo '${input}' | jq -c '${filter}'`, machine).out).toBe(`${output}\n`);
});
