/** The worker for Kubernetes labs whose load balancers share a virtual IP. */
import { profile } from '../../topology/profiles/kubernetes-vip-profile.ts';
import { kubernetesParts } from '../kubernetes-parts.ts';
import { serveInWorker } from './worker.ts';

serveInWorker(kubernetesParts(profile));
