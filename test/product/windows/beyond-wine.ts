/** The quick tests that Wine 10 cannot run, by reason and file. On GitHub, the workflow `laptops` runs them on Windows. */

export const beyondWine: Readonly<Record<string, Readonly<Record<string, readonly string[]>>>> = {
  'node_modules comes from Linux, so it lacks the Windows builds of Biome and tsc': {
    'product/style/lint.test.ts': ['all code is formatted and passes the linter'],
    'product/style/types.test.ts': [
      'the source type-checks',
      "the I/O-free core and simulators type-check without Node's types",
      'the cluster and lab web pages type-check with browser types',
    ],
  },
  "Wine lets two servers listen on one named pipe, so a folder's lock holds nobody out": {
    'node/storage/data-lock.test.ts': [
      'claimFolder locks out other threads, and its lock is released when the owning thread exits',
      'another process is locked out even after the LevelDB LOCK file is read or deleted',
      'exactly one of several concurrent opens of a data folder succeeds',
      'whileUnused locks the folders that exist for the time of its task, and no longer',
    ],
    'engines/cluster/abandoned-folders.test.ts': [
      'the data that a dead process left is kept while another cluster or node uses it',
      'a temporary folder is locked while it is in use',
    ],
    'engines/cluster/new-cluster-data.test.ts': [
      'a data folder cannot be opened during a restore from backup, or after the restore was killed midway',
      'a partly created data folder cannot be opened until its creator has closed it',
    ],
    'engines/cluster/node-setup.test.ts': [
      "a data folder keeps its id and size, has one owner, and is deleted without the user's own files",
    ],
  },
  'Wine cannot create a junction': {
    'node/storage/data-lock.test.ts': [
      'an open data folder cannot be opened again through another path, and stays locked',
    ],
    'node/platform/delete-at-exit.test.ts': [
      'deleteAtExit deletes files and folders on exit without following symlinks',
    ],
  },
};
