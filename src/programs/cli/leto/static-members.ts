/** Parses --cluster, the member list of a static cluster, in the syntax of goraft's kvapi example. */

import { createHash } from 'node:crypto';
import { badOption, type LetoError } from '../../../core/base/index.ts';
import {
  type Address,
  formatAddress,
  isValidName,
  type NodeId,
  nodeId,
  parseAddress,
  shownWord,
} from '../../../core/control/index.ts';

/** A cluster whose members are all known from the start. */
export interface StaticCluster {
  /** The id of the cluster, equal on all nodes that were given the same list. */
  readonly clusterId: string;
  /** The address of each member by its id, sorted by id. */
  readonly members: ReadonlyMap<NodeId, Address>;
}

/** How many hexadecimal digits of the SHA-256 digest go into a clusterId. */
const digestChars = 32;
/** The most members that --cluster may list. Larger clusters, which goraft allows, are slow to reach a majority. */
export const staticMembersMax = 9;

/**
 * Parses `id,host:port;id,host:port`. The clusterId is a digest of the list, sorted by id and with
 * full addresses. The order and the choice between `:3031` and `127.0.0.1:3031` therefore do not
 * change it, while `localhost:3031` does.
 * @throws {LetoError} LETO_BAD_OPTION
 */
export function parseStaticCluster(text: string): StaticCluster {
  const pairs = text
    .split(';')
    .map((part) => part.trim())
    .filter((part) => part !== '')
    .map(parseMember)
    .sort(([a], [b]) => (a < b ? -1 : 1));
  const members = new Map(pairs);
  const texts = pairs.map(([id, address]) => `${id},${formatAddress(address)}`);
  if (members.size < pairs.length) throw badCluster('names an id twice');
  if (new Set(texts.map((pair) => pair.split(',')[1])).size < texts.length) {
    throw badCluster('names an address twice');
  }
  if (pairs.length === 0 || pairs.length > staticMembersMax) {
    throw badCluster(`names ${pairs.length} nodes; it must be 1 to ${staticMembersMax}`);
  }
  return { clusterId: `static-${digestOf(texts.join(';'))}`, members };
}

/**
 * Returns the id of a static cluster that is restored from a backup. It differs from the original cluster's id, and is
 * the same on every member that restores the same backup.
 */
export function restoredClusterId({ clusterId }: StaticCluster, takenAt: string): string {
  return `${clusterId}-${Date.parse(takenAt)}`;
}

/** True if `other` is this static cluster's id, or the id that it gets when restored from a backup. */
export function isClusterOf({ clusterId }: StaticCluster, other: string): boolean {
  return other === clusterId || other.startsWith(`${clusterId}-`);
}

function parseMember(text: string): [NodeId, Address] {
  const [id = '', place = '', ...more] = text.split(',').map((part) => part.trim());
  const address = parseAddress(place);
  if (isValidName(id) && address && more.length === 0) return [nodeId(id), address];
  throw badCluster(
    `has "${shownWord(text)}"; it must be id,host:port;id,host:port, as in "1,:3031;2,:3032"`,
  );
}

function digestOf(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, digestChars);
}

function badCluster(message: string): LetoError {
  return badOption(`--cluster ${message}`);
}
