/** The simulated machine around a replica: its disk, and its queue of unhandled inputs. */

import {
  type Configuration,
  type MemoryDisk,
  type NodeId,
  newMemoryDisk,
  nodeId,
} from '../../core/raft/index.ts';
import type { ClockMark, Input, Replica } from '../../core/replica/index.ts';

/** The largest number of messages that wait for a paused or busy node. Further ones are lost. */
const inboxMessagesMax = 200;

/** A node, and the replica that runs on it while the node is alive. */
export class VirtualNode {
  readonly index: number;
  readonly id: NodeId;
  disk: MemoryDisk;
  /** Like the disk, it survives the node's death. */
  clockMark: ClockMark | null = null;
  replica: Replica | null = null;
  /** The incarnation number, incremented at each death. Events of an earlier incarnation are dropped. */
  incarnation = 0;
  /** The node is busy or paused until then, and handles no input. */
  busyUntilMs = 0;
  /** When the node's next tick comes. */
  tickAtMs = Number.POSITIVE_INFINITY;
  /** True when the replica has output left to hand over, so it must run again even without new input. */
  hasMore = false;
  #inbox: Input[] = [];
  #inboxMessages = 0;
  #hasTick = false;

  /** `configuration` is the initial membership on the node's disk. */
  constructor(index: number, configuration: Configuration) {
    this.index = index;
    this.id = nodeIdOf(index);
    this.disk = newMemoryDisk(configuration);
  }

  get hasInput(): boolean {
    return this.#inbox.length > 0;
  }

  /** Kills the node. Only its disk survives. */
  die(): void {
    this.replica = null;
    this.incarnation += 1;
    this.busyUntilMs = 0;
    this.tickAtMs = Number.POSITIVE_INFINITY;
    this.hasMore = false;
    this.takeInbox();
  }

  /** Adds an input to the inbox. Returns false when the input is dropped. */
  offer(input: Input): boolean {
    if (input.type === 'tick') {
      if (this.#hasTick) return false;
      this.#hasTick = true;
    } else if (input.type === 'message') {
      if (this.#inboxMessages >= inboxMessagesMax) return false;
      this.#inboxMessages += 1;
    }
    this.#inbox.push(input);
    return true;
  }

  takeInbox(): Input[] {
    const inputs = this.#inbox;
    this.#inbox = [];
    this.#inboxMessages = 0;
    this.#hasTick = false;
    return inputs;
  }
}

export const noMembers: Configuration = { voters: [], learners: [] };

export function nodeIdOf(index: number): NodeId {
  return nodeId(`n${index + 1}`);
}
