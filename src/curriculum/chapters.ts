/*
 * The order of the course's pages, used by the sidebar, the landing pages and the previous/next
 * links. A page can be listed before it's written, and appears once its file is in content/. A
 * team's own pages aren't listed: they're found in the team folder and follow the chapters.
 */
import { areas, type AreaName } from './areas.ts';

export interface Part {
  readonly area: AreaName;
  readonly label: string;
  /** Slugs: `quorum` is content/quorum.mdx or content/quorum/index.mdx. */
  readonly pages: readonly string[];
  /** True if the sidebar lists the pages without the label. */
  readonly isFlat?: true;
}

const components = [
  'reference/components',
  'reference/kube-apiserver',
  'reference/etcd',
  'reference/kube-scheduler',
  'reference/kube-controller-manager',
  'reference/cloud-controller-manager',
  'reference/kubelet',
  'reference/container-runtime',
  'reference/kube-proxy',
  'reference/coredns',
  'reference/load-balancer',
];

export const answers = [
  'control-plane-down',
  'two-control-plane-nodes',
  'stacked-or-external-etcd',
  'two-zones',
  'etcd-split-brain',
  'kubectl-apply',
  'dead-node',
  'request-to-pod',
  'where-is-my-control-plane',
].map((name) => `answers/${name}`);

export const parts: readonly Part[] = [
  {
    area: 'learn',
    label: 'Essentials',
    pages: [
      'essentials',
      'essentials/control-plane',
      'essentials/worker-nodes',
      'essentials/high-availability',
      'checkpoints/essentials',
    ],
  },
  { area: 'learn', label: 'Quick answers', pages: ['answers', ...answers] },
  { area: 'learn', label: 'Overview', pages: ['start'], isFlat: true },
  {
    area: 'learn',
    label: 'Control plane',
    pages: [
      'wish',
      'apiserver',
      'etcd',
      'scheduler',
      'controllers',
      'rollouts',
      'checkpoints/control-plane',
    ],
  },
  {
    area: 'learn',
    label: 'Worker nodes',
    pages: [
      'kubelet',
      'runtime',
      'lifecycle',
      'proxy',
      'names',
      'tunnel',
      'storage',
      'checkpoints/worker-nodes',
    ],
  },
  {
    area: 'learn',
    label: 'High availability',
    pages: [
      'quorum',
      'leases',
      'balancer',
      'stacked',
      'external',
      'backup',
      'webhooks',
      'overload',
      'checkpoints/high-availability',
    ],
  },
  {
    area: 'learn',
    label: 'Build and maintain',
    pages: [
      'build-stacked',
      'build-external',
      'certificates',
      'upgrade',
      'checkpoints/build-and-maintain',
    ],
  },
  {
    area: 'learn',
    label: 'Write your own',
    pages: ['write-scheduler', 'write-operator', 'checkpoints/write-your-own'],
  },
  {
    area: 'learn',
    label: 'Paths',
    pages: ['paths/first-day', 'paths/on-call', 'paths/control-plane', 'cka'],
  },
  {
    area: 'practice',
    label: 'Practice',
    pages: ['incidents', 'rehearse', 'review', 'diagnose', 'on-call-check'],
    isFlat: true,
  },
  {
    area: 'tools',
    label: 'Tools',
    pages: ['playground', 'designer', 'your-manifests', 'create'],
    isFlat: true,
  },
  {
    area: 'reference',
    label: 'Troubleshooting',
    pages: ['reference/troubleshooting'],
    isFlat: true,
  },
  {
    area: 'reference',
    label: 'Runbooks',
    pages: ['reference/runbooks', 'reference/kubeadm-runbooks', 'reference/kubernetes-1-37'],
  },
  { area: 'reference', label: 'Components', pages: components },
  {
    area: 'reference',
    label: 'Topologies',
    pages: ['reference/choosing-a-topology'],
    isFlat: true,
  },
  {
    area: 'reference',
    label: 'Ports, files and defaults',
    pages: ['reference/ports-and-files', 'reference/timeouts-and-defaults'],
  },
  { area: 'reference', label: 'Glossary', pages: ['glossary'], isFlat: true },
  {
    area: 'about',
    label: 'About the course',
    pages: ['progress', 'hosting', 'not-modelled', 'limits', 'webcontainer', 'print'],
    isFlat: true,
  },
];

/**
 * The area whose sidebar a page has. A page that isn't listed, such as an incident's, belongs where
 * the page at its top folder does. Teams' pages and Markdown labs are under Learn.
 */
export function areaOf(slug: string): AreaName {
  // The sidebar's ticks are part of a reader's progress.
  if (slug === 'progress') return 'learn';
  const [folder = ''] = slug.split('/');
  const part = parts.find(({ pages }) => pages.includes(slug) || pages.includes(folder));
  return part?.area ?? areas.find((area) => area.slug === folder)?.slug ?? 'learn';
}

