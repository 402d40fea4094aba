import { afterEach, describe, expect, it, test, vi } from 'vitest';
import type { LabReply, Recording } from '../../../../labs/host/protocol/protocol.ts';
import { Relay } from '../../../../src/lab/session/relay.ts';
import { RecordingMirror } from '../../../../src/lab/webcontainer/recording-mirror.ts';
import { moveLab, reviveLab } from '../../../../src/lab/webcontainer/move.ts';
import { historyOf } from '../../../host/reporter/history-of.ts';
import { ServerHost } from '../../../host/server-host.ts';

const SKIP_US = 1_200_000_000;

const type = (text: string) => ({ type: 'type', terminal: 'workstation', text }) as const;

/** A lab behind a relay, as a page sets it up. */
class Page {
  readonly here = new ServerHost();
  readonly there = new ServerHost();
  readonly relay = new Relay(this.here.host);
  readonly replies: LabReply[] = [];
  connection = this.relay.host((reply) => this.replies.push(reply));

  async open(): Promise<this> {
    this.connection.send({ type: 'open', lesson: 'quorum' });
    await this.see('root@workstation:~# ');
    return this;
  }

  async run(line: string): Promise<void> {
    this.connection.send(type(`${line}; echo do""ne\r`));
    await this.see('done');
  }

  /** Waits for `text` to appear in new output on the workstation's terminal. */
  async see(text: string): Promise<void> {
    const from = this.#seen;
    await vi.waitFor(() => expect(this.screen.slice(from)).toContain(text), { timeout: 20_000 });
    this.#seen = this.screen.length;
  }

  #seen = 0;

  get screen(): string {
    return this.replies
      .filter((reply) => reply.type === 'output')
      .filter(({ terminal }) => terminal === 'workstation')
      .map(({ text }) => text)
      .join('');
  }

  get crashes(): number {
    return this.replies.filter(({ type }) => type === 'crash').length;
  }
}

let page: Page;
afterEach(() => page.connection.close());

