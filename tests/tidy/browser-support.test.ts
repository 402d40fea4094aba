// Tests the check in scripts/check/browsers/, which `npm run check` runs on the project.
import { readFileSync } from 'node:fs';
import { resolveConfig } from 'vite';
import { describe, expect, test } from 'vitest';
import { scriptsOf } from '../../scripts/check/browsers/browser-code.ts';
import { checkScripts } from '../../scripts/check/browsers/check-scripts.ts';
import { checkStyles } from '../../scripts/check/browsers/check-styles.ts';
import {
  buildTarget,
  buildTargetPlugin,
  supportedBrowsers,
} from '../../scripts/build/supported-browsers.ts';

test('the README promises the supported browsers', () => {
  const readme = readFileSync('README.md', 'utf8').toLowerCase();
  for (const [name, version] of Object.entries(supportedBrowsers)) {
    expect(readme).toMatch(new RegExp(String.raw`${name}\s${version}\b`));
  }
});

test('scripts are built for the supported browsers, not Astro’s default of esnext', async () => {
  const environments = { client: { build: { target: 'esnext' } } };
  const config = await resolveConfig(
    { configFile: false, environments, plugins: [buildTargetPlugin()] },
    'build',
  );
  expect(config.environments['client']?.build.target).toEqual(buildTarget);
});

describe('scripts', () => {
  const cases: [code: string, reported?: string][] = [
    ['URL.canParse(text)', 'URL.canParse'],
    ['const { canParse } = URL', 'URL.canParse'],
    ['Promise.withResolvers()', 'Promise.withResolvers'],
    ['Object.groupBy([], String)', 'Object.groupBy'],
    ['Array.fromAsync([])', 'Array.fromAsync'],
    ['AbortSignal.any([])', 'AbortSignal.any'],
    ['new Intl.DurationFormat()', 'Intl.DurationFormat'],
    ['requestIdleCallback(run)', 'requestIdleCallback'],
    ['window.requestIdleCallback(run)', 'requestIdleCallback'],
    ['new Set([1]).union(other)', 'Set.union'],
    ['imported.names.isSubsetOf(other)', 'Set.isSubsetOf'],
    ['const keys = new Map().keys(); keys.map(String)', 'Iterator.map'],
    ['imported.nodes.values().some(Boolean)', 'Iterator.some'],
    ['imported.walk(1).filter(Boolean)', 'Iterator.filter'],
    ['document.body.checkVisibility()', 'Element.checkVisibility'],
    ['document.startViewTransition(run)', 'Document.startViewTransition'],
    ["document.addEventListener('scrollend', run)", 'Document.onscrollend'],
    ['if (typeof URL.canParse === "function") URL.parse(text)', 'URL.parse'],
    ['if (typeof URL.canParse === "function") URL.canParse(text)'],
    ["if ('requestIdleCallback' in window) requestIdleCallback(run)"],
    ['document.startViewTransition?.(run)'],
    ['[2, 1].toSorted().map(String); [...new Map().keys()].map(String)'],
    ['imported.take(1); Object.values(imported).map(String)'],
    ['const scheduler = { union: 1 }; scheduler.union'],
  ];
  const head = "import { imported } from './own.ts'; export function run(text: string) {\n";
  const own =
    'export class Own {\n  *walk(n: number): Generator<number> {}\n  take(n: number) {}\n}';
  const script = "<script>\nURL.canParse('');\n</script>";
  const component = `---\nURL.parse('');\n---\n<p>URL.parse</p>\n${script}`;
  const findings = checkScripts(
    new Map([
      ...cases.map(([code], at): [string, string] => [`src/${at}.ts`, `${head}${code};\n}`]),
      ['src/own.ts', own],
      ['src/Page.astro.ts', scriptsOf(component)],
      ['labs/cluster/sets.ts', 'export const none = new Set().difference(new Set());'],
    ]),
  );
  const findingsIn = (path: string): string[] => findings.filter((one) => one.startsWith(path));

  test.each(cases.map(([code, reported], at) => ({ at, code, reported })))(
    '$code → $reported',
    ({ at, reported }) => {
      const names = findingsIn(`src/${at}.ts:`).map((finding) => finding.split(' ')[1]);
      expect(names).toEqual(reported === undefined ? [] : [reported]);
    },
  );

  test('a component’s scripts and the simulator are checked too', () => {
    expect([...findingsIn('src/Page'), ...findingsIn('labs/')]).toEqual([
      'src/Page.astro.ts:6: URL.canParse is missing in chrome 114',
      'labs/cluster/sets.ts:1: Set.difference is missing in firefox 125, chrome 114',
    ]);
  });
});

test.each<[css: string, reported?: string]>([
  ['a{grid-template-rows:subgrid}', 'a: grid-template-rows: subgrid is missing in chrome 114'],
  ['a{field-sizing:content}', 'field-sizing'],
  ['a{--ink:light-dark(red,blue)}', 'light-dark()'],
  ['a{color:rgb(from red r g b)}', 'rgb(from)'],
  ['a{width:2rcap}', 'rcap'],
  ['a{user-select:none}', 'user-select'],
  ['a:state(on){color:red}', ':state'],
  ['a{b{color:red}}', 'nesting'],
  ['@starting-style{a{opacity:0}}', '@starting-style'],
  ['@media (scripting:enabled){a{color:red}}', 'scripting'],
  ['a{color:red;color:light-dark(var(--a),blue)}', 'light-dark()'],
  ['@supports (display:grid){a{grid-template-rows:subgrid}}', 'subgrid'],
  ['@supports (grid-template-rows:subgrid){a{grid-template-rows:subgrid}}'],
  ['a{grid-template-rows:auto;grid-template-rows:subgrid}'],
  ['@supports (anchor-scope:--a){a{anchor-name:--a}}'],
  ['a{-webkit-user-select:none;user-select:none}'],
  ['a:is([b=":state"]){content:"light-dark()";height:1dvh}'],
])('styles: %s', (css, reported) => {
  const expected = reported === undefined ? [] : [expect.stringContaining(reported)];
  expect(checkStyles(css)).toEqual(expected);
});
