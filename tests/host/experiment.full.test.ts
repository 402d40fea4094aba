/* The kinds of change that a replay can leave out. why-checked.txt has the wording. */
import { expect, test, vi } from 'vitest';
import { answerExperiment } from '../../labs/host/experiment/index.ts';
import { parts } from '../../labs/host/parts.ts';
import { formatCauses } from '../../labs/host/reporter/why-text.ts';
import { pathOfRule } from '../../labs/rules/index.ts';
import { codeFor } from '../incidents/attempt.ts';
import { allCauses } from '../incidents/causes.ts';
import { sampled } from '../sampling.ts';
import { LabDriver } from '../transcripts/lab-driver.ts';
import { LabHarness } from './lab-harness.ts';

function play(...lines: string[]): LabDriver {
  const lab = new LabDriver();
  for (const line of lines) lab.run(line);
  return lab;
}

const check = (lab: LabDriver, subject: string): string[] =>
  formatCauses(lab.check(lab.why({ subject })));

test('one program of a line, and the live lab is untouched', () => {
  const lab = play(
    '! open playground/stacked-1-2',
    '$ kubectl create deployment shop --image=nginx; kubectl expose deployment shop --port=80; sleep 9; kubectl label service shop a=b; kubectl set selector service shop app=x; sleep 3',
  );
  const before = lab.session.recording(0);
  expect(check(lab, 'service/shop')).toEqual([
    expect.stringMatching(/^Cause: .* set the selector/),
    expect.stringMatching(/^Checked: /),
  ]);
  expect(lab.session.recording(0)).toEqual(before);
});

test('a redirection, apart from the restart on its line', () => {
  const lab = play(
    '! open playground/etcd-3',
    '$ ssh etcd-1 "sed -i s/--name/--nom/ /etc/systemd/system/etcd.service; systemctl daemon-reload"',
    '$ ssh etcd-1 "echo 10.9.9.9 spare >> /etc/hosts; systemctl restart etcd"',
  );
  expect(check(lab, 'etcd-1/etcd')).toEqual([
    expect.stringMatching(/^Cause: .*--nom/),
    expect.stringMatching(/^Trigger: .* you ran `systemctl restart etcd` on etcd-1\.$/),
    expect.stringMatching(/^Checked: /),
  ]);
});

sampled(test)('a change whose undo then has nothing to undo', () => {
  const lab = play(
    '! open playground/stacked-1-2',
    '$ ssh cp-1 mv /etc/kubernetes/manifests/etcd.yaml .; sleep 40',
    '$ ssh cp-1 mv etcd.yaml /etc/kubernetes/manifests',
  );
  expect(check(lab, 'api').slice(0, 2)).toEqual([
    expect.stringMatching(/^Cause: .* moved `.etc.kubernetes.manifests.etcd/),
    expect.stringMatching(/^Checked: /),
  ]);
});

sampled(test)('a manifest’s edit, which only restarts a pod that has lost a file', () => {
  const lab = play(
    '! open playground/stacked-1-2',
    '$ ssh cp-1 mv /etc/kubernetes/pki/apiserver.crt /root; sleep 10',
    `$ ssh cp-1 "sed -i 's|    - kube-apiserver|&\\n    - --profiling=false|' /etc/kubernetes/manifests/kube-apiserver.yaml"; sleep 60`,
  );
  expect(check(lab, 'api')).toEqual([
    expect.stringMatching(/^Cause: .* moved `\S+apiserver\.crt`/),
    expect.stringMatching(/^Trigger: .*--profiling=false/),
    expect.stringMatching(/^Checked: /),
  ]);
});

test('a file’s replacement, along with the removal that made room for it', () => {
  const lab = play(
    '! open playground/stacked-1-2',
    '$ ssh cp-1 "mv /etc/kubernetes/pki/apiserver.crt /etc/kubernetes/pki/apiserver.key /root"',
    '$ ssh cp-1 kubeadm init phase certs apiserver; sleep 2',
  );
  expect(check(lab, 'kubectl')).toEqual([
    expect.stringMatching(/^Cause: .* `kubeadm init phase certs apiserver` .*apiserver\.crt/),
    expect.stringMatching(/^Checked: /),
  ]);
});

sampled(test)('a removal, and not the replacement that repairs it', () => {
  const lab = play(
    '! open playground/stacked-1-2',
    `$ ssh cp-1 "sed '1i# restored' /etc/kubernetes/manifests/etcd.yaml > etcd.yaml"`,
    '$ ssh cp-1 rm /etc/kubernetes/manifests/etcd.yaml; sleep 40',
    '$ ssh cp-1 cp etcd.yaml /etc/kubernetes/manifests',
  );
  expect(check(lab, 'api').slice(0, 2)).toEqual([
    expect.stringMatching(/^Cause: .* deleted `.etc.kubernetes.manifests.etcd/),
    expect.stringMatching(/^Checked: /),
  ]);
});

