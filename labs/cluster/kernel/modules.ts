/*
 * Code that is loaded on demand. When a program asks for a module that isn't loaded, the kernel
 * stalls at that exact point until the host supplies it. No virtual time passes and no other thread
 * runs, so the trace doesn't depend on what was loaded when.
 */
import { startOperation } from './cpu.ts';
import type { Task, Wait } from './wait.ts';

/**
 * Each module's exports, by name. labs/host/modules/kubernetes.ts adds the members by declaration
 * merging, so lower layers get the types without importing the host.
 */
export interface OnDemandModules {}

/** The modules that have been loaded, by name. They hold no state, so all kernels share them. */
export const loadedModules = new Map<string, unknown>();

/** Returns a module's exports without waiting, or undefined if it isn't loaded yet. */
export function findLoadedModule<Name extends keyof OnDemandModules>(
  name: Name,
): OnDemandModules[Name] | undefined {
  return loadedModules.get(name) as OnDemandModules[Name] | undefined;
}

export class ModuleRequest implements Wait<void> {
  readonly name: string;

  constructor(name: string) {
    this.name = name;
  }

  arm(): never {
    throw new Error(`The request for module '${this.name}' must be yielded to the kernel.`);
  }
}

/** Returns the exports of a module listed in `labs/host/modules/`. */
export function* loadModule<Name extends keyof OnDemandModules>(
  name: Name,
): Task<OnDemandModules[Name]> {
  while (!loadedModules.has(name)) yield new ModuleRequest(name);
  // Reset the work count even if the module was already loaded. Pausing to load it resets the count
  // too, and a command must hit the same limits either way.
  startOperation();
  return findLoadedModule(name)!;
}

/**
 * Code outside the simulation that drives the kernel. It yields the name of each module that must
 * be loaded before it can continue.
 */
export type HostTask<T = void> = Generator<string, T, void>;

/** Runs a host task to its end. Every module it needs must be loaded already. */
export function runPreloaded<T>(task: HostTask<T>): T {
  const step = task.next();
  if (!step.done) throw notLoaded(step.value);
  return step.value;
}

export function notLoaded(name: string): Error {
  return new Error(`Module '${name}' isn't loaded. In Node, import labs/host/modules/preload.ts.`);
}
