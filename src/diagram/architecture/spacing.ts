import type { Stretch } from '../shapes/geometry.ts';

export interface Spacing {
  /** The height of a component. */
  readonly box: number;
  /** Between two rows of components in a card. */
  readonly gap: number;
  /** Between two tiers, and between two rows of cards. */
  readonly tier: number;
  /** Above the first tier, for the Raft link between the first and the last member. */
  readonly top: number;
  readonly balancer: number;
  readonly pod: number;
  /** Whether narrow cards have room for a second row of pods, and for names on two lines. */
  readonly isRoomy: boolean;
}

export function spacingOf(stretch: Stretch): Spacing {
  return {
    box: stretch(28, 42),
    gap: stretch(7, 18),
    tier: stretch(12, 34),
    top: stretch(5, 10),
    balancer: stretch(24, 36),
    pod: stretch(24, 50),
    isRoomy: stretch(0, 4) >= 1,
  };
}
