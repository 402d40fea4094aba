import { readFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { resize, type Design } from '../../../labs/designer/design.ts';
import { formatDesignQuery, STARTING_DESIGN } from '../../../labs/designer/url.ts';
import type { FailureReply, FailureRequest } from '../../../labs/host/protocol/drill.ts';
import drillWorker from '../../../labs/host/worker/drill-worker.ts?worker&url';
import { DesignerState } from '../../../src/designer/designer-state.ts';
import { storeWorkloads } from '../../../src/designer/manifests/stored-workloads.ts';
import { makeDrill, manifests } from '../../designer/fake-drill.ts';
import { Storage } from '../lab/timeline/storage.ts';

const RESULTS_KEY = 'quorate:designer-results:1';
const larger = resize(STARTING_DESIGN, { controlPlanes: 5 });
const workers = new Set<FakeWorker>();
const history = { pushState: vi.fn(), replaceState: vi.fn() };

/** Holds its request until the test answers it. */
class FakeWorker {
  request!: FailureRequest;
  onmessage!: (event: { data: FailureReply }) => void;

  postMessage(request: FailureRequest): void {
    this.request = request;
    workers.add(this);
  }

  terminate(): void {
    workers.delete(this);
  }
}

/** Each result's `why` names the design that it was simulated on. */
function simulate({ design, failure, workloads }: FailureRequest): FailureReply {
  const { results } = makeDrill(design, workloads);
  const result = results.find((one) => one.failure.id === failure.id)!;
  return { result: { ...result, why: formatDesignQuery({ design }) } };
}

/** Answers up to `count` requests, and returns them. */
function answer(count = Infinity, reply = simulate): FailureRequest[] {
  const answered: FailureRequest[] = [];
  while (workers.size > 0 && answered.length < count) {
    const [worker] = workers;
    answered.push(worker!.request);
    worker!.onmessage({ data: reply(worker!.request) });
  }
  return answered;
}

function finishedState(): DesignerState {
  const state = new DesignerState();
  state.run();
  answer();
  return state;
}

function visit(search: string): void {
  vi.stubGlobal('location', { origin: 'https://learn.example', pathname: '/designer/', search });
}

beforeEach(() => {
  workers.clear();
  vi.stubGlobal('Worker', FakeWorker);
  vi.stubGlobal('localStorage', new Storage());
  vi.stubGlobal('sessionStorage', new Storage());
  vi.stubGlobal('history', history);
  visit('');
});

afterEach(() => {
  vi.unstubAllGlobals();
  history.pushState.mockClear();
  history.replaceState.mockClear();
});

test('an edited design has no results, and gets them back when the edit is undone', () => {
  const state = finishedState();
  expect(state.sides.value).toMatchObject([{ isComplete: true, name: undefined }]);
  expect(state.isRunning.value).toBe(false);
  state.edit('design', larger);
  expect(state.sides.value).toMatchObject([{ isComplete: false, drill: { results: [] } }]);
  expect(state.notice.value).toBe('The design changed.');
  state.edit('design', STARTING_DESIGN);
  expect(state.sides.value[0]?.isComplete).toBe(true);
});

test('compared designs each show their own results, and only the new one is simulated', () => {
  const state = finishedState();
  state.edit('compared', larger);
  state.run();
  expect(new Set(answer().map(({ design }) => design))).toEqual(new Set([larger]));
  const shown = state.sides.value.map(({ drill, name }) => {
    return [name, ...new Set(drill.results.map(({ why }) => why))];
  });
  expect(shown).toEqual([
    ['Design A', formatDesignQuery({ design: STARTING_DESIGN })],
    ['Design B', formatDesignQuery({ design: larger })],
  ]);
});

test('a run retries what failed or is missing, and repeats everything once nothing is', () => {
  const state = new DesignerState();
  const { length } = state.sides.value[0]!.failures;
  state.run();
  answer(2);
  answer(Infinity, () => ({ error: 'It crashed.' }));
  expect(state.sides.value[0]?.isComplete).toBe(false);
  state.run();
  expect(answer()).toHaveLength(length - 2);
  state.run();
  expect(state.sides.value[0]?.replies.size).toBe(0);
  // A second click while it runs starts nothing.
  state.run();
  expect(answer()).toHaveLength(length);
});

test('an edit ends a run, but a link to a heading doesn’t', () => {
  const state = new DesignerState();
  state.run();
  state.readUrl();
  expect(state.isRunning.value).toBe(true);
  state.edit('design', larger);
  expect([state.isRunning.value, workers.size]).toEqual([false, 0]);
});

test('the manifests are simulated, and changing them discards the results', () => {
  const state = new DesignerState();
  state.manifests.workloads.value = manifests;
  state.run();
  expect(new Set(answer().map(({ workloads }) => workloads))).toEqual(new Set([manifests]));
  state.manifests.remove();
  expect(state.sides.value[0]?.replies.size).toBe(0);
  expect(state.notice.value).toBe('The manifests changed.');
});

test('a reload keeps the results, and the rest of an unfinished run can follow', () => {
  storeWorkloads(manifests);
  visit(`?${formatDesignQuery({ design: larger })}`);
  const first = new DesignerState();
  first.run();
  answer(2);
  first.stop('');
  const second = new DesignerState();
  expect(second.sides.value[0]?.drill.results).toHaveLength(2);
  expect(second.notice.value).toBe('');
  second.run();
  expect(answer()).toHaveLength(second.sides.value[0]!.failures.length - 2);
  expect(new DesignerState().sides.value).toEqual(second.sides.value);
});

/** As a reload of that design's URL does. */
function isCompleteAfterReload(design: Design): boolean {
  visit(`?${formatDesignQuery({ design })}`);
  return new DesignerState().sides.value[0]!.isComplete;
}

function applyFix(state: DesignerState, design: Design): void {
  state.replace({ design });
  state.run();
  answer();
}

test('a replaced design keeps its results through Back and a reload, in either order', () => {
  const state = finishedState();
  applyFix(state, larger);
  expect([larger, STARTING_DESIGN].map(isCompleteAfterReload)).toEqual([true, true]);
  state.readUrl();
  expect([STARTING_DESIGN, larger].map(isCompleteAfterReload)).toEqual([true, true]);
});

test('earlier designs’ results give way to those on the page when storage is short', () => {
  const write = sessionStorage.setItem.bind(sessionStorage);
  const state = finishedState();
  const room = sessionStorage.getItem(RESULTS_KEY)!.length * 1.9;
  vi.spyOn(sessionStorage, 'setItem').mockImplementation((key, text) => {
    if (text.length > room) throw new DOMException('Full', 'QuotaExceededError');
    write(key, text);
  });
  applyFix(state, larger);
  expect(state.isUnsaved.value).toBe(false);
  expect([larger, STARTING_DESIGN].map(isCompleteAfterReload)).toEqual([true, false]);
  // Back, on the page that still has both.
  state.readUrl();
  expect(isCompleteAfterReload(STARTING_DESIGN)).toBe(true);
});

test('stored results are shown only with the manifests and the simulator that made them', () => {
  const countResults = (): number => new DesignerState().sides.value[0]!.replies.size;
  finishedState();
  const stored = sessionStorage.getItem(RESULTS_KEY)!;
  expect(countResults()).toBeGreaterThan(0);
  // Another tab has added manifests.
  storeWorkloads(manifests);
  expect(countResults()).toBe(0);
  storeWorkloads(undefined);
  for (const text of [stored.replace('drill-worker', 'older-worker'), '{', 'null']) {
    sessionStorage.setItem(RESULTS_KEY, text);
    expect(countResults()).toBe(0);
  }
});

test('results in format designer-results 1 are read by the build that wrote them', () => {
  const sample = new URL('../../host/stored/designer-results-1.json', import.meta.url);
  const stored = (JSON.parse(readFileSync(sample, 'utf8')) as Record<string, string>)[RESULTS_KEY]!;
  visit('?etcd=stacked&controlPlanes=1&workers=1&loadBalancers=1');
  const isComplete = (text: string): boolean => {
    sessionStorage.setItem(RESULTS_KEY, text);
    return new DesignerState().sides.value[0]!.isComplete;
  };
  const own = stored.replace(/\/_astro\/drill-worker[\w.-]+/, drillWorker);
  expect([stored, own].map(isComplete)).toEqual([false, true]);
});

test('removing the manifests removes their stored results', () => {
  storeWorkloads(manifests);
  finishedState().manifests.remove();
  expect(sessionStorage.getItem(RESULTS_KEY)).toBeNull();
});

test('results that can’t be stored stay on the page, which says so', () => {
  vi.stubGlobal('sessionStorage', Object.assign(new Storage(), { room: 0 }));
  const state = finishedState();
  expect([state.sides.value[0]?.isComplete, state.isUnsaved.value]).toEqual([true, true]);
});

test('the URL follows the design, and only discarding one adds to the history', () => {
  visit('?workers=many&embed=1');
  const state = new DesignerState();
  state.readUrl();
  expect(state.urlError.value).toContain('`workers`');
  state.edit('design', larger);
  const url = `https://learn.example/designer/?${formatDesignQuery({ design: larger })}&embed=1`;
  expect(history.replaceState.mock.calls).toEqual([[null, '', url]]);
  expect([state.urlError.value, state.notice.value]).toEqual(['', '']);
  state.replace({ design: STARTING_DESIGN });
  expect(history.pushState).toHaveBeenCalledOnce();
});
