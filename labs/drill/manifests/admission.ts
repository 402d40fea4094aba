/* Rewrites a RuntimeClass and pod-level resources as fields that the lab's scheduler reads. */
import type { Container, PodSpec } from '../../cluster/api/index.ts';
import {
  addAmounts,
  pickAmounts,
  subtractAmounts,
  totalOf,
  valueOf,
  type Amounts,
} from '../../cluster/api/quota/index.ts';
import { printable } from './documents.ts';
import type { Inventory } from './inventory.ts';
import { IMAGE } from './pod.ts';

type FullPod = PodSpec & { runtimeClassName?: string; resources?: Container['resources'] };

interface RuntimeClass {
  readonly overhead?: { readonly podFixed?: Amounts };
  readonly scheduling?: Pick<PodSpec, 'nodeSelector' | 'tolerations'>;
}

interface Admitted {
  readonly pod: PodSpec;
  /** Why the result isn't what a real cluster would run. */
  readonly doubt?: string;
}

/** Source: plugin/pkg/admission/runtimeclass */
export function admit(whole: FullPod, namespace: string, inventory: Inventory): Admitted {
  const { runtimeClassName: name = '', nodeSelector = {}, tolerations = [] } = whole;
  const subject = `Its RuntimeClass \`${printable(name)}\``;
  const defined = name ? inventory.find('RuntimeClass', '', name)?.object : {};
  if (defined === undefined) {
    const doubt =
      `${subject} isn’t in the manifests, and may add overhead or restrict its nodes. Add the ` +
      'output of `kubectl get runtimeclass -o yaml`.';
    return { pod: whole, doubt };
  }
  const { overhead, scheduling } = defined as RuntimeClass;
  const pod = {
    ...whole,
    nodeSelector: { ...nodeSelector, ...scheduling?.nodeSelector },
    tolerations: [...tolerations, ...(scheduling?.tolerations ?? [])],
  };
  if (Object.entries(nodeSelector).some(([key, value]) => pod.nodeSelector[key] !== value)) {
    const effect = 'so the API server would refuse its pods. Make the two agree.';
    return { pod, doubt: `${subject} conflicts with its \`nodeSelector\`, ${effect}` };
  }
  const extra = addAmounts(findSharedRequests(whole), overhead?.podFixed ?? {});
  if (Object.keys({ ...extra, ...whole.resources?.limits }).length === 0) return { pod };
  const policy = inventory
    .list('LimitRange', 'ResourceQuota')
    .find(({ object }) => object.metadata.namespace === namespace)?.object.kind;
  if (policy !== undefined) {
    const doubt =
      `The drill can’t apply a ${policy} to \`overhead\` or pod-level \`resources\`. ` +
      `Leave out the ${policy} to test the rest.`;
    return { pod, doubt };
  }
  // Like overhead, the first sidecar counts on top of both the init containers and the others.
  const sidecar: Container = {
    name: 'drill-overhead',
    image: IMAGE,
    restartPolicy: 'Always',
    resources: { requests: { cpu: '0', memory: '0', ...extra } },
  };
  return { pod: { ...pod, initContainers: [sidecar, ...(pod.initContainers ?? [])] } };
}

/** The containers' total requests. A limit without a request is also the request. */
export function sumRequests(pod: Partial<PodSpec>): Amounts {
  return onlyPositive(sumWithZeros(pod));
}

function sumWithZeros({ containers = [], initContainers = [] }: Partial<PodSpec>): Amounts {
  const withDefaults = (container: Container): Container => {
    const { limits, requests } = container.resources ?? {};
    return { ...container, resources: { requests: { ...limits, ...requests } } };
  };
  return totalOf(
    { containers: containers.map(withDefaults), initContainers: initContainers.map(withDefaults) },
    'requests',
  );
}

/** What pod-level `resources` request beyond the containers' own requests. */
function findSharedRequests(pod: FullPod): Amounts {
  // The pod-level limit is the default only if no container has a request, even one of zero.
  const own = sumWithZeros(pod);
  const total = { ...pod.resources?.limits, ...own, ...pod.resources?.requests };
  return onlyPositive(subtractAmounts(total, own));
}

function onlyPositive(amounts: Amounts): Amounts {
  return pickAmounts(amounts, (name) => valueOf(amounts[name]) > 0n);
}
