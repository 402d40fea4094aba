/* The workloads that run the simulator in Node, with their limits. */
import { single, type Figure, type Workload } from './figure.ts';
import { longLabWorkloads } from './long-lab-workloads.ts';

/** Counts repeat exactly. The margin leaves room for changes that reorder a few events. */
const COUNT_MARGIN_PERCENT = 5;
/** Allocation also depends on what V8 optimizes, which an unrelated edit can change. */
const allocated = { marginPercent: 10, dependsOnNode: true };
/** The heap after garbage collection repeats to within about 0.3%. */
const retained = { marginPercent: 1, dependsOnNode: true };

interface Simulation {
  readonly id: string;
  /** What the counts cover. */
  readonly counted: string;
  /** Left out if Chromium measures the time, under the same id: see wait-workloads.ts. */
  readonly time?: Pick<Figure, 'name' | 'unit'> & Partial<Figure>;
  /** Also counts calls and allocation, which takes a second run. */
  readonly isProfiled?: boolean;
  readonly memory?: Pick<Figure, 'name'> & Partial<Figure>;
  readonly measure: Workload['measure'];
}

/** A workload that returns a `Cost`: a time, and a gated figure for each count. */
function simulation({ id, counted, time, isProfiled, memory, measure }: Simulation): Workload {
  const count = (reading: string, what: string, unit = reading): Figure => ({
    id: `${id}-${reading}`,
    name: `${counted}: ${what}`,
    unit,
    reading,
    marginPercent: COUNT_MARGIN_PERCENT,
  });
  const figures: Figure[] = [
    ...(time ? [{ id, reading: 'time', compare: 'if-selected', ...time } as const] : []),
    count('steps', 'kernel steps'),
    count('messages', 'network messages'),
  ];
  if (memory) figures.push({ id: `${id}-memory`, reading: 'memory', unit: 'MB', ...memory });
  if (isProfiled) {
    figures.push(
      { ...count('calls', 'function calls and loop iterations'), isProfiled },
      { ...count('allocation', 'heap allocated', 'MB'), ...allocated, isProfiled },
    );
  }
  return { id: time ? id : `${id}-counts`, figures, measure };
}

const labs = [
  simulation({
    id: 'stacked-boot',
    counted: '/stacked/, from boot to the first answer',
    time: { name: '/stacked/: boot to the first answer in Node', unit: 'ms', compare: 'always' },
    isProfiled: true,
    measure: async () => (await import('./measures/boot.ts')).boot('stacked'),
  }),
  simulation({
    id: 'quorum-boot',
    counted: '/quorum/, from boot to the first answer',
    time: { name: '/quorum/: boot to the first answer in Node', unit: 'ms' },
    measure: async () => (await import('./measures/boot.ts')).boot('quorum'),
  }),
  ...(
    [
      ['stacked', 'stacked cluster', 330],
      ['quorum', 'first lab', 2_000],
    ] as const
  ).map(([lesson, title, target]) =>
    simulation({
      id: `${lesson}-idle`,
      counted: `${title}, five idle minutes`,
      time: {
        id: `${lesson}-idle-speed`,
        name: `${title}: virtual seconds per real second, idle`,
        unit: 's/s',
        isRate: true,
        target,
      },
      isProfiled: lesson === 'stacked',
      measure: async () => (await import('./measures/idle-speed.ts')).idleSpeed(lesson),
    }),
  ),
];

function deployment(pods: number, time: Partial<Figure>, memory: Partial<Figure>): Workload[] {
  const title = `a Deployment of ${pods.toLocaleString('en-US')} pods on 10 workers`;
  return [
    simulation({
      id: `deployment-${pods}`,
      counted: title,
      time: { name: `${title}, from creation until all run`, unit: 'ms', ...time },
      memory: { name: `${title}: heap after a collection`, ...memory },
      isProfiled: true,
      measure: async () => (await import('./measures/deployment.ts')).deployment(pods),
    }),
    single(
      { id: `deployment-${pods}-block`, name: `${title}: longest block of the worker`, unit: 'ms' },
      async () => (await import('./measures/deployment-block.ts')).deploymentBlock(pods),
    ),
  ];
}

const deployments = [
  single(
    {
      id: 'inside-closed-cost',
      name: 'extra CPU time for the notes of closed Inside views',
      unit: '%',
      target: 2,
    },
    async () => (await import('./measures/notes-cost.ts')).notesCost('journal'),
  ),
  single(
    {
      id: 'why-closed-cost',
      name: 'extra CPU time for the changes that Why? notes',
      unit: '%',
      target: 2,
    },
    async () => (await import('./measures/notes-cost.ts')).notesCost('changes'),
  ),
  single(
    { id: 'why-answer', name: 'Why? answers with 100 pods', unit: 'ms', target: 100 },
    async () => (await import('./measures/why.ts')).whyTime(),
  ),
  ...deployment(100, { target: 1_040, compare: 'always' }, { ...retained, budget: 90 }),
  ...deployment(1_000, { target: 7_300 }, retained),
  single(
    {
      id: 'deployment-growth',
      name: 'a pod of 1,000 on 10 workers costs so many times what one of 100 does',
      unit: '×',
    },
    async () => (await import('./measures/deployment.ts')).deploymentGrowth(100, 1_000),
  ),
];

