import { spawn, type ChildProcessWithoutNullStreams } from 'node:child_process';
import { describe, expect, it, vi } from 'vitest';
import { chooseByShortName } from '../../../labs/host/node/incidents.ts';
import { readPromptCommand } from '../../../labs/host/node/prompt.ts';
import { pathOfRule } from '../../../labs/rules/index.ts';
import { sampled } from '../../sampling.ts';
import { AS_TERMINAL } from '../as-terminal.ts';

const TIMEOUT_MS = 50_000;

/** A lab in a child process, which takes its input for a terminal's. */
class TerminalLab {
  readonly #process: ChildProcessWithoutNullStreams;
  readonly code: Promise<number | null>;
  #text = '';

  constructor(...args: string[]) {
    this.#process = spawn(process.execPath, [...AS_TERMINAL, 'labs/host/node/node.ts', ...args]);
    this.#process.stdout.on('data', (data: Buffer) => (this.#text += data.toString()));
    this.code = new Promise((resolve) => this.#process.on('exit', resolve));
  }

  /** Types `text` and waits for output that matches `answer`. */
  async type(text: string, answer: RegExp): Promise<void> {
    this.#text = '';
    this.#process.stdin.write(text.replaceAll('\n', '\r'));
    await vi.waitFor(() => expect(this.#text).toMatch(answer), TIMEOUT_MS);
  }
}

describe('a lab in a terminal', () => {
  it('has a lab> prompt that can power a host off and on', async () => {
    const lab = new TerminalLab('quorum');
    await lab.type('', /Step 1 of/);
    await lab.type('\u001dfrob\n', /lab> frob\r\n  off HOST, on HOST/);
    await lab.type('\u001dcheck\n', /lab> check\r\n  Not yet\. \w+/);
    await lab.type('\u001doff etcd-1\nssh -o ConnectTimeout=1 etcd-1 id\n', /timed out/);
    await lab.type('\u001dwhy etcd-1\n', /1\. etcd-1 is powered off[^]*Cause: .* you powered off/);
    await lab.type('\u001don etcd-1\n\u001dskip 9\n', /workstation/);
    await lab.type('ssh etcd-1 hostname\n', /hostname[^]*etcd-1\r\n/);
    await lab.type('\u001ddisconnect\n', /No ssh session is frozen/);
    await lab.type('ssh -t etcd-1 nano notes\n', /Write Out/);
    await lab.type('\u001doff etcd-1\n', /ssh is frozen: etcd-1 is powered off[^]*`~\.`/);
    await lab.type('\u001ddisconnect\n', /Connection to etcd-1 closed[^]*@workstation/);
    await lab.type('\u001dquit\n', /quit/);
    expect(await lab.code).toBe(0);
  }, 60_000);

  sampled(it)(
    'opens the playground by its short name, with placeholders',
    async () => {
      const lab = new TerminalLab('playground', '--placeholders');
      await lab.type('', /Placeholders are on[^]*root@workstation/);
      await lab.type('\u001dquit\n', /quit/);
      expect(await lab.code).toBe(0);
    },
    60_000,
  );

  sampled(it)(
    'says when a playground’s rule is changed, and how to restore it',
    async () => {
      const lab = new TerminalLab('playground/etcd-3');
      const restore = `cp /usr/share/quorate/rules/quorum.ts ${pathOfRule('quorum')}`;
      await lab.type('', /root@workstation/);
      await lab.type("sed -i 's/+ 1/+ 2/' rules/quorum.ts\n", RegExp(`was changed[^]*${restore}`));
      await lab.type("sed -i 's/+ 2/+ 3/' rules/quorum.ts\n", /switched back[^]*returned 4/);
      await lab.type(`${restore}\n`, /The rule in quorum.ts is the original again/);
      await lab.type('\u001dquit\n', /quit/);
      expect(await lab.code).toBe(0);
    },
    60_000,
  );

  it('plays an incident, and prints a name that reproduces its cause', async () => {
    const lab = new TerminalLab('incident/node-not-ready/100000');
    await lab.type('', /patch night[^]*lab -- incident\/node-not-ready\/100000[^]*@workstation/);
    await lab.type('placeholders on\n', /not available in incidents[^]*@workstation/);
    await lab.type('ssh worker-1 systemctl enable --now kubelet\n', /Created symlink/);
    // In real time, the check would take minutes.
    await lab.type('incident check\n', /Rebooting worker-1[^]*Resolved\./);
    await lab.type('\u001dquit\n', /quit/);
    expect(await lab.code).toBe(0);
  }, 120_000);

  it('finds an incident by its name alone, without "incident/"', () => {
    expect(chooseByShortName('node-not-ready', 'lab')).toMatchObject({
      words: { id: expect.stringMatching(/^incident\/node-not-ready\//) },
    });
    expect(chooseByShortName('no-such-name', 'lab')).toBeUndefined();
  });
});

describe('the lab> prompt', () => {
  const machines = ['workstation', 'etcd-1'];

  it('explains missing or invalid arguments', () => {
    expect(readPromptCommand('off', machines, 'a')).toEqual({
      kind: 'words',
      text: '  Which host? workstation, etcd-1\n',
    });
    expect(readPromptCommand('speed 7', machines, 'a')).toMatchObject({ kind: 'words' });
    expect(readPromptCommand('skip', machines, 'a')).toMatchObject({ kind: 'words' });
    expect(readPromptCommand('solve', machines, undefined)).toMatchObject({ kind: 'words' });
    expect(readPromptCommand('off etcd-1 now', machines, 'a')).toMatchObject({ kind: 'words' });
  });

  it('solves the current step', () => {
    expect(readPromptCommand('solve', machines, 'a')).toEqual({
      kind: 'requests',
      requests: [{ type: 'solve', step: 'a' }],
    });
  });
});
