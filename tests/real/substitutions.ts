/* The packages are two minor versions behind the course, so version numbers have to be replaced. */
import { defaultSettings } from '../../labs/cluster/kernel/index.ts';
import { versionOf } from '../../labs/topology/generations.ts';
import type { TopologySpec } from '../../labs/topology/spec.ts';
import { KUBERNETES } from './software/index.ts';

const [previous, latest] = defaultSettings.kubernetes.slice(-2).map((name) => name.slice(1));
/** The course's releases, and those that run in their place. */
const RELEASES = new Map([
  [latest!, KUBERNETES.latest],
  [previous!, KUBERNETES.previous],
]);
const minorOf = (release: string): string => release.replace(/\.\d+$/, '');

/** Such as `1.34.3`. */
export function realVersionOf(topology: TopologySpec): string {
  return RELEASES.get(versionOf(topology).slice(1))!;
}

/** Collects what one run changed, so that its page can say so. */
export class Substitutions {
  readonly #notes = new Set<string>();

  get notes(): string[] {
    return [...this.#notes];
  }

  note(sentence: string): void {
    this.#notes.add(sentence);
  }

  apply(text: string): string {
    return text.replaceAll(/(?<![\d.])1\.\d+(\.\d+)?(?!\.?\d)/g, (found) => {
      for (const [course, real] of RELEASES) {
        if (found !== course && found !== minorOf(course)) continue;
        this.note(`Kubernetes ${course} in the commands and files became ${real}.`);
        return found === course ? real : minorOf(real);
      }
      return found;
    });
  }
}
