// Solves each kind of lab through the UI in WebKit, which loads workers differently from the other
// browser engines.
import { words as quorum } from '../../../labs/lessons/quorum/steps.ts';
import { words as stacked } from '../../../labs/lessons/stacked/steps.ts';
import { sampled } from '../../sampling.ts';
import { expect, test } from './fixtures.ts';
import type { Gate } from './gate.ts';
import type { Window } from './web-driver.ts';

const SCREEN = '[role=tabpanel] .xterm-rows';
const FOOT = '//nav[@aria-label="Lesson"]';
const SHOWN_PAGE = '//section[@data-shown]';
const TERMINAL = '//*[@role="tabpanel"]//*[contains(@class, "xterm-screen")]';

/** An XPath for a button with this accessible name. */
const button = (name: string): string =>
  `//button[starts-with(@aria-label, "${name}") or normalize-space() = "${name}"]`;

/** Clicks a button once it's enabled. */
async function press(window: Window, name: string, within = ''): Promise<void> {
  const enabled = `${within}${button(name)}[not(@disabled)]`;
  await expect.poll(() => window.count(enabled)).toBeGreaterThan(0);
  await window.click(enabled);
}

async function expectPrompt(window: Window): Promise<void> {
  await expect
    .poll(async () => (await window.read(SCREEN)).trimEnd())
    .toMatch(/root@workstation:~#$/);
}

async function expectDone(window: Window, step: string): Promise<void> {
  const page = await window.count(`//section[@id="step-${step}"]/preceding-sibling::section`);
  const mark = `//*[@class="q-frame-bar"]/*[${page + 1}][@data-done]`;
  await expect.poll(() => window.count(mark), { timeout: 100_000 }).toBeGreaterThan(0);
}

/** Turns to a step's page, and clicks Solve this step. */
async function solve(window: Window, step: string): Promise<void> {
  while ((await window.count(`${SHOWN_PAGE}[@id="step-${step}"]`)) === 0) {
    await press(window, 'Next', FOOT);
  }
  await press(window, 'Hint', SHOWN_PAGE);
  await press(window, 'Solve this step', SHOWN_PAGE);
}

async function setSpeed(window: Window, speed: number): Promise<void> {
  const clock = '//button[@aria-controls="q-clock-menu"]';
  await window.click(clock);
  await press(window, `Speed ${speed}×`);
  await window.click(clock);
}

/** Types a command and waits for the next prompt. */
async function run(window: Window, line: string): Promise<void> {
  await type(window, line);
  await expectPrompt(window);
}

async function type(window: Window, line: string): Promise<void> {
  await window.type(line);
  await expect.poll(() => window.read(SCREEN)).toContain(line.slice(-20));
  await window.type('\n');
}

async function openLab(window: Window, address: string): Promise<void> {
  await window.visit(address);
  await expectPrompt(window);
  await window.click(TERMINAL);
}

sampled(test)('the quorum lab can be completed by typing', async ({ window }) => {
  await openLab(window, '/quorum/');
  await setSpeed(window, 10);
  await window.click(TERMINAL);
  for (const { id, solution } of quorum.steps) {
    if (solution.every((line) => typeof line === 'string')) {
      for (const line of solution) await run(window, line);
    } else {
      await solve(window, id);
    }
    await expectDone(window, id);
  }
});

sampled(test)(
  'the stacked lab can be completed with the Solve this step button',
  async ({ window }) => {
    const { steps } = stacked;
    await openLab(window, '/stacked/');
    await setSpeed(window, 60);
    for (const { id } of steps) {
      await solve(window, id);
      await expectDone(window, id);
    }
  },
);

test.describe('with animations', () => {
  test.use({ isAnimated: true });

  // If two labs ran in one worker, both would answer the page and break Pause and Start over.
  sampled(test)('the quorum lab can be paused and started over', async ({ window }) => {
    await openLab(window, '/quorum/');
    await expect
      .poll(() => window.count('//*[contains(@class, "q-msg")][@style]'))
      .toBeGreaterThan(0);
    await press(window, 'Pause');
    await window.click(TERMINAL);
    await type(window, 'sleep 3');
    await expect.poll(() => window.read('#lab')).toContain('Time is paused: sleep 3 is waiting.');
    await press(window, 'Resume');
    await expectPrompt(window);
    await press(window, 'More');
    await press(window, 'Start over');
    await press(window, 'Start over', '//dialog');
    await expect.poll(() => window.read(SCREEN)).not.toContain('sleep 3');
    await expectPrompt(window);
    await window.click(TERMINAL);
    await run(window, 'echo a new lab');
  });
});

sampled(test)('node runs TypeScript that calls the API', async ({ window }) => {
  await openLab(window, '/write-scheduler/');
  await run(window, 'kubectl apply -f scheduler-tests/hello.yaml');
  await type(window, 'node scheduler.ts');
  await expect.poll(() => window.read(SCREEN)).toContain('hello needs one of 4 nodes');
});

test('Essentials ticks off typed commands, turns the page, and undoes with a standby', async ({
  window,
}) => {
  await openLab(window, '/essentials/control-plane/');
  await run(window, 'kubectl get nodes');
  const ticks = '//*[@data-shown]//li[@class="is-done"]';
  await expect.poll(() => window.count(ticks), { timeout: 100_000 }).toBe(1);
  await press(window, 'Next', FOOT);
  await expect.poll(() => window.read('[data-shown] h2')).toContain('The API server');

  await window.click(TERMINAL);
  await run(window, 'echo undone');
  const standby = '//button[@data-standby="ready"][contains(@title, "undone")]';
  await expect.poll(() => window.count(standby), { timeout: 100_000 }).toBe(1);
  await window.click(standby);
  await expect.poll(() => window.read('#lab')).toContain('Undid echo undone');
  await expectPrompt(window);
  expect(await window.read(SCREEN)).toMatch(/kubectl get nodes(?![^]*undone)/);
});

const LAB_CODE = /\/mount-lab\./;
const WORKER = /-worker[^/]*\.js$/;
const COVERED = '//*[@data-covered]';
const SHOWN_TERMINAL = `${TERMINAL}[not(ancestor::*[@hidden])]`;
const FIELD = '//*[@class="q-first-screen"]/textarea';

/** The edges of cp-1's card, in the stand-in if there is one. */
function locateHost(): number[] {
  const cards = document.querySelectorAll(
    document.querySelector('.q-stand-in')
      ? '[data-pick="host/cp-1"] rect'
      : '[data-target="host/cp-1"] rect',
  );
  const boxes = [...cards].map((card) => card.getBoundingClientRect());
  const { bottom, left, right, top } = boxes.find(({ width }) => width > 0)!;
  return [left, top, right, bottom];
}

async function expectHostAt(window: Window, edges: number[], withinPx: number): Promise<void> {
  const found = await window.evaluate(locateHost);
  const distances = found.map((edge, at) => Math.abs(edge - edges[at]!));
  expect(Math.max(...distances), `${found} and ${edges}`).toBeLessThan(withinPx);
}

async function expectUncovered(window: Window): Promise<void> {
  await expect.poll(() => window.count(COVERED), { timeout: 100_000 }).toBe(0);
}

async function expectTerminalFocus(window: Window, host: string): Promise<void> {
  await expect
    .poll(() => window.evaluate(() => document.activeElement?.ariaLabel))
    .toContain(`Terminal of ${host}`);
}

/** Records the workers that start, and the stand-ins that appear, however briefly. */
function recordSwitch(): void {
  const seen = { workers: '', standIns: '' };
  Object.assign(globalThis, { seen });
  globalThis.Worker = class extends Worker {
    constructor(address: string | URL, options?: WorkerOptions) {
      super(address, options);
      seen.workers += options?.name;
    }
  };
  new MutationObserver((changes) => {
    for (const node of changes.flatMap(({ addedNodes }) => [...addedNodes])) {
      if (node instanceof Element && node.matches('.q-stand-in')) seen.standIns += node.textContent;
    }
  }).observe(document.body, { childList: true, subtree: true });
}

/** Undefined in another document. */
function readSwitch(): { workers: string; standIns: string } | undefined {
  return Reflect.get(globalThis, 'seen');
}

async function useFirstFrame(window: Window, gate: Gate): Promise<void> {
  const [releaseCode, releaseWorker] = [gate.hold(LAB_CODE), gate.hold(WORKER)];
  await window.visit(`${gate.origin}/essentials/high-availability/`);
  await window.evaluate(recordSwitch);
  const edges = await window.evaluate(locateHost);
  await window.clickAt(edges[0]! + 30, edges[1]! + 10);
  await window.click(FIELD);
  await window.type('echo is$((6');
  releaseCode();
  await expectTerminalFocus(window, 'workstation');
  await expectHostAt(window, edges, 2);
  await window.type('*7))\n');
  releaseWorker();
  await expectUncovered(window);
  await expect.poll(() => window.read(SCREEN)).toContain('is42');
  await expect.poll(() => window.read('.q-view-stage [role=dialog]')).toContain('cp-1');
  // The build has no drawing for this window's size.
  await expectHostAt(window, edges, 12);
}

async function switchCluster(window: Window): Promise<void> {
  const readWorkers = async () => (await window.evaluate(readSwitch))?.workers ?? '';
  await expect.poll(readWorkers, { timeout: 100_000 }).toContain('essentials-stacked');
  await press(window, 'Next', FOOT);
  await expect.poll(async () => (await window.evaluate(readSwitch))?.standIns).toContain('cp-3');
  await expectUncovered(window);
  await expectPrompt(window);
  expect(await window.count('//*[@data-target="host/cp-3"]')).toBe(1);
  expect(await window.read(SCREEN)).not.toContain('is42');
  expect((await readWorkers()).match(/essentials-stacked/g), 'no second boot').toHaveLength(1);
}

async function reopen(window: Window, gate: Gate): Promise<void> {
  await press(window, 'Open another terminal');
  await window.click('//*[@role="menuitem"][normalize-space() = "cp-2"]');
  await expect.poll(() => window.read(SCREEN)).toContain('root@cp-2');
  await window.click(SHOWN_TERMINAL);
  await type(window, 'echo is$((7*8))');
  await expect.poll(() => window.read(SCREEN)).toContain('is56');
  await expect
    .poll(() => window.evaluate(() => localStorage['quorate:last-screen:1:essentials-stacked']))
    .toContain('is56');
  const edges = await window.evaluate(locateHost);

  // The lab's code can't be held this time: WebKit keeps it in memory across a reload.
  const releaseWorker = gate.hold(WORKER);
  await window.reload();
  await expect.poll(() => window.read('.q-screens .q-stand-in-screen')).toContain('is56');
  await expectHostAt(window, edges, 2);
  await expect.poll(() => window.count(SHOWN_TERMINAL)).toBe(1);
  await window.click(SHOWN_TERMINAL);
  await expectTerminalFocus(window, 'cp-2');
  await window.type('echo on-$(hostname)\n');
  expect(await window.count(COVERED), 'the diagram and the terminal').toBe(2);
  releaseWorker();
  await expectUncovered(window);
  await expect.poll(() => window.read(SCREEN)).toMatch(/is56[^]*on-cp-2/);
  await expectHostAt(window, edges, 2);
}

sampled(test)(
  'a stand-in covers a new lab, the next cluster and a reopened lab',
  async ({ gate, window }) => {
    await test.step('the first frame', () => useFirstFrame(window, gate));
    await test.step('the next cluster', () => switchCluster(window));
    await test.step('the last screen', () => reopen(window, gate));
  },
);

sampled(test)('a demo plays, and its live cluster takes over', async ({ window }) => {
  const demo = '//*[@id="demo-two-nodes"]';
  const readText = (): Promise<string> => window.read('#demo-two-nodes [data-part=text]');
  await window.visit('/answers/two-control-plane-nodes/');
  await window.click(`${demo}//button[@data-tool="action"]`);
  await expect.poll(readText).toContain('API is down');
  await window.click(`${demo}//button[@data-control="cp-1"]`);
  await expect.poll(readText, { timeout: 100_000 }).toContain('0 of 2');
});
