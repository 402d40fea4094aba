// A playground's rule files, on the small etcd clusters. rule-files.full.test.ts has Kubernetes.
import { readFileSync } from 'node:fs';
import { describe, expect, it, onTestFinished } from 'vitest';
import { loadedModules } from '../../labs/cluster/kernel/index.ts';
import { compileLab } from '../../labs/host/markdown/index.ts';
import { formatRuleChanges } from '../../labs/host/node/rule-notices.ts';
import { openSession } from '../../labs/host/open-session.ts';
import { playRecord } from '../../labs/host/replay.ts';
import { findIncidentLab } from '../../labs/host/incident/find-lab.ts';
import type { Lab, Session } from '../../labs/host/session.ts';
import { findLesson, labs } from '../../labs/lessons/index.ts';
import { readRuleFiles } from '../../labs/rules/files.ts';
import { formatCall } from '../../labs/rules/format-call.ts';
import { pathOfRule, RULE_NAMES, RULES_FOLDER, type RuleCall } from '../../labs/rules/index.ts';
import { listOwnTexts } from '../../src/lab/sharing/own-texts.ts';
import { writeLabFromRecord } from '../../src/lab/sharing/make-lab/lab-from-record.ts';
import { readMarkdown } from '../host/records/saved-lab.ts';
import { run, wait } from '../host/records/terminal.ts';

const PATH = pathOfRule('quorum');
const playground = findLesson('playground/etcd-3')!;
const original = readRuleFiles().quorum;

/** The body starts on line 2. */
const ruleWith = (body: string): string =>
  `export function quorum(members: number) {\n${body}\n}\n`;

const open = (lesson: Lab = playground): Promise<Session> => openSession({ lesson });
const ask = ({ cluster }: Session): number => cluster.kernel.rules.decide('quorum', 'test', 3);
const editOf = (session: Session) => session.takeScene().rules?.[0];

function save(session: Session, text: string): void {
  session.input({ type: 'write-file', machine: 'workstation', path: PATH, text });
}

function listCalls({ cluster }: Session): RuleCall[] {
  const calls: RuleCall[] = [];
  cluster.kernel.rules.onCall = (call) => calls.push(call);
  return calls;
}

it('the files are the ones that the engine imports', () => {
  const onDisk = RULE_NAMES.map((name) => [name, readFileSync(`labs/rules/${name}.ts`, 'utf8')]);
  expect(Object.entries(readRuleFiles())).toEqual(onDisk);
});

describe('a save', () => {
  it('applies at once, and the original text restores the rule, also from Windows', async () => {
    const session = await open();
    expect(run(session, `cat ${PATH}`)).toBe(original.trim());
    save(session, ruleWith('return 1;'));
    expect([ask(session), editOf(session)]).toEqual([
      1,
      { name: 'quorum', sinceUs: session.nowUs },
    ]);
    save(session, `\uFEFF${original.replaceAll('\n', '\r\n')}`);
    expect([ask(session), editOf(session)]).toEqual([2, undefined]);
  });

  it('can come from any command', async () => {
    const session = await open();
    const quorumAfter = (line: string): number => {
      run(session, line);
      return ask(session);
    };
    const lines: [string, number][] = [
      [`sed -i 's/return .*/return 3;/' ${PATH}`, 3],
      [`cp ${PATH} three.ts; rm ${PATH}`, 2],
      [`sed 's/return 3/return 1/' three.ts > ${PATH}`, 1],
      [`cp three.ts ${PATH}`, 3],
      ['mv rules elsewhere', 2],
      ['mv elsewhere rules', 3],
      ['cp /usr/share/quorate/rules/quorum.ts rules/', 2],
      [`mv three.ts ${PATH}`, 3],
      ['rm -r rules', 2],
    ];
    expect(lines.map(([line]) => [line, quorumAfter(line)])).toEqual(lines);
  });

  it.each([
    ['vim', ':%s/+ 1/+ 2/\r:wq\r'],
    ['nano', `${'\x0b'.repeat(5)}export const quorum = () => 3;\x0f\r\x18`],
  ])('can come from %s', async (editor, keys) => {
    const session = await open();
    for (const text of [`${editor} ${PATH}\r`, keys]) {
      wait(session, 1);
      session.input({ type: 'type', terminal: 'workstation', text });
    }
    wait(session, 1);
    expect(ask(session)).toBe(3);
  });

  it('keeps the last edit running while a redirect has emptied the file', async () => {
    const session = await open();
    save(session, ruleWith('return 3;'));
    const results: number[] = [];
    session.cluster.kernel.rules.onChange(() => results.push(ask(session)));
    run(session, `(sleep 0.5; echo 'export const quorum = () => 1') > ${PATH}`);
    expect(results).toEqual([1]);
    run(session, `: > ${PATH}; sleep 2`);
    expect(editOf(session)?.problem?.kind).toBe('refused');
  });

  it('survives a power cut of the workstation, as its rule does', async () => {
    const session = await open();
    run(session, `sed -i 's/return .*/return 3;/' ${PATH}`);
    session.input({ type: 'fault', fault: { kind: 'power-off', machine: 'workstation' } });
    expect(ask(session)).toBe(3);
    session.input({ type: 'fault', fault: { kind: 'power-on', machine: 'workstation' } });
    expect(run(session, `grep return ${PATH}; rm ${PATH}`)).toBe('return 3;');
    expect(ask(session)).toBe(2);
  });

  it('stalls the lab until the sandbox has loaded, and no time passes', async () => {
    const session = await open();
    const sandbox = loadedModules.get('rule-sandbox');
    onTestFinished(() => void loadedModules.set('rule-sandbox', sandbox));
    loadedModules.delete('rule-sandbox');
    save(session, original);
    expect(session.isStalled).toBe(false);
    const { nowUs } = session;
    save(session, ruleWith('return 1;'));
    const stall = session.cluster.kernel.finishStall();
    expect(stall.next().value).toBe('rule-sandbox');
    loadedModules.set('rule-sandbox', sandbox);
    expect(stall.next().done).toBe(true);
    expect(editOf(session)).toEqual({ name: 'quorum', sinceUs: nowUs });
  });
});

