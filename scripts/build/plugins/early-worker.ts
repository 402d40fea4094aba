// Starts a chapter's lab worker from the top of the page's head. Module scripts run only after the
// page is parsed and its styles have loaded, and the cluster can boot on another core meanwhile.
// The script is added after the build, when the worker's file name is known.
import { fileURLToPath } from 'node:url';
import type { LabFiles } from '../../../src/lab/session/lab-files.ts';
import { readOutline } from '../../../src/lab/session/opening/outline.ts';
import { escapeAttribute, type HtmlEditor } from '../../../src/ui/edit-html.ts';
import { listFiles } from '../built-site.mjs';
import { findLabFiles } from '../lab-files.ts';
import { initialScripts } from '../page-scripts.ts';
import { bundleInline } from './inline-scripts.ts';

const SCRIPT = fileURLToPath(
  new URL('../../../src/lab/first-frame/start-worker.ts', import.meta.url),
);

/** Returns the function that adds the script to a page, if that page needs it. */
export async function prepareEarlyWorker(
  site: string,
  base: string,
): Promise<(page: HtmlEditor) => void> {
  const { code } = await bundleInline(SCRIPT);
  const files = listFiles(site, '_astro/');
  return (page) => {
    const { root } = page;
    const lesson = root.querySelector('div[data-lesson][data-profile]')?.attrs['data-lesson'];
    // The playground picks its cluster in the browser.
    if (lesson === undefined || lesson === 'playground') return;
    // A team's page opens a course lab with its own step markers.
    if (!lesson.startsWith('team/') && root.querySelector('[data-step]')) return;
    const outline = readOutline(root);
    const inPages = outline.pages.flatMap(({ lab }) => lab ?? []);
    const scripts = initialScripts(site, root);
    const labs: Record<string, LabFiles> = {};
    for (const id of new Set([lesson, ...inPages])) {
      const worker = files.find((file) =>
        file.startsWith(`_astro/${outline.profiles[id]}-worker-`),
      );
      labs[id] = findLabFiles(site, id, worker!, scripts);
    }
    // With one lab, the page makes no difference to the worker.
    const needed = Object.keys(labs).length > 1 ? outline : { ...outline, pages: [] };
    const data = Object.entries({
      worker: `${base}_astro/${labs[lesson]!.worker}`,
      opens: inPages[0] ?? lesson,
      labs: JSON.stringify(labs),
      outline: JSON.stringify(needed),
    }).map(([name, value]) => `data-${name}="${escapeAttribute(value)}"`);
    // The script reads the window's width, which this tag changes.
    const viewport = root.querySelector('meta[name=viewport]')!;
    page.insertAfter(viewport, `<script ${data.join(' ')}>${code}</script>`);
  };
}
