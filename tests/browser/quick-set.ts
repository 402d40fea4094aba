/**
 * Matches "project file title tags" for the browser tests of `npm test`: those tagged @smoke, and
 * all in a spec that isn't named *.full.spec.ts.
 */
export const QUICK = /@smoke|^\s*(?:chromium|quick) (?!\S+\.full\.spec\.ts)/;
