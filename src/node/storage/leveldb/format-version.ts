/**
 * The format version of a node's data, stored in both node.json and the meta record. Version 1 kept the log in LevelDB;
 * upgrade.ts converts it.
 *
 * It covers the folder layout and all database records, including snapshot chunks. It must also be incremented with the
 * version of segments or chunk files (file-version.ts), because leto 0.1.0 checks only this number. A conversion must
 * write the new version number before anything that only the new version can read.
 */
export const formatVersion = 2;
