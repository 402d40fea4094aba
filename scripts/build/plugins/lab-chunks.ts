// The bundler splits the lab's UI into dozens of tiny chunks, one for each combination of lazily
// loaded panes that share some code. A lab needs them all before it can open, and they compress
// poorly, so this merges them. A page without a lab never has to load one of the lab's chunks.
// The UI of /stacked/ is 87 files and 232 kB gzipped, and would be 153 files and 255 kB.
import type { Plugin, Rolldown } from 'vite';

/** The sidebar loads this on every page. With Preact's chunk, `linkTo` would cost a page 9 kB. */
const PROGRESS = /\/src\/(?:link-to|progress\/passed-steps|ui\/plural|ui\/loading\/report)\.ts$/;
/** Every page's head loads this, for its `import()`. */
const PRELOAD = /vite\/preload-helper/;
/** What a page with a question loads up front. */
const QUESTIONS = /\/src\/questions\/(?:answers|choice|options|option-order|pending-\w+)\.ts$/;
/** What every page with a lab loads up front. */
const LOADER =
  /\/src\/(?:lab\/loader|chapter\/frame\/(?:start-)?frame|.*\/mark-saved-commands)\.ts$/;
/** The lab's UI, and small modules that a stepper shares with the panes that load later. */
const MOUNT_LAB = /\/src\/lab\/(?:\w+\/)?(?:mount-lab|Workspace|ApiStagesDock|views)\.tsx?$/;
/** Modules that run or draw a cluster without the rest of the lab's UI. */
const WITH_CORE =
  /\/(?:StepDrawing|diagram-image|draw-scene|SceneDiagram|(?:Step|Live)Picture)\.tsx?$/;
/** Modules that are only ever loaded together with the lab's UI. */
const WITH_LAB =
  /\/(?:mount-\w+|(?:connect|open)-lab|\w+-workspace|IncidentView|DiagnosisTerminal)\.tsx?$/;

/** The diagram's views. Labs, demos and figures each use a different part of them. */
const DIAGRAM = /\/src\/diagram\//;
/** What a lab draws first, and then the views that it loads once it's ready. */
const DIAGRAM_CHUNKS = { diagram: /\/LiveDiagram\.tsx$/, 'other-views': /\/other-views\.ts$/ };

/** Nearly every page that renders with Preact needs all of these. */
const PREACT = /\/(?:(?:preact|hooks|jsxRuntime|signals|signals-core)\.module\.js|CodeText\.tsx)$/;

export function labChunks(): Plugin {
  const chunkOf = new Map<string, string>();
  return {
    name: 'quorate:lab-chunks',
    apply: 'build',
    applyToEnvironment: ({ name }) => name === 'client',
    options: (options) => ({ ...options, preserveEntrySignatures: 'allow-extension' }),
    buildEnd() {
      const modules = [...this.getModuleIds()].flatMap((id) => this.getModuleInfo(id) ?? []);
      for (const [id, chunk] of assignChunks(modules)) chunkOf.set(id, chunk);
    },
    outputOptions: (options) => ({
      ...options,
      codeSplitting: {
        includeDependenciesRecursively: false,
        groups: [{ name: (id) => chunkOf.get(id) ?? null, debugName: 'lab' }],
      },
    }),
  };
}

function assignChunks(modules: readonly Rolldown.ModuleInfo[]): Map<string, string> {
  const byId = new Map(modules.map((module) => [module.id, module]));
  const matching = (pattern: RegExp): string[] => [...byId.keys()].filter((id) => pattern.test(id));
  const staticImports = (id: string): string[] => byId.get(id)?.importedIds ?? [];
  const importsOutsideLab = (id: string): string[] => [
    ...staticImports(id),
    ...(byId.get(id)?.dynamicallyImportedIds ?? []).filter(
      (target) => !WITH_LAB.test(target) && !WITH_CORE.test(target),
    ),
  ];
  const entries = modules.filter(({ isEntry }) => isEntry).map(({ id }) => id);
  const textEntries = entries.filter(
    (entry) => ![...reach([entry], staticImports)].some((id) => LOADER.test(id)),
  );
  const withoutLoader = reach(textEntries, importsOutsideLab);
  const withoutLab = reach(entries, importsOutsideLab);
  const core = reach(matching(WITH_CORE), importsOutsideLab);
  const importedBy = (root: RegExp): string[] => [...reach(matching(root), staticImports)];

  const chunks = new Map<string, string>();
  for (const id of importedBy(MOUNT_LAB)) {
    if (!withoutLab.has(id)) chunks.set(id, core.has(id) ? 'lab-core' : 'mount-lab');
    // Pages with a lab may also need these before it opens.
    else if (!withoutLoader.has(id)) chunks.set(id, 'lab-shared');
  }
  // A lab with only etcd mustn't need these chunks.
  const withEtcd = new Set(importedBy(/\/(?:Ring\.tsx|narration\/sentences\.ts)$/));
  for (const [chunk, root] of Object.entries(DIAGRAM_CHUNKS)) {
    for (const id of importedBy(root)) {
      if (!DIAGRAM.test(id) || id.endsWith('.css') || chunks.has(id)) continue;
      if (!withEtcd.has(id)) chunks.set(id, chunk);
      else if (chunk === 'diagram' && core.has(id) && !withoutLab.has(id))
        chunks.set(id, 'lab-core');
    }
  }
  // A figure loads the diagram's whole chunk, and `lab-shared` would bring the lab's loader along.
  const inDiagram = [...chunks.keys()].filter((id) => chunks.get(id) === 'diagram');
  for (const id of reach(inDiagram, staticImports)) {
    if (chunks.get(id) === 'lab-shared') chunks.delete(id);
  }
  for (const id of importedBy(LOADER)) if (!withoutLoader.has(id)) chunks.set(id, 'loader');
  for (const id of importedBy(PREACT)) chunks.set(id, 'preact');
  for (const id of importedBy(PROGRESS)) chunks.set(id, 'progress');
  for (const id of matching(PRELOAD)) chunks.set(id, 'progress');
  for (const id of matching(QUESTIONS)) chunks.set(id, 'questions');
  return chunks;
}

function reach(roots: readonly string[], next: (id: string) => string[]): Set<string> {
  const found = new Set(roots);
  for (const id of found) for (const target of next(id)) found.add(target);
  return found;
}
