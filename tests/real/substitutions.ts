/* Replaces the values in a procedure that can't be the same on a real cluster, such as versions. */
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

/** A real member that joined has an ID that depends on the time, unlike the simulator's. */
const MEMBER_IDS: Readonly<Record<string, string>> = {
  '74538ef5dc383e39': 'cp-2',
  fba3f9d21c819624: 'cp-3',
};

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
    return this.#replaceVersions(text).replaceAll(/\b[0-9a-f]{16}\b/g, (id) => {
      if (MEMBER_IDS[id] === undefined) return id;
      this.note('A member’s ID was looked up instead of typed.');
      return `$(ssh cp-1 etcdctl member list | grep ${MEMBER_IDS[id]} | cut -d, -f1)`;
    });
  }

  #replaceVersions(text: string): string {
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