describe('a lab behind a relay', () => {
  it('moves to another host, including input typed during the move', async () => {
    page = await new Page().open();
    await page.run('marker=kept');
    const move = moveLab(page.relay, page.there.host);
    await page.run('echo meanwhile');
    const recording = await move;
    expect([page.here.running, page.there.running]).toEqual([0, 1]);
    expect(recording.record.length).toBeGreaterThan(1);
    page.connection.send(type('echo $marker\r'));
    await page.see('kept');
    expect(page.screen.match(/meanwhile\r\n/g)).toHaveLength(1);
    expect(page.crashes).toBe(0);
  });

  it('moves while a step is being solved, and finishes the solution once', async () => {
    page = await new Page().open();
    const askRecord = page.relay.record.bind(page.relay);
    // The old lab gets further between the two parts of the move.
    vi.spyOn(page.relay, 'hold').mockImplementationOnce(() => undefined);
    vi.spyOn(page.relay, 'record').mockImplementation(async (since) => {
      if (since === 0) return askRecord(since);
      await vi.waitFor(() => expect(page.relay.passed).toContain('cut'), 20_000);
      page.relay.hold();
      return askRecord(since);
    });
    page.connection.send({ type: 'solve', step: 'cut' });
    await page.see('etcdctl');
    await moveLab(page.relay, page.there.host);
    expect([page.here.running, page.there.running]).toEqual([0, 1]);
    expect(page.screen.match(/put course alone/g)).toHaveLength(1);
  });

  it('moves during a skip, which the new host finishes', async () => {
    page = await new Page().open();
    const endUs = (await page.relay.record(0)).endUs + SKIP_US;
    page.connection.send({ type: 'skip', byUs: SKIP_US });
    await moveLab(page.relay, page.there.host);
    const nowUs = (): number =>
      page.replies.findLast((reply) => reply.type === 'clock')!.clock.nowUs;
    await vi.waitFor(() => expect(nowUs()).toBeGreaterThanOrEqual(endUs), 20_000);
    expect(nowUs()).toBeLessThan(endUs + SKIP_US / 10);
  });

  it('hands over the whole history on a move, and on the move back', async () => {
    page = await new Page().open();
    page.connection.send({ type: 'fault', fault: { kind: 'power-off', machine: 'etcd-1' } });
    await page.run('true');
    const known = historyOf(page.replies).entries.slice(0, 2);
    for (const { host } of [page.there, page.here]) {
      const count = page.replies.length;
      await moveLab(page.relay, host);
      expect(historyOf(page.replies.slice(count)).entries.slice(0, known.length)).toEqual(known);
    }
  });

  it('queues requests and speed changes while the relay is on hold', async () => {
    page = await new Page().open();
    page.connection.send({ type: 'speed', speed: 10 });
    page.relay.hold();
    page.connection.send(type('echo held\r'));
    page.connection.send({ type: 'speed', speed: 60 });
    expect(page.here.asked.at(-1)).toEqual({ type: 'speed', speed: 0 });
    page.relay.release();
    expect(page.here.asked.slice(-2)).toEqual([{ type: 'speed', speed: 60 }, type('echo held\r')]);
    await page.see('held');
  });

  it('runs at 1× while the new host catches up, then restores the speed', async () => {
    page = await new Page().open();
    page.connection.send({ type: 'speed', speed: 60 });
    const move = moveLab(page.relay, page.there.host);
    expect(page.here.asked.findLast(({ type }) => type === 'speed')).toMatchObject({ speed: 1 });
    const shown = (): number =>
      page.replies.findLast((reply) => reply.type === 'clock')!.clock.speed;
    await move;
    expect(page.there.asked.at(-1)).toEqual({ type: 'speed', speed: 60 });
    expect(shown()).toBe(60);
    const failing = moveLab(page.relay, (receive) => {
      setTimeout(() => receive({ type: 'crash', message: 'no memory' }));
      return { send: () => undefined, close: () => undefined };
    });
    await expect(failing).rejects.toThrow('no memory');
    expect(page.there.asked.at(-1)).toEqual({ type: 'speed', speed: 60 });
  });

  it('resumes sending scenes after a move when the page asks for them', async () => {
    page = await new Page().open();
    const scenes = (): number => page.replies.filter((reply) => reply.type === 'scene').length;
    page.connection.send({ type: 'watch', isWatching: false });
    await moveLab(page.relay, page.there.host);
    expect(page.there.asked).toContainEqual({ type: 'watch', isWatching: false });
    await page.run('echo unseen');
    const hidden = scenes();
    await page.run('echo unseen still');
    expect(scenes()).toBe(hidden);
    page.connection.send({ type: 'watch', isWatching: true });
    await vi.waitFor(() => expect(scenes()).toBeGreaterThan(hidden), 20_000);

    page.connection.send({ type: 'watch', isWatching: false });
    const move = moveLab(page.relay, page.here.host);
    page.connection.send({ type: 'watch', isWatching: true });
    await move;
    const moved = scenes();
    await vi.waitFor(() => expect(scenes()).toBeGreaterThan(moved + 1), 20_000);
  });

  it('doesn’t move if the new host’s trace differs', async () => {
    page = await new Page().open();
    page.there.tamper = (reply) =>
      reply.type === 'record' ? { ...reply, traceHash: 'another' } : reply;
    await expect(moveLab(page.relay, page.there.host)).rejects.toThrow('different state');
    expect([page.here.running, page.there.running]).toEqual([1, 0]);
    await page.run('echo still');
  });

  it('doesn’t move if the new host crashes or has another version', async () => {
    page = await new Page().open();
    page.there.tamper = (reply) =>
      reply.type === 'record' ? { type: 'crash', message: 'no memory' } : reply;
    await expect(moveLab(page.relay, page.there.host)).rejects.toThrow('no memory');
    page.there.tamper = (reply) => (reply.type === 'hello' ? { ...reply, version: 0 } : reply);
    await expect(moveLab(page.relay, page.there.host)).rejects.toThrow('different versions');
    await page.run('echo still');
    expect(page.crashes).toBe(0);
  });

  it('doesn’t move if it’s reset during the move', async () => {
    page = await new Page().open();
    const startOver = (): void => {
      page.connection.close();
      page.connection = page.relay.host((reply) => page.replies.push(reply));
      page.connection.send({ type: 'open', lesson: 'quorum' });
    };
    const early = moveLab(page.relay, page.there.host);
    startOver();
    await expect(early).rejects.toThrow('has stopped');
    page.there.tamper = (reply) => {
      if (reply.type === 'record') startOver();
      return reply;
    };
    await expect(moveLab(page.relay, page.there.host)).rejects.toThrow('was reset');
    await page.see('root@workstation:~# ');
    await page.run('echo anew');
    expect(page.there.running).toBe(0);
  });

  it('is restored after a crash, including requests sent since the last record', async () => {
    page = await new Page().open();
    await page.run('first=1');
    const recording = await page.relay.record(0);
    const recent = [type('second=2\r'), { type: 'solve', step: 'leader' } as const];
    page.relay.onCrash = () => true;
    page.here.crash();
    await reviveLab(page.relay, page.there.host, { ...recording, passed: ['write'] }, recent);
    page.connection.send(type('echo $first$second\r'));
    await page.see('12');
    await vi.waitFor(() => expect(page.relay.passed).toEqual(['leader', 'write']), 20_000);
    expect(page.crashes).toBe(0);
  });
});

