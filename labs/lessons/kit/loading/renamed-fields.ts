/** As a property, a key or a destructured name, but not as a word in a sentence. */
const RENAMED = /(?:\.|\[['"])(outfit|guests)\b|[{,\n]\s*(outfit|guests)\s*[:,}=]/;

/**
 * Importing a name that's gone fails by itself. A field that's gone would only read as undefined,
 * and a check could then pass a step that wasn't done. So this searches the lab's source for one.
 */
export function findRenamedField(lessonFile: string): string | undefined {
  const { globSync, readFileSync } = process.getBuiltinModule('node:fs');
  const { dirname, join } = process.getBuiltinModule('node:path');
  const folder = dirname(lessonFile);
  for (const file of globSync('*.ts', { cwd: folder })) {
    const found = RENAMED.exec(readFileSync(join(folder, file), 'utf8'));
    if (found === null) continue;
    const field = found[1] ?? found[2];
    return `${file} uses the field \`${field}\`, which was renamed. See the upgrade steps in CHANGELOG.md`;
  }
  return undefined;
}
