/**
 * Adds the scripts that this node has run as reads, as for EVAL_RO, to the replicated script cache. A read cannot
 * change that cache, so the node sends SCRIPT LOAD to the leader in its own name, and keeps the script for its own reads
 * until that entry is applied. The read succeeds whether or not a leader takes the script.
 */

import { assertPresent, type ByteString } from '../../../core/base/index.ts';
import {
  findCommand,
  scriptBytesMax,
  scriptsMax,
  type UnsharedScripts,
} from '../../../core/kv/index.ts';
import type { NodeId } from '../../../core/raft/index.ts';
import { type NodeRequest, ownRequest } from '../node-request.ts';
import { knownLeader, type MemberContext } from './known-leader.ts';
import { LeaderProxy, type ProxyContext } from './leader-proxy.ts';
import { adminCommand } from './leader-routes.ts';

/** How long the reply to a script's first run waits for the script to be replicated. */
export const sharingWaitMsMax = 1000;

const scriptSpec = assertPresent(findCommand('script'), 'no command loads scripts');

interface SharingNode extends MemberContext {
  submit(request: NodeRequest): void;
}

interface KeptScript {
  readonly body: ByteString;
  hasFailed: boolean;
}

export class ScriptSharing implements UnsharedScripts {
  readonly #node: SharingNode;
  readonly #proxyContext: () => ProxyContext;
  readonly #scripts = new Map<string, KeptScript>();
  #bytes = 0;
  #proxy: LeaderProxy | null = null;
  #leaderId: NodeId | null = null;
  /** Resolves when the latest new script is replicated, or has taken too long. Null if there is nothing to wait for. */
  wait: Promise<void> | null = null;

  constructor(node: SharingNode, proxyContext: () => ProxyContext) {
    this.#node = node;
    this.#proxyContext = proxyContext;
  }

  /** Must be called whenever the leader may have changed, or a snapshot may have replaced the keyspace. */
  followReplica(): void {
    const { machine, raftState } = this.#node.replica;
    const { scripts } = machine.keyspace;
    // The snapshot may include a SCRIPT FLUSH.
    if (scripts.unshared !== this) this.clear();
    scripts.unshared = this;
    if (raftState.leaderId === this.#leaderId) return;
    this.#leaderId = raftState.leaderId;
    for (const [sha, script] of this.#scripts) if (script.hasFailed) void this.#share(sha, script);
  }

  get(sha: string): ByteString | undefined {
    return this.#scripts.get(sha)?.body;
  }

  add(sha: string, body: ByteString): void {
    const known = this.#scripts.get(sha);
    if (known?.hasFailed) void this.#share(sha, known);
    if (known || this.#scripts.size >= scriptsMax || this.#bytes + body.length > scriptBytesMax)
      return;
    const script = { body, hasFailed: false };
    this.#scripts.set(sha, script);
    this.#bytes += body.length;
    this.#waitFor(this.#share(sha, script));
  }

  delete(sha: string): void {
    this.#bytes -= this.get(sha)?.length ?? 0;
    this.#scripts.delete(sha);
  }

  clear(): void {
    this.#scripts.clear();
    this.#bytes = 0;
  }

  /** Gives up the scripts that are on their way to the leader, which a stopped node must not go on calling. */
  close(): void {
    this.clear();
    this.#proxy?.close();
  }

  /** Scripts reach the leader in order, so it is enough to wait for the latest. */
  #waitFor(shared: Promise<void>): void {
    const { promise, resolve } = Promise.withResolvers<void>();
    const end = () => {
      clearTimeout(timer);
      if (this.wait === promise) this.wait = null;
      resolve();
    };
    const timer = setTimeout(end, sharingWaitMsMax).unref();
    this.wait = promise;
    void shared.then(end);
  }

  async #share(sha: string, script: KeptScript): Promise<void> {
    script.hasFailed = false;
    // The replica is in the middle of a turn, and takes no request before its end.
    await Promise.resolve();
    // SCRIPT FLUSH may have come in that turn.
    if (this.#scripts.get(sha) !== script) return;
    script.hasFailed = (await this.#load(['load', script.body])) !== 'bulk';
    if (this.#proxy?.isBusy) return;
    this.#proxy?.close();
    this.#proxy = null;
  }

  /** Resolves to the type of the outcome. */
  #load(args: readonly ByteString[]): Promise<string> {
    return new Promise((resolve) => {
      const settle = ({ type }: { readonly type: string }) => resolve(type);
      if (this.#node.replica.raftState.leadership)
        this.#node.submit(ownRequest({ spec: scriptSpec, args }, settle));
      else if (!knownLeader(this.#node)) resolve('notLeader');
      else {
        this.#proxy ??= new LeaderProxy(this.#proxyContext());
        this.#proxy.forward({ ...adminCommand, words: ['script', ...args], protocol: 2, settle });
      }
    });
  }
}
