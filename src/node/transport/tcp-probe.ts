/** Finds out whether an address is the Raft port of a running node. */

import type { Address, TlsSettings } from '../../core/control/index.js';
import { nodeId } from '../../core/raft/index.js';
import { readHelloAnswer } from './tcp-answers.js';
import { encodeFrame, FrameDecoder } from './tcp-frames.js';
import { encodeHello, helloBytesMax } from './tcp-hello.js';
import { dial } from './tls.js';

const answerMsMax = 2000;

/** Belongs to no cluster, so every Raft port refuses it. Only a Raft port can do that in a valid frame. */
const strangerHello = {
  clusterId: '',
  from: nodeId('probe'),
  to: nodeId('probe'),
  advertisedAddresses: null,
  isBlank: true,
  isAwaitingClaim: false,
  ruleSetMax: 1,
};

/** Resolves with false when the address gives any other answer, or none. */
export async function isRaftPort(address: Address, tls: TlsSettings | null): Promise<boolean> {
  const socket = dial(address, tls);
  const timer = setTimeout(() => socket.destroy(), answerMsMax);
  const decoder = new FrameDecoder(helloBytesMax);
  try {
    socket.write(encodeFrame(encodeHello(strangerHello, null)));
    for await (const chunk of socket) {
      const [frame] = decoder.decode(chunk);
      if (frame) return readHelloAnswer(frame).type === 'refusal';
    }
    return false;
  } catch {
    return false;
  } finally {
    clearTimeout(timer);
    socket.destroy();
  }
}
