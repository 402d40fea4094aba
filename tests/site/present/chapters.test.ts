// What a room is shown of each chapter that can be presented.
import { expect, test } from 'vitest';
import { findLesson, lessons } from '../../../labs/lessons/index.ts';
import { solutionOf } from '../../../labs/lessons/kit/checklists/steps.ts';
import type { ChecklistTask } from '../../../labs/lessons/kit/definition/steps.ts';
import { pageFiles, readPageSource } from '../../../src/curriculum/page-files.ts';
import { classifyLine, classifyMark, findMarks } from '../../../src/present/marked-cells.ts';
import { offerOf } from '../../../src/present/offer.ts';
import { findAnsweringTask } from '../../../labs/host/protocol/key-task.ts';
import { isReadOnly } from '../../../src/present/screens.ts';

const STEP_PAGE = /<StepperPage\s+lab=(?:"([^"]+)"|\{\w+\})\s+step="([^"]+)".*?<\/StepperPage>/gs;

const steps = [...pageFiles.keys()].flatMap((slug) => {
  const source = readPageSource(slug);
  const first = /^lab: (\S+)$/m.exec(source)?.[1];
  if (offerOf({ body: source, data: { lab: first } }) !== 'offered') return [];
  return [...source.matchAll(STEP_PAGE)].map(([body, lab = first!, id]) => ({
    name: `${lab}/${id}`,
    body,
    ...findLesson(lab)!.declared!.find((one) => one.id === id)!,
  }));
});
const predictions = steps.filter(({ body }) => body.includes('<Predict'));

/** How a solution breaks something, and how a later one undoes that. */
const REVERSALS: readonly (readonly [RegExp, RegExp])[] = [
  [/"stop"|systemctl stop/, /"start"|systemctl start/],
  [/power-?off/, /power-on/],
  [/STOP/, /CONT/],
  [/"cut"/, /"mend"/],
  [/\bmv /, /\bmv (?:\/root|\/tmp|off)/],
  [/iptables -A/, /iptables -D/],
  [/\b(?:cordon|drain)/, /uncordon/],
  [/kubectl (?:create|run|apply)/, /kubectl delete/],
  [/ &"/, /kill %/],
];

function reverses(task: ChecklistTask, at: number, tasks: readonly ChecklistTask[]): boolean {
  const textOf = (...some: ChecklistTask[]): string => JSON.stringify(some.map(solutionOf));
  return REVERSALS.some(
    ([act, undo]) => act.test(textOf(...tasks.slice(0, at))) && undo.test(textOf(task)),
  );
}

test('no task undoes an experiment before its prediction is answered', () => {
  expect(predictions.length).toBeGreaterThan(90);
  const undone = predictions.filter(({ tasks }) =>
    tasks.slice(0, findAnsweringTask(tasks) + 1).some(reverses),
  );
  const intended = steps.filter(({ predictsReversal }) => predictsReversal);
  const advice = 'Set `answersPrediction` on an earlier task, or `predictsReversal` on the step.';
  expect(
    undone.map(({ name }) => name),
    advice,
  ).toEqual(intended.map(({ name }) => name));
});

test('unless it’s marked, an answer comes early only before a spoiler or a reversal', () => {
  const early = predictions.filter(({ tasks }) => {
    const at = findAnsweringTask(tasks) + 1;
    const next = tasks[at];
    return (
      next && !tasks[at - 1]!.answersPrediction && !next.isSpoiler && !reverses(next, at, tasks)
    );
  });
  // Each of these has shown its result, and goes on to another state of the cluster.
  expect(early.map(({ name }) => name).sort(), 'Set `answersPrediction`.').toEqual([
    'build-external/members',
    'lifecycle/terminate',
    'stacked/back',
  ]);
});

const SOLO_SENTENCE = /<span class="print:hidden">.*?<\/span>/gs;

/** Without the text that a room never gets. */
function paragraphsOf(body: string): string[] {
  return body
    .replace(/<(Tangent|ArticleOnly|Opening)\b.*?<\/\1>|<\/?LabOnly>/gs, '')
    .replace(SOLO_SENTENCE, '')
    .split(/\n{2,}/)
    .filter((paragraph) => /^[\w`]/.test(paragraph))
    .map((paragraph) => paragraph.replace(/\s+/g, ' '));
}

test('a room loses only sentences that an article leaves out too', () => {
  const shared = steps.map(({ body }) => body.replace(/<LabOnly>.*?<\/LabOnly>/gs, ''));
  expect(steps.flatMap(({ body }) => body.match(SOLO_SENTENCE) ?? [])).not.toEqual([]);
  expect(shared.flatMap((body) => body.match(SOLO_SENTENCE) ?? [])).toEqual([]);
});

test('no task or text tells the room to use a reader’s controls', () => {
  // No key operates the quorum control, so the presenter does select its members.
  const SOLO = [
    /(?:^|[.,] |and )(?:select(?! members)|click|press|hover|drag|tap) /i,
    /(?:^|[.,] )(?:open|switch to|choose|use) (?:the )?_/i,
    /(?:^|\. )If you\b[^.]*, try\b/,
    /^Leave .+ for the next step/,
    /Up arrow|arrows under|All actions|Open the lab’s clock|with its switch/,
    /^In the (?:diagram|terminal)|\b(?:off|stop)\b[^,.]* in the diagram/i,
  ];
  const texts = steps.flatMap(({ body, tasks }) => [
    ...tasks.map(({ presenting, text }) => presenting?.text ?? text),
    ...paragraphsOf(body),
  ]);
  const advice = 'Reword it, or use `presenting.text` or <span class="print:hidden">.';
  expect(
    texts.filter((text) => SOLO.some((one) => one.test(text))),
    advice,
  ).toEqual([]);
});

test('a task with `presenting` can be presented, and its evidence changes nothing', () => {
  const tasks = lessons.flatMap(({ declared = [] }) => declared.flatMap((step) => step.tasks));
  const presented = steps.flatMap((step) => step.tasks);
  const withExtras = tasks.filter(({ presenting }) => presenting);
  expect(withExtras).not.toEqual([]);
  for (const task of withExtras) {
    const { evidence } = task.presenting!;
    expect(presented.includes(task), task.text).toBe(true);
    expect(!evidence || isReadOnly(evidence.command), task.text).toBe(true);
  }
});

test('errors and unhealthy statuses stand out from the rest', () => {
  const lines = [
    'Unable to connect to the server: EOF',
    'NAME  STATUS',
    'errors  Error',
    'pod/a created',
  ];
  expect(lines.map(classifyLine)).toEqual(['is-error', 'is-heading', 'is-row', '']);
  expect(['Ready', 'NotReady', 'STATUS'].map(classifyMark)).toEqual(['is-good', 'is-bad', '']);
});

test('the output marks the columns, the statuses and the text that a task is about', () => {
  const marked = (lines: string[], task: Parameters<typeof findMarks>[1]): string[] =>
    findMarks(lines, task).flatMap((spans, at) =>
      spans.map(({ end, start }) => lines[at]!.slice(start, end)),
    );
  const pods = [
    'NAME    STATUS   RESTARTS    NODE',
    'web-3   Running  1 (5s ago)  worker-1',
    'test    Pending  0           <none>',
  ];
  expect(marked(pods, { text: 'Count the restarts.' })).toEqual([
    'RESTARTS',
    '1 (5s ago)',
    'Pending',
    '0',
  ]);
  expect(marked(pods, { text: 'List the pods.', prints: '3' })).toEqual(['Pending']);
  expect(marked(pods, { text: 'List the pods.', prints: 'web-3' })).toEqual(['Pending']);
  expect(marked(pods, { text: 'Count the restarts.', marks: [] })).toEqual([]);
  expect(marked(pods, { text: '', marks: ['<none>', 'Running  1 (5s', 'work'] })).toEqual([
    'Running  1 (5s',
    '<none>',
  ]);
  expect(marked(['Error: no leader'], { text: 'Try it.', fails: 'no leader' })).toEqual([
    'no leader',
  ]);
});
