// Browser tests don't import the code they test, so no tool can tell which ones a change affects.
// Code in src/ that isn't listed here runs all of them.

export interface Feature {
  /** Folders in src/. The first feature that has a file's folder is the file's. */
  readonly folders: readonly string[];
  /** Its data in content/. */
  readonly data?: RegExp;
  /** Specs in tests/browser/, without `.full.spec.ts` or `.spec.ts`. */
  readonly specs: readonly string[];
  /** Addresses for the checks in pages.full.spec.ts, such as axe. */
  readonly pages?: readonly string[];
}

const webContainer = ['check', 'failures', 'moves', 'reader-code'].map(
  (name) => `webcontainer/${name}`,
);

export const features: readonly Feature[] = [
  {
    folders: ['ui/cards', 'figures/cards', 'playground'],
    specs: ['incident', 'paths', 'playground'],
    pages: ['/', '/incidents/', '/learn/', '/playground/', '/rehearse/'],
  },
  {
    folders: ['hubs'],
    specs: ['front-pages'],
    pages: ['/incidents/', '/learn/', '/practice/', '/reference/'],
  },
  { folders: ['demos/comparison'], specs: ['front-pages'], pages: ['/external/'] },
  { folders: ['ui/translation'], specs: ['translation'] },
  { folders: ['present'], specs: ['present'] },
  { folders: ['workshop'], specs: [], pages: ['/hosting/', '/presenting/'] },
  {
    folders: ['chapter/frame'],
    specs: [
      'essentials',
      'incident',
      'lab',
      'markdown-lab',
      'reading',
      'sheet',
      'stepper-controls',
      'viewport',
    ],
    pages: ['/essentials/control-plane/', '/quorum/', '/rehearse/restore-etcd/'],
  },
  {
    folders: ['incidents'],
    specs: ['incident', 'markdown-lab', 'practice', 'progress'],
    pages: ['/incidents/', '/incidents/node-not-ready/'],
  },
  { folders: ['landing'], specs: ['front-pages'], pages: ['/', '/start/'] },
  { folders: ['site/essay'], specs: ['essay', 'essentials', 'front-pages'], pages: ['/start/'] },
  {
    folders: ['chapter/article'],
    specs: ['article', 'page-cost'],
    pages: ['/stacked/read/', '/print/'],
  },
  { folders: ['site/print'], specs: ['essentials'], pages: ['/print/'] },
  {
    folders: ['progress'],
    specs: ['incident', 'paths', 'practice', 'progress', 'team-labs', 'team-path'],
    pages: ['/paths/on-call/', '/progress/'],
  },
  {
    folders: ['questions', 'document/predictions'],
    specs: ['article', 'embed', 'paths', 'practice', 'progress', 'reading', 'reload'],
    pages: ['/leases/', '/wish/'],
  },
  {
    folders: ['chapter/names', 'chapter/picture', 'chapter/stepper'],
    specs: [
      'by-ear',
      'chapter-steps',
      'embed',
      'essentials',
      'impatient',
      'look-ahead',
      'step-point',
      'stepper-controls',
    ],
    pages: ['/essentials/control-plane/', '/essentials/high-availability/', '/scheduler/'],
  },
  {
    folders: ['troubleshooting'],
    data: /^content\/practice\/troubleshooting\//,
    specs: ['troubleshooting'],
    pages: ['/reference/troubleshooting/'],
  },
  {
    folders: ['demos', 'diagram/traffic'],
    specs: [
      'answers',
      'essay',
      'every-embed',
      'figure-presses',
      'figure-limits',
      'front-pages',
      'rules',
      'upgrade-wiki',
    ],
    pages: ['/', '/start/', '/rules/', '/answers/dead-node/'],
  },
  { folders: ['designer'], specs: ['designer'], pages: ['/designer/'] },
  {
    folders: ['diagram/ring', 'lab/diagram/ring'],
    specs: ['lab', 'sheet', 'typing'],
    pages: ['/quorum/'],
  },
  {
    folders: ['diagram/inside', 'lab/inside'],
    specs: ['inside', 'trace'],
    pages: ['/reference/kube-scheduler/'],
  },
  { folders: ['diagram/why', 'lab/why'], specs: ['incident', 'why'] },
  {
    folders: ['diagram', 'figures', 'lab/diagram'],
    specs: ['diagram', 'diagram-files', 'motion', 'playground', 'stacked', 'trace'],
    pages: ['/', '/balancer/', '/names/', '/start/', '/wish/'],
  },
  { folders: ['document/picture'], specs: ['markdown-lab', 'sheet'] },
  { folders: ['document/run'], specs: ['lab', 'loading', 'reading', 'sheet', 'upgrade-page'] },
  { folders: ['create', 'lab/sharing/make-lab'], specs: ['create'], pages: ['/create/'] },
  { folders: ['site/embed'], specs: ['embed', 'incident', 'markdown-lab', 'upgrade-wiki'] },
  {
    folders: ['lab/first-frame'],
    specs: ['essentials', 'first-frame', 'impatient', 'lab', 'loading', 'reload'],
  },
  { folders: ['lab/files'], specs: ['files', 'rule-files', 'timeline', 'write-scheduler'] },
  {
    folders: ['lab/inspector'],
    specs: ['every-control', 'incident', 'lab', 'manifests', 'stacked', 'why'],
  },
  { folders: ['lab/manifests'], specs: ['manifests'], pages: ['/your-manifests/'] },
  {
    folders: ['document/markdown', 'document/text-page'],
    specs: ['create', 'markdown-lab', 'team-labs', 'team-path'],
    pages: ['/lab/', '/page/'],
  },
  { folders: ['lab/narration'], specs: ['every-control', 'lab', 'why'] },
  {
    folders: ['lab/sharing'],
    specs: ['embed', 'lab-link', 'loading', 'manifests', 'reload', 'timeline', 'upgrade-wiki'],
  },
  { folders: ['ui/review'], specs: ['create', 'incident', 'lab-link', 'manifests', 'practice'] },
  { folders: ['lab/requests'], specs: ['every-control', 'playground'] },
  { folders: ['document/step-card'], specs: ['every-control', 'lab', 'reading', 'step-address'] },
  {
    folders: ['lab/terminal'],
    specs: [
      'by-ear',
      'every-control',
      'files',
      'lab',
      'loading',
      'orca',
      'sheet',
      'step-point',
      'typing',
      'viewport',
      'workspace',
    ],
  },
  { folders: ['lab/time'], specs: ['every-control', 'lab'] },
  { folders: ['lab/history', 'lab/timeline'], specs: ['every-control', 'timeline', 'undo'] },
  { folders: ['lab/trace'], specs: ['reading', 'trace'] },
  { folders: ['lab/webcontainer'], specs: webContainer },
  {
    folders: ['practice'],
    data: /^content\/(?:practice\/symptoms\/|.*\.questions\.ts$)/,
    specs: ['incident', 'practice', 'progress'],
    pages: [
      '/checkpoints/essentials/',
      '/essentials/finish/',
      '/on-call-check/',
      '/progress/',
      '/review/',
    ],
  },
  { folders: ['offline'], specs: ['offline'] },
  {
    folders: ['runbooks', 'tested'],
    data: /^content\/(?:practice\/(?:rehearsals|real-cluster)|reference\/2-runbooks\/\w+)\//,
    specs: ['runbooks', 'runbook-values'],
    pages: [
      '/reference/runbooks/',
      '/reference/runbooks/roll-back/stacked/',
      '/rehearse/',
      '/rehearse/restore-etcd/',
      '/rehearse/rotate-ca/',
    ],
  },
  { folders: ['search'], specs: ['lab', 'offline', 'policy', 'search'], pages: ['/glossary/'] },
];

