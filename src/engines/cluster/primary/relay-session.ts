/** What a test can ask of the relay over one fault socket. Its faults and endpoints end when that socket closes. */

import { assertPresent } from '../../../core/base/index.ts';
import { type CommandRecording, CommandWatch, type Trap } from './command-watch.ts';
import type { RelayAddress } from './relay-address.ts';
import type { RelayServer } from './relay-server.ts';
import type { Aim, FaultEnd } from './reply-loss.ts';

/** An endpoint is named by its port. */
export class RelaySession {
  readonly #server: RelayServer;
  readonly #endpoints = new Map<number, RelayAddress>();
  #isClosed = false;

  constructor(server: RelayServer) {
    this.#server = server;
  }

  loseReply(aim: Aim): Promise<FaultEnd> {
    return this.#server.loss.arm(aim, this);
  }

  disarm(why: 'reset' | 'closed'): void {
    this.#server.loss.disarm(this, why);
  }

  async openEndpoint(isWatched: boolean): Promise<number> {
    const address = await this.#server.openEndpoint();
    if (isWatched) address.watch = new CommandWatch(address);
    this.#endpoints.set(address.port, address);
    if (this.#isClosed) await this.closeEndpoint(address.port);
    return address.port;
  }

  async closeEndpoint(port: number): Promise<void> {
    const address = this.#endpoint(port);
    this.#endpoints.delete(port);
    address.watch?.close();
    await this.#server.closeEndpoint(address);
  }

  hang(port: number): void {
    this.#endpoint(port).holdup.hang();
  }

  delay(port: number, ms: number): void {
    this.#endpoint(port).holdup.delay(ms);
  }

  async cut(port: number): Promise<void> {
    await this.#endpoint(port).cut();
  }

  async heal(port: number): Promise<void> {
    await this.#endpoint(port).heal();
  }

  isConnecting(port: number): Promise<boolean> {
    return this.#watch(port).isConnecting();
  }

  beginRecording(port: number, trap: Trap | null): void {
    this.#watch(port).begin(trap);
  }

  untilHit(port: number): Promise<string | null> {
    return this.#watch(port).hit;
  }

  endRecording(port: number, lingerMs: number): Promise<CommandRecording> {
    return this.#watch(port).end(lingerMs);
  }

  untilQuiet(port: number): Promise<void> {
    return this.#watch(port).untilQuiet();
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    this.disarm('closed');
    await Promise.all([...this.#endpoints.keys()].map((port) => this.closeEndpoint(port)));
  }

  #endpoint(port: number): RelayAddress {
    return assertPresent(this.#endpoints.get(port), 'the endpoint is open');
  }

  #watch(port: number): CommandWatch {
    return assertPresent(this.#endpoint(port).watch, 'the endpoint is watched');
  }
}
