import { expect, test } from 'vitest';
import { StuckError, type Deck, type Stage, type Step } from '../../../src/present/deck.ts';
import { offerOf } from '../../../src/present/offer.ts';
import {
  fillShortPages,
  findLastPage,
  paginate,
  splitSentences,
  type Page,
} from '../../../src/present/paginate.ts';
import { Presentation } from '../../../src/present/presentation.ts';
import { scaleFor } from '../../../src/present/scale.ts';
import { isReadOnly, labelForward, listScreens, nameAction } from '../../../src/present/screens.ts';

const question = {} as HTMLElement;
const outline = {
  parts: [{ text: [] }, { prediction: question }],
  tasks: ['Stop it', 'Start it'].map((action) => ({ text: action, action })),
  explanation: [],
};

/** Two steps. The explanation takes two pages. */
function present(first = 0, title?: Deck['title']) {
  const log: string[] = [];
  const shown: string[] = [];
  const lab = { isBroken: false };
  const stageOf = (name: string): Stage => ({
    async prepare() {
      lab.isBroken = false;
      log.push(`set up ${name}`);
    },
    async run(task, onProgress) {
      onProgress([{ command: 'ls', isRunning: true }]);
      await new Promise((resolve) => setTimeout(resolve));
      if (lab.isBroken) throw new StuckError('etcd is down.');
      log.push(`run ${name}${task}`);
      return [];
    },
    rewind: async (task) => void log.push(`rewind ${name}${task ?? ''}`),
    show: () => undefined,
  });
  const steps = ['a', 'b'].map((id): Step => ({ ...outline, title: id, stage: stageOf(id) }));
  const show = new Presentation(
    { steps, first, ...(title && { title }), turnTo: () => true },
    (_, screen, outcomes, isRunning) => {
      const command = outcomes.at(-1)?.[0]?.command ?? '';
      shown.push(isRunning ? `running ${screen.kind} ${command}`.trim() : screen.kind);
      const isLong = screen.kind === 'point';
      return Array.from({ length: isLong ? 2 : 1 }, () => () => undefined);
    },
  );
  const press = async (key: 'forward' | 'back', times = 1) => {
    for (let count = 0; count < times; count++) await show[key]();
  };
  return { lab, log, press, show, shown };
}

const kinds = (step: Parameters<typeof listScreens>[0]): string =>
  listScreens(step)
    .map(({ kind }) => kind)
    .join(' ');
const tasksOf = (...commands: string[]) =>
  commands.map((command) => ({ text: '', command, action: nameAction([command]) }));

test('a prediction is answered after the tasks, and a quiz at once', () => {
  expect(kinds(outline)).toBe('text ask result result answer point');
  const answering = { ...outline.tasks[0]!, answersPrediction: true };
  const tasks = outline.tasks.with(0, answering);
  expect(kinds({ ...outline, tasks })).toBe('text ask result answer result point');
  expect(kinds({ ...outline, isUnguided: true })).toBe(
    'text ask task result task result answer point',
  );
  expect(kinds({ ...outline, parts: [{ prediction: question }] })).toMatch(/^text ask/);
  expect(kinds({ parts: [{ quiz: 1 }, { quiz: 2 }], tasks: [] })).toBe('ask answer ask answer');
});

test('a point whose picture can’t look back comes at its key moment, but after the answer', () => {
  const [stop, start] = [outline.tasks[0]!, outline.tasks[1]!];
  const step = { ...outline, point: 'It waits.', isPictureLive: true };
  const early = { ...step, tasks: [{ ...stop, answersPrediction: true }, start] } as const;
  expect(kinds(early)).toBe('text ask result answer point result text');
  expect(kinds({ ...early, isPictureLive: false })).toBe('text ask result answer result point');
  expect(kinds({ ...step, tasks: [{ ...stop, isKeyMoment: true }, start] })).toBe(
    'text ask result result answer point',
  );
});

