/**
 * Stops a node that the ACL rules leave unprotected. Tells its operator when a rule conflicts with the configured password,
 * and when a running node stops asking for one.
 */

import { badOption } from '../../core/base/index.ts';
import { passwordOverrideWarning, secretAdvice } from '../../core/control/index.ts';
import type { AccessControl } from '../server/index.ts';

export interface AccessHandlers {
  warn(message: string): void;
  /** Called once, when the node has caught up and knows of ACL users. */
  onUsers(): void;
  /**
   * Called when the node finds its client ports unprotected: at its start, or later because of an ACL rule that
   * another node has accepted. Throwing stops the node before it has admitted such a client.
   */
  readonly onOpen: (() => void) | undefined;
}

export class AccessReports {
  readonly #access: AccessControl;
  readonly #handlers: AccessHandlers;
  #override: AccessControl['passwordOverride'] = null;
  #isOpen = false;
  #isUnprotected = false;
  #hasUsers = false;

  constructor(access: AccessControl, handlers: AccessHandlers) {
    this.#access = access;
    this.#handlers = handlers;
    access.onChange = () => this.#usersChanged();
  }

  /** Call before the node opens its ports. */
  checkStart(): void {
    this.#isOpen = this.#access.logins.isOpen;
    this.#checkPorts();
  }

  /** Call when the node has started, and after each reload of its password. */
  passwordRead(): void {
    this.#warnIfOpened();
    this.#isUnprotected = this.#access.isUnprotectedWith();
    this.#override = null;
    this.#warnOfOverride();
  }

  #usersChanged(): void {
    this.#checkPorts();
    this.#warnIfOpened();
    this.#warnOfOverride();
    if (this.#hasUsers || !this.#access.known.hasUsers) return;
    this.#hasUsers = true;
    this.#handlers.onUsers();
  }

  /** @throws {LetoError} LETO_BAD_OPTION */
  #checkPorts(): void {
    if (this.#access.lacksSecret)
      throw badOption(`the ACL rules make clients log in, but ${secretAdvice}`);
    const wasUnprotected = this.#isUnprotected;
    this.#isUnprotected = this.#access.isUnprotectedWith();
    if (this.#isUnprotected && !wasUnprotected) this.#handlers.onOpen?.();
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
