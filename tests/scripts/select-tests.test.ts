import { existsSync, readdirSync } from 'node:fs';
import { posix } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import type { Project } from '../../scripts/test/changed/dependents.ts';
import { features, sharedSpecs, simulatorSpecs } from '../../scripts/test/changed/feature-table.ts';
import { readImportGraph } from '../../scripts/test/changed/import-graph.ts';
import { specName } from '../../scripts/test/changed/select-browser-tests.ts';
import { selectChecks } from '../../scripts/test/changed/select-checks.ts';
import { selectTests } from '../../scripts/test/changed/select-tests.ts';
import { listDeepTests } from '../../scripts/test/deep/index.ts';
import { hashProjectFiles } from '../../scripts/test/runner/project-files.ts';

/** A small project with the real one's shape: each file's text, then what it imports. */
const sources: Record<string, [text: string, ...imports: string[]]> = {
  'content/course/3-high-availability/2-leases.mdx': [''],
  'content/reference/6-glossary.mdx': [''],
  'docs/cli.md': [''],
  'labs/cluster/raft.ts': [''],
  'labs/designer/findings.ts': [''],
  'labs/host/node/node.ts': ['', 'labs/designer/findings.ts'],
  'labs/incidents/catalogue/no-room.ts': [''],
  'labs/incidents/index.ts': ['import.meta.glob', 'labs/incidents/catalogue/no-room.ts'],
  'labs/lessons/kit/checks/checks.ts': [''],
  'labs/lessons/index.ts': [
    'import.meta.glob',
    'labs/lessons/kit/checks/checks.ts',
    'labs/lessons/leases/lesson.ts',
    'labs/lessons/wish/lesson.ts',
  ],
  'labs/lessons/leases/lesson.ts': ['', 'labs/lessons/leases/shop.ts'],
  'labs/lessons/leases/shop.ts': [''],
  'labs/lessons/wish/lesson.ts': ['', 'labs/lessons/leases/shop.ts'],
  'labs/lessons/wish/lesson.test.ts': ['', 'labs/lessons/wish/lesson.ts', 'tests/chapter-text.ts'],
  'playwright.config.ts': ['', 'scripts/test/browsers/chromium.mjs'],
  'scripts/test/browsers/chromium.mjs': [''],
  'src/runbooks/compose-rehearsal.ts': ["from 'node:fs'; read('content/practice/rehearsals')"],
  'src/document/run/Run.tsx': ['', 'src/lab/timeline/rewind.ts'],
  'src/lab/timeline/rewind.ts': [''],
  'src/ui/Menu.tsx': [''],
  'tests/browser/designer.full.spec.ts': [''],
  'tests/browser/pages.full.spec.ts': ['', 'tests/sampling.ts'],
  'tests/browser/reload.full.spec.ts': ["goto('/glossary/#pod')"],
  'tests/browser/sheet.full.spec.ts': ['', 'labs/lessons/wish/lesson.ts'],
  'tests/browser/timeline.full.spec.ts': [''],
  'tests/built.test.ts': [`import './${'built-site.mjs'}'`],
  'tests/causes.test.ts': ["import { allIncidents } process.env['QUORATE_INCIDENT']"],
  'tests/chapter-text.ts': ["readdirSync('content')"],
  'tests/cli.test.ts': [
    "spawn('labs/host/node/node.ts'); read('docs/cli.md', 'tests/lessons.test.ts')",
  ],
  'tests/sampling.ts': ["process.env['DEEP']"],
  'tests/fixtures/known.json': [''],
  'tests/lessons.test.ts': [
    'import { selectedLessons }',
    'labs/lessons/index.ts',
    'tests/chapter-text.ts',
  ],
  'tests/opens-leases.test.ts': ["findLesson('leases')", 'labs/lessons/index.ts'],
  'tests/raft.test.ts': ["from 'fast-check'; new URL('fixtures/'); 'leases'"],
  'tests/rewind.test.ts': ['', 'src/lab/timeline/rewind.ts', 'src/runbooks/compose-rehearsal.ts'],
  'tests/setup.ts': ["process.env['DEEP']", 'labs/cluster/raft.ts'],
  'tests/unknown/data.json': [''],
};

