/** Options for a standalone web page, which needs no running cluster and can be served or written to a file. */

import { existsSync, mkdirSync, statSync } from 'node:fs';
import { dirname, join, sep } from 'node:path';
import { type Command, InvalidArgumentError } from 'commander';
import { badOption } from '../../../../core/base/index.ts';
import { checkPathNames, isDevice, unwritableError } from '../../../../node/platform/index.ts';
import { readPort } from '../option-values.ts';
import { openOption } from './open-page.ts';
import type { PageFlags } from './write-page.ts';

export interface DocumentFlags extends Partial<PageFlags> {
  readonly port: number;
  readonly open?: boolean;
  readonly baseUrl?: string;
}

export function addDocumentOptions(verb: Command): Command {
  return verb
    .option('-p, --port <port>', 'the port of the page; 0 takes any free one', readPort, 0)
    .addOption(openOption().conflicts('out'))
    .option('--out <page>', 'write the page to this file instead of serving it')
    .option('--force', 'replace the file if it exists')
    .option('--base-url <url>', 'where the page is published: copied links point there', readUrl);
}

function readUrl(text: string): string {
  const url = /^https?:\/\//i.test(text) && URL.canParse(text) ? new URL(text) : null;
  if (!url) {
    throw new InvalidArgumentError(
      'It must be an http or https address, as in https://example.org/raft/.',
    );
  }
  if (url.username !== '' || url.password !== '') {
    const message = '--base-url has a user name or a password, which everybody could read; omit it';
    throw badOption(message);
  }
  url.hash = '';
  return url.href;
}

/**
 * Resolves `--out` to a file path (index.html if it names a folder), and creates the parent folders.
 * @throws {LetoError} LETO_DATA_UNWRITABLE
 */
export function preparedFile(out: string): string {
  if (out === '-' || isDevice(out)) return out;
  const endsAsFolder = out.endsWith('/') || out.endsWith(sep);
  const isFolder = endsAsFolder || (existsSync(out) && statSync(out).isDirectory());
  const file = isFolder ? join(out, 'index.html') : out;
  try {
    checkPathNames(file);
    if (!existsSync(dirname(file))) mkdirSync(dirname(file), { recursive: true });
  } catch (error) {
    throw unwritableError(`create the folder of ${file}`, error, 'choose another --out');
  }
  return file;
}
