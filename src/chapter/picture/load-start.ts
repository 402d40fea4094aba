import { applyPatch } from '../../../labs/host/protocol/scene-patch.ts';
import { linkTo } from '../../link-to.ts';
import type { StepStart } from './step-scenes.ts';

const downloads = new Map<string, Promise<readonly StepStart[]>>();

/** The cluster that a step begins with, in the example run. Only the course's chapters have one. */
export async function loadStart(lab: string, id: string): Promise<StepStart> {
  const download = downloads.get(lab) ?? downloadStarts(lab);
  downloads.set(lab, download);
  download.catch(() => downloads.delete(lab));
  const starts = await download;
  return starts.find(({ step }) => step.id === id)!;
}

async function downloadStarts(lab: string): Promise<readonly StepStart[]> {
  const reply = await fetch(linkTo(`/step-scenes/${lab}.json`));
  const steps = (await reply.json()) as { step: StepStart['step']; patch: unknown }[];
  let scene: unknown;
  return steps.map(({ step, patch }) => {
    scene = applyPatch(scene, patch);
    return { step, scene } as StepStart;
  });
}
