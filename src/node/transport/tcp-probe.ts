/** Finds out whether an address is the Raft port of a running node. */

import type { Address, TlsSettings } from '../../core/control/index.js';
import { nodeId } from '../../core/raft/index.js';
import { readHelloAnswer } from './tcp-answers.js';
import { encodeFrame, FrameDecoder } from './tcp-frames.js';
import { encodeHello, helloBytesMax } from './tcp-hello.js';
import { dial } from './tls.js';

const answerMsMax = 2000;

/** A handshake message with no cluster id. Any Raft port answers it with a refusal, and so reveals what it is. */
const strangerHello = {
  clusterId: '',
  from: nodeId('probe'),
  to: nodeId('probe'),
  advertisedAddresses: null,
  isBlank: true,
  isAwaitingClaim: false,
  ruleSetMax: 1,
};

/** Sends a peer handshake without a cluster id. True if it is refused as a Raft port would; false otherwise. */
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
