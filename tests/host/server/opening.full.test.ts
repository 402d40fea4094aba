import { describe, expect, it, vi } from 'vitest';
import { Kernel } from '../../../labs/cluster/kernel/index.ts';
import { parts } from '../../../labs/host/parts.ts';
import type { LabReply } from '../../../labs/host/protocol/protocol.ts';
import { LabServer } from '../../../labs/host/server/lab-server.ts';
import { Session } from '../../../labs/host/session.ts';
import { LabHarness } from '../lab-harness.ts';

const PROMPT = 'root@workstation:~# ';

describe('an opening lab', () => {
  it('shows its prompt and then its diagram before its programs have loaded', async () => {
    const harness = new LabHarness({ ...parts, toolbox: () => new Promise(() => undefined) });
    harness.send({ type: 'open', lesson: 'quorum' });
    while (!harness.output().includes(PROMPT)) {
      await new Promise((resolve) => setTimeout(resolve, 1));
    }
    const types = harness.replies.map(({ type }) => type);
    expect(types.indexOf('output')).toBeLessThan(types.indexOf('scene'));
    expect(harness.all('scene')).toHaveLength(1);
    expect(harness.all('boot').map(({ state }) => state)).not.toContain('ready');
  });

  it('shows its prompt while the cluster is still booting', async () => {
    const boot = vi.spyOn(Session.prototype, 'boot');
    const harness = new LabHarness();
    const promptsAtUs: number[] = [];
    harness.onReply = () => {
      if (harness.output().includes(PROMPT))
        promptsAtUs.push((boot.mock.contexts[0] as Session).nowUs);
    };
    await harness.open({ lesson: 'stacked' });
    boot.mockRestore();
    expect(promptsAtUs[0]).toBeLessThan(1_000_000);
    expect(promptsAtUs.at(-1)).toBeGreaterThan(5_000_000);
  });

  it('replies that it’s loading while its programs download', async () => {
    const harness = new LabHarness({ ...parts, toolbox: () => new Promise(() => undefined) });
    harness.send({ type: 'open', lesson: 'quorum' });
    await vi.waitFor(() => expect(harness.output()).toContain(PROMPT), 20_000);
    const before = harness.replies.length;
    harness.send({ type: 'ask-record' });
    expect(harness.replies.slice(before)).toEqual([{ type: 'loading' }]);
  });

  it('lists the available labs if asked for an unknown one', async () => {
    const harness = new LabHarness();
    harness.send({ type: 'open', lesson: 'quorate' });
    await new Promise((resolve) => setTimeout(resolve, 1));
    expect(harness.all('crash')[0]?.message).toMatch(/Labs: quorum, .*playground\//);
  });
});

it('keeps reporting progress during a slow boot, so the page doesn’t time out', async () => {
  // Simulate a slow device, on which each kernel step takes four milliseconds.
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
  const replyTimesMs: number[] = [];
  await new Promise<void>((resolve) => {
    const onReply = (reply: LabReply): void => {
      replyTimesMs.push(nowMs);
      if (reply.type === 'boot' && reply.state === 'ready') resolve();
    };
    const server = new LabServer({ now: () => nowMs, later: () => undefined }, onReply, parts);
    server.receive({ type: 'open', lesson: 'playground/stacked-3-2', speed: 0 });
  }).finally(() => spy.mockRestore());
  const silencesMs = replyTimesMs.slice(1).map((atMs, index) => atMs - replyTimesMs[index]!);
  expect(replyTimesMs.at(-1)).toBeGreaterThan(30_000);
  expect(Math.max(...silencesMs)).toBeLessThan(10_000);
});
