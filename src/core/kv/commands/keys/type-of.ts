import type { ByteString } from '../../../base/index.js';
import type { Store } from '../../store/store.js';

/** Returns the name of the type of a key's value, or `none`. */
export function typeOf(store: Store, key: ByteString): string {
  const value = store.value(key);
  if (value === undefined) return 'none';
  return typeof value === 'string' ? 'string' : value.type;
}
