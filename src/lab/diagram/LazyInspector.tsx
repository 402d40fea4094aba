import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import type { LabSession } from '../session/lab-session.ts';
import type Inspector from '../inspector/Inspector.tsx';

/** Loads the inspector on first use, so that the first command doesn't wait for it. */
export default function LazyInspector({ session }: { session: LabSession }) {
  const loaded = useSignal<{ default: typeof Inspector } | undefined>(undefined);
  const { selected } = session.diagram;
  const isSelected = selected.value !== undefined;
  useEffect(() => {
    if (!isSelected) return;
    void import('../inspector/Inspector.tsx').then(
      (module) => (loaded.value = module),
      () => {
        selected.value = undefined;
        session.statusMessage.value =
          'The inspector couldn’t be loaded. Check your connection and reload.';
      },
    );
  }, [isSelected]);
  const Panel = loaded.value?.default;
  return Panel ? <Panel session={session} /> : null;
}
