// Rules for the kinds of Dynamic Resource Allocation (DRA).
import { column, countAt, defineRules, fieldColumn, read, type PathRules } from './paths.ts';

function requestRules(spec: string): PathRules {
  const requests = `${spec}.devices.requests[]`;
  return {
    defaults: { [`${requests}.exactly.allocationMode`]: 'ExactCount' },
    required: [
      `${requests}.name`,
      `${requests}.exactly?.deviceClassName`,
      `${requests}.firstAvailable[].deviceClassName`,
    ],
    words: { [`${requests}.exactly?.allocationMode`]: ['All', 'ExactCount'] },
  };
}

export const deviceClassRules = defineRules({ required: ['spec.selectors[].cel'] });

export const resourceClaimRules = defineRules({
  ...requestRules('spec'),
  columns: [
    column('State', (claim) => {
      const isAllocated = read(claim, 'status.allocation') !== undefined;
      const states = [
        claim.metadata.deletionTimestamp !== undefined && 'deleted',
        isAllocated && 'allocated',
        countAt(claim, 'status.reservedFor') > 0 && 'reserved',
      ];
      return states.filter(Boolean).join(',') || 'pending';
    }),
  ],
});

export const resourceClaimTemplateRules = defineRules(requestRules('spec.spec'));

export const resourceSliceRules = defineRules(
  {
    columns: [
      fieldColumn('Node', 'spec.nodeName', ''),
      fieldColumn('Driver', 'spec.driver'),
      fieldColumn('Pool', 'spec.pool.name'),
    ],
    required: ['spec.driver', 'spec.pool.name', 'spec.devices[].name'],
  },
  { selectableFields: ['spec.nodeName', 'spec.driver'] },
);
