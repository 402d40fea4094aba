import * as fc from 'fast-check';
import { beforeAll, expect, test } from 'vitest';
import type { KubeObject, Status } from '../../../labs/cluster/api/index.ts';
import {
  RestClient,
  type Method,
  type RestOptions,
} from '../../../labs/cluster/client/rest/rest.ts';
import { never, wait, type Process } from '../../../labs/cluster/kernel/index.ts';
import { sampled } from '../../sampling.ts';
import { ApiLab } from './harness.ts';
import { operations, selector, corruptedJson } from './malformed-input.ts';
import { validObjects } from './valid-objects.ts';

const INPUTS = sampled(20_000, { ci: 400, deep: 3_000 }).length;
/** How many runs may leave their object behind. Many more would reach the lab's storage limit. */
const LEFTOVER_RUNS = 1_000;
const SETTLE_US = 200_000;

let lab: ApiLab;
let clientProcess: Process;
let client: RestClient;

beforeAll(() => {
  lab = new ApiLab('bad-input').start();
  lab.arePanicsExpected = true;
  const idle = () => wait(never) as Generator<never, number>;
  clientProcess = lab.workstation.spawn({ program: idle, argv: ['client'], streams: [] });
  client = new RestClient(clientProcess, lab.config('admin', lab.node));
});

interface Answer {
  readonly code: number;
  readonly said: Partial<KubeObject> & { readonly message?: string };
}

/** Sends a request on the shared connection. Asserts no panic, no 5xx, and a Status on errors. */
function sendChecked(method: Method, path: string, options: RestOptions = {}): Answer {
  let answer: { status: number; body: string } | undefined;
  clientProcess.go(
    (function* () {
      const result = yield* client.request(method, path, options);
      if ('cause' in result) throw new Error(result.message);
      answer = result;
    })(),
  );
  lab.runUntil(() => answer !== undefined || lab.kernel.panics.length > 0);
  // Remove the panic so that it doesn't also fail later inputs.
  const [panic] = lab.kernel.panics.splice(0);
  if (panic) throw panic.error;
  const { body, status: code } = answer!;
  const said = JSON.parse(body) as Partial<Status>;
  expect(code, body.slice(0, 300)).toBeLessThan(500);
  if (code >= 400) expect(said).toMatchObject({ kind: 'Status', status: 'Failure', code });
  return { code, said: said as unknown as Answer['said'] };
}

function remove(path: string): void {
  const contentType = 'application/merge-patch+json';
  sendChecked('DELETE', path);
  sendChecked('PATCH', path, { body: '{"metadata":{"finalizers":null}}', contentType });
}

const accept = 'application/json;as=Table;v=v1;g=meta.k8s.io,application/json';

test('a valid object of each kind passes strict validation', () => {
  for (const { path, object } of validObjects) {
    const query = { fieldValidation: 'Strict', dryRun: 'All' };
    const { code, said } = sendChecked('POST', path, { body: object, query });
    expect(code, said.message).toBe(201);
  }
});

const changes = fc.constantFrom(...validObjects).chain(({ object, path }) =>
  fc.record({
    path: fc.constant(path),
    valid: fc.constant(object),
    body: corruptedJson(object),
    patch: fc.oneof(
      fc.record({ type: fc.constantFrom('merge', 'strategic-merge'), text: corruptedJson(object) }),
      fc.record({ type: fc.constant('json'), text: operations(object) }),
      fc.record({ type: fc.constant('apply'), text: corruptedJson(object) }),
    ),
  }),
);

test('malformed writes never cause a 5xx, and rejected ones change nothing', () => {
  let runs = 0;
  fc.assert(
    fc.property(changes, ({ body: text, patch, path, valid }) => {
      const id = `x${runs++}`;
      // A CustomResourceDefinition must be named after its plural.
      const named = (json: string): string =>
        json.replace('"name":"x"', `"name":"${id}"`).replaceAll('crontabs', id);
      const { name } = (JSON.parse(named(JSON.stringify(valid))) as KubeObject).metadata;
      const created = sendChecked('POST', path, { body: named(text) });
      const own = `${path}/${name}`;
      if (created.code !== 201 || created.said.metadata?.name !== name) {
        expect(sendChecked('GET', own).code).toBe(404);
        sendChecked('POST', path, { body: named(JSON.stringify(valid)) });
      }
      // A controller writes a new definition's status, which would look like a change.
      if (path.endsWith('/customresourcedefinitions')) lab.kernel.run(lab.kernel.nowUs + SETTLE_US);
      const before = sendChecked('GET', own).said.metadata?.resourceVersion;
      const format = patch.type === 'apply' ? 'yaml' : 'json';
      const contentType = `application/${patch.type}-patch+${format}`;
      const query = patch.type === 'apply' ? { fieldManager: 'm' } : {};
      const patched = sendChecked('PATCH', own, { body: named(patch.text), contentType, query });
      const put = patched.code >= 400 ? sendChecked('PUT', own, { body: named(text) }) : patched;
      const after = sendChecked('GET', own, { accept });
      if (put.code >= 400)
        expect(sendChecked('GET', own).said.metadata?.resourceVersion).toBe(before);
      expect(after.code).toBe(200);
      sendChecked('DELETE', own, { body: text });
      if (runs > LEFTOVER_RUNS) remove(own);
      expect(lab.node.apiserver?.state).toBe('running');
    }),
    { numRuns: Math.round(INPUTS * 0.8) },
  );
  for (const { path } of validObjects) expect(sendChecked('GET', path, { accept }).code).toBe(200);
}, 3_600_000);

test('a list request with any query succeeds or fails with a 4xx', () => {
  const path = fc.constantFrom(...validObjects.map((one) => one.path));
  const names = ['labelSelector', 'fieldSelector', 'limit', 'continue', 'resourceVersion'];
  const more = ['resourceVersionMatch', 'pretty', 'timeout', 'timeoutSeconds', 'x'];
  const query = fc.dictionary(fc.constantFrom(...names, ...more), selector, { maxKeys: 3 });
  fc.assert(
    fc.property(path, query, (where, what) => {
      sendChecked('GET', where, { query: what });
    }),
    { numRuns: Math.round(INPUTS * 0.2) },
  );
}, 3_600_000);
