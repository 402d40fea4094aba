/* The files that a chapter's labs need, as the build lists them: see scripts/build/lab-files.ts. */

/** Each is a file name in the folder of the page's worker. */
export interface LabFiles {
  readonly worker: string;
  /** What the worker's file imports. */
  readonly engine: readonly string[];
  /** What the worker and the page need before the cluster can boot. */
  readonly lesson: readonly string[];
  /** What the cluster's setup needs, after the boot. */
  readonly setup: readonly string[];
}

/** The URLs of the files that one of a page's labs needs, by default the one that it opens with. */
export function listLabFiles(page: Document, lesson?: string | null): string[] {
  const { labs, opens, worker } = page.querySelector<HTMLElement>('[data-labs]')?.dataset ?? {};
  const files = (JSON.parse(labs ?? '{}') as Record<string, LabFiles>)[lesson ?? opens ?? ''];
  if (files === undefined) return [];
  const folder = new URL(worker!, location.href);
  const names = [files.worker, ...files.engine, ...files.lesson, ...files.setup];
  return names.map((name) => new URL(name, folder).href);
}
