// Runs the site's search on the index in dist/.
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { dist, readPages } from '../../../scripts/build/built-site.mjs';
import { withoutArticle } from '../../../src/curriculum/article-path.ts';
import { readPageSource } from '../../../src/curriculum/page-files.ts';
import { Corpus } from '../../../src/search/corpus.ts';
import { INDEX_FILE, KIND_LABELS, type SearchDocument } from '../../../src/search/documents.ts';
import { keywords } from '../../../src/search/keyword-table.ts';
import { parseQuery } from '../../../src/search/query.ts';
import { search } from '../../../src/search/search.ts';
import { firstResults, topResults } from './question-table.ts';

const documents = JSON.parse(readFileSync(dist + INDEX_FILE, 'utf8')) as SearchDocument[];
const corpus = new Corpus(documents);
const byUrl = new Map(documents.map((document) => [document.url, document]));

const textOf = ({ sections }: SearchDocument): string =>
  sections.map(({ text }) => text).join('\n');

function findPages(query: string): string[] {
  const { outcome, results } = search(query, corpus);
  expect(outcome).toBe('found');
  return results.map(({ url }) => withoutArticle(url.split(/[?#]/)[0]!));
}

describe('ranking', () => {
  test.each(firstResults)('“%s” finds %s first', (query, pages) => {
    expect(pages.split(' ')).toContain(findPages(query)[0]);
  });

  test.each(topResults)('“%s” has %s in its top three', (query, pages) => {
    const found = findPages(query);
    const right = found.slice(0, 3).filter((page) => pages.split(' ').includes(page));
    expect(right, found.join(' ')).not.toEqual([]);
    expect(new Set(found).size).toBe(found.length);
  });

  test.each([
    ['architecture', '/start/'],
    ['control plane', '/start/#control-plane-master-components'],
    ['worker nodes', '/start/#worker-node-components'],
  ])('“%s” has the essay’s %s in its top three', (query, url) => {
    const { results } = search(query, corpus);
    expect(results.slice(0, 3).map((one) => one.url)).toContain(url);
  });

  test.each([
    ['New pods stay Pending', '/incidents/pods-pending/'],
    ['A namespace is stuck in Terminating', '/incidents/namespace-terminating/'],
    ['Pods keep restarting', '/incidents/pods-restarting/'],
  ])('“%s” finds an explanation before the incident', (query, incident) => {
    const found = findPages(query);
    expect(found).toContain(incident);
    expect(found[0]).not.toMatch(/^\/incidents\//);
  });
});

describe('what a query wants', () => {
  const findUrls = (query: string): string[] => search(query, corpus).results.map(({ url }) => url);

  test.each([
    ['what is a pod', 'pod'],
    ['What’s a PVC in k8s?', 'persistentvolumeclaim'],
    ['define quorum', 'quorum'],
    ['what does cordon mean', 'cordon'],
    ['what is a worker node', 'worker-node'],
    ['what is CrashLoopBackOff', 'crashloopbackoff'],
  ])('“%s” starts with the glossary’s entry', (query, entry) => {
    expect(findUrls(query)[0]).toBe(`/glossary/#${entry}`);
  });

  test('every glossary term can be asked for', () => {
    const entries = documents.filter(({ url }) => url.startsWith('/glossary/#'));
    expect(entries.length).toBeGreaterThan(100);
    const misses = entries.filter(({ title, url }) => findUrls(`what is ${title}?`)[0] !== url);
    expect(misses.map(({ title }) => title)).toEqual([]);
  });

  test('a comparison has the page that compares before a definition', () => {
    const [first, , third] = findPages('stacked etcd vs external etcd');
    expect(first).toBe('/answers/stacked-or-external-etcd/');
    expect(third).toBe('/glossary/');
  });

  test.each([
    ['pod vs node', 'pod'],
    ['how are nodes and pods related', 'pod'],
    ['kubelet vs kubectl', 'kubectl'],
    ['kubectl, kubelet, kubeadm - which is which', 'kubectl'],
  ])('“%s” starts with the definition that mentions the other term', (query, entry) => {
    expect(findUrls(query)[0]).toBe(`/glossary/#${entry}`);
  });

  test('a quick answer opens at its answer, whichever of its sections matches', () => {
    const answers = documents.filter(({ kind }) => kind === 'Answer');
    const queries = answers.flatMap(({ sections }) => sections.map(({ heading }) => heading));
    const found = queries.flatMap(findUrls).filter((url) => url.startsWith('/answers/'));
    expect(found.length).toBeGreaterThan(answers.length);
    expect(found.filter((url) => url.includes('#'))).toEqual([]);
  });

  test.each([
    ['what happens when a node dies', '/answers/dead-node/'],
    ['will my app stay up if the control plane crashes', '/answers/control-plane-down/'],
    ['how does traffic get from a Service to a pod', '/answers/request-to-pod/'],
    ['How many control plane nodes do I need?', '/reference/choosing-a-topology/'],
  ])('the question “%s” starts with %s', (query, page) => {
    expect(findPages(query)[0]).toBe(page);
  });

  test.each([
    'pod won’t start',
    'why did my pod get killed',
    'node is not ready since the reboot',
    'DNS is broken in my pods',
  ])('the symptom “%s” starts with a troubleshooting entry', (query) => {
    expect(findUrls(query)[0]).toMatch(/^\/reference\/troubleshooting\/#(?!whats-broken)/);
  });

  test.each(['help', 'Nothing works, please help!', 'production is down, what do I do', 'SOS'])(
    'the cry “%s” starts with the first checks',
    (query) => expect(findUrls(query)[0]).toBe('/reference/troubleshooting/#whats-broken'),
  );

  test.each([
    ['search domains and ndots', 'article', '/names/read/#search-domains-and-ndots'],
    ['ndots lab', 'lab', '/names/?lab#search-domains-and-ndots'],
    ['practice etcd quorum', 'lab', '/quorum/?lab'],
    ['ndots best practice', 'article', '/names/read/#search-domains-and-ndots'],
    ['ndots in my home lab', 'article', '/names/read/#search-domains-and-ndots'],
  ])('“%s” opens the chapter’s %s', (query, opens, url) => {
    const { results } = search(query, corpus);
    expect(results.find(({ kind }) => kind === 'Chapter')).toMatchObject({ opens, url });
  });
});

describe('results', () => {
  test('link to the section that matches, and highlight the words in it', () => {
    const [first] = search('what is ndots', corpus).results;
    expect(first).toMatchObject({
      url: '/names/read/#search-domains-and-ndots',
      heading: 'Search domains and ndots',
    });
    expect(first!.excerpt[1]).toBe('ndots');
    expect(first!.excerpt.join('').length).toBeLessThan(180);
  });

  test.each([
    ['service works from one node but not another', 'service-works-from-one-node-but-not-another'],
    ['service only reachable on some nodes', 'service-works-from-one-node-but-not-another'],
    ['cluster is down', 'whats-broken'],
    ['my cluster is down', 'whats-broken'],
    ['connection refused', 'does-the-api-answer'],
    ['kubectl connection refused', 'the-connection-to-the-server-on-port-6443-was-refused'],
    ['service connection refused', 'service-refuses-connections-from-pods'],
    ['conflicting environment variable', 'etcdctl-conflicting-environment-variable'],
  ])('for “%s” start with its troubleshooting entry', (query, entry) => {
    expect(search(query, corpus).results[0]!.url).toBe(`/reference/troubleshooting/#${entry}`);
  });

  test('for an alert’s name start with the table of alerts', () => {
    const [, table = ''] = readPageSource('reference/troubleshooting').split('## Alerts\n');
    const names = table.match(/(?<=`)(?:Kube|etcd)\w+(?=`)/g)!;
    expect(names).toEqual(expect.arrayContaining(['KubeAPIDown', 'etcdNoLeader']));
    const firstUrl = (name: string): string => search(name, corpus).results[0]!.url;
    const misses = names.filter((name) => firstUrl(name) !== '/reference/troubleshooting/#alerts');
    expect(misses.map((name) => `${name}: ${firstUrl(name)}`)).toEqual([]);
  });

  test('link to the top of a page that has the query in its title', () => {
    expect(search('pod lifecycle', corpus).results[0]!.url).toBe('/lifecycle/read/');
  });

  test.each([
    ['zzqx vvkj', 'no-match'],
    ['日本語', 'no-match'],
    ['constructor __proto__', 'no-match'],
    ['x'.repeat(5_000), 'no-match'],
    ['', 'no-query'],
    ['what is?', 'no-query'],
  ])('are places to start when nothing is found (%#)', (query, outcome) => {
    const answer = search(query, corpus);
    expect(answer.outcome).toBe(outcome);
    expect(answer.results).toHaveLength(6);
    expect(answer.results[0]).toMatchObject({ url: '/essentials/', kind: 'Introduction' });
  });
});

describe('a pasted log', () => {
  const read = (query: string): string[] =>
    parseQuery(query, corpus).map(({ terms }) => [...terms.keys()].join());

  test('is read without its times and addresses, but with its ports', () => {
    const prefix = 'E0312 10:30:15.120394 controller.go:137] 2026-03-12T10:30:15Z';
    expect(read(`${prefix} dial tcp 10.0.0.21:2379 refused`)).toEqual(
      read('dial tcp 2379 refused'),
    );
    expect(read('dial tcp 2379 refused')).toContain('2379');
  });

  test('is cut short', () => {
    expect(read(textOf(byUrl.get('/quorum/')!))).toHaveLength(48);
    expect(read(`${'etcd '.repeat(400)}kubelet`)).toEqual(['etcd']);
  });
});

describe('the index', () => {
  test.each([
    ['/start/', 'Overview', 'kubelet'],
    ['/answers/dead-node/', 'Quick answer', 'kubelet'],
    ['/essentials/worker-nodes/', 'Chapter', 'kubelet'],
    ['/quorum/', 'Chapter', 'majority'],
    ['/paths/on-call/', 'Overview', 'paged'],
    ['/incidents/pods-pending/', 'Practice', 'tonight’s sale'],
    ['/rehearse/rotate-ca/', 'Practice', 'ca.crt'],
    ['/reference/runbooks/#restore-a-snapshot', 'Runbook', 'snapshot restore'],
    ['/reference/troubleshooting/#field-is-immutable', 'Troubleshooting', 'Invalid value'],
    ['/reference/etcd/', 'Reference', '2380'],
    ['/glossary/#quorum', 'Reference', 'majority'],
    ['/designer/', 'Tool', 'zone'],
    ['/hosting/', 'Tool', 'nginx'],
    ['/accessibility/', 'About', 'screen reader'],
  ])('has %s, labeled %s', (url, label, text) => {
    expect(KIND_LABELS[byUrl.get(url)!.kind]).toBe(label);
    expect(textOf(byUrl.get(url)!)).toContain(text);
  });

  test('links only to pages and headings that exist', () => {
    const ids = new Map(readPages().map((page) => [page.address, page.ids]));
    for (const { articleUrl, url, sections } of documents) {
      const [page = '', entry = ''] = (articleUrl ?? url).split('#');
      const anchors = [entry, ...sections.map(({ anchor }) => anchor)].filter(Boolean);
      expect([...ids.get(page)!], url).toEqual(expect.arrayContaining(anchors));
    }
  });

  test('has every document in the keyword table', () => {
    expect(Object.keys(keywords).filter((url) => !byUrl.has(url))).toEqual([]);
  });

  test('leaves out the printable course and the controls', () => {
    expect(['/print/', '/404.html', '/lab/'].filter((url) => byUrl.has(url))).toEqual([]);
    const controls = /Download SVG|Prints:|Show the command|Check my prediction|Reproduce in a lab/;
    for (const document of documents) {
      expect(textOf(document), document.url).not.toMatch(controls);
      expect(textOf(document), document.url).not.toMatch(/Try this in the lab|Open this chapter/);
      expect(textOf(document), document.url).not.toMatch(/^(?:Copy|Run|Do it|Page me)$/m);
      expect(textOf(document), document.url).not.toContain('Apache License 2.0. It uses');
    }
  });

  test('leaves out the answers to predictions, and the hints of rehearsals', () => {
    const answers = [
      ['/names/', 'content/course/2-worker-nodes/5-names.mdx', 'never learns that IP'],
      [
        '/write-operator/',
        'content/course/5-write-your-own/2-write-operator.mdx',
        'is just an integer',
      ],
      [
        '/rehearse/init-timeout/',
        'content/practice/rehearsals/changes/init-timeout.md',
        'no longer has a',
      ],
    ] as const;
    for (const [url, file, answer] of answers) {
      expect(readFileSync(file, 'utf8')).toContain(answer);
      expect(textOf(byUrl.get(url)!)).not.toContain(answer);
    }
  });
});
