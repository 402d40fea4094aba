/* The clusters in the checkpoints' diagram questions. The browser draws them to fit its window. */
import type { APIRoute, GetStaticPaths } from 'astro';
import { sceneAfter } from '../../../figures/scenes/scenes.ts';
import { sceneName, type QuestionFigure } from '../../../../content/checkpoint-question.ts';
import { checkpointQuestions } from '../../../practice/pool.ts';

export const getStaticPaths: GetStaticPaths = () => {
  const figures = checkpointQuestions.flatMap(({ figure }) => figure ?? []);
  const byName = new Map(figures.map((figure) => [sceneName(figure), figure]));
  return [...byName].map(([name, figure]) => ({ params: { name }, props: { figure } }));
};

export const GET: APIRoute<{ figure: QuestionFigure }> = async ({ props: { figure } }) =>
  Response.json(await sceneAfter(figure.lesson, figure.after));
