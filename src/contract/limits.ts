/** Frame size limits for all transports. Has no imports, so that the preload script can use it. Pure. */

/** Frames from the window; the largest are upload chunks and images. */
export const windowFrameBytesMax = 4_194_304;
/** Frames from the lab service; the largest are event pages and plans. */
export const labFrameBytesMax = 67_108_864;
