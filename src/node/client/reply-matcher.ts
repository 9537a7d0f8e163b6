/** Tells which command each reply belongs to, on a connection that may subscribe or monitor. */

import type { ByteString } from '../../core/base/index.ts';
import type { Arrival } from '../../core/control/index.ts';
import type { RespReply } from './client-connection.ts';
import { integerIn, itemsIn, stringIn } from './reply-parts.ts';

const subscription = /^[ps]?(un)?subscribe$/;
const monitoredCommand = /^\d+\.\d+ \[/;

export class ReplyMatcher {
  /** The commands that were sent, each with the number of confirmations that it gets if it is about subscriptions. */
  #sent: { readonly name: string; confirmations: number }[] = [];
  #answered = 0;
  /** Redis counts shard channels apart from other channels and patterns. */
  #subscriptions = { plain: 0, shard: 0 };
  #isResp3 = false;
  #isMonitoring = false;

  get unanswered(): number {
    return this.#sent.length - this.#answered;
  }

  expect([name = '', ...args]: readonly ByteString[]): void {
    this.#sent.push({ name: name.toLowerCase(), confirmations: args.length });
  }

  kindOf(reply: RespReply): Arrival['kind'] {
    const command = this.#sent[this.#answered];
    const topic = this.#topicOf(reply, command?.name ?? '');
    if (topic !== null && subscription.test(topic)) {
      const counter = /^s(un)?subscribe$/.test(topic) ? 'shard' : 'plain';
      this.#subscriptions[counter] = integerIn(itemsIn(reply)[2]);
    }
    if (!command || (topic !== null && topic !== command.name)) return 'push';
    if (topic !== null && --command.confirmations > 0) return 'part';
    if (reply.type !== 'error') this.#follow(command.name, reply);
    this.#answered += 1;
    if (this.#answered > this.unanswered) {
      this.#sent = this.#sent.slice(this.#answered);
      this.#answered = 0;
    }
    return 'answer';
  }

  #follow(name: string, reply: RespReply): void {
    if (name === 'hello' || name === 'reset') this.#isResp3 = reply.type === 'map';
    if (name === 'monitor' || name === 'reset') this.#isMonitoring = name === 'monitor';
    if (name === 'reset') this.#subscriptions = { plain: 0, shard: 0 };
  }

  /** Returns what a message or confirmation is about, such as `message` or `subscribe`. Null for an ordinary reply. */
  #topicOf(reply: RespReply, awaited: string): string | null {
    if (reply.type === 'simple')
      return this.#isMonitoring && monitoredCommand.test(reply.text) ? 'monitored' : null;
    if (reply.type !== 'array') return null;
    const first = stringIn(reply.items[0]);
    if (reply.resp3 === 'push') return first;
    // RESP2 has no type for pushes, but a subscriber may send no command whose reply could look like one.
    const { plain, shard } = this.#subscriptions;
    const mayBePush = (plain + shard > 0 && !this.#isResp3) || subscription.test(awaited);
    return mayBePush && (subscription.test(first) || /^[ps]?message$/.test(first)) ? first : null;
  }
}
