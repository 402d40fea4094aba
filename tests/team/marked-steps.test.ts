// On a team's page, the steps of a course lab that the page doesn't mark don't count.
import { signal } from '@preact/signals';
import { afterEach, expect, test, vi } from 'vitest';
import { StepList } from '../../labs/host/steps/step-list.ts';
import { onTeamPage } from '../../labs/host/steps/team-page.ts';
import type { LabView, Lesson } from '../../labs/lessons/kit/definition/lesson.ts';
import { lesson as quorum } from '../../labs/lessons/quorum/lesson.ts';
import { postProgress } from '../../src/lab/sharing/post-progress.ts';
import type { LabSession } from '../../src/lab/session/lab-session.ts';
import { nextOpenStep } from '../../src/lab/session/step-navigator.ts';
import { outlineLab, withOnlyMarked } from '../../src/progress/lab-outline.ts';
import { useStorage } from '../site/progress/samples.ts';

afterEach(() => vi.unstubAllGlobals());

const ids = quorum.words.steps.map(({ id }) => id);
const MARKED = ['write', 'two-down'];
/** Each step waits for all the earlier ones, and none passes by itself. */
const inOrder: Lesson = {
  ...quorum,
  checks: Object.fromEntries(ids.map((id) => [id, () => 'Not yet.'])),
  needs: {},
  starts: {},
  tasksDone: {},
  needsSetup: {},
  isWaiting: {},
};
const check = (passed: readonly string[]) =>
  new StepList(onTeamPage(inOrder, MARKED), passed).check({} as LabView);

test('an unmarked step is never the current one, and no step waits for it', () => {
  expect(check([]).find(({ state }) => state === 'current')?.id).toBe('write');
  expect(nextOpenStep(check(['write']), 'write')).toBe('two-down');
  expect(check(MARKED).map(({ state }) => state)).not.toContain('current');
});

test('a page without markers, and a team’s own lab, need every step', () => {
  const { tasksDone: _, ...own } = inOrder;
  expect(onTeamPage(inOrder, [])).toBe(inOrder);
  expect(onTeamPage(own, MARKED)).toBe(own);
  const declared = { ...inOrder, words: { ...inOrder.words, id: 'team/ours' } };
  expect(onTeamPage(declared, MARKED)).toBe(declared);
  const outline = outlineLab(quorum.words);
  expect(withOnlyMarked(outline, []).guided).toEqual(outline.guided);
  expect(withOnlyMarked({ ...outline, id: 'team/ours' }, MARKED).guided).toEqual(outline.guided);
});

test('the sidebar and a wiki count only the marked steps', () => {
  const outline = withOnlyMarked(outlineLab(quorum.words), MARKED);
  expect(outline).toMatchObject({ guided: MARKED, unguided: [] });
  const postMessage = vi.fn();
  useStorage({});
  vi.stubGlobal('window', { parent: { postMessage } });
  vi.stubGlobal('location', { search: '?tell=https://wiki.example' });
  postProgress({ steps: signal(check(MARKED)), words: quorum.words } as unknown as LabSession);
  expect(postMessage.mock.lastCall?.[0]).toMatchObject({ steps: MARKED, done: MARKED });
});
