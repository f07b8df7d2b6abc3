/** The layout of the one-file page. The build writes it, and the page's loader reads it and can write it again. */

/** From the program's folder. */
export const pagePath = "out/quorate.html";
/** A file that was cut off lacks this element. */
export const pageEndId = "quorate-end";
export const pageEnd = `<template id="${pageEndId}"></template>\n</body>\n</html>\n`;

export type FileContents = { readonly [path: string]: Uint8Array };

/** The course for which a page was made. */
export interface PageCourse {
	readonly id: string;
	/** Only in a SCORM package, whose page needs a learning platform. */
	readonly platform?: { readonly reportsCompletion: boolean };
}

export interface PagePayload {
	/**
	 * `replay`: `files` has one session, which opens at the start, and nothing is stored. `installation`: the files lie
	 * in the program's folder.
	 */
	readonly kind: "replay" | "installation";
	/** By file name, without folders. */
	readonly files: FileContents;
	readonly course?: PageCourse;
}

export interface PageParts {
	/** The content security policy. */
	readonly policy: string;
	readonly style: string;
	/** A classic script that runs while the rest is still loading. It replaces the text about forbidden scripts. */
	readonly check: string;
	readonly loader: string;
	/**
	 * In base64, with spaces between them: an `ArchiveIndex` as JSON, zstd's WebAssembly module, and the compressed
	 * concatenation of the files.
	 */
	readonly archive: string;
}

export type ArchiveIndex = readonly (readonly [path: string, bytes: number])[];

/** A constant, because the loader contains this module, and a closing tag in its text would end it. */
const scriptTag = "script";

export const renderDataBlock = (name: "archive" | "payload", base64: string): string =>
	`<${scriptTag} type="text/plain" id="quorate-${name}">${base64}</${scriptTag}>\n`;

export function renderPage({ policy, style, check, loader, archive }: PageParts): string {
	return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}" id="quorate-policy">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<link rel="icon" href="data:,">
<title>Quorate</title>
<style id="quorate-style">${style}</style>
</head>
<body>
<div id="page-notice" role="alert"></div>
<div id="root"><p class="page-message" role="status">Quorate cannot start, because its scripts are not allowed to run here. The site's content security policy or a setting of your browser may forbid them.</p></div>
<${scriptTag} id="quorate-check">${check}</${scriptTag}>
<${scriptTag} type="module" id="quorate-loader">${loader}</${scriptTag}>
${renderDataBlock("archive", archive)}${pageEnd}`;
}
