/** Reads the traffic of a relayed connection, to find the reply that a fault loses. */

import { type ByteString, Fifo, type Reply, unreachable } from '../../../core/base/index.ts';
import { findCommand, keysOf } from '../../../core/kv/index.ts';
import {
  type RawRequest,
  ReplyDecoder,
  RequestDecoder,
  readReply,
  requestLimits,
} from '../../../node/resp/index.ts';
import {
  mayWait,
  type Outcome,
  type ReplyLoss,
  type ReportHit,
  type SentCommand,
  type Verdict,
} from './reply-loss.ts';

interface Unanswered {
  readonly name: string;
  readonly verdict: Verdict | null;
  readonly mayBlock: boolean;
  /** SUBSCRIBE and its relatives are confirmed once for each channel. */
  confirmationsLeft: number;
}

/** Beyond this, replies are passed on although a later one may be lost. */
const heldBytesMax = 16 * 1024 * 1024;
const arrayType = '*'.charCodeAt(0);
const pushType = '>'.charCodeAt(0);

/** Pairs each reply with its command. */
export class Tap {
  /** Set once a reply is lost. The client then gets nothing more. */
  reportHit: ReportHit | null = null;
  readonly #port: number;
  readonly #watch: ReturnType<ReplyLoss['watchConnection']>;
  readonly #requests = new RequestDecoder(requestLimits);
  readonly #replies = new ReplyDecoder();
  readonly #unanswered = new Fifo<Unanswered>();
  #verdictCount = 0;
  #blockingCount = 0;
  #held: Buffer[] = [];
  #heldBytes = 0;
  /** In RESP2, a subscriber's messages look like replies. */
  #isSubscribed = false;
  /** False from the first command whose replies cannot be counted, such as MONITOR. */
  #isPairing = true;
  #areRepliesValid = true;

  constructor(loss: ReplyLoss, port: number) {
    this.#port = port;
    this.#watch = loss.watchConnection();
  }

  /** True while the client has sent only a part of a command. */
  get isMidCommand(): boolean {
    return this.#isPairing && this.#requests.pendingBytes > 0;
  }

  /** True while a command such as BRPOP has no reply. */
  get isBlocked(): boolean {
    return this.#blockingCount > 0;
  }

  /** `verdict` judges the reply to the last command in `chunk`, before any fault of `loseNextReply` does. */
  sent(chunk: Buffer, verdict?: Verdict): void {
    if (!this.#isPairing) return;
    const { requests, error } = this.#requests.decode(chunk);
    for (const request of requests)
      this.#addRequest(request, request === requests.at(-1) ? verdict : undefined);
    if (error !== null) this.#isPairing = false;
  }

  /**
   * Returns the bytes that the client may have now.
   *
   * Holds replies back while a later one may be lost. Clients resend a pipeline or a transaction that got no answer, but
   * give up on one that was answered in part. Nothing is held for a blocking command, which may wait for this client.
   */
  received(chunk: Buffer): Buffer[] {
    if (this.reportHit) return [];
    if (!this.#areRepliesValid) return [chunk];
    const { bytes, ends, isValid } = this.#replies.split(chunk);
    let start = 0;
    for (const end of ends) {
      this.#addReply(bytes, start);
      if (this.reportHit) return [];
      start = end;
    }
    this.#areRepliesValid = isValid;
    this.#isPairing &&= isValid;
    this.#held.push(isValid ? bytes.subarray(0, start) : bytes);
    this.#heldBytes += start;
    const mayLose = isValid && this.#verdictCount > 0 && this.#heldBytes < heldBytesMax;
    return mayLose && this.#blockingCount === 0 ? [] : this.release();
  }

  /** Returns the bytes that are still held back. */
  release(): Buffer[] {
    const held = this.#held;
    this.#held = [];
    this.#heldBytes = 0;
    return this.reportHit ? [] : held.filter(({ length }) => length > 0);
  }

  #addRequest(request: RawRequest, first: Verdict | undefined): void {
    const command = toSentCommand(request, this.#port);
    const { name } = command;
    const silencesReplies =
      name === 'client' && /^reply,(off|skip)$/i.test(request.slice(1).join());
    if (silencesReplies || /^(monitor|p?sync)$/.test(name)) this.#isPairing = false;
    if (!this.#isPairing) return;
    const armed = this.#watch(command);
    const verdict: Verdict | null =
      first && armed ? (read) => first(read) ?? armed(read) : (first ?? armed);
    if (verdict) this.#verdictCount += 1;
    const mayBlock = mayWait(command);
    if (mayBlock) this.#blockingCount += 1;
    this.#unanswered.add({ name, verdict, mayBlock, confirmationsLeft: request.length - 1 });
  }

  #addReply(bytes: Buffer, start: number): void {
    const oldest = this.#unanswered.first;
    const mayBeMessage = this.#isSubscribed || oldest?.name.endsWith('subscribe');
    const mayBePush = bytes[start] === pushType || (mayBeMessage && bytes[start] === arrayType);
    if ((mayBePush && !this.#isAnswer(readReply(bytes, start))) || !oldest) return;
    this.#unanswered.take();
    if (oldest.name === 'reset') this.#isSubscribed = false;
    if (oldest.mayBlock) this.#blockingCount -= 1;
    if (!oldest.verdict) return;
    this.#verdictCount -= 1;
    this.reportHit = oldest.verdict(() => outcomeOf(readReply(bytes, start)));
  }

  /** False for a published message, and for every confirmation of a subscription but its last. */
  #isAnswer(reply: Reply): boolean {
    if (reply.type !== 'array') return true;
    const [first, , count] = reply.items;
    const kind = first?.type === 'bulk' ? first.bytes : '';
    const isPush = reply.resp3 === 'push';
    if (!/^[ps]?(un)?subscribe$/.test(kind)) return !isPush && !/^[ps]?message$/.test(kind);
    this.#isSubscribed = !isPush && count?.type === 'integer' && count.value > 0;
    const oldest = this.#unanswered.first;
    if (oldest?.name !== kind) return false;
    oldest.confirmationsLeft -= 1;
    return oldest.confirmationsLeft <= 0;
  }
}

export function toSentCommand(request: RawRequest, port: number): SentCommand {
  const name = request[0]?.toLowerCase() ?? '';
  const keys = () => {
    const spec = findCommand(name);
    // A newer Redis has commands that we lack. Nearly all of them begin with their only key.
    return spec ? keysOf(spec, request.slice(1)).map(({ key }) => key) : request.slice(1, 2);
  };
  return { name, port, args: () => request.slice(1).map(toText), keys: () => keys().map(toText) };
}

function toText(bytes: ByteString): string {
  return Buffer.from(bytes, 'latin1').toString();
}

function outcomeOf(reply: Reply): Outcome {
  switch (reply.type) {
    case 'array':
      return reply.items.map(outcomeOf);
    case 'map':
      return reply.pairs.map((pair) => pair.map(outcomeOf));
    case 'integer':
      return reply.value === 0 ? 'zero' : 'value';
    case 'error':
    case 'null':
      return reply.type;
    case 'simple':
    case 'bulk':
      return 'value';
    default:
      return unreachable(reply);
  }
}
