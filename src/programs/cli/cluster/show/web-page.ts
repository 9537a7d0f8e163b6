/** The `--web` options, which show a subcommand's cluster in the browser. The server is in src/screens/web. */

import { type Command, InvalidArgumentError } from 'commander';
import type { ClusterHandle } from '../../../../core/control/index.ts';
import type { PageBackend, WebServer } from '../../../../screens/web/index.ts';
import { print, printError } from '../../shell/output.ts';
import { readPort } from '../option-values.ts';
import { connectorOf, type LineAccess, sendCommandToNode } from '../verbs/send-command-to-node.ts';
import type { GlobalOptions } from '../verbs/verb.ts';
import { openOption, pageLine } from './open-page.ts';

export interface WebFlags {
  /** The port of the web UI, or true for any free port. */
  readonly web?: number | true;
  readonly webHost?: string;
  readonly open?: boolean;
}

const loopback = '127.0.0.1';

export function addWebOptions(command: Command): Command {
  return command
    .option(
      '--web [port]',
      'show the cluster in the browser, on this port or any free one',
      readWebPort,
    )
    .option(
      '--web-host <address>',
      'the address on which the page is served, so that others can watch (default: 127.0.0.1)',
      readWebHost,
    )
    .addOption(openOption());
}

/** True if the web UI was requested. Each of `--web`, `--web-host` and `--open` implies it. */
export function wantsPage({ web, webHost, open }: WebFlags): boolean {
  return web !== undefined || webHost !== undefined || open === true;
}

/** Parses the optional port of `--web`. The error has a hint, as `lesson --web NAME` mistakes NAME for the port. */
function readWebPort(text: string): number {
  try {
    return readPort(text);
  } catch {
    throw new InvalidArgumentError('It must be a port. For any free one, write --web at the end.');
  }
}

/** Refuses a URL before it is looked up as a name, because it may have a password. */
function readWebHost(text: string): string {
  if (!/[@/]/.test(text)) return text;
  throw new InvalidArgumentError('It must be an IP address or a host name.');
}

export function withClient(cluster: ClusterHandle, access: LineAccess): PageBackend {
  const connect = connectorOf(cluster, access);
  return { cluster, connect, sendCommand: (line) => sendCommandToNode(cluster, line, connect) };
}

/**
 * Starts the server of the web UI. Returns null if no flag requests it.
 * @throws {LetoError} LETO_PORT_TAKEN, LETO_BAD_OPTION
 */
export async function startPage(flags: WebFlags, backend: PageBackend): Promise<WebServer | null> {
  if (!wantsPage(flags)) return null;
  const { web, webHost = loopback } = flags;
  // Loaded on demand: most runs do not use the web UI.
  const { WebServer } = await import('../../../../screens/web/index.ts');
  const port = typeof web === 'number' ? web : 0;
  return WebServer.start({ backend, host: webHost, port });
}

/**
 * Opens the page in a browser if `--open` is set, and returns the lines to print. The read-only viewer URL is added
 * only if the host is not the loopback address. With `--watch`, it is the only URL.
 */
export async function announcePage(
  page: WebServer | null,
  { webHost = loopback, open = false, watch = false }: WebFlags & { readonly watch?: boolean },
): Promise<string[]> {
  if (!page) return [];
  const { presenter, viewer } = page.address;
  if (watch) return [await pageLine(viewer, open)];
  const line = await pageLine(presenter, open);
  return webHost === loopback ? [line] : [line, `to look only: ${viewer}`];
}

/** Prints a line to stdout, or to stderr with --json, which reserves stdout for JSON. */
export function showPageLine(line: string, { json }: Pick<GlobalOptions, 'json'>): void {
  if (json) printError(line);
  else print(line);
}
