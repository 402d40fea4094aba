import { describe, expect, it } from 'vitest';
import { apiserverPrograms } from '../../../labs/cluster/apiserver/apiserver.ts';
import { apiserverFlags } from '../../../labs/cluster/apiserver/flag-table.ts';
import { controllerManagerPrograms } from '../../../labs/cluster/controllers/index.ts';
import { controllerManagerFlags } from '../../../labs/cluster/controllers/flag-table.ts';
import { etcdFlagTables } from '../../../labs/cluster/etcd/flag-table.ts';
import { listFlags, type FlagType } from '../../../labs/cluster/flags/index.ts';
import { kubelet } from '../../../labs/cluster/kubelet/index.ts';
import { kubeletFlags } from '../../../labs/cluster/kubelet/flag-table.ts';
import { generations, type Program } from '../../../labs/cluster/kernel/index.ts';
import { etcdPrograms } from '../../../labs/cluster/etcd/index.ts';
import { TestCluster, type RunResult } from '../etcd/harness.ts';

const machine = new TestCluster('flags', new Map(), 'hosts');
/** The first generation has etcd 3.5, and no audit logs. */
const early = new TestCluster('flags', new Map(), 'hosts');
early.kernel.settings = generations[0]!;

/** Runs a daemon on a host that has none of the files it needs, so it exits on its own. */
function run(program: Program, ...argv: string[]): RunResult {
  return machine.run(program, argv);
}

const apiserver = apiserverPrograms.get('/usr/local/bin/kube-apiserver')!;
const manager = controllerManagerPrograms.get('/usr/local/bin/kube-controller-manager')!;
const etcd = etcdPrograms.get('/usr/bin/etcd')!;

const daemons = [
  { name: 'kube-apiserver', program: apiserver, table: apiserverFlags },
  { name: 'kube-controller-manager', program: manager, table: controllerManagerFlags },
  { name: 'kubelet', program: kubelet, table: kubeletFlags },
  { name: 'etcd', program: etcd, table: etcdFlagTables['3.6'], version: '3.6.8' },
  { name: 'etcd', program: etcd, table: etcdFlagTables['3.5'], version: '3.5.30', host: early },
];

/** A valid value for each flag type. */
const values: Readonly<Record<FlagType, string>> = {
  bool: 'true',
  string: 'x',
  strings: 'x',
  int32: '7',
  int64: '7',
  uint64: '7',
  float: '0.5',
  duration: '7s',
  map: 'a=b',
  switches: 'A=true',
  version: 'false',
};

describe.each(daemons)(
  'the $name daemon (%#)',
  ({ host = machine, name, program, table, version }) => {
    const start = (...words: string[]): RunResult => host.run(program, [name, ...words]);
    const all = listFlags(table);

    it('accepts every flag of the real program', () => {
      expect(new Set(all.map((flag) => flag.name)).size).toBe(all.length);
      expect(all.length).toBeGreaterThan(100);
      // etcd checks the names of its gates before it looks at --version.
      const valueOf = (flag: string): string | undefined =>
        name === 'etcd' && flag === 'feature-gates' ? 'InitialCorruptCheck=true' : undefined;
      const words = all
        .filter((flag) => flag.name !== 'help')
        .map((flag) => `--${flag.name}=${valueOf(flag.name) ?? values[flag.type]}`);
      const { stdout, code } = start(...words, '--version');
      expect(stdout.split('\n')[0]).toBe(
        version ? `etcd Version: ${version}` : 'Kubernetes v1.36.3',
      );
      expect(code).toBe(0);
    });

    it('exits on an unknown flag', () => {
      const { stderr, code } = start('--no-such-flag=1');
      const why = name === 'etcd' ? 'flag provided but not defined: -' : 'unknown flag: --';
      expect(stderr).toContain(`${why}no-such-flag`);
      expect(code).toBe(name === 'etcd' ? 2 : 1);
    });

    it('lists its flags when asked for help', () => {
      expect(start('--help').stdout).toContain(`--${all[0]!.name}`);
    });
  },
);

it('a flag that isn’t modelled is logged as ignored', () => {
  const goaway = ['--goaway-chance=0.01', '--audit-policy-file=/etc/kubernetes/audit.yaml'];
  const argv = ['kube-apiserver', '--allow_privileged=true', ...goaway];
  expect(run(apiserver, ...argv).stderr).toContain(' does not model --goaway-chance: ignored\n');
  expect(early.run(apiserver, argv).stderr).toContain(
    ' lab] This lab does not model --goaway-chance, --audit-policy-file: ignored\n',
  );
  expect(run(manager, 'kube-controller-manager', '--concurrent-gc-syncs=100').stderr).toContain(
    ' lab] This lab does not model --concurrent-gc-syncs: ignored\n',
  );
  expect(run(kubelet, 'kubelet', '--image-gc-high-threshold=90').stderr).toContain(
    ' lab] This lab does not model --image-gc-high-threshold: ignored\n',
  );
  const { err } = machine.spawn(etcd, ['etcd', '--pre-vote=false']);
  machine.runFor(1);
  expect(err.text).toContain('"msg":"This lab does not model --pre-vote: ignored"');
});

it.each([
  ['--secure-port=high', 'strconv.ParseInt: parsing "high": invalid syntax'],
  ['--watch-cache=maybe', 'strconv.ParseBool: parsing "maybe": invalid syntax'],
  ['--goaway-chance=rare', 'strconv.ParseFloat: parsing "rare": invalid syntax'],
  ['--request-timeout=60', 'time: missing unit in duration "60"'],
  ['--runtime-config=api/all', 'malformed pair, expect string=string'],
])('%s is rejected with pflag’s error message', (flag, why) => {
  const [name = '', value = ''] = flag.split('=');
  const { stderr, code } = run(apiserver, 'kube-apiserver', flag);
  expect(stderr).toBe(`Error: invalid argument "${value}" for "${name}" flag: ${why}\n`);
  expect(code).toBe(1);
});

it('an integer flag is range-checked for its type', () => {
  const { stderr } = run(manager, 'kube-controller-manager', '--kube-api-burst=3000000000');
  expect(stderr).toContain('strconv.ParseInt: parsing "3000000000": value out of range');
});

it('etcd reads flags from environment variables, and validates them', () => {
  const env = { ETCD_HEARTBEAT_INTERVAL: 'x' };
  const { stderr, code } = machine.run(etcd, ['etcd'], { env });
  expect(stderr).toContain('invalid value \\"x\\" for ETCD_HEARTBEAT_INTERVAL: parse error');
  expect(code).toBe(1);
});
