/** Tells a node's operator when an ACL rule conflicts with the configured password, and when a running node stops asking for one. */

import { passwordOverrideWarning } from '../../core/control/index.ts';
import type { AccessControl } from '../server/index.ts';

export interface AccessHandlers {
  warn(message: string): void;
  /** Called once, when the node has caught up and knows of ACL users. */
  onUsers(): void;
  /**
   * Called when the node finds its client ports unprotected: at its start, or later because of an ACL rule. The start
   * lasts until the node has caught up. Throwing then stops the node before it has admitted such a client.
   */
  readonly onOpen: ((when: 'atStart' | 'later') => void) | undefined;
}

export class AccessReports {
  readonly #access: AccessControl;
  readonly #handlers: AccessHandlers;
  #override: AccessControl['passwordOverride'] = null;
  #isOpen = false;
  #isUnprotected = false;
  #isStarting = true;
  #hasUsers = false;

  constructor(access: AccessControl, handlers: AccessHandlers) {
    this.#access = access;
    this.#handlers = handlers;
    access.onChange = () => this.#usersChanged();
  }

  /** Call before the node opens its ports. */
  checkStart(): void {
    this.#isOpen = this.#access.logins.isOpen;
    if (this.#hasLostProtection()) this.#handlers.onOpen?.('atStart');
  }

  /** Call when the node has started, and after each reload of its password. */
  passwordRead(): void {
    this.#warnIfOpened();
    this.#isUnprotected = this.#access.isUnprotectedWith();
    this.#override = null;
    this.#warnOfOverride();
  }

  #usersChanged(): void {
    this.#warnIfOpened();
    if (this.#hasLostProtection()) this.#handlers.onOpen?.(this.#isStarting ? 'atStart' : 'later');
    this.#isStarting = false;
    this.#warnOfOverride();
    if (this.#hasUsers || !this.#access.known.hasUsers) return;
    this.#hasUsers = true;
    this.#handlers.onUsers();
  }

  /** Returns true if the ports were protected at the last check, and are not now. */
  #hasLostProtection(): boolean {
    const wasUnprotected = this.#isUnprotected;
    this.#isUnprotected = this.#access.isUnprotectedWith();
    return this.#isUnprotected && !wasUnprotected;
  }

  #warnIfOpened(): void {
    const hasOpened = !this.#isOpen && this.#access.logins.isOpen;
    this.#isOpen = this.#access.logins.isOpen;
    if (hasOpened && this.#access.passwordOverride === null)
      this.#handlers.warn(
        'clients now need no password, because this node is configured with none',
      );
  }

  #warnOfOverride(): void {
    const override = this.#access.passwordOverride;
    if (override !== null && override !== this.#override)
      this.#handlers.warn(passwordOverrideWarning(override));
    this.#override = override;
  }
}