it('a call names the `return` that decided, and not one in a callback or a string', async () => {
  const session = await open();
  const body = [
    'if (members === 1) return 1;',
    "return ['return x'].filter((text) => {",
    "  return text === 'return x';",
    '}).length;',
  ];
  save(session, ruleWith(body.join('\n')));
  const calls = listCalls(session);
  for (const members of [1, 3]) session.cluster.kernel.rules.decide('quorum', 'test', members);
  expect(calls.map((call) => [formatCall(call), call.line])).toEqual([
    ['quorum(1) → 1', 2],
    ['quorum(3) → 1', 3],
  ]);
});

it('a rule with a counter, Math.random and Date replays exactly', async () => {
  const body = 'return 2 + ((calls++ + Date.now() + Math.floor(Math.random() * 2)) % 2);';
  const session = await open();
  const calls = listCalls(session);
  save(session, `let calls = 0;\n${ruleWith(body)}`);
  run(session, 'etcdctl put a b; sleep 3');
  const recording = session.recording(0);
  const copy = await openSession({ lesson: playground, seed: recording.seed });
  const replayed = listCalls(copy);
  await playRecord(copy, recording);
  expect(new Set(calls.map(({ result }) => result))).toEqual(new Set([2, 3]));
  expect(replayed).toEqual(calls);
  expect(copy.cluster.kernel.trace.hash).toBe(recording.traceHash);
});

describe('a bad rule', () => {
  const RANGE = 'but it has to return a whole number from 1 to 3.';
  const refused: [text: string, line: number, message: string][] = [
    [ruleWith('return 1 +;'), 2, 'SyntaxError: Unexpected token.'],
    [ruleWith('return “a”.length;'), 2, 'This line has smart quotes.'],
    [ruleWith('return members – 1;'), 2, 'This line has a typographic dash.'],
    ['\nexport function majority() {}', 2, 'has to export a function named quorum.'],
    [`\nimport './fit.ts';\n${original}`, 2, "A rule can't import anything."],
    ["\nexport * from './fit.ts';", 2, "A rule can't import anything."],
    [`\n//${'x'.repeat(20_000)}`, 2, 'The file is too large'],
    ['for (;;);', 1, 'The file ran for too long.'],
    ['\nnull.x;', 2, 'TypeError'],
  ];
  const switchedBack: [body: string, message: string][] = [
    ['return 0;', `quorum(3) returned 0, ${RANGE}`],
    ['return 4;', `quorum(3) returned 4, ${RANGE}`],
    ['return 1.5;', `quorum(3) returned 1.5, ${RANGE}`],
    ['return NaN;', `quorum(3) returned NaN, ${RANGE}`],
    ['return true;', `quorum(3) returned true, ${RANGE}`],
    ["return '2';", `quorum(3) returned the string "2", ${RANGE}`],
    ['return Promise.resolve(2);', `quorum(3) returned a promise, ${RANGE}`],
    ['return;', `quorum(3) returned nothing, ${RANGE}`],
    ["throw new Error('no\\x1b[2J');", 'quorum(3) threw Error: no [2J.'],
    ['for (;;) try { for (;;); } catch {}', 'quorum(3) ran for too long.'],
    ['return quorum(members);', 'quorum(3) nested its calls too deeply.'],
    ['for (const all = []; ; ) all.push(new ArrayBuffer(2 ** 24));', 'ran out of memory'],
  ];

  async function expectOriginalDecides(text: string): Promise<Session> {
    const session = await open();
    save(session, ruleWith('return 3;'));
    save(session, text);
    expect(run(session, 'sleep 3; etcdctl put a b')).toBe('OK');
    expect(ask(session)).toBe(2);
    expect(session.cluster.machine('workstation').files.read(PATH)).toBe(text);
    expect(session.cluster.kernel.panics).toEqual([]);
    return session;
  }

  it.each(refused)('is refused at its line (%#)', async (text, line, message) => {
    expect(editOf(await expectOriginalDecides(text))).toEqual({
      name: 'quorum',
      problem: { kind: 'refused', line, message: expect.stringContaining(message) },
    });
  });

  it('is switched back if it’s slow and called often, but not if it’s called seldom', async () => {
    const session = await open(findLesson('playground/etcd-1')!);
    save(session, ruleWith('for (let i = 0; members === 3 && i < 1e5; i++);\nreturn 1;'));
    for (let call = 0; call < 30; call++) {
      ask(session);
      wait(session, 5);
    }
    expect(editOf(session)?.problem).toBeUndefined();
    for (let call = 0; call < 30; call++) ask(session);
    expect(editOf(session)?.problem?.message).toContain('quorum(3) is too slow');
  });

  it.each(switchedBack)('is switched back: %s', async (body, message) => {
    const { problem } = editOf(await expectOriginalDecides(ruleWith(body)))!;
    expect(problem).toMatchObject({
      kind: 'switched-back',
      message: expect.stringContaining(message),
    });
  });
});

