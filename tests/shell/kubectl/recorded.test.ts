import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { ApiLab } from '../../cluster/apiserver/harness.ts';
import { Workstation, type CommandResult } from './workstation.ts';
import { mask } from '../../fidelity/mask.ts';
import { makeNodes } from './nodes.ts';

/** A recorded command of the real kubectl or curl. The output is missing if it is withheld. */
interface Case {
  readonly id: string;
  readonly cmd: string;
  readonly stdin: string | null;
  readonly files?: Readonly<Record<string, string>>;
  readonly stdout?: string;
  readonly stderr?: string;
  readonly code?: number;
  readonly seconds?: number;
}

const folder = new URL('./recorded/', import.meta.url);
const cases = readdirSync(folder)
  .sort()
  .map((file) => JSON.parse(readFileSync(new URL(file, folder), 'utf8')) as Case);

/** The recorded server's address, and ours. */
const RECORDED = /127\.0\.0\.1:1[68]443/g;
const OURS = 'cp-1:6443';

function normalize(result: Partial<CommandResult>): unknown {
  const text = (output = ''): string => mask(output.replaceAll(OURS, '127.0.0.1:16443'));
  return { stdout: text(result.stdout), stderr: text(result.stderr), code: result.code };
}

function check(workstation: Workstation, recorded: Case): void {
  for (const [name, text] of Object.entries(recorded.files ?? {})) {
    workstation.machine.files.write(`/srv/${name}`, text);
  }
  const got = workstation.run(recorded.cmd.replace(RECORDED, OURS), recorded.stdin ?? '', 150);
  if (recorded.stdout === undefined) return;
  expect(normalize(got)).toEqual(normalize(recorded));
  const { seconds = 0 } = recorded;
  if (seconds >= 3) {
    expect(Math.abs(got.seconds - seconds)).toBeLessThan(Math.max(1, seconds * 0.2));
  }
}

/** A pod that an earlier case in the recording had created. */
const hugecpu = `apiVersion: v1
kind: Pod
metadata: {name: hugecpu}
spec: {containers: [{name: c, image: nginx}]}
`;

describe('kubectl and curl compared with recordings of the real ones', () => {
  const workstation = new Workstation(new ApiLab('recorded').start());
  makeNodes(workstation, 3);
  workstation.run('kubectl create cm kube-root-ca.crt --from-literal=ca.crt=x');
  it.each(cases.filter(({ id }) => !id.startsWith('fault')).map((one) => [one.id, one]))(
    'match in the case %s',
    (_, recorded) => {
      if (recorded.id === '138-delete-force') workstation.run('kubectl create -f -', hugecpu);
      check(workstation, recorded);
    },
  );
});

describe('with components killed', () => {
  const workstation = new Workstation(new ApiLab('faults').start());
  const { lab } = workstation;
  workstation.run('kubectl create cm c1 --from-literal=a=b; kubectl get nodes');
  const prepare = (id: string): void => {
    if (id === 'fault-11-api-dead') lab.node.apiserver!.signal('SIGKILL');
    if (id === 'fault-15-etcd-dead-list') {
      lab.startApiserver();
      lab.runUntil(() => lab.view(lab.node)?.isReady === true);
      lab.run(3);
      lab.node.etcd!.signal('SIGKILL');
      lab.run(3);
    }
  };
  it.each(cases.filter(({ id }) => id.startsWith('fault')).map((one) => [one.id, one]))(
    'the output matches the recorded case %s',
    (_, recorded) => {
      prepare(recorded.id);
      check(workstation, recorded);
    },
  );
});
