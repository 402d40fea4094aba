/* What a phone draws in each step's text. Each scene is a patch to the one before it. */
import type { APIRoute, GetStaticPaths } from 'astro';
import { getCollection } from 'astro:content';
import { createPatch } from '../../../labs/host/protocol/scene-patch.ts';
import { designs } from '../../../labs/lessons/essentials-five-nodes/steps.ts';
import { sceneBefore, type StepStart } from '../../chapter/picture/step-scenes.ts';
import { labsOf } from '../../curriculum/chapters.ts';
import { loadLessonText } from '../../curriculum/load-steps.ts';
import { hasStepper } from '../../lab/session/page/stepper-page.ts';

export const getStaticPaths: GetStaticPaths = async () => {
  const chapters = await getCollection(
    'docs',
    ({ body, id }) => hasStepper(body) && !id.startsWith('team/'),
  );
  const labs = [...chapters.flatMap(({ id }) => labsOf(id)), ...designs.map(({ id }) => id)];
  return labs.map((lab) => ({ params: { lab } }));
};

export const GET: APIRoute = async ({ params }) => {
  const lesson = await loadLessonText(params['lab']!);
  const starts: StepStart[] = [];
  for (const step of lesson.steps) starts.push({ step, scene: await sceneBefore(lesson, step) });
  return Response.json(
    starts.map(({ step, scene }, at) => ({
      step,
      patch: createPatch(starts[at - 1]?.scene, scene),
    })),
  );
};
