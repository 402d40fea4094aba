import { linkTo } from '../../link-to.ts';
import type { StepStart } from './step-scenes.ts';

const downloads = new Map<string, Promise<readonly StepStart[]>>();

/** The cluster that a step begins with, in the example run. Only the course's chapters have one. */
export async function loadStart(lab: string, id: string): Promise<StepStart> {
  const download =
    downloads.get(lab) ?? fetch(linkTo(`/step-scenes/${lab}.json`)).then((reply) => reply.json());
  downloads.set(lab, download);
  download.catch(() => downloads.delete(lab));
  const starts: readonly StepStart[] = await download;
  return starts.find(({ step }) => step.id === id)!;
}
