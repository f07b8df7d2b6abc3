/** `node:path`. The package declares its types by those of Node, which the page lacks. */
import * as pathe from "pathe";

export const basename: (path: string, suffix?: string) => string = pathe.basename;
export const dirname: (path: string) => string = pathe.dirname;
export const extname: (path: string) => string = pathe.extname;
export const isAbsolute: (path: string) => boolean = pathe.isAbsolute;
export const join: (...paths: string[]) => string = pathe.join;
export const relative: (from: string, to: string) => string = pathe.relative;
export const resolve: (...paths: string[]) => string = pathe.resolve;
export const sep: string = "/";
export const posix = { join };
