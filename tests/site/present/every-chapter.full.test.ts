// Presents each built chapter to its end, with its real lab. Only the layout is left out.
import { readFileSync } from 'node:fs';
import { setImmediate } from 'node:timers/promises';
import { HTMLElement as Parsed, parse } from 'node-html-parser';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { findKeyTask } from '../../../labs/host/protocol/key-task.ts';
import { findLesson } from '../../../labs/lessons/index.ts';
import type { StepText } from '../../../labs/lessons/kit/definition/steps.ts';
import { dist } from '../../../scripts/build/built-site.mjs';
import { pageFiles, readPageSource } from '../../../src/curriculum/page-files.ts';
import { LabSession } from '../../../src/lab/session/lab-session.ts';
import { Relay } from '../../../src/lab/session/relay.ts';
import { captionOf } from '../../../src/present/captions.ts';
import { readStep } from '../../../src/present/chapter-step.ts';
import { LabDriver } from '../../../src/present/lab-driver.ts';
import { offerOf } from '../../../src/present/offer.ts';
import { Presentation, type Display } from '../../../src/present/presentation.ts';
import { sampled } from '../../sampling.ts';
import { ServerHost } from '../../host/server-host.ts';
import { closeBrowser, useNewBrowser } from '../lab/session/model/tab.ts';

const TICK_MS = 20;
/** How long the room looks at each screen. */
const SCREEN_MS = 200;

const chapters = [...pageFiles.keys()].filter((slug) => {
  const body = readPageSource(slug);
  const lab = /^lab: (\S+)$/m.exec(body)?.[1];
  return lab !== 'playground' && offerOf({ body, data: { lab } }) === 'offered';
});

beforeEach(async () => {
  await useNewBrowser();
  vi.stubGlobal('matchMedia', () => ({ matches: true }));
  vi.stubGlobal('document', {
    documentElement: { toggleAttribute: () => undefined },
    createElement: () => ({ append: () => undefined }),
    querySelectorAll: () => [],
    querySelector: (selector: string) => selector === '.q-stepper' || null,
  });
});
afterEach(closeBrowser);

/** Adds what the parser's elements lack. */
function toElement(page: Parsed): HTMLElement {
  for (const one of [page, ...page.querySelectorAll('*')]) {
    Object.defineProperties(one, {
      children: { get: () => one.childNodes.filter((node) => node instanceof Parsed) },
      matches: { value: (selector: string) => page.querySelectorAll(selector).includes(one) },
    });
  }
  return page as unknown as HTMLElement;
}

async function pressForward(show: Presentation): Promise<void> {
  void show.forward();
  while (show.pending.value > 0) {
    await setImmediate();
    await vi.advanceTimersByTimeAsync(TICK_MS);
  }
  await vi.advanceTimersByTimeAsync(SCREEN_MS);
}

function expectKeyPicture(session: LabSession, step: StepText): void {
  const { diagram, history, steps } = session;
  const isInside = diagram.tab.value === 'inside';
  const view = isInside ? diagram.inside.value.view : diagram.tab.value;
  expect(view, step.id).toBe(step.keyView ?? step.view ?? view);
  if (isInside || step.showsApiStages || !history.hasStrips.value) return;
  const result = steps.value.find(({ id }) => id === step.id);
  const [doneUs, nextUs = Infinity] = result!.tasksDoneUs!.slice(findKeyTask(step.tasks!));
  const atUs = history.lookBackUs.value;
  expect(history.shownScene.value!.atUs, step.id).toBe(atUs);
  expect(atUs, step.id).toBeGreaterThanOrEqual(doneUs!);
  // A task that only waits may be done before it begins.
  const isNextWait = step.tasks![findKeyTask(step.tasks!) + 1]?.waitSeconds !== undefined;
  if (!isNextWait) expect(atUs, step.id).toBeLessThanOrEqual(nextUs);
}

async function present(labId: string, pages: readonly Parsed[]): Promise<void> {
  const { words } = findLesson(labId)!;
  const ids = pages.map((page) => page.getAttribute('data-page-step'));
  const points = pages.flatMap((page) => page.querySelector('.q-point')?.text ?? []);
  const relay = new Relay(new ServerHost().host);
  const session = new LabSession(words, { host: relay.host });
  const lab = new LabDriver(session, relay);
  const steps = pages.map((page, at) => readStep(toElement(page), ids[at], lab));
  const headlines: string[] = [];
  let kind = '';
  const display: Display = (step, screen, ...rest) => {
    kind = screen.kind;
    if ('text' in screen) {
      const { blocks, heading } = captionOf(step, screen, ...rest);
      if (heading.className === 'is-point') headlines.push(parse(heading.innerHTML).text);
      expect(blocks.map((one) => one.outerHTML).join()).not.toMatch(
        /q-tangent|q-point|q-checklist/,
      );
    }
    return [() => undefined];
  };
  session.open();
  const show = new Presentation({ steps, first: 0, title: 'shown', turnTo: () => true }, display);
  try {
    while (show.forwardLabel.value !== undefined) {
      await pressForward(show);
      const step = words.steps.find(({ id }) => id === ids[show.place.value.step]);
      expect(show.trouble.value?.message, `${labId}/${step?.id}`).toBeUndefined();
      if (step === undefined) continue;
      if (kind === 'point' && !step.isUnguided) expectKeyPicture(session, step);
      else expect(session.history.isLookingBack.value, step.id).toBe(false);
    }
  } finally {
    session.close();
  }
  expect(headlines).toEqual(points);
}

test.each(sampled(chapters, { ci: ['quorum'] }))(
  '/%s/ shows each point at its key moment, and never gets stuck',
  async (slug) => {
    const html = parse(readFileSync(`${dist}${slug}/index.html`, 'utf8'));
    const pages = html.querySelectorAll('.q-stepper .q-page');
    expect(pages.length).toBeGreaterThan(3);
    // In a browser, each of a chapter's labs has its own document.
    let lab = html.querySelector('[data-lab-choice]')!.getAttribute('data-lab-choice')!;
    const byLab = Map.groupBy(pages, (page) => (lab = page.getAttribute('data-lab-choice') ?? lab));
    for (const [id, some] of byLab) await present(id, some);
  },
);
