/* Picks the lab's value for one word, from how the runbook uses it. values.ts does the binding. */
import type { Call } from './calls.ts';
import { findKind, MEMBER_IDS, PORTS, type Place } from './inventory.ts';
import { parseKubectl } from './kubectl.ts';
import { guessPlace, IP_ADDRESS, isCalledControlPlane, type LabHosts } from './lab-hosts.ts';
import { findNeed } from './needs.ts';
import { findLogins } from './operands.ts';
import { describeName } from './placeholders.ts';
import type { Slot } from './slots.ts';
import { STATIC_POD, type Use } from './uses.ts';
import { guessFolder, guessRole, SAMPLE, VALUES } from './value-table.ts';

/** The value, which is empty if the lab has none, and what it is. */
export type Proposal = readonly [value: string, what: string];

/** The suffixes that controllers generate have no vowels. Runbooks also make some up. */
const GENERATED =
  /(?:-[\da-fx]{8,10}-\w{5}|(?:-(?:(?!http)[^\Waeiou]{5,10}|xx+|yy+|abc\w*|xyz\w*)){1,2})$/;
const REMOVED_HOST =
  'the host whose etcd member is removed. To change both, choose another member ID';

export class Proposals {
  readonly #uses: readonly Use[];
  readonly #calls: readonly Call[];
  readonly #created: ReadonlySet<string>;
  readonly #hosts: LabHosts;
  readonly #version: string;
  #memberCount = 0;

  constructor(
    uses: readonly Use[],
    created: ReadonlySet<string>,
    hosts: LabHosts,
    version: string,
  ) {
    this.#uses = uses;
    this.#calls = uses.flatMap(({ calls }) => calls);
    this.#created = created;
    this.#hosts = hosts;
    this.#version = version;
  }

