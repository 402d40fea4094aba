/*
 * The layers of the code, lowest first:
 *
 *   rules → kernel, api → encoding, logging → machine, flags → net → client → components → shell
 *     → topology → observers → lessons → incidents → markdown → adapt → demos → designer
 *     → host → drill → the site (src and content, whose own layers are in site-layers.ts)
 *
 * A file may import only from lower layers. Components never import each other, and only the wiring
 * in labs/topology imports a component's code. Everything else reaches it over the simulated
 * network, so that a partition really isolates it. Types may be imported from any lower layer,
 * because they don't exist at run time. The site may import only the listed lab modules, so that
 * the simulator never ends up in a text page's bundle. Tests, including those in a lesson's folder,
 * may import anything, and no layer may import them.
 */
import { findImports, resolveImport, type Import } from './imports.ts';
import { at, isTest } from './source.ts';
import type { Rule } from './source.ts';

interface Location {
  layer: number;
  /** The unit whose files may import each other: `kernel`, `controllers/deployment`, `shell`… */
  unit: string;
}

/** The folders of labs/cluster/ below the components, lowest layer first. */
const libraries = [
  ['kernel', 'api'],
  ['encoding', 'logging'],
  ['machine', 'flags'],
  ['net'],
  ['client'],
];
const components = libraries.length;
const layerNames = [
  ...libraries.map(([first]) => first),
  ...['components', 'shell', 'topology', 'observers', 'lessons', 'incidents', 'markdown'],
  ...['adapt', 'demos', 'designer', 'host', 'drill', 'src'],
];
const componentNames = [
  ...['etcd', 'apiserver', 'scheduler', 'kubelet', 'proxy', 'network', 'balancer'],
  ...['keepalived', 'images', 'dns'],
];

/** The messages between the page and a lab, and their framing. */
const protocol = /^labs\/host\/protocol\//;
/** A lesson's text, and the playgrounds' names. Like the protocol, they import only types. */
const lessonSteps =
  /^labs\/(?:lessons\/(?:(?:kit\/)?[\w*-]+\/steps|\w+\/cluster-name)|topology\/action)\.ts$/;
/** Pages get only the text of other lessons' steps: see scripts/build/plugins/lesson-text.ts. */
const loadedWhole = /^labs\/lessons\/(?:landing|playground|kit\/\w+)\/(?:steps|cluster-name)\.ts$/;
/** Designs and their reports, which the designer's page and `quorate drill` share. */
const designer = /^labs\/designer\//;
/** src/figures/ may import this module, since the build draws figures by running a lab. */
const figureHost = /^labs\/host\/scene\.ts$/;
/**
 * An allowed import, as [importer, target]: incident pages are built from summaries that leave out
 * the causes.
 */
const incidentList = ['src/curriculum/incidents/catalogue.ts', 'labs/host/incident/summaries.ts'];
/** The programs that start a drill: the `quorate` command, and the designer's workers. */
const drillEntry = /^labs\/host\/(?:node\/node|worker\/(?:drill|manifests)-worker)\.ts$/;
/** An allowed import: quizzes are checked against the released questions at build time. */
const questions = [
  'src/progress/questions/storage-keys.ts',
  'labs/lessons/*/released/questions.json',
];
const interpreter = /^labs\/shell\/(?:bash|editor)\//;
const wiring = /^labs\/topology\/(?:cluster|profiles\/[\w-]+|kubernetes\/[\w-]+)\.ts$/;
/**
 * These files may import components, so that the diagram explains scheduling, eviction and proxy
 * rules with the same code that decides them.
 */
const observers = ['inside/rules/stages', 'state/scheduling', 'state/services'].map(
  (name) => `labs/observers/${name}.ts`,
);
/** The nine rules import nothing, so every layer may import them. */
const rules = /^labs\/rules\//;
/** The facts of a scene, and their words. */
const account = /^labs\/observers\/account\//;
/** A drill runs the scheduler's plugins outside any cluster, to try many placements cheaply. */
const explorer = 'labs/drill/placement/placement.ts';
const worker = /^labs\/host\/worker\/[\w-]+-worker\.ts$/;
/** etcdutl works on a stopped member's files, not over the network, so it needs etcd's code. */
const offline: [folder: RegExp, file: string] = [
  /^labs\/shell\/etcdutl\//,
  'labs/cluster/etcd/offline.ts',
];

