/** A minimal Redis client, used wherever this project connects to a node or to a real Redis. */

export { ClientConnection, ConnectionClosed, type RespReply } from './client-connection.ts';
export { readWithoutRedirect } from './follower-read.ts';
export { type Credentials, logIn } from './log-in.ts';
export { fieldsIn, integerIn, itemsIn, stringIn } from './reply-parts.ts';
export { explainRefusal, loginAdvice, permissionAdvice, type Tool, tools } from './tools.ts';
export { TypedConnection } from './typed-connection.ts';
