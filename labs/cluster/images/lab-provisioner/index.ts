/*
 * lab-provisioner, the external provisioner of labs that have storage. There is no such real image.
 *
 * It creates a PersistentVolume for each claim that is annotated with one of the provisioner names
 * below, and deletes the volume and its data once the volume is Released.
 *
 * - `lab.example.com/local` allocates a directory on the node that the scheduler selected, like
 *   local-path-provisioner.
 * - `lab.example.com/nfs` allocates a directory in an NFS export, like
 *   nfs-subdir-external-provisioner.
 *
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
