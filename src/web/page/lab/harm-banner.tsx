/** Says which guarantee broke, and how. */

import type { ReactNode } from 'react';
import { guarantees, type Harm } from '../../../lab/index.js';

export function HarmBanner({ harm, children }: { harm: Harm; children?: ReactNode }): ReactNode {
  const { name, says, section } = guarantees[harm.guarantee];
  return (
    <section className="lab-verdict broken" aria-label="Verdict">
      <div role="alert">
        <h2>{name} is broken</h2>
        <p className="says">
          {says} {section !== null && `(Section ${section} of the paper)`}
        </p>
        <p className="happened">{harm.text}</p>
      </div>
      {children}
    </section>
  );
}
