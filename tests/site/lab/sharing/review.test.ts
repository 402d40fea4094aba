/* What the reader is shown before a lab or their progress leaves the browser. */
import { readdirSync, readFileSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import {
  findCredentials,
  locateCredentials,
} from '../../../../labs/host/protocol/find-credentials.ts';
import { encodeLabFile } from '../../../../labs/host/protocol/lab-file-link.ts';
import { asLine } from '../../../../labs/topology/action.ts';
import type { Input } from '../../../../labs/host/protocol/protocol.ts';
import { KEY_MASK, maskFile, type ScrubReply } from '../../../../labs/host/protocol/scrub.ts';
import { words } from '../../../../labs/lessons/quorum/steps.ts';
import { LabSession } from '../../../../src/lab/session/lab-session.ts';
import { branchesOf } from '../../../../src/lab/session/records/branches.ts';
import {
  RECORD_FORMAT,
  type LabRecord,
} from '../../../../src/lab/session/records/record-format.ts';
import { readLink, readMark } from '../../../../src/lab/session/records/lab-link.ts';
import { listOwnTexts } from '../../../../src/lab/sharing/own-texts.ts';
import { reportUnsavedLab } from '../../../../src/lab/sharing/report-unsaved-lab.ts';
import { reviewLab } from '../../../../src/lab/sharing/review-lab.ts';
import { exportFile } from '../../../../src/progress/file/transfer.ts';
import { openLab } from '../../../../src/storage/open-lab.ts';
import { onUnsaved, type UnsavedWork } from '../../../../src/storage/stored.ts';
import type { Outgoing } from '../../../../src/ui/review/review-outgoing.ts';
import { CREDENTIAL_FILES } from '../../../browser/credentials.ts';
import { useStorage } from '../../progress/samples.ts';

const showReview = vi.hoisted(() => vi.fn<(outgoing: Outgoing) => Promise<boolean>>());
const download = vi.hoisted(() => vi.fn());
vi.mock('../../../../src/ui/review/ReviewDialog.tsx', () => ({ showReview }));
const scrubInWorker = vi.hoisted(() => vi.fn<() => Promise<ScrubReply>>());
vi.mock('../../../../src/lab/sharing/erased/scrub-in-worker.ts', () => ({ scrubInWorker }));
vi.mock('../../../../src/ui/download.ts', () => ({ download }));

const machine = 'workstation';
const saved = (text: string, path = '/a'): Input => ({ type: 'write-file', machine, path, text });
const typed = (text: string): Input => ({ type: 'type', terminal: machine, text });
const recorded = (inputs: readonly Input[]) => inputs.map((input) => ({ atUs: 0, input }));
const listShown = (): string[] => showReview.mock.lastCall![0].texts.map(({ text }) => text);
const LINK = { what: 'link', action: 'Copy the link' };

function record(inputs: readonly Input[]): LabRecord {
  const head = { build: 'b', stamp: '', count: inputs.length, endUs: 9, passed: [] };
  return { head: { ...head, format: RECORD_FORMAT }, inputs: recorded(inputs) };
}

function review(inputs: readonly Input[], options: { isBackup?: true } = {}) {
  const page = 'https://learn.example/quorum/';
  return reviewLab({ words, page, runs: [record(inputs)], labelsOf: () => LINK, ...options });
}

async function isSent(inputs: readonly Input[]): Promise<boolean> {
  return (await review(inputs)) !== undefined;
}

let dataset: Record<string, string>;
beforeEach(() => {
  showReview.mockReset().mockResolvedValue(false);
  dataset = {};
  const querySelectorAll = () => [{ dataset: { command: 'kubectl get nodes' } }];
  vi.stubGlobal('document', { documentElement: { dataset }, querySelectorAll });
  vi.stubGlobal('location', new URL('https://learn.example/quorum/'));
});
afterEach(() => void vi.unstubAllGlobals());

describe('the review', () => {
  const list = (...inputs: Input[]): string[] =>
    listOwnTexts(recorded(inputs), new Set(['ls', 'kind: Pod'])).map(({ text }) => text);

  it('is skipped for the course’s own commands and switches', async () => {
    const lines = words.steps.flatMap(({ solution }) => solution.map((one) => asLine(one)));
    const inputs = lines.map((line): Input =>
      typeof line === 'string' ? typed(`${line}\r`) : { type: 'fault', fault: line },
    );
    inputs.push(typed('\x05\x15kubectl get nodes\r'), typed('\x1b[A\r'), typed('\x03'));
    expect(await isSent(inputs)).toBe(true);
    expect(showReview).not.toHaveBeenCalled();
  });

  it('is asked for by any other command, even if it looks harmless', async () => {
    expect(await isSent([typed('echo hunter2\r')])).toBe(false);
    expect(listShown()).toEqual(['echo hunter2']);
  });

  it('shows a Markdown lab’s file, unless the site publishes it', async () => {
    dataset['labFile'] = await encodeLabFile({ name: 'a', text: '# Mine' });
    expect(await isSent([])).toBe(true);
    dataset['labLink'] = 'https://learn.example/lab/#md=';
    expect(await isSent([])).toBe(false);
    expect(listShown()).toEqual(['# Mine']);
  });

  it('shows every version of a file', () => {
    expect(list(saved('old'), saved('old'), saved('new'))).toEqual(['old', 'new']);
  });

  it.each([
    ['not entered', 'hunter2'],
    ['cancelled', 'hunter2\x03ls\r'],
    ['cleared by a Run button', 'hunter2\x05\x15ls\r'],
    ['erased', `hunter2${'\x7f'.repeat(7)}ls\r`],
    ['edited', 'hunterx\x7f2\r'],
    ['pasted into an editor', 'i\x1b[200~a\rhunter2\x1b[201~\x1b:q!\r'],
  ])('shows text that was %s', (_, keys) => {
    expect(list(typed(keys)).join()).toContain('hunter2');
    expect(list(...[...keys].map(typed)).join()).toContain('hunter2');
  });

  it('leaves out the course’s commands, but keeps a pasted manifest whole', () => {
    expect(list(typed('ls\r'), typed('kind: Pod\rspec:\r  a: b\r'))).toEqual([
      'kind: Pod\nspec:\n  a: b',
    ]);
  });

  it('shows the requests of an external client, with their headers', () => {
    const headers = { authorization: 'Bearer abc' };
    const request: Input = { type: 'http', id: 1, method: 'POST', path: '/a', headers, body: '{}' };
    expect(list(request, { type: 'http-word', id: 1, data: 'hunter2' })).toEqual([
      expect.stringMatching(/^POST \/a\nauthorization: Bearer abc\n\{\}[^]*hunter2/),
    ]);
  });
});

describe('the link that goes out', () => {
  /** Agrees to the prepared version, or to the one that `choose` makes of it. */
  async function share(
    inputs: readonly Input[],
    choose: (ready: Outgoing) => Outgoing | Promise<Outgoing> = (ready) => ready,
    options: { isBackup?: true } = {},
  ) {
    let shown: Outgoing | undefined;
    showReview.mockImplementation(async (outgoing) => {
      shown = await choose((await outgoing.ready) ?? outgoing);
      shown.onAgree!();
      return true;
    });
    const [reviewed] = (await review(inputs, options))!;
    const sent = (await readLink(words.id, readMark(reviewed!.link)!)) as LabRecord;
    return { ...shown!, sent: sent.inputs.map(({ input }) => input) };
  }
  const erased = [typed('ls\r'), typed('abc\x03'), saved('old'), saved('new')];

  it('holds the copy that the replay checked, and the review shows no masks', async () => {
    const masked = erased
      .with(1, typed(`${KEY_MASK.repeat(3)}\x03`))
      .with(2, saved(maskFile('old')));
    scrubInWorker.mockResolvedValue({ type: 'scrubbed', inputs: recorded(masked), kept: [] });
    const { note, sent, texts } = await share(erased);
    expect(sent).toEqual(masked);
    expect(texts.map(({ text }) => text)).toEqual(['new', 'ls']);
    expect(note).toContain('is masked');
  });

  it('ends before the erased text if the replay fails, unless it’s a backup', async () => {
    scrubInWorker.mockResolvedValue({ type: 'scrub-crashed', message: '' });
    expect((await share(erased)).sent).toEqual([typed('ls\r')]);
    const backup = await share(erased, undefined, { isBackup: true });
    expect(backup).toMatchObject({ sent: erased, note: expect.stringContaining('still in it') });
  });

  it('can end before the first likely credential', async () => {
    const inputs = [typed('ls\r'), saved('a'), typed('export PASSWORD=a\r'), typed('pwd\r')];
    const { sent } = await share(inputs, ({ endings }) =>
      endings!.choose(endings!.beforeCredentials),
    );
    expect(sent).toEqual(inputs.slice(0, 2));
  });
});

describe('nothing goes out after Cancel', () => {
  it('from the storage notice, or from an embed to the site', async () => {
    const storage = useStorage({});
    const works: UnsavedWork[] = [];
    onUnsaved((work) => void works.push(work!));
    const session = new LabSession(words, { host: vi.fn() });
    reportUnsavedLab(session);
    storage.room = 0;
    const files = Object.entries(CREDENTIAL_FILES);
    const run = record(files.map(([name, text]) => saved(text, `/srv/${name}`)));
    session.recordStore!.exchange(run);
    branchesOf(session.recordStore!).leave(run);
    expect(works.map(({ label }) => label)).toEqual([
      'Download this lab',
      'Download previous runs',
    ]);
    for (const work of [...works, openLab.work!]) {
      showReview.mockClear();
      expect(await work.getFiles()).toBeUndefined();
      expect(listShown()).toEqual(Object.values(CREDENTIAL_FILES));
    }
  });

  it('in a progress file, which needs a review only for an on-call check', async () => {
    useStorage({ 'quorate:progress:1:quorum': ['leader'] });
    expect(await exportFile('')).toMatchObject({ kind: 'done' });
    const command = { atUs: 0, elapsedMs: 0, host: machine, text: 'echo hunter2', exitCode: 0 };
    const outcomes = ['dns', 'etcd', 'node'].map((id) => ({
      id,
      attempt: '1aaaaa',
      title: id,
      failedChecks: 0,
      downtime: { customers: 0, api: 0 },
      commands: id === 'dns' ? [command] : [],
    }));
    const run = { startedMs: 1, elapsedMs: 1, clockMs: 1, isEnded: true, name: 'Ada', outcomes };
    useStorage({ 'quorate:on-call:1:runs': [run] });
    expect(await exportFile('')).toBeUndefined();
    expect(listShown()).toEqual(['echo hunter2', 'Ada']);
    expect(download).toHaveBeenCalledOnce();
  });
});

it('writes a lab’s link only through the review', () => {
  const writers = readdirSync('src', { encoding: 'utf8', recursive: true }).filter((path) => {
    const code = /\.(?:tsx?|astro)$/.test(path) ? readFileSync(`src/${path}`, 'utf8') : '';
    return /(?<!function )\bwriteLink\(/.test(code) && path !== 'lab/sharing/review-lab.ts';
  });
  // A demo's run has only its own switches, and embed-starts.ts only measures a link.
  expect(writers.toSorted()).toEqual(['demos/playground-link.ts', 'lab/sharing/embed-starts.ts']);
});

describe('likely credentials', () => {
  it.each([
    [CREDENTIAL_FILES.kubeconfig, 'a kubeconfig’s client key'],
    [CREDENTIAL_FILES['tls.key'], 'a private key'],
    [CREDENTIAL_FILES['db.yaml'], 'a password'],
    ['{"env":[{"name":"DB_PASSWORD","value":"a"}]}', 'a password'],
    ['kubectl set env deploy/a MYSQL_ROOT_PASSWORD=a', 'a password'],
    ['url: postgres://shop:a@db/shop', 'a password'],
    ['user:\n  token: abc', 'a token or access key'],
    ['kubeadm join --token abcdef.0123456789abcdef', 'a token or access key'],
    ['kind: ConfigMap\n---\ndata:\n  a: Yg==\nkind: Secret\n', 'a Secret'],
    ['{"kind":"List","items":[{"kind":"Secret","stringData":{"a":"b"}}]}', 'a Secret'],
    ['kubectl -n shop create secret generic db --from-literal=a=b\n', 'a Secret'],
    ['k create -n shop secret generic db --from-literal=a=b', 'a Secret'],
    [`echo ghp_${'a'.repeat(36)}`, 'a token or access key'],
  ])('are found in %j', (text, kind) => {
    expect(findCredentials(text)).toEqual([kind]);
    expect(locateCredentials(text).map((found) => found.kind)).toEqual([kind]);
  });

  it.each([
    'kind: Gateway\nspec:\n  certificateRefs:\n  - kind: Secret\n---\nkind: ConfigMap\ndata: {}',
    'kind: Secret\nmetadata:\n  name: empty\n',
    'kind: SecretStore\ndata: {}',
    '# The operator needs to create secrets.',
    'kubectl get secret db',
    '- name: DB_PASSWORD\n  valueFrom:\n    secretKeyRef: { name: db, key: password }',
    'automountServiceAccountToken: false',
    'export TOKEN=$(cat token)',
    'kubeadm join --token <token>',
    'kubeadm join --token "$TOKEN"',
    'password: <your password>',
  ])('don’t include %j', (text) => {
    expect(findCredentials(text)).toEqual([]);
    expect(locateCredentials(text)).toEqual([]);
  });
});
