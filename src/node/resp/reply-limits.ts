import { valueBytesMax } from '../../core/base/index.ts';

/** The size limit for a RESP reply that we send or receive. It is well below V8's 512 MiB limit on strings. */
export const replyBytesMax = 2 * valueBytesMax;
