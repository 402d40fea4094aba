import * as fc from 'fast-check';
import { beforeAll, expect, test } from 'vitest';
import { ApiLab } from '../../cluster/apiserver/harness.ts';
import { corruptedJson } from '../../cluster/apiserver/malformed-input.ts';
import { validObjects } from '../../cluster/apiserver/valid-objects.ts';
import { Workstation } from './workstation.ts';
import { sampled } from '../../sampling.ts';

const INPUTS = sampled(2_000, { ci: 100, deep: 1_500 }).length;

let workstation: Workstation;

beforeAll(() => {
  workstation = new Workstation(new ApiLab('odd-manifests').start());
});

test('kubectl accepts a corrupted manifest or prints an error, and never panics', () => {
  const text = fc.constantFrom(...validObjects).chain(({ object }) => corruptedJson(object));
  const command = fc.constantFrom('apply', 'create', 'replace', 'diff', 'delete --wait=false');
  fc.assert(
    fc.property(command, text, (verb, file) => {
      workstation.machine.files.write('/srv/x.yaml', file);
      const { code, stderr, stdout } = workstation.run(`kubectl ${verb} -f x.yaml`);
      expect(code).toBeLessThanOrEqual(2);
      expect(stdout + stderr).toMatch(code === 0 ? /^/ : /\S/);
      expect(stderr).not.toMatch(/panic|InternalError/);
    }),
    {
      numRuns: INPUTS,
      examples: [['diff', '{"apiVersion":"v1","kind":"ConfigMap","metadata":"text"}']],
    },
  );
}, 3_600_000);
