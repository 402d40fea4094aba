// A reader whose ssh session freezes, in a real lab behind the page's own session.
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { Fault } from '../../../../labs/host/protocol/protocol.ts';
import { formatFreeze, formatWayOut } from '../../../../labs/host/protocol/ssh.ts';
import { shownFreezeOf } from '../../../../src/lab/session/terminal/shown-freeze.ts';
import { closeBrowser, settle, STEPS, Tab, useNewBrowser } from '../session/model/tab.ts';

const POWER_OFF: Fault = { kind: 'power-off', machine: 'etcd-1' };
const LINK = { from: 'workstation', to: 'etcd-1' };

let tab: Tab;
let output: string;

async function open(): Promise<void> {
  tab = new Tab();
  output = '';
  tab.session.onOutput.add((terminal, text) => {
    if (terminal === 'workstation') output += text;
  });
  await settle(tab);
}

async function reload(): Promise<void> {
  tab.close();
  await open();
}

async function type(keys: string): Promise<void> {
  tab.session.type('workstation', keys);
  await settle(tab);
}

async function inject(fault: Fault): Promise<void> {
  tab.session.fault(fault, '');
  await settle(tab);
}

async function skip(seconds: number): Promise<void> {
  tab.session.skip(seconds);
  await settle(tab);
}

async function disconnect(): Promise<void> {
  tab.session.disconnect('workstation');
  await settle(tab);
}

const freeze = () => shownFreezeOf(tab.session, 'workstation');
const prompt = () => tab.session.shells.promptOf('workstation');
const sshHost = () => tab.session.ssh.value['workstation']?.host;

beforeEach(async () => {
  await useNewBrowser();
  await open();
});

afterEach(() => {
  tab.close();
  closeBrowser();
});

describe('a session whose host loses power', () => {
  beforeEach(async () => {
    await tab.run('ssh etcd-1');
    expect([sshHost(), freeze()]).toEqual(['etcd-1', undefined]);
    await inject(POWER_OFF);
  });

  it('says why, and ends only with `~.` at the start of a line', async () => {
    expect(formatFreeze(freeze()!, false)).toContain('etcd-1 is powered off');
    expect(formatWayOut(freeze()!)).toContain('`~.` to get out.');
    output = '';
    await type('exit\r\x03a~.\r~~.');
    expect(output).toBe('');
    await type('\r~');
    await type('.');
    expect(output).toMatch(/^Connection to etcd-1 closed\.\r\n/);
    expect(prompt()).toMatchObject({ host: 'workstation', status: 255 });
    expect([sshHost(), freeze()]).toEqual([undefined, undefined]);
  });

  it('holds a Run button’s command until Disconnect, however often that’s clicked', async () => {
    const outcomes = tab.ask('hostname');
    await settle(tab);
    expect(tab.session.statusMessage.value).toContain('Disconnect its frozen ssh session');
    tab.session.disconnect('workstation');
    await disconnect();
    expect(outcomes).toMatchObject([{ status: 'done', next: { host: 'workstation', status: 0 } }]);
    expect(output).not.toContain('~.');
    expect(tab.session.statusMessage.value).toBe('');
  });

  it('holds a step’s command until Disconnect, and leaves it for the reader to enter', async () => {
    tab.session.actions.draftCommand('false', 'workstation');
    await settle(tab);
    expect(tab.session.statusMessage.value).toContain('Disconnect its frozen ssh session');
    await disconnect();
    expect(prompt()).toMatchObject({ host: 'workstation', status: 255 });
    expect(tab.session.statusMessage.value).toBe('');
    await type('\r');
    expect(prompt()).toMatchObject({ host: 'workstation', status: 1 });
  });

  it('replays to the same state, frozen or disconnected, and can be undone', async () => {
    await type('half');
    await reload();
    expect(freeze()).toMatchObject({ cause: 'off' });
    await disconnect();
    await type('date\r');
    await reload();
    expect(output).toContain('Connection to etcd-1 closed.');
    expect([prompt()?.host, freeze()]).toEqual(['workstation', undefined]);
    expect(tab.rewinder.undoable.value).toBe('`date` on workstation');
    await tab.undo();
    expect(prompt()).toMatchObject({ host: 'workstation', status: 255 });
    await tab.undo();
    expect([prompt()?.host, sshHost(), freeze()]).toEqual(['etcd-1', 'etcd-1', undefined]);
  });

  it('is reset by the next key once the host is back', async () => {
    await inject({ kind: 'power-on', machine: 'etcd-1' });
    await skip(3);
    expect(freeze()).toMatchObject({ cause: 'restarted' });
    await type('lost');
    expect(output).toContain('Broken pipe');
    expect(freeze()).toBeUndefined();
    await type('date\r');
    expect(tab.rewinder.undoable.value).toBe('`date` on workstation');
  });

  it('is kept quiet in a puzzle until the reader runs into it, and then has no cause', async () => {
    tab.session.why.isPuzzleOpen.value = true;
    expect(freeze()).toBeUndefined();
    tab.ask('date');
    expect(freeze()).toBeDefined();
    tab.session.queue.clear();
    expect(freeze()).toBeUndefined();
    await type('x');
    expect(formatFreeze(freeze()!, true)).toBe('ssh is frozen: etcd-1 isn’t answering.');
  });
});

