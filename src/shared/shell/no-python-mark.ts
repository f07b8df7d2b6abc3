/** The mark of a request from a host without Python. It is apart from the parser, because every display removes it. Pure. */

/**
 * A host without Python appends this comment to a text that may start a program, and the shell then refuses to start
 * one. Since the request carries it, the run is the same on every host.
 */
export const noPythonMark = "\n# without Python";

export const withoutNoPythonMark = (text: string): string =>
	text.endsWith(noPythonMark) ? text.slice(0, -noPythonMark.length) : text;
