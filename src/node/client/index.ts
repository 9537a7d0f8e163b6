/** A minimal Redis client, used wherever this project connects to a node or to a real Redis. */

export { ClientConnection, ConnectionClosed, type RespReply } from './client-connection.js';
export { logIn, type Passwords } from './log-in.js';
export { fieldsIn, integerIn, itemsIn, stringIn } from './reply-parts.js';
