/** The public interface of resp: bytes to commands and replies, and back. */
export { isPreAuthLimit } from './protocol-errors.ts';
export { ReplyDecoder } from './reply-decoder.ts';
export { encodeReply, encodeReplyPieces, longBulksOf, sizeOfReply } from './reply-encoder.ts';
export { readReply } from './reply-reader.ts';
export { type DecodedRequests, type RawRequest, RequestDecoder } from './request-decoder.ts';
export { encodeRequest, encodeRequestPieces } from './request-encoder.ts';
export { type RequestLimits, requestLimits, unauthenticatedLimits } from './request-limits.ts';
