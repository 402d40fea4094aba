import { lessons } from '../../../labs/lessons/index.ts';
import { planFigures, readMdxFiles } from '../../build/plugins/figure-scenes.ts';

/** What the course's pages draw, and every lesson, since tests and teams may draw any step. */
export function listCommittedKeys(): string[] {
  const drawn = planFigures(readMdxFiles(['content'])).keys();
  return [...new Set([...lessons.map(({ words }) => words.id), ...drawn])];
}

/** A key's folder in labs/lessons/, or `demos`. `npm run scenes` takes these names. */
export function labOfKey(key: string): string {
  return key.split('/')[0]!;
}
