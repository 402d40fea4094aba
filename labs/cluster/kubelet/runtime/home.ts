import type { ContainerRoot, Image } from '../../machine/index.ts';

const PASSWD = '/etc/passwd';

/** For the images whose users the lab doesn't list, such as the cluster's components. */
const ONLY_ROOT = 'root:x:0:0:root:/root:/sbin/nologin';

/**
 * The HOME that runc gives a process that has none: the user's directory in the container's
 * /etc/passwd, or `/` if the user isn't listed.
 *
 * Source: runc 1.1 libcontainer/init_linux.go `setupUser`
 *
 * @param uid - the container's `runAsUser`, which overrides the image's user
 */
export function findHome(root: ContainerRoot, image: Image | undefined, uid?: number): string {
  const text = image && (root.isUntouched(PASSWD) ? image.files[PASSWD] : root.files.read(PASSWD));
  const name = uid === undefined ? image?.userName : undefined;
  const entry = (text ?? ONLY_ROOT)
    .split('\n')
    .map((line) => line.split(':'))
    .find(([user, , id]) => (name === undefined ? id === String(uid ?? 0) : user === name));
  return entry?.[5] ?? '/';
}