  isKubeadmArgument(word: string): boolean {
    return this.#uses.some(({ calls }) =>
      calls.some(({ args, program }) => program === 'kubeadm' && args.includes(word)),
    );
  }

  slotsOf(text: string): Slot[] {
    return this.#uses.flatMap(({ slots }) => slots.filter(({ word }) => word.includes(text)));
  }

  forPlaceholder(placeholder: string): Proposal {
    const slots = this.slotsOf(placeholder);
    const name = describeName(placeholder);
    const version = slots.find(({ role }) => role === 'version');
    if (version) return this.forVersion(placeholder, version.word);
    if (slots.some(({ word }) => word.startsWith(`${placeholder}@`))) return VALUES.get('user')!;
    const roles = slots.flatMap(({ role, word }) => {
      if (role === 'pod' && STATIC_POD.exec(word)?.[2] === placeholder) return 'node';
      const isWhole = word.replace(/.*@/, '') === placeholder;
      return isWhole && !/^host:|^input/.test(role) ? role : [];
    });
    // Any other object can take a node's or a pod's name.
    const strictest = ['node', 'pod'].find((one) => roles.includes(one));
    const isForEtcd = slots.some(
      (one) => /^(?:cacert|cert|key)$/.test(one.role) && !one.word.includes('/etcd/'),
    );
    const folder = roles.every((one) => one === 'output')
      ? guessFolder(placeholder, isForEtcd)
      : undefined;
    const role = strictest ?? folder ?? roles[0] ?? guessRole(placeholder);
    // A name that is only looked up or called needn't be one of the cluster's hosts.
    const isOnlyCalled =
      slots.length > 0 && slots.every((one) => /^host:(?:80|443)?$/.test(one.role));
    if (role === 'node' && isOnlyCalled && !guessPlace(placeholder)) return ['', ''];
    const isServer = slots.some((slot) => slot.role === 'host:6443');
    if (/^(?:node|login|etcd-host)$/.test(role) || isServer) return this.forHost(placeholder);
    // A “path” that is read as it stands may well be a file.
    if (folder && !name.endsWith('path')) return VALUES.get(folder)!;
    if (role === 'member') return this.forMember();
    if (role === 'output') return [`/root/${name.replaceAll(' ', '-')}`, 'a path'];
    if (
      /^(?:unknown|certificatesigningrequest|volumeattachment)$/.test(role) ||
      placeholder.startsWith('{{<')
    )
      return ['', ''];
    if (roles.length === 0 && slots.some((one) => one.word === placeholder && one.role === 'input'))
      return ['', ''];
    const component = /etcd|api ?server|scheduler|controller manager/.exec(name)?.[0];
    if (role === 'pod' && component) {
      const pod = component.replace('api ', 'api').replace(' ', '-');
      return [`${pod === 'etcd' ? '' : 'kube-'}${pod}-cp-1`, 'a static pod'];
    }
    if (role === 'pod' && /core ?dns|kube proxy/.test(name) && this.#takesWorkload(placeholder)) {
      return [
        name.includes('dns') ? 'deployment/coredns' : 'daemonset/kube-proxy',
        'one of its pods',
      ];
    }
    const what = findKind(role) ? `the name of this ${role}` : 'any valid name';
    const isDeleted = role === 'namespace' && this.#isDeleted(placeholder);
    // It mustn't collide with an object that the cluster or the setup provides.
    if (this.#created.has(placeholder) || isDeleted) {
      if (findKind(role)) return [`${SAMPLE} ${name}`.trim().replaceAll(' ', '-'), what];
    }
    return VALUES.get(role) ?? [SAMPLE, what];
  }

  /** `kubectl logs` also takes a workload, which saves knowing its pod's generated name. */
  #takesWorkload(pod: string): boolean {
    const all = this.#uses.flatMap(({ calls }) =>
      calls.flatMap((call) => parseKubectl(call) ?? []),
    );
    return all
      .filter(({ args }) => args.join().includes(pod))
      .every(
        ({ args, namespace, verb }) =>
          verb === 'logs' && namespace === 'kube-system' && args.includes(pod),
      );
  }

  #isDeleted(name: string): boolean {
    const all = this.#uses.flatMap(({ calls }) => calls.map(parseKubectl));
    return all.some((one) => one?.verb === 'delete' && one.targets[0]?.name === name);
  }

  forHost(text: string): Proposal {
    const slots = this.slotsOf(text);
    const needs = [
      ...this.#listCallsAfterLogin(text).map((call) => findNeed(call)?.place),
      ...this.#calls.flatMap(
        (call) => (call.remote?.endsWith(text) && findNeed(call)?.place) || [],
      ),
      ...slots.map(({ role, word }): Place | undefined => {
        if (role === 'pod' && STATIC_POD.test(word)) return 'control-plane';
        return role === 'etcd-host' ? 'etcd' : PORTS.get(role.replace('host:', ''));
      }),
    ];
    const needed = needs.find((need) => need && need !== 'any' && need !== 'node');
    const isIntroduced = this.#uses.some(({ entry }) => isCalledControlPlane(text, entry.context));
    const named = isIntroduced ? 'control-plane' : guessPlace(text);
    const place = (named === 'node' ? undefined : named) ?? needed ?? 'node';
    const name = describeName(text);
    const all = this.#hosts.at(place);
    const isExample = /^[a-z\d]/.test(text);
    const isOther = place === 'node' ? /new|other|target|dest/ : /fail|dead|old|broken|remov/;
    // The other placeholders get the first node, which has to stay in the cluster.
    const usual = place === 'node' && this.#isDeleted(text) ? Math.min(1, all.length - 1) : 0;
    const numbered = all[Number(/\d+/.exec(name)?.[0]) - 1];
    const host =
      this.#hosts.pinned.get(text) ??
      (isExample
        ? this.#hosts.pair(text, place)
        : (numbered ?? all.at(isOther.test(name) ? -1 : usual)!));
    const what = this.#hosts.pinned.has(text) ? REMOVED_HOST : undefined;
    const isNodeName = slots.some(({ role }) => role === 'node' || role === 'pod');
    const isAddress = IP_ADDRESS.test(text) || (!isExample && /\b(?:v?ip|addr)/.test(name));
    return isAddress && !isNodeName
      ? [host.address, what ?? 'a host’s IP address']
      : [host.name, what ?? 'a node or host name'];
  }

  /** What follows each `ssh HOST` in its own block. */
  #listCallsAfterLogin(host: string): Call[] {
    let loginBlock: number | undefined;
    return this.#uses.flatMap(({ calls, entry }) => {
      const [first] = calls;
      if (!first || !/^(?:ssh|exit|logout)$/.test(first.program))
        return entry.blockLine === loginBlock ? calls : [];
      const isLogin = calls.length === 1 && findLogins(first)[0]?.endsWith(host);
      loginBlock = isLogin ? entry.blockLine : undefined;
      return [];
    });
  }

  forPod(name: string): Proposal {
    const [, component, node] = STATIC_POD.exec(name) ?? [];
    if (node !== undefined && !/^\d+$/.test(node)) {
      return [`${component}-${this.#hosts.pair(node, 'control-plane').name}`, 'a static pod'];
    }
    if (/^(?:coredns|kube-proxy)-/.test(name) && this.#takesWorkload(name))
      return this.forPlaceholder(name);
    return [name.replace(GENERATED, '-0'), 'a pod whose name was generated'];
  }

  /** Starts with the last member, because the commands themselves run on the first. */
  forMember(): Proposal {
    const members = this.#hosts.at('etcd').filter(({ role }) => role === 'control-plane');
    const ids = MEMBER_IDS.slice(1, members.length).toReversed();
    return [ids[this.#memberCount++ % ids.length] ?? '', 'an etcd member’s ID'];
  }

  /** @param word the whole argument, of which `text` may be a part */
  forVersion(text: string, word = text): Proposal {
    const what = 'a Kubernetes version, and this is the one in the lab’s package repository';
    const number = this.#version.slice(1);
    if (word !== text) return [number, what];
    const isPackage =
      !this.isKubeadmArgument(word) &&
      this.#uses.some(({ calls }) =>
        calls.some(({ args }) => args.some((arg) => arg.endsWith(`=${word}`))),
      );
    return [isPackage ? `${number}-1.1` : text.startsWith('1') ? number : this.#version, what];
  }
}