/**
 * The labs of chapters that have several. Any other chapter's lab is named after the page's slug,
 * with `/` replaced by `-`.
 */
const severalLabs: Readonly<Record<string, readonly string[]>> = {
  'essentials/high-availability': [
    'essentials-single-node',
    'essentials-stacked',
    'essentials-external',
    'essentials-five-nodes',
  ],
  balancer: ['balancer', 'balancer-pair'],
};

/** The folders of labs/lessons/ that belong to a page, if they exist. */
export function labsOf(slug: string): readonly string[] {
  return severalLabs[slug] ?? [slug.replaceAll('/', '-')];
}

/** Sorts labs by their chapters. A lab that has no chapter yet goes last. */
export function compareLabs(a: string, b: string): number {
  const order = parts.flatMap(({ pages }) => pages.flatMap(labsOf));
  const placeOf = (lab: string) => (order.includes(lab) ? order.indexOf(lab) : order.length);
  return placeOf(a) - placeOf(b);
}

export const isCheckpoint = (slug: string): boolean => slug.startsWith('checkpoints/');

/** Reference and interactive pages, which are left out of the print version. */
export const excludedFromPrint: readonly string[] = parts
  .flatMap(({ area, label, pages }) =>
    area === 'learn' && !['Quick answers', 'Paths'].includes(label)
      ? pages.filter(isCheckpoint)
      : pages,
  )
  .filter((slug) => !['glossary', 'not-modelled', 'limits'].includes(slug));

export const isEssential = (slug: string): boolean => slug.split('/')[0] === 'essentials';

export const isAnswer = (slug: string): boolean => slug.split('/')[0] === 'answers';

/** Whether a page was added by the team that hosts the course. */
export const isFromTeam = (slug: string): boolean => slug.startsWith('team/');

/**
 * Sorts pages as Starlight's sidebar does: by `sidebar.order`, then by name. A folder takes the
 * lowest order of its pages.
 */
export function sortPages<T extends { readonly id: string }>(
  pages: readonly T[],
  orderOf: (page: T) => number | undefined,
): T[] {
  const places = (id: string): string[] =>
    id.split('/').map((_, at, names) => names.slice(0, at + 1).join('/'));
  const first = new Map<string, number>();
  for (const page of pages) {
    const order = orderOf(page) ?? Number.MAX_VALUE;
    for (const place of places(page.id)) {
      first.set(place, Math.min(order, first.get(place) ?? Number.MAX_VALUE));
    }
  }
  return pages.toSorted((a, b) => {
    const others = places(b.id);
    const at = places(a.id).findIndex((place, index) => place !== others[index]);
    // A folder's index page comes before the other pages in it.
    if (at === -1) return -1;
    const [one, other] = [places(a.id)[at] ?? '', others[at] ?? ''];
    return (first.get(one) ?? 0) - (first.get(other) ?? 0) || (one < other ? -1 : 1);
  });
}

/** Inserts the team's section after the chapters, just before the paths. */
export function withTeamSection<T extends { readonly label: string }>(
  course: readonly T[],
  team: T,
): T[] {
  const at = course.findIndex(({ label }) => label === 'Paths');
  return course.toSpliced(at, 0, team);
}

/**
 * Builds Starlight's sidebar config from the pages that exist: a group for each area, of which
 * route-data.ts keeps one. Starlight expands the section that contains the current page.
 *
 * @param team the label and directory of the team's pages, if there are any
 */
export function sidebarOf(
  isWritten: (slug: string) => boolean,
  team?: { readonly label: string; readonly directory: string },
): SidebarGroup[] {
  const group = (label: string, items: SidebarItem[]): SidebarGroup[] =>
    items.length > 0 ? [{ label, items, collapsed: true }] : [];
  const course = parts.map(({ area, isFlat, label, pages }) => {
    const written = pages.filter(isWritten);
    return { area, label, items: isFlat ? written : group(label, written) };
  });
  const own = team ? group(team.label, [{ autogenerate: { directory: team.directory } }]) : [];
  const sections = withTeamSection(course, { area: 'learn', label: '', items: own });
  const itemsOf = (name: AreaName): SidebarItem[] =>
    sections.flatMap<SidebarItem>(({ area, items }) => (area === name ? items : []));
  return [...new Set(parts.map(({ area }) => area))].flatMap((name) => group(name, itemsOf(name)));
}

interface SidebarGroup {
  label: string;
  items: SidebarItem[];
  collapsed: boolean;
}

type SidebarItem = string | SidebarGroup | { autogenerate: { directory: string } };
