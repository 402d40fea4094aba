// Runs Pagefind's own search code against the built index, with the site's ranking.
import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { dist } from '../../scripts/site/built-site.mjs';
import { searchRanking } from '../../src/search-ranking.ts';

/** When one of these fails, improve the page's title, headings or wording. */
const searches: readonly (readonly [query: string, page: string])[] = [
  ['kubernetes architecture', '/essentials/'],
  ['architecture overview', '/start/'],
  ['CKA', '/cka/'],
  ['desired state', '/wish/'],
  ['RBAC', '/apiserver/'],
  ['admission controller', '/apiserver/'],
  ['pod pending', '/scheduler/'],
  ['taints and tolerations', '/scheduler/'],
  ['node NotReady', '/kubelet/'],
  ['crictl', '/runtime/'],
  ['iptables', '/proxy/'],
  ['kubectl port-forward', '/tunnel/'],
  ['CrashLoopBackOff', '/lifecycle/'],
  ['liveness probe', '/lifecycle/'],
  ['OOMKilled', '/lifecycle/'],
  ['PodDisruptionBudget', '/rollouts/'],
  ['rolling update', '/rollouts/'],
  ['split brain', '/quorum/'],
  ['Raft', '/quorum/'],
  ['leader election', '/leases/'],
  ['HAProxy', '/balancer/'],
  ['etcd backup', '/backup/'],
  ['master node', '/reference/control-plane/'],
  ['worker node', '/reference/worker-node/'],
  ['high availability', '/reference/high-availability/'],
  ['CoreDNS', '/reference/coredns/'],
  ['port 2379', '/reference/ports-and-files/'],
  ['eviction timeout', '/reference/timeouts-and-defaults/'],
  ['ImagePullBackOff', '/reference/troubleshooting/'],
  ['connection refused', '/reference/troubleshooting/'],
  ['stacked vs external', '/reference/choosing-a-topology/'],
  ['replace etcd member', '/reference/runbooks/'],
];

interface Entry {
  readonly raw_url: string;
  readonly content: string;
}

interface Pagefind {
  options(options: object): Promise<void>;
  search(query: string | null): Promise<{ results: { data(): Promise<Entry> }[] }>;
}

let pagefind: Pagefind;

beforeAll(async () => {
  vi.stubGlobal('fetch', async (url: string) => {
    return new Response(readFileSync(dist + /pagefind\/[^?]*/.exec(url)![0]));
  });
  pagefind = await import(pathToFileURL(`${dist}pagefind/pagefind.js`).href);
  await pagefind.options({ basePath: '/pagefind/', ranking: searchRanking });
});

afterAll(() => void vi.unstubAllGlobals());

async function search(query: string | null): Promise<Entry[]> {
  const { results } = await pagefind.search(query);
  return Promise.all(results.map((result) => result.data()));
}

test.each(searches)('a search for “%s” has %s in its top three results', async (query, page) => {
  const pages = (await search(query)).map((entry) => entry.raw_url);
  expect(pages.slice(0, 3), pages.join(' ')).toContain(page);
});

test('the index leaves out the printable course and the controls', async () => {
  const entries = await search(null);
  expect(entries.length).toBeGreaterThan(30);
  for (const { raw_url: page, content } of entries) {
    expect(page).not.toBe('/print/');
    expect(content, page).not.toMatch(/Download SVG|CopyRun|Prints:|Apache License 2\.0\. It uses/);
  }
});