const apiRequests = (
  [
    ['create', 'makes an object'],
    ['list', 'lists 100 objects'],
    ['patch', 'changes one of 100 objects'],
  ] as const
).map(([kind, does]) =>
  simulation({
    id: `api-requests-${kind}`,
    counted: `API server, 200 ${kind} requests`,
    time: {
      name: `API server: requests in a real second, each of which ${does}`,
      unit: '1/s',
      isRate: true,
      compare: kind === 'patch' ? 'always' : 'if-selected',
    },
    isProfiled: true,
    measure: async () => (await import('./measures/api-requests.ts')).requestsPerSecond(kind),
  }),
);

const etcd = [
  ...[1, 3, 5, 7].map((members) => {
    const agree = members === 1 ? 'one member agrees' : `${members} members agree`;
    return simulation({
      id: `etcd-proposals-${members}`,
      counted: `etcd, 2,000 writes that ${agree} on`,
      time: {
        name: `etcd: writes that ${agree} on in a real second`,
        unit: '1/s',
        isRate: true,
        compare: members === 3 ? 'always' : 'if-selected',
      },
      isProfiled: members === 3,
      measure: async () =>
        (await import('./measures/etcd-proposals.ts')).proposalsPerSecond(members),
    });
  }),
  simulation({
    id: 'etcd-idle',
    counted: 'etcd, ten idle minutes of three members',
    time: {
      id: 'etcd-idle-hour',
      name: 'etcd: an idle hour of three members',
      unit: 'ms',
      target: 1_000,
    },
    measure: async () => (await import('./measures/etcd-proposals.ts')).idleHour(3),
  }),
  simulation({
    id: 'etcd-watch-fan-out',
    counted: 'etcd, 100 writes to a key with 1,000 watchers',
    time: {
      name: 'etcd: events to 1,000 watchers of a key, in a real second',
      unit: '1/s',
      isRate: true,
    },
    isProfiled: true,
    measure: async () => (await import('./measures/etcd-load.ts')).watchFanOut(),
  }),
  single(
    {
      id: 'etcd-bytes-per-key',
      name: 'etcd: heap of a store with 100,000 keys, for each of them',
      unit: 'B',
      ...retained,
    },
    async () => (await import('./measures/etcd-load.ts')).bytesPerKey(),
  ),
];

function wait(id: string, name: string, target: number): Omit<Simulation, 'measure'> {
  return { id: `wait-${id}`, counted: name, time: { name, unit: 'ms', target } };
}

const waits = [
  simulation({
    id: 'wait-reopen',
    counted: 'reopening /stacked/ with every step solved, after 33 simulated minutes',
    measure: async () => (await import('./measures/waits.ts')).reopen(),
  }),
  simulation({
    id: 'wait-rewind',
    counted: 'undoing the last command of /stacked/, solved in 15 simulated minutes',
    measure: async () => (await import('./measures/waits.ts')).rewind(),
  }),
  simulation({
    ...wait('step-link', 'opening a link to the last step of /stacked/', 3_500),
    isProfiled: true,
    measure: async () => (await import('./measures/waits.ts')).openStepLink(),
  }),
  single(
    { id: 'drill', name: 'a drill of five workloads', unit: 'ms', compare: 'if-selected' },
    async () => (await import('./measures/drill.ts')).drillTime(),
  ),
];

const incidents = [
  simulation({
    id: 'list-flood',
    counted: 'the first two minutes of a list flood',
    time: {
      name: 'a list flood: CPU time per simulated minute, relative to the idle cluster',
      unit: 'times',
      target: 3,
    },
    measure: async () => (await import('./measures/list-flood.ts')).listFlood(),
  }),
  simulation({
    id: 'incident-sample',
    counted: 'opening three incidents, beyond their plain clusters',
    time: { name: 'three incidents: time to open, beyond their plain clusters', unit: 'ms' },
    measure: async () => (await import('./measures/incident-open.ts')).sampleCost(),
  }),
  single(
    {
      id: 'incident-open',
      name: 'the slowest incident: time to open, beyond its plain cluster',
      unit: 'ms',
      target: 3_000,
    },
    async () => (await import('./measures/incident-open.ts')).slowestIncident(),
  ),
];

const history = [
  single(
    { id: 'history-hour-memory', name: 'the history of an hour of faults', unit: 'MB', budget: 10 },
    async () => (await import('./measures/history.ts')).historyOfHour(),
  ),
  single(
    { id: 'history-1000-memory', name: 'the history of 1,000 new pods', unit: 'MB', budget: 10 },
    async () => (await import('./measures/history.ts')).historyOfPods(1_000),
  ),
];

const rules = [
  single(
    { id: 'rules-cost', name: 'the original rules’ share of CPU time', unit: '%', target: 1 },
    async () => (await import('./measures/rules.ts')).originalsCost(),
  ),
  single(
    {
      id: 'rules-first-effect',
      name: 'from a rule’s first save to its first call',
      unit: 'ms',
      target: 1_000,
    },
    async () => (await import('./measures/rules.ts')).firstEffectTime(),
  ),
  single(
    {
      id: 'rules-edited-speed',
      name: 'virtual seconds per real second with an edited quorum rule',
      unit: 's/s',
      isRate: true,
      target: 20,
    },
    async () => (await import('./measures/rules.ts')).editedSpeed(),
  ),
];

export const nodeWorkloads = [
  labs,
  rules,
  history,
  deployments,
  apiRequests,
  etcd,
  waits,
  longLabWorkloads,
  incidents,
].flat();
