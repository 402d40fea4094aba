import { describe, expect, test } from 'vitest';
import { SECOND } from '../../labs/cluster/kernel/index.ts';
import { openSession } from '../../labs/host/open-session.ts';
import { playStep } from '../../labs/host/steps/play-step.ts';
import type { Session } from '../../labs/host/session.ts';
import { usesKubeadm } from '../../labs/host/repair/baseline.ts';
import { viewMember } from '../../labs/host/repair/members.ts';
import { lessons } from '../../labs/lessons/index.ts';
import type { Lesson } from '../../labs/lessons/kit/definition/lesson.ts';
import { teamLessons } from '../../labs/lessons/kit/teams/team.ts';
import { objectAt } from '../../labs/observers/objects.ts';
import { sampled } from '../sampling.ts';
import { selectedLessons, explainUnpassedStep } from './selected-lessons.ts';
import { applyAction, pickDisturbances } from './disturbances.ts';
import { essentialActionOf, leaveOut } from './essential-action.ts';
import { attempt } from './your-turn.ts';

const SEEDS_PER_LAB = 24;

/** How long a fault gets to take effect before the step is solved. */
const SETTLE_US = 12 * SECOND;

/** A power cut loses writes more recent than this. Losing a CA's key that way can't be repaired. */
const WRITEBACK_US = 30 * SECOND;

/*
 * *Solve this step* must work whatever the reader did before, both in a fresh cluster (as after a
 * reload) and in a broken one. It must also keep the reader's own objects.
 */
const labs = [...lessons, ...teamLessons]
  .map(({ words }) => words)
  .filter(({ steps }) => steps.length > 0);
const oneOfEachCluster = ['quorum', 'wish', 'stacked', 'build-stacked', 'essentials-worker-nodes'];

// solutions/ covers the last step, as opened from its link.
const inNewCluster = sampled(
  labs.flatMap(({ id: lab, steps }) => steps.slice(0, -1).map(({ id }, at) => ({ lab, id, at }))),
  {
    ci: ({ at, lab }) => oneOfEachCluster.includes(lab) && at % 4 === 1,
    deep: 50,
    name: ({ lab }) => lab,
  },
);
const withoutAction = sampled(
  labs.map(({ id }) => ({ lab: id })),
  { ci: ['quorum', 'wish'], deep: 8, name: ({ lab }) => lab },
);
const inBrokenCluster = sampled(
  labs.flatMap(({ id }) => Array.from({ length: SEEDS_PER_LAB }, (_, seed) => ({ lab: id, seed }))),
  // One seed is enough for a lab that its author is testing.
  { ci: oneOfEachCluster, deep: 8, name: ({ lab, seed }) => (seed === 0 ? lab : '') },
);
const tested = selectedLessons.filter(({ words }) =>
  [...inNewCluster, ...withoutAction, ...inBrokenCluster].some(({ lab }) => lab === words.id),
);

describe.each(tested)('the lab $words.id', (lesson) => {
  const ids = lesson.words.steps.map(({ id }) => id);
  const isOwn = ({ lab }: { lab: string }): boolean => lab === lesson.words.id;

  test.each(inNewCluster.filter(isOwn).map(({ id }) => id))(
    'can solve step %s in a new cluster',
    async (id) => {
      const passed = lesson.needs?.[id] ?? ids.slice(0, ids.indexOf(id));
      const session = await openSession({ lesson, passed });
      playStep(session, id);
      expect(explainUnpassedStep(session, id)).toBe('');
    },
  );

  const hasActions = lesson.declared?.some(({ essentialAction }) => essentialAction !== undefined);
  if (hasActions && withoutAction.some(isOwn)) {
    test('passes no step without its essential action', () => expectActionsNeeded(lesson));
  }

  test.each(inBrokenCluster.filter(isOwn).map(({ lab, seed }) => `${lab}-${seed}`))(
    'can be solved in a broken cluster (seed %s)',
    async (seed) => {
      const session = await openSession({ lesson });
      let key: string | undefined;
      for (const [at, id] of ids.entries()) {
        key ??= createOwnObject(session);
        const actions = Object.entries(pickDisturbances(session, `${seed} ${id}`));
        const [name, action] = actions[(hash(seed) + at * 7) % actions.length]!;
        if (name === 'off' && usesKubeadm(lesson.topology))
          session.advance(session.nowUs + WRITEBACK_US, Number.MAX_SAFE_INTEGER);
        applyAction(session, action);
        session.advance(session.nowUs + SETTLE_US, Number.MAX_SAFE_INTEGER);
        playStep(session, id);
        const reason = explainUnpassedStep(session, id);
        expect(
          reason &&
            `${reason}\nThe test broke the cluster first: ${name}, ${JSON.stringify(action)}`,
        ).toBe('');
      }
      const members = [...session.cluster.machines.values()].flatMap(
        (one) => viewMember(one) ?? [],
      );
      expect(members.some((member) => member.has(key ?? 'nothing'))).toBe(true);
      expect(session.cluster.kernel.panics).toEqual([]);
    },
  );
});

/**
 * Attempts each step without its essential action and expects it to stay open. Then solves the step
 * to reach the next one.
 */
async function expectActionsNeeded(lesson: Lesson): Promise<void> {
  const words = { ...lesson.words, steps: lesson.words.steps.map((step) => ({ ...step })) };
  const session = await openSession({ lesson: { ...lesson, words } });
  // A session may copy the steps again, to put in its own Kubernetes versions.
  const steps = session.lesson.words.steps as typeof words.steps;
  const passed = (): string[] =>
    session.checkSteps().flatMap(({ id, state }) => (state === 'passed' ? [id] : []));
  for (const [at, step] of steps.entries()) {
    const { id, solution } = step;
    const earlier = steps.slice(0, at).map((one) => one.id);
    const action = essentialActionOf(lesson, id);
    // With an empty solution, the solver stops once it has reached the starting state.
    step.solution = [];
    playStep(session, id);
    attempt(session, id, leaveOut(solution, action));
    expect.soft(passed(), `'${id}' without '${action}'`).toEqual(earlier);
    step.solution = solution;
    playStep(session, id);
    expect(explainUnpassedStep(session, id)).toBe('');
  }
}

function hash(text: string): number {
  return [...text].reduce((sum, letter) => sum * 31 + letter.charCodeAt(0), 7) % 9_973;
}

/** Creates the reader's own object. Returns its key in etcd, unless there is no cluster yet. */
function createOwnObject(session: Session): string | undefined {
  const { isEmpty, profile } = session.lesson.topology;
  const isEtcd = profile === 'etcd';
  const line = isEtcd ? 'etcdctl put mine kept' : 'kubectl create configmap mine';
  const key = isEtcd ? 'mine' : '/registry/configmaps/default/mine';
  if (!isEmpty) applyAction(session, { on: 'workstation', line });
  else
    applyAction(session, { on: 'cp-1', line: `${line} --kubeconfig /etc/kubernetes/admin.conf` });
  session.advance(session.nowUs + SECOND, Number.MAX_SAFE_INTEGER);
  return isEmpty && objectAt(session.cluster, key) === undefined ? undefined : key;
}
