// Works that were compiled or minified into a package before we got it, so that no bundler can see
// them. Their licenses are in texts/. Review an entry when you upgrade its package.

export interface EmbeddedWorks {
  /** The package's version when this list was made. Any other version fails the build. */
  readonly version: string;
  readonly names: readonly string[];
}

export const embeddedWorks: Readonly<Record<string, EmbeddedWorks>> = {
  '@jitl/quickjs-singlefile-browser-release-sync': {
    version: '0.32.0',
    names: ['emscripten', 'musl'],
  },
  // A port of RE2 that follows its Java version.
  re2js: { version: '2.10.0', names: ['re2j'] },
  // See pagefind_web/Cargo.toml and pagefind_ui/*/package.json in Pagefind's repository.
  pagefind: {
    version: '1.5.2',
    names: [
      ...['bit-set', 'minicbor', 'pagefind_microjson', 'snowball', 'wasm-bindgen', 'write-json'],
      ...['adequate-little-templates', 'bcp-47', 'mark.js', 'svelte'],
    ],
  },
};

/** Printed above a work's license. */
export const remarks: Readonly<Record<string, string>> = {
  comlink: 'The Apache License 2.0 is at the top of this file.',
  nginx: 'The labs contain only its default page.',
  pagefind_microjson:
    "Version 0.1.4, a fork of Robert Spencer's microjson, is compiled into the search engine\n" +
    '(pagefind/wasm.*.pagefind), which Quorate distributes unmodified. The source code is at\n' +
    'https://github.com/Pagefind/pagefind/tree/v1.5.2/pagefind_web and\n' +
    'https://docs.rs/crate/pagefind_microjson/0.1.4/source/.',
};

/** Packages that are published without a license file, and the package that has theirs. */
export const licensedWith: Readonly<Record<string, string>> = {
  '@pagefind/default-ui': 'pagefind',
};
