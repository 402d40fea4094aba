import { expect, test } from 'vitest';
import { applyPatch, createPatch } from '../../../labs/host/protocol/scene-patch.ts';
import { followEvents } from '../../../labs/observers/history/events/index.ts';
import { renderKeyFigure } from '../../../src/chapter/article/figure/render-figure.ts';
import { loadLessonText } from '../../../src/curriculum/load-steps.ts';
import { keyMomentOf, sceneAfter } from '../../../src/figures/scenes/scenes.ts';

test.each([
  ['essentials-control-plane', 'scheduler', /scheduler[^.]* stopped/],
  ['stacked', 'two-machines', /<strong>The API is down(?!.*q-strip)/],
  ['quorum', 'two-down', /q-ring-card.*Writes/],
  ['kubelet', 'mirror', /kube-apiserver-cp-1.* was deleted, but its container kept running/],
  [
    'external',
    'two-planes',
    /cp-2 off.*“API” strip, some requests failed .* for \d+ s\. Then requests succeeded\./,
  ],
])('the figure of %s/%s shows its key moment', async (lab, id, shown) => {
  const lesson = await loadLessonText(lab);
  const step = lesson.steps.find((one) => one.id === id)!;
  expect(renderKeyFigure(lesson, step, await keyMomentOf(lab, id))).toMatch(shown);
});

async function renderStep(lab: string, id: string): Promise<string> {
  const lesson = await loadLessonText(lab);
  const step = lesson.steps.find((one) => one.id === id)!;
  return renderKeyFigure(lesson, step, await keyMomentOf(lab, id));
}

test.each([
  ['nobody-looks', 'Unscheduled', /Desired state|No Deployments/],
  ['stays', 'Desired state', /Unscheduled/],
])('the figure of scheduler/%s keeps only the cards with content', async (id, kept, empty) => {
  const html = await renderStep('scheduler', id);
  expect(html).toContain(kept);
  expect(html).not.toMatch(empty);
});

test('workers without pods keep no room for them', async () => {
  const heightOf = async (id: string) =>
    Number(/is-narrow" viewBox="0 0 \d+ (\d+)/.exec(await renderStep('balancer', id))![1]);
  expect(await heightOf('returned')).toBe(await heightOf('dark'));
});

test('a step with an Inside view is drawn from its story', async () => {
  const lesson = await loadLessonText('scheduler');
  const step = lesson.steps.find(({ keyView, view }) => (keyView ?? view) === 'scheduler')!;
  expect(renderKeyFigure(lesson, step, await keyMomentOf(lesson.id, step.id))).toContain(
    'q-inside-diagram',
  );
});

test('the scenes that pages download have no key moment', async () => {
  expect(await sceneAfter('stacked', 'member')).not.toHaveProperty('keyMoment');
});

test('a stored patch has only the differences, and restores them', () => {
  const base = { same: 1, gone: 1, list: [{ a: 1 }, { a: 2 }], shorter: [1, 2] };
  const wanted = { same: 1, added: false, list: [{ a: 1 }, { a: 0 }], shorter: [2] };
  const patch = createPatch(base, wanted);
  expect(patch).toEqual({ gone: null, added: false, list: { 1: { a: 0 } }, shorter: [2] });
  expect(applyPatch(base, patch)).toEqual(wanted);
});

test.each([
  ['delete pods/kube-apiserver-cp-1', ['mirror pod deleted']],
  ['list pods', []],
])('a mirror pod that is replaced after “%s” is marked as %j', async (request, labels) => {
  const before = await sceneAfter('kubelet', 'mirror');
  const pods = before.cluster!.pods.map((pod) => ({ ...pod, createdUs: pod.createdUs + 1 }));
  const cluster = {
    ...before.cluster!,
    pods,
    apiRequest: { ...before.cluster!.apiRequest!, request },
  };
  expect(
    followEvents()(before, { ...before, cluster }).flatMap(({ label }) => label ?? []),
  ).toEqual(labels);
});
