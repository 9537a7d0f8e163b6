/** Runs a real Prometheus with the scrape job from the manual, and lists the documented queries. */

import { execFile, spawn } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { type CleanupScope, endWithTest, temporaryFolder } from '../../../helpers/resources.ts';
import { blocksOfDocument, readDocument } from '../../docs/documents.ts';

const run = promisify(execFile);
const page = 'docs/operating/deploy.md';

/** Returns the queries from the deployment page and from the Grafana dashboard. */
export function publishedQueries(): string[] {
  const [, table = ''] = readDocument(page).split('## Useful queries');
  const { panels } = JSON.parse(readDocument('docs/operating/grafana-dashboard.json')) as {
    panels: { targets: { expr: string }[] }[];
  };
  return [
    ...[...table.matchAll(/^\|.*?\| `(.+?)`/gm)].map(([, query = '']) => query),
    ...panels.flatMap(({ targets }) => targets.map(({ expr }) => expr)),
  ];
}

/**
 * Starts Prometheus in a network namespace, with `address` as one more target. Returns a function that resolves
 * with the finite values of a query.
 */
export function startPrometheus(
  t: CleanupScope,
  [program = '', ...within]: readonly string[],
  { password, address }: { readonly password: string; readonly address: string },
): (query: string) => Promise<number[]> {
  const folder = temporaryFolder(t, 'prometheus');
  const job = blocksOfDocument(page).find(({ language }) => language === 'yaml')?.text ?? '';
  const settings = [
    // `evaluation_interval` sets the default step of a subquery.
    'global: { scrape_interval: 1s, evaluation_interval: 1s }',
    job.replace('/etc/leto-secret/', ''),
    `      - targets: ['${address}:4001']`,
  ];
  writeFileSync(join(folder, 'password'), password);
  writeFileSync(join(folder, 'prometheus.yml'), settings.join('\n'));
  const words = [...within, 'prometheus', '--web.listen-address=127.0.0.1:9090'];
  endWithTest(t, spawn(program, words, { cwd: folder, stdio: 'ignore' }));
  return async (query) => {
    const curl = ['curl', '--noproxy', '*', '--fail', '--data-urlencode', `query=${query}`];
    const url = 'http://127.0.0.1:9090/api/v1/query';
    const answer = await run(program, [...within, ...curl, url]).catch(() => null);
    const series: { value: [number, string] }[] = answer
      ? JSON.parse(answer.stdout).data.result
      : [];
    return series.map(({ value }) => Number(value[1])).filter(Number.isFinite);
  };
}
