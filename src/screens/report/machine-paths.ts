/** Keeps the recording machine's folders out of a report, which is made to be passed on. */

import type { ClusterEvent, ClusterView } from '../../core/control/index.ts';

/** A run names two or three folders. The limit is for forged recordings, because each costs a pass over the text. */
const foldersMax = 64;

/** The folder of an absolute path of any platform, with its last separator. A root alone gives nothing away. */
const absoluteFolder = /^(?:[a-z]:)?[\\/].+[\\/]/i;

export class MachinePaths {
  readonly #folders = new Set<string>();

  /** Notes the folders of the nodes' data and of recordings. */
  collect({ nodes, faults }: ClusterView, events: readonly ClusterEvent[]): void {
    for (const { dataDir } of nodes) this.#add(dataDir);
    for (const { file } of events) this.#add(file);
    this.#add(faults.recording?.file);
  }

  /** Shortens each path in `text` to its name within the noted folder. */
  hideInText(text: string): string {
    return without([...this.#folders], text);
  }

  /** Like `hideInText`, for JSON, where the backslashes of a Windows path are escaped. */
  hideInJson(json: string): string {
    const escaped = [...this.#folders].map((folder) => JSON.stringify(folder).slice(1, -1));
    return without(escaped, json);
  }

  #add(path: unknown): void {
    const folder = typeof path === 'string' && absoluteFolder.exec(path)?.[0];
    if (folder && this.#folders.size < foldersMax) this.#folders.add(folder);
  }
}

/** The longest folder goes first, because it may lie inside another. */
function without(folders: string[], text: string): string {
  return folders
    .sort((a, b) => b.length - a.length)
    .reduce((rest, folder) => rest.replaceAll(folder, ''), text);
}
