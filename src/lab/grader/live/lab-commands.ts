/** The Redis commands of a lab node: GET and SET go to the student's program, and handshakes are answered here. */

import {
  bulkReply,
  errorReply,
  fromUtf8,
  okReply,
  printable,
  type Reply,
} from '../../../core/base/index.ts';
import { wrongArity } from '../../../core/kv/index.ts';
import type { RawRequest } from '../../../node/resp/index.ts';
import type { RequestStep } from '../../harness/index.ts';
import { liveLimits } from './live-limits.ts';

const nameShownMax = 40;
const clientGreetings = ['setname', 'setinfo'];

/** Parses a command. Returns a request for the student's program, or the reply if the lab answers it directly. */
export function readLabCommand(
  node: string,
  [name = '', ...args]: RawRequest,
): RequestStep | Reply {
  const command = name.toLowerCase();
  const [first] = args;
  if (command === 'get' || command === 'set') return readRequest(node, command, args);
  if (command === 'ping')
    return first === undefined ? { type: 'simple', text: 'PONG' } : bulkReply(first);
  // `redis-cli --pipe` uses ECHO to detect the last reply.
  if (command === 'echo' && first !== undefined) return bulkReply(first);
  if (command === 'quit') return okReply;
  if (command === 'info') return bulkReply('# Persistence\r\nloading:0\r\n');
  if (command === 'select' && first === '0') return okReply;
  if (command === 'client' && clientGreetings.includes(first?.toLowerCase() ?? '')) return okReply;
  // Clients that try HELLO or COMMAND DOCS fall back when the error starts with "ERR unknown command".
  const shown = printable(name, nameShownMax);
  return errorReply(`ERR unknown command '${shown}': a node of the lab has only GET and SET`);
}

function readRequest(node: string, type: 'get' | 'set', args: RawRequest): RequestStep | Reply {
  if (type === 'set' && args.length > 2) {
    return errorReply('ERR a node of the lab has only GET key and SET key value, without options');
  }
  if (args.length !== (type === 'set' ? 2 : 1)) return wrongArity(type);
  if (args.some(({ length }) => length > liveLimits.textBytesMax)) {
    return errorReply(
      `ERR keys and values of the lab have at most ${liveLimits.textBytesMax} bytes`,
    );
  }
  const [key = null, value = ''] = args.map(fromUtf8);
  if (key === null || value === null) {
    return errorReply(
      'ERR keys and values of the lab must be UTF-8, because a node gets them as JSON',
    );
  }
  return type === 'set' ? { type, node, key, value } : { type, node, key };
}
