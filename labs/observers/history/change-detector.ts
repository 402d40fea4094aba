import { hash32, isCauseHidden } from '../../cluster/kernel/index.ts';
import type { Host, Kernel, Process, TraceEvent } from '../../cluster/kernel/index.ts';
import type { ProxyTranslation } from '../../cluster/proxy/iptables.ts';
import type { ComponentView } from '../scene.ts';

/** An API write, other than those that go on all the time and aren't drawn. */
const WRITE = /^http\/(?:POST|PUT|PATCH|DELETE) (?!.*\/(?:leases|events)\b)/;
/** The components whose state can change with no trace event, such as after a health check. */
const POLLED = /(?:^|\/)(?:etcd|kube-apiserver|haproxy|keepalived)$/;

/**
 * Tells whether a scene may have changed, for a small fraction of the cost of taking one. It misses
 * what only the passing of time changes, so callers also take a scene now and then regardless.
 */
export class ChangeDetector {
  readonly #kernel: Kernel;
  readonly #countsRevisions: boolean;
  #events = 0;
  #polled: readonly Process[] = [];
  #listedAtEvent = -1;

  /** @param countsRevisions False for Kubernetes, whose Leases write to etcd all the time. */
  constructor(kernel: Kernel, countsRevisions: boolean) {
    this.#kernel = kernel;
    this.#countsRevisions = countsRevisions;
    kernel.trace.observe((event) => {
      if (isChange(event)) this.note();
    });
  }

  note(): void {
    this.#events++;
  }

  /** A fingerprint to compare with an earlier one. Reading it doesn't affect later ones. */
  read(): string {
    if (this.#listedAtEvent !== this.#events) {
      this.#listedAtEvent = this.#events;
      this.#polled = this.#kernel.hosts.flatMap(({ processes }) =>
        [...processes.values()].filter(({ argv }) => POLLED.test(argv[0] ?? '')),
      );
    }
    // A refused edit changes no decision, so the rules announce neither it nor its removal.
    let fingerprint = `${this.#events} ${JSON.stringify(this.#kernel.rules.edits)}`;
    for (const process of this.#polled) fingerprint += process.state + this.#summarize(process);
    for (const host of this.#kernel.hosts) fingerprint += summarizeNetwork(host);
    return fingerprint;
  }

  #summarize(process: Process): string {
    const view = process.readView() as ComponentView | undefined;
    switch (view?.kind) {
      case 'etcd':
        return `${view.leaderId} ${view.hasNoSpace} ${this.#countsRevisions && view.revision}`;
      case 'apiserver':
        return String(view.isReady);
      case 'haproxy':
        return view.servers.map(({ isUsable }) => isUsable).join();
      case 'keepalived':
        return view.instances.map(({ state }) => state).join();
      default:
        return '';
    }
  }
}

const ruleHashes = new WeakMap<object, number>();

/** A component has started once it listens, and kube-proxy writes its rules after a delay. */
function summarizeNetwork({ netns }: Host): string {
  let summary = ` ${netns.listeners.size}`;
  for (const translation of netns.filter.translations) {
    if (translation.owner !== 'kube-proxy') continue;
    const { rules } = translation as ProxyTranslation;
    if (!ruleHashes.has(rules)) ruleHashes.set(rules, hash32(JSON.stringify(rules)));
    summary += ` ${ruleHashes.get(rules)}`;
  }
  return summary;
}

function isChange({ kind, what }: TraceEvent): boolean {
  // An incident's monitor writes every second, under a hidden cause.
  return kind === 'send' ? WRITE.test(what) && !isCauseHidden() : kind !== 'drop';
}
