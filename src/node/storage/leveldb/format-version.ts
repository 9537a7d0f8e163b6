/**
 * The version of the format of a node's data, which the identity and the meta record both hold. Version 1
 * kept the log in the database; upgrade.ts reads it.
 *
 * It covers the layout of the folder and all records of the database, the chunks of snapshots among them. It must
 * also rise with the version of segments or chunk files (file-version.ts), since leto 0.1.0 looks nowhere else.
 * A conversion must write the new version before anything that only the new version can read.
 */
export const formatVersion = 2;
