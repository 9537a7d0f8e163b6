/** Serves a self-contained HTML document that needs no running cluster: a recorded run or a simulation. */

import { randomBytes } from 'node:crypto';
import { createServer } from 'node:http';
import { answerWith, closeServer, type DocumentAt, listenOn } from './http-document.ts';

export interface DocumentServerOptions extends Pick<DocumentAt, 'document' | 'linked'> {
  /** The fragment (`#...`) to append to the document's URL. The page reads it to decide what to show. */
  readonly fragment: string;
  /** Port 0 picks a free port. */
  readonly port: number;
}

const host = '127.0.0.1';
const secretBytes = 16;

export class DocumentServer {
  /** The document's URL. Its path is a random secret, so only someone who has the URL can open it. */
  readonly address: string;
  readonly close: () => Promise<void>;

  private constructor(address: string, close: () => Promise<void>) {
    this.address = address;
    this.close = close;
  }

  /** @throws {LetoError} LETO_PORT_TAKEN */
  static async start(options: DocumentServerOptions): Promise<DocumentServer> {
    const { document, linked, fragment, port } = options;
    const path = `/${randomBytes(secretBytes).toString('base64url')}`;
    const http = createServer(answerWith({ document, linked, path, host }));
    const site = await listenOn(http, host, port);
    return new DocumentServer(`${site}${path}${fragment}`, () => closeServer(http));
  }
}
