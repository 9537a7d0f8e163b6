/** The public interface of codec: the binary form of log entries, on the disk and on the wire. */
export { ByteReader, damaged, toByteString } from './byte-reader.ts';
export { ByteWriter, toBuffer } from './byte-writer.ts';
export {
  readLogBase,
  readStoreIds,
  readText,
  writeLogBase,
  writeStoreIds,
  writeText,
} from './configuration.ts';
export { readEntryRun, writeEntryRun } from './entries.ts';
