/**
 * The controllers for PersistentVolumes and their claims.
 *
 * The binder pairs each claim with one volume. It writes the pair into both objects, the volume
 * first, so that a conflict on that write decides between two claims that want the same volume. If
 * no volume fits, it annotates the claim for the provisioner of its StorageClass and waits. When a
 * claim is deleted, the binder marks its volume Released, and the provisioner deletes the data.
 *
 * Two protection controllers remove the finalizers that keep a claim while a pod uses it, and a
 * volume while it is bound.
 *
 * Not simulated: attaching and detaching, expansion, generic ephemeral volumes, the Recycle policy.
 *
 * Source: pkg/controller/volume/persistentvolume, pvcprotection, pvprotection
 */
import { startReconciler, type ControllerContext } from '../../client/controller/index.ts';
import type { Task } from '../../kernel/index.ts';
import { claimReconciler } from './claims.ts';
import { claimProtection, volumeProtection } from './protection.ts';
import { volumeReconciler } from './volumes.ts';

/** The function that starts each controller, keyed by the controller's service account name. */
export const starters = {
  *'persistent-volume-binder'(context: ControllerContext, name: string): Task<void> {
    yield* startReconciler(context, { name, ...volumeReconciler });
    yield* startReconciler(context, { name, ...claimReconciler });
  },
  'pvc-protection-controller': (context: ControllerContext, name: string): Task<void> =>
    startReconciler(context, { name, ...claimProtection }),
  'pv-protection-controller': (context: ControllerContext, name: string): Task<void> =>
    startReconciler(context, { name, ...volumeProtection }),
};
