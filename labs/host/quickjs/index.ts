/*
 * The JavaScript engine behind the lab's `node` command: QuickJS, compiled to WebAssembly.
 *
 * Each program gets its own WebAssembly instance and memory. Nothing carries over between programs,
 * and one can be abandoned at any instruction. `meter.ts` makes the engine count its work,
 * `instance.ts` cuts it off from the real clock, and `sandbox.ts` runs code in it.
 *
 * Source: https://github.com/justjake/quickjs-emscripten (c/interface.c), docs/architecture.md
 */
import loadGlue from '@jitl/quickjs-singlefile-browser-release-sync/emscripten-module';
import type { Program } from '../../cluster/kernel/index.ts';
import { makeNode } from '../../shell/node/index.ts';
import { addMeter } from './meter.ts';
import { QuickJsSandbox } from './sandbox.ts';

export async function loadNode(): Promise<Program> {
  const binary = await extractBinary();
  // Node hosts load every module at startup, and most never run a program.
  let compiled: WebAssembly.Module | undefined;
  return makeNode((host) => {
    compiled ??= new WebAssembly.Module(addMeter(binary));
    return new QuickJsSandbox(compiled, host);
  });
}

/**
 * The package embeds its binary without exporting it, so this intercepts it before it's compiled.
 */
function extractBinary(): Promise<Uint8Array> {
  const { instantiate } = WebAssembly;
  return new Promise<Uint8Array>((resolve, reject) => {
    WebAssembly.instantiate = (binary: unknown) => {
      resolve(binary as Uint8Array);
      return new Promise<never>(() => undefined);
    };
    loadGlue().catch(reject);
  }).finally(() => {
    WebAssembly.instantiate = instantiate;
  });
}
