/** Serves one document that needs no cluster behind it: a recorded run, or a simulated world. */

import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import { answerWith, listenOn } from './http-document.js';
import type { PageDocument } from './page-html.js';

interface DocumentServerOptions {
  readonly document: PageDocument;
  /** The documents that it links to, by their relative addresses, which are queries: `?name`. */
  readonly linked?: Readonly<Record<string, PageDocument>>;
  /** What the page is to show, as the fragment of its address. */
  readonly fragment: string;
  /** 0 takes a free port. */
  readonly port: number;
}

const host = '127.0.0.1';
const secretBytes = 16;

export class DocumentServer {
  /** Only who has the address finds the document. */
  readonly address: string;
  readonly #http: Server;

  private constructor(http: Server, address: string) {
    this.#http = http;
    this.address = address;
  }

  /** @throws {LetoError} LETO_PORT_TAKEN */
  static async start({
    document,
    linked,
    fragment,
    port,
  }: DocumentServerOptions): Promise<DocumentServer> {
    const path = `/${randomBytes(secretBytes).toString('base64url')}`;
    const http = createServer(answerWith({ document, linked, path, host }));
    const site = await listenOn(http, host, port);
    return new DocumentServer(http, `${site}${path}${fragment}`);
  }

  async close(): Promise<void> {
    const closed = once(this.#http, 'close');
    this.#http.close();
    this.#http.closeAllConnections();
    await closed;
  }
}
