import {
  crdKind,
  groupVersionOf,
  servedKindOf,
  type CustomResourceDefinition,
  type Kind,
  type KubeObject,
  type OwnerReference,
} from '../../api/index.ts';
import type { ControllerContext } from '../../client/controller/index.ts';
import { Informer } from '../../client/informer/informer.ts';

/**
 * Keeps one informer for each custom resource. It watches CRDs, whereas upstream polls discovery
 * every 30 seconds.
 */
export class CustomKinds {
  readonly #informers = new Map<string, { key: string; informer: Informer<KubeObject> }>();
  /**
   * Keyed by `group/kind`. A kind stays here after its CRD is deleted, so that dependents of its
   * objects can still be collected.
   */
  readonly #kinds = new Map<string, Kind>();

  watch(
    context: ControllerContext,
    follow: (kind: Kind, from: Informer<KubeObject>) => void,
  ): void {
    const sync = (
      { metadata: { name = '', uid } }: CustomResourceDefinition,
      kind?: Kind,
    ): void => {
      const key = `${uid}/${kind && groupVersionOf(kind)}`;
      const known = this.#informers.get(name);
      if (known?.key === key) return;
      this.#informers.delete(name);
      known?.informer.stop();
      // The old informer may miss the final deletions, so emit a deletion for each cached object.
      // That makes the garbage collector check their dependents.
      known?.informer.replace([]);
      if (!kind) return;
      const informer = new Informer(context.process, context.client, kind, { log: context.log });
      this.#informers.set(name, { key, informer });
      this.#kinds.set(`${kind.group}/${kind.kind}`, kind);
      follow(kind, informer);
    };
    context.informers.of(crdKind).onEvent({
      onAdd: (crd) => sync(crd, servedKindOf(crd)),
      onUpdate: (_old, crd) => {
        const kind = servedKindOf(crd);
        // Forget a kind with no served version, because a 404 wouldn't prove that an owner is gone.
        if (!kind) this.#kinds.delete(`${crd.spec.group}/${crd.spec.names.kind}`);
        sync(crd, kind);
      },
      onDelete: (crd) => sync(crd),
    });
  }

  kindOf({ apiVersion, kind }: OwnerReference): Kind | undefined {
    return this.#kinds.get(`${apiVersion.split('/')[0]}/${kind}`);
  }
}
