/** The presenter's classroom controls: the vote count, a toggle for the tally, and the invitation dialog. */

import { type ReactNode, useEffect, useRef, useState } from 'react';
import { encode } from 'uqr';
import { actionOf } from '../../../../core/control/index.ts';
import type { Audience, LessonCard } from '../../../lesson/index.ts';
import { useKeys } from '../input/use-keys.ts';
import { votesIn } from './choice-list.tsx';

type Presenting = Extract<Audience, { role: 'presenter' }>;

interface ClassBarProps {
  readonly audience: Presenting;
  readonly card: LessonCard;
  readonly showsVotes: boolean;
  readonly onShowVotes: (showsVotes: boolean) => void;
}

export function ClassBar({ audience, card, showsVotes, onShowVotes }: ClassBarProps): ReactNode {
  const [isInviting, setInviting] = useState(false);
  const votes = votesIn(card);
  // Viewers who voted and then disconnected still count.
  const voters = Math.max(votes, audience.viewers);
  return (
    <>
      {card.choices.length > 0 && card.phase !== 'answered' && voters > 0 && (
        <div className="class-bar">
          <output>{`${votes} of ${voters} voted`}</output>
          <button type="button" aria-pressed={showsVotes} onClick={() => onShowVotes(!showsVotes)}>
            Tally
          </button>
        </div>
      )}
      <button
        type="button"
        title="show the address at which a class votes"
        onClick={({ currentTarget }) => {
          // A closing dialog gives the focus back, and Space would then open it again.
          currentTarget.blur();
          setInviting(true);
        }}
      >
        Invite
      </button>
      {isInviting && <Invitation audience={audience} onClose={() => setInviting(false)} />}
    </>
  );
}

function Invitation({
  audience,
  onClose,
}: {
  audience: Presenting;
  onClose: () => void;
}): ReactNode {
  const { addresses, isReachable, viewers } = audience;
  const [address, setAddress] = useState(addresses[0] ?? '');
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => {
    dialog.current?.showModal();
    // Focus the Close button. Otherwise the link gets the focus, and Enter would open it.
    dialog.current?.querySelector('button')?.focus();
  }, []);
  // Handle Escape here, because the page's key handlers prevent the dialog's default handling.
  useKeys((key) => {
    const isBack = actionOf(key, 'cluster', 'page') === 'back';
    if (isBack) onClose();
    return isBack;
  });
  return (
    <dialog className="invitation" ref={dialog} aria-label="Invitation" onClose={onClose}>
      {isReachable && <QrCode text={address} />}
      <form method="dialog">
        <h2>{isReachable ? 'Scan to watch and vote' : 'Phones cannot reach this page'}</h2>
        {isReachable ? (
          <p>Use the same network as this computer. Votes are anonymous.</p>
        ) : (
          <LoopbackAdvice />
        )}
        <p>
          <a href={address} target="_blank" rel="noreferrer">
            {address}
          </a>
        </p>
        {addresses.length > 1 && (
          <label>
            If it does not open, try another address:{' '}
            <select
              value={address}
              onChange={({ currentTarget }) => setAddress(currentTarget.value)}
            >
              {addresses.map((one) => (
                <option key={one} value={one}>
                  {new URL(one).hostname}
                </option>
              ))}
            </select>
          </label>
        )}
        <output>{viewers} watching</output>
        <button type="submit">Close</button>
      </form>
    </dialog>
  );
}

function LoopbackAdvice(): ReactNode {
  return (
    <>
      <p>
        It is served to this computer only. To let a class vote, join the network of the class, and
        start the lesson again with <code>--web-host 0.0.0.0</code>.
      </p>
      <p>To try voting on this computer, open:</p>
    </>
  );
}

/** The blank margin that the QR standard requires, in modules (squares). */
const quietZone = 4;

function QrCode({ text }: { text: string }): ReactNode {
  const { data, size } = encode(text, { ecc: 'M', border: quietZone });
  const path = data.flatMap((row, y) =>
    row.map((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : '')),
  );
  return (
    <svg
      className="qr-code"
      viewBox={`0 0 ${size} ${size}`}
      role="img"
      aria-label="The address as a QR code"
    >
      <path d={path.join('')} />
    </svg>
  );
}