test('a prediction waits until the previous step’s fault is repaired', () => {
  const tasks = tasksOf('systemctl start a', 'systemctl stop b');
  expect(kinds({ ...outline, tasks })).toBe('text result ask result answer point');
  expect(kinds({ ...outline, tasks: tasksOf('systemctl start a', 'kubectl get pods') })).toBe(
    'text ask result result answer point',
  );
});

test('no button hints at the answer to an open prediction', () => {
  const create = 'kubectl create configmap one-is-enough';
  const tasks = tasksOf(create, create, create).map((task, at) =>
    at === 1 ? { ...task, prints: 'created' } : task,
  );
  const step = { ...outline, tasks };
  expect([1, 2, 4].map((at) => labelForward(step, listScreens(step), at))).toEqual([
    'Find out',
    'Run `kubectl create configmap …`',
    `Run \`${create}\``,
  ]);
});

test('a chapter starts with its title, unless a link names a step', async () => {
  const [opened, linked] = [present(0, 'shown'), present(0, 'skipped')];
  expect(opened.show.forwardLabel.value).toBe('Start');
  await Promise.all([opened.press('forward'), linked.press('back')]);
  expect([opened.shown.join(), linked.shown.join()]).toEqual(['title,text', 'text,title']);
});

test('the forward button names what it does', async () => {
  const { press, show } = present(1);
  const labels = [];
  for (let screen = 0; screen < 8; screen++) {
    labels.push(show.forwardLabel.value ?? 'end');
    await press('forward');
  }
  expect(labels.join()).toBe('Ask the room,Find out,Start it,Show the answer,Next,More,Finish,end');
  const off = (machine: string) => ({ kind: 'power-off', machine }) as const;
  expect(nameAction([off('cp-3'), off('cp-2'), 'sleep 30'])).toBe('Power off cp-3 and cp-2');
  expect(nameAction(['sleep 20', 'kubectl get pods'])).toBe('Run `kubectl get pods`');
  expect(nameAction(['sleep 360'])).toBe('Skip 6 minutes');
  expect(nameAction(['kubectl get pods', 'kubectl get rs'])).toBe(
    'Run `kubectl get pods` and 1 more',
  );
  expect(nameAction(['ssh cp-1 etcdctl get /registry/pods/default --prefix --keys-only'])).toBe(
    'Run `ssh cp-1 etcdctl get …`',
  );
});

test('only a command that may change the cluster is slowed down', () => {
  const commands = [
    'kubectl get pods',
    'ssh cp-1 etcdctl get a',
    'kubectl delete pod a',
    'ssh cp-1 mv a b',
  ];
  expect(commands.map(isReadOnly)).toEqual([true, true, false, false]);
});

test('a task’s caption and command are shown while it runs', async () => {
  const { lab, press, shown } = present();
  await press('forward', 2);
  expect(shown).toEqual(['text', 'ask', 'running result', 'running result ls', 'result']);
  lab.isBroken = true;
  await press('forward');
  expect(shown.slice(5)).toEqual(['running result', 'running result ls', 'result']);
});

test('hurried presses count up to an action, and never turn past its result', async () => {
  const { log, press, show } = present();
  const hurry = (times: number) => Promise.all(Array.from({ length: times }, () => show.forward()));
  await hurry(9);
  expect(log).toEqual(['set up a', 'run a0']);
  expect(show.place.value).toEqual({ step: 0, screen: 2, page: 0 });
  await press('forward');
  await hurry(5);
  expect(show.place.value).toEqual({ step: 1, screen: 1, page: 0 });
});

test('a hurried press doesn’t dismiss the notice of a broken step', async () => {
  const { lab, press, show } = present();
  await press('forward');
  lab.isBroken = true;
  await Promise.all([show.forward(), show.forward()]);
  expect([show.trouble.value?.message, show.place.value.screen]).toEqual(['etcd is down.', 1]);
});

test('going back across an action rewinds it, and going forward runs it again', async () => {
  const { log, press, show } = present();
  await press('forward', 7);
  await press('back');
  expect(show.place.value).toEqual({ step: 0, screen: 5, page: 1 });
  await press('back', 4);
  await press('forward');
  expect(log.slice(-3)).toEqual(['rewind b', 'rewind a1', 'run a1']);
});

