// Each file in sessions/ has commands and the output of kubectl 1.36.4, recorded against a served
// lab in the namespace that the file is named after.
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { ApiLab } from '../../cluster/apiserver/harness.ts';
import { Workstation } from './workstation.ts';

const folder = new URL('sessions/', import.meta.url);

test.each(readdirSync(folder))(
  'kubectl prints the same as the real one in the recorded session %s',
  (file) => {
    const name = file.replace('.json', '');
    const workstation = new Workstation(new ApiLab(name).start());
    workstation.run(
      `kubectl create ns ${name}; kubectl config set-context --current --namespace ${name}`,
    );
    workstation.run('kubectl create serviceaccount default');
    const lines = JSON.parse(readFileSync(new URL(file, folder), 'utf8')) as { line: string }[];
    for (const { line, ...printed } of lines) {
      const result = workstation.run(line);
      // The lab's API server didn't send this warning when the sessions were recorded.
      const stderr = result.stderr.replace('Warning: subsets is not modelled in this lab\n', '');
      expect.soft({ ...result, stderr }, line).toMatchObject(printed);
    }
  },
);
