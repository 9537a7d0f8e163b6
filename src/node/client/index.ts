/** The project's own Redis client, for everything that talks to a node or to a real Redis as a client does. */

export { ClientConnection, ConnectionClosed, type RespReply } from './client-connection.js';
export { logIn, type Passwords } from './log-in.js';
export { integerIn, itemsIn, stringIn } from './reply-parts.js';
