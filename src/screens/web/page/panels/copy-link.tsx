/** A button that copies a link to the current view, and warns if the link may not work for other people. */

import { type ReactNode, useEffect, useRef, useState } from 'react';
import { thrownMessage } from '../../../../core/base/index.ts';
import { linkLimits } from '../../../picture/index.ts';
import { baseUrlName } from '../../lessons-id.ts';
import { linkBaseOf } from '../sources/link-base.ts';

interface CopyLinkProps {
  readonly title: string;
  /** Resolves with the link's URL fragment, including the `#`. */
  readonly fragment: () => Promise<string>;
  readonly onProblem: (text: string) => void;
  /** The subcommand that serves and writes this page. The file of any other cannot open its links. */
  readonly verb: string;
}

interface MadeLink {
  readonly link: string;
  readonly isCopied: boolean;
  readonly isLocal: boolean;
  readonly isLong: boolean;
}

const copiedMs = 2000;

export function CopyLink({ title, fragment, onProblem, verb }: CopyLinkProps): ReactNode {
  const [isDone, setDone] = useState(false);
  const [doubtful, setDoubtful] = useState<MadeLink | null>(null);
  const showResult = (made: MadeLink) => {
    if (!made.isCopied || made.isLocal || made.isLong) setDoubtful(made);
    else {
      setDone(true);
      setTimeout(() => setDone(false), copiedMs);
    }
  };
  const refuse = (error: unknown) =>
    onProblem(`No link was copied: ${thrownMessage(error)}. Continue from an earlier moment.`);
  return (
    <>
      <button
        type="button"
        title={title}
        onClick={() => void copyLink(fragment()).then(showResult, refuse)}
      >
        {isDone ? 'Copied' : 'Copy link'}
      </button>
      {doubtful && <LinkAdvice {...doubtful} verb={verb} onClose={() => setDoubtful(null)} />}
    </>
  );
}

async function copyLink(fragment: Promise<string>): Promise<MadeLink> {
  const baseUrl = document.querySelector<HTMLMetaElement>(`meta[name=${baseUrlName}]`)?.content;
  const { address, isLocal } = linkBaseOf(location.href, baseUrl ?? null);
  const making = fragment.then((end) => address + end);
  const [link, isCopied] = await Promise.all([making, toClipboard(making)]);
  return { link, isCopied, isLocal, isLong: link.length > linkLimits.mailedLengthMax };
}

/**
 * Copies text to the clipboard. Returns false if the browser refuses, as on plain HTTP. The text is a promise because
 * Safari allows clipboard writes only during the click, before the text may be ready.
 */
async function toClipboard(text: Promise<string>): Promise<boolean> {
  const type = 'text/plain';
  const blob = text.then((link) => new Blob([link], { type }));
  // Avoid an unhandled rejection. The caller reports the error.
  blob.catch(() => {});
  try {
    await navigator.clipboard.write([new ClipboardItem({ [type]: blob })]);
    return true;
  } catch {
    return false;
  }
}

function LinkAdvice(
  props: MadeLink & { readonly verb: string; readonly onClose: () => void },
): ReactNode {
  const { link, isCopied, isLocal, isLong, verb, onClose } = props;
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => dialog.current?.showModal(), []);
  return (
    <dialog
      ref={dialog}
      className="link-advice"
      aria-label="Link"
      onClose={onClose}
      onKeyDown={(event) => event.stopPropagation()}
    >
      <h2>{isCopied ? 'Link copied' : 'Copy this link'}</h2>
      <input readOnly aria-label="Address" value={link} onFocus={({ target }) => target.select()} />
      {isLocal && (
        <p>
          <b>It works only on this device.</b> For links that others can open, write the page with{' '}
          <code>leto-cluster {verb} --out index.html</code>, put it on a web site, and copy links
          there. To copy such links on this device, run{' '}
          <code>leto-cluster {verb} --base-url URL</code> with the address of that page.
        </p>
      )}
      {isLong && (
        <p>
          <b>It has {link.length.toLocaleString('en')} characters,</b> and some mail programs cut
          such links. Attach it as a text file.
        </p>
      )}
      <button type="button" className="primary" onClick={() => dialog.current?.close()}>
        Close
      </button>
    </dialog>
  );
}
