/**
 * The file `peers.json` keeps the rule set that each peer last announced, so that a member which is absent after a
 * restart does not hold up the cluster's switch. Without the file, the switch only waits for that member. So it is
 * not synced, and ignored if it is unreadable.
 */

import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { jsonFields } from '../../core/base/index.ts';
import { type NodeId, nodeId } from '../../core/raft/index.ts';
import { privateMode } from '../platform/index.ts';
import { databaseName } from '../storage/index.ts';

const formatVersion = 1;
/** Several times the largest cluster. Peers that never became members could otherwise fill the file. */
const peersMax = 64;

export class HeardRuleSets {
  readonly byPeer = new Map<NodeId, number>();
  readonly #path: string;
  /** Resolves when the file is up to date. */
  written: Promise<void> = Promise.resolve();

  constructor(folder: string) {
    this.#path = join(folder, databaseName, 'peers.json');
  }

  async load(): Promise<void> {
    const stored = jsonFields(await readFile(this.#path, 'utf8').catch(() => ''));
    if (stored.formatVersion !== formatVersion) return;
    for (const [id, ruleSet] of Object.entries(stored.ruleSets ?? {}))
      if (Number.isInteger(ruleSet)) this.byPeer.set(nodeId(id), ruleSet);
  }

  note(peer: NodeId, ruleSet: number): void {
    const known = this.byPeer.get(peer);
    if (known === ruleSet || (known === undefined && this.byPeer.size >= peersMax)) return;
    this.byPeer.set(peer, ruleSet);
    const text = `${JSON.stringify({ formatVersion, ruleSets: Object.fromEntries(this.byPeer) })}\n`;
    this.written = this.written
      .then(() => writeFile(this.#path, text, { mode: privateMode }))
      .catch(() => {});
  }
}
