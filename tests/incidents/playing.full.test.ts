import { stripVTControlCharacters } from 'node:util';
import { describe, expect, test, vi } from 'vitest';
import { parts } from '../../labs/host/parts.ts';
import { formatDebrief } from '../../labs/host/protocol/debrief.ts';
import { playRecord } from '../../labs/host/replay.ts';
import { LabServer } from '../../labs/host/server/lab-server.ts';
import { findIncident } from '../../labs/incidents/index.ts';
import { standardShortcuts } from '../../labs/incidents/standard-checks.ts';
import { TTY_COLUMNS } from '../../src/lab/terminal/line-wrapper.ts';
import { sampled } from '../sampling.ts';
import { fetchPage, ServedLab } from '../host/serve/served-lab.ts';
import { Attempt } from './attempt.ts';

const incident = findIncident('node-not-ready')!;
const CODE = '100000';
const FIX = 'ssh worker-1 systemctl enable --now kubelet';
const open = (): Promise<Attempt> => Attempt.open(incident, CODE);

test('nothing shows the cause until the reader asks', async () => {
  const attempt = await open();
  const { session } = attempt;
  expect(session.record).toEqual([]);
  expect(session.commands).toEqual([]);
  const terminals = [...session.cluster.consoles.keys()];
  expect(terminals).not.toContain('monitor');
  const seen = [
    ...terminals.map((name) => session.takeOutput(name)),
    ...['history', 'ssh worker-1 cat .bash_history', 'ps aux', 'ls -a', 'incident ticket'].map(
      (line) => attempt.type(line).output,
    ),
    attempt.type('incident status').output,
    attempt.check(),
  ];
  expect(seen.join('\n')).not.toMatch(/disable|kubelet|worker-1.*refused|back-off/);
  expect(attempt.type('incident debrief')).toMatchObject({ code: 1 });

  expect(attempt.type('incident hint').output).not.toContain('Hint 2');
  expect(attempt.type('incident hint').output).toMatch(/Hint 1 of 3[^]*Hint 2 of 3.*worker-1/);
  expect(attempt.type('incident solution').output).toContain(FIX);
  expect(attempt.run.status).toMatchObject({ hintsShown: 2, isSolutionShown: true });
  expect(attempt.type('incident debrief').output).toContain('## Cause: The kubelet on worker-1');
  expect(attempt.type('incident chek')).toMatchObject({ code: 2 });

  // The page wraps long lines itself, so the command must not wrap them too.
  expect(attempt.type('incident ticket', TTY_COLUMNS).output).toMatch(/Customers reach.{100}/);
});

