// Vite bundles each `?worker&url` import on its own, so every worker that runs a Kubernetes cluster
// would bring its own engine and on-demand modules, at 6 MB each. Here they're entries of one
// bundle. The etcd worker stays separate, which lets it leave out the exports that it doesn't use.
import type { Plugin, Rolldown } from 'vite';

/** Its imports make up the engine, so that it needs no other file. */
const MAIN = 'kubernetes-worker.ts';
/** These import the engine, and the few on-demand chunks that they need from the start. */
const GUESTS = ['kubernetes-vip-worker.ts', 'drill-worker.ts'];

const URL_QUERY = '?worker&url';
const WORKER = /(?:host\/worker\/[\w-]+|\/etcd)-worker\.ts$/;
const LESSON_HELPERS = /lessons\/kit\/\w+\/(?:checks|file-reader|specs|starts)\.ts$/;

const isGuest = (id: string): boolean => GUESTS.some((guest) => id.endsWith(`/worker/${guest}`));
const beside = (id: string, file: string): string => id.replace(/[^/]*$/, file);

export function workerBundles(): Plugin {
  /** From each guest's source file to its built one. */
  const guestFiles = new Map<string, string>();
  return {
    name: 'quorate:worker-bundles',
    enforce: 'pre',
    config: () => ({
      worker: {
        format: 'es',
        plugins: () => [withGuests(guestFiles), importAtOnce()],
        // This warning only means that the machine was busy.
        rolldownOptions: { checks: { bundlerTimings: false }, output: { codeSplitting } },
      },
    }),
    load: {
      filter: { id: /-worker\.ts\?worker&url$/ },
      async handler(id) {
        const { base, command } = this.environment.config;
        const source = id.slice(0, -URL_QUERY.length);
        if (command !== 'build' || !isGuest(source)) return undefined;
        await this.load({ id: beside(source, MAIN) + URL_QUERY });
        const url = base.replace(/\/?$/, '/') + guestFiles.get(source)!;
        return `export default ${JSON.stringify(url)};`;
      },
    },
  };
}

/**
 * A worker's own file only imports: Safari runs it again for whoever imports from it, and the
 * programs, which come later, share much with the engine.
 */
const codeSplitting: Rolldown.CodeSplittingOptions = {
  groups: [
    { name: engineChunk, debugName: 'engine', priority: 1 },
    // Each lesson uses most kinds of check, which compress poorly as separate chunks.
    { name: 'tasks', test: /\/kit\/tasks\/(?!kinds\/pods|index)/ },
    // On its own, it's the same file in both bundles.
    { name: 'quickjs-wasm', test: /\/quickjs-singlefile-.*\/emscripten-module/ },
  ],
};

/**
 * The engine chunk holds what a worker imports statically. It also takes the helpers that lessons
 * share, which would otherwise cost a round trip after the lesson has arrived. The etcd worker
 * imports each of its lessons through that lesson's etcd-worker.ts.
 */
function engineChunk(id: string, graph: Rolldown.ChunkingContext): string | null {
  const importers = graph.getModuleInfo(id)?.importers ?? [];
  const isImported = importers.some((importer) => WORKER.test(importer) && !isGuest(importer));
  return isImported || LESSON_HELPERS.test(id) ? 'engine' : null;
}

function withGuests(guestFiles: Map<string, string>): Plugin {
  return {
    name: 'quorate:guest-workers',
    options(options) {
      const { input } = options;
      if (typeof input !== 'string' || !input.endsWith(`/${MAIN}`)) return undefined;
      return { ...options, input: [input, ...GUESTS.map((guest) => beside(input, guest))] };
    },
    generateBundle(_, bundle) {
      for (const file of Object.values(bundle)) {
        if (file.type !== 'chunk' || !isGuest(file.facadeModuleId ?? '')) continue;
        const { code, facadeModuleId, fileName } = file;
        guestFiles.set(facadeModuleId!, fileName);
        // Vite takes the alphabetically first entry for the worker, and copies the other files.
        delete bundle[fileName];
        this.emitFile({ type: 'asset', fileName, source: code });
      }
    },
  };
}

/** A worker's file also imports what its imports do, or each level would cost a round trip. */
function importAtOnce(): Plugin {
  return {
    name: 'quorate:import-at-once',
    renderChunk(code, chunk, _, { chunks }) {
      if (!chunk.isEntry) return undefined;
      const needed = new Set(chunk.imports);
      for (const file of needed) for (const next of chunks[file]!.imports) needed.add(next);
      const indirect = [...needed].filter((file) => !chunk.imports.includes(file));
      // At the end, they don't change the order in which the modules run.
      return code + indirect.map((file) => `\nimport '${file.replace(/^.*\//, './')}';`).join('');
    },
  };
}
