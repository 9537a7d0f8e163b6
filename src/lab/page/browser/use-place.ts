/** Follows and changes the current entry of the browser's history, so that Back, Forward and a reload work on a view. */

import { useEffect, useRef, useState } from 'react';

interface Place<View> {
  /** The URL's fragment, which is all that a link shares. */
  readonly link: string;
  /** What else is on the screen. It is null after a link was followed. */
  readonly view: View | null;
}

export interface Places<View> extends Place<View> {
  /** Adds an entry, from which Back returns to the current one. */
  readonly push: (place: Place<View>) => void;
  readonly replace: (place: Place<View>) => void;
  /** Returns from an entry that `push` has added. */
  readonly back: () => void;
}

function currentPlace<View>(): Place<View> {
  return { link: location.hash, view: history.state };
}

export function usePlace<View>(): Places<View> {
  const [place, setPlace] = useState(currentPlace<View>);
  // Going back takes a moment, in which a second click would go back again, and off the page.
  const isLeaving = useRef(false);
  useEffect(() => {
    const follow = () => {
      isLeaving.current = false;
      setPlace(currentPlace());
    };
    addEventListener('popstate', follow);
    return () => removeEventListener('popstate', follow);
  }, []);
  const goTo = (method: 'pushState' | 'replaceState') => (next: Place<View>) => {
    if (JSON.stringify([next.link, next.view]) === JSON.stringify([place.link, place.view])) return;
    setPlace(next);
    // Do this last: Safari throws if the URL changes too often.
    history[method](next.view, '', next.link);
  };
  const back = () => {
    if (!isLeaving.current) history.back();
    isLeaving.current = true;
  };
  return { ...place, push: goTo('pushState'), replace: goTo('replaceState'), back };
}
