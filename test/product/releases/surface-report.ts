/** Generates the report of the public API from the code. surface.slow.test.ts explains its purpose. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { startCluster } from '../../../src/programs/library/index.ts';
import { openClient } from '../../helpers/load.ts';
import { root } from '../style/source-files.ts';
import { jsonLines, jsonText, otherWriters } from './surface-json.ts';
import { helpTexts, programLines } from './surface-programs.ts';
import { httpLines, respLines } from './surface-server.ts';
import { programOf } from './surface-source.ts';
import { declarationsOf, entryPoints, exportLines } from './surface-types.ts';

/** Returns the text of each file, by its name. */
export async function makeReport(): Promise<Record<string, string>> {
  const { resp, http } = await serverLines();
  const sources = [
    ...entryPoints.values(),
    'src/programs/cli/index.ts',
    ...Object.keys(otherWriters),
  ];
  const program = programOf(sources);
  const helps = [...helpTexts()];
  return {
    'exports.txt': toText(exportLines(program)),
    'types.txt': await declarationsOf(program),
    'help.txt': helps.map(([command, help]) => `$ ${command} --help\n${help}`).join('\n'),
    'programs.txt': toText(programLines()),
    'json.txt': jsonText(jsonLines(program)),
    'resp.txt': toText(resp),
    'http.txt': toText(http),
  };
}

/**
 * Starts a cluster and returns the report's lines about its RESP and HTTP ports. It has a single voter, which stays
 * leader even on a busy machine, and a learner, so that the leader has a peer to report on.
 */
async function serverLines(): Promise<{ resp: string[]; http: string[] }> {
  await using cluster = await startCluster({ nodes: 1, httpPort: 0, follower: 'moved' });
  await cluster.add({ learner: true });
  await cluster.waitForReady();
  const { respPort, httpPort } = cluster.node('n1').status();
  const routes = readFileSync(join(root, 'src/node/server/http/http-routes.ts'), 'utf8');
  const client = openClient(respPort ?? 0);
  try {
    await client.connect();
    return { resp: await respLines(client), http: await httpLines(httpPort ?? 0, routes) };
  } finally {
    client.disconnect();
  }
}

function toText(lines: readonly string[]): string {
  return lines.map((line) => `${line}\n`).join('');
}
