/*
 * Pages that were merged into others. Their URLs, anchors and diagram files are permanent, so each
 * still has a page, which forwards its query and fragment: see src/pages/[section]/[merged].astro.
 */

export interface MergedPage {
  readonly title: string;
  /** Where the page's own URL leads. */
  readonly into: string;
  /** Where each of its anchors leads. One that starts with `#` is on the page above. */
  readonly anchors: Readonly<Record<string, string>>;
  /** The SVG files that it offered, which the page above now has. */
  readonly diagrams?: readonly string[];
}

export const mergedPages: Readonly<Record<string, MergedPage>> = {
  'essentials/summary': {
    title: 'Kubernetes architecture on one page',
    into: '/start/#summary',
    anchors: {
      'control-plane-master-components': '#control-plane-master-components',
      'worker-node-components': '#worker-node-components',
      'from-kubectl-to-a-running-pod': '#from-kubectl-to-a-running-pod',
      'stacked-or-external-etcd': '#stacked-or-external-etcd',
      'try-your-first-incident': '#try-your-first-incident',
    },
  },
  'reference/control-plane': {
    title: 'Control plane (master) node reference',
    into: '/reference/components/',
    anchors: {
      components: '#control-plane-master-components',
      'how-they-work-together': '#how-a-pod-starts',
      'how-they-run': '#how-the-control-plane-runs',
      'further-reading': '#further-reading',
    },
    diagrams: ['kubernetes-architecture'],
  },
  'reference/worker-node': {
    title: 'Worker node reference',
    into: '/reference/components/#worker-node-components',
    anchors: {
      components: '#worker-node-components',
      'add-ons': '#add-ons',
      'how-a-pod-starts': '#how-a-pod-starts',
      'check-a-node': '#check-a-node',
      'further-reading': '#further-reading',
    },
    diagrams: ['kubelet-silent'],
  },
  'reference/high-availability': {
    title: 'High availability',
    into: '/reference/choosing-a-topology/',
    anchors: {
      'how-each-component-fails-over': '/reference/components/#how-each-component-fails-over',
      'etcd-quorum': '#how-many-etcd-members',
      'stacked-and-external-etcd': '#external-etcd',
      'what-ha-doesnt-cover': '#what-high-availability-doesnt-cover',
      'further-reading': '#further-reading',
    },
    diagrams: ['stacked-member', 'external-two-planes'],
  },
};

/** The slug of the page that has a page's text now, which is its own unless it was merged. */
export function currentSlugOf(slug: string): string {
  if (!Object.hasOwn(mergedPages, slug)) return slug;
  return mergedPages[slug]!.into.replace(/^\/|\/(#.*)?$/g, '');
}
