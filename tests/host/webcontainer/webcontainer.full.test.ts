import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { openSession } from '../../../labs/host/open-session.ts';
import { playStep } from '../../../labs/host/steps/play-step.ts';
import { lessons } from '../../../labs/lessons/index.ts';
import { HOME } from '../../../src/lab/files/paths.ts';
import { sampled } from '../../sampling.ts';
import { ContainerProgram } from './container-program.ts';

async function start({ echoesAlways = false } = {}): Promise<ContainerProgram> {
  const program = new ContainerProgram({ echoesAlways });
  await program.wait(({ type }) => type === 'hello');
  return program;
}

/** CI replays a lab with only etcd, and one with Kubernetes and a virtual IP. */
const replayed = sampled(lessons, {
  ci: ({ words }) => ['quorum', 'balancer-pair'].includes(words.id),
  deep: 3,
});

describe("the WebContainer host's program", () => {
  for (const lesson of replayed) {
    it(`replays the solution of ${lesson.words.id} to the same trace`, async () => {
      const session = await openSession({ lesson });
      for (const { id } of lesson.words.steps) playStep(session, id);
      const there = await start({ echoesAlways: true });
      there.send({ type: 'open', lesson: lesson.words.id, speed: 0 });
      there.send({ type: 'replay', recording: { ...session.recording(0), skipUs: 0 } });
      const record = await there.wait(({ type }) => type === 'record' || type === 'crash');
      expect(record).toMatchObject({ traceHash: session.cluster.kernel.trace.hash });
    });
  }

  sampled(it)(
    'reports the route of a new command, but none for those that it takes over',
    async () => {
      const session = await openSession({
        lesson: lessons.find(({ words }) => words.id === 'names')!,
      });
      const line = { type: 'type', terminal: 'workstation' } as const;
      session.input({ ...line, text: 'kubectl get nodes\r' });
      session.runTo(session.nowUs + 1_000_000);
      const there = await start();
      there.send({ type: 'open', lesson: 'names', speed: 0 });
      there.send({ type: 'replay', recording: { ...session.recording(0), skipUs: 0 } });
      await there.wait(({ type }) => type === 'record');
      there.send({ type: 'speed', speed: 1 });
      there.send({ ...line, text: 'kubectl get pod missing\r' });
      await there.wait(({ type }) => type === 'routes');
      const reported = there.replies.filter(({ type }) => type === 'routes');
      expect(reported).toMatchObject([{ routes: [{ isFailed: true }] }]);
    },
  );

  it('sends hello first, in raw mode, and passes other output on as diagnostics', async () => {
    const there = await start();
    expect(there.replies[0]).toMatchObject({ type: 'hello' });
    expect(there.terminal.isRaw).toBe(true);
    expect(there.diagnostics).toContain('a note of the runtime');
  });

  it('includes the last edit from the shell in the record that it hands over', async () => {
    const there = await start();
    there.send({ type: 'open', lesson: 'quorum', speed: 0 });
    there.send({ type: 'ask-record' });
    await there.wait(({ type }) => type === 'record');
    const save = { machine: 'workstation', path: `${HOME}/a.ts`, text: '// saved' };
    there.send({ type: 'save-file', id: 0, ...save });
    // The file can reach the disk before the reply to the save arrives, so wait for both.
    await there.wait(({ type }) => type === 'file');
    const file = join(there.folder, 'a.ts');
    await expect.poll(() => readFileSync(file, 'utf8'), { timeout: 60_000 }).toBe('// saved');

    writeFileSync(file, '// edited');
    there.replies.length = 0;
    there.send({ type: 'ask-record', since: 1 });
    expect(await there.wait(({ type }) => type === 'record')).toMatchObject({
      record: [{ input: { type: 'write-file', ...save, text: '// edited' } }],
    });
    expect(there.replies.filter(({ type }) => type === 'file')).toEqual([]);
  });

  it('exits when its terminal hangs up', async () => {
    const there = await start();
    there.send({ type: 'open', lesson: 'quorum' });
    await there.wait((reply) => reply.type === 'boot' && reply.state === 'ready');
    there.terminal.hangUp();
    expect(await there.exit).toBe(0);
  });

  it('reports a crash when asked for an unknown lab', async () => {
    const there = await start();
    there.send({ type: 'open', lesson: 'no-such' });
    const crash = await there.wait(({ type }) => type === 'crash');
    expect(crash).toMatchObject({ message: expect.stringContaining('no-such') });
  });
});