const project: Project = {
  files: Object.keys(sources),
  imports: new Map(
    Object.entries(sources).flatMap(([file, [, ...imports]]) =>
      /\.(tsx?|mdx)$/.test(file) ? [[file, imports]] : [],
    ),
  ),
  read: (file) => sources[file]![0],
};

const shortName = (file: string): string => posix.basename(file).split('.')[0]!;

function select(...changed: string[]) {
  const { nodeTests, specs, ...rest } = selectTests(changed, project);
  return { ...rest, node: nodeTests.map(shortName).sort(), specs: specs.map(shortName) };
}

const everyNodeTest = project.files
  .filter((file) => file.endsWith('.test.ts'))
  .map(shortName)
  .sort();
const everySpec = ['designer', 'pages', 'reload', 'sheet', 'timeline'];

describe('a change to', () => {
  test('a lesson runs the tests of that lab, its users and its page', () => {
    expect(select('labs/lessons/leases/lesson.ts')).toMatchObject({
      node: ['built', 'cli', 'lessons', 'opens-leases'],
      labs: ['leases'],
      specs: ['pages'],
      pages: ['/leases/'],
    });
  });

  test('a lesson and its scenes’ hashes runs the same tests as the lesson alone', () => {
    const lesson = 'labs/lessons/leases/lesson.ts';
    expect(select(lesson, 'labs/scene-hashes.txt')).toEqual(select(lesson));
  });

  test('a file that two lessons import runs both', () => {
    const { labs, node } = select('labs/lessons/leases/shop.ts');
    expect(labs).toEqual(['leases', 'wish']);
    expect(node).toContain('lesson');
  });

  test('a page runs its lab and the specs that visit it, but no other lesson’s tests', () => {
    expect(select('content/course/3-high-availability/2-leases.mdx')).toMatchObject({
      node: ['built', 'cli', 'lessons'],
      labs: ['leases'],
    });
    expect(select('content/reference/6-glossary.mdx')).toMatchObject({
      labs: [],
      specs: ['pages', 'reload'],
    });
  });

  test('a lesson and the code that all lessons share runs every lab', () => {
    for (const shared of ['labs/lessons/kit/checks/checks.ts', 'tests/chapter-text.ts']) {
      expect(select('labs/lessons/leases/lesson.ts', shared).labs, shared).toBeUndefined();
    }
  });

  test('a lesson and unrelated code still runs only that lab', () => {
    const changed = ['labs/lessons/leases/lesson.ts', 'labs/designer/findings.ts', 'docs/cli.md'];
    expect(select(...changed).labs).toEqual(['leases']);
  });

  test('a lab and the simulator still tests that lab thoroughly', () => {
    const labs = [
      'content/course/3-high-availability/2-leases.mdx',
      'labs/incidents/catalogue/no-room.ts',
    ];
    expect(select(...labs, 'labs/cluster/raft.ts')).toMatchObject({
      labs: undefined,
      subjects: ['leases', 'incident/no-room', '/leases/'],
    });
  });

  test('a file that code in src/ reads runs the tests of that code', () => {
    const { node } = select('content/practice/rehearsals/new.md');
    // The others read everything in content/.
    expect(node).toEqual(['built', 'cli', 'lesson', 'lessons', 'rewind']);
  });

  test('a file that a spec or Playwright’s configuration imports runs those specs', () => {
    expect(select('labs/lessons/wish/lesson.ts').specs).toEqual(['sheet']);
    expect(select('scripts/test/browsers/chromium.mjs').specs).toEqual(everySpec);
  });

  test('an incident runs only that incident', () => {
    expect(select('labs/incidents/catalogue/no-room.ts')).toMatchObject({
      node: ['built', 'causes'],
      incidents: ['no-room'],
      pages: ['/incidents/no-room/'],
    });
  });

  test('code that the setup file loads runs every Node test', () => {
    expect(select('labs/cluster/raft.ts')).toMatchObject({
      node: everyNodeTest,
      labs: undefined,
      incidents: undefined,
      specs: ['reload'],
    });
  });

  test('a program’s imports runs the tests that start it', () => {
    expect(select('labs/designer/findings.ts')).toMatchObject({
      node: ['built', 'cli'],
      specs: ['designer'],
    });
  });

  test('a UI feature runs its specs, and those of the features that import the file', () => {
    expect(select('src/lab/timeline/rewind.ts')).toMatchObject({
      node: ['built', 'rewind'],
      specs: ['sheet', 'timeline'],
    });
  });

  test('UI code that isn’t in the table runs every spec and page', () => {
    expect(select('src/ui/Menu.tsx')).toMatchObject({
      specs: everySpec,
      pages: undefined,
    });
  });

  test('a fixture or a manual page runs only the tests that read it', () => {
    expect(select('tests/fixtures/known.json')).toMatchObject({ node: ['raft'], specs: [] });
    expect(select('tests/fixtures/deleted.json').node).toEqual(['raft']);
    expect(select('docs/cli.md')).toMatchObject({ node: ['cli'], specs: [] });
  });

  test('code that the page checks import runs them on every page', () => {
    expect(select('tests/sampling.ts')).toMatchObject({ specs: ['pages'], pages: undefined });
  });

  test.each([
    'package-lock.json',
    'vitest.config.ts',
    'scripts/test/runner/run-tests.ts',
    'new-folder/a.ts',
    'tests/unknown/data.json',
  ])('%s runs everything', (untraced) => {
    expect(select('docs/cli.md', untraced)).toEqual({
      node: everyNodeTest,
      labs: undefined,
      incidents: undefined,
      specs: everySpec,
      pages: undefined,
      needsAllBrowsers: true,
      subjects: [],
      untraced,
    });
  });
});

