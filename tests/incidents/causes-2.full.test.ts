import { proveCauseShard } from './causes.ts';

proveCauseShard(2);
