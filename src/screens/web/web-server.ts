import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { WebSocketServer } from 'ws';
import { Broadcast } from './broadcast.ts';
import { Classroom } from './classroom.ts';
import { answerWith, closeServer, isOwnRequest, listenOn } from './http-document.ts';
import { type PageBackend, PageConnection } from './page-connection.ts';
import { pageDocument } from './page-html.ts';
import { endedCode, messageBytesMax } from './protocol.ts';
import { viewerAddresses } from './viewer-addresses.ts';
import { WebTokens } from './web-tokens.ts';

/** The maximum number of concurrent connections: enough for a class of students, with headroom. */
export const connectionsMax = 500;
/** How long a page may take to confirm that the cluster has ended. */
const farewellMsMax = 500;
const headersMsMax = 10_000;

interface WebServerOptions {
  readonly backend: PageBackend;
  readonly host: string;
  /** Port 0 picks a free port. */
  readonly port: number;
}

/** The page's URLs. Each has an access token in its fragment. */
interface WebAddress {
  /** The URL that grants full control. */
  readonly presenter: string;
  /** The URL that grants read-only access, and voting in lessons. */
  readonly viewer: string;
}

/** Stops serving. Unless it is told that the cluster has ended, a page keeps trying to connect. */
type Close = (how?: { readonly hasClusterEnded: boolean }) => Promise<void>;

export class WebServer {
  readonly address: WebAddress;
  readonly close: Close;

  private constructor(address: WebAddress, close: Close) {
    this.address = address;
    this.close = close;
  }

  /** @throws {LetoError} LETO_PORT_TAKEN; LETO_BAD_OPTION if `host` is not an address of this machine */
  static async start({ backend, host, port }: WebServerOptions): Promise<WebServer> {
    const respond = answerWith({ document: pageDocument(), path: '/', host });
    const http = createServer({ headersTimeout: headersMsMax }, respond);
    http.maxConnections = connectionsMax;
    const sockets = new WebSocketServer({
      noServer: true,
      maxPayload: messageBytesMax,
      perMessageDeflate: false,
    });
    const tokens = new WebTokens();
    const broadcast = new Broadcast(backend.cluster);
    const site = await listenOn(http, host, port);
    const bound = http.address() as AddressInfo;
    const invitation = viewerAddresses(
      host,
      { host: bound.address, port: bound.port },
      tokens.viewer,
    );
    const classroom = backend.lessons ? new Classroom(backend.lessons, invitation) : null;
    http.on('upgrade', (request, socket, head) => {
      socket.on('error', () => socket.destroy());
      if (!isOwnRequest(request, host)) {
        socket.end('HTTP/1.1 403 Forbidden\r\nconnection: close\r\n\r\n');
        return;
      }
      sockets.handleUpgrade(request, socket, head, (page) => {
        const onWelcome = () => broadcast.add(page);
        new PageConnection(page, { backend, tokens, classroom, onWelcome });
      });
    });
    http.once('close', () => classroom?.close());
    const presenter = `${site}/#${tokens.presenter}`;
    return new WebServer({ presenter, viewer: invitation.addresses[0] ?? '' }, async (how) => {
      const terminate = () => {
        for (const page of sockets.clients) page.terminate();
      };
      if (how?.hasClusterEnded) {
        broadcast.flush();
        for (const page of sockets.clients) page.close(endedCode);
      }
      const timer = setTimeout(terminate, farewellMsMax);
      if (!how?.hasClusterEnded) terminate();
      await closeServer(http).finally(() => clearTimeout(timer));
    });
  }
}
