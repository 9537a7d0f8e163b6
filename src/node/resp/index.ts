/** The public interface of resp: bytes to commands and replies, and back. */
export { isPreAuthLimit } from './protocol-errors.js';
export { ReplyDecoder } from './reply-decoder.js';
export { encodeReply, encodeReplyPieces, longBulksOf, sizeOfReply } from './reply-encoder.js';
export { readReply } from './reply-reader.js';
export { type DecodedRequests, type RawRequest, RequestDecoder } from './request-decoder.js';
export { encodeRequest, encodeRequestPieces } from './request-encoder.js';
export { type RequestLimits, requestLimits, unauthenticatedLimits } from './request-limits.js';
