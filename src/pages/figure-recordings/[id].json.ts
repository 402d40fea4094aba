/* A page downloads a figure's recording when the reader gets near it. */
import type { APIRoute, GetStaticPaths } from 'astro';
import { getCollection } from 'astro:content';
import { demoFigure, FRONT_PAGE_DEMO } from '../../figures/scenes/scenes.ts';

export const getStaticPaths: GetStaticPaths = async () => {
  const text = (await getCollection('docs')).map(({ body }) => body).join('\n');
  const named = [...text.matchAll(/<(?:Demo\s+id|Opening\s+demo)=["']([^"']+)/g)].map(
    ([, id]) => id!,
  );
  return [...new Set([FRONT_PAGE_DEMO, ...named])].map((id) => ({ params: { id } }));
};

export const GET: APIRoute = async ({ params }) => Response.json(await demoFigure(params['id']!));