test('a lab that’s being restored doesn’t crash when its old host is torn down', async () => {
  page = await new Page().open();
  await page.run('marker=kept');
  const revival = reviveLab(page.relay, page.there.host, await page.relay.record(0), []);
  page.here.crash();
  await revival;
  expect([page.crashes, page.here.running]).toEqual([0, 0]);
  page.connection.send(type('echo $marker again\r'));
  await page.see('kept again');
});

test('a lab restored after a crash has its latest terminal size', async () => {
  page = await new Page().open();
  const keeper = new RecordingMirror(page.relay, await page.relay.record(0), () => undefined);
  page.connection.send({ type: 'resize', terminal: 'workstation', columns: 97, rows: 21 });
  page.relay.onCrash = () => true;
  page.here.crash();
  keeper.stop();
  await reviveLab(page.relay, page.there.host, keeper.recording!, keeper.recent);
  const { record } = await page.relay.record(0);
  expect(record.map(({ input }) => input)).toContainEqual({
    type: 'resize',
    terminal: 'workstation',
    columns: 97,
    rows: 21,
  });
});

describe('the crash-recovery record', () => {
  it('tracks requests since the last record, and resets with the lab', async () => {
    page = await new Page().open();
    const keeper = new RecordingMirror(page.relay, await page.relay.record(0), () => undefined);
    const known = keeper.recording!.record.length;
    page.connection.send(type('echo o'));
    expect(keeper.recent).toEqual([type('echo o')]);
    await vi.waitFor(() => expect(keeper.recent).toEqual([]), { timeout: 10_000 });
    expect(keeper.recording!.record).toHaveLength(known + 1);
    page.connection.close();
    page.connection = page.relay.host(() => undefined);
    expect(keeper.recording).toBeUndefined();
    keeper.stop();
  });

  it('lets a command finish before replaying a later Solve', async () => {
    page = await new Page().open();
    const keeper = new RecordingMirror(page.relay, await page.relay.record(0), () => undefined);
    await page.run('etcdctl put course kept');
    page.connection.send({ type: 'solve', step: 'leader' });
    await vi.waitFor(() => expect(page.relay.passed).toContain('leader'), 20_000);
    page.relay.onCrash = () => true;
    page.here.crash();
    keeper.stop();
    await reviveLab(page.relay, page.there.host, keeper.recording!, keeper.recent);
    page.connection.send(type('etcdctl get course\r'));
    await page.see('kept\r\n');
  });

  it('times out an unresponsive lab, but not one that replies', async () => {
    page = await new Page().open();
    const onSilent = vi.fn();
    const recording: Recording = await page.relay.record(0);
    const keeper = new RecordingMirror(page.relay, recording, onSilent);
    vi.useFakeTimers();
    try {
      const silent = new RecordingMirror(new Relay(page.there.host), recording, onSilent);
      await vi.advanceTimersByTimeAsync(9_000);
      expect(onSilent).not.toHaveBeenCalled();
      await vi.advanceTimersByTimeAsync(3_000);
      expect(onSilent).toHaveBeenCalledTimes(1);
      silent.stop();

      // This lab never answers a poll either, but its earlier output keeps arriving.
      const relay = new Relay(page.there.host);
      const onBusySilent = vi.fn();
      const busy = new RecordingMirror(relay, recording, onBusySilent);
      for (let second = 0; second < 20; second++) {
        relay.handleReply({ type: 'output', terminal: 'workstation', text: '.' });
        await vi.advanceTimersByTimeAsync(1_000);
      }
      expect(onBusySilent).not.toHaveBeenCalled();
      await vi.advanceTimersByTimeAsync(10_000);
      expect(onBusySilent).toHaveBeenCalledTimes(1);
      busy.stop();
    } finally {
      vi.useRealTimers();
      keeper.stop();
    }
  });
});
