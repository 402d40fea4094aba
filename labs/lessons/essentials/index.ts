/**
 * What the labs of Essentials share. Each is a kubeadm cluster that runs one small application, and
 * each step is a checklist: `steps.ts` builds a step's text from its tasks, `checklist.ts` builds
 * its check, and `tasks.ts` has the conditions that several labs use.
 */
export { checklists, type Task } from './checklist.ts';
export { countShopPods, hasShop, isSpread, withShop } from './shop.ts';
export * from './tasks.ts';
