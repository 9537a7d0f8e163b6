/**
 * Helpers to query a cluster configuration and to encode it in a log entry (4.1). Membership changes are in
 * extensions/membership.ts.
 * Section numbers: Ongaro's dissertation, "Consensus: Bridging Theory and Practice" (2014).
 *
 * Every node of a new cluster starts from an empty snapshot that holds the initial membership. If the membership were
 * the first log entry instead, no leader would have appended that entry, and every invariant would need an exception
 * for it.
 */

import { assert, type ByteString } from '../base/index.ts';
import type { AddressesById, Configuration, NodeId } from './types.ts';

/** The maximum cluster size. The decoder in src/node/codec treats a larger configuration as corrupt. */
export const membersMax = 64;

export function isVoter(configuration: Configuration, id: NodeId): boolean {
  return configuration.voters.includes(id);
}

export function isMember(configuration: Configuration, id: NodeId): boolean {
  return isVoter(configuration, id) || configuration.learners.includes(id);
}

/** Returns all members except `self`, which are the peers that a leader replicates to. */
export function peersOf(configuration: Configuration, self: NodeId): NodeId[] {
  return [...configuration.voters, ...configuration.learners].filter((id) => id !== self);
}

export function storeIdOf({ storeIds }: Configuration, id: NodeId): string | null {
  return storeIds && Object.hasOwn(storeIds, id) ? (storeIds[id] ?? null) : null;
}

export function sharesAddress(addresses: AddressesById, id: NodeId): boolean {
  const others = Object.entries(addresses).filter(([other]) => other !== id);
  return others.some(([, address]) => address === addresses[id]);
}

/** @throws {LetoError} LETO_ASSERTION when a member is listed twice. */
export function checkConfiguration(configuration: Configuration): void {
  const members = [...configuration.voters, ...configuration.learners];
  assert(new Set(members).size === members.length, 'a member is listed twice', ...members);
}

export function encodeConfiguration(configuration: Configuration): ByteString {
  const { voters, learners, addresses, storeIds } = configuration;
  return JSON.stringify({ voters, learners, addresses, storeIds });
}

/**
 * Reads the data of an entry of kind `configuration`. Data that this version cannot read stops the
 * node: skipping the entry would let nodes disagree about the members.
 * @throws {LetoError} LETO_ASSERTION
 */
export function decodeConfiguration(data: ByteString): Configuration {
  const { voters, learners, addresses, storeIds } = JSON.parse(data) as Partial<Configuration>;
  assert(Array.isArray(voters) && Array.isArray(learners), 'cannot read a configuration', data);
  return { voters, learners, ...(addresses && { addresses }), ...(storeIds && { storeIds }) };
}