it('a rule has none of the globals of a page, of Node.js or of the lab’s `node`', async () => {
  const session = await open();
  const names = 'fetch process require console setTimeout postMessage WebAssembly std os host';
  const found = `'${names} JSON'.split(' ').filter((name) => Function('return typeof ' + name)() !== 'undefined')`;
  save(session, `throw new Error(${found}.join());`);
  expect(editOf(session)?.problem?.message).toBe('Error: JSON.');
});

describe('only a new playground has rules', () => {
  it('no lesson, incident or Markdown lab asks for them', () => {
    const text = '---\ncluster: stacked-1-2\n---\n\n# A\n\n## B\n\n```sh check\ntrue\n```\n';
    const markdown = compileLab(readMarkdown({ name: 'lab', text }).file);
    const all = [...labs, markdown, findIncidentLab('incident/node-not-ready/100000')!];
    const isPlayground = ({ words }: Lab): boolean => words.id.startsWith('playground/');
    expect(all.filter((lab) => lab.hasRuleFiles)).toEqual(labs.filter(isPlayground));
  });

  it.each<[string, Lab]>([
    ['a lesson', findLesson('quorum')!],
    ['a lesson that asks for them', { ...findLesson('quorum')!, hasRuleFiles: true }],
    ['generation 8', { ...playground, topology: { ...playground.topology, generation: 8 } }],
  ])('in %s, the file is an ordinary one', async (_, lesson) => {
    const session = await open(lesson);
    expect(session.cluster.machine('workstation').files.list(RULES_FOLDER)).toBeUndefined();
    save(session, ruleWith('return 1;'));
    expect([ask(session), editOf(session)]).toEqual([2, undefined]);
  });
});

it('an edit is in a link’s review, and is left out of a lab that is made from the run', async () => {
  const session = await open();
  const text = ruleWith('return 1;');
  save(session, text);
  const { record: inputs, nowUs } = session;
  expect(listOwnTexts(inputs, new Set())).toEqual([{ title: `\`${PATH}\` on workstation`, text }]);
  const lab = writeLabFromRecord({ cluster: 'etcd-3', hosts: ['workstation'], inputs, nowUs });
  expect(lab).toContain(`# Left out because only a playground has rule files: ${PATH}`);
  expect(lab).not.toContain('return 1');
});

it('a terminal reports each change once', () => {
  const changed = { name: 'quorum', sinceUs: 1 } as const;
  const refused = { name: 'fit', problem: { kind: 'refused', line: 4, message: 'No.' } } as const;
  expect(formatRuleChanges([changed], [changed])).toBe('');
  expect(formatRuleChanges([changed], [refused]).split('\n')).toEqual([
    '  The edit of fit.ts was refused, so the original is deciding. Line 4: No.',
    `  To restore the original: cp /usr/share/quorate/rules/fit.ts ${pathOfRule('fit')}`,
    '  The rule in quorum.ts is the original again.',
    '',
  ]);
});

it.each<[Pick<RuleCall, 'args' | 'name' | 'result'>, string]>([
  [
    { name: 'replicas', args: [2, [{ isReady: true }, { isReady: false }]], result: 0 },
    'toCreate(2, [ready, not ready]) → 0',
  ],
  [
    {
      name: 'replicas',
      args: [2, Array.from({ length: 12 }, () => ({ isReady: false }))],
      result: -10,
    },
    'toCreate(2, [12 pods, 0 ready]) → -10',
  ],
  [
    { name: 'backends', args: [{ name: 'cp-1', passesChecks: false }], result: false },
    'getsRequests(cp-1 failing) → false',
  ],
  [{ name: 'lost', args: [50.0021, 50], result: true }, 'isLost(50.002, 50) → true'],
  [{ name: 'lost', args: [5.033, 50], result: true }, 'isLost(5.0, 50) → true'],
  [{ name: 'stale', args: ['7', '9'], result: true }, "isStale('7', '9') → true"],
])('formats a call (%#)', (call, text) => {
  expect(formatCall(call)).toBe(text);
});
