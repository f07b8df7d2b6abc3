/** Font stacks for canvases, which CSS does not reach. Keep in sync with tokens.css. */
export const sansFont = '"IBM Plex Sans Variable", system-ui, "Segoe UI", "Noto Sans", sans-serif';
export const monoFont = '"IBM Plex Mono", ui-monospace, "DejaVu Sans Mono", monospace';

/** Axis labels are as large as body text, so that they can be read on a projector. Multiply by `textScale`. */
export const chartFontPx = 16;
