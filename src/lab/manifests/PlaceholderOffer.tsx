import { useComputed, useSignal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import type { LabSession } from '../session/lab-session.ts';
import type PlaceholderNote from './PlaceholderNote.tsx';

/** Offers placeholders once an image has failed to pull. Only then is the note downloaded. */
export default function PlaceholderOffer({ session }: { session: LabSession }) {
  const declined = useSignal<readonly string[]>([]);
  // Join the names into a string, so that this only re-renders when the images change.
  const names = useComputed(() => {
    const { hasPlaceholders, pods = [] } = session.scene.value?.cluster ?? {};
    const images = hasPlaceholders ? [] : pods.flatMap(({ unknownImages }) => unknownImages ?? []);
    return [...new Set(images)].sort().join(' ');
  }).value;
  const note = useSignal<typeof PlaceholderNote | undefined>(undefined);
  useEffect(() => {
    if (names === '') return;
    import('./PlaceholderNote.tsx').then(
      (module) => (note.value = module.default),
      () => undefined,
    );
  }, [names]);
  const images = names === '' ? [] : names.split(' ');
  const isDeclined = images.every((image) => declined.value.includes(image));
  if (isDeclined || session.words.teachesPullFailure || !session.isReady.value) return null;
  const Note = note.value;
  return Note ? (
    <Note session={session} images={images} onDecline={() => (declined.value = images)} />
  ) : null;
}
