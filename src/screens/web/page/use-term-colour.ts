import { createContext, useContext } from 'react';
import { termColour } from '../../picture/index.ts';

/** Lets a page that knows all of its terms in advance give them other colours than the usual ones. */
export const TermColours = createContext(termColour);

export function useTermColour(): typeof termColour {
  return useContext(TermColours);
}
