/** The options by which a verb also shows its cluster in browsers. The server is in src/screens/web. */

import { type Command, InvalidArgumentError } from 'commander';
import type { ClientAccess, ClusterHandle } from '../../../../core/control/index.js';
import type { PageBackend, WebServer } from '../../../../screens/web/index.js';
import { print, printError } from '../../shell/output.js';
import { readPort } from '../option-values.js';
import { sendCommandToNode } from '../verbs/send-command-to-node.js';
import type { GlobalOptions } from '../verbs/verb.js';
import { openOption, pageLine } from './open-page.js';

export interface WebFlags {
  /** True for any free port. */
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
    )
    .addOption(openOption());
}

/** Each of the options asks for the page, also alone. */
export function wantsPage({ web, webHost, open }: WebFlags): boolean {
  return web !== undefined || webHost !== undefined || open === true;
}

/** What follows `--web` is taken for its port, as the name in `lesson --web election`. */
function readWebPort(text: string): number {
  try {
    return readPort(text);
  } catch {
    throw new InvalidArgumentError('It must be a port. For any free one, write --web at the end.');
  }
}

/** Pairs a cluster with a Redis client for its nodes, as both the page and the terminal UI need it. */
export function withClient(cluster: ClusterHandle, access: ClientAccess): PageBackend {
  return { cluster, sendCommand: (line) => sendCommandToNode(cluster, line, access) };
}

/**
 * Starts to serve the page. Null when no flag asks for it.
 * @throws {LetoError} LETO_PORT_TAKEN, LETO_BAD_OPTION
 */
export async function startPage(flags: WebFlags, backend: PageBackend): Promise<WebServer | null> {
  if (!wantsPage(flags)) return null;
  const { web, webHost = loopback } = flags;
  // Loaded on demand: most runs need no page.
  const { WebServer } = await import('../../../../screens/web/index.js');
  const port = typeof web === 'number' ? web : 0;
  return WebServer.start({ backend, host: webHost, port });
}

/**
 * Opens the page in a browser if a flag asks for it, and returns the lines to print. The address of viewers
 * matters only where others can reach it, and with `watch` it is the only one.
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

/** With --json, stdout has documents only. */
export function showPageLine(line: string, { json }: Pick<GlobalOptions, 'json'>): void {
  if (json) printError(line);
  else print(line);
}
