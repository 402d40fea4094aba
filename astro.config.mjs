import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { defineConfig } from 'astro/config';
import preact from '@astrojs/preact';
import starlight from '@astrojs/starlight';
import { buildTarget, buildTargetPlugin } from './scripts/build/supported-browsers.ts';
import { BundledPackages } from './scripts/build/licenses/bundled-packages.ts';
import { siteNotices } from './scripts/build/licenses/site-notices.ts';
import { buildProgress } from './scripts/build/plugins/build-progress.ts';
import { compressedAssets } from './scripts/build/plugins/compressed-assets.ts';
import { figureScenes } from './scripts/build/plugins/figure-scenes.ts';
import { finishSite } from './scripts/build/plugins/finish-site.ts';
import { lazyPrefetch } from './scripts/build/plugins/lazy-prefetch.ts';
import { inlineScripts } from './scripts/build/plugins/inline-scripts.ts';
import { isolation } from './scripts/build/isolation.mjs';
import { labChunks } from './scripts/build/plugins/lab-chunks.ts';
import { labProgram } from './scripts/build/plugins/lab-program.mjs';
import { lessonText } from './scripts/build/plugins/lesson-text.ts';
import { markdownSteps } from './scripts/build/plugins/markdown.mjs';
import { loadOwnSettings } from './scripts/build/own-settings.mjs';
import { plainCode } from './scripts/build/plugins/plain-code.ts';
import { scrolledCode } from './scripts/build/plugins/scrolled-code.mjs';
import { isJoined } from './scripts/build/plugins/shared-styles.ts';
import { readBase, readSite } from './scripts/build/site-base.mjs';
import { teamLabs } from './scripts/build/plugins/team-labs.mjs';
import { teamLinks } from './scripts/build/plugins/team-links.mjs';
import { teamAlias } from './scripts/build/team-alias.mjs';
import { teamPages } from './src/curriculum/team-folder.ts';
import { teamPagesForTests } from './scripts/build/plugins/team-pages.ts';
import { workerBundles } from './scripts/build/plugins/worker-bundles.ts';
import { sidebarOf } from './src/curriculum/sidebar.ts';

// The origin for canonical links and the sitemap, if whoever hosts the site has set one.
const site = readSite();

/**
 * A sitemap needs absolute URLs, so a build without an origin has none. Starlight adds its sitemap
 * integration unless one with this name is already configured.
 */
const noSitemap = { name: '@astrojs/sitemap', hooks: {} };

const quickJs = '@jitl/quickjs-singlefile-browser-release-sync';

/** The Markdown parser runs in a worker, but this package's build for browsers needs the DOM. */
const entityDecoder = 'decode-named-character-reference';

const markdownPackages = [
  'mdast-util-from-markdown',
  'mdast-util-gfm',
  'micromark-extension-gfm',
  'yaml',
];

const own = loadOwnSettings();
const bundled = new BundledPackages();

export default defineConfig({
  ...(site && { site }),
  base: readBase(),
  trailingSlash: 'ignore',
  server: { headers: isolation, host: '127.0.0.1' },
  integrations: [
    teamPagesForTests(),
    buildProgress(),
    starlight({
      title: own.name,
      description: 'Kubernetes architecture beside a control plane that runs, and breaks.',
      markdown: { processedDirs: ['./content/', `./${teamPages}/`] },
      routeMiddleware: './src/site/route-data.ts',
      customCss: [
        'tokens',
        'fonts',
        'controls',
        'site',
        'navigation',
        'figure',
        'glossary',
        'links',
        'run',
        'quiz',
        'notice',
        'offscreen',
        'print',
        'embed',
        'forced-colors',
      ].map((sheet) => `./src/styles/${sheet}.css`),
      favicon: '/favicon.svg',
      disable404Route: true,
      pagefind: false,
      head: [
        ['light', '#fdfdfc'],
        ['dark', '#0f1a1d'],
      ].map(([theme, content]) => ({
        tag: 'meta',
        attrs: { name: 'theme-color', media: `(prefers-color-scheme: ${theme})`, content },
      })),
      expressiveCode: {
        plugins: [scrolledCode, plainCode],
        defaultProps: { overridesByLang: { 'sh,bash,shell,log,yaml': { wrap: true } } },
        // Code is shown as the terminals are: dark in both themes.
        themes: ['github-dark'],
        styleOverrides: {
          codeBackground: 'var(--q-terminal-bg)',
          codeForeground: 'var(--q-terminal-fg)',
          borderColor: 'var(--q-terminal-edge)',
          borderRadius: 'var(--q-radius)',
          codeFontSize: '0.84rem',
          frames: {
            shadowColor: 'transparent',
            terminalBackground: 'var(--q-terminal-bg)',
            // On a phone, a long title would run into the dots.
            terminalTitlebarDotsOpacity: '0',
          },
        },
      },
      components: {
        Footer: './src/site/Footer.astro',
        Head: './src/site/Head.astro',
        Header: './src/site/navigation/Header.astro',
        Hero: './src/landing/Hero.astro',
        PageFrame: './src/site/navigation/PageFrame.astro',
        PageTitle: './src/site/PageTitle.astro',
        Search: './src/search/Search.astro',
        Sidebar: './src/site/navigation/Sidebar.astro',
        SiteTitle: './src/site/navigation/SiteTitle.astro',
        SkipLink: './src/site/navigation/SkipLink.astro',
        TwoColumnContent: './src/site/TwoColumnContent.astro',
      },
      sidebar: sidebarOf(
        existsSync(teamPages) ? { label: own.chapters, directory: teamPages } : undefined,
      ),
    }),
    // Babel is for components that reload while they are written, and it's slow. So it skips the
    // engine, and a build leaves JSX to the bundler.
    preact({
      include: ['**/*.tsx'],
      babel: { ignore: [() => process.env.NODE_ENV === 'production'] },
    }),
    markdownSteps(),
    own.integration,
    teamLabs(),
    figureScenes(),
    siteNotices(bundled),
    finishSite(),
    teamLinks(),
    compressedAssets(),
    ...(site ? [] : [noSitemap]),
  ],
  vite: {
    resolve: {
      alias: { ...teamAlias, [entityDecoder]: fileURLToPath(import.meta.resolve(entityDecoder)) },
    },
    // Found only once a lab runs, it would have the served page load again.
    optimizeDeps: {
      include: [
        ...markdownPackages,
        '@exodus/bytes/encoding-browser.js',
        're2js',
        'sucrase',
        'unbash',
        `${quickJs}/emscripten-module`,
        `${quickJs}/ffi`,
      ],
    },
    plugins: [
      labProgram([bundled.plugin()]),
      labChunks(),
      workerBundles(),
      lessonText(),
      inlineScripts(),
      lazyPrefetch(),
      buildTargetPlugin(),
    ],
    build: {
      target: buildTarget,
      assetsInlineLimit: isJoined,
      // Astro marks every .mdx page with a directive of its own, which the bundler would report.
      rolldownOptions: { checks: { moduleLevelDirective: false } },
    },
  },
});
