/** The maximum number of open client connections, equal to Redis's default `maxclients`. */
export const clientsMax = 10_000;

/** Redis's error for a client beyond the connection limit. */
export const tooManyClients = 'ERR max number of clients reached';

/** How many connections are allowed beyond `clientsMax`, while they are being refused or in a TLS handshake. */
export const handshakesMax = 1000;

/** The longest delay that `setTimeout` supports, about 24 days. */
export const timerMsMax = 2 ** 31 - 1;

/** The size limit for a client's name, library name and library version, which keeps CLIENT LIST small. */
export const clientTextBytesMax = 256;

/** The most names in one COMMAND INFO, COMMAND DOCS or CONFIG GET, which bounds the size of the reply. */
export const namesMax = 1024;
