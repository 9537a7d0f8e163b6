/** The public interface of base: small general-purpose tools that every other folder may use. */
export { assert, assertPresent } from './assert.ts';
export { type ByteArray, copyInto, newByteArray, sliceOf } from './byte-array.ts';
export { type ByteString, escapeByte, printable } from './bytes.ts';
export { crc32c, crc32cOfString } from './crc.ts';
export {
  badOption,
  ErrorCode,
  type ErrorData,
  fromErrorData,
  LetoError,
  MistakeList,
  thrownMessage,
  toErrorData,
} from './errors.ts';
export { Fifo } from './fifo.ts';
export { checkFormatVersion } from './format-version.ts';
export { isWithin } from './is-within.ts';
export { joinNames } from './join-names.ts';
export { jsonFields } from './json-fields.ts';
export { decodeNumber, encodeNumber, numberBytesMax } from './leb128.ts';
export { commandBytesMax, valueBytesMax } from './limits.ts';
export { Listeners } from './listeners.ts';
export { percentile } from './percentile.ts';
export { Prng } from './prng.ts';
export {
  arrayReply,
  bigNumberReply,
  booleanReply,
  bulkReply,
  doubleReply,
  errorReply,
  integerReply,
  mapReply,
  notAnIntegerReply,
  nullArrayReply,
  nullReply,
  okReply,
  type Reply,
  type Resp3Array,
  syntaxErrorReply,
  textReply,
  type Wait,
} from './reply.ts';
export { excessIn, type ShapeLimits } from './shape-limits.ts';
export { newSharedMemory, type SharedMemory } from './shared-memory.ts';
export {
  shortened,
  shortMessage,
  shownBytes,
  shownLimits,
  withEscapedControls,
  withoutControls,
  withVisibleControls,
} from './shown-text.ts';
export { splitWords } from './split-words.ts';
export { conversionAdvice, decodeText, encodingOf, notTextProblem } from './text-encoding.ts';
export { unreachable } from './unreachable.ts';
export { fromUtf8, toUtf8, utf8Start } from './utf8.ts';