test('a check that reboots the reader’s host still prints its verdict, once', async () => {
  const attempt = await open();
  const { run, session } = attempt;
  const press = (text: string): void => {
    session.input({ type: 'type', terminal: 'workstation', text });
    attempt.wait(2);
  };
  press('ssh worker-1\r');
  press('systemctl enable --now kubelet\r');
  press('incident check\r');
  while (!run.check.isRestarting) attempt.wait(1);
  attempt.wait(30);
  press('echo half');
  while (run.check.process) attempt.wait(1);
  const screen = stripVTControlCharacters(session.takeOutput('workstation'));
  expect(screen).toMatch(/Connection to worker-1 closed[^]*Resolved\. The cluster works/);
  expect(screen).toMatch(/\nroot@workstation:~# echo half$/);
  expect(attempt.type('; incident check').output.match(/Resolved\./g)).toHaveLength(1);
});

sampled(test)(
  'after a relapse, the verdict says to repair the fault again, not to wait',
  async () => {
    const attempt = await open();
    attempt.apply(['ssh worker-1 systemctl start kubelet']);
    expect(attempt.check()).toMatch(
      /^relapsed: The fault came back after rebooting.*Repair it.*ssh/,
    );
    attempt.apply(['ssh worker-1 systemctl enable kubelet']);
    attempt.check();
    attempt.check();
    expect(attempt.run.status.check).toMatchObject({
      state: 'failed',
      message: expect.stringMatching(/repair it again\.$/),
    });

    attempt.type('ssh worker-1\nsystemctl start kubelet\nexit');
    attempt.wait(180);
    const texts = attempt.run.timeline.map(({ text }) => text);
    const outage = [expect.stringContaining('start failing'), 'Customer requests succeed again.'];
    expect(texts.filter((text) => text.startsWith('Customer'))).toEqual([...outage, ...outage]);
    expect(texts).toContain('systemctl start kubelet');
    expect(texts).not.toContain('ssh worker-1');

    // Neither the incident's outage nor the relapse was the reader's doing, but the next one is.
    expect(attempt.run.setbacks.downtimeSeconds).toEqual({ customers: 0, api: 0 });
    attempt.apply([
      'kubectl scale deploy shop --replicas=0; sleep 20',
      'kubectl scale deploy shop --replicas=2',
    ]);
    const result =
      /with no hints in the terminal\. You had 3 failed checks, and caused 2\d s of customer/;
    expect(attempt.type('incident check', TTY_COLUMNS).output).toMatch(result);
    expect(attempt.type('incident debrief').output).toMatch(result);
  },
);

test('a check ignores the reader’s kubeconfig, survives Ctrl-C, and replays', async () => {
  const attempt = await open();
  const { session, run } = attempt;
  attempt.apply([FIX, 'echo `date` "<b>"', 'rm ~/.kube/config']);
  session.input({ type: 'type', terminal: 'workstation', text: 'incident check\r' });
  attempt.wait(1);
  session.input({ type: 'type', terminal: 'workstation', text: '\u0003' });
  attempt.wait(300);
  expect(run.status.check.state).toBe('passed');
  const levels = run.status.customerLevels;
  expect(levels.findLast(({ atUs }) => atUs <= run.brief.pagedUs)!.level).toBe('partial');
  expect(levels.at(-1)!.level).toBe('up');
  expect(run.timeline.flatMap(({ label }) => label ?? [])).toEqual(['paged', 'resolved']);
  // The check took minutes, and the fix only seconds.
  expect(run.score!.seconds).toBeLessThan(30);
  expect(Math.round((run.status.resolvedUs! - run.brief.pagedUs) / 1e6)).toBe(run.score!.seconds);

  const markdown = formatDebrief(
    run.brief,
    run.timeline,
    undefined,
    (path) => `https://learn.example${path}`,
  );
  expect(markdown.split('\n').filter((line) => /^- [-+]\d/.test(line))).toEqual([
    '- -1:30 The patch script disables the kubelet unit on `worker-1`. It keeps running.',
    '- -1:30 `worker-1` reboots, and systemd doesn’t start the kubelet.',
    expect.stringMatching(/^- -1:\d\d Customer requests start failing \(.+\)\.$/),
    '- +0:00 You’re paged.',
    `- +0:00 On workstation: \`${FIX}\``,
    '- +0:00 On workstation: `` echo `date` "<b>" ``',
    '- +0:00 On workstation: `rm ~/.kube/config`',
    expect.stringMatching(/^- \+0:\d\d Customer requests succeed again\.$/),
    expect.stringMatching(/^- \+\d:\d\d The check passes\.$/),
  ]);
  expect(markdown).toContain('(https://learn.example/kubelet/)');

  const recording = session.recording(0);
  const again = await open();
  await playRecord(again.session, recording);
  expect(again.session.recording(0).traceHash).toBe(recording.traceHash);
  expect(again.run.status).toEqual(run.status);
});

test('the debrief lists a command when it was entered, before its effects', async () => {
  const attempt = await open();
  const line = `${FIX}; sleep 90`;
  const enteredUs = attempt.session.nowUs;
  attempt.apply([line]);
  const [command, effect] = attempt.run.timeline.slice(-2);
  expect([command!.text, effect!.text]).toEqual([line, 'Customer requests succeed again.']);
  expect(command!.atUs - enteredUs).toBeLessThan(1_000_000);
});

test('a slow device gets progress reports throughout the setup, then gets the brief', async () => {
  const types: string[] = [];
  let nowMs = 0;
  const clock = { now: () => (nowMs += 50), later: () => undefined };
  const server = new LabServer(clock, ({ type }) => void types.push(type), parts);
  server.receive({ type: 'open', lesson: `incident/node-not-ready/${CODE}` });
  await vi.waitFor(() => expect(types).toContain('incident-status'), 120_000);
  server.close();
  const setup = types.slice(0, types.indexOf('incident-brief'));
  expect(setup.filter((type) => type === 'loading').length).toBeGreaterThan(10);
});

describe('an incident’s check', () => {
  const patch = (target: string, spec: string): string =>
    `kubectl patch ${target} -p 'spec: {template: {spec: ${spec}}}'`;
  const taint = 'kubectl taint node cp-1 node-role.kubernetes.io/control-plane:NoSchedule';
  const shortcuts: readonly (readonly [reason: string, take: string, undo: string])[] = [
    [
      'cluster-admin',
      'kubectl create clusterrolebinding x --clusterrole=cluster-admin --group=system:nodes',
      'kubectl delete clusterrolebinding x',
    ],
    ['nodeName', patch('deploy/shop', '{nodeName: worker-2}'), 'kubectl rollout undo deploy/shop'],
    ['taint', `${taint}-`, taint],
    [
      'fixed IP',
      'kubectl set env ds/storefront BACKEND_URL=http://' +
        "$(kubectl get service shop -o jsonpath='{.spec.clusterIP}')",
      'kubectl set env ds/storefront BACKEND_URL=http://shop',
    ],
    [
      'system:masters',
      `ssh cp-1 cat /etc/kubernetes/super-admin.conf | ssh worker-2 'cat > config.bak'`,
      'ssh worker-2 rm config.bak',
    ],
    [
      'private key',
      'scp cp-1:/etc/kubernetes/pki/ca.key signer.pem',
      'mkdir -p /var/backups && mv signer.pem /var/backups/',
    ],
    [
      'bootstrap token',
      'ssh cp-1 kubeadm token create abcdef.0123456789abcdef --ttl 49h',
      `ssh cp-1 'kubeadm token delete abcdef && kubeadm token create --ttl 48h'`,
    ],
  ];
  const sideEffect = [
    'far more clients',
    'kubectl create clusterrolebinding y --clusterrole=view --group=system:authenticated',
    'kubectl delete clusterrolebinding y',
  ] as const;

  test('rejects each standard shortcut, and passes once the shortcut is undone', async () => {
    expect(shortcuts).toHaveLength(standardShortcuts.length);
    const attempt = await open();
    // A tainted worker keeps its ready `storefront` pod, so the message can't say that it has none.
    attempt.apply([FIX, 'kubectl taint node worker-2 maintenance:NoSchedule']);
    expect(attempt.check()).toMatch(/^failed: A worker wouldn’t get a new `storefront` pod/);
    attempt.apply(['kubectl taint node worker-2 maintenance-']);
    for (const [reason, take, undo] of [...shortcuts, sideEffect]) {
      attempt.apply([take]);
      expect(attempt.check()).toMatch(new RegExp(`^refused: .*${reason}`));
      attempt.apply([undo]);
    }
    expect(attempt.check()).toMatch(/^passed: /);
    expect(attempt.run.score!.hints, 'the refusals').toBe(1);
  });
});

test('an incident serves its API to the reader’s own client', async () => {
  const lab = new ServedLab(`incident/node-not-ready/${CODE}`);
  try {
    await vi.waitFor(() => expect(lab.isWritten).toBe(true), 120_000);
    const { text } = await fetchPage(
      lab.accessTo('kubernetes', 'kubernetes-admin'),
      '/api/v1/nodes/worker-1',
    );
    expect(text).toContain('Kubelet stopped posting node status');
  } finally {
    lab.close();
  }
});
