/** The worker for labs with a full Kubernetes cluster. */
import { profile } from '../../topology/profiles/kubernetes-profile.ts';
import { kubernetesParts } from '../kubernetes-parts.ts';
import { serveInWorker } from './worker.ts';

serveInWorker(kubernetesParts(profile));