test.each([
  ['docs/cli.md', false, ['format']],
  ['labs/cluster/raft.ts', false, ['format', 'lint', 'types']],
  ['src/lab/deleted.ts', false, ['lint', 'types', 'Astro types']],
  [
    'content/course/3-high-availability/2-leases.mdx',
    true,
    ['format', 'links', 'browser support', 'sizes'],
  ],
  ['command/quorate.mjs', true, ['check']],
])('a change to %s selects its checks', (file, hasSite, names) => {
  const { onSite, onSource } = selectChecks([file], project, hasSite);
  expect([...onSource, ...onSite].map(({ name }) => name)).toEqual(names);
});

test('the tests nearest to a change come first', () => {
  expect(selectTests(['labs/cluster/raft.ts'], project).nodeTests[0]).toBe('tests/raft.test.ts');
});

test('the deep set has the files that take a sample or use random seeds', () => {
  expect(listDeepTests(project).map(shortName).sort()).toEqual(['pages', 'raft']);
});

test('the feature table names every spec, and only folders and specs that exist', () => {
  const specs = readdirSync('tests/browser', { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.spec.ts'))
    .map((file) => specName(file.replaceAll('\\', '/')));
  const named = [
    ...sharedSpecs,
    ...simulatorSpecs.flatMap(([, names]) => names),
    ...features.flatMap((feature) => feature.specs),
  ];
  expect(new Set(named)).toEqual(new Set(specs));
  const folders = features.flatMap((feature) => feature.folders);
  expect(folders.filter((folder) => !existsSync(`src/${folder}`))).toEqual([]);
});

test('the graph has the imports of pages, components and globs, but not of types', async () => {
  const expected = {
    'content/course/3-high-availability/5-external.mdx': 'src/chapter/stepper/Stepper.astro',
    'src/site/LessonLab.astro': 'src/lab/loader.ts',
    'labs/lessons/overload/lesson.ts': 'labs/lessons/overload/files/audit.sh',
    'labs/lessons/index.ts': 'labs/lessons/quorum/lesson.ts',
  };
  const hashes = Object.entries(hashProjectFiles()).filter(([file]) => file in expected);
  vi.stubEnv('NODE_ENV', undefined);
  onTestFinished(() => void vi.unstubAllEnvs());
  const graph = await readImportGraph(Object.fromEntries(hashes));
  expect(process.env['NODE_ENV'], 'the build inherits this').toBeUndefined();
  for (const [file, imported] of Object.entries(expected)) {
    expect(graph.get(file), file).toContain(imported);
  }
  expect(graph.get('labs/lessons/index.ts')).not.toContain('labs/lessons/kit/definition/lesson.ts');
});
