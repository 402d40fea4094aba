import { inertKinds, type Kind, type KubeObject, type MetaSelector } from '../../../api/index.ts';
import { never, select, type Task } from '../../../kernel/index.ts';
import { placeholdersOf } from '../../../machine/index.ts';
import {
  isBackedByPlaceholders,
  type CallTarget,
  type ServiceReference,
} from '../../extensions/call-service.ts';
import type { ExtensionContext } from '../../extensions/index.ts';
import type { WebhookView } from '../../extensions/views.ts';
import type { WatchCache } from '../../watch/cache.ts';

export interface WebhookRule {
  readonly operations: readonly string[];
  readonly apiGroups: readonly string[];
  readonly apiVersions: readonly string[];
  readonly resources: readonly string[];
  readonly scope?: '*' | 'Cluster' | 'Namespaced';
}

/** One entry of a configuration's `webhooks`, with its defaults filled in. */
export interface WebhookSpec {
  readonly name: string;
  readonly clientConfig: {
    readonly url?: string;
    readonly service?: ServiceReference & { readonly path?: string };
    readonly caBundle?: string;
  };
  readonly rules?: readonly WebhookRule[];
  readonly namespaceSelector?: MetaSelector;
  readonly objectSelector?: MetaSelector;
  readonly matchPolicy?: 'Equivalent' | 'Exact';
  readonly matchConditions?: readonly { readonly name?: string; readonly expression?: string }[];
  readonly failurePolicy: 'Fail' | 'Ignore';
  readonly timeoutSeconds: number;
  readonly reinvocationPolicy?: 'IfNeeded' | 'Never';
  readonly admissionReviewVersions: readonly string[];
}

export interface Webhook {
  /** Unique within the cluster, which a webhook's name needn't be. */
  readonly id: string;
  readonly spec: WebhookSpec;
  readonly view: { -readonly [Field in keyof WebhookView]: WebhookView[Field] };
}

/** The mutating kind, then the validating one. */
export const configurationKinds: readonly Kind[] = inertKinds.filter(({ kind }) =>
  kind.endsWith('WebhookConfiguration'),
);

export function webhooksOf(configuration: KubeObject): readonly WebhookSpec[] {
  return (configuration as { webhooks?: WebhookSpec[] }).webhooks ?? [];
}

export function targetOf({ clientConfig }: WebhookSpec): CallTarget {
  return clientConfig.service ?? clientConfig.url ?? '';
}

export function describeInactive(name: string): string {
  return `the lab doesn't call webhook "${name}", because placeholders stand in for its server`;
}

/** The webhooks that one API server knows about. */
export class Configurations {
  readonly #context: ExtensionContext;
  readonly #caches: readonly WatchCache[];
  #all: readonly Webhook[] = [];
  #changes = 0;

  constructor(context: ExtensionContext, plugins: ReadonlySet<string>) {
    this.#context = context;
    this.#caches = configurationKinds
      .filter(({ kind }) => plugins.has(kind.replace('WebhookConfiguration', 'AdmissionWebhook')))
      .map((kind) => context.registries.get(kind)!.cache);
    context.process.go(this.#followPlaceholders());
  }

  /** In the order of the calls: mutating first, then by the name of their configuration. */
  get all(): readonly Webhook[] {
    const changes = this.#caches.reduce((sum, cache) => sum + cache.changes, 0);
    if (changes !== this.#changes) this.#all = this.#caches.flatMap((cache) => this.#read(cache));
    this.#changes = changes;
    return this.#all;
  }

  /** Waits until the configurations have been listed once. Returns false if they haven't. */
  *sync(deadlineUs: number): Task<boolean> {
    for (const cache of this.#caches) if (cache.changes === 0) yield* cache.start(deadlineUs);
    return this.#caches.every((cache) => cache.changes > 0);
  }

  /** Whether placeholders back a webhook. It also brings the webhook's view up to date. */
  *isInactive({ spec, view }: Webhook): Task<boolean> {
    const isInactive = yield* isBackedByPlaceholders(this.#context, targetOf(spec));
    if (isInactive) Object.assign(view, { lastOutcome: 'inactive', detail: 'placeholder pods' });
    else if (view.lastOutcome === 'inactive')
      Object.assign(view, { lastOutcome: 'none', detail: '' });
    return isInactive;
  }

  #read(cache: WatchCache): Webhook[] {
    const type = cache.kind === configurationKinds[0] ? 'mutating' : 'validating';
    return cache.list('').flatMap(({ object }) =>
      webhooksOf(object).map((spec): Webhook => {
        const { name, failurePolicy } = spec;
        const id = `${type}/${object.metadata.name}/${name}`;
        const to = targetOf(spec);
        const target = typeof to === 'string' ? to : `${to.namespace}/${to.name}`;
        // Calls in flight update the old view, so keep the same object.
        const known = this.#all.find((one) => one.id === id)?.view;
        const view = known ?? { inFlight: 0, lastOutcome: 'none' as const, detail: '' };
        return {
          id,
          spec,
          view: Object.assign(view, { name, type, failurePolicy, target } as const),
        };
      }),
    );
  }

  /** Shows a webhook as inactive before any request has matched it. */
  *#followPlaceholders(): Task<void> {
    const { process } = this.#context;
    for (const cache of this.#caches) yield* cache.start(process.nowUs);
    const [first, second] = this.#caches;
    for (;;) {
      for (const webhook of this.all) yield* this.isInactive(webhook);
      const switched = placeholdersOf(process.kernel).changed;
      yield* select({ first: first?.changed ?? never, second: second?.changed ?? never, switched });
    }
  }
}
