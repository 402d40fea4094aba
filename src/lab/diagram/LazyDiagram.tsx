import { useSignal } from '@preact/signals';
import type { ComponentType } from 'preact';
import { useEffect } from 'preact/hooks';
import type { LabSession } from '../session/lab-session.ts';

type Diagram = ComponentType<{ session: LabSession }>;

/** Loads only the diagram that a lab uses: the Raft ring, or the three Kubernetes views. */
export default function LazyDiagram({ session }: { session: LabSession }) {
  const loaded = useSignal<{ default: Diagram } | 'failed' | undefined>(undefined);
  useEffect(() => {
    const isEtcd = session.words.profile === 'etcd';
    void (isEtcd ? import('./ring/Ring.tsx') : import('./LiveDiagram.tsx')).then(
      (module) => (loaded.value = module),
      () => (loaded.value = 'failed'),
    );
  }, [session]);
  if (loaded.value === undefined) return <div class="q-diagram-frame" />;
  if (loaded.value === 'failed')
    return <p>The diagram couldn’t be loaded. Check your connection and reload.</p>;
  const View = loaded.value.default;
  return <View session={session} />;
}