it.each([
  ['a firewall rule', 'iptables -A INPUT -p tcp --dport 22 -j DROP', 'network'],
  ['a firewall rule for its replies', 'iptables -A OUTPUT -p tcp --sport 22 -j DROP', 'network'],
  ['a stopped sshd', 'pkill -STOP sshd', 'stopped'],
  ['a stopped shell', 'kill -STOP $$', 'stopped'],
])('Disconnect ends a session that’s frozen by %s', async (_, command, cause) => {
  await tab.run('ssh etcd-1', command);
  expect(freeze()).toMatchObject({ host: 'etcd-1', cause });
  await disconnect();
  expect(prompt()).toMatchObject({ host: 'workstation', status: 255 });
});

it('resumes after a partition, once TCP retries', async () => {
  await tab.run('ssh etcd-1');
  await inject({ kind: 'cut', ...LINK });
  expect(freeze()).toMatchObject({ cause: 'network' });
  await type('false\r');
  await skip(14);
  await inject({ kind: 'mend', ...LINK });
  expect(freeze()).toMatchObject({ cause: 'retrying' });
  await skip(14);
  expect(freeze()).toBeUndefined();
  expect(prompt()).toMatchObject({ host: 'etcd-1', status: 1 });
});

it('doesn’t run a half-typed line when the network returns after Disconnect', async () => {
  await tab.run('ssh etcd-1');
  await type('touch half');
  await inject({ kind: 'cut', ...LINK });
  await disconnect();
  await inject({ kind: 'mend', ...LINK });
  await skip(5);
  await tab.run('ssh etcd-1 test -e half');
  expect(prompt()).toMatchObject({ host: 'workstation', status: 1 });
});

it('ends only the frozen one of nested sessions', async () => {
  await tab.run('ssh etcd-2', 'ssh etcd-3', 'ssh etcd-1');
  await inject(POWER_OFF);
  expect([sshHost(), freeze()?.escape]).toEqual(['etcd-1', '~~~.']);
  await disconnect();
  expect(prompt()).toMatchObject({ host: 'etcd-3', status: 255 });
  await inject({ kind: 'power-off', machine: 'etcd-2' });
  expect(freeze()).toMatchObject({ host: 'etcd-2', escape: '~.' });
  await disconnect();
  expect(prompt()).toMatchObject({ host: 'workstation', status: 255 });
});

it('sends Disconnect’s keys once while they cross an outer session', async () => {
  await tab.run('ssh etcd-2', 'ssh etcd-1');
  await inject(POWER_OFF);
  const sent: string[] = [];
  tab.session.onType.add((_, keys) => void sent.push(keys));
  const frozen = tab.session.ssh.value;
  tab.session.disconnect('workstation');
  // A reply from before the keys arrived.
  tab.session.ssh.value = structuredClone(frozen);
  await disconnect();
  expect(sent).toHaveLength(1);
  expect(prompt()).toMatchObject({ host: 'etcd-2', status: 255 });
});

it('takes no escape without a remote terminal, where Ctrl-C works', async () => {
  await tab.run('ssh etcd-1 sleep infinity');
  await inject(POWER_OFF);
  await type('\r~.\r');
  expect([sshHost(), formatWayOut(freeze()!)]).toEqual([undefined, 'Press Ctrl-C to get out.']);
  await disconnect();
  expect(prompt()).toMatchObject({ host: 'workstation' });
});

it('leaves a frozen editor’s screen', async () => {
  await tab.run('ssh etcd-1', 'nano notes');
  await inject(POWER_OFF);
  output = '';
  await disconnect();
  expect(output).toContain('\x1b[?1049lConnection to etcd-1 closed.');
});

it('lets Solve end a frozen session that another program started', async () => {
  await tab.run('timeout 9999 ssh etcd-1');
  await inject(POWER_OFF);
  expect(freeze()).toBeDefined();
  tab.session.solve(STEPS[0]!);
  await vi.waitFor(async () => {
    await skip(5);
    expect(tab.ticks).toContain(STEPS[0]);
  }, 10_000);
  // Otherwise it has only waited for TCP to give up.
  expect(output).toContain('Connection to etcd-1 closed.');
});

it('doesn’t advise Ctrl-C for the terminal of a host that’s off', async () => {
  await inject(POWER_OFF);
  tab.ask('date', 'etcd-1');
  expect(tab.session.statusMessage.value).toMatch(/on etcd-1, which is powered off\.$/);
});

it.each(['-e none', '-o ServerAliveInterval=5', '-o escapechar=%'])(
  'says that `ssh %s` has no effect',
  async (option) => {
    await tab.run(`ssh ${option} etcd-1 true`);
    expect(output).toContain('is not simulated in this lab, so it has no effect');
  },
);
