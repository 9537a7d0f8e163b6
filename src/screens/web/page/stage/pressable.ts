import type { KeyboardEvent, SVGAttributes } from 'react';

/** Returns the attributes that make an SVG group act as an accessible button. */
export function pressable(
  label: string,
  onPress: () => void,
  isPressed?: boolean,
): SVGAttributes<SVGGElement> {
  return {
    role: 'button',
    tabIndex: 0,
    'aria-label': label,
    'aria-pressed': isPressed,
    onClick: onPress,
    onKeyDown: (event: KeyboardEvent) => {
      if (event.key !== 'Enter' && event.key !== ' ') return;
      event.preventDefault();
      onPress();
    },
  };
}
