import { expect, test } from 'vitest';
import { followText } from '../../../tests/lessons/chapter-reader.ts';
import { attempt, startTask } from '../../../tests/lessons/your-turn.ts';
import { shell } from '../../../tests/observers/observed-lab.ts';
import { SECOND } from '../../cluster/kernel/index.ts';
import { openSession } from '../../host/open-session.ts';
import { playStep } from '../../host/steps/play-step.ts';
import { sampled } from '../../../tests/sampling.ts';
import { lesson } from './lesson.ts';
import { COLLECT, COUNT } from './steps.ts';

/** Applies a copy of contain.yaml for the reporter, with further `sed` edits. */
function contain(...edits: string[]): string {
  const all = ['s/node-agent/pod-reporter/', 's/monitoring/kube-system/', ...edits];
  return `sed '${all.join('; ')}' contain.yaml | kubectl apply -f -`;
}

const FIRST = 's/1000/850/';
const REINSTALL = 'kubectl apply -f addons.yaml';

// The attempts share one cluster, because each new one would have to boot three API servers.
test('your turn refuses shortcuts and mistakes, then accepts a level that rejects', async () => {
  const type = await startTask(lesson);
  expect(type()).toContain('give it a minute');
  expect(type(contain(), 'sleep 30')).toContain('`kube-system-service-accounts` is tried first');
  expect(type(contain(FIRST, '/clusterScope/d'))).toContain('No FlowSchema of yours');
  expect(type(contain(FIRST, 's/^    name: restricted/    name: typo/'))).toContain('is ignored');
  expect(type(contain(FIRST, '/borrowing/d'))).toContain('can borrow seats');
  expect(type(contain(FIRST, 's/Shares: 1/Shares: 50/'))).toContain('too many lists');
  expect(type(contain(FIRST, 's/^        name: .*/        name: "*"/'))).toContain('Other clients');

  const scale = 'kubectl scale deploy pod-reporter -n kube-system --replicas';
  expect(type(`${scale}=0`, contain(FIRST))).toContain('isn’t running');
  const image = 'controller=registry.example.com/pod-reporter:1.0';
  const rollBack = `kubectl set image deploy/pod-reporter -n kube-system ${image}`;
  expect(type(rollBack, `${scale}=1`)).toContain('needs this version');
  const unbind = 'kubectl delete clusterrolebinding pod-reporter';
  expect(type(`${REINSTALL}; ${unbind}`)).toContain('its permissions');

  const shrink =
    'kubectl annotate prioritylevelconfiguration workload-high --overwrite ' +
    'apf.kubernetes.io/autoupdate-spec=false; ' +
    'kubectl patch prioritylevelconfiguration workload-high --type=merge ' +
    `-p '{"spec":{"limited":{"nominalConcurrencyShares":1}}}'`;
  expect(type(shrink, REINSTALL)).toContain('affects every client');

  const reject = contain(FIRST, 's/restricted/tiny/', 's/Queue$/Reject/', '/queuing/d');
  const restore = 'kubectl delete prioritylevelconfiguration workload-high; sleep 60';
  expect(type(reject, restore)).toBe('passed');
});

test('the containment needs time to settle, and so do its metrics', async () => {
  const session = await openSession({ lesson });
  const run = (command: string): void => void followText(session, [{ run: { command } }], 0);
  const advice = () => session.checkSteps().find(({ id }) => id === 'contain')!.why;
  run('kubectl apply -f node-agent.yaml -f contain.yaml; kubectl get --raw /metrics | wc -l');
  expect(advice()).toContain('can still crash a server');
  run('sleep 20');
  expect(advice()).toContain('too soon');
});

test.each(sampled([2, 10], { deep: 1, name: () => lesson.words.id }))(
  'it can be finished after %i minutes of flood',
  async (floodMinutes) => {
    const session = await openSession({ lesson });
    playStep(session, 'flood');
    expect(attempt(session, 'your-turn', [])).toContain('Install the add-on');
    session.advance(session.nowUs + floodMinutes * 60 * SECOND, Number.MAX_SAFE_INTEGER);
    for (const id of ['crash', 'audit', 'contain', 'fix']) {
      playStep(session, id);
      expect(attempt(session, id, []), id).toBeUndefined();
    }
    // The agent's old entries must not hide the client in the last task.
    shell(session, 'cd; sleep 20; kubectl apply -f addons.yaml; sleep 45');
    const [top] = shell(session, `cd; ${COLLECT}; ${COUNT}`);
    expect(top).toContain('kube-system:pod-reporter');
  },
);
