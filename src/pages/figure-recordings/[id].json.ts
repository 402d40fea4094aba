/* A page downloads a figure's recording when the reader gets near it. */
import type { APIRoute, GetStaticPaths } from 'astro';
import { getCollection } from 'astro:content';
import { demoFigure } from '../../figures/scenes/scenes.ts';

export const getStaticPaths: GetStaticPaths = async () => {
  const text = (await getCollection('docs')).map(({ body }) => body).join('\n');
  const ids = new Set([...text.matchAll(/<Demo id="([^"]+)"/g)].map(([, id]) => id!));
  const paths = [];
  for (const id of ids) {
    if ('clips' in (await demoFigure(id))) paths.push({ params: { id } });
  }
  return paths;
};

export const GET: APIRoute = async ({ params }) => Response.json(await demoFigure(params['id']!));
