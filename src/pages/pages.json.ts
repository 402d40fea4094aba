/* Every page that a Markdown file can link to, with what a path needs to know about it. */
import { readArticleChapters } from '../chapter/article/chapters.ts';
import { articlePathOf } from '../curriculum/article-path.ts';
import { listCoursePages } from '../progress/path/build-site-pages.ts';
import { readChangeRehearsals, readRehearsals } from '../runbooks/compose-rehearsal.ts';
import { readRunbooks } from '../runbooks/runbooks.ts';
import { readDocument } from '../../labs/host/markdown/read-document.ts';
import { outlineLab } from '../progress/lab-outline.ts';
import type { SitePage } from '../progress/path/site-pages.ts';

export async function GET(): Promise<Response> {
  const pages: Record<string, SitePage> = {
    ...(await listCoursePages()),
    '/lab/': { title: 'Markdown lab' },
    '/page/': { title: 'Markdown page' },
  };
  for (const { data, id } of await readArticleChapters()) {
    pages[articlePathOf(id)] = { title: data.title };
  }
  for (const { slug, title } of readRunbooks()) pages[`/${slug}/`] = { title };
  for (const { name, text, title } of [...readRehearsals(), ...readChangeRehearsals()]) {
    const reply = readDocument({ name, text });
    if ('mistake' in reply) throw new Error(`The rehearsal ${name}: ${reply.mistake.message}`);
    const id = `rehearse/${name}`;
    pages[`/${id}/`] = { title, labs: [outlineLab({ ...reply.lab.words, id })] };
  }
  return Response.json(pages);
}
