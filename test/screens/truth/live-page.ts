/** Opens the page of a live cluster without a browser. A test plays both the user and the server. */

import assert from 'node:assert/strict';
import type { Element } from 'happy-dom';
import type { ClusterView } from '../../../src/core/control/index.ts';
import type {
  ConnectionOrder,
  Greeting,
  PageRequest,
  ServerMessage,
} from '../../../src/screens/web/protocol.ts';
import { nowMs } from '../tui/panel-fixtures.ts';
import { importFromPage, type Tab, withTab } from './page-in-node.ts';
import { all, textOf } from './reading.ts';

/** Works a page with the mouse and the keyboard, and reads it. No time passes meanwhile. */
export class User {
  readonly tab: Tab;

  constructor(tab: Tab) {
    this.tab = tab;
  }

  find(selector: string): Element {
    return this.tab.body.querySelector(selector) ?? assert.fail(`the page has no ${selector}`);
  }

  texts(selector: string): (string | null)[] {
    return all(this.tab.body, selector).map((one) => textOf(one));
  }

  attributes(selector: string, name: string): (string | null)[] {
    return all(this.tab.body, selector).map((one) => one.getAttribute(name));
  }

  wait(ms = 0): Promise<void> {
    return this.tab.pass(1, ms);
  }

  /** Returns true if the page kept the browser from handling the event. */
  async fire(target: Element | string, type: string, fields: object = {}): Promise<boolean> {
    const event = Object.assign(
      new this.tab.window.Event(type, { bubbles: true, cancelable: true }),
      fields,
    );
    (typeof target === 'string' ? this.find(target) : target).dispatchEvent(event);
    await this.wait();
    return event.defaultPrevented;
  }

  /** Clicks the buttons with these texts or labels, one after the other. */
  async click(...names: string[]): Promise<void> {
    for (const name of names) {
      const isNamed = (one: Element) => (one.getAttribute('aria-label') ?? textOf(one)) === name;
      const button = all(this.tab.body, 'button, [role=button]').find(isNamed);
      await this.fire(button ?? assert.fail(`no ${name} among ${this.texts('button')}`), 'click');
    }
  }

  async press(...keys: string[]): Promise<void> {
    for (const key of keys)
      await this.fire(this.tab.window.document.activeElement ?? this.tab.body, 'keydown', { key });
  }

  async fill(selector: string, value: string): Promise<void> {
    const field = this.find(selector);
    // React ignores a value that is set on the element itself.
    Reflect.set(Object.getPrototypeOf(field), 'value', value, field);
    await this.fire(field, 'change');
  }
}

/** The server's end of the page's WebSockets. */
class FakeServer {
  readonly user: User;
  readonly received: (Greeting | PageRequest | ConnectionOrder)[] = [];
  readonly sockets: FakeSocket[] = [];

  constructor(user: User) {
    this.user = user;
  }

  get socket(): FakeSocket {
    return this.sockets.at(-1) ?? assert.fail('the page has not connected');
  }

  say(...messages: ServerMessage[]): Promise<void> {
    for (const message of messages) this.socket.onmessage({ data: JSON.stringify(message) });
    return this.user.wait();
  }

  show(view: ClusterView): Promise<void> {
    const ms = nowMs + this.user.tab.clock.now;
    return this.say({ type: 'view', view, nowMs: ms, dateMs: ms });
  }

  /** The number of the latest request. */
  get number(): number {
    return this.received.filter((one) => 'number' in one).at(-1)?.number ?? 0;
  }

  /** Returns what the page has asked to be done since the last call. */
  take(): unknown[] {
    return this.received.splice(0).flatMap((one): unknown => {
      if (one.type === 'command') return `${one.node}> ${one.line}`;
      if (one.type === 'typed') return one.line;
      if (one.type === 'lesson') return one.action;
      return one.type === 'act' ? one.line : [];
    });
  }

  close(code: number): Promise<void> {
    this.socket.readyState = 3;
    this.socket.onclose({ code });
    return this.user.wait();
  }
}

class FakeSocket {
  readonly url: string;
  static readonly OPEN = 1;
  readyState = FakeSocket.OPEN;
  onopen = () => {};
  onmessage = (_: { data: string }) => {};
  onclose = (_: { code: number }) => {};

  constructor(url: string) {
    this.url = url;
  }
}

export function withLivePage(
  view: ClusterView,
  use: (user: User, server: FakeServer) => Promise<void>,
  { mayAct = true, moves = false } = {},
): Promise<void> {
  return withTab(moves ? 'full' : 'reduced', async (tab) => {
    const server = new FakeServer(new User(tab));
    class WebSocket extends FakeSocket {
      readonly send = (text: string) => server.received.push(JSON.parse(text));

      constructor(url: string) {
        super(url);
        server.sockets.push(this);
      }
    }
    tab.define({ WebSocket, Date: tab.clock.Date });
    // The browser's date is decades from the server's. Its clock is not at 0, which would hide a wrong sign.
    tab.clock.jump(1000);
    tab.window.location.hash = '#secret';
    const { LiveCluster } = await importFromPage('sources/live-cluster.ts');
    const { tokenOfTab } = await importFromPage('sources/tab-token.ts');
    await tab.render('page-root.tsx', 'PageRoot', { live: new LiveCluster(tokenOfTab()) });
    server.socket.onopen();
    await server.say({ type: 'welcome', mayAct });
    await server.show(view);
    await use(server.user, server);
  });
}
