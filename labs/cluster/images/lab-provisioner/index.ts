/*
 * lab-provisioner, the external provisioner of labs that have storage. There is no such real image.
 *
 * It creates a PersistentVolume for each claim that the binder has annotated with one of its two
 * names, and deletes that volume and its data once it's Released. Like local-path-provisioner,
 * `lab.example.com/local` gives a claim a directory on the node that the scheduler selected. Like
 * nfs-subdir-external-provisioner, `lab.example.com/nfs` gives it a directory of an NFS export.
 * Neither enforces a volume's size.
 */
import { loadModule, type Program } from '../../kernel/index.ts';
import type { Image } from '../../machine/index.ts';

export const PROVISIONER_IMAGE = 'registry.example.com/lab-provisioner:1.0';

const program: Program = function* (process) {
  const { runProvisioner } = yield* loadModule('lab-provisioner');
  return yield* runProvisioner(process);
};

export const provisionerImage: Image = {
  programs: new Map([['/lab-provisioner', program]]),
  files: {},
  entrypoint: ['/lab-provisioner'],
  command: [],
  size: 9_800_000,
};