/** The npm packages that lab code may import, by folder. All others are banned. */
const packages: [folder: RegExp, name: RegExp][] = [
  [/^labs\/shell\//, /^unbash$/],
  [/^labs\/shell\/regex\//, /^re2js$/],
  [/^labs\/cluster\/apiserver\/custom-resources\/pattern\.ts$/, /^re2js$/],
  [
    /^labs\/(?:lessons\/kit\/teams\/team|incidents\/index|host\/incident\/download-lab)\.ts$/,
    /^#team\//,
  ],
  [/^labs\/(?:shell\/node|host\/rules)\//, /^sucrase$/],
  [/^labs\/host\/records\/releases\//, /^(?:unbash|re2js|sucrase|@jitl\/quickjs-.*)$/],
  [/^labs\/(?:markdown|adapt)\//, /^(?:mdast(?:-util-[\w-]+)?|micromark-extension-gfm|yaml)$/],
  [/^labs\/(?:markdown|drill\/manifests|host\/node)\//, /^#encoding$/],
  [/^labs\/host\/quickjs\//, /^@jitl\/quickjs-/],
  [/^labs\/(?:host\/node|host\/webcontainer|drill\/command)\//, /^node:/],
  [/^labs\/host\/runner\//, /^(?:node:.*|sucrase)$/],
  [/^labs\/host\/serve\//, /^(?:node:.*|node-forge|ws)$/],
];

export const checkLayers: Rule = (source) => {
  if (isTest(source.path)) return [];
  const from = locate(source.path);
  if (from === undefined) {
    return /^labs\/.*\.tsx?$/.test(source.path)
      ? [`${source.path}:1: not in any layer; the folders are listed in tests/tidy/layers.ts`]
      : [];
  }
  return findImports(source).flatMap((found) => {
    const why = checkImport(source.path, from, found);
    return why === undefined ? [] : [at(source, found.node, why)];
  });
};

function checkImport(path: string, from: Location, found: Import): string | undefined {
  const target = resolveImport(path, found.specifier);
  if (target === undefined) return checkPackage(path, found.specifier);
  if (isTest(target)) return 'only a test may import a test or its helpers';
  if (rules.test(target)) return undefined;
  const to = locate(target);
  if (to === undefined) return undefined;
  if (from.layer >= layerNames.indexOf('src')) return checkPage(path, target, to, found);

  if (!found.typeOnly && protocol.test(path) && !protocol.test(target)) {
    return 'pages load the protocol, so it may import only types from other modules';
  }
  if (!found.typeOnly && loadedWhole.test(path) && !lessonSteps.test(target)) {
    return "pages load a lesson's steps.ts, so it may import only types from other modules";
  }
  if (!found.typeOnly && account.test(path) && !account.test(target)) {
    return 'pages load the account, so it may import only types from other modules';
  }
  const isLight = designer.test(target) || lessonSteps.test(target);
  if (!found.typeOnly && designer.test(path) && !isLight) {
    return 'pages load the designer, so it may import only types from other modules';
  }
  if (interpreter.test(path) && isProgram(target)) {
    return 'the interpreter must find programs on the PATH, not import them';
  }
  if (isWithin(from, to)) return undefined;
  if (drillEntry.test(path) && to.unit === 'drill') return undefined;
  if (from.layer === components && to.layer === components) {
    return `components communicate only over the network: ${from.unit} may not import ${to.unit}`;
  }
  if (to.layer >= from.layer) {
    return `only lower layers may be imported: ${from.unit} may not import ${to.unit}`;
  }
  // The tables of on-demand modules name a component's code without running it.
  if (/^labs\/host\/modules\/(?:kubernetes|shell)\.ts$/.test(path)) return undefined;
  if (path === explorer && to.unit === 'scheduler') return undefined;
  if (offline[0].test(path) && target === offline[1]) return undefined;
  if (
    to.layer === components &&
    !found.typeOnly &&
    !wiring.test(path) &&
    !observers.includes(path)
  ) {
    return `only labs/topology may import a component; call ${to.unit} over the network`;
  }
  return undefined;
}

function checkPage(path: string, target: string, to: Location, found: Import) {
  if (to.layer === layerNames.indexOf('src')) return undefined;
  if (found.worker) {
    return worker.test(target)
      ? undefined
      : 'a page may start only the workers in labs/host/worker';
  }
  const allowed = [protocol, account, lessonSteps, designer];
  if (allowed.some((pattern) => pattern.test(target))) return undefined;
  if (path.startsWith('src/figures/') && figureHost.test(target)) return undefined;
  // These read procedures and topologies while the site is built. No page loads them.
  if (path.startsWith('src/tested/') || path === 'src/figures/topologies.ts') return undefined;
  // It lists the steps of the rehearsals, which are Markdown labs.
  if (path === 'src/pages/pages.json.ts') return undefined;
  if (path === questions[0] && target === questions[1]) return undefined;
  if (path === incidentList[0] && target === incidentList[1]) return undefined;
  return "from labs/, a page may import only the host's protocol and a lesson's steps.ts";
}

function checkPackage(path: string, specifier: string): string | undefined {
  if (!path.startsWith('labs/')) return undefined;
  const allowed = packages.some(([folder, name]) => folder.test(path) && name.test(specifier));
  return allowed
    ? undefined
    : `${specifier} isn't in the list of packages that lab code may import`;
}

/** Files directly in controllers/ may import the individual controllers, which they assemble. */
function isWithin(from: Location, to: Location): boolean {
  return (
    from.unit === to.unit || (from.unit === 'controllers' && to.unit.startsWith('controllers/'))
  );
}

/** regex/ is a library that programs and the interpreter share. */
function isProgram(target: string): boolean {
  return /^labs\/shell\/(?!regex\/)[^/]+\//.test(target) && !interpreter.test(target);
}

function locate(path: string): Location | undefined {
  const [top = '', second = '', third = '', fourth = '', fifth] = path.split('/');
  if (top === 'src' || top === 'content') return { layer: layerNames.indexOf('src'), unit: top };
  if (top !== 'labs') return undefined;
  if (rules.test(path)) return { layer: -1, unit: second };
  if (second !== 'cluster') {
    const layer = layerNames.indexOf(second);
    return layer > components && layer < layerNames.indexOf('src')
      ? { layer, unit: second }
      : undefined;
  }
  const layer = libraries.findIndex((folders) => folders.includes(third));
  if (layer >= 0) return { layer, unit: third };
  if (componentNames.includes(third)) return { layer: components, unit: third };
  if (third !== 'controllers') return undefined;
  const unit = fifth === undefined ? third : `${third}/${fourth}`;
  return { layer: components, unit };
}
