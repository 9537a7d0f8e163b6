import assert from 'node:assert/strict';
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import type { TestContext } from 'node:test';
import type { ByteString } from '../../../src/core/base/bytes.ts';
import { encodeRequest } from '../../../src/node/resp/index.ts';
import { Changes } from '../transport/changes.ts';

/**
 * A decoded reply. A bulk string is its content; a simple string or an error keeps its leading + or
 * -.
 */
export type Value = string | number | null | readonly Value[] | ReadonlyMap<Value, Value>;

/** Yields a condition to wait for whenever it lacks bytes. A promise for each item would make long replies slow. */
type Parser<T> = Generator<() => boolean, T, void>;

/** A command, and its reply or a pattern for the text of its reply. */
type Exchange = readonly [line: string, reply: Value | RegExp];

/** Reads an array of alternating names and values, which is how RESP2 sends a map. */
export function fieldsOf(reply: Value | undefined): Record<string, Value> {
  assert.ok(Array.isArray(reply), String(reply));
  return Object.fromEntries(reply.flatMap((item, at) => (at % 2 ? [[reply[at - 1], item]] : [])));
}

/** Compares only the fields that are expected. */
export function assertFields(fields: Record<string, unknown>, expected: object): void {
  const named = Object.keys(expected).map((name) => [name, fields[name]]);
  assert.deepEqual(Object.fromEntries(named), expected);
}

/** A client that sends any bytes and parses replies strictly. */
export class TestClient {
  readonly socket: Socket;
  readonly #changes = new Changes();
  #received = '';
  #hasEnded = false;
  #isClosed = false;

  private constructor(socket: Socket) {
    this.socket = socket;
    socket.setEncoding('latin1');
    socket.on('error', () => {});
    socket.on('data', (text: string) => {
      this.#received += text;
      this.#changes.happened();
    });
    socket.once('end', () => {
      this.#hasEnded = true;
      this.#changes.happened();
    });
    socket.once('close', () => {
      this.#isClosed = true;
      this.#changes.happened();
    });
  }

  /**
   * With `allowHalfOpen`, the client stays connected when the server half-closes the connection.
   */
  static async connect(
    t: TestContext,
    port: number,
    options: { readonly allowHalfOpen?: boolean; readonly host?: string } = {},
  ): Promise<TestClient> {
    const socket = connect({ port, host: '127.0.0.1', noDelay: true, ...options });
    t.after(() => socket.destroy());
    await once(socket, 'connect');
    return new TestClient(socket);
  }

  /** The bytes that have been received but not yet consumed. */
  get received(): ByteString {
    return this.#received;
  }

  /** Sends raw bytes. */
  write(bytes: ByteString): void {
    this.socket.write(bytes, 'latin1');
  }

  /** Sends commands, each a line of words separated by spaces. */
  send(...lines: readonly string[]): void {
    this.write(lines.map((line) => encodeRequest(line.split(' '))).join(''));
  }

  /** Sends one command and resolves with its reply. */
  async ask(line: string): Promise<Value> {
    this.send(line);
    return this.value();
  }

  /** Sends the commands one at a time, and checks each reply. */
  async check(...exchanges: readonly Exchange[]): Promise<void> {
    for (const [line, expected] of exchanges) {
      const reply = await this.ask(line);
      if (expected instanceof RegExp) assert.match(String(reply), expected, `${line}: ${reply}`);
      else assert.deepEqual([line, reply], [line, expected]);
    }
  }

  /** Resolves with the fields of a reply like that of INFO. Whole numbers are parsed. */
  async info(line = 'info'): Promise<Record<string, string | number>> {
    const lines = [...String(await this.ask(line)).matchAll(/^(\w+):(.*)\r$/gm)];
    return Object.fromEntries(
      lines.map(([, name, text = '']) => [name, /^\d+$/.test(text) ? Number(text) : text]),
    );
  }

  /** Resolves with the next reply, in RESP2 or RESP3. */
  value(): Promise<Value> {
    return this.#parse(this.#value());
  }

  /** Resolves with the next `count` replies. */
  values(count: number): Promise<Value[]> {
    return this.#parse(this.#values(count));
  }

  /** Resolves with the next line, without its CRLF. */
  line(): Promise<string> {
    return this.#parse(this.#line());
  }

  /** Resolves with the next `length` bytes. */
  take(length: number): Promise<ByteString> {
    return this.#parse(this.#take(length));
  }

  async #parse<T>(parser: Parser<T>): Promise<T> {
    for (let step = parser.next(); ; step = parser.next()) {
      if (step.done) return step.value;
      await this.#changes.until(step.value);
    }
  }

  *#value(): Parser<Value> {
    const line = yield* this.#line();
    const count = Number(line.slice(1));
    switch (line[0]) {
      case '+':
      case '-':
        return line;
      case ':':
        return count;
      case '_':
        return null;
      case '$':
        return count < 0 ? null : (yield* this.#take(count + 2)).slice(0, -2);
      case '=':
        return (yield* this.#take(count + 2)).slice('txt:'.length, -2);
      case '*':
      case '>':
        return count < 0 ? null : yield* this.#values(count);
      case '%':
        return yield* this.#pairs(count);
      default:
        throw new Error(`not a reply: ${line}`);
    }
  }

  *#values(count: number): Parser<Value[]> {
    const values: Value[] = [];
    while (values.length < count) values.push(yield* this.#value());
    return values;
  }

  *#pairs(count: number): Parser<Map<Value, Value>> {
    const pairs = new Map<Value, Value>();
    while (pairs.size < count) pairs.set(yield* this.#value(), yield* this.#value());
    return pairs;
  }

  *#line(): Parser<string> {
    const hasLine = () => this.#received.includes('\r\n');
    if (!hasLine()) yield hasLine;
    return (yield* this.#take(this.#received.indexOf('\r\n') + 2)).slice(0, -2);
  }

  *#take(length: number): Parser<ByteString> {
    if (this.#received.length < length) yield () => this.#received.length >= length;
    const taken = this.#received.slice(0, length);
    this.#received = this.#received.slice(length);
    return taken;
  }

  /** Resolves when the server has half-closed the connection. */
  async ended(): Promise<void> {
    await this.#changes.until(() => this.#hasEnded);
  }

  /** Resolves with the unconsumed bytes once the connection is closed. */
  async closed(): Promise<ByteString> {
    await this.#changes.until(() => this.#isClosed);
    return this.#received;
  }
}
