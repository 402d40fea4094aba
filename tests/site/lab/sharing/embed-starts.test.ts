import { createHash } from 'node:crypto';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { listEmbedStarts } from '../../../../src/lab/sharing/embed-starts.ts';
import type { LabSession } from '../../../../src/lab/session/lab-session.ts';
import { stepFromUrl } from '../../../../src/lab/session/page/step-url.ts';

beforeEach(() => {
  vi.stubGlobal('location', new URL('https://learn.example/quorum/?tell=a#a-heading'));
  vi.stubGlobal('document', { documentElement: { dataset: {} } });
});
afterEach(() => vi.unstubAllGlobals());

const page = 'https://learn.example/quorum/?embed=lab';

async function offer(step: string, command?: string) {
  const input = { type: 'type', terminal: 'workstation', text: `${command}\r` };
  const record = { head: {}, inputs: command === undefined ? [] : [{ atUs: 0, input }] };
  const { starts, warning } = await listEmbedStarts({
    words: { id: 'quorum', steps: [{ id: 'first' }, { id: 'second' }] },
    shownStep: { value: step },
    invitation: { value: undefined },
    recordStore: { record },
  } as unknown as LabSession);
  return {
    urls: starts.map(({ record: run, url }) => (run ? [url, run.inputs.length] : url)),
    warning,
  };
}

test('an untouched lab is embedded from the beginning', async () => {
  expect(await offer('first')).toEqual({ urls: [page], warning: '' });
});

test('the cluster comes first, then the step', async () => {
  const urls = [[page, 1], `${page}#step-second`, page];
  expect(await offer('second', 'ls')).toEqual({ urls, warning: '' });
});

test('a cluster that is too large for a URL is left out, with a warning', async () => {
  const noise = createHash('shake256', { outputLength: 8_000 }).digest('hex');
  expect(await offer('second', noise)).toEqual({
    urls: [`${page}#step-second`, page],
    warning: expect.stringContaining('don’t fit in a URL'),
  });
});

test('a lab from a Markdown link keeps its file along with the step', async () => {
  document.documentElement.dataset['labLink'] = 'https://learn.example/lab/#md=DATA';
  const [url] = (await offer('second')).urls;
  expect(url).toContain('/lab/?embed=lab#md=DATA&');
  vi.stubGlobal('location', new URL(url as string));
  expect(stepFromUrl()).toBe('second');
});
