/** Implements `attach --join`, which monitors a cluster of separate `leto` processes through their Redis ports. */

export { attachToMembers } from './remote-engine.ts';
