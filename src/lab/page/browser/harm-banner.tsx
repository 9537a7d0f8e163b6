/** A banner that says which guarantee was broken, and how. */

import { type ReactNode, useEffect, useRef } from 'react';
import { type ChallengeAttempt, guarantees, type Harm } from '../../harness/index.ts';

interface VerdictProps {
  /** `early` means that a Raft guarantee is broken, but the player has not yet reached the challenge's goal. */
  readonly kind: 'broken' | 'early' | 'safe';
  readonly title: string;
  readonly says: string;
  readonly text: string;
  /** Qualifies the verdict. */
  readonly caveat?: string | undefined;
  readonly children?: ReactNode;
}

export function Verdict({ kind, title, says, text, caveat, children }: VerdictProps): ReactNode {
  const ref = useRef<HTMLElement>(null);
  // On a phone the banner appears above the viewport, so scroll to it.
  useEffect(() => {
    if (kind === 'broken') ref.current?.scrollIntoView({ block: 'nearest' });
  }, [kind]);
  return (
    <section className="lab-verdict" data-kind={kind} aria-label="Verdict" ref={ref}>
      <div role="alert">
        <h2>{title}</h2>
        <p className="says">{says}</p>
        <p className="happened">{text}</p>
        {caveat && <p className="says">{caveat}</p>}
      </div>
      {children}
    </section>
  );
}

interface HarmBannerProps extends Pick<VerdictProps, 'caveat' | 'children'> {
  readonly harm: Harm;
}

export function HarmBanner({ harm, ...rest }: HarmBannerProps): ReactNode {
  const { name, says, section } = guarantees[harm.guarantee];
  const source = section === null ? '' : ` (Section ${section})`;
  return (
    <Verdict
      kind="broken"
      title={`${name} is broken`}
      says={says + source}
      text={harm.text}
      {...rest}
    />
  );
}

/** Shows the latest Raft violation up to step `at`, if any. One that wins the challenge takes precedence. */
export function AttemptVerdict(props: { attempt: ChallengeAttempt; at: number }): ReactNode {
  const { win, harms } = props.attempt;
  if (win && win.step <= props.at) return <HarmBanner harm={win} />;
  const early = harms.findLast(({ step }) => step <= props.at);
  if (!early) return null;
  const title = `${guarantees[early.guarantee].name} is broken`;
  return (
    <Verdict
      kind="early"
      title={title}
      says={early.text}
      text="Go on: no acknowledged write is lost yet."
    />
  );
}
