/* Checks the adapter against a running cluster: its tables, and the setup that it writes. */
import { expect, test } from 'vitest';
import { listedKinds } from '../../labs/cluster/api/kinds/index.ts';
import { testLab, type TestReporter } from '../../labs/host/markdown/test-lab.ts';
import { openSession } from '../../labs/host/open-session.ts';
import type { Session } from '../../labs/host/session.ts';
import { adaptRunbook } from '../../labs/adapt/index.ts';
import * as inventory from '../../labs/adapt/inventory.ts';
import { describeError, fence, read } from '../markdown/lab-files.ts';

const HOSTS = {
  any: 'workstation',
  node: 'worker-1',
  'control-plane': 'cp-1',
  etcd: 'cp-1',
  lb: 'lb',
};

const RUNBOOK = fence(
  'bash',
  'kubectl --context prod top nodes',
  'kubectl logs <pod> -n shop -c proxy --previous',
  'kubectl -n shop exec cart-7d9f8c6b5-x2k4p -- curl -sf http://stock:8080/health',
  'POD=$(kubectl -n shop get pods -l tier=queue -o name)',
  'kubectl -n shop logs $POD -c broker',
  'kubectl -n shop rollout undo deployment/api --to-revision=2',
  "kubectl get secret db -o jsonpath='{.data.tls\\.crt}' | base64 -d | openssl x509 -noout",
  'kubectl get pvc,pv,sc,hpa,netpol,ing,pdb,quota,job,cj,cm,sa,role,rolebinding,ds,rs <name>',
  'kubectl delete pod <pod> -n shop',
  'kubectl logs <pod> -n shop',
  'etcdutl snapshot status /backup/old.db',
  'etcdctl --endpoints=http://192.168.7.1:2379 snapshot save /srv/etcd/new.db',
  'ssh admin@node-b.example.com',
  'sudo systemctl restart kubelet',
  'kubectl drain $NODE --ignore-daemonsets',
);

/** Each exits with 0 if its entry in a table is true. */
function listProbes(): string[] {
  const { BUILTINS, CRICTL_COMMANDS, KUBECTL_COMMANDS, STAND_IN_PROGRAMS } = inventory;
  const crictl = "crictl --help | sed '1,/^COMMANDS/d' | tr -d , | xargs";
  return [
    `type k ${BUILTINS.join(' ')}`,
    `test "$(${crictl})" = '${CRICTL_COMMANDS.join(' ')}'`,
    `test "$(kubectl -n shop exec cart-0 -- ls /bin | xargs)" = '${STAND_IN_PROGRAMS.join(' ')}'`,
    ...KUBECTL_COMMANDS.map((verb) => `kubectl ${verb} --help >/dev/null`),
    ...inventory.MISSING_FEATURES.map(
      (one) => `ssh cp-1 ${one}${one.includes(' -') ? ' 1' : ''} 2>&1 | grep 'this lab'`,
    ),
    ...inventory.MEMBER_IDS.map(
      (id, at) => `ssh cp-1 etcdctl member list | grep ${id}.*-${at + 1}`,
    ),
    ...inventory.OBJECTS.map((key) => key.replace(/(.*)\/(.*)\//, "kubectl get -n '$2' $1 ")),
    ...inventory.PATHS.map(([path, place]) => `ssh ${HOSTS[place]} test -e ${path}`),
    ...[...inventory.UNITS].map(([unit, at]) => `ssh ${HOSTS[at]} systemctl is-active ${unit}`),
    ...[...inventory.PORTS].map(([port, at]) => `ssh ${HOSTS[at]} nc -z 127.0.0.1 ${port}`),
  ];
}

test('an adapted runbook runs, on a cluster that has what the tables say', async () => {
  const lab = read(adaptRunbook(RUNBOOK).text, fence('sh', 'sleep 20', ...listProbes()));
  const problems: string[] = [];
  const reporter: TestReporter = {
    pass: () => {},
    warn: ({ message }) => problems.push(message),
    fail: (error) => problems.push(describeError(error)),
  };
  let session: Session | undefined;
  await testLab(lab, reporter, async (options) => (session = await openSession(options)));
  expect(lab.manualSteps).toEqual([]);
  expect(problems).toEqual([]);

  const installed = [...session!.cluster.machines.values()].flatMap((machine) =>
    [...machine.programs.keys()]
      .map((path) => path.replace(/.*\//, ''))
      .filter((name) => machine.findProgram(name, '/root')),
  );
  expect(new Set(installed)).toEqual(inventory.PROGRAMS);
}, 120_000);

test('the adapter knows each name of each resource type', () => {
  for (const { kind, plural, shortNames = [] } of listedKinds) {
    for (const name of [kind, plural, ...shortNames]) {
      expect(inventory.findKind(name), name).toBe(kind.toLowerCase());
    }
  }
});
