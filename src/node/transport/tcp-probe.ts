/** Finds out whether an address is the Raft port of a running node, and of which. */

import type { Address, TlsSettings } from '../../core/control/index.ts';
import { type NodeId, nodeId } from '../../core/raft/index.ts';
import { type RefusalReason, readHelloAnswer } from './tcp-answers.ts';
import { encodeFrame, FrameDecoder } from './tcp-frames.ts';
import { encodeHello, type Hello, helloBytesMax } from './tcp-hello.ts';
import { dial } from './tls.ts';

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

/** A `silent` port accepts a connection and then neither answers nor hangs up, like that of a frozen node. */
type PortKind = 'raft' | 'silent' | 'other';

/** Sends a peer handshake without a cluster id, which a Raft port refuses. */
export async function probePort(address: Address, tls: TlsSettings | null): Promise<PortKind> {
  const answer = await askRefusal(address, tls, strangerHello);
  return answer === 'silent' || answer === 'other' ? answer : 'raft';
}

/** True if this member runs at `address`. Only a node that has accepted the ids goes on to refuse the oldest rule set. */
export async function isMemberAt(
  address: Address,
  tls: TlsSettings | null,
  clusterId: string,
  id: NodeId,
): Promise<boolean> {
  return (await askRefusal(address, tls, { ...strangerHello, clusterId, to: id })) === 'version';
}

async function askRefusal(
  address: Address,
  tls: TlsSettings | null,
  hello: Hello,
): Promise<RefusalReason | 'silent' | 'other'> {
  const socket = dial(address, tls);
  const silence = new Error('no answer');
  const timer = setTimeout(() => socket.destroy(socket.pending ? undefined : silence), answerMsMax);
  const decoder = new FrameDecoder(helloBytesMax);
  try {
    socket.write(encodeFrame(encodeHello(hello, null)));
    for await (const chunk of socket) {
      const [frame] = decoder.decode(chunk);
      const answer = frame && readHelloAnswer(frame);
      if (answer) return answer.type === 'refusal' ? answer.reason : 'other';
    }
    return 'other';
  } catch (error) {
    return error === silence ? 'silent' : 'other';
  } finally {
    clearTimeout(timer);
    socket.destroy();
  }
}