test('an editor, with the keys that were typed into it', () => {
  const lab = play('! open playground/etcd-3', '$ ssh etcd-1');
  const keys = [
    'vi /etc/systemd/system/etcd.service\r',
    'Go[Service]\rExecStart=\rExecStart=/bin/false\x1b',
  ];
  for (const text of [...keys, ':wq\r']) {
    lab.session.input({ type: 'type', terminal: 'workstation', text });
    lab.run('! wait 1s');
  }
  for (const line of ['$ systemctl daemon-reload', '$ systemctl restart etcd']) lab.run(line);
  expect(check(lab, 'etcd-1/etcd')).toEqual([
    expect.stringMatching(/^Cause: .*etcd\.service/),
    expect.stringMatching(/^Trigger: .*systemctl restart etcd/),
    expect.stringMatching(/^Checked: /),
  ]);
});

test('an edited rule', () => {
  const lab = play('! open playground/etcd-3');
  const text = 'export function quorum(members: number) { return members; }\n';
  const path = pathOfRule('quorum');
  lab.session.input({ type: 'write-file', machine: 'workstation', path, text });
  for (const line of ['! wait 5s', '! power-off etcd-3', '! wait 10s']) lab.run(line);
  expect(check(lab, 'etcd').slice(0, 3)).toEqual([
    expect.stringMatching(/^Cause: .*quorum\.ts/),
    expect.stringMatching(/^Cause: .*powered off etcd-3/),
    expect.stringMatching(/^Checked: /),
  ]);
});

test('an incident’s injection, but only once its solution is shown', async () => {
  const lab = new LabHarness();
  const { incident, index } = allCauses.find(({ name }) => name.endsWith('/stale-hosts-entry'))!;
  await lab.open({ lesson: `incident/${incident.id}/${codeFor(incident, index)}` });
  const ask = () => {
    lab.send({ type: 'why', query: { subject: 'cluster' } });
    return lab.all('why').at(-1)!;
  };
  expect(ask()).toEqual({ type: 'why', answer: expect.objectContaining({ outcome: 'refused' }) });

  lab.send({ type: 'type', terminal: 'workstation', text: 'incident solution\r' });
  lab.pass(1_000);
  const { answer, experiment } = ask();
  expect(formatCauses(answer)[0]).toMatch(/^Suspect: Before you were paged/);
  const checked = formatCauses(await answerExperiment(experiment!, parts));
  expect(checked[0]).toMatch(/^Cause: Before you were paged/);
  expect(checked).toContainEqual(expect.stringMatching(/^Checked: /));
});

test('a cancelled experiment stops, and one that can’t run leaves suspects', async () => {
  const lab = new LabHarness();
  await lab.open({ lesson: 'playground/etcd-3' });
  lab.send({ type: 'fault', fault: { kind: 'power-off', machine: 'etcd-1' } });
  lab.send({ type: 'why', query: { subject: 'etcd-1' } });
  const { experiment } = lab.all('why')[0]!;
  const onCancelled = vi.fn();
  void answerExperiment(experiment!, parts, AbortSignal.abort()).then(onCancelled);
  const { check: finished } = await answerExperiment(
    experiment!,
    parts,
    new AbortController().signal,
  );
  expect(finished?.state).toBe('proved');
  expect(onCancelled).not.toHaveBeenCalled();

  const failed = await answerExperiment({ ...experiment!, lesson: 'none' }, parts);
  expect(formatCauses(failed)).toEqual([
    expect.stringMatching(/^Suspect: /),
    expect.stringMatching(/^Unproved: The replay that checks this failed/),
  ]);
});
