/** The preset speeds that the "slower" and "faster" keys step through, fastest first. */
export const presetSpeeds: readonly number[] = [1, 0.5, 0.2, 0.1, 0.05, 0.02, 0.01];

/** Returns the next lower speed, or `speed` when it is the lowest. */
export function slowerThan(speed: number): number {
  return presetSpeeds.find((one) => one < speed) ?? speed;
}

/** Returns the next higher speed, or `speed` when it is the highest. */
export function fasterThan(speed: number): number {
  return presetSpeeds.findLast((one) => one > speed) ?? speed;
}

/** Formats a speed as the verb `speed` takes it, with an `x`: `0.1x`. */
export function speedText(speed: number): string {
  return `${speed}x`;
}
