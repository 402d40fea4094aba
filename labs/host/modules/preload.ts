/** Importing this file loads every on-demand module, so Node can run labs synchronously. */
import { kubernetesModules } from './kubernetes.ts';
import { supplyModule } from './index.ts';

await Promise.all(
  Object.keys(kubernetesModules).map((name) => supplyModule(kubernetesModules, name)),
);
