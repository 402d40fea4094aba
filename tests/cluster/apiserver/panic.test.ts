import { expect, test } from 'vitest';
import { makeKubeApiserver } from '../../../labs/cluster/apiserver/apiserver.ts';
import type { Filter } from '../../../labs/cluster/apiserver/pipeline/pipeline.ts';
import { ApiLab } from './harness.ts';

const planted: Filter = {
  name: 'planted',
  run(request, next) {
    if (request.info.name === 'cursed') throw new TypeError('nothing was there');
    return next(request);
  },
};

test('a panic fails only its own request, and is logged', () => {
  const lab = new ApiLab('panic', 1, makeKubeApiserver([planted])).start();
  lab.arePanicsExpected = true;
  const maps = '/api/v1/namespaces/default/configmaps';
  const { body, status } = lab.request('GET', `${maps}/cursed`);
  expect([status, body]).toEqual([
    500,
    'This request caused apiserver to panic. Look in the logs for details.\n',
  ]);
  expect(lab.kernel.panics).toHaveLength(1);
  expect(lab.node.log.text).toContain('"Observed a panic" err=<nil> panic="TypeError: nothing');
  expect(lab.node.log.text).toContain(`"apiserver panic'd" err=<nil> method="GET" URI="${maps}/cu`);
  expect(lab.request('GET', maps).status).toBe(200);
  expect(lab.node.apiserver?.state).toBe('running');
});
