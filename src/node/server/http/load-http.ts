/** Loads the HTTP and metrics modules only on nodes that serve HTTP, because they are slow to load. */

import type * as Http from 'node:http';
import type * as Https from 'node:https';
import type * as PromClient from 'prom-client';
import type { NodeSettings } from '../../../core/control/index.ts';

export interface HttpModules {
  readonly http: typeof Http;
  readonly https: typeof Https;
  readonly promClient: typeof PromClient;
}

/**
 * Returns null when the node serves no HTTP. Call this before the node's thread reports that it has started, because a
 * thread must not be terminated while it is loading modules.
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
