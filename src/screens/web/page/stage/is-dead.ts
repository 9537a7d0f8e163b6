import type { ClusterView } from '../../../../core/control/index.ts';

export function isDead({ nodes }: ClusterView, node: string): boolean {
  return nodes.some(({ id, state }) => id === node && state === 'dead');
}
