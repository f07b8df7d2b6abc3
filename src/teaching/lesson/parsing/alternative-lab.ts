/** Derives an exercise's files and lab in its second language from those that the lesson names. Pure. */
import { detachFiles } from "../../../shared/program/attached-files.ts";
import { languageOf, type ProgramLanguage } from "../../../shared/program/language.ts";
import { joinPath } from "../../../shared/program/source-path.ts";

const extensions = { javascript: ".js", python: ".py" } as const;

/** The path itself if it is in this language, otherwise the file beside it with the same stem. */
export const pathInLanguage = (path: string, language: ProgramLanguage): string =>
	languageOf(path) === language ? path : path.replace(/\.\w+$/, extensions[language]);

/** The key in `LabFiles` of the lab in which the other language's file takes the place of `file`. */
export const alternativeLabName = (labName: string, file: string): string => `${labName}#${file}`;

/** The lab with `to` on the nodes that run `from`. Its attached files stay as they are. */
export function renameProgram(labText: string, { from, to }: { readonly from: string; readonly to: string }): string {
	const { text } = detachFiles(labText);
	const renamed = text.replaceAll(/[\p{L}\p{N}_./-]+/gu, (word) => (joinPath("", word) === from ? `./${to}` : word));
	return renamed + labText.slice(text.length);
}
