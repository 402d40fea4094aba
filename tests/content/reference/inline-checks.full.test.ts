// Some safety checks are commands in a runbook's prose, which following its blocks never runs.
import { expect, test } from 'vitest';
import { formatSections, readRunbook } from '../../../src/runbooks/runbooks.ts';
import { PlaygroundShell } from './playground-shell.ts';

const upgrade = formatSections(readRunbook('upgrade').sections);

/** The upgrade's inline command that has these words, as it's run on `cp-1`. */
function findCommand(words: string): string {
  const prose = upgrade.replaceAll(/^```.*?^```/gms, '');
  const command = prose.split('`').find((text, at) => at % 2 === 1 && text.includes(words));
  if (command === undefined) throw new Error(`no inline command has '${words}'`);
  return command.replace('NAME', 'cp-1');
}

test('the upgrade’s checks tell a cluster that’s ready from one that isn’t', () => {
  const cluster = new PlaygroundShell('stacked-3-2');
  const check = (words: string): string => cluster.attempt(findCommand(words), 'cp-1').output;
  cluster.run('export KUBECONFIG=/etc/kubernetes/admin.conf', 'cp-1');

  expect(check('grep dataDir')).toMatch(/dataDir: \/var\/lib\/etcd$/);
  expect(check('-e etcd-data')).toMatch(/--data-dir=\/var\/lib\/etcd$.* path: \/var\/lib\/etcd$/ms);
  expect(check('grep Image:').match(/:v1\.36\.3$/gm)).toHaveLength(3);
  expect(check('daemonset kube-proxy')).toMatch(/^NAME +DESIRED .*\nkube-proxy +5 /);
  expect(check('endpoint health').match(/is healthy/g)).toHaveLength(3);

  const selector = JSON.stringify({ spec: { template: { spec: { nodeSelector: { off: 'y' } } } } });
  cluster.run(`kubectl -n kube-system patch daemonset kube-proxy -p '${selector}'`);
  cluster.run('mv /etc/kubernetes/manifests/etcd.yaml /root', 'cp-3');
  cluster.apply('wait 40s');
  expect(check('daemonset kube-proxy')).toMatch(/^kube-proxy +0 /m);
  expect(check('endpoint health').match(/is healthy/g)).toHaveLength(2);
});
