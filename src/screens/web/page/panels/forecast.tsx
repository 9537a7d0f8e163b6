/** The button "What next?" of a simulation, and its answer. */

import { type ReactNode, useEffect, useRef } from 'react';
import { repeatable } from '../input/double-clicks.ts';

interface ForecastProps {
  /** The events about to happen. Null unless the button has stopped the simulation just before them. */
  readonly prediction: readonly string[] | null;
  readonly onPredict: () => void;
}

export function Forecast({ prediction, onPredict }: ForecastProps): ReactNode {
  const section = useRef<HTMLElement>(null);
  useEffect(() => {
    if (prediction) section.current?.scrollIntoView({ block: 'nearest' });
  }, [prediction]);
  return (
    <section className="forecast" aria-label="Forecast" ref={section}>
      <div className="actions">
        <button
          type="button"
          title="runs until just before the next turning point, and says what is about to happen and why"
          onClick={onPredict}
          {...repeatable}
        >
          What next?
        </button>
      </div>
      <div role="status">
        {prediction?.length === 0 && (
          <p className="prediction">
            <b>Nothing changes by itself.</b> Kill a node or write a key, then ask again.
          </p>
        )}
        {prediction?.map((text) => (
          <p key={text} className="prediction">
            <b>Next: </b>
            {text}
          </p>
        ))}
      </div>
    </section>
  );
}