test('a reload returns to the same page, with the tasks before it run again', async () => {
  const { log, show } = present();
  await show.resume({ step: 1, screen: 5, page: 1 });
  expect(show.place.value).toEqual({ step: 1, screen: 5, page: 1 });
  expect(log.slice(-3)).toEqual(['set up b', 'run b0', 'run b1']);
  const changed = present();
  await changed.show.resume({ step: 2, screen: 0, page: 0 });
  expect(changed.show.place.value).toEqual({ step: 0, screen: 0, page: 0 });
});

test('a demo is explained before the action that repairs it', () => {
  const demo = { ...outline, parts: [{ text: [] }], explainedTask: 0 };
  expect(kinds(demo)).toBe('text result text result');
});

test('going back to a step that wasn’t presented opens its start', async () => {
  const { log, press, show } = present(1);
  await press('back');
  await press('forward', 2);
  expect(show.place.value).toEqual({ step: 0, screen: 2, page: 0 });
  expect(log.slice(-2)).toEqual(['set up a', 'run a0']);
});

test('a broken step says why, and can be passed over or set up', async () => {
  const { lab, log, press, show } = present();
  await press('forward');
  lab.isBroken = true;
  await press('forward');
  expect([show.trouble.value?.message, show.place.value.screen]).toEqual(['etcd is down.', 1]);
  await press('forward', 2);
  expect([show.trouble.value?.message, show.place.value.screen]).toEqual(['etcd is down.', 2]);
  await press('back');
  expect([show.trouble.value?.message, show.place.value.screen]).toEqual([undefined, 1]);
  await press('forward');
  expect(log).toEqual(['set up a', 'set up a', 'run a0']);
});

test('a task runs after all if the presenter repairs the cluster', async () => {
  const { lab, log, press, show } = present();
  await press('forward');
  lab.isBroken = true;
  await press('forward');
  lab.isBroken = false;
  await press('forward');
  expect([show.trouble.value, ...log]).toEqual([undefined, 'set up a', 'run a0']);
});

test('pages keep every sentence, and divide only a paragraph that needs it', () => {
  const pagesOf = (units: string): string[] =>
    paginate(
      [...units].map((one) => one === 'P'),
      ([from, to]) => to - from <= 3,
    ).map((page) => units.slice(...page));
  expect(pagesOf('PsPs')).toEqual(['Ps', 'Ps']);
  expect(pagesOf('PPssss')).toEqual(['PPs', 'sss']);
  expect(pagesOf('')).toEqual(['']);
  expect(paginate([true, true], () => false)).toHaveLength(2);
  expect(splitSentences('Use v1.36, e.g. this. (Or not.) Why? ')).toEqual([
    'Use v1.36, e.g. this. ',
    '(Or not.) ',
    'Why? ',
    '',
  ]);
});

test('output leaves no line or two alone on a page, and shows its end while it runs', () => {
  const fits = ([from, to]: Page): boolean => to - from <= 10;
  const pages = paginate(
    Array.from({ length: 21 }, () => true),
    fits,
  );
  expect(fillShortPages(pages, fits).join(' ')).toBe('0,10 10,17 17,21');
  expect([findLastPage(21, fits), findLastPage(0, fits)].join(' ')).toBe('11,21 0,0');
});

test('the scale follows the window, and the browser’s bars don’t reduce it', () => {
  const windows = [
    [1280, 720],
    [1366, 620],
    [1920, 1080],
    [390, 844],
  ] as const;
  expect(windows.map(([width, height]) => scaleFor(width, height))).toEqual([1.5, 1.5, 2.25, 1]);
});

test('a chapter that needs the editor isn’t offered', () => {
  const data = { lab: 'any' };
  expect(offerOf({ body: '<Stepper>', data })).toBe('offered');
  expect(offerOf({ body: '<Stepper><OpenFile />', data })).toBe('needs-editor');
  expect(offerOf({ body: '', data })).toBeUndefined();
});
