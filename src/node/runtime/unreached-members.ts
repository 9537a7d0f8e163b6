/**
 * Decides when to warn that members are unreachable, and builds the warning. Failures of a single connection are
 * diagnosed in node/transport/tcp-outbound-connection.ts.
 */

import { formatAddress } from '../../core/control/index.ts';
import type { MemberLink } from './member-links.ts';

/** How long members must be unreachable before the first warning. Long enough for a full cluster restart. */
export const unreachedMsMin = 5000;
/** The interval at which the warning about unreachable members is repeated. */
export const repeatMsMin = 60_000;

export class UnreachedMembers {
  #dueMs: number | null = null;

  /**
   * Returns the warning when one is due, otherwise null. None is due while the cluster works without
   * the missing members: some member is reached, and a leader is known.
   */
  check(nowMs: number, members: readonly MemberLink[], hasLeader: boolean): string | null {
    const unreached = members.filter(({ isLinked }) => !isLinked);
    const isCutOff = unreached.length > 0 && (!hasLeader || unreached.length === members.length);
    if (!isCutOff) {
      this.#dueMs = null;
      return null;
    }
    this.#dueMs ??= nowMs + unreachedMsMin;
    if (nowMs < this.#dueMs) return null;
    this.#dueMs = nowMs + repeatMsMin;
    return textOf(unreached);
  }
}

function textOf(unreached: readonly MemberLink[]): string {
  const places = unreached.map(({ id, addresses }) => `${id} at ${placesOf(addresses)}`);
  return (
    `cannot reach ${places.join(', ')}; start those that are not running; if they have moved, ` +
    'restart this node with -join and the -listen address of one of them'
  );
}

function placesOf(addresses: MemberLink['addresses']): string {
  return addresses.length === 0 ? 'an unknown address' : addresses.map(formatAddress).join(' and ');
}
