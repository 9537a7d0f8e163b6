/**
 * A web shop that uses BullMQ, sessions and a rate limiter on a single Redis port, with customers
 * who order continuously. It compares the confirmations that customers got with the stored data.
 */

import { promisify } from 'node:util';
import { type Job, Queue, Worker } from 'bullmq';
import { RedisStore } from 'connect-redis';
import express from 'express';
import session from 'express-session';
import { RateLimiterRedis } from 'rate-limiter-flexible';
import { shortPause } from '../../helpers/load.ts';
import type { CleanupScope } from '../../helpers/resources.ts';
import { closeAtEnd, connect, connectNodeRedis, host, serve } from './target.ts';

const customers = Array.from({ length: 8 }, (_, at) => `customer-${at}`);
const oneDayS = 86_400;

interface Figures {
  /** The orders that were confirmed to customers. */
  confirmed: number;
  /** The requests that got no confirmation, whether or not they took effect. */
  failed: number;
  /** The longest time between two confirmations. */
  gapMsMax: number;
  /**
   * The number of confirmed effects that are missing from the stored data: packed orders, session visit counts and rate
   * limiter points.
   */
  lost: number;
  /** Effects that were applied more than once. */
  twice: number;
}

interface Confirmation {
  readonly order: string;
  readonly visits: number;
}

export class Shop {
  readonly figures: Figures = { confirmed: 0, failed: 0, gapMsMax: 0, lost: 0, twice: 0 };
  readonly #url: string;
  readonly #limiter: RateLimiterRedis;
  /** How often each order was packed. */
  readonly #packed: Map<string, number>;
  readonly #confirmed: string[] = [];
  readonly #customers: Promise<void>[];
  #isOpen = true;
  #lastMs = performance.now();

  private constructor(url: string, limiter: RateLimiterRedis, packed: Map<string, number>) {
    this.#url = url;
    this.#limiter = limiter;
    this.#packed = packed;
    this.#customers = customers.map((name) => this.#shop(name));
  }

  static async open(t: CleanupScope, port: number): Promise<Shop> {
    const target = { port, sentinels: null, killLeader: async () => {} };
    const connection = { host, port, maxRetriesPerRequest: null };
    const queue = closeAtEnd(t, new Queue('orders', { connection }));
    const packed = new Map<string, number>();
    const pack = async ({ data }: Job<{ order: string }>) => {
      packed.set(data.order, (packed.get(data.order) ?? 0) + 1);
    };
    const worker = closeAtEnd(t, new Worker('orders', pack, { connection, concurrency: 4 }));
    queue.on('error', () => {});
    worker.on('error', () => {});
    const storeClient = connect(t, target);
    const limiter = new RateLimiterRedis({ storeClient, points: 1e9, duration: oneDayS });
    const store = new RedisStore({ client: await connectNodeRedis(t, target) });
    const app = express();
    app.use(session({ store, secret: 'a test', resave: false, saveUninitialized: false }));
    app.post(
      '/orders/:customer/:order',
      async ({ params: { customer, order }, session }, response) => {
        await limiter.consume(customer);
        await queue.add('pack', { order });
        session.views = (session.views ?? 0) + 1;
        // Save explicitly: express-session's automatic save responds with 200 even if it fails.
        await promisify(session.save.bind(session))();
        response.json({ order, visits: session.views } satisfies Confirmation);
      },
    );
    return new Shop(await serve(t, app), limiter, packed);
  }

  /**
   * Stops the customers, waits until all orders are packed, and counts lost and duplicated work.
   */
  async close(): Promise<Figures> {
    this.#isOpen = false;
    await Promise.all(this.#customers);
    const { figures } = this;
    const endMs = performance.now() + packingMsMax;
    while (this.#confirmed.some((order) => !this.#packed.has(order)) && performance.now() < endMs)
      await shortPause();
    figures.lost += this.#confirmed.filter((order) => !this.#packed.has(order)).length;
    figures.twice += [...this.#packed.values()].filter((count) => count > 1).length;
    return figures;
  }

  /** Places orders in a loop for one customer, with the session cookie from the first visit. */
  async #shop(customer: string): Promise<void> {
    let cookie = '';
    let visits = 0;
    let failed = 0;
    for (let number = 1; this.#isOpen; number += 1) {
      const order = `${customer}:${number}`;
      try {
        const url = `${this.#url}/orders/${customer}/${order}`;
        const response = await fetch(url, { method: 'POST', headers: { cookie } });
        if (!response.ok) throw new Error(await response.text());
        cookie ||= response.headers.get('set-cookie')?.split(';')[0] ?? '';
        const confirmation = (await response.json()) as Confirmation;
        visits += 1;
        this.#compare(confirmation.visits, visits, failed);
        this.#confirm(order);
      } catch {
        failed += 1;
        this.figures.failed += 1;
        await shortPause();
      }
    }
    const points = (await this.#limiter.get(customer))?.consumedPoints ?? 0;
    this.#compare(points, visits, failed);
  }

  /** Counts missing and extra effects. A failed request may or may not have taken effect. */
  #compare(stored: number, confirmed: number, failed: number): void {
    this.figures.lost += Math.max(0, confirmed - stored);
    this.figures.twice += Math.max(0, stored - confirmed - failed);
  }

  #confirm(order: string): void {
    const nowMs = performance.now();
    this.#confirmed.push(order);
    this.figures.confirmed += 1;
    this.figures.gapMsMax = Math.max(this.figures.gapMsMax, nowMs - this.#lastMs);
    this.#lastMs = nowMs;
  }
}

/** The time allowed for packing the remaining orders after the last one is placed. */
const packingMsMax = 60_000;
