/** Loads the modules for the HTTP port and the metrics only where they are served, since they take long to load. */

import type * as Http from 'node:http';
import type * as Https from 'node:https';
import type * as PromClient from 'prom-client';
import type { NodeSettings } from '../../../core/control/index.js';

export interface HttpModules {
  readonly http: typeof Http;
  readonly https: typeof Https;
  readonly promClient: typeof PromClient;
}

/**
 * Returns null when the node serves no HTTP. A node must call it before it reports its thread, since a
 * thread must not be ended while it loads modules.
 */
export async function loadHttp({
  httpPort,
}: Pick<NodeSettings, 'httpPort'>): Promise<HttpModules | null> {
  if (httpPort === null) return null;
  return {
    http: await import('node:http'),
    https: await import('node:https'),
    promClient: await import('prom-client'),
  };
}
