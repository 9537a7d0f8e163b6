/** Stands in for npm's registry, which does not have the code under test. */

import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { atEnd, type CleanupScope } from '../../helpers/resources.ts';
import { execute, executeLine } from './packed.ts';

/** Serves the tarball as the package's only version, and redirects other requests to npm's registry. Returns its URL. */
export async function serveTarball(scope: CleanupScope, tarball: string): Promise<string> {
  const upstream = (await executeLine('npm config get registry')).stdout.trim().replace(/\/$/, '');
  const { stdout } = await execute('tar', ['-xzOf', tarball, 'package/package.json']);
  const manifest = JSON.parse(stdout);
  const bytes = await readFile(tarball);
  const bodies = new Map<string, string | Buffer>();
  const server = createServer(({ url = '' }, response) => {
    if (!bodies.has(url)) response.writeHead(307, { location: upstream + url });
    response.end(bodies.get(url));
  });
  atEnd(scope, () => void server.close().closeAllConnections());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const { name, version } = manifest;
  const integrity = `sha512-${createHash('sha512').update(bytes).digest('base64')}`;
  const versions = {
    [version]: { ...manifest, dist: { tarball: `${address}/own.tgz`, integrity } },
  };
  bodies.set(`/${name}`, JSON.stringify({ name, 'dist-tags': { latest: version }, versions }));
  bodies.set('/own.tgz', bytes);
  return address;
}
