import { downloaded } from './modules/index.ts';
import type { Parts } from './parts.ts';
import type { OpenRequest } from './protocol/protocol.ts';
import type { Lab } from './session.ts';

/** @throws if the host has no such lab, or can't download it */
export async function findLab(
  { file, lesson: id }: Pick<OpenRequest, 'file' | 'lesson'>,
  parts: Parts,
): Promise<Lab> {
  if (file) {
    const { compileLab } = await downloaded('Markdown labs', import('./markdown/index.ts'));
    return compileLab(file);
  }
  const lab =
    parts.labs.find(({ words }) => words.id === id) ??
    parts.findPlayground?.(id) ??
    (await parts.loadLesson?.(id));
  if (lab) return lab;
  const known = parts.labs.map(({ words }) => words.id).join(', ');
  throw new Error(`There is no lab named '${id}'. Labs: ${known}.`);
}
