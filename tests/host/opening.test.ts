import { describe, expect, it, vi } from 'vitest';
import { Kernel } from '../../labs/cluster/kernel/index.ts';
import { parts } from '../../labs/host/parts.ts';
import type { LabReply } from '../../labs/host/protocol/protocol.ts';
import { LabServer } from '../../labs/host/server/lab-server.ts';
import { Session } from '../../labs/host/session.ts';
import { LabDesk } from './lab-desk.ts';

const PROMPT = 'root@workstation:~# ';

describe('an opening lab', () => {
  it('shows its prompt and then its diagram before its programs have loaded', async () => {
    const desk = new LabDesk({ ...parts, toolbox: () => new Promise(() => undefined) });
    desk.send({ type: 'open', lesson: 'quorum' });
    while (!desk.output().includes(PROMPT)) {
      await new Promise((resolve) => setTimeout(resolve, 1));
    }
    const types = desk.replies.map(({ type }) => type);
    expect(types.indexOf('output')).toBeLessThan(types.indexOf('scene'));
    expect(desk.all('scene')).toHaveLength(1);
    expect(desk.all('boot').map(({ state }) => state)).not.toContain('ready');
  });

  it('shows its prompt while the cluster is still booting', async () => {
    const boot = vi.spyOn(Session.prototype, 'boot');
    const desk = new LabDesk();
    const promptsAtUs: number[] = [];
    desk.hear = () => {
      if (desk.output().includes(PROMPT))
        promptsAtUs.push((boot.mock.contexts[0] as Session).nowUs);
    };
    await desk.open({ lesson: 'stacked' });
    boot.mockRestore();
    expect(promptsAtUs[0]).toBeLessThan(1_000_000);
    expect(promptsAtUs.at(-1)).toBeGreaterThan(5_000_000);
  });

  it('replies that it’s loading while its programs download', async () => {
    const desk = new LabDesk({ ...parts, toolbox: () => new Promise(() => undefined) });
    desk.send({ type: 'open', lesson: 'quorum' });
    await vi.waitFor(() => expect(desk.output()).toContain(PROMPT));
    const before = desk.replies.length;
    desk.send({ type: 'ask-record' });
    expect(desk.replies.slice(before)).toEqual([{ type: 'loading' }]);
  });

  it('lists the available labs if asked for an unknown one', async () => {
    const desk = new LabDesk();
    desk.send({ type: 'open', lesson: 'quorate' });
    await new Promise((resolve) => setTimeout(resolve, 1));
    expect(desk.all('crash')[0]?.message).toMatch(/Labs: quorum, .*playground\//);
  });
});

it('keeps reporting during a slow boot, so the page doesn’t time out', async () => {
  // On this slow device, each kernel step takes four milliseconds.
  const { run } = Kernel.prototype;
  let nowMs = 0;
  const spy = vi.spyOn(Kernel.prototype, 'run').mockImplementation(function (
    this: Kernel,
    ...args
  ) {
    const isDone = run.apply(this, args);
    nowMs = this.steps * 4;
    return isDone;
  });
  const heardMs: number[] = [];
  await new Promise<void>((resolve) => {
    const hear = (reply: LabReply): void => {
      heardMs.push(nowMs);
      if (reply.type === 'boot' && reply.state === 'ready') resolve();
    };
    const server = new LabServer({ now: () => nowMs, later: () => undefined }, hear, parts);
    server.receive({ type: 'open', lesson: 'playground/stacked-3-2', speed: 0 });
  }).finally(() => spy.mockRestore());
  const silencesMs = heardMs.slice(1).map((atMs, index) => atMs - heardMs[index]!);
  expect(heardMs.at(-1)).toBeGreaterThan(30_000);
  expect(Math.max(...silencesMs)).toBeLessThan(10_000);
});
