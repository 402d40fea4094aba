import { useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import type { LabSession } from '../session/lab-session.ts';
import type * as parts from './parts.ts';

interface Props {
  session: LabSession;
  part: keyof typeof parts;
}

/** Only the playground for manifests downloads these parts. */
export default function LazyManifests({ session, part }: Props) {
  const loaded = useSignal<typeof parts | 'failed' | undefined>(undefined);
  useEffect(() => {
    if (!session.words.takesManifests) return;
    import('./parts.ts').then(
      (module) => (loaded.value = module),
      () => (loaded.value = 'failed'),
    );
  }, [session]);
  if (loaded.value === undefined) return null;
  if (loaded.value === 'failed') {
    return (
      <p role="alert">Part of the lab couldn’t be loaded. Check your connection and reload.</p>
    );
  }
  const Part = loaded.value[part];
  return <Part session={session} />;
}
