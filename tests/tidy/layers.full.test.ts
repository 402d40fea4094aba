import { describe, expect, test } from 'vitest';
import { checkLayers } from './layers.ts';
import { isCode, readSources } from './source.ts';
import { checkFolderCycles, checkSiteLayers } from './site-layers.ts';

const sources = readSources().filter(isCode);

test('every import in labs, src and content respects the layers', () => {
  expect([...sources.flatMap(checkLayers), ...sources.flatMap(checkSiteLayers)]).toEqual([]);
});

test('no folders of src import each other in a circle', () => {
  expect(checkFolderCycles(sources)).toEqual([]);
});

function check(path: string, text: string): string[] {
  return checkLayers({ path, text });
}

const allowed: [path: string, text: string][] = [
  ['labs/cluster/kernel/queue.ts', "import { second } from './time.ts';"],
  ['labs/cluster/machine/boot.ts', "import { Kernel } from '../kernel/index.ts';"],
  ['labs/cluster/etcd/member.ts', "import { step } from './raft/node.ts';"],
  ['labs/cluster/apiserver/storage/storage.ts', "import { put } from '../client/etcd-client.ts';"],
  ['labs/cluster/controllers/kube-controllers.ts', "import { run } from './job/job.ts';"],
  ['labs/lessons/a/lesson.test.ts', "import 'vitest'; import '../../host/session.ts';"],
  ['labs/shell/bash/parse.ts', "import { parse } from 'unbash';"],
  ['labs/shell/etcdctl/put.ts', "import { put } from '../../cluster/client/etcd-client.ts';"],
  ['labs/shell/etcdutl/a.ts', "import { parse } from '../../cluster/etcd/offline.ts';"],
  ['labs/topology/cluster.ts', "import { etcd } from '../cluster/etcd/etcd.ts';"],
  ['labs/observers/scene.ts', "import type { Role } from '../cluster/etcd/raft/node.ts';"],
  ['labs/host/node/node.ts', "import { stdin } from 'node:process';"],
  ['labs/host/protocol/protocol.ts', "import type { Scene } from '../../topology/scene.ts';"],
  ['src/lab/session/a.ts', "import { hello } from '../../../labs/host/protocol/protocol.ts';"],
  ['src/lab/a.ts', "import { encodeFrame } from '../../labs/host/protocol/frames.ts';"],
  ['src/pages/labs.astro', "---\nimport { w } from '../../labs/lessons/quorum/steps.ts';\n---\n"],
  ['src/lab.ts', "import.meta.glob('../labs/lessons/*/steps.ts');"],
  ['src/lab.ts', "import address from '../labs/host/worker/etcd-worker.ts?worker&url';"],
  ['src/figures/quorum.astro', "---\nimport { run } from '../../labs/host/scene.ts';\n---\n"],
  ['content/quorum.mdx', "import Quiz from '#src/questions/Quiz.astro';\n\nWords.\n"],
];

const refused: [path: string, text: string, why: RegExp][] = [
  ['labs/cluster/kernel/queue.ts', "import { boot } from '../machine/boot.ts';", /lower layers/],
  [
    'labs/cluster/kernel/queue.ts',
    "import type { Boot } from '../machine/boot.ts';",
    /lower layers/,
  ],
  ['labs/cluster/api/pod.ts', "import { second } from '../kernel/time.ts';", /lower layers/],
  ['labs/cluster/client/etcd.ts', "export * from '../etcd/mvcc/store.ts';", /lower layers/],
  ['labs/cluster/apiserver/a.ts', "import { s } from '../etcd/mvcc/store.ts';", /communicate only/],
  ['labs/cluster/apiserver/a.ts', "import type { S } from '../etcd/s.ts';", /communicate only/],
  ['labs/cluster/controllers/job/a.ts', "import '../node/node.ts';", /communicate only/],
  ['labs/cluster/scheduler/a.ts', "import '../controllers/node/node.ts';", /communicate only/],
  ['labs/cluster/kubelet/a.ts', "const later = import('../network/proxy.ts');", /communicate only/],
  ['labs/shell/etcdctl/a.ts', "import '../../cluster/etcd/etcd.ts';", /over the network/],
  ['labs/shell/etcdutl/a.ts', "import '../../cluster/etcd/storage.ts';", /over the network/],
  ['labs/shell/etcdctl/a.ts', "import '../../cluster/etcd/offline.ts';", /over the network/],
  ['labs/topology/build.ts', "import '../cluster/kubelet/kubelet.ts';", /over the network/],
  ['labs/shell/bash/a.ts', "import { get } from '../kubectl/get.ts';", /find programs/],
  ['labs/cluster/etcd/a.ts', "import { parse } from 'unbash';", /list of packages/],
  ['labs/host/worker/worker.ts', "import { readFileSync } from 'node:fs';", /list of packages/],
  ['labs/host/protocol/protocol.ts', "import { a } from '../../topology/scene.ts';", /only types/],
  ['labs/lessons/playground/cluster-name.ts', "import { a } from './lesson.ts';", /only types/],
  ['labs/lessons/landing/steps.ts', "import { check } from './lesson.ts';", /only types/],
  ['labs/lessons/quorum/lesson.ts', "import '../../../src/chapters.ts';", /lower layers/],
  ['labs/lessons/a/lesson.ts', "import './lesson.test.ts';", /only a test/],
  ['src/a.ts', "import '../tests/lessons/your-turn.ts';", /only a test/],
  ['labs/cluster/rest/a.ts', 'export {};', /not in any layer/],
  ['src/a.ts', "import { build } from '../labs/topology/cluster.ts';", /page may import only/],
  [
    'src/a.ts',
    "import type { L } from '../labs/lessons/quorum/lesson.ts';",
    /page may import only/,
  ],
  ['src/a.ts', "import.meta.glob('../labs/lessons/*/lesson.ts');", /page may import only/],
  [
    'src/a.ts',
    "import Lab from '../labs/host/worker/etcd-worker.ts?worker';",
    /page may import only/,
  ],
  [
    'src/a.ts',
    "fetch(new URL('../labs/host/worker/etcd-worker.ts', import.meta.url));",
    /page may import only/,
  ],
  [
    'src/a.ts',
    "new Worker(new URL('../labs/host/worker/etcd-worker.ts', import.meta.url));",
    /page may import only/,
  ],
  ['src/a.ts', "import address from '../labs/host/node/node.ts?worker&url';", /only the workers/],
  ['src/a.ts', "import { run } from '../labs/host/scene.ts';", /page may import only/],
  [
    'src/A.astro',
    "---\n---\n<script>import '../labs/host/worker/worker.ts';</script>",
    /page may import only/,
  ],
  ['labs/lessons/index.ts', "import '#src/curriculum/parts.ts';", /lower layers/],
  ['labs/host/session.ts', "import '../drill/index.ts';", /lower layers/],
  ['content/a.mdx', "import { run } from '../labs/host/scene.ts';\n", /page may import only/],
];

describe('the layer check allows', () => {
  test.each(allowed)('the file %s to contain %s', (path, text) => {
    expect(check(path, text)).toEqual([]);
  });
});

describe('the layer check rejects, with the reason,', () => {
  test.each(refused)('the file %s if it contains %s', (path, text, why) => {
    expect(check(path, text)).toEqual([expect.stringMatching(why)]);
  });
});
