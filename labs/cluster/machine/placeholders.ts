import { Condition, type Kernel, type Wait } from '../kernel/index.ts';

/** The `imageID` in the status of a container that runs as a placeholder. */
export const PLACEHOLDER_IMAGE_ID = 'lab-placeholder';

/**
 * Whether placeholders stand in for the images that the lab doesn't have. Like the registry, this
 * is outside the cluster, so it also holds for nodes that are powered off or join later.
 */
export class PlaceholderSwitch {
  /** In an incident, a placeholder would hide the fault. */
  isLocked = false;
  #isOn = false;
  readonly #flipped = new Condition();

  get isOn(): boolean {
    return this.#isOn;
  }

  get changed(): Wait<void> {
    return this.#flipped.changed;
  }

  set(isOn: boolean): void {
    this.#isOn = isOn;
    this.#flipped.notify();
  }
}

const switches = new WeakMap<Kernel, PlaceholderSwitch>();

export function placeholdersOf(kernel: Kernel): PlaceholderSwitch {
  if (!switches.has(kernel)) switches.set(kernel, new PlaceholderSwitch());
  return switches.get(kernel)!;
}

/**
 * A wrong version of a cluster component must keep failing. So must the tag that the Kubernetes
 * Basics tutorial uses to show a failed rollout.
 */
export function canBePlaceholder(image: string): boolean {
  const component = /^registry\.k8s\.io\/(kube-[a-z-]+|etcd|coredns\/coredns)[:@]/;
  return !component.test(image) && !image.endsWith('/kubernetes-bootcamp:v10');
}