/** Node tests cover the simulator's behavior. These specs cover its use in a page. */
export const simulatorSpecs: readonly (readonly [path: RegExp, specs: readonly string[]])[] = [
  [/^labs\/(?!designer\/)/, ['determinism', 'every-control', 'lab-link', 'loading', 'reload']],
  [/^labs\/(?:designer|drill)\//, ['designer']],
  [/^labs\/(?:incidents|host\/incident)\//, ['incident']],
  [/^labs\/(?:adapt|(?:host\/)?markdown)\//, ['create', 'markdown-lab']],
  [/^labs\/(?:host\/demo|demos)\//, ['answers', 'essay', 'front-pages', 'upgrade-wiki']],
  [/^labs\/host\/rules\//, ['rule-files']],
  [/^labs\/lessons\/playground\//, ['manifests', 'playground']],
  [/^labs\/(?:shell\/node|host\/quickjs)\//, ['policy', 'write-operator', 'write-scheduler']],
  [/^labs\/shell\/kubeadm\//, ['kubeadm']],
];

/** The code that hosts a lab for a page. A change to it runs every spec. */
export const labHostFolders = ['labs/host/worker/', 'labs/host/webcontainer/'];

/** Specs that belong to no feature: they run for shared code, or for the pages that they visit. */
export const sharedSpecs = ['definitions', 'fixtures', 'pages', 'webkit/fixtures', 'webkit/labs'];
