/* `crictl pull` and `crictl rmi`. Source: cri-tools v1.36 cmd/crictl/image.go */
import type { Task } from '../../cluster/kernel/index.ts';
import type { ContainerRuntime } from '../../cluster/kubelet/runtime/index.ts';
import { SANDBOX_IMAGE } from '../../cluster/machine/index.ts';
import {
  fail,
  findByPrefix,
  forEachTarget,
  isSet,
  logCallError,
  showHelp,
  type Call,
} from './call.ts';
import { imageId } from './rows.ts';

export function* pullImage(call: Call): Task<number> {
  const { flags, process, runtime } = call;
  const [image, ...more] = flags.args;
  if (!image) return yield* fail(process, 'image name cannot be empty');
  if (more.length > 0) return yield* showHelp(call);
  const invalid = runtime.images
    .checkName(image)
    ?.replace("couldn't parse image name", 'failed to parse image reference');
  const pulled = invalid ?? (yield* runtime.pullImage(image));
  if (typeof pulled === 'string') {
    const why = invalid ? `rpc error: code = Unknown desc = ${invalid}` : pulled;
    const what = 'PullImage from image service failed';
    yield* logCallError(process, 'remote_image.go:250', what, why, `image="${image}"`);
    return yield* fail(process, `pulling image: ${pulled}`);
  }
  const id = imageId(runtime.images.nameOf(image));
  yield* process.print(`Image is up to date for sha256:${id}\n`);
  return 0;
}

/** As with containerd, an image can be removed while containers use it. They keep running. */
export function* removeImages(call: Call): Task<number> {
  const { flags, process, runtime } = call;
  const { images, store } = runtime;
  const isPrune = isSet(call, 'prune');
  const unpinned = images.names.filter((name) => name !== SANDBOX_IMAGE);
  const listed = isPrune ? unpinned : isSet(call, 'all') ? images.names : [];
  const used = new Set([...store.containers.values()].map(({ image }) => images.nameOf(image)));
  const targets = [...new Set([...flags.args, ...listed])];
  return yield* forEachTarget(call, 'images', targets, function* (target) {
    const name = findImage(runtime, target);
    if (name === undefined) return `no such image ${target}`;
    if (isPrune && used.has(name)) return undefined;
    images.remove(name);
    yield* process.print(`Deleted: ${name}\n`);
    return undefined;
  });
}

/** The full name of the local image that has this name, or an ID with this prefix. */
function findImage({ images }: ContainerRuntime, target: string): string | undefined {
  if (images.get(target) !== undefined) return images.nameOf(target);
  const all = images.names.map((name) => ({ name, id: imageId(name) }));
  return findByPrefix(all, target.replace(/^sha256:/, ''))?.name;
}
