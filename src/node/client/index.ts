/** A minimal Redis client, used wherever this project connects to a node or to a real Redis. */

export { ClientConnection, ConnectionClosed, type RespReply } from './client-connection.js';
export { type Credentials, logIn } from './log-in.js';
export { fieldsIn, integerIn, itemsIn, stringIn } from './reply-parts.js';
export { explainRefusal, loginAdvice, permissionAdvice, type Tool, tools } from './tools.js';
