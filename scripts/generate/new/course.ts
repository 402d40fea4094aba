// `npm run new -- --course lab NAME`: creates a chapter of the course itself, with a working lab.
import { existsSync, readFileSync } from 'node:fs';
import { root, writeText } from '../../release/released/files.ts';
import { pageFiles } from '../../../src/curriculum/page-files.ts';

const LAB_FILES = ['steps.ts', 'lesson.ts', 'lesson.full.test.ts', 'files/hello.yaml'];

/** A new chapter starts at the end of the course's last part. */
export function pagePathOf(name: string): string {
  const chapters = [...pageFiles.values()].map((path) =>
    /^(content\/course\/.+)\/(\d+)-/.exec(path),
  );
  const [, part, number] = chapters.findLast((match) => match !== null)!;
  return `${part}/${Number(number) + 1}-${name}.mdx`;
}

/** The files of a new chapter, by their path from the project root. */
export function courseFilesOf(name: string): Map<string, string> {
  const words = name.replaceAll('-', ' ');
  const fill = (template: string): string =>
    readFileSync(new URL(`course/${template}`, import.meta.url), 'utf8')
      .replaceAll('%NAME%', name)
      .replaceAll('%TITLE%', words[0]!.toUpperCase() + words.slice(1))
      // The templates import from where they are, so that they're type-checked.
      .replaceAll('../../../../labs/lessons/', '../')
      .replaceAll('../../../../labs/', '../../')
      .replaceAll('../../../../tests/', '../../../tests/');
  return new Map([
    [pagePathOf(name), fill('chapter.mdx')],
    ...LAB_FILES.map((file) => [`labs/lessons/${name}/${file}`, fill(file)] as const),
  ]);
}

/** @returns why the name can't be used, if it can't */
export function checkCourseName(name: string): string | undefined {
  if (['team', 'incident'].includes(name)) return `'${name}' is reserved. Choose another name.`;
  const [, page] = [...pageFiles].find(([slug]) => slug.split('/')[0] === name) ?? [];
  const taken = page ?? [`labs/lessons/${name}`].find((path) => existsSync(root + path));
  return taken && `${taken} already exists. Choose another name.`;
}

export function createCourseLab(name: string): void {
  for (const [path, text] of courseFilesOf(name)) {
    writeText(path, text);
    console.log(`Created ${path}`);
  }
  console.log(`
Move the page to its part of content/course/, number it, and run \`npm run curriculum\`.
To preview the chapter, run \`npm run dev\` and open /${name}/.
To test its lab and its text, run \`npm run test:lab -- ${name}\`.
When it's finished, run \`npm run scenes -- ${name}\` and \`npm run record\`.`);
}
