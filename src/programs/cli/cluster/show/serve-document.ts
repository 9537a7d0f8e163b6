/** Serves a standalone web page, which needs no running cluster, until the process is signalled to stop. */

import type { DocumentServerOptions } from '../../../../screens/web/index.ts';
import { ProcessShutdown } from '../../shell/process-shutdown.ts';
import type { GlobalOptions } from '../verbs/verb.ts';
import { pageLine } from './open-page.ts';
import { showPageLine } from './web-page.ts';

interface ServingFlags extends Pick<GlobalOptions, 'json'> {
  readonly open?: boolean;
}

/** @throws {LetoError} LETO_PORT_TAKEN */
export async function serveDocument(
  options: DocumentServerOptions,
  { json, open = false }: ServingFlags,
): Promise<void> {
  // Loaded on demand: most subcommands do not need the web UI.
  const { DocumentServer } = await import('../../../../screens/web/index.ts');
  const server = await DocumentServer.start(options);
  const shutdown = new ProcessShutdown();
  try {
    showPageLine(await pageLine(server.address, open), { json });
    await shutdown.untilRequested();
  } finally {
    shutdown.dispose();
    await server.close();
  }
}
