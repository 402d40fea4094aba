// The modules that a chapter's page downloads for its lab's setup, compared with a real boot.
import { expect, onTestFinished, test } from 'vitest';
import { loadedModules } from '../../labs/cluster/kernel/index.ts';
import { parts } from '../../labs/host/parts.ts';
import type { LabReply } from '../../labs/host/protocol/protocol.ts';
import { LabServer } from '../../labs/host/server/lab-server.ts';
import { setupModulesOf } from '../../scripts/build/lab-files.ts';
import { sampled } from '../sampling.ts';

const lessons = parts.labs
  .filter(({ topology, words }) => topology.profile !== 'etcd' && !words.id.includes('/'))
  .map(({ words }) => words.id);

test.each(sampled(lessons, { ci: ['essentials-control-plane'], deep: 4 }))(
  'scripts/build/lab-files.ts lists the modules that %s needs to boot',
  async (lesson) => {
    const preloaded = new Map(loadedModules);
    onTestFinished(() => preloaded.forEach((module, name) => loadedModules.set(name, module)));
    loadedModules.clear();
    await new Promise<void>((resolve, reject) => {
      const receive = (reply: LabReply): void => {
        if (reply.type === 'crash') reject(new Error(reply.message));
        if (reply.type === 'boot' && reply.state === 'ready') resolve();
      };
      const clock = { now: () => 0, later: () => undefined };
      new LabServer(clock, receive, parts).receive({ type: 'open', lesson });
    });
    expect(setupModulesOf(lesson).toSorted()).toEqual([...loadedModules.keys()].sort());
  },
);
