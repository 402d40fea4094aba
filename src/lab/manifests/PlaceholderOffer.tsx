import { useComputed, useSignal } from '@preact/signals';
import type { LabSession } from '../session/lab-session.ts';
import { useLoaded } from '../../ui/use-loaded.ts';

/** Offers placeholders once an image has failed to pull. Only then is the note downloaded. */
export default function PlaceholderOffer({ session }: { session: LabSession }) {
  const declined = useSignal<readonly string[]>([]);
  // The course's steps use only images that the lab has. Any other is a mistake, which the task's
  // own feedback explains.
  const { id, markdown, steps } = session.words;
  const isChapter = steps.length > 0 && !markdown && !id.startsWith('team/');
  // Join the names into a string, so that this only re-renders when the images change.
  const names = useComputed(() => {
    if (isChapter) return '';
    const { hasPlaceholders, pods = [] } = session.scene.value?.cluster ?? {};
    const images = hasPlaceholders ? [] : pods.flatMap(({ unknownImages }) => unknownImages ?? []);
    return [...new Set(images)].sort().join(' ');
  }).value;
  const loaded = useLoaded('Part of the lab', () => import('./PlaceholderNote.tsx'), {
    isWanted: names !== '',
    key: names,
  });
  const images = names === '' ? [] : names.split(' ');
  const isDeclined = images.every((image) => declined.value.includes(image));
  if (isDeclined || session.words.teachesPullFailure || !session.isReady.value) return null;
  return typeof loaded === 'object' ? (
    <loaded.default session={session} images={images} onDecline={() => (declined.value = images)} />
  ) : null;
}
