/** Tells a node's operator when the password that clients meet is not the configured one. */

import { passwordOverrideWarning } from '../../core/control/index.js';
import type { AccessControl } from '../server/index.js';

export interface AccessHandlers {
  warn(message: string): void;
  /** Called once, when the node has caught up and knows of ACL users. */
  onUsers(): void;
  /**
   * Called when the node finds that clients need no password: at its start, or later because of an ACL rule. The start
   * lasts until the node has caught up. Throwing then stops the node before it has admitted such a client.
   */
  readonly onOpen: ((when: 'atStart' | 'later') => void) | undefined;
}

export class AccessReports {
  readonly #access: AccessControl;
  readonly #handlers: AccessHandlers;
  #override: AccessControl['passwordOverride'] = null;
  #isOpen = false;
  #isStarting = true;
  #hasUsers = false;

  constructor(access: AccessControl, handlers: AccessHandlers) {
    this.#access = access;
    this.#handlers = handlers;
    access.onChange = () => this.#usersChanged();
  }

  /** Call before the node opens its ports. */
  checkOpen(): void {
    const wasOpen = this.#isOpen;
    this.#isOpen = this.#access.isOpen;
    if (this.#isOpen && !wasOpen) this.#handlers.onOpen?.(this.#isStarting ? 'atStart' : 'later');
  }

  /** Call when the node has started, and after each reload of its password. */
  passwordRead(): void {
    this.#isOpen = this.#access.isOpen;
    this.#override = null;
    this.#warnOfOverride();
  }

  #usersChanged(): void {
    this.checkOpen();
    this.#isStarting = false;
    this.#warnOfOverride();
    if (this.#hasUsers || !this.#access.isUsed) return;
    this.#hasUsers = true;
    this.#handlers.onUsers();
  }

  #warnOfOverride(): void {
    const override = this.#access.passwordOverride;
    if (override !== null && override !== this.#override)
      this.#handlers.warn(passwordOverrideWarning(override === 'noPassword'));
    this.#override = override;
  }
}
