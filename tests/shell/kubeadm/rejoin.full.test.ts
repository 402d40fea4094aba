import { beforeAll, describe, expect, test } from 'vitest';
import { LabDriver } from '../../transcripts/lab-driver.ts';

/* The tests for each topology share one cluster, and each leaves it healthy. */

const JOINED = 'a new control plane instance was created';
const JOIN = 'ssh cp-3 $join --control-plane';
const MEMBERS = 'ssh cp-1 etcdctl member list';

const lab = new LabDriver();
const run = (line: string): string => lab.run(`$ ${line}`).join('\n');

function open(playground: string): void {
  lab.run(`! open playground/${playground}`);
  run('join=$(ssh cp-1 kubeadm token create --print-join-command)');
}

function retire(): void {
  run('ssh cp-3 kubeadm reset -f; sleep 10; kubectl delete node cp-3');
}

function expectHealthyCluster(): void {
  expect(run('sleep 20; kubectl get node cp-3')).toMatch(/cp-3 +Ready +control-plane/);
  expect(run('kubectl -s https://cp-3:6443 get namespaces')).toContain('default');
}

describe('stacked etcd', () => {
  beforeAll(() => {
    open('stacked-3-2');
    run('key=$(ssh cp-1 kubeadm init phase upload-certs --upload-certs | tail -1)');
  });

  /** Cuts the power as soon as the join has printed `text`, and returns the member list. */
  function interruptAt(text: string): string {
    retire();
    lab.run(`! type ${JOIN} --certificate-key $key`);
    let printed = '';
    for (let looks = 0; looks < 3_000 && !printed.includes(text); looks++) {
      printed += lab.run('! wait 10ms').join('\n');
    }
    lab.run('! power-off cp-3');
    lab.run('! on cp-1');
    const members = run(
      'sleep 15; kubectl create configmap x --dry-run=server; etcdctl member list',
    );
    lab.run('! power-on cp-3');
    lab.run('! on workstation');
    lab.run('! keys ^C');
    lab.run('! wait 60s');
    expect(members).toContain('configmap/x created');
    return members;
  }

  test('a join cut off at the learner stage needs only a reset and a second join', () => {
    expect(interruptAt('Announced new etcd member')).toMatch(/unstarted, , .*0\.23:2380, , true/);
    run('ssh cp-3 kubeadm reset -f');
    expect(run(`${JOIN} --certificate-key $key`)).toContain(JOINED);
    expect(run(MEMBERS).match(/ started, .*false/g)).toHaveLength(3);
    expectHealthyCluster();
  });

  test('a join cut off after promotion needs its etcd member removed first', () => {
    expect(interruptAt('Waiting for the new etcd member')).toMatch(/started, cp-3, .*false/);
    run('ssh cp-3 kubeadm reset -f');
    expect(run(MEMBERS)).toContain('cp-3');
    const id = `$(${MEMBERS} | grep cp-3 | cut -d, -f1)`;
    run(`ssh cp-1 etcdctl member remove ${id}; kubectl delete node cp-3`);
    expect(run(`${JOIN} --certificate-key $key`)).toContain(JOINED);
    expectHealthyCluster();
  });

  test('the shared certificates can be copied by hand instead of uploaded', () => {
    retire();
    expect(run(MEMBERS)).not.toContain('cp-3');
    const files = '{ca,front-proxy-ca,etcd/ca}.{crt,key} sa.{key,pub}';
    run(
      `ssh cp-3 mkdir -p /etc/kubernetes/pki/etcd; for f in ${files}; do ` +
        'ssh cp-1 scp /etc/kubernetes/pki/$f cp-3:/etc/kubernetes/pki/$f; done',
    );
    const printed = run(JOIN);
    expect(printed).toContain(JOINED);
    expect(printed).not.toContain('[download-certs]');
    expectHealthyCluster();
  });
});

test('with external etcd, a control-plane node joins without a member of its own', () => {
  open('external-3-3-2');
  retire();
  const config = "kubectl -n kube-system get cm kubeadm-config -o jsonpath='{.data.*}'";
  run(`${config} | ssh cp-1 'cat > kubeadm.yaml'`);
  const upload = (flags: string): string =>
    `$(ssh cp-1 kubeadm init phase upload-certs --upload-certs ${flags} | tail -1)`;
  expect(run(`${JOIN} --certificate-key ${upload('')}`)).toContain(
    'the Secret does not include the required certificate or key - name: external-etcd',
  );
  const printed = run(`${JOIN} --certificate-key ${upload('--config kubeadm.yaml')}`);
  expect(printed).toContain('Using external etcd - no local stacked instance added');
  expect(printed).toContain(JOINED);
  expect(run('ssh cp-3 ls /etc/kubernetes/manifests')).not.toContain('etcd.yaml');
  expectHealthyCluster();
});
