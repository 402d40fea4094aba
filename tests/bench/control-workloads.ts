/* The site's controls on a slow CPU, each with a small and a large input. */
import type { Page } from '@playwright/test';
import type { Workload } from './figure.ts';
import type { Control, Visit } from './measures/controls.ts';
import { makeManifests, makeProgressFile, makeQuery, makeRunbook } from './measures/inputs.ts';
import { SIZES, type Size } from './measures/inputs.ts';
import { inChromium } from './wait-workloads.ts';

/** The most that Core Web Vitals call a good response to an input. */
const RESPONSE_TARGET_MS = 200;
const TASK_TARGET_MS = 1_000;

const click = (selector: string) => (page: Page) => page.locator(selector).first().click();
const press = (name: string) => click(`button:visible:has-text("${name}")`);

function choose(page: Page, selector: string, name: string, text: string): Promise<void> {
  const file = { name, mimeType: 'text/plain', buffer: Buffer.from(text) };
  return page.locator(selector).first().setInputFiles(file);
}

function view(tab: string, shows: string): Control {
  return { use: click(`#q-view-tab-${tab}`), shows: `.q-view-stage ${shows}` };
}

/** The large cluster has 16 hosts, and 253 pods in 23 Deployments. */
async function openPlayground(page: Page, size: Size): Promise<void> {
  const [topology, apps, replicas] = size === 'small' ? ['1-2', 1, 2] : ['5-9', 23, 11];
  await page.goto(`/playground/?topology=stacked-${topology}`);
  await page.locator('.xterm-rows', { hasText: 'root@workstation:~#' }).waitFor();
  await page.locator('.q-diagram-frame > svg').waitFor();
  await page.locator('.xterm-helper-textarea').first().focus();
  await page.keyboard.insertText(
    `for i in $(seq ${apps}); do kubectl create deploy app-$i --image=nginx --replicas=${replicas};` +
      ` kubectl expose deploy app-$i --port=80; done; sleep 30; echo $((6 * 7)) done`,
  );
  await page.keyboard.press('Enter');
  await page.locator('.xterm-rows', { hasText: '42 done' }).waitFor();
}

const lab: Visit = {
  open: openPlayground,
  controls: {
    inspector: {
      use: (page) => page.locator('.q-view-stage [data-target="host/worker-1"]').press('Enter'),
      shows: '.q-inspector-facts',
    },
    workloads: {
      prepare: click('.q-inspector .is-close'),
      ...view('workloads', '[data-target*="app-1"]:not([data-target^="pod/"])'),
    },
    network: view('network', '[data-target^="service/"]'),
    inside: view('inside', '.q-inside-views + *'),
    story: { use: press('Controllers'), shows: '.q-story' },
    requests: view('requests', '.q-requests-row'),
    architecture: view('architecture', '.q-stage-layer:not([inert]) [data-target="host/cp-1"]'),
    share: {
      prepare: press('More'),
      use: press('Copy a link to this cluster'),
      shows: 'dialog[open]',
    },
    files: {
      async prepare(page) {
        await press('Copy the link')(page);
        await press('More')(page);
      },
      use: click('.q-tab:has-text("Files")'),
      shows: '.q-files .q-file-body :is(.q-file-list, p:not(.q-file-waiting))',
    },
    upload: {
      use: (page, size) =>
        choose(
          page,
          '.q-files [type=file]',
          'apps.yaml',
          makeManifests(size === 'small' ? 1 : 300),
        ),
      shows: '.q-file-list',
      text: 'apps.yaml',
    },
    editor: { use: click('.q-file-list button:has-text("apps.yaml")'), shows: '.cm-line' },
    skip: {
      prepare: click('.q-clock'),
      use: press('Skip 5 min'),
      shows: '.q-clock',
      text: '^(0[5-9]|[1-9]\\d):',
      target: 5_000,
    },
  },
};

const query: Control = {
  use: (page, size) => page.keyboard.insertText(makeQuery(size)),
  shows: '.q-search [role=status]',
  text: 'result',
};

async function clearQuery(page: Page): Promise<void> {
  await page.locator('.q-search input').clear();
  await page.locator(query.shows, { hasText: 'Ask a question' }).waitFor();
}

const search: Visit = {
  open: (page) => page.goto('/reference/etcd/'),
  controls: {
    open: { use: press('Search'), shows: '#q-search-result-0', target: TASK_TARGET_MS },
    first: { ...query, target: TASK_TARGET_MS },
    again: { ...query, prepare: clearQuery },
  },
};

const progress: Visit = {
  open: (page) => page.goto('/progress/'),
  controls: {
    import: {
      use: (page, size) => choose(page, '[type=file]', 'progress.json', makeProgressFile(size)),
      shows: '[data-field=outcome]',
      text: 'Added',
    },
    export: { use: press('Export progress'), shows: '[data-field=outcome]', text: 'quorate-' },
  },
};

const offline: Visit = {
  open: (page) => page.goto('/start/'),
  sizes: ['large'],
  controls: {
    save: {
      prepare: press('Save for offline use'),
      use: (page) => page.getByRole('button', { name: 'Download it' }).click({ delay: 600 }),
      shows: 'q-offline [role=status]',
      text: 'Saved for offline use on',
      target: 30_000,
    },
  },
};

const create: Visit = {
  async open(page) {
    await page.goto('/create/');
    await page.locator('.xterm-rows', { hasText: 'root@workstation:~#' }).waitFor();
  },
  controls: {
    open: {
      use: (page, size) => choose(page, '.q-create [type=file]', 'mine.md', makeRunbook(size)),
      shows: '.q-create .cm-line',
      text: 'Change the settings',
    },
    type: {
      prepare: click('.q-create .cm-line'),
      use: (page) => page.keyboard.press('7'),
      shows: '.q-create .cm-line:first-child',
      text: '7',
    },
    preview: { use: press('Preview'), shows: '.q-create h2', text: 'Change setting 0' },
    test: { use: press('Test'), shows: '.q-create-verdict', text: 'passed', target: 10_000 },
  },
};

const designer: Visit = {
  async open(page, size) {
    const large = 'etcd=external&controlPlanes=5&etcdMembers=7&workers=9&loadBalancers=2';
    await page.goto(`/designer/?${size === 'small' ? 'controlPlanes=1&workers=1' : large}`);
    await page.locator('#q-run').waitFor();
  },
  controls: { run: { use: click('#q-run'), shows: '.q-verdict', target: 5_000 } },
};

export const visits = { lab, search, progress, offline, create, designer };

export const controlWorkloads: Workload[] = Object.entries(visits).flatMap(([name, visit]) =>
  (visit.sizes ?? SIZES).map((size) => ({
    id: `control-${name}-${size}`,
    figures: Object.entries(visit.controls).map(([id, { target = RESPONSE_TARGET_MS }]) => ({
      id: `control-${name}-${size}-${id}`,
      name: `${name}: ${id} with a ${size} input, on a CPU that’s four times slower`,
      unit: 'ms',
      reading: id,
      target,
    })),
    async measure() {
      const { timeControls } = await import('./measures/controls.ts');
      return (await inChromium((place) => timeControls(place, visit, size)))[0]!;
    },
  })),
);
